package runs

import (
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

func TestWaitsForNamesWhatStillBlocksARun(t *testing.T) {
	queued := model.Run{State: model.RunPending, Overlap: model.OverlapQueue, Condition: []string{"A", "B"}}
	held := queued
	held.Held = true
	for want, run := range map[string]api.Run{
		`for earlier runs to end (overlap = "queue"): B`: {Run: queued, ConditionEnded: []string{"A"}},
		"": {Run: queued, ConditionEnded: []string{"A", "B"}},
		"until an admin ends the binding pause (rota resume --all)": {Run: queued, BindingPause: &model.Pause{}},
		"until the job is resumed":                                  {Run: held},
	} {
		if got := waitsFor(&run, time.UTC); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
