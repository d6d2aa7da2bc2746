package runs

import (
	"bytes"
	"strings"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/cmd/rota/internal/render"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// retrying is a run whose task has failed once and is placed for its next attempt.
func retrying(now time.Time) *api.Run {
	failed := model.Attempt{Number: 1, Node: "id1", StartedAt: model.At(now) - 2, EndedAt: model.At(now) - 1}
	failed.Outcome, failed.ExitCode = model.AttemptFailed, 3
	shard := model.Shard{
		RunID: "r", Task: "main", State: model.ShardArmed, Past: []model.Attempt{failed}, Tries: 1,
		Current: model.Attempt{Number: 2, Node: "id1"}, NotBefore: model.At(now.Add(12 * time.Second)),
	}
	return &api.Run{
		Run:   model.Run{ID: "r", State: model.RunRunning, Opened: true},
		Tasks: []api.Task{{RunTask: model.RunTask{Name: "main"}, Items: []api.Shard{{Shard: shard}}}},
	}
}

// TestWhenARetryStarts: both the table and the notes beside the output say it, the latter once.
func TestWhenARetryStarts(t *testing.T) {
	now := time.Unix(1_700_000_000, 0)
	run := retrying(now)
	s := runStatus{run: run, now: now}
	if got := strings.Join(s.attempts().Lines(render.Screen{}), "\n"); !strings.Contains(got, "starts in 12s") {
		t.Errorf("no time in\n%s", got)
	}
	var notes bytes.Buffer
	f := &follower{notes: &notes, now: func() time.Time { return now }, announced: map[model.AttemptRef]bool{}}
	f.announceRetries(run)
	if notes.Len() > 0 {
		t.Errorf("before its output is shown: %s", &notes)
	}
	f.shown = map[model.AttemptRef]bool{{RunID: "r", Task: "main", Attempt: 1}: true}
	f.announceRetries(run)
	f.announceRetries(run)
	if want := "main, shard 0, attempt 1 has failed: exit code 3; the next attempt starts in 12s.\n"; notes.String() != want {
		t.Errorf("got %q, want %q", &notes, want)
	}
}

// TestTheLastAttemptIsCalledLikeTheOthers by how it ended.
func TestTheLastAttemptIsCalledLikeTheOthers(t *testing.T) {
	now := time.Unix(1_700_000_000, 0)
	run := retrying(now)
	shard := &run.Tasks[0].Items[0]
	shard.State, shard.Current.Outcome = model.ShardFailed, model.AttemptStartFailed
	s := runStatus{run: run, now: now}
	if got := strings.Join(s.attempts().Lines(render.Screen{}), "\n"); !strings.Contains(got, "start_failed") {
		t.Errorf("got\n%s", got)
	}
}
