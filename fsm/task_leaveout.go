package fsm

import (
	"cmp"
	"slices"

	"github.com/rota-scheduler/rota/fsm/model"
)

// This file implements absent_nodes = "skip" for a node that becomes absent after its task was cut. The leader decides
// that the node is absent, and Apply checks that none of its work can have started.

// MayLeaveOut reports whether the node of a pending shard is to be left out of its per_node task if it is absent. The
// shard belongs to that task, or is the gate of a run that the task has called for the node.
func MayLeaveOut(v *View, s *model.Shard) bool {
	own := v.shardToLeaveOut(s)
	return own != nil && (own.RunID == s.RunID || v.isGateOfUntouchedRun(s))
}

// isGateOfUntouchedRun reports whether a shard is the gate of a run in which no shard can have started.
func (v *View) isGateOfUntouchedRun(gate *model.Shard) bool {
	run := v.Run(gate.RunID)
	if gate.Task != run.Gate || gate.Index != 0 || run.Retries > 0 {
		return false
	}
	for s := range v.Shards(run.ID) {
		if mayHaveBegun(s) || s.State.Held() && !s.Current.Unclaimed {
			return false
		}
	}
	return true
}

// shardToLeaveOut returns the shard of a per_node task that is skipped or moved if the node of s is absent, or nil. That is
// s itself, or the shard that has called the run of s. The other shards of that run are not examined.
func (v *View) shardToLeaveOut(s *model.Shard) *model.Shard {
	run := v.Run(s.RunID)
	node := cmp.Or(s.NodeID, AwaitedNode(v, run, s))
	if node == "" || mayHaveBegun(s) || !v.supports(model.FeatureLateAbsence) {
		return nil
	}
	if run != nil && run.BoundByCall() && node == run.Origin && run.State == model.RunPending && !run.Cancelling {
		s, run = v.shardThatCalled(run), v.Run(run.UpstreamRunID)
	}
	if s == nil || run == nil || run.Cancelling || v.Spec(run) == nil {
		return nil
	}
	t, rt := v.TaskSpec(run, s.Task), v.Task(run.ID, s.Task)
	switch {
	case t == nil || !skipsAbsentNodes(t) || v.ranEarlier(run, rt, s):
		return nil
	case !t.Shards.Divides() && v.isLastChance(rt):
		return nil
	case t.Shards.Divides() && t.CallsJob() && nextNodeOfCall(rt, s) == "":
		return nil
	}
	return s
}

func skipsAbsentNodes(t *model.Task) bool { return t.Shards.ForEachNode() && t.Shards.SkipsAbsent() }

// shardThatCalled returns the shard that has called a run for its node and is waiting for the result, or nil.
func (v *View) shardThatCalled(run *model.Run) *model.Shard {
	if run.Caller == nil {
		return nil
	}
	s := v.Shard(run.UpstreamRunID, run.Caller.Task, run.Caller.Shard)
	if s == nil || !s.Wait.HasChild() || s.Child != run.ID || s.NodeID != run.Origin || s.Why != "" {
		return nil
	}
	return s
}

// ranEarlier reports whether an earlier attempt may have done a part of a shard's work. The flags of the shard do not show
// that after a retry of the run, or if the gate was lost on the shard's node and has then started on another one.
func (v *View) ranEarlier(run *model.Run, rt *model.RunTask, s *model.Shard) bool {
	ran := func(a model.Attempt) bool {
		obsolete := rt.Again == againAll && a.Number <= rt.Base
		called := a.Node == "" && a.Outcome != model.AttemptNever
		return !obsolete && (a.MayHaveRun() || called)
	}
	if s.Tries > 0 || slices.ContainsFunc(s.Past, ran) {
		return true
	}
	first := v.Shard(run.ID, s.Task, 0)
	return first != nil && slices.ContainsFunc(first.Past, func(a model.Attempt) bool { return a.Node == s.NodeID && ran(a) })
}

// isLastChance reports whether a task has only one shard left, and all others were skipped without a start. That shard
// is never skipped, because the task would succeed without having run anywhere.
func (v *View) isLastChance(rt *model.RunTask) bool {
	if rt.Skipped < rt.Shards-1 {
		return false
	}
	for s := range v.ShardsOfTask(rt.RunID, rt.Name) {
		if s.State == model.ShardSkipped && mayHaveBegun(s) {
			return false
		}
	}
	return true
}

// nextNodeOfCall returns the node that takes over the part of a range or a list from the node of a call, or "" if the
// call has been tried on all nodes of its task.
func nextNodeOfCall(rt *model.RunTask, s *model.Shard) string {
	current := slices.Index(rt.Nodes, s.NodeID)
	if current < 0 {
		return ""
	}
	next := (current + 1) % len(rt.Nodes)
	if next == s.Index {
		return ""
	}
	return rt.Nodes[next]
}

// leaveOut records that the node of a pending shard is left out of its per_node task. The node's shard is skipped, unless
// it has a part of a range or a list, which moves to another node.
func leaveOut(c *change, pending *model.Shard, reason string, at model.Time) error {
	if pending.State != model.ShardPending || pending.Deferred || !MayLeaveOut(&c.View, pending) {
		return model.ErrStale
	}
	old := c.shardToLeaveOut(pending)
	reason = c.clip(reason, model.MaxErrorText)
	if old.RunID != pending.RunID {
		cancelRun(c, c.Run(pending.RunID), reason, at)
	}
	t, rt := c.taskOf(c.Run(old.RunID), old.Task), *c.Task(old.RunID, old.Task)
	name := c.NodeName(old.NodeID)
	if c.Node(old.NodeID) == nil {
		name = cmp.Or(old.Label, name)
	}
	if len(rt.LeftOut) < model.MaxRunNodes && !slices.Contains(rt.LeftOut, name) {
		rt.LeftOut = append(slices.Clip(rt.LeftOut), name)
		c.putTask(&rt)
	}
	s := new(*old)
	if t.CallsJob() { // a retry starts a new run instead of resuming the cancelled one
		s = closeWait(c, old, model.AttemptNever, reason, at)
		s.Child, s.Known = "", false
	}
	switch {
	case !t.Shards.Divides():
		finishShard(c, s, model.ShardSkipped, reason, at)
	case t.CallsJob(): // without a node, the called run would ignore the constraints of the task
		endAttempt(s)
		s.NodeID = nextNodeOfCall(&rt, old)
		admitShard(c, t, &rt, s, at)
		c.putTask(&rt)
	default:
		leaveNode(c, s, t, reason, at)
	}
	return nil
}

// includeAgain removes the node of a shard that a retry repeats from the nodes that were left out. The caller puts the task.
func includeAgain(c *change, rt *model.RunTask, s *model.Shard) {
	if rt.Again == againRest && c.supports(model.FeatureLateAbsence) && slices.Contains(rt.LeftOut, s.Label) {
		rt.LeftOut = slices.DeleteFunc(slices.Clone(rt.LeftOut), func(name string) bool { return name == s.Label })
	}
}

// decidingShard returns the shard whose outcome decides whether a task without a successful shard counts as skipped. That
// is the last one to end, unless its node was left out.
func decidingShard(c *change, rt *model.RunTask, last *model.Shard) *model.Shard {
	if rt.Done > 0 || len(rt.LeftOut) == 0 || mayHaveBegun(last) || !c.supports(model.FeatureLateAbsence) {
		return last
	}
	for s := range c.ShardsOfTask(rt.RunID, rt.Name) {
		if mayHaveBegun(s) {
			return s
		}
	}
	return last
}
