package redo

import (
	"cmp"
	"slices"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

// The readers of a job are the jobs that follow it or wait for it. A heal runs one time right after the other, which would
// replace the results of each before its readers have used them. This file makes the heal wait for those readers.
//
// A time waits only for work that does not depend on it, which is normally the work of earlier times. That prevents deadlocks.

// maxReaders bounds the jobs whose work a heal waits for.
const maxReaders = 1000

// readersOf returns the other jobs that follow a job, wait for it, or are started by its notify blocks.
func (p *Planner) readersOf(key model.JobKey) []model.JobKey {
	if readers, known := p.readers[key]; known {
		return readers
	}
	v := p.View.Whole()
	var readers []model.JobKey
	for f := range v.Followers(key) {
		readers = append(readers, f.JobKey())
	}
	for user := range v.Users(key.Namespace, key.Name) {
		if slices.Contains(p.linked(user, model.LinkWait), key) {
			readers = append(readers, user)
		}
	}
	readers = slices.DeleteFunc(append(readers, p.linked(key, model.LinkNotify)...), func(reader model.JobKey) bool { return reader == key })
	if p.readers == nil {
		p.readers = map[model.JobKey][]model.JobKey{}
	}
	p.readers[key] = readers
	return readers
}

// linked returns the jobs to which a job has a link of the given kind, unless they are deleted.
func (p *Planner) linked(key model.JobKey, kind model.LinkKind) (others []model.JobKey) {
	v := p.View.Whole()
	for _, link := range v.LatestVersion(key).Spec().Links() {
		if job := v.Job(link.To); link.Kind == kind && job != nil && !job.Deleting {
			others = append(others, link.To)
		}
	}
	return others
}

// hasWaitingReader reports whether a reader of a job has any work that is active or has yet to start.
func (p *Planner) hasWaitingReader(key model.JobKey) bool {
	v := p.View.Whole()
	for f := range v.Followers(key) {
		if f.RunID != "" || len(f.Days) > 0 {
			return true
		}
	}
	return slices.ContainsFunc(p.readersOf(key), func(reader model.JobKey) bool {
		return fsm.First(v.ActiveRuns(reader)) != nil || fsm.First(v.QueuedBackfills(reader)) != nil
	})
}

// WhyQueuedTimeWaits explains that a queued time must wait until other jobs have used the current results. It returns "" if the
// time may start.
func (p *Planner) WhyQueuedTimeWaits(b *model.Backfill) string {
	if !b.IsRepair() || b.MarksDone() {
		return ""
	}
	key := b.JobKey()
	jobs, writer := p.downstreamOf(key)
	if writer == "" || len(p.startedRuns(key)) == 0 {
		return ""
	}
	previous := slices.MaxFunc(p.startedRuns(key), func(a, b *model.Run) int { return cmp.Compare(a.EndedAt, b.EndedAt) })
	earlier := model.Range{From: previous.WorkTime(), To: b.Time.Add(-b.Jitter)}
	if slices.ContainsFunc(jobs, func(job model.JobKey) bool { return p.waitsAhead(job, earlier.To) }) {
		return ""
	}
	for _, job := range jobs {
		if p.hasWorkFor(job, earlier) || slices.Contains(p.readersOf(key), job) && p.isAtWorkSince(job, b.RequestedAt) {
			return p.text(`job %s must first finish with the current results; if no run replaces the results of another, set make_up = "keep" in job %s`, job.Name, writer)
		}
	}
	return ""
}

// downstreamOf returns the direct and indirect readers of a job, and the jobs whose successes those followers need too. A job of
// another namespace cannot hold up a heal, so it is left out. writer names a job that has a reader and may replace its own results,
// or is "" if there is none.
func (p *Planner) downstreamOf(key model.JobKey) (jobs []model.JobKey, writer string) {
	var partners []model.JobKey
	seen := map[model.JobKey]bool{key: true}
	for queue := []model.JobKey{key}; len(queue) > 0 && len(jobs) < maxReaders; queue = queue[1:] {
		for _, reader := range p.readersOf(queue[0]) {
			if reader.Namespace != key.Namespace {
				continue
			}
			if p.View.LatestVersion(queue[0]).Spec().MakeUp != model.MakeUpKeep {
				writer = cmp.Or(writer, queue[0].Name)
			}
			if !seen[reader] {
				seen[reader], jobs, queue = true, append(jobs, reader), append(queue, reader)
				partners = append(partners, p.linked(reader, model.LinkAfter)...)
			}
		}
	}
	for _, partner := range partners {
		if !seen[partner] && partner.Namespace == key.Namespace {
			seen[partner], jobs = true, append(jobs, partner)
		}
	}
	return jobs, writer
}

// hasWorkFor reports whether a job has active or queued work for a time in the range. Paused work does not count.
func (p *Planner) hasWorkFor(key model.JobKey, times model.Range) bool {
	for run := range p.View.ActiveRuns(key) {
		if !run.Held && !run.Delayed() && times.Has(run.WorkTime()) {
			return true
		}
	}
	if p.View.Job(key).Idle() || p.View.BackfillsBlocked(key) != "" {
		return false
	}
	for _, name := range p.View.LatestVersion(key).Spec().After {
		// The follower may start as soon as the leader has given this success its day.
		if slices.ContainsFunc(p.View.Follow(key, name).Days, func(s fsm.Success) bool { return s.Day == "" && times.Has(s.For) }) {
			return true
		}
	}
	for b := range p.View.QueuedBackfills(key) {
		if t := b.Time.Add(-b.Jitter); t >= times.From {
			return t < times.To
		}
	}
	return false
}

// isAtWorkSince reports whether a job has a running run that was created before the given time and has no active wait. Such a run
// may be reading the current results, and it ends without help from the heal.
func (p *Planner) isAtWorkSince(key model.JobKey, at model.Time) bool {
	for run := range p.View.ActiveRuns(key) {
		if run.CreatedAt < at && run.State == model.RunRunning && len(p.waitsOf(run)) == 0 {
			return true
		}
	}
	return false
}

// waitsAhead reports whether a job's work for a time before t depends on a run for t or later: it waits for that run, or is queued
// behind a run that does. That breaks the order of times, so t must not wait.
func (p *Planner) waitsAhead(key model.JobKey, t model.Time) bool {
	isAhead := func(w *model.Wait) bool { return w.Is(model.WaitRun) && w.Time >= t.WholeSeconds() }
	for run := range p.View.ActiveRuns(key) {
		if !slices.ContainsFunc(p.waitsOf(run), isAhead) {
			continue
		}
		if run.WorkTime() < t || run.OverlapPolicy().Exclusive && p.hasWorkFor(key, model.Range{To: t}) {
			return true
		}
	}
	return false
}

// waitsOf returns the active waits of a run and of the runs that it has called.
func (p *Planner) waitsOf(run *model.Run) (waits []*model.Wait) {
	for rt := range p.View.Tasks(run.ID) {
		switch s := p.View.Shard(run.ID, rt.Name, 0); {
		case s == nil || s.Wait == nil || rt.State.Ended():
		case s.Wait.HasChild() && p.View.RunActive(s.Wait.RunID):
			waits = append(append(waits, s.Wait), p.waitsOf(p.View.Run(s.Wait.RunID))...)
		default:
			waits = append(waits, s.Wait)
		}
	}
	return waits
}
