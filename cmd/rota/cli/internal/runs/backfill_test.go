package runs

import (
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/cmd/rota/internal/render"
	"github.com/rota-scheduler/rota/fsm/model"
)

func TestRunsShowTheTimeOfABackfill(t *testing.T) {
	runs := []model.Run{{ID: "r", Trigger: model.TriggerBackfill, For: at(0)}}
	if got := runsTable(runs, present).Lines(render.Screen{})[1]; !strings.HasSuffix(got, "for 2026-03-01T12:00:00Z") {
		t.Error(got)
	}
}
