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

// IsolationPidns of a StartRequest: the attempt has a namespace of pids of its
// own, see package pidns.
const IsolationPidns = "pidns"

// trialTimeout bounds the trial that shows whether this host can isolate.
const trialTimeout = 10 * time.Second

// errNoInit is of a program whose main function knows nothing of inits.
var errNoInit = errors.New("this program has no init process")

// Isolation returns nil if attempts can be isolated here, else why not.
func (m *Manager) Isolation() error { return m.isolation }

// initJob is the fork of an init with that order.
func (m *Manager) initJob(p *pidns.ControlPipe) forkJob {
	j := forkJob{path: "/proc/self/exe", argv: []string{os.Args[0], pidns.Command}, isolated: true}
	j.attr = syscall.ProcAttr{Dir: "/", Files: append([]uintptr{m.null.Fd(), m.null.Fd(), m.null.Fd()}, p.Files()...)}
	return j
}

// tryIsolation makes a namespace and ends it, to learn whether that can be done.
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
	_ = control.SetDeadline(time.Now().Add(trialTimeout)) // fails never on an open socket
	msg, err := control.Read()
	switch {
	case err != nil:
		return fmt.Errorf("the init process of a namespace does not respond: %w", err)
	case msg.Kind != pidns.Ready:
		return msg.Err()
	}
	return nil
}

// noNamespace says what a fork that made none would have needed.
func noNamespace(err error) error {
	if errors.Is(err, unix.EPERM) || errors.Is(err, unix.EINVAL) || errors.Is(err, unix.EACCES) {
		return fmt.Errorf("create a PID namespace, which requires root with CAP_SYS_ADMIN or a kernel that allows user namespaces: %w", err)
	}
	return fmt.Errorf("create a PID namespace: %w", err)
}

// endInit kills and reaps an init, and with it whatever it has started.
func endInit(r forkReply) {
	_ = unix.PidfdSendSignal(r.pidfd, unix.SIGKILL, nil, 0) // it can only be gone by now
	for {
		if _, err := unix.Wait4(r.pid, nil, 0, nil); err != unix.EINTR {
			return
		}
	}
}

// isolate makes the fork of an attempt that of an init which has the same to do. An
// error is one of a kernel that has nothing to give.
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
		order.Env = req.Env // without the marker: what podman keeps for a user is not the attempt's
		sealed = podman.Order{Order: order, Container: *req.Container, Attempt: a.id}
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
	if a.container { // without the marker, too: a successor must let it remove the container
		of.argv[1], of.attr.Env, of.isolated, of.outlives = podman.Command, nil, false, true
	}
	*job = of
	return nil
}

// confirm waits until the init of an attempt has reported whether the program started,
// and completes the reply to the fork with it. What is not known by the expiry, or
// when a kill arrives, counts as started: the end of the init ends it in any case.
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

// firstMessage reads the first message of an init, until the expiry.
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

// listen takes the init's messages until one says that the program has ended, or
// that there will be none. It returns false at the deadline.
func (a *attempt) listen() (ended bool) {
	for {
		msg, err := a.control.Read()
		switch {
		case errors.Is(err, os.ErrDeadlineExceeded):
			return false
		case err != nil: // io.EOF: the init is gone, and all with it
			return true
		case msg.Kind == pidns.Ended:
			status := unix.WaitStatus(msg.Status)
			a.verdict = &status
			return true
		case msg.Kind == pidns.Failed && a.container:
			a.failure = msg.Text
			return true
		case msg.Kind != pidns.Started: // said late, to a kill
			return true
		}
	}
}

// awaitInit ends what the program has left behind, and returns when the init is
// over, which the kernel lets happen only after everything else in its namespace.
func (a *attempt) awaitInit() (err error) {
	if a.container {
		a.hurry() // nothing of it is left, unless the monitor has died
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
			next = soon // hurry may have cut the grace short
		}
		if a.exitedBy(next) {
			return err
		}
	}
}

// closeControlLocked lets go of the init of an isolated attempt.
func (a *attempt) closeControlLocked() {
	if a.control != nil {
		a.control.Close()
		a.control = nil
	}
}
