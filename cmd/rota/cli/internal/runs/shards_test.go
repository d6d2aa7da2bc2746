package runs

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// largeRun has 10,000 shards on three nodes. Each thousandth has failed on n2, and one has timed out.
func largeRun() *api.Run {
	task := api.Task{RunTask: model.RunTask{Name: "crunch", State: model.TaskFailed, Shards: 10_000, Done: 9989, Failed: 11}}
	for i := range task.Shards {
		s := api.Shard{Shard: model.Shard{Task: "crunch", Index: i, Label: fmt.Sprint("c", i), State: model.ShardSucceeded}, NodeName: fmt.Sprint("n", 1+i%3)}
		s.Current = model.Attempt{Number: 1, Node: "id", StartedAt: 1, EndedAt: 1 + model.Time(i+1)*1e6}
		switch {
		case i%1000 == 0:
			s.State, s.Reason, s.NodeName = model.ShardFailed, "exit code 3", "n2"
		case i == 5:
			s.State, s.Reason, s.Label = model.ShardFailed, "timed out", "\x1b[2Jfive"
		}
		task.Items = append(task.Items, s)
	}
	return &api.Run{Run: model.Run{ID: "R", State: model.RunFailed}, Tasks: []api.Task{task}}
}

func TestSummaryOfShards(t *testing.T) {
	var out app.Output
	(&runStatus{run: largeRun(), now: time.Unix(100, 0)}).write(&out)
	want := `crunch: 9989 of 10000 done, 11 failed
  Took    median 5s, 95% within 9.5s, longest 10s: shard 9999 (c9999)
  Nodes   3340 on n2 (10 failed), 3330 on n3 (1 failed), 3330 on n1
  Failed  10 with exit code 3: 0 (c0), 1000 (c1000), 2000 (c2000), 3000 (c3000), 4000 (c4000) and 5 more
`
	_, summary, _ := strings.Cut(out.String(), "Shards of task ")
	if diff := cmp.Diff(want, summary[:min(len(want), len(summary))]); diff != "" {
		t.Error(diff)
	}
	if text := out.String(); strings.Count(text, "\n") > 40 || strings.Contains(text, "\x1b") || !strings.Contains(text, "1 with timed out: 5 (") {
		t.Errorf("%q", text)
	}
}

func TestChoiceOfShards(t *testing.T) {
	got := (&api.RunPart{State: model.ShardFailed, Node: "n2", Slowest: true}).Shards(largeRun(), model.At(time.Unix(100, 0)))
	if len(got) != 10 || got[0].Index != 9000 {
		t.Errorf("%d shards, the first is %+v", len(got), got[:min(len(got), 1)])
	}
	if !isShard("acme", 7, "acme") || !isShard("7", 7, "acme") || isShard("8", 7, "8") || !isShard("name=8", 7, "8") {
		t.Error("a shard is chosen by its number, or by a name that is none")
	}
}

func TestStartsThatFailedAlikeHaveOneRow(t *testing.T) {
	run := largeRun()
	task := &run.Tasks[0]
	task.Items, task.Shards = task.Items[1:5], 4
	for i := range task.Items {
		task.Items[i].Past = []model.Attempt{{Number: 1, Node: "n9", Error: "no such program"}}
		task.Items[i].Past[0].Outcome = model.AttemptStartFailed
	}
	var out app.Output
	(&runStatus{run: run, now: time.Unix(100, 0)}).write(&out)
	if strings.Count(out.String(), "no such program") != 1 || !strings.Contains(out.String(), "Failed starts") {
		t.Error(out.String())
	}
}
