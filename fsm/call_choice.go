package fsm

import (
	"cmp"
	"maps"

	"github.com/rota-scheduler/rota/fsm/model"
)

// This file decides whether a repeated call continues its earlier child or starts a new run. A call does not resume
// a run that needs an unavailable workspace.

// ChildToResume returns the earlier child of a task if a call with the given params continues that run instead of
// starting a new one; otherwise nil. It fails if the params of that child are sealed and cannot be opened.
func (v *View) ChildToResume(s *model.Shard, params map[string]string) (*model.Run, error) {
	last := v.Run(v.CallOf(s).Child)
	if last == nil {
		return nil, nil
	}
	last, err := v.OpenRun(last)
	if err != nil || !maps.Equal(last.GivenParams(), params) {
		return nil, err
	}
	return v.earlierChild(s), nil
}

// childOfDecision is ChildToResume for Apply, which leaves the comparison of sealed params to the leader.
func (c *change) childOfDecision(s *model.Shard, d *WaitDecision) *model.Run {
	switch {
	case d.SameParams:
		return c.earlierChild(s)
	case d.Masked.IsSealed():
		return nil
	}
	child, _ := c.ChildToResume(s, d.Params) // it fails for a sealed child, whose params the leader has found to differ
	return child
}

// earlierChild returns the run that a call continues if its parameters have not changed, or nil.
func (v *View) earlierChild(s *model.Shard) *model.Run {
	return v.chooseChild(v.Run(s.RunID), v.CallOf(s), s.Wait.Job)
}

// chooseChild is earlierChild for a task that calls the given job. The run and the task may be those of a retry plan.
func (v *View) chooseChild(caller *model.Run, rt *model.RunTask, job string) *model.Run {
	child := v.Run(rt.Child)
	if child == nil || child.Job != job || child.UpstreamRunID != caller.ID {
		return nil
	}
	if hasSharedWorkspace(child) && (caller.Workspace == nil || caller.Workspace.ID != child.Workspace.ID) {
		return nil // the caller has discarded that workspace
	}
	if !needsRetry(child) {
		return v.unlessEndedOutside(caller, rt.Name, child)
	}
	if successor, _ := v.SuccessorOf(child); successor != "" { // somebody has repeated it with rota retry --latest
		return v.unlessEndedOutside(caller, rt.Name, v.Run(successor))
	}
	if !v.canResumeChild(caller, rt, child) {
		return nil
	}
	return child
}

// CallWaitsForResume reports whether a shard cannot resume the run that it has called because that job is paused.
func (v *View) CallWaitsForResume(s *model.Shard) bool {
	if !s.Wait.Is(model.WaitChild) || s.Wait.HasChild() {
		return false
	}
	if job := v.Job(model.JobKey{Namespace: s.Namespace, Name: s.Wait.Job}); job == nil || !job.Paused {
		return false
	}
	child := v.earlierChild(s)
	return child != nil && needsRetry(child)
}

// CheckChildUpdate checks the parameters that a child would carry into another version of its job. Apply must not call
// it, because it evaluates patterns.
func (v *View) CheckChildUpdate(child *model.Run, now *model.JobSpec) error {
	old := v.Spec(child)
	if old == nil { // it has succeeded, so it is not updated
		return nil
	}
	child, err := v.OpenRun(child)
	if err != nil {
		return err
	}
	carried := child.ParamsFor(now)
	_, err = now.ResolveParams(carried)
	return child.MaskError(cmp.Or(err, now.CheckCarriedParams(old, child, carried)))
}

// CheckRepeatedCall returns why a version of a job refuses the parameters with which one of its runs was called, or nil.
// Apply must not call it.
func (v *View) CheckRepeatedCall(child *model.Run, now *model.JobSpec) error {
	child, err := v.OpenRun(child)
	if err != nil {
		return err
	}
	return child.MaskError(now.CheckCallParams(child.GivenParams()))
}

func needsRetry(r *model.Run) bool {
	return r.State == model.RunFailed || r.State == model.RunCancelled
}

// canResumeChild reports whether a failed or cancelled child can be retried: its job version is still stored, it shares
// the caller's workspace exactly when it should, and any workspace that it needs is available.
func (v *View) canResumeChild(caller *model.Run, rt *model.RunTask, child *model.Run) bool {
	key := child.JobKey()
	version := v.Version(key, child.Version)
	if version == nil {
		return false
	}
	spec, updates := version.Spec(), rt.UpdateChild && child.Version != v.Job(key).Version
	if updates {
		spec = v.currentSpec(key)
	}
	shared := hasSharedWorkspace(child)
	switch {
	case shared != v.sharesWorkspace(caller, rt.Name, spec):
		return false
	case shared || v.whyWorkspaceIsAway(child) == "":
		return true
	case updates: // the new version may repeat any task
		return false
	}
	plan := &retryPlan{run: child, old: version, now: version, updates: rt.UpdateChild}
	v.planSteps(plan)
	return !plan.usesWorkspace()
}

// unlessEndedOutside returns child, or nil if that run has ended outside the workspace of its caller. While such a run is
// active, the call waits for it, so that the work does not run twice at the same time.
func (v *View) unlessEndedOutside(caller *model.Run, task string, child *model.Run) *model.Run {
	if child == nil || child.State.Ended() && v.outsideWorkspace(caller, task, child) {
		return nil
	}
	return child
}

// outsideWorkspace reports whether a called run should work in the workspace of its caller, and does not.
func (v *View) outsideWorkspace(caller *model.Run, task string, child *model.Run) bool {
	if hasSharedWorkspace(child) {
		return false
	}
	spec := v.Spec(child)
	return spec != nil && v.sharesWorkspace(caller, task, spec)
}

func hasSharedWorkspace(r *model.Run) bool { return r.Workspace != nil && r.Workspace.Shared }

// sharesWorkspace reports whether the job that a task calls gets the workspace of the task's run.
func (v *View) sharesWorkspace(run *model.Run, task string, called *model.JobSpec) bool {
	caller := v.Spec(run)
	user, _ := called.WorkspaceUser()
	return caller.SharesWorkspaceWith(called) && run.Workspace.InUse() && v.ownsWorkspace(user, run.Workspace) && caller.UsesWorkspace(caller.Task(task))
}
