package fsm

import (
	"fmt"
	"slices"

	"github.com/rota-scheduler/rota/fsm/model"
)

// byCluster stands in the log for the leader, where it sets a status by itself.
const byCluster = "cluster"

// MarkFaulty takes a ready node out of use whose starts and probes fail, while starts work on other nodes.
type MarkFaulty struct {
	At model.Time `codec:"at"`
	ID string     `codec:"id"`
	// Fault is the Index of the node's fault that the probe was made for.
	Fault      uint64 `codec:"f"`
	ProbeError string `codec:"p"`
	// Worked are starts on other nodes, at least one.
	Worked []model.StartRecord `codec:"w"`
}

// ClearFault ends the fault of a node on which a probe has passed, or with which most nodes in use are faulty. If the
// node is faulty, it becomes ready.
type ClearFault struct {
	At model.Time `codec:"at"`
	ID string     `codec:"id"`
	// Fault is the Index of the fault that the probe was made for.
	Fault uint64 `codec:"f"`
}

// noteNodeFault adds a start that failed to the fault of its node, which begins with the first.
func noteNodeFault(c *change, s *model.Shard, reason string, at model.Time) {
	old := c.Node(s.Current.Node)
	if old == nil || old.Fault != nil && len(old.Fault.Failed) >= model.MaxProof {
		return
	}
	fault := model.NodeFault{Index: c.index, Since: at, Reason: reason}
	if old.Fault != nil {
		fault = *old.Fault
	} else if t := c.taskOf(c.Run(s.RunID), s.Task); t != nil {
		fault.Kind = t.StartKind()
	}
	fault.Failed = append(slices.Clip(fault.Failed), model.StartRecord{
		AttemptRef: s.Ref(), Namespace: s.Namespace, Job: s.Job, Node: old.Name, At: at, Error: reason,
	})
	n := *old
	n.Fault = &fault
	c.putNode(&n)
}

// nodeWithFault returns the node if it still has that fault.
func (v *View) nodeWithFault(id string, fault uint64) (*model.Node, error) {
	n := v.Node(id)
	if n == nil || n.Fault == nil || n.Fault.Index != fault {
		return nil, fmt.Errorf("%w: node %s does not have that fault any more", model.ErrStale, id)
	}
	return n, nil
}

// MayBeFaulty reports whether so many more nodes may be faulty: never a majority of those in use.
func (v *View) MayBeFaulty(more int) bool {
	return v.CountNodes(model.NodeFaulty)+more <= v.CountNodes(model.NodeReady)-more
}

func applyMarkFaulty(c *change, cmd *MarkFaulty) (any, error) {
	old, err := c.nodeWithFault(cmd.ID, cmd.Fault)
	switch {
	case err != nil:
		return nil, err
	case old.Status != model.NodeReady:
		return nil, fmt.Errorf("%w: node %s is %s", model.ErrStale, old.Name, old.Status)
	case cmd.ProbeError == "" || len(cmd.Worked) == 0 || len(cmd.Worked) > model.MaxProof:
		return nil, fmt.Errorf("%w: node %s: use a probe that failed, and 1 to %d starts that worked elsewhere", model.ErrInvalid, old.Name, model.MaxProof)
	case !c.MayBeFaulty(1):
		return nil, fmt.Errorf("%w: with node %s most nodes in use would be faulty", model.ErrConflict, old.Name)
	}
	n, fault := *old, *old.Fault
	if n.Relapses++; n.RecoveredAt == 0 || cmd.At > n.RecoveredAt.Add(model.RelapseWithin) {
		n.Relapses = 0
	}
	fault.Worked, fault.ProbeError = cmd.Worked, c.clip(cmd.ProbeError, model.MaxErrorText)
	fault.NotBefore = cmd.At.Add(model.FaultHold(n.Relapses))
	n.Fault = &fault
	c.putNode(&n)
	return nil, setStatus(c, &DrainNode{At: cmd.At, ID: n.ID, Status: model.NodeFaulty, By: byCluster})
}

func applyClearFault(c *change, cmd *ClearFault) (any, error) {
	old, err := c.nodeWithFault(cmd.ID, cmd.Fault)
	if err != nil {
		return nil, err
	}
	n := *old
	endFault(&n, cmd.At)
	c.putNode(&n)
	if n.Status != model.NodeFaulty {
		return nil, nil // what an operator has set stays
	}
	return nil, setStatus(c, &DrainNode{At: cmd.At, ID: n.ID, Status: model.NodeReady, By: byCluster})
}

// endFault takes the fault, if there is one, from a row that the caller puts.
func endFault(n *model.Node, at model.Time) {
	if n.Fault != nil && n.Fault.ProbeError != "" {
		n.RecoveredAt = at
	}
	n.Fault = nil
}

// shiftFault moves the times of a node's fault, in a row that the caller puts.
func shiftFault(n *model.Node, by model.Duration) {
	shift(by, &n.RecoveredAt)
	if n.Fault == nil {
		return
	}
	f := *n.Fault
	f.Failed, f.Worked = slices.Clone(f.Failed), slices.Clone(f.Worked)
	shift(by, &f.Since, &f.NotBefore)
	for _, starts := range [][]model.StartRecord{f.Failed, f.Worked} {
		for i := range starts {
			shift(by, &starts[i].At)
		}
	}
	n.Fault = &f
}
