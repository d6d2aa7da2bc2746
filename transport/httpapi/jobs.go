package httpapi

import (
	"fmt"
	"iter"
	"math"
	"net/http"
	"strconv"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/transport/api"
)

// listJobs serves GET /v1/jobs.
func (a *API) listJobs(r *http.Request) (reader, error) {
	q := r.URL.Query()
	ns, err := namespaceFilter(q)
	if err != nil {
		return nil, err
	}
	p, err := pageOf(q, 2)
	if err != nil {
		return nil, err
	}
	return func(v views) (reply, error) {
		watchJobs(v.watch)
		watchRuns(v.watch, fsm.JobKey{})
		watchSchedules(v.watch)
		var rows []api.Job
		var newest uint64
		for job := range jobsIn(v.now, ns, p.after) {
			row := jobOf(v.now, job, a.cfg.Clock())
			newest = max(newest, jobNewest(&row))
			if rows = append(rows, row); len(rows) > p.size {
				break
			}
		}
		list := listOf(rows, p, v.index(), func(j *api.Job) []string { return []string{j.Namespace, j.Name} })
		return reply{body: list, newest: newest}, nil
	}, nil
}

// jobsIn yields the jobs of a namespace, or of all, behind the given key.
func jobsIn(v *fsm.View, ns string, after []string) iter.Seq[*fsm.Job] {
	var start fsm.JobKey
	switch {
	case len(after) == 2:
		start = fsm.JobKey{Namespace: after[0], Name: after[1]}
	case ns != everyNamespace:
		start = fsm.JobKey{Namespace: ns} // before every job of it
	}
	return func(yield func(*fsm.Job) bool) {
		for job := range v.Jobs(start) {
			if ns != everyNamespace && job.Namespace != ns {
				return
			}
			if !yield(job) {
				return
			}
		}
	}
}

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
			return reply{}, fmt.Errorf("job %s: %w", key, fsm.ErrNotFound)
		}
		row := jobOf(v.watch, job, a.cfg.Clock())
		for f := range v.watch.Followers(key) {
			row.FollowedBy = append(row.FollowedBy, f.Job)
		}
		n := uint64(version)
		if n == 0 {
			n = job.Version
		}
		kept := v.watch.Version(key, n)
		if kept == nil {
			return reply{}, fmt.Errorf("version %d of job %s: %w", n, key, fsm.ErrNotFound)
		}
		if n != job.Version {
			showOlder(&row, kept)
		}
		row.Spec = kept.Spec().Redacted()
		return reply{body: row, newest: jobNewest(&row)}, nil
	}, nil
}

// showOlder makes a row one of an older version of its job.
func showOlder(row *api.Job, version *fsm.JobVersion) {
	row.CurrentVersion = row.Version
	row.Version, row.UpdatedAt, row.Next = version.Version, version.CreatedAt, 0
	showSpec(row, version.Spec())
}

func jobNewest(j *api.Job) uint64 {
	newest := j.ModifyIndex
	for _, run := range []*fsm.Run{j.LastRun, j.LastEnded} {
		if run != nil {
			newest = max(newest, run.ModifyIndex)
		}
	}
	return newest
}

// jobOf gathers what there is to see of a job.
func jobOf(v *fsm.View, job *fsm.Job, now fsm.Time) api.Job {
	key := job.Key()
	row := api.Job{Job: *job, Schedules: []string{}, Stats: v.Stats(key)}
	for run := range v.Runs(key) {
		if row.LastRun == nil || compareRuns(run, row.LastRun) < 0 {
			row.LastRun = run
		}
		if run.State == fsm.RunRunning {
			row.Running++
		}
		wanted := !run.State.Ended() && !run.Cancelling && run.Version == job.Version
		if run.Trigger == fsm.TriggerSchedule && wanted && run.ScheduledAt > now {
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
	}
	return row
}

// sooner returns the earlier of two times, of which 0 is none.
func sooner(a, b fsm.Time) fsm.Time {
	if a == 0 || b != 0 && b < a {
		return b
	}
	return a
}

// showSpec puts into a row what a person wants to see of a job's content at a glance.
func showSpec(row *api.Job, spec *fsm.JobSpec) {
	row.Description, row.Labels, row.After, row.Schedules = spec.Description, spec.Labels, spec.After, make([]string, len(spec.Schedules))
	for i := range spec.Schedules {
		row.Schedules[i] = describe(&spec.Schedules[i])
	}
}

// describe puts a schedule into a few words: its expression and its zone.
func describe(s *fsm.Schedule) string {
	var text string
	switch {
	case s.Cron != "":
		text = s.Cron
	case s.Every != 0:
		text = "every " + s.Every.String()
	case len(s.At) == 1:
		text = "at " + s.At[0].String()
	default:
		text = "at " + strconv.Itoa(len(s.At)) + " instants"
	}
	if s.Timezone != "" {
		text += " " + s.Timezone
	}
	return text
}

// listFires serves GET /v1/jobs/{name}/fires, the newest first.
func (a *API) listFires(r *http.Request) (reader, error) {
	key, err := jobKeyOf(r)
	if err != nil {
		return nil, err
	}
	p, err := pageOf(r.URL.Query(), 1)
	if err != nil {
		return nil, err
	}
	before := int64(math.MaxInt64)
	if p.after != nil {
		if before, err = strconv.ParseInt(p.after[0], 10, 64); err != nil {
			return nil, badToken(r.URL.Query().Get("page_token"))
		}
	}
	return func(v views) (reply, error) {
		if v.watch.Job(key) == nil {
			return reply{}, fmt.Errorf("job %s: %w", key, fsm.ErrNotFound)
		}
		newest := first[fsm.Fire]{n: p.size + 1, compare: func(a, b fsm.Fire) int {
			return compareDown(a.ScheduledAt, b.ScheduledAt)
		}}
		for fire := range v.watch.Fires(key) {
			if int64(fire.ScheduledAt) < before {
				newest.add(*fire)
			}
		}
		return reply{body: listOf(newest.sorted(), p, v.index(), func(f *fsm.Fire) []string {
			return []string{strconv.FormatInt(int64(f.ScheduledAt), 10)}
		})}, nil
	}, nil
}
