package fsm

import (
	"cmp"

	"github.com/rota-scheduler/rota/fsm/model"
)

// readyNodes is used only before FeatureLeaderCutsPerNodeTasks, when every node accepts every job.
func (v *View) readyNodes() []string {
	var ids []string
	for n := range v.Nodes() {
		if n.Status == model.NodeReady && len(ids) < model.MaxShards {
			ids = append(ids, n.ID)
		}
	}
	return ids
}

// settleEagerly counts an ended dependency as log formats before FeatureAncestorsFirst do: the first dependency that
// keeps a task from running ends it. It returns the task's final state, or "" if the task has not ended.
func settleEagerly(rt *model.RunTask, t *model.Task, ended *model.RunTask) (state model.TaskState, reason string) {
	var d dependencies
	d.add(ended)
	rt.Upstream = cmp.Or(rt.Upstream, d.upstream())
	if d.blocks(t) {
		return d.blocked(t)
	}
	rt.Unmet--
	if rt.Unmet == 0 && t.RunIf == model.RunIfAnyFailed && rt.Upstream == "" {
		return model.TaskSkipped, reasonNothingFailed
	}
	return "", ""
}
