package health

import (
	"fmt"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// play makes one run each second. A step such as "a-n1" fails job a on n1, and "a+n1" succeeds. The ID of the last run is
// returned.
func (c *clinic) play(steps string) (id string) {
	for step := range strings.FieldsSeq(steps) {
		c.now = c.now.Add(1e9)
		job, node, outcome := "job-"+step[:1], step[2:], model.AttemptSucceeded
		if step[1] == '-' {
			outcome = model.AttemptFailed
		}
		c.job(job, nil)
		id = fmt.Sprint("r", c.now.Time().Unix())
		c.Do(model.OpStartRun, fsm.StartRun{At: c.now, ID: id, Job: model.JobKey{Namespace: "default", Name: job}})
		c.startOn(node, id, "main", 0)(outcome, "")
	}
	return id
}

func threeNodes(t *testing.T) *clinic {
	c := newClinic(t)
	c.Register(c.now, "n2", 1, 10)
	c.Register(c.now, "n3", 1, 10)
	return c
}

// failingNodes returns the problems of the kind node_failing, and the names of their nodes.
func failingNodes(h *Health) (problems []api.Problem, names string) {
	for _, p := range h.checkNodes().Problems {
		if p.Kind == model.ProblemNodeFailing {
			problems, names = append(problems, p), names+p.Node
		}
	}
	return problems, names
}

func TestANodeIsBlamedOnlyWithEvidence(t *testing.T) {
	for name, test := range map[string]struct{ steps, want string }{
		"a broken node":                  {"a+n1 a-n1 b-n1 c-n1 a+n2", "n1"},
		"one job fails elsewhere too":    {"a-n1 b-n1 c-n1 d-n1 d-n2 a+n3", "n1"},
		"two jobs":                       {"a-n1 b-n1 a-n1 b-n1 c+n2", ""},
		"a success in between":           {"a-n1 d+n1 b-n1 c-n1 a+n2", ""},
		"a success afterwards":           {"a-n1 b-n1 c-n1 a+n2 d+n1", ""},
		"broken again":                   {"a-n1 d+n1 a-n1 b-n1 c-n1 a+n2", "n1"},
		"no other node works":            {"d+n2 a-n1 b-n1 c-n1", ""},
		"the jobs fail everywhere":       {"a-n1 b-n1 c-n1 a-n2 b-n2 c-n2 d+n3", ""},
		"the first node after an outage": {"a-n1 b-n1 c-n1 d-n2 e-n2 f-n2 d+n2", ""},
	} {
		c := threeNodes(t)
		c.play(test.steps)
		_, got := failingNodes(c.health())
		same(t, name, got, test.want)
	}
}

func TestAFailingNodeIsOneProblemWithoutOtherNamespaces(t *testing.T) {
	c := threeNodes(t)
	failed := c.play("a-n1 d+n2 b-n1 c-n1")
	shown, _ := failingNodes(c.health())
	alerts, _ := c.health().Conditions()
	same(t, "alert", alerts[0].Key(), model.ProblemKey{Kind: model.ProblemNodeFailing, Subject: "n1"})
	if why := c.whyRun(failed); !strings.Contains(why, "Node n1 may be the cause") || strings.Contains(why, "job-a") {
		t.Errorf("the explanation must name the node, and no other job:\n%s", why)
	}
	c.scope = model.Scope{"other"}
	hidden, _ := failingNodes(c.health())
	if !strings.Contains(shown[0].Text, "job-a") || strings.Contains(fmt.Sprint(hidden[0], alerts[0], *alerts[0].Problem), "job-") {
		t.Errorf("only readers of their namespace may see the jobs: %+v, %+v, %+v", shown, hidden, alerts[0])
	}
}

func TestTheEndOfAFailingNode(t *testing.T) {
	want := func(what string, h *Health, want string) {
		t.Helper()
		_, got := failingNodes(h)
		same(t, what, got, want)
	}
	c := threeNodes(t)
	c.play("a-n1 b-n1 c-n1 d+n2")
	h := c.health()
	h.Nodes[0].Status = model.NodeDown
	want("lost", h, "")
	alerts, _ := c.health().Conditions()
	c.Do(model.OpNoteConditions, fsm.NoteConditions{At: c.now, Raised: alerts[:1]})
	c.now = c.now.Add(2 * model.Day)
	want("reported, with failures that are too old to count", c.health(), "n1")
	c.play("d+n1")
	want("a success", c.health(), "")

	c.play("a-n1 b-n1 c-n1 d+n2")
	want("broken again", c.health(), "n1")
	c.setStatus("n1", model.NodeDraining)
	want("drained", c.health(), "")
	c.setStatus("n1", model.NodeReady)
	want("back in service", c.health(), "")
}
