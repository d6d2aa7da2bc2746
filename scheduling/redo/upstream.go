package redo

import (
	"cmp"
	"maps"
	"math"
	"slices"

	"github.com/rota-scheduler/rota/fsm/model"
)

// A run that follows or waits for another job relies on that job's results, as a task relies on those of its ancestors. This
// file has the doubt about such results.

// followerRunOf returns a stand-in for a run that has left memory, with the fields that doubtUpstreams reads.
func followerRunOf(t Time, version *model.JobVersion) *model.Run {
	run := &model.Run{Namespace: t.Job.Namespace, Job: t.Job.Name, Version: version.Version, For: t.Due.Time, Jitter: t.Due.Jitter}
	if t.Row != nil && t.Row.Upstream != nil {
		run.FollowedAt, run.UpstreamAt, run.TimeOffset = t.Due.Time, t.Due.Time, t.Row.Upstream.TimeOffset
		run.CreatedAt = t.Row.DueAt()
	}
	return run
}

// doubtUpstreams adds a doubt if a job that a run has followed or waited for has since run for another time. Any make_up of the
// run's job answers it, and so does make_up = "keep" in the other job.
func (p *Planner) doubtUpstreams(plan *Plan, run *model.Run, version *model.JobVersion) {
	if p.View.LatestVersion(plan.Job).Spec().MakeUp != "" {
		return
	}
	for _, u := range p.upstreamsOf(run, version) {
		other := p.View.UpstreamVersion(run.Namespace, u.name)
		if other == nil || other.JobKey() == plan.Job || other.Spec().MakeUp == model.MakeUpKeep {
			continue
		}
		if source, isReplaced := p.resultsOf(other.JobKey(), run.RunTime(), u.since); isReplaced {
			plan.doubt(model.DoubtUpstream, p.text("job %s has run again since, and may have replaced the results that this job reads", u.name))
			p.planUpstreamRebuild(plan, source)
			return
		}
	}
}

// upstream is a job whose results a run relies on.
type upstream struct {
	// name is written as in the run's job.
	name string
	// since is when the run was allowed to proceed, or 0 if it never was.
	since model.Time
}

func (p *Planner) upstreamsOf(run *model.Run, version *model.JobVersion) (found []upstream) {
	if run.FollowedAt != 0 {
		due := run.CreatedAt
		if row := p.View.Fire(run.JobKey(), run.FollowedAt); row != nil {
			due = row.DueAt()
		}
		for _, name := range version.Spec().After {
			found = append(found, upstream{name, due})
		}
		if starter := p.View.Run(run.UpstreamRunID); starter != nil && len(found) == 0 { // a notify block has started the run
			found = append(found, upstream{starter.JobKey().NameIn(run.Namespace), due})
		}
	}
	for i := 0; version.Outline().UsesJobs && i < len(version.Spec().Tasks); i++ {
		t := &version.Spec().Tasks[i]
		if !t.AwaitsRun() {
			continue
		}
		u := upstream{name: t.Other.Job}
		if rt := p.View.Task(run.ID, t.Name); rt != nil && rt.State == model.TaskSucceeded {
			u.since = rt.EndedAt
		}
		found = append(found, u)
	}
	return found
}

// resultsOf returns the success of a job that a run relies on, and reports whether another run may have replaced its results.
// That success is the one for the given run.time, or else the last one before since. It is nil if memory has neither.
func (p *Planner) resultsOf(key model.JobKey, runTime, since model.Time) (source *model.Run, isReplaced bool) {
	runs := p.startedRuns(key)
	if len(runs) == 0 {
		return nil, false
	}
	activeUntil := func(r *model.Run) model.Time { return cmp.Or(r.EndedAt, math.MaxInt64) }
	latest := slices.MaxFunc(runs, func(a, b *model.Run) int { return cmp.Compare(activeUntil(a), activeUntil(b)) })
	for _, r := range runs {
		if !r.DidRegularWork() {
			continue
		}
		if r.RunTime() == runTime {
			source = r
			break
		}
		if r.EndedAt <= since && (source == nil || r.EndedAt > source.EndedAt) {
			source = r
		}
	}
	if source == nil {
		return nil, since != 0 && activeUntil(latest) > since
	}
	return source, latest.State != model.RunSucceeded || latest.RunTime() != source.RunTime() || !maps.Equal(latest.Params, source.Params)
}
