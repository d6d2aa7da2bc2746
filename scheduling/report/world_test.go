package report

import (
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/fsmtest"
	"github.com/rota-scheduler/rota/fsm/model"
)

const (
	hour     = model.Time(time.Hour)
	day      = 24 * hour
	midnight = 20_000 * day
)

// world is a cluster of one node whose leader is the test. It begins at midnight.
type world struct {
	*fsmtest.State
	t   *testing.T
	now model.Time
}

func newWorld(t *testing.T, specs ...model.JobSpec) *world {
	w := &world{fsmtest.New(t), t, midnight}
	w.Register(w.now, "n1", 1, 100)
	w.Put(w.now, specs...)
	return w
}

func hourly(name string) model.JobSpec {
	return fsmtest.Spec(name, model.Schedule{Every: model.Duration(hour)})
}

// state is a minute after the latest fire.
func (w *world) state() *State {
	return &State{View: w.Store.Read(), Now: w.now + hour/60}
}

// skip skips the next n hours of a job by one row.
func (w *world) skip(job, reason string, n int) {
	cur := fsm.First(w.Store.Read().Cursors(fsmtest.Key(job)))
	d := fsm.FireDecision{Job: cur.JobKey(), Version: cur.Version, Instant: cur.Next, Next: cur.Next + model.Time(n)*hour, Skip: reason, Arm: &fsm.Placement{Node: "n1", Incarnation: 1}}
	if w.now = d.Next - hour; n > 1 {
		d.Until, d.Count = w.now, n
	}
	w.Do(model.OpDecideFires, fsm.DecideFires{At: w.now, Decisions: []fsm.FireDecision{d}})
}

// run runs the next hour of a job for so many seconds.
func (w *world) run(job, outcome string, seconds model.Time) {
	w.skip(job, "", 1)
	w.Do(model.OpReportAttempts, fsm.ReportAttempts{At: w.now, Node: "n1", Incarnation: 1, Reports: []fsm.AttemptReport{{
		AttemptRef: fsm.First(w.Store.Read().Held()).Ref(), Kind: fsm.ReportEnded, StartedAt: w.now, EndedAt: w.now + seconds*1e9,
		ExitResult: model.ExitResult{Outcome: outcome, ExitCode: 7},
	}}})
}

func (w *world) prune(job string) {
	w.Do(model.OpPruneHistory, fsm.PruneHistory{At: w.now, Jobs: []model.JobKey{fsmtest.Key(job)}})
}

func same[T any](t *testing.T, what string, got, want T) {
	t.Helper()
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("%s (-want +got):\n%s", what, diff)
	}
}
