package fsm

import (
	"cmp"

	"github.com/rota-scheduler/rota/fsm/model"
)

// Reasons of skipped tasks.
const (
	reasonNothingFailed = "nothing failed"
	reasonAllSkipped    = "all tasks that it depends on were skipped"
)

// dependencies summarizes the states of the tasks that one task depends on.
type dependencies struct {
	// unmet counts the dependencies that have not ended.
	unmet int
	// failed and skipped are the first dependencies with these results, in the order of depends_on.
	failed, skipped *model.RunTask
	anySucceeded    bool
	relays          model.Relay
}

func (v *View) dependenciesOf(run string, t *model.Task) (d dependencies) {
	for _, name := range t.DependsOn {
		d.add(v.Task(run, name))
	}
	return d
}

func (d *dependencies) add(rt *model.RunTask) {
	d.relays = max(d.relays, rt.Relays)
	switch {
	case !rt.State.Ended():
		d.unmet++
	case rt.State.Failed():
		d.failed = cmp.Or(d.failed, rt)
	case rt.ForDependents() == model.TaskSkipped:
		d.skipped = cmp.Or(d.skipped, rt)
	default:
		d.anySucceeded = true
	}
}

// upstream returns the task in which the first failure among the dependencies began, or "" if none has failed.
func (d *dependencies) upstream() string {
	switch {
	case d.failed == nil:
		return ""
	case d.failed.State == model.TaskUpstreamFailed:
		return d.failed.Upstream
	}
	return d.failed.Name
}

// blocked returns the state of a task that one of the ended dependencies keeps from running, and otherwise "". A
// failure takes precedence over a skip.
func (d *dependencies) blocked(t *model.Task) (state model.TaskState, reason string) {
	failed := d.failed != nil && t.BlockedBy(d.failed.State)
	switch {
	case failed && d.failed.State == model.TaskUpstreamFailed:
		return model.TaskUpstreamFailed, d.failed.Reason
	case failed:
		return model.TaskUpstreamFailed, "task " + d.failed.Name + " " + string(d.failed.State)
	case d.skipped != nil && t.BlockedBy(d.skipped.State):
		return model.TaskSkipped, "task " + d.skipped.Name + " was skipped"
	}
	return "", ""
}

func (d *dependencies) blocks(t *model.Task) bool {
	state, _ := d.blocked(t)
	return state != ""
}

// verdict returns the state of a task whose run_if is not met, or "" if it is met. All dependencies must have ended.
func (d *dependencies) verdict(t *model.Task) (state model.TaskState, reason string) {
	switch {
	case d.failed == nil && t.RunIf == model.RunIfAnyFailed:
		return model.TaskSkipped, reasonNothingFailed
	case d.failed == nil && t.RunIf == model.RunIfNoneFailed && !d.anySucceeded:
		return model.TaskSkipped, reasonAllSkipped
	}
	return d.blocked(t)
}

// applyRunIf decides about a task whose dependencies have all ended, and records their failure in rt, which the caller
// puts. It returns the task's final state, or "" if the task runs.
func applyRunIf(c *change, run *model.Run, t *model.Task, rt *model.RunTask) (state model.TaskState, reason string) {
	if !c.supports(model.FeatureAncestorsFirst) {
		if t.RunIf == model.RunIfNoneFailed && !run.Cancelling && !c.dependenciesOf(run.ID, t).anySucceeded {
			return model.TaskSkipped, reasonAllSkipped
		}
		return "", "" // settleEagerly has decided the other cases
	}
	d := c.dependenciesOf(run.ID, t)
	if t.RunIf == model.RunIfSuccessOrSkipped && d.failed == nil && d.skipped != nil {
		d.failed = failureBehindSkipped(c, run, t)
	}
	if renewed := c.renewedBefore(run, t); d.failed == nil && renewed.blocks(t) {
		d.failed, d.skipped = renewed.failed, cmp.Or(d.skipped, renewed.skipped)
	}
	rt.Upstream, rt.Relays = d.upstream(), d.relays
	state, reason = d.verdict(t)
	if run.Cleanup == model.CleanupRunning && !t.RunIfStopped {
		state, reason = model.TaskCancelled, ""
	}
	if state != "" { // its end will change each of its dependents, which cannot be postponed
		c.chargeReads(readsPerWrite * len(c.dependentsOf(run, t.Name)))
	}
	c.chargeReads(4 * len(t.DependsOn)) // a lookup costs more than a step of a scan
	return state, reason
}

// taskRef identifies a task of a run.
type taskRef struct{ run, task string }

// failureBehindSkipped returns a failed task that is an ancestor of t by way of skipped tasks only, or nil. A task that
// runs after a failure, such as a rollback, may itself be skipped, and must not hide that failure.
//
// A command examines each ancestor once, because it may have to decide about thousands of tasks that share them.
func failureBehindSkipped(c *change, run *model.Run, t *model.Task) *model.RunTask {
	if c.failures == nil {
		c.failures = map[taskRef]*model.RunTask{}
	}
	c.chargeReads(len(t.DependsOn) / 4) // most of them cost only an access to the map
	for _, name := range t.DependsOn {
		ref := taskRef{run.ID, name}
		failure, known := c.failures[ref]
		if !known {
			if rt := c.Task(run.ID, name); rt.State.Failed() {
				failure = rt
			} else if rt.ForDependents() == model.TaskSkipped {
				failure = failureBehindSkipped(c, run, c.taskOf(run, name))
			}
			c.failures[ref] = failure
			if len(c.failures)%readsPerWrite == 0 { // chargeReads would round a single lookup down to nothing
				c.chargeReads(4 * readsPerWrite)
			}
		}
		if failure != nil {
			return failure
		}
	}
	return nil
}

// forgetFailures discards the results of failureBehindSkipped if they depend on a task that is about to change.
func forgetFailures(c *change, t *model.RunTask) {
	if _, examined := c.failures[taskRef{t.RunID, t.Name}]; examined {
		c.failures = nil
	}
}
