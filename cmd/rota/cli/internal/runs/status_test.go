package runs

import (
	"regexp"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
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

func TestStatusExplainsANodeThatWasLeftOutAfterItsAssignment(t *testing.T) {
	run := retrying(time.Unix(1_700_000_000, 0))
	task := &run.Tasks[0]
	shard := &task.Items[0]
	task.LeftOut = []string{"w1"}
	shard.State, shard.Label, shard.Reason, shard.Waiting = model.ShardSkipped, "w1", "its node w1 is unreachable", ""
	shard.Current = model.Attempt{Number: 1}
	shard.Past = []model.Attempt{{Number: 1, Node: "w1", ExitResult: model.ExitResult{Outcome: model.AttemptNever}}}
	var out app.Output
	(&runStatus{run: run}).write(&out)
	if !regexp.MustCompile(`\(w1\) .*skipped .*its node w1 is unreachable\n`).MatchString(out.String()) {
		t.Error(out.String())
	}
}
