package fsm

import (
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

// nodeFault draws a start that fails by its node, or what the leader makes of a probe.
func (a *author) nodeFault(v *View) (model.Opcode, any) {
	n := v.Node(authorNodes[a.rng.IntN(3)])
	fault := uint64(0)
	if n.Fault != nil {
		fault = n.Fault.Index
	}
	if draw := a.rng.IntN(8); draw == 0 {
		return model.OpClearFault, ClearFault{a.now, n.ID, fault}
	} else if draw > 2 {
		for s := range v.HeldBy(n.ID) {
			return model.OpReportAttempts, failedStart(a.now, s, []model.Fault{model.FaultOfNode, model.FaultOfTask}[draw%2], a.rng.IntN(4) > 0)
		}
	}
	return model.OpMarkFaulty, MarkFaulty{a.now, n.ID, fault, "no room", []model.StartRecord{{Node: "other"}}}
}

// faults: a faulty node has its proof and holds nothing that it may still start.
func (a *audit) faults() {
	for n := range a.v.Nodes() {
		if n.Status != model.NodeFaulty {
			continue
		}
		a.require(n.Fault != nil && len(n.Fault.Failed) > 0 && len(n.Fault.Worked) > 0, "node %s is faulty without a proof", n.Name)
		for s := range a.v.HeldBy(n.ID) {
			a.require(s.State != model.ShardArmed, "%s is armed on the faulty node %s", s.Ref(), n.Name)
		}
	}
	for q := range a.v.Quarantines() {
		a.require(q.Everywhere == (len(q.Nodes) == 0), "quarantine %+v", q)
	}
}

// checkAtStep checks the invariants after a step of a random log. With -short, it checks only every tenth step.
func checkAtStep(t *testing.T, v *View, step int) {
	t.Helper()
	if !testing.Short() || step%10 == 9 {
		checkInvariants(t, v)
	}
}

// TestFaultsAtRandom plays logs in which those commands are many.
func TestFaultsAtRandom(t *testing.T) {
	faulty, moved := false, false
	for seed := range uint64(3) {
		a := newAuthor(newLab(t), seed)
		for step := range 700 {
			if a.rng.IntN(4) == 0 {
				a.apply(a.nodeFault(a.view()))
			} else {
				a.apply(a.step())
			}
			if checkAtStep(t, a.view(), step); t.Failed() {
				t.Fatalf("seed %d, index %d", seed, a.index)
			}
			for n := range a.view().Nodes() {
				faulty = faulty || n.Status == model.NodeFaulty
			}
			for s := range a.view().Pending() {
				moved = moved || s.FailedStarts > 0
			}
		}
	}
	if !faulty || !moved {
		t.Errorf("a node was faulty: %t; a shard was moved: %t", faulty, moved)
	}
}
