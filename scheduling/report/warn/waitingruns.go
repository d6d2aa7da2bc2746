package warn

import (
	"slices"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/leader/runupdate"
)

// WaitingRuns returns the runs that a change of a job at the given time applies to, because they have not started. It omits
// the next times of schedules and of a repeat trigger, about which the new version decides again.
func WaitingRuns(before *fsm.View, job model.JobKey, at model.Time) []*model.Run {
	if !before.Settings().Supports(model.FeatureWaitingRuns) {
		return nil
	}
	return slices.DeleteFunc(slices.AppendSeq(slices.Collect(before.ActiveRuns(job)), before.DelayedRuns(job)), func(run *model.Run) bool {
		return !run.TakesNewVersions() || run.Trigger == model.TriggerRepeat || run.ScheduledAt > at.Add(-model.LateAfter)
	})
}

// ofWaitingRuns reports the waiting runs that an edit makes fail.
func (w *warnings) ofWaitingRuns(s *state) {
	for i := range s.Jobs {
		spec := &s.Jobs[i].Spec
		if !s.changes(spec.Key()) {
			continue
		}
		runs, failed, first := WaitingRuns(s.before, spec.Key(), s.At), 0, ""
		for _, run := range runs {
			if w.outOfTime() {
				break
			}
			if err := runupdate.Check(s.before, run, spec); err != nil {
				failed++
				if failed == 1 {
					first = "run " + run.ID + ", because " + model.ProblemOf(err)
				}
			}
		}
		if failed > 0 {
			w.addf("job %s: %d of its %d waiting runs cannot use the new version and will fail, such as %s", spec.Key(), failed, len(runs), first)
		}
	}
}
