package placement

import (
	"testing"

	"github.com/rota-scheduler/rota/fsm/fsmtest"
	"github.com/rota-scheduler/rota/fsm/model"
)

func TestAnOlderWorkerIsNotOmittedSilently(t *testing.T) {
	for _, c := range []struct {
		driver, absent string
		nodes          int
	}{{model.DriverNoop, model.AbsentSkip, 1}, {model.DriverNoop, model.AbsentFail, 2}, {model.DriverJob, model.AbsentSkip, 2}} {
		s := fsmtest.New(t)
		s.Enroll(noon, "new", model.Format, "web")
		s.Enroll(noon, "old", model.FeatureMaxFailures.Format()-1, "web")
		spec := specIn("web", "each", nil)
		spec.Tasks[0] = model.Task{Name: "main", Driver: c.driver, Shards: &model.Shards{PerNode: true, AbsentNodes: c.absent, MaxFailures: new(0)}}
		if spec.Tasks[0].CallsJob() {
			spec.Tasks[0].Other = &model.OtherJob{Job: "host"}
		}
		s.Put(noon, specIn("web", "host", nil), spec)
		v, first := s.Store.Read(), &model.Shard{Namespace: "web", Job: "each", Version: 1, Task: "main", Weight: 1}
		cut := NewCluster(v, Facts{Ready: allReady}, noon).cutFor(first, NewRuleBook().OfShard(v, first))
		if len(cut.Nodes) != c.nodes || len(cut.LeftOut) != 2-c.nodes {
			t.Errorf("%+v: the task has the nodes %v, and leaves out %v", c, cut.Nodes, cut.LeftOut)
		}
	}
}
