package fsm_test

import (
	"fmt"
	"slices"
	"testing"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/fsmtest"
	"github.com/rota-scheduler/rota/fsm/model"
)

func TestAPerNodeTaskRunsOnAllNodesAtOnce(t *testing.T) {
	const nodes = model.MaxLiveShards + 5
	for name, c := range map[string]struct {
		format int
		shards model.Shards
		want   int
	}{
		"by default":        {model.Format, model.Shards{}, nodes},
		"with max_parallel": {model.Format, model.Shards{MaxParallel: nodes - 1}, nodes - 1},
		"with max_failures": {model.Format, model.Shards{MaxFailures: new(1), MaxParallel: nodes}, model.MaxLiveShards},
		"in an older log":   {int(model.FeatureAllNodesAtOnce) - 1, model.Shards{}, model.MaxLiveShards},
	} {
		state, cut := fsmtest.NewOf(t, c.format), fsm.Cut{AttemptRef: model.AttemptRef{RunID: "r", Task: "main"}}
		for i := range nodes {
			cut.Nodes = append(cut.Nodes, fmt.Sprint("n", i))
			state.Register(1, cut.Nodes[i], 1, 1)
		}
		spec := fsmtest.Spec("j")
		spec.Tasks[0].Shards, c.shards.PerNode = &c.shards, true
		state.Put(1, spec)
		state.Do(model.OpStartRun, fsm.StartRun{At: 1, ID: "r", Job: spec.Key()})
		state.Do(model.OpCutTasks, fsm.CutTasks{At: 1, Cuts: []fsm.Cut{cut}})
		if gate := state.Store.Read().Shard("r", "main", 0); !state.Store.Read().Run("r").Opened {
			state.Do(model.OpArmShards, fsm.ArmShards{At: 1, Placements: []fsm.Placement{{AttemptRef: gate.Ref(), Node: "n0", Incarnation: 1}}})
			started := fsm.AttemptReport{AttemptRef: state.Store.Read().Shard("r", "main", 0).Ref(), Kind: fsm.ReportStarted, StartedAt: 1}
			state.Do(model.OpReportAttempts, fsm.ReportAttempts{At: 1, Node: "n0", Incarnation: 1, Reports: []fsm.AttemptReport{started}})
		}
		if live := len(slices.Collect(state.Store.Read().Shards("r"))); live != c.want {
			t.Errorf("%s: %d live shards, want %d", name, live, c.want)
		}
	}
}
