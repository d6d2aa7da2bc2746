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

// renewLocked advances the contact time to base. It first kills the attempts whose contact has already lapsed, so that
// a late renewal cannot save them. A base in the future must be a mistake, and is treated as now.
func (m *Manager) renewLocked(now, base int64) {
	m.fenceLocked(now)
	base = min(base, now)
	if base <= m.contact {
		return
	}
	m.contact = base
	m.rearmLocked()
}

// rearmLocked wakes tick, so that it recomputes the time of the next lapse.
func (m *Manager) rearmLocked() {
	select {
	case m.rearm <- struct{}{}:
	default: // a wake-up is already pending
	}
}

// lapse returns the monotonic time at which the attempt is killed unless contact is renewed (protocol rule 27).
func (a *attempt) lapse(contact int64) int64 {
	return contact + int64(a.stopAfter.ForAge(model.Duration(contact-a.admitted)))
}

// fenceLocked kills every fenced attempt whose contact has lapsed. It returns a time before which no other attempt
// lapses, or 0 if there is none.
//
// Contact never decreases, and a later contact only postpones a lapse, so no attempt can expire before the cached
// deadline. Until then the attempts are not checked, because there may be thousands and every start calls this.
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

// tick runs until Close. It kills attempts whose contact lapses, and periodically reaps dead orphans.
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
		if time.Since(tidied) >= tickEvery { // check the time, because each renewal resets the timer
			m.orphans.reap()
			m.groups.Retry()
			m.oom.update(Mono())
			tidied = time.Now()
		}
		t.Reset(m.untilLapse())
	}
}

// untilLapse kills the attempts whose contact has lapsed, and returns the time until the next check.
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
