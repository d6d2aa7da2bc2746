package fsm

import (
	"fmt"

	"github.com/rota-scheduler/rota/fsm/model"
)

// A run that a per_node task has called belongs to one node, its origin, and so do the runs that it calls in turn. A step
// of such a run that names another node is not bound to the origin. It is placed like a task of any other run, so it
// gets no node that its namespace could not use otherwise.

// nodeOfStep returns the ID of the node to which the origin of a run binds a task, or "".
func (v *View) nodeOfStep(run *model.Run, spec *model.JobSpec, t *model.Task) string {
	if !t.StaysAtOrigin(run) && !spec.UsesWorkspace(t) || v.leavesOrigin(run, spec, t) {
		return ""
	}
	return run.Origin
}

// leavesOrigin reports whether a run was called for one node, and the given task names another.
func (v *View) leavesOrigin(run *model.Run, spec *model.JobSpec, t *model.Task) bool {
	if !run.BoundByCall() || !v.supports(model.FeatureStepsElsewhere) {
		return false
	}
	name := spec.NodeOfCalledStep(t)
	return name != "" && name != v.NodeName(run.Origin)
}

// whyNotSameOrigin returns why an update must not move a task that has begun to or from the origin of its run, or "".
// The shards of that task keep their binding, so one that has left the origin could otherwise run on any node.
func (v *View) whyNotSameOrigin(run *model.Run, old, now *model.JobSpec, stand map[string]progress) string {
	if !run.BoundByCall() {
		return ""
	}
	after := model.NewGraph(now).Tasks
	for i := range old.Tasks {
		was := &old.Tasks[i]
		if t := after[was.Name]; t != nil && stand[t.Name] >= begun && v.leavesOrigin(run, old, was) != v.leavesOrigin(run, now, t) {
			return fmt.Sprintf("task %s has begun, so it cannot move to or from node %s, for which the run was called", t.Name, v.NodeName(run.Origin))
		}
	}
	return ""
}

// AwaitedNode returns the ID of a node that must be available before a pending shard starts, although the shard is not
// bound to it. That is the node for which a per_node task has called the shard's run, until that run has started.
// Otherwise a first step could take an absent node out of a load balancer, and that node could no longer be left out.
// It returns "" for all other shards. run may be nil.
func AwaitedNode(v *View, run *model.Run, s *model.Shard) string {
	if run == nil || !run.BoundByCall() || run.State != model.RunPending || s.IsBound() || s.Uncut {
		return ""
	}
	if !v.supports(model.FeatureStepsElsewhere) || v.shardThatCalled(run) == nil {
		return ""
	}
	return run.Origin
}
