package placement

import (
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

// The work that exceeds a quota waits without keeping the work of other namespaces from free nodes, and the
// autoscaler buys no machines for it.
func TestWorkBeyondAQuotaWaits(t *testing.T) {
	greedy, modest := overlapping("greedy"), overlapping("modest")
	greedy.Tasks[0].Shards, modest.Namespace = &model.Shards{Count: 50}, "other"
	s := newSite(t, 2, greedy, modest)
	s.Do(model.OpPutQuota, fsm.PutQuota{Namespace: model.DefaultNamespace, Limits: model.QuotaLimits{MaxWeight: new(3)}})
	run := s.start("greedy")
	s.now++
	s.Do(model.OpStartRun, fsm.StartRun{At: s.now, ID: "later", Job: modest.Key()})
	placed := s.place()
	if len(placed) != 4 || placed[3].RunID != "later" {
		t.Fatalf("placed %+v, want three shards of the first run and the other namespace's run", placed)
	}
	v := s.Store.Read()
	waiting := v.Shard(run, "main", 3)
	cause := NewExplainer(v, s.facts(), s.now).Cause(v.Run(run), waiting)
	if want := "waiting for the weight quota of namespace default: needs 1, and 3 of 3 are in use; held by greedy"; !cause.Is(model.CauseQuota) || !strings.HasPrefix(cause.Text, want) {
		t.Errorf("cause: %+v", cause)
	}
	if NewDemand(v, NewRuleBook(), []*model.Node{v.Node("a")}, s.now).Helps(waiting) {
		t.Error("another machine is said to help")
	}
	s.end(placed[0], fsm.AttemptReport{ExitResult: model.ExitResult{Outcome: model.AttemptSucceeded}})
	if n := len(s.place()); n != 1 {
		t.Errorf("%d shards were placed after one ended", n)
	}
	s.Do(model.OpDeleteQuota, fsm.DeleteQuota{Namespace: model.DefaultNamespace})
	if n := len(s.place()); n != 2 {
		t.Errorf("%d shards were placed on the two free places after the quota was deleted", n)
	}
}

func TestWorkBeyondAQuotaReservesNoPool(t *testing.T) {
	greedy, modest := overlapping("greedy"), overlapping("modest")
	greedy.Tasks[0].Pools = []model.PoolUse{{Name: "db", Weight: 1}}
	modest.Namespace, modest.Tasks[0].Pools = "other", greedy.Tasks[0].Pools
	s := newSite(t, 10, overlapping("unused"))
	s.Do(model.OpApplyFile, model.ApplyFile{Pools: []model.PutPool{{Name: "db", Limit: 10}}})
	s.Put(s.now, greedy, modest)
	s.Do(model.OpPutQuota, fsm.PutQuota{Namespace: model.DefaultNamespace, Limits: model.QuotaLimits{MaxWeight: new(1)}})
	s.start("greedy")
	s.start("greedy")
	s.place()
	s.now = s.now.Add(model.Day)
	s.Do(model.OpStartRun, fsm.StartRun{At: s.now, ID: "later", Job: modest.Key()})
	if placed := s.place(); len(placed) != 1 || placed[0].RunID != "later" {
		t.Errorf("placed %+v, want the other namespace's run", placed)
	}
}
