package jobs

import (
	"cmp"
	"fmt"
	"math"
	"net/http"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/report"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/auth"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/decode"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/lookup"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/pipeline"
)

// GetJob serves GET /v1/jobs/{name}.
func (a *API) GetJob(r *http.Request) (pipeline.Reader, error) {
	key, badKey := decode.JobKeyOf(r)
	version, badVersion := decode.NumberOf(r.URL.Query(), "version", 0, math.MaxInt64)
	usedBy, badFlag := decode.FlagOf(r.URL.Query(), "used_by")
	language, badLanguage := languageOf(r.URL.Query())
	return func(v pipeline.Views) (pipeline.Reply, error) {
		job := v.Watch.Job(key)
		v.Watch.Stats(key)
		lookup.WatchRuns(v.Watch, key)
		lookup.Watch(v.Watch.Cursors(key))
		if job == nil {
			return pipeline.Reply{}, model.Reason("no_job").Errorf("job %s: %w", key, model.ErrNotFound)
		}
		row := lookup.JobOf(a.Lookup.State(v.Watch), job)
		for f := range v.Watch.Followers(key) {
			if v.Watch.UpstreamJob(f.Namespace, f.Upstream) != nil {
				row.FollowedBy = append(row.FollowedBy, f.JobKey().NameIn(key.Namespace))
			}
		}
		if usedBy {
			for user := range v.Now.Users(key.Namespace, key.Name) {
				if user != key {
					row.UsedBy = append(row.UsedBy, user.Name)
				}
			}
		}
		n := cmp.Or(uint64(version), job.Version)
		kept := v.Watch.Version(key, n)
		if kept == nil {
			return pipeline.Reply{}, fmt.Errorf("version %d of job %s: %w", n, key, model.ErrNotFound)
		}
		if n != job.Version {
			showOlder(&row, kept)
		}
		row.Spec, row.Timezone = kept.ExplicitSpec().Redacted(), v.Now.ZoneOfJob(kept)
		if language != "" {
			row.ScheduleWords = report.ScheduleWords(row.Spec, language)
		}
		if d := v.Now.Defaults(key.Namespace); d != nil {
			row.InheritsNotify = len(d.WithoutInherited(kept.Spec()).Notify) < len(row.Spec.Notify)
		}
		return pipeline.Reply{Body: shownTo(r, row), Newest: jobNewest(&row)}, nil
	}, cmp.Or(badKey, badVersion, badFlag, badLanguage)
}

// shownTo returns a job as the caller of a request may see it. A runner gets the definition, but nothing about other jobs or
// about the runs of other people.
func shownTo(r *http.Request, row api.Job) api.Job {
	if !auth.CallerOf(r).IsRunner() {
		return row
	}
	return api.Job{
		Job: row.Job, Deleted: row.Deleted, Description: row.Description, Labels: row.Labels, Schedules: row.Schedules, ScheduleWords: row.ScheduleWords,
		Timezone: row.Timezone, Triggers: row.Triggers, Next: row.Next, Running: row.Running, Waiting: row.Waiting, Spec: row.Spec, CurrentVersion: row.CurrentVersion,
	}
}

// showOlder makes a row one of an older version of its job.
func showOlder(row *api.Job, version *model.JobVersion) {
	row.CurrentVersion = row.Version
	row.Version, row.UpdatedAt, row.Next = version.Version, version.CreatedAt, 0
	lookup.ShowSpec(row, version.Spec())
}

func jobNewest(j *api.Job) uint64 {
	newest := j.ModifyIndex
	for _, run := range []*model.Run{j.LastRun, j.LastEnded, j.NextDelayed} {
		if run != nil {
			newest = max(newest, run.ModifyIndex)
		}
	}
	return newest
}
