package placement

import (
	"slices"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm"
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
		cut := NewCluster(v, Facts{Ready: allReady}, noon).cutFor(first, NewRuleBook().OfShard(v, nil, first))
		if len(cut.Nodes) != c.nodes || len(cut.LeftOut) != 2-c.nodes {
			t.Errorf("%+v: the task has the nodes %v, and leaves out %v", c, cut.Nodes, cut.LeftOut)
		}
	}
}

func TestARollingTaskStartsOnItsFirstAvailableNode(t *testing.T) {
	all := []string{"a", "b", "c"}
	for name, c := range map[string]struct {
		maxFailures  *int
		absent, want []string
	}{
		"rolling":           {new(0), nil, all[:1]},
		"first node absent": {new(0), all[:1], all[1:2]},
		"all nodes absent":  {new(0), all, all},
		"not rolling":       {nil, nil, all},
	} {
		s := fsmtest.New(t)
		for _, node := range all {
			s.Enroll(noon, node, model.Format, "web")
		}
		spec := specIn("web", "each", nil)
		spec.Tasks[0].Shards = &model.Shards{PerNode: true, AbsentNodes: model.AbsentFail, MaxFailures: c.maxFailures}
		s.Put(noon, spec)
		facts := Facts{Ready: allReady, LastContact: func(node string) time.Duration {
			if slices.Contains(c.absent, node) {
				return leftOutAfter
			}
			return 0
		}}
		v, gate := s.Store.Read(), &model.Shard{Namespace: "web", Job: "each", Version: 1, Task: spec.Tasks[0].Name, Weight: 1, Among: all}
		request := NewCluster(v, facts, noon).requestFor(v, &model.Run{}, gate, NewRuleBook().OfShard(v, nil, gate), noon)
		if !slices.Equal(request.Among, c.want) {
			t.Errorf("%s: the task may start on %v, want %v", name, request.Among, c.want)
		}
	}
}

func TestACutReportsADrainedNode(t *testing.T) {
	for name, c := range map[string]struct {
		status    model.NodeStatus
		namespace string
		items     []string
		want      bool
	}{
		"ready":             {model.NodeReady, "web", nil, false},
		"draining":          {model.NodeDraining, "web", nil, true},
		"maintenance":       {model.NodeMaintenance, "web", nil, true},
		"standby":           {model.NodeStandby, "web", nil, false},
		"left":              {model.NodeLeft, "web", nil, false},
		"an unrelated node": {model.NodeDraining, "db", nil, false},
		"a list":            {model.NodeDraining, "web", []string{"x", "y"}, false},
	} {
		s := fsmtest.New(t)
		s.Enroll(noon, "a", model.Format, "web")
		s.Enroll(noon, "b", model.Format, c.namespace)
		s.Do(model.OpSetNodeStatus, fsm.SetNodeStatus{At: noon, ID: "b", Status: c.status, By: "test"})
		spec := specIn("web", "each", nil)
		spec.Tasks[0].Shards = &model.Shards{PerNode: true, Items: c.items}
		s.Put(noon, spec)
		v, first := s.Store.Read(), &model.Shard{Namespace: "web", Job: "each", Version: 1, Task: spec.Tasks[0].Name, Weight: 1}
		cut := NewCluster(v, Facts{Ready: allReady}, noon).cutFor(first, NewRuleBook().OfShard(v, nil, first))
		if len(cut.Nodes) == 0 || cut.OmitsDrained != c.want {
			t.Errorf("%s: the cut is %+v", name, cut)
		}
	}
}
