package load

import (
	"maps"
	"sync"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
)

const (
	// MaxProgress is for how many attempts a leader keeps progress.
	MaxProgress = 100_000
	// forgetProgress is how long progress is kept after its node last sent it. A node repeats it well within this time.
	forgetProgress = time.Minute
	// sweepProgress is how often expired progress is removed.
	sweepProgress = 10 * time.Second
)

// ProgressTable holds the progress that nodes have sent with their heartbeats. The zero value is ready for use, and its
// methods may be called concurrently. All times are monotonic.
type ProgressTable struct {
	mu       sync.Mutex
	attempts map[model.AttemptRef]heardProgress
	sweptAt  int64
}

type heardProgress struct {
	model.Progress
	at int64
}

func (h heardProgress) expired(now int64) bool { return now-h.at >= int64(forgetProgress) }

// Note records the progress of an attempt. It returns false if the table is full.
func (t *ProgressTable) Note(p model.AttemptProgress, now int64) bool {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.sweep(now)
	if _, known := t.attempts[p.Attempt]; !known && len(t.attempts) >= MaxProgress {
		return false
	}
	if t.attempts == nil {
		t.attempts = map[model.AttemptRef]heardProgress{}
	}
	t.attempts[p.Attempt] = heardProgress{p.Progress, now}
	return true
}

func (t *ProgressTable) sweep(now int64) {
	if now-t.sweptAt < int64(sweepProgress) {
		return
	}
	t.sweptAt = now
	maps.DeleteFunc(t.attempts, func(_ model.AttemptRef, h heardProgress) bool { return h.expired(now) })
	if len(t.attempts) == 0 {
		t.attempts = nil // a map never shrinks
	}
}

// InUse reports whether any attempt has recently reported progress.
func (t *ProgressTable) InUse(now int64) bool {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.sweep(now)
	return len(t.attempts) > 0
}

// Of returns the progress of each attempt at the same index, or nil for an attempt that has none.
func (t *ProgressTable) Of(attempts []model.AttemptRef, now int64) []*model.Progress {
	t.mu.Lock()
	defer t.mu.Unlock()
	found := make([]*model.Progress, len(attempts))
	for i, ref := range attempts {
		if heard, ok := t.attempts[ref]; ok && !heard.expired(now) {
			found[i] = &heard.Progress
		}
	}
	return found
}
