package proc

import (
	"context"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
)

// Contact implements Processes.
func (m *Manager) Contact(_ context.Context, base int64) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.renewLocked(Mono(), base)
	return nil
}

// renewLocked advances the time of the last contact with the leader to base. It first kills the attempts that have already
// been out of contact for too long, so that a late renewal cannot save them. A base in the future is treated as now.
func (m *Manager) renewLocked(now, base int64) {
	m.fenceLocked(now)
	base = min(base, now)
	if base <= m.contact {
		return
	}
	m.contact = base
	m.rearmLocked()
}

// rearmLocked wakes the tick goroutine, so that it recomputes when the next attempt must be killed for lack of contact.
func (m *Manager) rearmLocked() {
	select {
	case m.rearm <- struct{}{}:
	default: // a wake-up is already pending
	}
}

// lapse returns the Mono time at which the attempt must be killed, given the time of the last contact with the leader.
func (a *attempt) lapse(contact int64) int64 {
	return contact + int64(a.stopAfter.ForAge(model.Duration(contact-a.admitted)))
}

// fenceLocked kills every attempt that has been out of contact with the leader for longer than it allows. It returns
// the earliest time at which another attempt may have to be killed, or 0 if there is none.
//
// That time is cached, and the attempts are not checked again before it, because there may be thousands and every start
// calls fenceLocked. This is safe because the contact time only increases, which can only postpone a kill.
func (m *Manager) fenceLocked(now int64) (next int64) {
	if m.contact == 0 || now < m.lapse {
		return m.lapse
	}
	for _, a := range m.attempts {
		if !a.fenced {
			continue
		}
		lapse := a.lapse(m.contact)
		switch {
		case now >= lapse:
			a.kill(ReasonFenced)
		case next == 0 || lapse < next:
			next = lapse
		}
	}
	m.lapse = next
	return next
}

// tick runs until Close. It kills attempts when the leader has been out of contact for too long, and reaps dead orphans.
func (m *Manager) tick() {
	defer m.ticker.Done()
	t := time.NewTimer(tickEvery)
	defer t.Stop()
	for tidied := time.Now(); ; {
		select {
		case <-m.quit:
			return
		case <-m.rearm:
		case <-t.C:
		}
		if time.Since(tidied) >= tickEvery { // the loop also wakes at each contact, so check the elapsed time
			m.orphans.reap()
			m.groups.Retry()
			m.oom.update(Mono())
			tidied = time.Now()
		}
		t.Reset(m.untilLapse())
	}
}

// untilLapse kills the attempts that have been out of contact with the leader for too long, and returns when to check again.
func (m *Manager) untilLapse() time.Duration {
	m.mu.Lock()
	defer m.mu.Unlock()
	now := Mono()
	next := m.fenceLocked(now)
	if next == 0 {
		return tickEvery
	}
	return min(tickEvery, time.Duration(next-now))
}
