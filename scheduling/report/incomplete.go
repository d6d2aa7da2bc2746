package report

import (
	"cmp"
	"iter"
	"math"
	"slices"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/catalog"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// This file decides whether a response about the past is incomplete. In case of doubt, it reports it as incomplete.

// reapplyWithin is the period after a restore during which a new job is assumed to have existed before the restore. The
// restore may have discarded such a job together with its history.
const reapplyWithin = 30 * model.Day

// MissingRuns reports whether runs that match a query may be missing. It returns nil if none are.
func (s *State) MissingRuns(q catalog.RunQuery) *api.Incomplete {
	if !mayHaveEnded(q.States) {
		return nil
	}
	removedUntil := func(j *catalog.Job) model.Time { return s.runsRemovedUntil(j, &q) }
	if s.archiveHasReplacedRuns(q.Jobs) {
		return s.explainLoss(s.missingBesidesRestore(q.Jobs, q.Range, removedUntil, 0))
	}
	return s.explainLoss(s.missing(q.Jobs, q.Range, removedUntil))
}

// mayHaveEnded reports whether a filter of states allows an ended run.
func mayHaveEnded(states []model.RunState) bool {
	return len(states) == 0 || slices.ContainsFunc(states, model.RunState.Ended)
}

// archiveHasReplacedRuns reports whether a backup was restored, and the archive has all the runs that this has removed.
func (s *State) archiveHasReplacedRuns(jobs model.Selector) bool {
	replacedFrom := max(s.losses().RestoredFrom, 1)
	if s.losses().RestoredAt == 0 || max(s.archiveLostUntil(), s.losses().Moved) >= replacedFrom || s.Settings().Archive.LacksReplaced {
		return false
	}
	for j := range s.Catalog().Jobs(jobs, model.JobKey{}) {
		if runs, _ := s.lostUntil(j); runs >= replacedFrom {
			return false
		}
	}
	return true
}

// archiveLostUntil returns the time up to which the archive may lack the records of any job, or 0.
func (s *State) archiveLostUntil() model.Time {
	if s.archived() == nil {
		return math.MaxInt64
	}
	loss := s.archived().Loss()
	return max(loss.Expired, loss.Gap, s.losses().ArchiveLostUntil())
}

// lostUntil returns the times up to which the archive may lack runs and outcomes that a job has recorded as removed.
func (s *State) lostUntil(j *catalog.Job) (runs, fires model.Time) {
	lost := s.archiveLostUntil()
	if s.archived() == nil {
		return lost, lost
	}
	if j.Stats != nil {
		lost = max(lost, j.Stats.DiscardedUntil)
	}
	runs, fires = s.archived().HiddenUntil(j.Key)
	return max(runs, lost), max(fires, lost, s.losses().Unrecorded)
}

// explainLoss changes the reason for removed records if they may be missing only from this server's archive.
func (s *State) explainLoss(missing *api.Incomplete) *api.Incomplete {
	if missing == nil || missing.Reason != api.IncompleteRemoved || s.archived() == nil {
		return missing
	}
	until := missing.CompleteFrom.Add(-model.Duration(time.Second))
	if loss := s.archived().Loss(); loss.Gap >= until && loss.Expired < until {
		missing.Reason = api.IncompleteGap
	}
	return missing
}

// MissingFires reports whether rows of the ledger that match a query may be missing. It returns nil if none are.
func (s *State) MissingFires(q catalog.FireQuery) *api.Incomplete {
	return s.explainLoss(s.missing(q.Jobs, q.Range, func(j *catalog.Job) model.Time { return s.firesRemovedUntil(j, &q) }))
}

// MissingBackfills reports whether backfill requests of a job may be missing. It returns nil if none are.
func (s *State) MissingBackfills(key model.JobKey) *api.Incomplete {
	return s.missing(selectorOf(key), model.Range{}, requestsLeftUntil)
}

// MissingVersions reports whether versions of a job may be missing. It returns nil if none are.
func (s *State) MissingVersions(key model.JobKey) *api.Incomplete {
	return s.missing(selectorOf(key), model.Range{}, func(*catalog.Job) (until model.Time) {
		var previous uint64
		for v := range s.Versions(key) {
			if v.Version != previous+1 {
				until = v.CreatedAt
			}
			previous = v.Version
		}
		return until
	})
}

// MissingNotifications reports whether failed or dropped notifications since from may be missing. It returns nil if
// none are.
func (s *State) MissingNotifications(from model.Time) *api.Incomplete {
	return missingRows(from, fsm.NotificationsRemovedUntil(s.View), s.losses().RestoredAt)
}

// MissingEvents reports whether events of the cluster since from may be missing. Unless namespace is empty, it
// considers only that namespace. It returns nil if none are missing.
func (s *State) MissingEvents(from model.Time, namespace string) *api.Incomplete {
	return missingRows(from, fsm.ClusterEventsRemovedUntil(s.View, namespace), s.losses().Moved)
}

// MissingOutages reports whether periods without a leader may be missing. It returns nil if none are.
func (s *State) MissingOutages() *api.Incomplete {
	return missingRows(0, fsm.OutagesRemovedUntil(s.View), s.losses().Moved)
}

// MissingScaleEvents reports whether decisions of the autoscaler may be missing. It returns nil if none are.
func (s *State) MissingScaleEvents() *api.Incomplete {
	return missingRows(0, fsm.ScaleEventsRemovedUntil(s.View), 0)
}

// MissingAudit reports whether rows of the audit log since from may be missing. abbreviated is the time of the newest
// row that a search could not check; see [fsm.IsAbbreviated]. It returns nil if none are missing.
func (s *State) MissingAudit(from, abbreviated model.Time) *api.Incomplete {
	removed, restored := min(fsm.AuditRemovedUntil(s.View), max(s.archiveLostUntil(), s.losses().Unrecorded)), s.losses().Moved
	if abbreviated > max(removed, restored) {
		return missingUntil(abbreviated, from, api.IncompleteAbbreviated)
	}
	return s.explainLoss(missingRows(from, removed, restored))
}

// missingRows reports the later of two losses of a list that begins at from.
func missingRows(from, removed, restored model.Time) *api.Incomplete {
	if restored > removed {
		return missingUntil(restored, from, api.IncompleteRestored)
	}
	return missingUntil(removed, from, api.IncompleteRemoved)
}

// missingUntil describes a list that begins at from, and whose records up to until may be missing for the given reason.
// It returns nil if until is 0 or before from.
func missingUntil(until, from model.Time, reason string) *api.Incomplete {
	if until == 0 || until < from {
		return nil
	}
	// A whole second can be printed, and given to a request that is then complete.
	return &api.Incomplete{CompleteFrom: until.WholeSeconds().Add(model.Duration(time.Second)), Reason: reason}
}

// missingItems is like MissingRuns for the fires of a range, together with the runs that have no fire.
func (s *State) missingItems(jobs model.Selector, r model.Range) *api.Incomplete {
	return s.explainLoss(s.missing(jobs, r, func(j *catalog.Job) model.Time { return s.itemsRemovedUntil(j, r) }))
}

// missingTotals is like MissingFires for a count, which also has the daily totals of removed rows.
func (s *State) missingTotals(jobs model.Selector, r model.Range) *api.Incomplete {
	return s.missing(jobs, r, func(j *catalog.Job) model.Time {
		until := max(totalsRemovedUntil(j.Sums()), totalsRemovedUntil(j.OtherSums()))
		if j.Version != nil && len(j.Version.Outline().Schedules.Decode()) == 0 { // it has nothing but runs to count
			until = max(until, s.unrecordedUntil(j, r))
		}
		return until
	})
}

// missing combines the losses of the selected jobs with those of the cluster. removedUntil returns the latest time of a
// job's removed records, or 0.
func (s *State) missing(jobs model.Selector, r model.Range, removedUntil func(*catalog.Job) model.Time) *api.Incomplete {
	return s.missingBesidesRestore(jobs, r, removedUntil, s.restoredAt(s.namedJob(jobs), r))
}

// namedJob returns the job that a selector names, or nil.
func (s *State) namedJob(jobs model.Selector) *catalog.Job {
	return s.Catalog().Job(model.JobKey{Namespace: jobs.Namespace, Name: jobs.Name})
}

// missingBesidesRestore is like missing, given the time of a restore that has discarded records, or 0.
func (s *State) missingBesidesRestore(jobs model.Selector, r model.Range, removedUntil func(*catalog.Job) model.Time, restored model.Time) *api.Incomplete {
	var until model.Time
	var last *catalog.Job
	affected := 0
	for j := range s.Catalog().Jobs(jobs, model.JobKey{}) {
		t := removedUntil(j)
		if t == 0 || t < r.From {
			continue
		}
		affected++
		if t > until {
			until, last = t, j
		}
	}
	forgotten := s.losses().Forgotten
	if s.namedJob(jobs) != nil {
		forgotten = 0
	}
	if max(restored, forgotten) > until {
		return missingRows(r.From, min(forgotten, s.Now), min(restored, s.Now))
	}
	result := missingUntil(min(until, s.Now), r.From, api.IncompleteRemoved)
	if result != nil {
		result.Job, result.Jobs = &last.Key, affected
	}
	return result
}

// losses returns the cluster's losses of history.
func (s *State) losses() *model.HistoryLosses {
	if s.knownLosses == nil {
		s.knownLosses = cmp.Or(s.Settings().Losses, &model.HistoryLosses{})
	}
	return s.knownLosses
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

// restoredAt returns the time of the latest restore if restores may have discarded a job's records in a range, and
// otherwise 0. A nil job stands for all jobs.
func (s *State) restoredAt(j *catalog.Job, r model.Range) model.Time {
	losses := s.losses()
	isNew := j != nil && losses.RestoredAt != 0 && createdAt(j) > losses.RestoredAt.Add(reapplyWithin)
	if isNew || losses.RestoredAt < r.From || losses.RestoredFrom >= r.End() {
		return 0
	}
	return losses.RestoredAt
}

// runsRemovedUntil returns the latest end of a job's runs that may match a query, and are neither in memory nor in the
// archive, or 0.
func (s *State) runsRemovedUntil(j *catalog.Job, q *catalog.RunQuery) (until model.Time) {
	if j.Stats == nil {
		return 0
	}
	if runsLeftUntil(j) >= max(q.From, 1) {
		lost, _ := s.lostUntil(j)
		for _, removed := range j.Stats.Removed {
			if removed.From < q.End() && removed.From <= lost && allows(q.States, removed.State) && allows(q.Triggers, removed.Trigger) {
				until = max(until, min(removed.Until, lost))
			}
		}
	}
	if s.losses().Unrecorded <= until {
		return until
	}
	return max(until, s.unrecordedUntil(j, q.Range))
}

// unrecordedUntil estimates the latest end of a job's runs in a range that were removed before that was recorded, or
// returns 0.
func (s *State) unrecordedUntil(j *catalog.Job, r model.Range) model.Time {
	upgraded := s.losses().Unrecorded
	if j.Stats == nil || upgraded == 0 || upgraded < r.From {
		return 0
	}
	return min(s.estimateRemovedUntil(j, min(upgraded, r.End())), upgraded)
}

// allows reports whether a filter is empty or includes a value.
func allows[T comparable](filter []T, value T) bool {
	return len(filter) == 0 || slices.Contains(filter, value)
}

// estimateRemovedUntil estimates the latest end of a job's runs whose removal was not recorded, or returns 0. It uses
// the history limits of the versions that were applied before the given time.
func (s *State) estimateRemovedUntil(j *catalog.Job, before model.Time) (until model.Time) {
	if j.Row == nil && j.Deleted.CreatedAt < before {
		return j.Deleted.DeletedAt
	}
	for v := range s.Versions(j.Key) {
		if v.CreatedAt >= before && createdAt(j) >= before {
			break
		}
		history := v.History()
		oldest := s.Now.Add(-history.KeepFor())
		switch {
		case v.DeletedAt != 0:
			until = max(until, v.DeletedAt)
		case j.Stats.Runs >= history.KeepRuns() || j.Stats.Bytes > model.MaxHistoryBytes/2:
			until = max(until, firstEnd(s.Runs(j.Key)))
		case createdAt(j) < oldest && j.Stats.Runs >= history.KeepNewest():
			until = max(until, oldest)
		}
	}
	return until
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

// firesRemovedUntil is like runsRemovedUntil for the rows of the ledger.
func (s *State) firesRemovedUntil(j *catalog.Job, q *catalog.FireQuery) model.Time {
	sums, matches := j.Sums(), false
	if sums == nil {
		return 0
	}
	_, lost := s.lostUntil(j)
	sums.Count(q.From, q.End(), func(class model.Class, _ int) {
		matches = matches || class != model.ClassHealed && (q.Class == nil || q.Class(class))
	})
	if matches && sums.From <= lost {
		return min(sums.Until, lost)
	}
	return min(totalsRemovedUntil(sums), lost)
}

// totalsRemovedUntil returns the time up to which some daily totals may have been removed, or 0. sums may be nil.
func totalsRemovedUntil(sums *model.Sums) model.Time {
	if sums == nil || sums.From.Add(model.KeptSumDays*model.Day) > sums.Until {
		return 0
	}
	return sums.From - 1
}

// unscheduled lists the triggers of the runs that have no row in the ledger.
var unscheduled = slices.DeleteFunc(model.Triggers(), func(trigger string) bool { return trigger == model.TriggerSchedule })

// itemsRemovedUntil returns the latest time of a job's removed rows and removed runs without a row in a range, or 0.
func (s *State) itemsRemovedUntil(j *catalog.Job, r model.Range) model.Time {
	return max(s.firesRemovedUntil(j, &catalog.FireQuery{Range: r}), s.runsRemovedUntil(j, &catalog.RunQuery{Range: r, Triggers: unscheduled}))
}
