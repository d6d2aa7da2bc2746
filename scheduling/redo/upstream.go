package redo

import (
	"slices"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

// A run that follows or waits for another job relies on that job's results, as a task relies on those of its ancestors. This
// file has the doubt about such results.

// followerRunOf returns a stand-in for the run of a time that has none in memory, with the fields that doubtUpstreams reads.
func followerRunOf(t Time, version *model.JobVersion) *model.Run {
	run := &model.Run{Namespace: t.Job.Namespace, Job: t.Job.Name, Version: version.Version, For: t.Due.Time, Jitter: t.Due.Jitter}
	if t.Row != nil && t.Row.Upstream != nil {
		run.FollowedAt, run.UpstreamAt, run.TimeOffset = t.Due.Time, t.Due.Time, t.Row.Upstream.TimeOffset
		run.CreatedAt = t.Row.DueAt()
	}
	return run
}

// doubtUpstreams adds a doubt if a job that a run has followed or waited for has since run for another time. rebuilt is as
// in [Retry].
func (p *Planner) doubtUpstreams(plan *Plan, run *model.Run, version *model.JobVersion, rebuilt bool) {
	if p.doubtMarkedUpstreams(plan, run, version) {
		return
	}
	for _, u := range p.upstreamsOf(run, version) {
		source := p.successOf(u.key, run.RunTime(), u.since)
		if p.isReplaced(u, source) && (!rebuilt || source == nil || !p.isRebuilt(source)) {
			plan.doubt(model.DoubtUpstream, p.text("job %s has run again since, and may have replaced the results that this job reads", u.key.NameIn(run.Namespace)))
			p.planUpstreamRebuild(plan, source)
			return
		}
	}
}

// doubtMarkedUpstreams adds a doubt if a job that a run follows or waits for was only marked as done for its time. It reports
// whether it has.
func (p *Planner) doubtMarkedUpstreams(plan *Plan, run *model.Run, version *model.JobVersion) bool {
	for _, u := range p.upstreamsOf(run, version) {
		if p.markedTimes(u.key)[run.RunTime()] {
			plan.doubt(model.DoubtUpstream, p.text("job %s was only marked as done, so the results that this job reads may be those of another time", u.key.NameIn(run.Namespace)))
			plan.rebuild = nil
			return true
		}
	}
	return false
}

// markedTimes returns the values of run.time for which the latest success of a job is a mark.
func (p *Planner) markedTimes(key model.JobKey) map[model.Time]bool {
	if p.marked == nil {
		p.marked = map[model.JobKey]map[model.Time]bool{}
	}
	if p.marked[key] == nil {
		p.marked[key] = map[model.Time]bool{}
		for run := range p.View.Whole().Runs(key) {
			if run.ReachesFollowers() {
				p.marked[key][run.RunTime()] = run.MarksDone()
			}
		}
	}
	return p.marked[key]
}

// upstream is a job whose results a run relies on.
type upstream struct {
	key model.JobKey
	// since is when the run was allowed to proceed, or 0 if it never was.
	since model.Time
}

// upstreamsOf returns the jobs that a run follows or waits for. It leaves out those about which nothing is asked: all of them if
// the run's job has any make_up, and those that have make_up = "keep".
func (p *Planner) upstreamsOf(run *model.Run, version *model.JobVersion) (found []upstream) {
	if p.View.LatestVersion(run.JobKey()).Spec().MakeUp != "" {
		return nil
	}
	add := func(name string, since model.Time) {
		if other := p.View.UpstreamVersion(run.Namespace, name); other != nil && other.JobKey() != run.JobKey() && other.Spec().MakeUp != model.MakeUpKeep {
			found = append(found, upstream{other.JobKey(), since})
		}
	}
	if run.FollowedAt != 0 {
		due := run.CreatedAt
		if row := p.View.Fire(run.JobKey(), run.FollowedAt); row != nil {
			due = row.DueAt()
		}
		for _, name := range version.Spec().After {
			add(name, due)
		}
		if starter := p.View.Run(run.UpstreamRunID); starter != nil && len(version.Spec().After) == 0 { // a notify block has started the run
			add(starter.JobKey().NameIn(run.Namespace), due)
		}
	}
	for i := 0; version.Outline().UsesJobs && i < len(version.Spec().Tasks); i++ {
		t := &version.Spec().Tasks[i]
		if !t.AwaitsRun() {
			continue
		}
		var since model.Time
		if rt := p.View.Task(run.ID, t.Name); rt != nil && rt.State == model.TaskSucceeded {
			since = rt.EndedAt
		}
		add(t.Other.Job, since)
	}
	return found
}

// successOf returns the success of all tasks of a job for a run.time, or else the last one before since. It returns nil if
// memory has neither.
func (p *Planner) successOf(key model.JobKey, runTime, since model.Time) (source *model.Run) {
	for _, r := range p.startedRuns(key) {
		switch {
		case !r.DidRegularWork() || r.Part != nil:
		case r.RunTime() == runTime:
			return r
		case r.EndedAt <= since && (source == nil || r.EndedAt > source.EndedAt):
			source = r
		}
	}
	return source
}

// isReplaced reports whether another run may have replaced the results of an upstream job's success, which may be nil. A
// successful repetition of some of its tasks does not.
func (p *Planner) isReplaced(u upstream, source *model.Run) bool {
	if source != nil && p.isAboutToReplace(source) {
		return true
	}
	return slices.ContainsFunc(p.startedRuns(u.key), func(other *model.Run) bool {
		if source == nil {
			return u.since != 0 && (!other.State.Ended() || other.EndedAt > u.since)
		}
		isLater := !other.State.Ended() || other.EndedAt > source.EndedAt
		return isLater && (other.State != model.RunSucceeded || !doSameWork(other, source))
	})
}

// isAboutToReplace reports whether a run for another past time may start before the results of a run have been read.
func (p *Planner) isAboutToReplace(source *model.Run) bool {
	v := p.View.Whole()
	for run := range v.ActiveRuns(source.JobKey()) {
		if run.MakesUp() && !run.MarksDone() && !doSameWork(run, source) {
			return true
		}
	}
	// A queued time waits for the readers of earlier times, but not for those of later ones.
	b := fsm.First(v.QueuedBackfills(source.JobKey()))
	return b != nil && !b.MarksDone() && b.Time < source.Recency() && !v.Job(source.JobKey()).Idle()
}

// isRebuilt reports whether a side run has written the results of a run again, and no other run has been active since.
func (p *Planner) isRebuilt(source *model.Run) bool {
	side := p.rebuildOf(source)
	return side != nil && !p.isReplaced(upstream{key: source.JobKey()}, side)
}
