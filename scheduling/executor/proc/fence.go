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

// renewLocked first condemns what an unnoticed lapse covers, then renews. A
// base that lies ahead of us can only be a mistake and counts as now.
func (m *Manager) renewLocked(now, base int64) {
	m.fenceLocked(now)
	base = min(base, now)
	if base <= m.contact {
		return
	}
	m.contact = base
	m.rearmLocked()
}

// rearmLocked has tick work out the next lapse again.
func (m *Manager) rearmLocked() {
	select {
	case m.rearm <- struct{}{}:
	default: // it will already
	}
}

// lapse returns the monotonic time at which the attempt is killed if no contact follows the given one (rule 27).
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

// tick watches the contact and collects orphans that died between the ends of
// attempts.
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
		if time.Since(tidied) >= tickEvery { // the timer never runs out while contact is renewed
			m.orphans.reap()
			m.groups.Retry()
			m.oom.update(Mono())
			tidied = time.Now()
		}
		t.Reset(m.untilLapse())
	}
}

// untilLapse fences if it is time, and returns when to look again.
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
