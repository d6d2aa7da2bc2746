package placement

import (
	"slices"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/fsmtest"
	"github.com/rota-scheduler/rota/fsm/model"
)

func withRole(role string) model.Placing {
	return model.Placing{Constraints: []model.Constraint{{Attribute: "label.role", Value: role}}}
}

// webFarm has the nodes web1 to web3, of which web3 is drained, and lb. The job "roll" calls "host" for each web node.
func webFarm(t *testing.T) *fsmtest.State {
	s := fsmtest.New(t)
	for name, role := range map[string]string{"web1": "web", "web2": "web", "web3": "web", "lb": "lb"} {
		s.Enroll(noon, name, model.Format, "web")
		s.Do(model.OpSetNodeLabels, &fsm.SetNodeLabels{ID: name, Set: map[string]string{"role": role}})
	}
	s.Do(model.OpSetNodeStatus, &fsm.SetNodeStatus{At: noon, ID: "web3", Status: model.NodeDraining})
	job := func(name string, tasks ...model.Task) model.JobSpec {
		return model.JobSpec{Namespace: "web", Name: name, Tasks: tasks}
	}
	perNode := &model.Shards{PerNode: true, AbsentNodes: model.AbsentFail}
	s.Put(noon,
		job("each", model.Task{Name: "main", Command: "x", Shards: perNode, Placing: withRole("web")}),
		job("both", model.Task{Name: "main", Command: "x", Shards: perNode, Placing: withRole("web")}, model.Task{Name: "lb", Command: "x", Shards: perNode, Placing: withRole("lb")}),
		job("one", model.Task{Name: "main", Command: "x"}),
		job("two", model.Task{Name: "a", Command: "x", Placing: withRole("web")}, model.Task{Name: "b", Command: "x", Placing: withRole("lb")}),
		job("host", model.Task{Name: "drain", Command: "x", Placing: model.Placing{Constraints: nameIs("lb")}}, model.Task{Name: "restart", Command: "x"}),
		job("roll", model.Task{Name: "main", Driver: model.DriverJob, Other: &model.OtherJob{Job: "host"}, Shards: perNode, Placing: withRole("web")}),
		job("outer", model.Task{Name: "main", Driver: model.DriverJob, Other: &model.OtherJob{Job: "each"}}),
	)
	return s
}

func TestSelect(t *testing.T) {
	v := webFarm(t).Store.Read().Within(model.Scope{"web"}) // such a view returns copies of nodes
	for _, c := range []struct{ job, names, role, want string }{
		{"each", "", "", "web1 web2"},
		{"each", "web2", "", "web2"},
		{"each", "", "web", "web1 web2"},
		{"each", "web1 lb", "", "node lb cannot run task main of job each: constraint label.role = web is not met"},
		{"each", "", "lb", "the job cannot use any of the nodes with role=lb"},
		{"each", "", "db", "the cluster has no nodes with role=db"},
		{"each", "web9", "", `the cluster has no node "web9"`},
		{"each", "web3", "", "node web3 is set to draining"},
		{"one", "lb", "web", "node lb lacks one of the selected labels"},
		{"one", "lb", "", "lb"},
		{"two", "web1", "", "none of the selected nodes can run task b of job two"},
		{"two", "web1 lb", "", "lb web1"},
		{"roll", "web1", "", "web1 host/drain"},
		{"outer", "lb", "", "node lb cannot run task main of job each"},
	} {
		selection := &model.NodeSelection{Names: strings.Fields(c.names)}
		if c.role != "" {
			selection.Labels = map[string]string{"role": c.role}
		}
		result, nodes, err := Select(v, v.LatestVersion(model.JobKey{Namespace: "web", Name: c.job}).Spec(), selection)
		var got []string
		for _, n := range nodes {
			got = append(got, n.Name)
		}
		if result != nil {
			got = append(got, result.Elsewhere...)
		}
		if err == nil && strings.Join(got, " ") != c.want || err != nil && !strings.HasPrefix(model.ProblemOf(err), c.want) {
			t.Errorf("%+v: got %v, %v", c, got, err)
		}
	}
}

func TestASelectionNarrowsTheNodesOfATask(t *testing.T) {
	v, book := webFarm(t).Store.Read(), NewRuleBook()
	for _, c := range []struct{ names, nodes, failure string }{
		{"", "web1 web2", ""},
		{"web2 lb", "", "node lb was selected for this run, but no longer meets"},
		{"web1 web3", "web1 web3", ""}, // web3 was drained after the request, and its shard will fail
		{"web1 gone", "", "node gone was selected for this run, but has left"},
	} {
		run, first := &model.Run{}, &model.Shard{Namespace: "web", Job: "each", Version: 1, Task: "main", Weight: 1}
		if c.names != "" {
			run.Selection = &model.RunSelection{NodeSelection: model.NodeSelection{Names: strings.Fields(c.names)}}
			run.Selection.Elsewhere = []string{"each/main"} // the task was not per_node before an update
		}
		cut := NewCluster(v, Facts{Ready: allReady}, noon).cutFor(first, book.OfShard(v, run, first))
		if !slices.Equal(cut.Nodes, strings.Fields(c.nodes)) || !strings.HasPrefix(cut.Failure, c.failure) {
			t.Errorf("%+v: the task has the nodes %v, and the failure %q", c, cut.Nodes, cut.Failure)
		}
	}
}

func TestInherit(t *testing.T) {
	v := webFarm(t).Store.Read()
	for _, c := range []struct {
		job, node      string
		limited, fails bool
	}{
		{"each", "web1", true, false},
		{"each", "web3", true, false}, // it is drained
		{"each", "gone", false, true},
		{"each", "lb", false, true}, // it may have lost its label, and the job must not run on all other nodes instead
		{"one", "web1", false, false},
	} {
		got, err := Inherit(v, v.LatestVersion(model.JobKey{Namespace: "web", Name: c.job}).Spec(), &model.NodeSelection{Names: []string{c.node}})
		if (got != nil) != c.limited || (err != nil) != c.fails {
			t.Errorf("%+v: got %v, %v", c, got, err)
		}
	}
}

func TestANamedNodeMayBeForAnotherTask(t *testing.T) {
	v := webFarm(t).Store.Read()
	selection, _, err := Select(v, v.LatestVersion(model.JobKey{Namespace: "web", Name: "both"}).Spec(), &model.NodeSelection{Names: []string{"lb", "web2"}})
	first := &model.Shard{Namespace: "web", Job: "both", Version: 1, Task: "main", Weight: 1}
	cut := NewCluster(v, Facts{Ready: allReady}, noon).cutFor(first, NewRuleBook().OfShard(v, &model.Run{Selection: selection}, first))
	if err != nil || !slices.Equal(cut.Nodes, []string{"web2"}) {
		t.Errorf("got %+v, %v", cut, err)
	}
}
