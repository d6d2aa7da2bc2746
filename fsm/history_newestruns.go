package fsm

import (
	"slices"

	"github.com/rota-scheduler/rota/fsm/model"
)

// A job that runs rarely would have no history for most of the time, so its newest runs are exempt from the default age
// limit. The limits on counts and sizes still apply to them.

// newestRuns returns the ended runs of a job that are kept regardless of their age. It reads all its ended runs.
func (v *View) newestRuns(key model.JobKey) []*model.Run {
	n := v.historyOf(key).KeepNewest()
	if n == 0 || !v.supports(model.FeatureNewestRuns) {
		return nil
	}
	runs := slices.Collect(v.endedRuns(key))
	return runs[max(len(runs)-n, 0):]
}

// KeepsOutput reports whether the output of a run is exempt from the default age limit of nodes. That includes active
// runs, because a retry makes an old run active.
func (v *View) KeepsOutput(ref model.RunRef) bool {
	run := v.Run(ref.ID)
	if run == nil || run.CreateIndex != ref.CreateIndex {
		return false
	}
	return !run.State.Ended() || slices.Contains(v.newestRuns(run.JobKey()), run)
}

// PastAgeLimit reports whether a run would have left the history if no runs were exempt from the age limit. Such a run
// does not keep its workspace, or the records of its nodes.
func (v *View) PastAgeLimit(r *model.Run, now model.Time) bool {
	for range model.MaxCallDepth + 1 {
		if !r.State.Ended() || !v.Outlived(r.EndedAt, now, v.historyOf(r.JobKey()).KeepFor()) {
			return false
		}
		if !v.neededByCaller(r) {
			break
		}
		r = v.Run(r.UpstreamRunID)
	}
	return v.supports(model.FeatureNewestRuns)
}

// exemptions determines which parts of one job's history stay although they are too old.
type exemptions struct {
	view *View
	job  model.JobKey
	now  model.Time
	// newest is loaded on first use, because most jobs have nothing that is too old.
	newest []*model.Run
	loaded bool
}

// hasRun reports whether a run is exempt. A run from before cluster time was set back is not, because its outcome would
// occupy a scheduled time that is still to come.
func (e *exemptions) hasRun(id string) bool {
	if id == "" {
		return false
	}
	if r := e.view.Run(id); r != nil && e.view.awaitsMakeUp(r) && e.view.historyOf(e.job).Age == 0 && !e.view.Outlived(r.EndedAt, e.now, maxMakeUpAge) {
		return true
	}
	if !e.loaded {
		e.newest, e.loaded = e.view.newestRuns(e.job), true
	}
	return slices.ContainsFunc(e.newest, func(r *model.Run) bool {
		return r.ID == id && max(r.EndedAt, r.FireTime()) <= e.now.Add(committedAhead)
	})
}

func (e *exemptions) keepsRun(r *model.Run) bool { return e.view.neededByCaller(r) || e.hasRun(r.ID) }

// keepsFire does not keep a range for a run that has healed it, because all rows within the range would have to stay too.
func (e *exemptions) keepsFire(f *model.Fire) bool {
	return e.hasRun(f.RunID) || e.view.RunActive(f.RunID) || f.Until == 0 && e.hasRun(f.HealedBy)
}

func (e *exemptions) workspaceExpired(r *model.Run) bool {
	return holdsWorkspace(r) && e.view.PastAgeLimit(r, e.now)
}
