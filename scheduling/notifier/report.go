package notifier

import (
	"cmp"
	"slices"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

// maxJobsTried bounds the affected jobs among which the job of an alert is chosen.
const maxJobsTried = 1000

// report builds the command that brings the state in line with the current conditions.
type report struct {
	view      *fsm.View
	cmd       *fsm.NoteConditions
	receivers []*model.Receiver
}

// raise adds a condition to the command if it is not yet recorded, or if some receiver has yet to get it.
func (r *report) raise(cond model.Condition) {
	if len(r.cmd.Raised) >= maxNoted {
		return
	}
	cond.Text = model.ClipWhole(cond.Text, model.MaxErrorText)
	var jobs []string
	if cond.Job != "" {
		affected := cmp.Or(cond.Problem.Affected, &model.AffectedJobs{Count: 1, Names: []string{cond.Job}})
		jobs, cond.Problem = affected.Limited(maxJobsTried).Names, new(*cond.Problem)
		cond.Problem.Affected = affected.Limited(model.MaxCauseItems)
	}
	switch {
	case cond.Event != "" && slices.ContainsFunc(r.receivers, func(to *model.Receiver) bool { return r.address(&cond, to, jobs) }):
	case r.view.Problem(cond.Key()) != nil:
		return
	case cond.Problem != nil: // only record it; an alert that one job's silence holds would hide the jobs that follow
		cond.Event = ""
	}
	r.cmd.Raised = append(r.cmd.Raised, cond)
}

// address reports whether a receiver has yet to get a condition. If the condition affects jobs, it sets Job to a job
// that is neither silenced nor muted for this receiver, and reports false if there is none.
func (r *report) address(cond *model.Condition, to *model.Receiver, jobs []string) bool {
	if len(jobs) == 0 {
		return r.view.Unannounced(to, cond)
	}
	mayWatch := to.Spec.Covers(cond.Namespace) && (to.Jobs > 0 || to.Spec.Watches(cond))
	if !mayWatch || r.view.ConditionAlert(to.Spec.Key(), cond) != nil {
		return false
	}
	other := *cond
	for _, job := range jobs {
		other.Job = job
		if r.view.SilenceOfJob(model.JobKey{Namespace: cond.Namespace, Name: job}, r.cmd.At) == nil && r.view.Unannounced(to, &other) {
			cond.Job = job
			return true
		}
	}
	return false
}

// reported yields the recorded problems, and then the conditions of all open alerts. An alert has no record if an older
// version has opened it, or if it was restored from a backup.
func (r *report) reported(yield func(*model.Condition) bool) {
	for cond := range r.view.Problems() {
		if !yield(cond) {
			return
		}
	}
	for _, receiver := range r.receivers {
		alerts := r.view.ConditionAlerts
		if receiver.Spec.AllNamespaces {
			alerts = r.view.AlertsOf
		}
		for a := range alerts(receiver.Spec.Key()) {
			if a.IsCondition() && !yield(a.Condition()) {
				return
			}
		}
	}
}
