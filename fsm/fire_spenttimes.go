package fsm

import (
	"cmp"
	"slices"

	"github.com/rota-scheduler/rota/fsm/catalog"
	"github.com/rota-scheduler/rota/fsm/model"
)

// SpentTimes lists the periods in the future whose scheduled times were already decided while cluster time was ahead.
// A job does not run for these times unless they are released. The periods are in order and do not overlap.
type SpentTimes []model.Range

// FirstFree returns the first moment at or after t that is not spent.
func (s SpentTimes) FirstFree(t model.Time) model.Time {
	for _, period := range s {
		if period.Has(t) {
			t = period.To
		}
	}
	return t
}

// End returns the end of the last period, or 0 if there is none.
func (s SpentTimes) End() model.Time {
	if len(s) == 0 {
		return 0
	}
	return s[len(s)-1].To
}

// SpentTimes returns the spent times of a job from now on. If an operator has set cluster time back, its earlier eras
// record them. If it went back because all servers rebooted, the job's cursors or outcomes are still ahead.
func (v *View) SpentTimes(job *model.Job, now model.Time) SpentTimes {
	var decided model.Time
	for cursor := range v.Cursors(job.Key()) {
		decided = max(decided, cursor.Decided)
	}
	if decided == 0 { // the job has no schedule
		return nil
	}
	var periods []model.Range
	if decided > now.Add(committedAhead) {
		periods = append(periods, model.Range{From: now, To: decided + 1})
	} else if ahead := v.outcomesAhead(job, now); ahead.To != 0 {
		periods = append(periods, ahead)
	}
	for _, era := range v.Settings().ClockOrZero().Eras {
		if period, ok := decidedIn(era, job); ok && period.To-1 > now {
			periods = append(periods, model.Range{From: max(period.From, now), To: period.To})
		}
	}
	return mergePeriods(periods)
}

// SpentTimesAt returns [View.SpentTimes] as a function for a pass over many jobs. It reads no cursors while nothing
// suggests that cluster time has been ahead, which is almost always the case.
func (v *View) SpentTimesAt(now model.Time) func(*catalog.Job) SpentTimes {
	wasAhead := slices.ContainsFunc(v.Settings().ClockOrZero().Eras, func(era model.Era) bool { return era.To > now })
	for range v.Catalog().Fires(catalog.FireQuery{Range: model.Range{From: now.Add(committedAhead)}}) {
		wasAhead = true
		break
	}
	return func(j *catalog.Job) SpentTimes {
		if sums := j.Sums(); wasAhead || j.Row.UpdatedAt > now || sums != nil && sums.Until > now {
			return v.SpentTimes(j.Row, now)
		}
		return nil
	}
}

// outcomesAhead returns the period of the outcomes that earlier versions of a job have recorded for the future. An
// update replaces the cursors, but these outcomes remain.
func (v *View) outcomesAhead(job *model.Job, now model.Time) (period model.Range) {
	if job.Version == 1 {
		return period
	}
	ahead := First(v.FiresFrom(job.Key(), now.Add(committedAhead)))
	if ahead == nil || ahead.Version == job.Version {
		return period
	}
	for fire := range v.FiresFrom(job.Key(), now) {
		if fire.Version != job.Version && fire.Upstream == nil {
			period = model.Range{From: cmp.Or(period.From, fire.ScheduledAt), To: max(period.To, fire.Last()+1)}
		}
	}
	return period
}

func mergePeriods(periods []model.Range) (merged SpentTimes) {
	slices.SortFunc(periods, func(a, b model.Range) int { return cmp.Compare(a.From, b.From) })
	for _, period := range periods {
		if len(merged) == 0 || period.From > merged.End() {
			merged = append(merged, period)
		} else {
			merged[len(merged)-1].To = max(merged.End(), period.To)
		}
	}
	return merged
}

// decidedIn returns the part of an era during which a job existed, and reports whether there is one.
func decidedIn(era model.Era, job *model.Job) (model.Range, bool) {
	period := model.Range{From: era.From, To: era.To + 1}
	if job.CreateIndex > era.Since {
		period.From = max(period.From, job.CreatedAt+1)
	}
	return period, job.CreateIndex < era.Until && period.From < period.To
}

// cameBefore reports whether a scheduled time of a job was decided before cluster time was set back. The ledger may no
// longer have its outcome.
func (v *View) cameBefore(job *model.Job, t model.Time) bool {
	return slices.ContainsFunc(v.Settings().ClockOrZero().Eras, func(era model.Era) bool {
		period, ok := decidedIn(era, job)
		return ok && period.Has(t)
	})
}
