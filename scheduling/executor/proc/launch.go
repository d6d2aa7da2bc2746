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

// launch is an admitted start on its way to its process. The program is checked, which may hang,
// by the goroutine of a preflight; a thread that forks does the
// rest. Each step is done by one of them at a time.
type launch struct {
	m   *Manager
	ctx context.Context // of the start
	a   *attempt
	req StartRequest
	job forkJob // once the program has been checked
	// program is what is to run, also if an init is forked instead.
	program string
	// cred is the program's user; nil means this process's own.
	cred *syscall.Credential
	// decided is set by what goes on with the start: its preflight, or the refusal that came before.
	decided atomic.Bool
	// answer is called once, with a refusal, or with nil once a result is sure to
	// follow.
	answer func(error)
}

// startFailure is an error that is the attempt's result, and no refusal.
type startFailure struct{ error }

// queue takes the outcome of the preflight. It answers, or has a thread do so.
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

// stop answers for a start that made no process.
func (l *launch) stop(err error) {
	var failure startFailure
	if errors.As(err, &failure) {
		l.fail(classifyStart(failure.error), failure.Error())
		return
	}
	l.answer(err)
}

// fail ends the attempt with a result instead of a process.
func (l *launch) fail(kind, text string) {
	l.m.endSoon(l.a, l.a.failedStart(kind, text))
	l.answer(nil)
}

// equip makes what a process needs that is about to be forked, and records the start. It is done
// last, so that starts which wait hold nothing: each fork copies every open descriptor and each exec closes it, and
// a few control groups that are used again and again serve a thousand starts.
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

// fork makes the process, or an init that does, on the thread that calls.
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
	go func() { l.settle(l.m.confirm(l.a, l.req, r)) }() // no thread waits for what the init says
}

// settle answers with the outcome of a fork.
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
		go func() { l.fail(classifyFork(r.err), l.explain(r.err)) }() // it reads files, which may hang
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

// isExhausted distinguishes what the kernel could not give from faults of the program.
func isExhausted(err error) bool {
	return errors.Is(err, unix.EAGAIN) || errors.Is(err, unix.ENOMEM) ||
		errors.Is(err, unix.EMFILE) || errors.Is(err, unix.ENFILE)
}

// run takes over what the fork has made.
func (m *Manager) run(a *attempt, req StartRequest, r forkReply) {
	a.out.activity.restart(time.Now())
	for _, p := range a.pipes {
		p.begin(m.watch)
	}
	a.started(processIdentity{session: r.pid, mark: m.mark(a.id)}, r.pidfd)
	a.watchIdle(&req)
	m.ends.await(a, req.Timeout)
	if expired(req, r.at) {
		a.hurry() // first, so that it gets no SIGTERM to catch
		a.kill(ReasonExpired)
	}
}
