package fsm

import (
	"fmt"

	"github.com/rota-scheduler/rota/fsm/model"
)

// uncut reports whether the leader has yet to say for which nodes a task is cut.
func (v *View) uncut(t *model.Task, rt *model.RunTask) bool {
	return t.Shards.ForEachNode() && len(rt.Nodes) == 0 && v.supports(model.FeatureLeaderCutsPerNodeTasks)
}

// MayCutAgain reports whether a pending shard is the gate of a per_node task that can still be cut for other nodes, because
// nothing of it can have started.
func MayCutAgain(v *View, s *model.Shard) bool {
	return len(s.Among) > 0 && !mayHaveBegun(s) && v.supports(model.FeatureLateAbsence)
}

// CutTasks names the nodes that tasks with per_node are cut for: those that may take them,
// by rules that Apply cannot evaluate. Each answer stands at its cut's place.
type CutTasks struct {
	At   model.Time `codec:"at"`
	Cuts []Cut      `codec:"c"`
}

// Cut refers to the first shard of a task. That shard is waiting for the cut, or [MayCutAgain] is true for it.
type Cut struct {
	model.AttemptRef `codec:"r"`
	// Nodes are the IDs of the nodes, each once, at least one.
	Nodes []string `codec:"n"`
	// LeftOut names those that would have a shard if they could work.
	LeftOut []string `codec:"l,omitempty"`
	// OmitsDrained is the value of [model.RunTask.OmitsDrained]. It may be set only with [model.FeatureTaskLastSuccess].
	OmitsDrained bool `codec:"od,omitempty"`
	// Failure, if set, fails the task before it has started anywhere. Nodes is then empty. It requires
	// [model.FeatureNodeSelections].
	Failure string `codec:"f,omitempty"`
}

func applyCutTasks(c *change, cmd *CutTasks) (any, error) {
	return eachItem(c, cmd.Cuts, func(cut *Cut) error { return cutForNodes(c, cut, cmd.At) }), nil
}

func cutForNodes(c *change, cut *Cut, at model.Time) error {
	old := c.Shard(cut.RunID, cut.Task, cut.Shard)
	if old == nil || !old.Uncut && !MayCutAgain(&c.View, old) || old.State != model.ShardPending || old.Current.Number != cut.Attempt {
		return model.ErrStale
	}
	if cut.Failure != "" && c.supports(model.FeatureNodeSelections) {
		failUncut(c, old, c.clip(cut.Failure, model.MaxErrorText), at)
		return nil
	}
	seen := map[string]bool{}
	for _, id := range cut.Nodes {
		if n := c.Node(id); n == nil || seen[id] || !n.Accepts(old.Namespace) {
			return model.ErrStale // forgotten or changed since the leader looked
		}
		seen[id] = true
	}
	if len(cut.Nodes) == 0 || len(cut.Nodes) > model.MaxShards {
		return fmt.Errorf("%w: a task for %d nodes", model.ErrInvalid, len(cut.Nodes))
	}
	c.chargeReads(len(cut.Nodes))
	run, rt := c.Run(cut.RunID), *c.Task(cut.RunID, cut.Task)
	t := c.taskOf(run, cut.Task)
	rt.Nodes, rt.OmitsDrained = cut.Nodes, cut.OmitsDrained
	if c.supports(model.FeatureLeftOutNodes) {
		rt.LeftOut = cut.LeftOut[:min(len(cut.LeftOut), model.MaxRunNodes)]
	}
	if why := cutTask(c, run, t, &rt); why != "" {
		failUncut(c, old, why, at)
		return nil
	}
	removeSurplus(c, &rt)
	first := *old
	if !first.Uncut {
		first.Count = 0
	}
	first.Uncut = false
	if rt.Shards > 1 {
		first.Count = rt.Shards
	}
	if run.Opened {
		first.NodeID = rt.Nodes[0]
	} else {
		first.Among = rt.Nodes
	}
	first.Label = c.labelOf(t, &first)
	admitShard(c, t, &rt, &first, at)
	if run.Opened {
		makeShards(c, run, t, &rt, at)
	}
	c.putTask(&rt)
	return nil
}

// failUncut fails the first shard of a task that cannot be cut.
func failUncut(c *change, first *model.Shard, why string, at model.Time) {
	run := c.Run(first.RunID)
	if run.Opened {
		finishShard(c, first, model.ShardFailed, why, at)
		return
	}
	decideOutcome(c, run, model.OutcomeRan, "", at)
	failGate(c, run, first, why, at)
}

// bindGate gives the gate of a per_node task the node that it has started on.
func bindGate(c *change, run *model.Run) {
	if len(c.Task(run.ID, run.Gate).Nodes) == 0 || c.Shard(run.ID, run.Gate, 0).NodeID != "" {
		return
	}
	rt, gate := *c.Task(run.ID, run.Gate), *c.Shard(run.ID, run.Gate, 0)
	nodes := append([]string(nil), rt.Nodes...)
	for i, id := range nodes {
		if id == gate.Current.Node {
			nodes[i] = nodes[0]
		}
	}
	nodes[0] = gate.Current.Node
	rt.Nodes, gate.NodeID, gate.Among = nodes, nodes[0], nil
	gate.Label = c.labelOf(c.taskOf(run, run.Gate), &gate)
	c.putTask(&rt)
	c.putShard(&gate)
}

// leaveNode decides about a shard of a per_node task whose node is away. Its part of a range or a list goes to another
// node, unless the task wants each node.
func leaveNode(c *change, old *model.Shard, t *model.Task, reason string, at model.Time) {
	ranNowhere := c.supports(model.FeatureLateAbsence) && !mayHaveBegun(old) && c.isLastChance(c.Task(old.RunID, old.Task))
	switch {
	case t.OnNodeLoss == model.OnLossSkip && !ranNowhere:
		finishShard(c, old, model.ShardSkipped, reason, at)
	case t.Shards.Divides() && t.Shards.SkipsAbsent():
		s := *old
		s.NodeID, s.Reason = "", c.text(textShardMoves, reason)
		c.putShard(&s)
	default:
		finishShard(c, old, model.ShardFailed, reason, at)
	}
}
