package report

import (
	"cmp"
	"iter"
	"math"
	"slices"
	"time"

	"github.com/rota-scheduler/rota/fsm/catalog"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// This file decides whether a response about the past is incomplete. Where it cannot know, it assumes that it is.

// MissingRuns reports whether runs that match a query may be missing. It returns nil if none are.
func (s *State) MissingRuns(q catalog.RunQuery) *api.Incomplete {
	return s.missing(q.Jobs, q.From, s.losses().Restored, func(j *catalog.Job) model.Time { return s.runsRemovedUntil(j, &q) })
}

// MissingFires reports whether rows of the ledger that match a query may be missing. It returns nil if none are.
func (s *State) MissingFires(q catalog.FireQuery) *api.Incomplete {
	return s.missing(q.Jobs, q.From, s.losses().RestoredEmpty, func(j *catalog.Job) model.Time { return firesRemovedUntil(j, &q) })
}

// MissingBackfills reports whether backfill requests of a job may be missing. It returns nil if none are.
func (s *State) MissingBackfills(key model.JobKey) *api.Incomplete {
	return s.missing(selectorOf(key), 0, s.losses().RestoredEmpty, func(j *catalog.Job) model.Time {
		return cmp.Or(j.Stats, &model.JobStats{}).BackfillsRemovedUntil
	})
}

// MissingUntil describes a list that begins at from, and whose records up to until may be missing for the given reason.
// It returns nil if until is 0 or before from.
func MissingUntil(until, from model.Time, reason string) *api.Incomplete {
	if until == 0 || until < from {
		return nil
	}
	// A whole second can be printed, and given to a request that is then complete.
	return &api.Incomplete{CompleteFrom: until.WholeSeconds().Add(model.Duration(time.Second)), Reason: reason}
}

// missingItems is like MissingRuns for the fires of a range, together with the runs that have no fire.
func (s *State) missingItems(jobs model.Selector, r model.Range) *api.Incomplete {
	return s.missing(jobs, r.From, s.losses().Restored, func(j *catalog.Job) model.Time { return s.itemsRemovedUntil(j, r) })
}

// missingTotals is like MissingFires for a count, which also has the daily totals of removed rows.
func (s *State) missingTotals(jobs model.Selector, r model.Range) *api.Incomplete {
	return s.missing(jobs, r.From, s.losses().RestoredEmpty, totalsRemovedUntil)
}

// missing combines the losses of the selected jobs with those of the cluster. restored is the time of the latest restore
// that affects the records, and removedUntil returns the latest time of a job's removed records, or 0.
func (s *State) missing(jobs model.Selector, from, restored model.Time, removedUntil func(*catalog.Job) model.Time) *api.Incomplete {
	var until model.Time
	var last *catalog.Job
	affected := 0
	for j := range s.Catalog().Jobs(jobs, model.JobKey{}) {
		t := removedUntil(j)
		if t == 0 || t < from {
			continue
		}
		affected++
		if t > until {
			until, last = t, j
		}
	}
	forgotten := s.losses().Forgotten
	if named := s.Catalog().Job(model.JobKey{Namespace: jobs.Namespace, Name: jobs.Name}); named != nil {
		forgotten, restored = 0, restoredAt(named, restored)
	}
	switch {
	case restored > max(until, forgotten):
		return MissingUntil(min(restored, s.Now), from, api.IncompleteRestored)
	case forgotten > until:
		return MissingUntil(min(forgotten, s.Now), from, api.IncompleteRemoved)
	}
	result := MissingUntil(min(until, s.Now), from, api.IncompleteRemoved)
	if result != nil {
		result.Job, result.Jobs = &last.Key, affected
	}
	return result
}

// losses returns those of the cluster. While the log format records no removals, all of them count as unrecorded.
func (s *State) losses() model.HistoryLosses {
	if s.knownLosses == nil {
		settings := s.Settings()
		s.knownLosses = cmp.Or(settings.Losses, &model.HistoryLosses{})
		if !settings.Supports(model.FeatureRemovedHistory) {
			s.knownLosses = &model.HistoryLosses{Unrecorded: math.MaxInt64}
		}
	}
	return *s.knownLosses
}

func selectorOf(key model.JobKey) model.Selector {
	return model.Selector{Namespace: key.Namespace, Name: key.Name}
}

func createdAt(j *catalog.Job) model.Time {
	if j.Row == nil {
		return j.Deleted.CreatedAt
	}
	return j.Row.CreatedAt
}

// restoredAt returns the time of a restore, or 0 if the job was created after it.
func restoredAt(j *catalog.Job, restore model.Time) model.Time {
	if restore == 0 || createdAt(j) > restore {
		return 0
	}
	return restore
}

// runsRemovedUntil returns the latest end of a job's removed runs that may match a query, or 0.
func (s *State) runsRemovedUntil(j *catalog.Job, q *catalog.RunQuery) (until model.Time) {
	if j.Stats == nil || len(q.States) > 0 && !slices.ContainsFunc(q.States, model.RunState.Ended) {
		return 0
	}
	for _, removed := range j.Stats.Removed {
		if removed.From < q.End() && allows(q.States, removed.State) && allows(q.Triggers, removed.Trigger) {
			until = max(until, removed.Until)
		}
	}
	if upgraded := s.losses().Unrecorded; upgraded > until && createdAt(j) < min(upgraded, q.End()) {
		until = max(until, min(s.estimateRemovedUntil(j), upgraded))
	}
	return until
}

// allows reports whether a filter is empty or includes a value.
func allows[T comparable](filter []T, value T) bool {
	return len(filter) == 0 || slices.Contains(filter, value)
}

// estimateRemovedUntil derives from a job's limits up to when its runs may have been removed, or returns 0. It is for
// the time in which removals were not recorded.
func (s *State) estimateRemovedUntil(j *catalog.Job) model.Time {
	if j.Row == nil {
		return j.Deleted.DeletedAt
	}
	history := j.Version.History()
	if j.Stats.Runs >= history.KeepRuns() || j.Stats.Bytes > model.MaxHistoryBytes/2 {
		return firstEnd(s.Runs(j.Key))
	}
	oldest := s.Now.Add(-history.KeepFor())
	if j.Row.CreatedAt < oldest && j.Stats.Runs >= history.KeepNewest() {
		return oldest
	}
	return 0
}

// firstEnd returns the end of the first run that has one, or 0.
func firstEnd(runs iter.Seq[*model.Run]) model.Time {
	for r := range runs {
		if r.EndedAt != 0 {
			return r.EndedAt
		}
	}
	return 0
}

// firesRemovedUntil returns the latest time of a job's removed rows if some of them may match a query, and otherwise 0.
func firesRemovedUntil(j *catalog.Job, q *catalog.FireQuery) model.Time {
	sums, matches := j.Sums(), false
	sums.Count(q.From, q.End(), func(class model.Class, _ int) {
		matches = matches || class != model.ClassHealed && (q.Class == nil || q.Class(class))
	})
	if matches {
		return sums.Until
	}
	return totalsRemovedUntil(j)
}

// totalsRemovedUntil returns the time up to which a job's daily totals may have been removed, or 0.
func totalsRemovedUntil(j *catalog.Job) model.Time {
	sums := j.Sums()
	if sums == nil || sums.From.Add(model.KeptSumDays*model.Day) > sums.Until {
		return 0
	}
	return sums.From - 1
}

// unscheduled lists the triggers of the runs that have no row in the ledger.
var unscheduled = slices.DeleteFunc(model.Triggers(), func(trigger string) bool { return trigger == model.TriggerSchedule })

// itemsRemovedUntil returns the latest time of a job's removed rows and removed runs without a row in a range, or 0.
func (s *State) itemsRemovedUntil(j *catalog.Job, r model.Range) model.Time {
	return max(firesRemovedUntil(j, &catalog.FireQuery{Range: r}), s.runsRemovedUntil(j, &catalog.RunQuery{Range: r, Triggers: unscheduled}))
}
