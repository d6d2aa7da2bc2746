package nodestate

import (
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/fsmtest"
	"github.com/rota-scheduler/rota/fsm/model"
)

func TestASliceNamesTheWorkspacesOfItsWorker(t *testing.T) {
	state, spec := fsmtest.New(t), fsmtest.Spec("job")
	state.Register(now, worker, 1, 100)
	spec.Workspace, spec.Files = true, []model.File{{Name: "shared", Content: "1"}}
	spec.Tasks = []model.Task{{Name: "a", Command: "x", Files: []model.File{{Name: "own"}}}, {Name: "b", Command: "x", DependsOn: []string{"a"}}}
	state.Put(now, spec)
	state.Do(model.OpStartRun, fsm.StartRun{At: now, ID: "run", Job: spec.Key()})
	armPending(state, worker)
	id, feed, s := state.Store.Read().Run("run").Workspace.ID, NewFeed(worker, source), NewSlice(worker)
	expect := func(when string, want ...Workspace) {
		t.Helper()
		install(t, s, feed.Next(state.Store.Read(), new(Cache)))
		if diff := cmp.Diff(want, slices.Collect(s.Read().Workspaces())); diff != "" {
			t.Errorf("%s (-want +got):\n%s", when, diff)
		}
	}
	expect("before the first task", Workspace{ID: id})
	if d := s.Read().Definition(s.Read().Shard("run", "a", 0)); len(d.Files) != 2 || len(d.Task.Files) != 0 {
		t.Errorf("the definition has the files %v, and its task %v", d.Files, d.Task.Files)
	}
	report(state, worker, model.AttemptRef{RunID: "run", Task: "a", Attempt: 1}, fsm.ReportEnded)
	expect("between the tasks", Workspace{ID: id, Open: true})
	if update := NewFeed(other, source).Next(state.Store.Read(), new(Cache)); len(update.Put) != 2 {
		t.Errorf("another worker gets the rows %v, want only the settings and its own row", update.Put)
	}
	armPending(state, worker)
	report(state, worker, model.AttemptRef{RunID: "run", Task: "b", Attempt: 1}, fsm.ReportEnded)
	expect("after the success")
}
