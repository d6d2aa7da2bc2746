package fsm

import (
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

func nodeNamed(name string) []model.Constraint {
	return []model.Constraint{{Attribute: "name", Value: name}}
}

// callForNode calls a job for the node n1, and returns the called run.
func callForNode(t *testing.T, called model.JobSpec, prepare func(*lab)) (l *lab, child string) {
	each := calling("each", called.Name)
	each.Shards = &model.Shards{PerNode: true}
	l = pipelineLab(t, spec("j", 0, each), called)
	l.open("r")
	l.took(l.decideWait("r", "each", WaitRelease))
	l.took(l.cut(l.view().Shard("r", "each", 0), "n1"))
	if prepare != nil {
		prepare(l)
	}
	return l, l.decideShard(l.view().Shard("r", "each", 0), WaitCall).Child
}

func TestTheNodeOfACalledStep(t *testing.T) {
	in := func(names ...string) []model.Constraint {
		return []model.Constraint{{Attribute: "name", Operator: model.OpIn, Values: names}}
	}
	for name, c := range map[string]struct {
		job, step                 []model.Constraint
		workspace, old, wantBound bool
	}{
		"no constraint":                {wantBound: true},
		"another node":                 {step: nodeNamed("n2")},
		"a list of one":                {step: in("n2")},
		"the job names the node":       {job: nodeNamed("n2")},
		"its own node":                 {step: nodeNamed("n1"), wantBound: true},
		"a list of two":                {step: in("n2", "n3"), wantBound: true},
		"a label":                      {step: []model.Constraint{{Attribute: "label.role", Value: "lb"}}, wantBound: true},
		"a step in the workspace":      {step: nodeNamed("n2"), workspace: true, wantBound: true},
		"a whole job with a workspace": {job: nodeNamed("n2"), workspace: true},
		"an earlier format":            {step: nodeNamed("n2"), old: true, wantBound: true},
	} {
		t.Run(name, func(t *testing.T) {
			called := spec("steps", 0, process("a"))
			called.Constraints, called.Tasks[0].Constraints, called.Workspace = c.job, c.step, c.workspace
			l, child := callForNode(t, called, func(l *lab) {
				if c.old {
					l.withoutFeature(model.FeatureStepsElsewhere)
				}
			})
			v := l.view()
			s := v.Shard(child, "a", 0)
			if s.IsBound() != c.wantBound || s.NodeID+AwaitedNode(v, v.Run(child), s) != "n1" {
				t.Errorf("the step is bound to %q, and awaits %q", s.NodeID, AwaitedNode(v, v.Run(child), s))
			}
		})
	}
}

func TestChangingTheNodeOfACalledStep(t *testing.T) {
	called := spec("steps", 0, process("a"), process("b", "a"))
	called.Tasks[0].Retry.Attempts, called.Tasks[0].Constraints = 2, nodeNamed("n2")
	l, child := callForNode(t, called, nil)
	update := func(a, b []model.Constraint) error {
		called.Tasks[0].Constraints, called.Tasks[1].Constraints = a, b
		return l.apply(model.OpUpdateRun, UpdateRun{At: l.now, ID: child, Version: l.put(called).Version}).Err
	}
	wantNode := func(task, want string) {
		t.Helper()
		v := l.view()
		s := v.Shard(child, task, 0)
		if s.State != model.ShardPending || s.NodeID != want || AwaitedNode(v, v.Run(child), s) != "" {
			t.Fatalf("step %s is %s and bound to %q, want %q", task, s.State, s.NodeID, want)
		}
	}
	l.exit(child, "a", "n2", 1)
	l.wantRefusal(update(nil, nil), "cannot move to or from node n1")
	l.took(update(nodeNamed("n3"), nodeNamed("n2")))
	wantNode("a", "")
	l.must(model.OpCancelRun, CancelRun{l.now, child})
	called.Tasks[0].Constraints = nil
	l.put(called)
	l.took(l.resumeWith(child, true))
	wantNode("a", "n1")
	l.exit(child, "a", "n1", 0)
	wantNode("b", "")
	l.exit(child, "b", "n2", 1)
	l.took(l.resumeWith(child, false))
	wantNode("b", "")
}
