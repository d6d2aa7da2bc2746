package httpapi

import (
	"fmt"
	"math"
	"net/http"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/catalog"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// getJob serves GET /v1/jobs/{name}.
func (a *API) getJob(r *http.Request) (reader, error) {
	key, err := jobKeyOf(r)
	if err != nil {
		return nil, err
	}
	version, err := numberOf(r.URL.Query(), "version", 0, math.MaxInt64)
	if err != nil {
		return nil, err
	}
	return func(v views) (reply, error) {
		job := v.watch.Job(key)
		v.watch.Stats(key)
		watchRuns(v.watch, key)
		for range v.watch.Cursors(key) {
			break
		}
		if job == nil {
			return reply{}, fmt.Errorf("job %s: %w", key, model.ErrNotFound)
		}
		row := a.jobOf(v.watch, job, a.cfg.Clock())
		for f := range v.watch.Followers(key) {
			row.FollowedBy = append(row.FollowedBy, f.Job)
		}
		n := uint64(version)
		if n == 0 {
			n = job.Version
		}
		kept := v.watch.Version(key, n)
		if kept == nil {
			return reply{}, fmt.Errorf("version %d of job %s: %w", n, key, model.ErrNotFound)
		}
		if n != job.Version {
			showOlder(&row, kept)
		}
		row.Spec = kept.Spec().Redacted()
		return reply{body: row, newest: jobNewest(&row)}, nil
	}, nil
}

// showOlder makes a row one of an older version of its job.
func showOlder(row *api.Job, version *model.JobVersion) {
	row.CurrentVersion = row.Version
	row.Version, row.UpdatedAt, row.Next = version.Version, version.CreatedAt, 0
	showSpec(row, version.Spec())
}

func jobNewest(j *api.Job) uint64 {
	newest := j.ModifyIndex
	for _, run := range []*model.Run{j.LastRun, j.LastEnded} {
		if run != nil {
			newest = max(newest, run.ModifyIndex)
		}
	}
	return newest
}

// jobOf gathers what there is to see of a job.
func (a *API) jobOf(v *fsm.View, job *model.Job, now model.Time) api.Job {
	key := job.Key()
	row := api.Job{Job: *job, Schedules: []string{}, Stats: v.Stats(key)}
	for run := range v.Runs(key) {
		if row.LastRun == nil || catalog.CompareRuns(run, row.LastRun) < 0 {
			row.LastRun = run
		}
		if run.State == model.RunRunning {
			row.Running++
		}
		if run.Overdue(now) {
			row.Waiting++
		}
		wanted := !run.State.Ended() && !run.Cancelling && run.Version == job.Version
		if run.Trigger == model.TriggerSchedule && wanted && run.ScheduledAt > now {
			row.Next = sooner(row.Next, run.ScheduledAt) // decided and placed ahead of its time
		}
		if run.State.Ended() && (row.LastEnded == nil || run.EndedAt >= row.LastEnded.EndedAt) {
			row.LastEnded = run
		}
	}
	for cursor := range v.Cursors(key) {
		row.Next = sooner(row.Next, cursor.Next)
	}
	if version := v.Version(key, job.Version); version != nil {
		showSpec(&row, version.Spec())
		if next, ok := a.state(v).NextOnAllowedDay(version.Spec()); ok {
			row.Next = next
		}
	}
	return row
}

// sooner returns the earlier of two times, of which 0 is none.
func sooner(a, b model.Time) model.Time {
	if a == 0 || b != 0 && b < a {
		return b
	}
	return a
}

// showSpec puts into a row what a person wants to see of a job's content at a glance.
func showSpec(row *api.Job, spec *model.JobSpec) {
	row.Description, row.Labels, row.After, row.Schedules = spec.Description, spec.Labels, spec.After, make([]string, len(spec.Schedules))
	for i := range spec.Schedules {
		row.Schedules[i] = spec.Schedules[i].Describe()
	}
	row.Triggers, row.AfterWhen = spec.TriggerNames(), spec.AfterWhen
}
