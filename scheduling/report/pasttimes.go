package report

import (
	"cmp"
	"maps"
	"slices"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/catalog"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/archive"
)

// pastState is a state that includes the archived records for some past times, so that heal, backfill and "rota why"
// apply the same rule to the times that have left memory.
type pastState struct {
	state *State
	// memory is the state as Apply sees it.
	memory *State
	// truncated is set if the archive has more records than were read.
	truncated bool
	// knowsRestore caches for each job whether the archive has the runs that a restore has replaced.
	knowsRestore map[model.JobKey]bool
}

// requestTriggers are those of the runs whose results are recorded only in the requests for their times.
var requestTriggers = []string{model.TriggerHeal, model.TriggerBackfill, model.TriggerManual, model.TriggerDelayed}

// withPastTimes reads at most limit archived rows that match a query, and as many runs that may have done their work.
func (s *State) withPastTimes(q catalog.FireQuery, limit int) *pastState {
	p := &pastState{state: s, memory: cmp.Or(s.withoutRecords, s), knowsRestore: map[model.JobKey]bool{}}
	if s.archived() == nil {
		return p
	}
	rows := s.archived().Fires(s.archivedJobs(q.Jobs, q.From, firesLeftUntil), &q, 0, limit+1)
	p.truncated = len(rows) > limit
	affected := map[model.JobKey]bool{}
	var runs []*model.Run
	for _, f := range rows {
		if !affected[f.JobKey()] { // a run may have been retried after its row had left memory
			affected[f.JobKey()] = true
			runs = slices.AppendSeq(runs, s.Runs(f.JobKey()))
		}
	}
	forgetful := slices.DeleteFunc(s.archivedJobs(q.Jobs, q.From, requestsLeftUntil), func(key model.JobKey) bool {
		return s.Stats(key) == nil || s.Stats(key).BackfillsRemovedUntil == 0
	})
	runs = append(runs, p.readRuns(s.archived(), forgetful, model.Range{From: q.From}, requestTriggers, limit)...)
	if losses := s.losses(); losses.RestoredAt != 0 && losses.RestoredAt >= q.From {
		if j := s.namedJob(q.Jobs); j != nil { // a time without a record may have run after the backup too
			affected[j.Key] = true
		}
		for f := range s.Catalog().Fires(q) {
			affected[f.Row().JobKey()] = true
		}
		for b := range s.otherRequests(q.Jobs, q.Range) {
			affected[b.JobKey()] = true
		}
		runs = append(runs, p.readReplacedRuns(slices.Collect(maps.Keys(affected)), q.From, limit)...)
	}
	if len(rows)+len(runs) > 0 {
		p.state = s.withView(fsm.WithPastTimes(s.View, rows, runs))
	}
	return p
}

// WithPastTime returns a disposable view that includes the archived records for one time of a job.
func (s *State) WithPastTime(job model.JobKey, t model.Time) *fsm.View {
	const maxRecords = 10_000
	return s.withPastTimes(catalog.FireQuery{Jobs: selectorOf(job), Range: model.Range{From: t, To: t + 1}}, maxRecords).state.View
}

// WithReplacedRuns returns a disposable view in which the runs of a job that a restore has replaced count for their times, from
// the given time on. It also returns the number of those runs, of which it reads at most limit+1.
func (s *State) WithReplacedRuns(job model.JobKey, from model.Time, limit int) (*fsm.View, int) {
	if s.archived() == nil || s.losses().RestoredAt < max(from, 1) {
		return s.View, 0
	}
	runs := (&pastState{state: s}).readReplacedRuns([]model.JobKey{job}, from, limit)
	if len(runs) == 0 {
		return s.View, 0
	}
	return fsm.WithPastTimes(s.View, nil, runs), len(runs)
}

// ArchivedSince returns the newest archived runs of a job that have ended since a time, at most limit+1. It includes those of
// which a restore has brought back an earlier state.
func (s *State) ArchivedSince(job model.JobKey, from model.Time, limit int) []*model.Run {
	if s.archived() == nil {
		return nil
	}
	runs := new(pastState).readRuns(s.archived().WithReplaced(), []model.JobKey{job}, model.Range{From: from}, nil, limit)
	succeeded := map[string]bool{} // a restore can bring back a success, which is then archived again
	return slices.DeleteFunc(runs, func(r *model.Run) bool {
		isRepeated := succeeded[r.ID]
		succeeded[r.ID] = isRepeated || r.State == model.RunSucceeded
		return isRepeated || s.Run(r.ID) != nil && s.Run(r.ID).EndedAt >= r.EndedAt
	})
}

// readReplacedRuns is readRuns for the runs that have ended between a backup and its restore, and not before from.
func (p *pastState) readReplacedRuns(jobs []model.JobKey, from model.Time, limit int) []*model.Run {
	losses := p.state.losses()
	runs := p.readRuns(p.state.archived().WithReplaced(), jobs, model.Range{From: max(from, losses.RestoredFrom), To: losses.RestoredAt + 1}, nil, limit)
	return slices.DeleteFunc(runs, func(r *model.Run) bool { return r.Failure.Is(model.CauseRestored) }) // that is its state in the backup
}

func requestsLeftUntil(j *catalog.Job) model.Time {
	return cmp.Or(j.Stats, &model.JobStats{}).BackfillsRemovedUntil
}

// readRuns returns at most limit archived runs that have ended in a range. An empty list of triggers stands for all.
func (p *pastState) readRuns(reader *archive.Reader, jobs []model.JobKey, ended model.Range, triggers []string, limit int) (runs []*model.Run) {
	var entries []archive.Entry
	reader.ScanRuns(jobs, model.Range{}, ended, triggers, func(e *archive.Entry) bool {
		entries = append(entries, e.Clone())
		return len(entries) <= limit
	})
	p.truncated = p.truncated || len(entries) > limit
	for _, record := range reader.Load(entries, false) {
		if record.Run != nil {
			runs = append(runs, record.Run)
		}
	}
	return runs
}

// isArchived reports whether only the archive has the latest run of a time. request is from the extended state, or nil.
func (p *pastState) isArchived(request *model.Backfill) bool {
	return request != nil && request != p.memory.Backfill(request.JobKey(), request.Time)
}

// verdictFor returns [fsm.BackfillTime.Archived] for a time that is not done.
func (p *pastState) verdictFor(t undoneTime) *model.Fire {
	if !p.isArchived(t.request) && (t.row == nil || p.memory.Fire(t.job, t.row.ScheduledAt) != nil) {
		return nil
	}
	row := *cmp.Or(t.row, &model.Fire{})
	if latest := fsm.LatestRun(t.row, t.request); p.isArchived(t.request) {
		row = model.Fire{
			Namespace: t.job.Namespace, Job: t.job.Name, ScheduledAt: t.Time, Version: row.Version, Upstream: row.Upstream,
			Outcome: model.OutcomeRan, RunID: latest.RunID, Result: model.RunFailed, EndedAt: latest.EndedAt, NoWork: latest.NoWork,
		}
	}
	return &row
}

// whyUnknown explains why rota cannot tell whether a time has been done since its last record. It returns "" if it can.
// A restore hides the outcome of every earlier time that has no later run, whether the time had failed, or was skipped, queued,
// active or without a record in the backup. Only the archive of the cluster that went on after the backup can tell.
func (p *pastState) whyUnknown(t undoneTime) string {
	j := p.state.Catalog().Job(t.job)
	latest := fsm.LatestRun(t.row, t.request)
	restored := p.state.restoredAt(j, model.Range{From: t.Time})
	if restored != 0 && restored >= latest.EndedAt || t.row.MayHaveRun() && latest.RunID == "" {
		if _, cached := p.knowsRestore[t.job]; !cached {
			p.knowsRestore[t.job] = p.state.archiveHasReplacedRuns(selectorOf(t.job))
		}
		if !p.knowsRestore[t.job] {
			return p.state.text("it may have run between a backup and its restore, and the archive lacks that period")
		}
		if latest.RunID == "" && t.row.MayHaveRun() && t.row.Upstream == nil && j.Row.PausedAt <= t.Time && j.Row.SkippedByPause(t.Time) {
			return p.state.text("the job was paused in the backup, so the time may have been skipped on purpose")
		}
		// Memory may have an earlier state of the same run, which must not be resumed.
		if p.isArchived(t.request) && latest.EndedAt >= p.state.losses().RestoredFrom && latest.Result != model.RunSucceeded && !latest.NoWork {
			return p.state.text("a part of run %s may have succeeded, and only the archive has its result", latest.RunID)
		}
	}
	if t.Archived == nil || requestsLeftUntil(j) < t.Time {
		return ""
	}
	if lost, _ := p.state.lostUntil(j); lost >= t.Time {
		return p.state.text("it may have been made up, and the archive lacks runs up to %s", min(lost, p.state.Now).Seconds())
	}
	return ""
}

// noteMissingRows adds a note to the jobs for which rows that match a query are neither in memory nor in the archive.
func (p *pastState) noteMissingRows(plan pastTimesByJob, q catalog.FireQuery) {
	for j := range p.state.Catalog().Jobs(q.Jobs, model.JobKey{}) {
		if until := p.state.firesRemovedUntil(j, &q); j.Row != nil && until != 0 && until >= q.From {
			plan.of(j.Key).Note = p.state.text(`the history lacks outcomes up to %s, so earlier times may be missing: see "rota backfill --again"`, until.Seconds())
		}
	}
}

// DoneAfterBackup returns the run that has done the work of r's time although a restore has removed that from memory, or "".
func (s *State) DoneAfterBackup(r *model.Run) string {
	t := r.FireTime()
	if t == 0 || r.Side || s.losses().RestoredAt < t {
		return ""
	}
	p := s.withPastTimes(catalog.FireQuery{Jobs: selectorOf(r.JobKey()), Range: model.Range{From: t, To: t + 1}}, maxTimes)
	if b := p.state.Backfill(r.JobKey(), t); p.isArchived(b) && b.Result == model.RunSucceeded {
		return b.RunID
	}
	return ""
}
