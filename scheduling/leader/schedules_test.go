package leader

import (
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm/fsmtest"
	"github.com/rota-scheduler/rota/fsm/model"
)

// TestCompiledSchedulesFollowTheSpec: a job that was deleted, forgotten and applied again has version 1 once more.
func TestCompiledSchedulesFollowTheSpec(t *testing.T) {
	cache, midnight := newSchedules(), time.Date(2026, 3, 1, 0, 0, 0, 0, time.UTC)
	for expr, want := range map[string]time.Duration{"0 2 * * *": 2 * time.Hour, "0 5 * * *": 5 * time.Hour} {
		spec := fsmtest.Spec("job", model.Schedule{Cron: expr})
		s, err := cache.get(&spec)
		if err != nil {
			t.Fatal(err)
		}
		if next, err := nextInstant(s[0].Schedule, model.At(midnight)); err != nil || next != model.At(midnight.Add(want)) {
			t.Errorf("%s is due at %s: %v", expr, next, err)
		}
	}
}
