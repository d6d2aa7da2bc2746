package notifier

import (
	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

// maxJobsTried bounds the affected jobs among which the job of an alert is chosen.
const maxJobsTried = 1000

// report builds the command that brings the state in line with the current conditions.
type report struct {
	*fsm.View
	cmd       *fsm.NoteConditions
	receivers []*model.Receiver
}

// raise adds a condition to the command if it is not yet recorded, or if some receiver has yet to get it.
func (r *report) raise(cond model.Condition) {
	if len(r.cmd.Raised) >= maxNoted {
		return
	}
	records := r.Settings().Supports(model.FeatureProblems)
	if !records {
		cond.Since = 0
	}
	cond.Text = model.ClipWhole(cond.Text, model.MaxErrorText)
	var jobs []string
	if p := cond.Problem; p != nil && p.Affected != nil {
		jobs, cond.Problem = p.Affected.Limited(maxJobsTried).Names, new(*p)
		cond.Problem.Affected = p.Affected.Limited(model.MaxCauseItems)
	}
	if r.findReceiver(&cond, jobs) || records && r.Problem(cond.Key()) == nil {
		r.cmd.Raised = append(r.cmd.Raised, cond)
	}
}

// findReceiver reports whether some receiver has yet to get a condition. If the condition affects several jobs, it
// chooses a job for which that receiver gets it, so that the silence or the mute of one job does not hide the others.
func (r *report) findReceiver(cond *model.Condition, jobs []string) bool {
	if cond.Event == "" {
		return false
	}
	for _, receiver := range r.receivers {
		if len(jobs) > 1 && r.mayGet(receiver, cond) {
			r.chooseJob(receiver, cond, jobs)
		}
		if r.Unannounced(receiver, cond) {
			return true
		}
	}
	return false
}

// mayGet reports whether the choice of a job can decide if a receiver gets a condition.
func (r *report) mayGet(receiver *model.Receiver, cond *model.Condition) bool {
	spec := &receiver.Spec
	return spec.Namespace == cond.Namespace && (receiver.Jobs > 0 || spec.Watches(cond)) && r.ConditionAlert(spec.Key(), cond) == nil
}

func (r *report) chooseJob(receiver *model.Receiver, cond *model.Condition, jobs []string) {
	other := *cond
	for _, job := range jobs {
		other.Job = job
		if r.Unannounced(receiver, &other) && r.SilenceOfJob(model.JobKey{Namespace: cond.Namespace, Name: job}, r.cmd.At) == nil {
			cond.Job = job
			return
		}
	}
}

// reported yields the recorded problems, and then the conditions of all open alerts. An alert has no record if an older
// version has opened it, or if it was restored from a backup.
func (r *report) reported(yield func(*model.Condition) bool) {
	for cond := range r.Problems() {
		if !yield(cond) {
			return
		}
	}
	for _, receiver := range r.receivers {
		for a := range r.ConditionAlerts(receiver.Spec.Key()) {
			if !yield(a.Condition()) {
				return
			}
		}
	}
}
