package report

import (
	"testing"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/fsmtest"
	"github.com/rota-scheduler/rota/fsm/model"
)

func TestWhyExplainsCallsThatWaitForTheShardBudget(t *testing.T) {
	called, caller := fsmtest.Spec("called"), fsmtest.Spec("caller")
	called.Tasks[0].Shards = &model.Shards{Count: model.MaxShards, MaxParallel: 1}
	caller.Tasks[0] = model.Task{Name: "each", Driver: model.DriverJob, Other: &model.OtherJob{Job: "called"}, Shards: &model.Shards{Count: 2}}
	w := newWorld(t, called, caller)
	shard := func() *model.Shard { return w.Store.Read().Shard("r", "each", 0) }
	w.Do(model.OpStartRun, fsm.StartRun{At: w.now, ID: "r", Job: caller.Key()})
	w.Do(model.OpArmShards, fsm.ArmShards{At: w.now, Placements: []fsm.Placement{{AttemptRef: shard().Ref(), Node: "n1", Incarnation: 1}}})
	w.Do(model.OpReportAttempts, fsm.ReportAttempts{At: w.now, Node: "n1", Incarnation: 1, Reports: []fsm.AttemptReport{{
		AttemptRef: shard().Ref(), Kind: fsm.ReportEnded, StartedAt: w.now, EndedAt: w.now, ExitResult: model.ExitResult{Outcome: model.AttemptSucceeded},
	}}})
	for _, action := range []fsm.WaitAction{fsm.WaitRelease, fsm.WaitCall} {
		d := fsm.DecisionOn(shard(), action, "")
		d.Version = 1
		w.Do(model.OpDecideWaits, fsm.DecideWaits{At: w.now, Decisions: []fsm.WaitDecision{d}})
	}
	w.why("caller", "", "Blocked: each: waiting to start job called, but the shard budget is used up: .* below run r .* the limit is 10000")
}
