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

// attempt is one start: its process, its output and, in the end, its result.
// As long as the process just runs, only ends waits for it. From its end on, or from
// when it is to be killed, one goroutine owns it (supervise); the others set fields
// under mu and wake that.
type attempt struct {
	id     string
	grace  time.Duration
	dir    string
	fenced bool // a lapse of contact ends it
	// stopAfter bounds how long the attempt continues after the last contact. Its age counts from the monotonic time
	// admitted.
	stopAfter model.StopAfterRange
	admitted  int64
	note      []byte
	// keepsExact is true if dir may hold an exact file.
	keepsExact bool
	// killTimeout is how long a process may outlast SIGKILL before it counts as unkillable.
	killTimeout time.Duration

	log      *slog.Logger
	out      *output
	pipes    []*pipe
	turn     overLimitTurn // the Manager's
	orphan   *orphans
	group    *cgroup.Group // nil: none on this host
	limits   cgroup.Limits
	identity processIdentity
	pidfd    int
	// control is the way to the init of an isolated attempt, which pid and pidfd are
	// then; verdict is what that has said of the program's end.
	control *pidns.ControlPipe
	verdict *unix.WaitStatus
	left    string // what noteLeft found
	// container: the init is the monitor of a container. failure is why that never ran, by its message.
	container bool
	failure   string
	killer    podman.Killer
	firstKill time.Time // when SIGKILL was first sent

	mu          sync.Mutex
	state       State
	pid         int
	startedAt   int64
	startedMono int64
	timeout     *time.Timer // nil: none
	idle        idleWatch
	own         func()    // makes its goroutine an owner; nil: not started, or it has one
	unwatch     func()    // ends does not wait for it any more
	poll        *os.File  // of the pidfd, for the owner to wait with
	reason      string    // why it is to end; empty: it is not
	termed      bool      // SIGTERM was sent
	killAt      time.Time // when SIGKILL is due, once termed
	killPause   time.Duration
	exited      bool // the main process is over: reasons come too late
	// interrupted: the program was sent a signal that it could catch, so an exit code of 0 does not prove that it
	// finished its work.
	interrupted bool
	logins      []cgroup.Ref // the login sessions that it has opened
	unkillable  string       // see setUnkillable
	result      *Result
}

// past is a deadline that has passed, to wake the goroutine that waits for a file.
var past = time.Unix(1, 0)

// kill asks for the end of the attempt. The first reason stays.
func (a *attempt) kill(reason string) {
	a.mu.Lock()
	defer a.mu.Unlock()
	if a.reason != "" || a.exited || a.state == Ended || a.state == Tombstoned {
		return
	}
	if a.own != nil && hasExited(a.pidfd) {
		return // ends has yet to see it
	}
	a.reason = reason
	a.ownLocked()
	a.wakeLocked()
}

// hurry cuts the grace short, whatever stage the end has reached.
func (a *attempt) hurry() {
	a.mu.Lock()
	defer a.mu.Unlock()
	a.grace, a.killAt = 0, time.Now()
	a.wakeLocked()
}

func (a *attempt) wakeLocked() {
	_ = a.alarmLocked(past) // fails where the process is reaped already
}

// alarmLocked wakes the goroutine that waits for the main process at a given time; the
// zero time means never.
func (a *attempt) alarmLocked(at time.Time) error {
	switch {
	case a.control != nil:
		return a.control.SetDeadline(at)
	case a.poll != nil:
		return a.poll.SetReadDeadline(at)
	}
	return nil
}

// started takes over the process that the fork has made.
func (a *attempt) started(id processIdentity, pidfd int) {
	a.mu.Lock()
	defer a.mu.Unlock()
	a.pid, a.identity, a.pidfd, a.state = id.session, id, pidfd, Running
	a.startedAt, a.startedMono = wall(), Mono()
}

// supervise sees the process through to its end and returns the result. Its goroutine
// owns the attempt.
func (a *attempt) supervise() *Result {
	for !a.waitExit() && !a.endedBeforeSignal() {
		a.act()
	}
	a.mu.Lock()
	a.exited = true
	a.interrupted = a.interrupted || a.control != nil && a.verdict == nil // the status is the init's, not the program's
	a.mu.Unlock()
	return a.wrapUp()
}

// How long an attempt that is about to be killed looks for an exit status from its init: while the init runs, and
// after it has exited, when the read does not block.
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
		_ = a.alarmLocked(time.Now().Add(wait)) // if it fails, so does the read
	}
	a.mu.Unlock()
	if isolated {
		return a.listen()
	}
	return exited
}

// wrapUp ends what the main process, which is over, has left behind.
func (a *attempt) wrapUp() *Result {
	verdict := a.group.Verdict() // goes with the group
	leftErr := a.clearLeftovers()
	r := a.collect(false)
	r.addContainerFailure(a.failure)
	r.addVerdict(verdict, a.limits)
	r.addNote(a.left)
	if leftErr != nil {
		r.addError(leftErr.Error())
	}
	return r
}

// collect frees the main process, once nothing else is left, and returns its
// result. silent means that it is known to have printed nothing.
func (a *attempt) collect(silent bool) *Result {
	status, used := a.reap()
	for _, p := range a.pipes {
		p.finish(silent)
	}
	r := a.conclude(status)
	r.CPUTime, r.PeakMemory = time.Duration(used.Utime.Nano()+used.Stime.Nano()), int64(used.Maxrss)<<10 //nolint:unconvert // 32 bits on some machines
	a.out.finish(r)
	return r
}

// waitExit waits until the main process has ended, without reaping it: as long
// as it is not reaped no other process can have its pid, group or session. It returns
// false when it is time to act.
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
		return true // not reached: a pidfd that is open can be polled
	case a.control != nil:
		return a.listen()
	}
	return pollExit(a.poll)
}

// exitedBy waits until the process that was forked has ended, or until a given time.
func (a *attempt) exitedBy(at time.Time) bool {
	if a.poll.SetReadDeadline(at) != nil {
		return true // not reached, as above
	}
	return pollExit(a.poll)
}

// pollExit waits for the end of a process; false means that the deadline came
// first.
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
		case unix.EAGAIN: // a non-blocking pidfd says so
			return false
		default:
			return true // ECHILD: another part of the process has reaped it
		}
	}
}

// conclude turns a wait status and our own reason into a result.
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
		r.Error = "its exit status was taken by another part of the process"
	}
	if r.ExitCode == 0 && !a.interrupted {
		r.Reason = "" // it finished before the kill reached it, and a known success must not be repeated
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

// failedStart is the result of an exec that did not happen. kind is its StartFailure.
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

// end publishes the result and lets go of everything else.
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
