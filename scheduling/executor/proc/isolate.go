package proc

import (
	"context"
	"errors"
	"fmt"
	"os"
	"syscall"
	"time"

	"github.com/rota-scheduler/rota/scheduling/executor/proc/pidns"
	"github.com/rota-scheduler/rota/scheduling/executor/proc/podman"
	"golang.org/x/sys/unix"
)

// IsolationPidns is the StartRequest.Isolation that runs an attempt in its own PID namespace. See package pidns.
const IsolationPidns = "pidns"

// trialTimeout limits the test of whether this host supports isolation. See tryIsolation.
const trialTimeout = 10 * time.Second

// errNoInit means that this executable cannot act as an init process. See Options.HasInit.
var errNoInit = errors.New("this program has no init process")

// Isolation returns nil if this host can isolate attempts, or else the reason.
func (m *Manager) Isolation() error { return m.isolation }

// initJob returns the forkJob that starts an init process, which reads from p which program to run.
func (m *Manager) initJob(p *pidns.ControlPipe) forkJob {
	j := forkJob{path: "/proc/self/exe", argv: []string{os.Args[0], pidns.Command}, isolated: true}
	j.attr = syscall.ProcAttr{Dir: "/", Files: append([]uintptr{m.null.Fd(), m.null.Fd(), m.null.Fd()}, p.Files()...)}
	return j
}

// tryIsolation tests whether this host supports isolation, by starting and killing a process in a new PID namespace.
func (m *Manager) tryIsolation(ctx context.Context) error {
	control, err := pidns.Prepare(pidns.Order{})
	if err != nil {
		return err
	}
	defer control.Close()
	job := m.initJob(control)
	job.check = ctx.Err
	r := m.forkers.do(ctx, 0, job)
	control.Forked()
	switch {
	case r.refused != nil:
		return r.refused
	case r.err != nil:
		return noNamespace(r.err)
	}
	defer unix.Close(r.pidfd)
	defer endInit(r)
	_ = control.SetDeadline(time.Now().Add(trialTimeout)) // cannot fail on an open socket
	msg, err := control.Read()
	switch {
	case err != nil:
		return fmt.Errorf("the init process of a namespace does not respond: %w", err)
	case msg.Kind != pidns.Ready:
		return msg.Err()
	}
	return nil
}

// noNamespace wraps an error from creating a PID namespace. For a permission error, it names the requirements.
func noNamespace(err error) error {
	if errors.Is(err, unix.EPERM) || errors.Is(err, unix.EINVAL) || errors.Is(err, unix.EACCES) {
		return fmt.Errorf("create a PID namespace, which requires root with CAP_SYS_ADMIN or a kernel that allows user namespaces: %w", err)
	}
	return fmt.Errorf("create a PID namespace: %w", err)
}

// endInit kills and reaps an init process, which also kills all other processes in its PID namespace.
func endInit(r forkReply) {
	_ = unix.PidfdSendSignal(r.pidfd, unix.SIGKILL, nil, 0) // fails only if the init has already exited
	for {
		if _, err := unix.Wait4(r.pid, nil, 0, nil); err != unix.EINTR {
			return
		}
	}
}

// isolate rewrites job so that it forks an init process or a container monitor, which then starts the attempt's
// program. An error means that the kernel is out of resources.
func (m *Manager) isolate(a *attempt, req *StartRequest, job *forkJob) error {
	umask := -1
	if job.umask != nil {
		umask = *job.umask
	}
	order := pidns.Order{
		Path: job.path, Argv: job.argv, Env: job.attr.Env, Dir: job.attr.Dir,
		User: job.cred, Umask: umask, Group: job.group.Entry(), Expiry: req.Expiry,
		NoNewPrivs: job.noNewPrivs, PrivateTmp: job.privateTmp,
	}
	var sealed any = order
	if a.container {
		order.Env = req.Env // omit ROTA_MARK, because podman's per-user processes do not belong to the attempt
		sealed = podman.Order{Order: order, Container: *req.Container, Attempt: a.id, ChecksDir: m.imageChecks}
	}
	control, err := pidns.Prepare(sealed)
	if err != nil {
		return err
	}
	a.mu.Lock()
	a.control = control
	a.mu.Unlock()
	of := m.initJob(control)
	of.check = job.check
	of.attr.Files = append(job.attr.Files, control.Files()...)
	of.attr.Env = []string{Marker + "=" + m.mark(a.id)}
	if a.container { // without ROTA_MARK, the next Manager spares the monitor, which removes the container
		of.argv[1], of.attr.Env, of.isolated, of.outlives = podman.Command, nil, false, true
	}
	*job = of
	return nil
}

// confirm waits for an attempt's init process to report whether the program started, and updates r accordingly. If the
// request expires or the attempt is killed first, the program is assumed to have started; killing the init process
// stops it if it did.
func (m *Manager) confirm(a *attempt, req StartRequest, r forkReply) forkReply {
	a.control.Forked()
	switch {
	case errors.Is(r.err, unix.ENOSPC):
		r.refused = fmt.Errorf("%w: too many namespaces, see user.max_pid_namespaces: %w", ErrExhausted, r.err)
	case r.err != nil && !isExhausted(r.err) && !a.container:
		r.err = noNamespace(r.err)
	}
	if r.refused != nil || r.err != nil {
		return r
	}
	msg, err := a.firstMessage(req.Expiry)
	switch {
	case err == nil && msg.Kind == pidns.Started:
		r.at = msg.At
		if msg.Text != "" {
			r.stray = errors.New(msg.Text)
		}
		return r
	case err == nil && msg.Kind == pidns.Expired:
		r.refused = ErrExpired
	case err == nil && msg.Kind == pidns.Failed:
		r.err = msg.Err()
	default:
		r.at = Mono()
		return r
	}
	endInit(r)
	unix.Close(r.pidfd)
	return r
}

// firstMessage reads the first message from the init process. It gives up at expiry, or when the attempt is killed.
func (a *attempt) firstMessage(expiry int64) (pidns.Message, error) {
	a.mu.Lock()
	var err error
	switch {
	case a.reason != "":
		err = a.control.SetDeadline(past)
	case expiry != 0:
		err = a.control.SetDeadline(time.Now().Add(time.Duration(expiry - Mono())))
	}
	a.mu.Unlock()
	if err != nil {
		return pidns.Message{}, err // not reached: the socket is open
	}
	return a.control.Read()
}

// listen reads the messages of the init process until the program has ended or can no longer start. It returns false if
// the read deadline passes first.
func (a *attempt) listen() (ended bool) {
	for {
		msg, err := a.control.Read()
		switch {
		case errors.Is(err, os.ErrDeadlineExceeded):
			return false
		case err != nil: // io.EOF means that the init process has exited
			return true
		case msg.Kind == pidns.Ended:
			status := unix.WaitStatus(msg.Status)
			a.verdict, a.imageNote = &status, msg.Text
			return true
		case msg.Kind == pidns.Failed && a.container:
			a.failure = msg.Text
			return true
		case msg.Kind != pidns.Started: // skip a late Started message, left unread when a kill interrupted the start
			return true
		}
	}
}

// awaitInit terminates the program's leftover processes and waits for the init process to exit. The kernel completes
// that exit only after all other processes in the namespace are gone.
func (a *attempt) awaitInit() (err error) {
	if a.container {
		a.hurry() // the container is already gone, unless its monitor has died
	}
	a.noteLeft()
	for {
		a.mu.Lock()
		now := time.Now()
		sig, due := a.dueLocked(now, true)
		next := a.killAt
		a.mu.Unlock()
		if due {
			err = a.signal(sig)
		}
		if soon := now.Add(maxLeftoverPause); soon.Before(next) {
			next = soon // wake early, because hurry may shorten the grace period
		}
		if a.exitedBy(next) {
			return err
		}
	}
}

// closeControlLocked closes the connection to the init process of an isolated attempt.
func (a *attempt) closeControlLocked() {
	if a.control != nil {
		a.control.Close()
		a.control = nil
	}
}
