package fsm

import (
	"cmp"
	"slices"

	"github.com/rota-scheduler/rota/fsm/model"
)

// The retry of one task leaves those descendants alone that another failure keeps from running, so that a rollback after
// them is not repeated. Such a task has ended before its dependency, so it must not be what orders a later task.

// failedRegardless returns the descendants of a repeated task that stay failed. It returns nil if a later task would
// then not wait for all its ancestors.
func (v *View) failedRegardless(r *model.Run, task string) map[string]bool {
	if r.TasksFailed == 0 || !v.supports(model.FeatureAncestorsFirst) {
		return nil
	}
	// A task that stays failed hides its repeated dependencies from its descendants.
	const hidesNothing, hidesTask, hidesOthers = 0, 1, 2
	repeated, failed, hides := map[string]bool{task: true}, map[string]bool{}, map[string]int{}
	for _, t := range model.InOrder(v.Spec(r)) {
		hidden, wouldHide, blocked := hidesNothing, hidesNothing, false
		for _, d := range t.DependsOn {
			hidden = max(hidden, hides[d])
			switch {
			case d == task:
				wouldHide = max(wouldHide, hidesTask)
			case repeated[d]:
				wouldHide = hidesOthers
			default:
				blocked = blocked || t.StopsAtFailure() && v.Task(r.ID, d).State.Failed()
			}
		}
		affected, ended := wouldHide != hidesNothing, v.Task(r.ID, t.Name).State.Ended()
		switch {
		case affected && blocked && ended:
			failed[t.Name], hides[t.Name] = true, max(hidden, wouldHide)
		case affected && hidden != hidesOthers: // it waits for the repeated task on another path
			repeated[t.Name] = true
		case affected, !ended && hidden != hidesNothing:
			return nil
		default:
			hides[t.Name] = hidden
		}
	}
	return failed
}

// checkOrderAfterRetry refuses a second retry if it has reopened a task that would not wait for the work of the first.
func (v *View) checkOrderAfterRetry(r *model.Run, task string) error {
	if r.TasksFailed == 0 || !v.supports(model.FeatureAncestorsFirst) {
		return nil
	}
	active := map[string]string{} // for an ended task, an ancestor that has not ended
	reopened := map[string]bool{task: true}
	for _, t := range model.InOrder(v.Spec(r)) {
		ended, hidden := v.Task(r.ID, t.Name).State.Ended(), ""
		for _, d := range t.DependsOn {
			hidden = cmp.Or(hidden, active[d])
			if !ended && reopened[d] {
				reopened[t.Name] = true
			} else if ended && !reopened[d] && !v.Task(r.ID, d).State.Ended() && !slices.Contains(r.Renewed, d) {
				hidden = d
			}
		}
		if ended {
			active[t.Name] = hidden
		} else if hidden != "" && reopened[t.Name] {
			return model.Reason("earlier_task_active").Errorf("%w: task %s, which comes before task %s, is being retried: retry once it has ended", model.ErrConflict, hidden, t.Name)
		}
	}
	return nil
}
