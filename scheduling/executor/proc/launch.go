package proc

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync/atomic"
	"syscall"
	"time"

	"golang.org/x/sys/unix"
)

// launch is an admitted start request whose process has not been forked yet. A preflight goroutine checks the program,
// which may hang, and a forking thread then does the rest. Only one of them works on the launch at a time.
type launch struct {
	m   *Manager
	ctx context.Context // the context of the start request
	a   *attempt
	req StartRequest
	job forkJob // what to fork; set once the program has been checked
	// program is the path of the attempt's program, even if an init process is forked to run it.
	program string
	// cred holds the credentials that the program runs with, or nil to keep this process's credentials.
	cred *syscall.Credential
	// decided is set when the check of the program finishes or when the start is refused for a slow check; the first wins.
	decided atomic.Bool
	// answer is called exactly once: with the error if the start is refused, or with nil once a result is certain to follow.
	answer func(error)
}

// startFailure wraps an error that becomes the attempt's result, instead of a refusal of the start.
type startFailure struct{ error }

// queue takes the result of checking the program (the preflight), and either fails the start or queues it for forking.
func (l *launch) queue(f found, err error) {
	req := &l.req
	if err == nil && req.Isolation != "" && l.m.isolation != nil {
		err = startFailure{fmt.Errorf("isolation %q is not available on this node: %w", req.Isolation, l.m.isolation)}
	}
	if err != nil {
		l.stop(err)
		return
	}
	if f.who != nil {
		req.Env = f.who.environment(req.Env, req.KeepEnv)
	}
	req.Dir = f.dir
	l.program, l.cred = f.path, f.cred
	l.job = forkJob{path: f.path, cred: f.cred, argv: req.Argv, umask: req.Umask, noNewPrivs: req.NoNewPrivs, privateTmp: req.PrivateTmp}
	l.forkers().put(turn{ctx: l.ctx, expiry: req.Expiry, run: l.fork, refuse: l.answer})
}

// stop ends a start that created no process, with a result if err is a startFailure, and otherwise with a refusal.
func (l *launch) stop(err error) {
	var failure startFailure
	if errors.As(err, &failure) {
		l.fail(classifyStart(failure.error), failure.Error())
		return
	}
	l.answer(err)
}

// fail ends the attempt with a start_failed result.
func (l *launch) fail(kind, text string) {
	l.m.endSoon(l.a, l.a.failedStart(kind, text))
	l.answer(nil)
}

// equip creates the attempt's cgroup and pipes, and writes the start record. It runs just before the fork, so that
// queued starts hold no resources: every open descriptor makes all forks and execs slower, and a few reused cgroups
// can then serve a thousand starts.
func (l *launch) equip() (err error) {
	m, a, req, job := l.m, l.a, &l.req, &l.job
	if a.group, err = m.group(req); err != nil {
		return startFailure{err}
	}
	job.group, a.limits = a.group, req.limits()
	if err := a.openPipes(job.cred); err != nil {
		return fmt.Errorf("%w: %w", ErrExhausted, err)
	}
	mark := m.mark(a.id)
	err = m.journal.append(record{
		Op: opStart, ID: a.id, Mark: mark, Boot: m.boot, Mono: Mono(), At: wall(), Dir: a.dir, Group: a.group.Ref(),
	})
	if err != nil {
		return err
	}
	job.check = func() error { return lastCheck(l.ctx, a, *req) }
	job.attr = syscall.ProcAttr{
		Dir: req.Dir, Env: append(slices.Clip(req.Env), Marker+"="+mark),
		Files: []uintptr{m.null.Fd(), uintptr(a.pipes[0].w), uintptr(a.pipes[1].w)},
	}
	if !req.hasInit() {
		return nil
	}
	if err := m.isolate(a, req, job); err != nil {
		return fmt.Errorf("%w: %w", ErrExhausted, err)
	}
	return nil
}

// fork forks the attempt's program, or the init process that will run it, on the calling thread.
func (l *launch) fork() {
	if err := l.equip(); err != nil {
		l.stop(err)
		return
	}
	r := l.job.fork()
	l.m.resetOOMScore(r.pid)
	if !l.req.hasInit() {
		l.settle(r)
		return
	}
	go func() { l.settle(l.m.confirm(l.a, l.req, r)) }() // do not make the forking thread wait
}

// settle completes the start according to the result of the fork.
func (l *launch) settle(r forkReply) {
	if r.stray != nil {
		l.m.log.Warn("a thread of rota remains in an attempt's cgroup, and may count toward its resource limits; the attempt starts anyway", "attempt", l.a.id, "error", r.stray)
	}
	switch {
	case r.refused != nil:
		l.answer(r.refused)
	case isExhausted(r.err):
		l.answer(fmt.Errorf("%w: %w", ErrExhausted, r.err))
	case r.err != nil:
		l.a.abandon()
		l.m.groups.Discard(l.a.group)
		go func() { l.fail(classifyFork(r.err), l.explain(r.err)) }() // explain reads files, which may hang
	default:
		l.m.run(l.a, l.req, r)
		l.answer(nil)
	}
}

// explain describes a failed exec. It examines files as the attempt's user, because the job's author reads the result.
func (l *launch) explain(cause error) (text string) {
	if err := asUser(l.cred, func() { text = explain(l.program, l.req, cause) }); err != nil {
		return fmt.Sprintf("cannot start %q: %v (%v)", l.program, cause, err)
	}
	return text
}

// isExhausted reports whether err means that the kernel is out of resources, which is not the program's fault.
func isExhausted(err error) bool {
	return errors.Is(err, unix.EAGAIN) || errors.Is(err, unix.ENOMEM) ||
		errors.Is(err, unix.EMFILE) || errors.Is(err, unix.ENFILE)
}

// run begins to monitor a newly forked process: its output, its timeouts and its exit.
func (m *Manager) run(a *attempt, req StartRequest, r forkReply) {
	a.out.activity.restart(time.Now())
	for _, p := range a.pipes {
		p.begin(m.watch)
	}
	a.started(processIdentity{session: r.pid, mark: m.mark(a.id)}, r.pidfd)
	a.watchIdle(&req)
	m.ends.await(a, req.Timeout)
	if expired(req, r.at) {
		a.hurry() // call this before kill, so that the process gets SIGKILL without a SIGTERM
		a.kill(ReasonExpired)
	}
}
