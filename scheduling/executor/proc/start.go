package proc

import (
	"cmp"
	"context"
	"fmt"
	"syscall"

	"golang.org/x/sys/unix"

	"github.com/rota-scheduler/rota/fsm/model"
)

// Start implements Processes.
func (m *Manager) Start(ctx context.Context, req StartRequest) error {
	answer := make(chan error, 1)
	m.Launch(ctx, req, func(err error) { answer <- err })
	return <-answer
}

// Launch is an asynchronous Start. It calls done exactly once with the result of Start, and done must not block. If
// the program's file system hangs, done is still called when the request expires or ctx ends.
func (m *Manager) Launch(ctx context.Context, req StartRequest, done func(error)) {
	req, err := req.withDefaults()
	if err != nil {
		done(err)
		return
	}
	a, err := m.admit(req)
	if err != nil {
		done(fmt.Errorf("start %s: %w", req.ID, err))
		return
	}
	l := &launch{m: m, ctx: ctx, a: a, req: req, answer: func(err error) {
		if err != nil {
			m.retract(a)
			err = fmt.Errorf("start %s: %w", req.ID, err)
		}
		done(err)
	}}
	m.preflight(l)
}

// admit registers an attempt under its ID, or refuses the start. Once registered, the attempt can be killed.
func (m *Manager) admit(req StartRequest) (*attempt, error) {
	stopAfter := model.StopAfterRange{Lower: model.Duration(cmp.Or(req.StopAfter, m.stopAfter)), Upper: model.Duration(req.StopAfterUpper)}
	a := &attempt{
		id: req.ID, state: Starting, grace: req.Grace, dir: req.OutputDir,
		fenced: req.ContactBase != 0, stopAfter: stopAfter, orphan: m.orphans,
		log: m.log, turn: m.turn, container: req.Container != nil, killTimeout: m.killTimeout,
		out: newOutput(req.OutputDir, req.OutputLimit, m.room),
	}
	a.out.masking, a.keepsExact = newMasking(&req), req.KeepExact > 0 && req.OutputDir != ""
	if req.PackOutput {
		a.out.beginPack()
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	now := Mono()
	if expired(req, now) {
		return nil, ErrExpired
	}
	a.admitted = now
	if a.fenced {
		m.renewLocked(now, req.ContactBase)
		if now >= a.lapse(req.ContactBase) {
			return nil, fmt.Errorf("%w: its contact has lapsed", ErrExpired)
		}
	}
	if err := m.insertLocked(a); err != nil {
		return nil, err
	}
	m.running.Add(1)
	return a, nil
}

func expired(req StartRequest, now int64) bool { return req.Expiry != 0 && now >= req.Expiry }

// retract releases the resources of a refused start, and removes its attempt from the Manager and the journal.
func (m *Manager) retract(a *attempt) {
	a.abandon()
	m.groups.Discard(a.group)
	if err := m.journal.append(record{Op: opForget, ID: a.id}); err != nil {
		// The next Manager would list the attempt as killed. That is safe, because that result only says "may have started".
		m.log.Warn("cannot delete the supervisor's record of an attempt that never started; after a restart of the service, it may be listed as killed", "attempt", a.id, "error", err)
	}
	m.remove(a)
	m.running.Done()
}

func (m *Manager) mark(id string) string { return m.instance + "/" + id }

// lastCheck refuses a start that was killed, cancelled or has expired. It runs on the forking thread, just before the fork.
func lastCheck(ctx context.Context, a *attempt, req StartRequest) error {
	a.mu.Lock()
	reason := a.reason
	a.mu.Unlock()
	switch {
	case reason != "":
		return fmt.Errorf("%w: %s", ErrKilled, reason)
	case ctx.Err() != nil:
		return ctx.Err()
	case expired(req, Mono()):
		return ErrExpired
	}
	return nil
}

// openPipes creates the pipes for stdout and stderr. They are owned by the program's user, so that it can reopen /dev/stdout.
func (a *attempt) openPipes(cred *syscall.Credential) error {
	for _, s := range []*streamFiles{&a.out.out, &a.out.errs} {
		p, err := newPipe(a.out, s, a.turn)
		if err != nil {
			return err
		}
		a.pipes = append(a.pipes, p)
		if cred != nil {
			if err := unix.Fchown(p.w, int(cred.Uid), int(cred.Gid)); err != nil {
				return fmt.Errorf("pipe for %s: %w", s.name, err)
			}
		}
	}
	return nil
}

// abandon closes the pipes of an attempt that did not start, and the connection to its init process, if any.
func (a *attempt) abandon() {
	for _, p := range a.pipes {
		p.close()
	}
	a.pipes = nil
	a.mu.Lock()
	defer a.mu.Unlock()
	a.closeControlLocked()
}
