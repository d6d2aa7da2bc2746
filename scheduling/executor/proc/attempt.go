package proc

import (
	"errors"
	"fmt"
	"log/slog"
	"os"
	"sync"
	"time"

	"golang.org/x/sys/unix"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/executor/proc/cgroup"
	"github.com/rota-scheduler/rota/scheduling/executor/proc/pidns"
	"github.com/rota-scheduler/rota/scheduling/executor/proc/podman"
)

// attempt holds the process, the output and the result of one attempt. While the process runs normally, only the
// shared goroutine of [ends] waits for it. If the attempt must be killed or cleaned up, it gets its own goroutine,
// called its owner (see supervise). Other goroutines then only set fields under mu and wake the owner.
type attempt struct {
	id     string
	grace  time.Duration
	dir    string
	fenced bool // the attempt is killed if contact with the leader is lost for too long
	// stopAfter bounds how long the attempt continues after the last contact with the leader. admitted is when the start
	// was accepted, in Mono nanoseconds; the attempt's age is measured from then.
	stopAfter model.StopAfterRange
	admitted  int64
	note      []byte
	// keepsExact is true if dir may contain a file with unmasked output. See [Exact].
	keepsExact bool
	// killTimeout is how long a process may outlast SIGKILL before it counts as unkillable.
	killTimeout time.Duration

	log      *slog.Logger
	out      *output
	pipes    []*pipe
	turn     overLimitTurn // serializes copying for all attempts that have exceeded their output limit
	orphan   *orphans
	group    *cgroup.Group // nil if the attempt has no cgroup
	limits   cgroup.Limits
	identity processIdentity
	pidfd    int
	// control is the connection to an isolated attempt's init process, which pid and pidfd then refer to. verdict is the
	// wait status of the actual program, as reported by that init process.
	control *pidns.ControlPipe
	verdict *unix.WaitStatus
	left    string // the note for the result about processes that outlived the main process
	// container is true if the forked process is a container monitor. failure is its report of why the container never ran.
	container bool
	failure   string
	imageNote string // the monitor's note that the container's image may be outdated
	killer    podman.Killer
	firstKill time.Time // when SIGKILL was first sent

	mu          sync.Mutex
	state       State
	pid         int
	startedAt   int64
	startedMono int64
	timeout     *time.Timer // nil if the attempt has no timeout
	idle        idleWatch
	own         func()    // the body of the attempt's own goroutine; nil before the fork and once started
	unwatch     func()    // removes this attempt from the shared goroutine that waits for exits
	poll        *os.File  // wraps pidfd, so that the attempt's own goroutine can wait on it
	reason      string    // why the attempt is being killed, or empty
	termed      bool      // the first signal to terminate the attempt has been sent
	killAt      time.Time // when the next SIGKILL is due; valid once termed is set
	killPause   time.Duration
	exited      bool // the main process has exited, so kill has no effect
	// interrupted is true if the program was sent a signal that it could catch. An exit code of 0 then does not prove
	// that it finished its work.
	interrupted bool
	logins      []cgroup.Ref // the login sessions that the attempt has opened
	unkillable  string       // the names of processes that survive SIGKILL, or empty
	result      *Result
}

// past is an expired deadline. Setting it on a file wakes the goroutine that is blocked on that file.
var past = time.Unix(1, 0)

// kill begins to terminate the attempt, without waiting. Only the first reason is recorded.
func (a *attempt) kill(reason string) {
	a.mu.Lock()
	defer a.mu.Unlock()
	if a.reason != "" || a.exited || a.state == Ended || a.state == Tombstoned {
		return
	}
	if a.own != nil && hasExited(a.pidfd) {
		return // the process has already exited, which the shared exit watcher will notice
	}
	a.reason = reason
	a.ownLocked()
	a.wakeLocked()
}

// hurry cancels the rest of the grace period, so that an attempt that is being terminated gets SIGKILL at once.
func (a *attempt) hurry() {
	a.mu.Lock()
	defer a.mu.Unlock()
	a.grace, a.killAt = 0, time.Now()
	a.wakeLocked()
}

func (a *attempt) wakeLocked() {
	_ = a.alarmLocked(past) // fails only if the process has already been reaped
}

// alarmLocked sets the time at which the goroutine that waits for the main process wakes up. The zero time means never.
func (a *attempt) alarmLocked(at time.Time) error {
	switch {
	case a.control != nil:
		return a.control.SetDeadline(at)
	case a.poll != nil:
		return a.poll.SetReadDeadline(at)
	}
	return nil
}

// started records the forked process, and marks the attempt as running.
func (a *attempt) started(id processIdentity, pidfd int) {
	a.mu.Lock()
	defer a.mu.Unlock()
	a.pid, a.identity, a.pidfd, a.state = id.session, id, pidfd, Running
	a.startedAt, a.startedMono = wall(), Mono()
}

// supervise waits for the process to exit, sends any signals that are due, and returns the result. It runs in a
// goroutine that is dedicated to this attempt.
func (a *attempt) supervise() *Result {
	for !a.waitExit() && !a.endedBeforeSignal() {
		a.act()
	}
	a.mu.Lock()
	a.exited = true
	a.interrupted = a.interrupted || a.control != nil && a.verdict == nil // the program's own status is unknown
	a.mu.Unlock()
	return a.wrapUp()
}

// verdictWait is how long to wait, before killing an isolated attempt, for its init process to report that the program has
// already exited. finalVerdictWait applies instead if the init process has exited; that read never blocks in practice.
const (
	verdictWait      = time.Millisecond
	finalVerdictWait = time.Second
)

// endedBeforeSignal reports whether a program that is about to get its first signal has already ended by itself.
func (a *attempt) endedBeforeSignal() bool {
	a.mu.Lock()
	if a.reason == "" || a.termed {
		a.mu.Unlock()
		return false
	}
	exited, isolated, wait := hasExited(a.pidfd), a.control != nil, verdictWait
	if exited {
		wait = finalVerdictWait
	}
	if isolated {
		_ = a.alarmLocked(time.Now().Add(wait)) // if this fails, the read also fails
	}
	a.mu.Unlock()
	if isolated {
		return a.listen()
	}
	return exited
}

// wrapUp kills the processes that remain after the main process has exited, and returns the result.
func (a *attempt) wrapUp() *Result {
	verdict := a.group.Verdict() // read OOM kills and limit hits before the cgroup is removed
	leftErr := a.clearLeftovers()
	r := a.collect(false)
	r.addContainerFailure(a.failure)
	r.addVerdict(verdict, a.limits)
	r.addNote(a.imageNote)
	r.addNote(a.left)
	if leftErr != nil {
		r.addError(leftErr.Error())
	}
	return r
}

// collect reaps the main process and returns the result. All other processes of the attempt must be gone. silent means
// that the pipes are known to be empty.
func (a *attempt) collect(silent bool) *Result {
	status, used := a.reap()
	for _, p := range a.pipes {
		p.finish(silent)
	}
	r := a.conclude(status)
	r.CPUTime, r.PeakMemory = time.Duration(used.Utime.Nano()+used.Stime.Nano()), int64(used.Maxrss)<<10 //nolint:unconvert // Maxrss has 32 bits on some architectures
	a.out.finish(r)
	return r
}

// waitExit waits for the main process to exit. It does not reap the process, so that its PID, process group and
// session cannot be reused. It returns false if it is woken first, because a signal may be due.
func (a *attempt) waitExit() bool {
	a.mu.Lock()
	var err error
	switch {
	case a.termed:
		err = a.alarmLocked(a.killAt)
	case a.reason != "":
		err = a.alarmLocked(past)
	default:
		err = a.alarmLocked(time.Time{})
	}
	a.mu.Unlock()
	switch {
	case err != nil:
		return true // not reached: an open pidfd supports deadlines
	case a.control != nil:
		return a.listen()
	}
	return pollExit(a.poll)
}

// exitedBy waits for the forked process to exit, and reports whether it did so by the given time.
func (a *attempt) exitedBy(at time.Time) bool {
	if a.poll.SetReadDeadline(at) != nil {
		return true // not reached: an open pidfd supports deadlines
	}
	return pollExit(a.poll)
}

// pollExit waits for a process to exit. It returns false if the deadline of pidfd passes first.
func pollExit(pidfd *os.File) bool {
	raw, err := pidfd.SyscallConn()
	if err != nil {
		return true // not reached: the file is open
	}
	err = raw.Read(func(fd uintptr) bool { return hasExited(int(fd)) })
	return !errors.Is(err, os.ErrDeadlineExceeded)
}

func hasExited(pidfd int) bool {
	for {
		var info unix.Siginfo
		err := unix.Waitid(unix.P_PIDFD, pidfd, &info, unix.WEXITED|unix.WNOHANG|unix.WNOWAIT, nil)
		switch err {
		case nil:
			return info.Signo != 0
		case unix.EINTR:
		case unix.EAGAIN: // a non-blocking pidfd returns this while the process runs
			return false
		default:
			return true // ECHILD: other code in this process has reaped the child
		}
	}
}

// conclude builds the result from the wait status and the reason for the kill, if any.
func (a *attempt) conclude(status unix.WaitStatus) *Result {
	a.mu.Lock()
	defer a.mu.Unlock()
	r := &Result{
		ID: a.id, Reason: a.reason, ExitResult: model.ExitResult{ExitCode: -1},
		StartedAt: a.startedAt, StartedMono: a.startedMono,
		EndedAt: wall(), EndedMono: Mono(),
	}
	switch {
	case status.Exited():
		r.ExitCode = status.ExitStatus()
	case status.Signaled():
		r.Signal = unix.SignalName(status.Signal())
	default:
		r.Error = "the exit status is unknown, because other code in the supervisor reaped the process"
	}
	if r.ExitCode == 0 && !a.interrupted {
		r.Reason = "" // the program succeeded before it was signaled, so it must not be repeated
	}
	switch r.Reason {
	case "":
		r.Outcome = model.AttemptFailed
		if r.ExitCode == 0 {
			r.Outcome = model.AttemptSucceeded
		}
	case ReasonTimeout:
		r.Outcome = model.AttemptTimeout
	case ReasonIdle:
		r.Outcome, r.IdleTimeout = model.AttemptTimeout, model.Duration(a.idle.limit)
	case ReasonCancelled:
		r.Outcome = model.AttemptCancelled
	default:
		r.Outcome = model.AttemptKilled
	}
	return r
}

// failedStart returns the result of an attempt whose program could not be executed. kind becomes Result.StartFailure.
func (a *attempt) failedStart(kind, text string) *Result {
	if masking := a.out.masking; masking != nil {
		text = masking.set.Message(text)
	}
	return &Result{
		ID: a.id, ExitResult: model.ExitResult{Outcome: model.AttemptStartFailed, ExitCode: -1}, Error: text,
		StartFailure: kind, EndedAt: wall(), EndedMono: Mono(),
	}
}

func (a *attempt) status() Status {
	a.mu.Lock()
	defer a.mu.Unlock()
	s := Status{
		ID: a.id, State: a.state, StartedAt: a.startedAt, StartedMono: a.startedMono,
		OutputDir: a.dir, Note: a.note, Result: a.result,
	}
	if a.state == Running {
		s.PID = a.pid
	}
	if a.out != nil {
		if why := a.out.unstored.Load(); why != nil {
			s.OutputError = *why
		}
	}
	return s
}

// end stores the result and drops the references that only a live attempt needs.
func (a *attempt) end(r *Result) {
	a.mu.Lock()
	defer a.mu.Unlock()
	a.state, a.result = Ended, r
	a.out, a.pipes, a.orphan, a.group, a.identity.known, a.unwatch = nil, nil, nil, nil, nil, nil
}

func (a *attempt) describe() string {
	a.mu.Lock()
	defer a.mu.Unlock()
	return fmt.Sprintf("%s (pid %d)", a.id, a.pid)
}

// live reports whether the attempt may have a process.
func (a *attempt) live() bool {
	a.mu.Lock()
	defer a.mu.Unlock()
	return a.state == Starting || a.state == Running
}
