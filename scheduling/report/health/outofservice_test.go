package health

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/fsmtest"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/report"
)

func (c *clinic) setStatus(node string, status model.NodeStatus) {
	c.Do(model.OpSetNodeStatus, fsm.SetNodeStatus{At: c.now, ID: node, Status: status})
}

// label registers a node with a value of the label role.
func (c *clinic) label(id, name, role string) {
	c.Do(model.OpRegisterNode, fsm.RegisterNode{At: c.now, Node: model.Node{ID: id, Name: name, Incarnation: 1, Capacity: 10, Labels: map[string]string{"role": role}}})
}

// perNodeJob applies a job with a shard on each node that has one of the roles, or on all nodes if there are no roles.
func (c *clinic) perNodeJob(namespace, name string, roles ...string) {
	c.job(name, func(s *model.JobSpec, t *model.Task) {
		s.Namespace, t.Shards = namespace, &model.Shards{PerNode: true}
		if len(roles) > 0 {
			s.Constraints = []model.Constraint{{Attribute: "label.role", Operator: model.OpIn, Values: roles}}
		}
	})
}

// runPerNode runs a job successfully on the given nodes.
func (c *clinic) runPerNode(job, id string, nodes ...string) {
	c.now = c.now.Add(anHour)
	c.Do(model.OpStartRun, fsm.StartRun{At: c.now, ID: id, Job: fsmtest.Key(job)})
	c.Do(model.OpCutTasks, fsm.CutTasks{At: c.now, Cuts: []fsm.Cut{{AttemptRef: model.AttemptRef{RunID: id, Task: "main"}, Nodes: nodes}}})
	for i, node := range nodes {
		c.startOn(node, id, "main", i)(model.AttemptSucceeded, "")
	}
}

func (c *clinic) whyRun(id string) string {
	s := report.State{View: c.Store.Read().Within(c.scope), Now: c.now}
	return strings.Join(s.WhyRun(s.Run(id), time.UTC).Lines, "\n")
}

// wantOmitted compares the nodes that a run omits, each group as "KIND NAMES", and checks that the explanation has them.
func (c *clinic) wantOmitted(id string, want ...string) {
	c.t.Helper()
	v := c.Store.Read()
	var got []string
	for _, g := range report.OmittedNodes(v, v.Run(id), v.Task(id, "main")) {
		names := strings.Join(g.Names, ", ")
		got = append(got, g.Kind+" "+names)
		if why := c.whyRun(id); !strings.Contains(why, "Task main omits "+names+": "+g.Reason) {
			c.t.Errorf("the explanation lacks %+v:\n%s", g, why)
		}
	}
	same(c.t, "omitted nodes of "+id, got, want)
}

func TestANodeOutOfServiceIsOverdueAfterAWeek(t *testing.T) {
	c := newClinic(t)
	c.label("n1", "n1", "web")
	c.label("n2", "n2", "db")
	c.perNodeJob("default", "elsewhere", "web")
	c.setStatus("n2", model.NodeMaintenance)
	c.want(7*model.Day-1, "info node_out_of_service n2")
	c.want(1, "warning node_out_of_service n2")
	c.setStatus("n2", model.NodeStandby)
	c.want(30 * model.Day)
	c.Do(model.OpDrainNode, fsm.DrainNode{At: c.now, ID: "n2", Status: model.NodeDraining, Life: 1}) // its agent is stopping
	c.want(0)
}

func TestANodeThatAJobOmitsIsOverdueAfterADay(t *testing.T) {
	c := newClinic(t)
	c.Register(c.now, "n2", 1, 10)
	c.perNodeJob("default", "rotate")
	c.setStatus("n2", model.NodeDraining)
	c.want(model.Day-1, "info node_out_of_service n2")
	shown := c.want(1, "warning node_out_of_service n2")[0].Text
	alerts, _ := c.health().Conditions()
	c.scope = model.Scope{"other"}
	hidden := c.want(0, "warning node_out_of_service n2")[0].Text
	if !strings.Contains(shown, "rotate") || strings.Contains(hidden+alerts[0].Text, "rotate") {
		t.Errorf("only readers of its namespace may see the job: %q, %q, %q", shown, hidden, alerts[0].Text)
	}
	c.scope = nil
	c.pause("rotate", true)
	c.want(0, "info node_out_of_service n2", "info job_paused rotate")
}

func TestANodeOutOfServiceHasOneAlert(t *testing.T) {
	alerts := func(h *Health) (kinds []string) {
		h.Cache = nil
		found, _ := h.Conditions()
		for _, cond := range found {
			kinds = append(kinds, cond.Key().Kind)
		}
		return kinds
	}
	c := newClinic(t)
	c.label("n2", "n2", "db")
	c.setStatus("n2", model.NodeMaintenance)
	c.now = c.now.Add(8 * model.Day)

	h := c.health()
	h.Nodes[1].Voter, h.Nodes[1].Health = true, string(model.HealthDown)
	same(t, "a voter that is off", alerts(h), []string{model.ProblemVoterOff})
	h = c.health()
	h.Nodes[1].Status = model.NodeDown
	same(t, "a lost node", alerts(h), []string{model.EventNodeLost})
	c.perNodeJob("default", "vacuum", "db")
	same(t, "the only node of a job", alerts(c.health()), []string{model.ProblemNoNode})
	c.perNodeJob("other", "rotate")
	same(t, "a job whose receivers get no no_node", alerts(c.health()), []string{model.ProblemNodeOutOfService, model.ProblemNoNode})
}

func TestARunNamesTheNodesThatItOmits(t *testing.T) {
	c := newClinic(t)
	for i, role := range []string{"web", "web", "web", "web", "db"} {
		c.label(fmt.Sprint("n", i+1), fmt.Sprint("n", i+1), role)
	}
	c.setStatus("n5", model.NodeDraining)
	c.perNodeJob("default", "rotate", "web")
	c.runPerNode("rotate", "r1", "n1", "n2", "n3", "n4")
	c.wantOmitted("r1")

	c.setStatus("n2", model.NodeDraining)
	c.label("n3", "n3", "")
	c.label("reinstalled", "n4", "")
	c.runPerNode("rotate", "r2", "n1")
	c.runPerNode("rotate", "r3", "n1")
	c.wantOmitted("r3", "drained n2", "constraint n3, n4")
	c.wantWhy("rotate", "Task main omits n2: the node is out of service (draining).")

	c.now++
	c.setStatus("n2", model.NodeReady)
	c.label("n6", "n6", "web")
	c.wantOmitted("r3", "no_node n2", "constraint n3, n4")

	c.perNodeJob("default", "rotate", "web", "proxy")
	c.runPerNode("rotate", "r4", "n1", "n2", "n6")
	c.wantOmitted("r4")
}

func TestAFailedShardOfARunningTaskIsReported(t *testing.T) {
	c := newClinic(t)
	c.job("crunch", func(_ *model.JobSpec, t *model.Task) { t.Shards = &model.Shards{Count: 2} })
	endFirst := c.run("crunch", "r")
	endSecond := c.start("r", "main", 1)
	c.want(0)
	endFirst(model.AttemptFailed, "no such file\n")
	c.want(0, "warning shard_failed crunch")
	c.wantWhy("crunch", "The run continues, but task main, shard 0 on n1 has failed: exit code 1.")
	alerts, _ := c.health().Conditions()
	same(t, "the event, which the failure of the run covers", alerts[0].Event, "")
	endSecond(model.AttemptSucceeded, "")
	c.want(0, "degraded job_failing crunch")
}
