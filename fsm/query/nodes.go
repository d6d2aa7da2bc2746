package query

import (
	"iter"
	"slices"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

// WaitsForNode reports whether a shard belongs to a task with on_node_loss = "wait".
func WaitsForNode(v *fsm.View, s *model.Shard) bool {
	version := v.Version(s.JobKey(), s.Version)
	if version == nil {
		return false
	}
	task := version.Task(s.Task)
	return task != nil && task.WaitsForNode()
}

// LatestLife returns the highest incarnation of a node that appears in the state, either in the node's row or in an
// attempt that is assigned to it.
func LatestLife(v *fsm.View, n *model.Node) uint64 {
	life := n.Incarnation
	for s := range v.HeldBy(n.ID) {
		life = max(life, s.Current.Incarnation)
	}
	return life
}

// WorkReplacedBy returns the time by which the leader will have replaced the attempts of the named nodes, if they stay
// silent. It returns 0 if no such attempt waits for a time, or if the log does not show that time yet.
func WorkReplacedBy(v *fsm.View, names ...string) (latest model.Time) {
	for _, name := range names {
		n := v.NodeByName(name)
		if n != nil && n.Revoked != nil && n.Revoked.Wait != 0 && v.HoldsAny(n.ID) {
			latest = max(latest, n.Revoked.Since.Add(n.Revoked.Wait))
		}
	}
	return latest
}

// AwaitedWorkspaceRuns counts the active runs that have files in a workspace on a node, and for which the drain of that
// node therefore waits. It returns 0 if the node is not being drained, or if the deadline of the drain has passed.
func AwaitedWorkspaceRuns(v *fsm.View, n *model.Node, now model.Time) (count int) {
	if !n.FinishesWorkspaces(now) {
		return 0
	}
	for run := range v.WorkspaceRuns(n.ID) {
		if run.IsActive() && run.Workspace.InUse() {
			count++
		}
	}
	return count
}

// QuarantinesOn yields the quarantines that hold on a node at a time, and are of the current version of their job.
func QuarantinesOn(v *fsm.View, node string, now model.Time) iter.Seq2[*model.Quarantine, *model.QuarantinedNode] {
	return func(yield func(*model.Quarantine, *model.QuarantinedNode) bool) {
		for q := range v.Quarantines() {
			on := q.On(node, now)
			if on == nil {
				continue
			}
			if job := v.Job(q.JobKey()); job != nil && job.Version == q.Version && !yield(q, on) {
				return
			}
		}
	}
}

// RunsThatKeepOutput returns those of the runs for which [fsm.View.KeepsOutput] is true.
func RunsThatKeepOutput(v *fsm.View, runs []model.RunRef) []model.RunRef {
	return slices.DeleteFunc(slices.Clone(runs), func(ref model.RunRef) bool { return !v.KeepsOutput(ref) })
}
