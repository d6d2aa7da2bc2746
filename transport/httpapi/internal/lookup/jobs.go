package lookup

import (
	"cmp"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/catalog"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/fsm/query"
	"github.com/rota-scheduler/rota/scheduling/report"
	"github.com/rota-scheduler/rota/transport/api"
)

// JobOf gathers what there is to see of a job.
func JobOf(s *report.State, job *model.Job) api.Job {
	v, now, key := s.View, s.Now, job.Key()
	row := api.Job{Job: *job, Schedules: []string{}, Stats: v.Stats(key), Silence: v.SilenceOfJob(key, now)}
	if job.Paused {
		row.Pause, row.ResumesAt = new(v.CurrentPause(job)), query.ResumesAt(v, job)
	}
	for run := range v.Runs(key) {
		addRun(&row, run, now)
	}
	row.LastEnded = cmp.Or(failedRunOfGroup(v, row.Stats), row.LastEnded)
	if row.LastEnded != nil {
		row.FailureGroup = catalog.FailureGroup(row.LastEnded)
	}
	if version := v.Version(key, job.Version); version != nil {
		ShowSpec(&row, version.Spec())
		row.Next, _ = s.NextRun(job, version)
	}
	return row
}

// failedRunOfGroup returns the latest run in memory by which a group of a job is failing, or nil.
func failedRunOfGroup(v *fsm.View, stats *model.JobStats) (latest *model.Run) {
	for _, t := range stats.Troubles() {
		if run := v.Run(t.RunID); t.Group.ID != "" && run != nil && run.IsFailure() && (latest == nil || run.EndedAt > latest.EndedAt) {
			latest = run
		}
	}
	return latest
}

// addRun counts one of a job's runs in the job's row.
func addRun(row *api.Job, run *model.Run, now model.Time) {
	if run.Delayed() {
		if row.Delayed++; row.NextDelayed == nil || run.NotBefore < row.NextDelayed.NotBefore {
			row.NextDelayed = run
		}
		return
	}
	if row.LastRun == nil || catalog.CompareRuns(run, row.LastRun) < 0 {
		row.LastRun = run
	}
	if run.State == model.RunRunning {
		row.Running++
	}
	if run.Overdue(now) {
		row.Waiting++
	}
	outdated := run.State == model.RunSucceeded && row.Stats != nil && row.Stats.FailedFor != 0 && (run.Recency() < row.Stats.FailedFor || !run.DidRegularWork())
	if run.State.Ended() && !outdated && (row.LastEnded == nil || endedAfter(run, row.LastEnded)) {
		row.LastEnded = run
	}
}

// endedAfter reports whether run ended after older, which must have been created first. End times are not comparable
// if cluster time has gone back, so it also uses the order of the log. A premature run always counts as the earlier one.
func endedAfter(run, older *model.Run) bool {
	return run.EndedAt >= older.EndedAt || run.CreateIndex > older.ModifyIndex || older.Premature
}

// ShowSpec puts into a row what a person wants to see of a job's content at a glance.
func ShowSpec(row *api.Job, spec *model.JobSpec) {
	row.Description, row.Labels, row.After, row.Schedules = spec.Description, spec.Labels, spec.After, make([]string, len(spec.Schedules))
	for i := range spec.Schedules {
		row.Schedules[i] = spec.Schedules[i].Describe()
	}
	row.Triggers, row.AfterWhen = spec.TriggerNames(), spec.AfterWhen
}
