package fsm

import "github.com/rota-scheduler/rota/fsm/model"

// AwaitedWorkspaceRuns counts the active runs that have files in a workspace on a node, and for which the drain of that
// node therefore waits. It returns 0 if the node is not being drained, or if the deadline of the drain has passed.
func (v *View) AwaitedWorkspaceRuns(n *model.Node, now model.Time) (count int) {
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
