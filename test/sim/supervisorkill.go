package sim

import (
	"cmp"
	"context"
	"slices"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/executor/proc"
)

// kill tells a process to die; the first reason stays. The caller holds the lock.
func (s *Supervisor) kill(p *process, reason string) {
	if p.dying != nil || p.gone || p.status.State != proc.Running {
		return
	}
	r := proc.Result{ExitResult: model.ExitResult{Outcome: model.AttemptKilled, ExitCode: -1, Signal: "SIGTERM"}, Reason: reason}
	switch reason {
	case proc.ReasonCancelled:
		r.Outcome = model.AttemptCancelled
	case proc.ReasonTimeout:
		r.Outcome = model.AttemptTimeout
	}
	s.trace.attempt(s.node, p.status.ID, "told to die: %s", reason)
	p.timer.Stop()
	if grace := cmp.Or(p.req.Grace, proc.DefaultGrace); grace <= p.out.Linger {
		r.Signal = "SIGKILL"
		p.dying = time.AfterFunc(grace, func() { s.onTime(p, func() { s.end(p.status.ID, r) }) })
		return
	}
	p.dying = time.AfterFunc(p.out.Linger, func() { s.exit(p.status.ID, r) })
}

// Kill implements proc.Processes.
func (s *Session) Kill(ctx context.Context, id, reason string) error {
	if err := s.enter(ctx); err != nil {
		return err
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if reason == "" {
		return proc.ErrInvalid
	}
	p := s.procs[id]
	if p == nil {
		return proc.ErrUnknown
	}
	s.kill(p, reason)
	return nil
}

// Contact implements proc.Processes.
func (s *Session) Contact(ctx context.Context, base int64) error {
	if err := s.enter(ctx); err != nil {
		return err
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.renew(base)
	return nil
}

// renew takes a newer contact. What a lapse covered dies by its fence, which runs
// at the instant of the lapse. The caller holds the lock.
func (s *Supervisor) renew(base int64) {
	if base = min(base, s.mono()); base <= s.contact {
		return
	}
	s.contact = base
	for _, p := range s.procs {
		if p.status.State == proc.Running && p.dying == nil {
			s.setFence(p)
		}
	}
}

// setFence has a process die once contact is its stop_after old. The caller holds
// the lock.
func (s *Supervisor) setFence(p *process) {
	if p.req.ContactBase == 0 {
		return // as in the real supervisor, no lapse of contact ends it
	}
	patience := cmp.Or(p.req.StopAfter, s.stopAfter)
	patience = max(patience, min(time.Duration(s.contact-p.status.StartedMono), p.req.StopAfterUpper))
	if p.fence != nil {
		p.fence.Stop()
	}
	p.fence = s.killAfter(time.Duration(s.contact+int64(patience)-s.mono()), p, proc.ReasonFenced)
}

// killAfter returns a timer that kills a process.
func (s *Supervisor) killAfter(d time.Duration, p *process, reason string) *time.Timer {
	return time.AfterFunc(d, func() {
		s.onTime(p, func() {
			s.mu.Lock()
			defer s.mu.Unlock()
			s.kill(p, reason)
		})
	})
}

func (s *Supervisor) endAll(reason string) {
	s.mu.Lock()
	var ids []string
	for id, p := range s.procs {
		if p.status.State == proc.Running {
			ids = append(ids, id)
		}
	}
	s.mu.Unlock()
	slices.Sort(ids)
	for _, id := range ids {
		s.end(id, proc.Result{ExitResult: model.ExitResult{Outcome: model.AttemptKilled, ExitCode: -1, Signal: "SIGKILL"}, Reason: reason})
	}
}
