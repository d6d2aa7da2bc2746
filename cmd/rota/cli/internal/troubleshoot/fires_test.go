package troubleshoot

import (
	"strings"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/cmd/rota/internal/render"
	"github.com/rota-scheduler/rota/fsm/model"
)

func TestFiresShowsTheEndOfARangeWithOneFire(t *testing.T) {
	end := time.Date(2026, 2, 27, 12, 0, 0, 0, time.UTC)
	skipped := model.Fire{
		Job: "nightly", ScheduledAt: model.At(end.Add(-time.Hour)), Until: model.At(end), Count: 1,
		Outcome: model.OutcomeSkipped, Reason: model.ReasonMissed,
	}
	lines := firesTable([]model.Fire{skipped}, end, true).Lines(render.Screen{})
	if want := "missed, up to 2026-02-27T12:00:00Z"; !strings.Contains(lines[1], want) {
		t.Errorf("row = %q, want it to contain %q", lines[1], want)
	}
}
