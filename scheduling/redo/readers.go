package redo

import (
	"cmp"
	"slices"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

// The readers of a job are the jobs that follow it or wait for it. A heal runs one time right after the other, which would
// replace the results of each before its readers have used them. This file makes the heal wait for those readers.

// readersOf returns the other jobs that follow or use a job.
func (p *Planner) readersOf(key model.JobKey) (readers []model.JobKey) {
	v := p.View.Whole()
	for f := range v.Followers(key) {
		readers = append(readers, f.JobKey())
	}
	readers = slices.AppendSeq(readers, v.Users(key.Namespace, key.Name))
	return slices.DeleteFunc(readers, func(reader model.JobKey) bool { return reader == key })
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

// WhyQueuedTimeWaits explains that a queued time must wait until a reader has used the job's current results. It returns "" if
// the time may start. A job of another namespace cannot hold up a heal.
func (p *Planner) WhyQueuedTimeWaits(b *model.Backfill) string {
	key := b.JobKey()
	if !b.IsRepair() || b.MarksDone() || p.View.LatestVersion(key).Spec().MakeUp == model.MakeUpKeep {
		return ""
	}
	for _, reader := range p.readersOf(key) {
		if reader.Namespace == key.Namespace && p.isReading(reader, key) {
			return p.text(`job %s may still need the results of the previous run: the queue continues when it has finished, or if you set make_up = "keep"`, reader.Name)
		}
	}
	return ""
}

// isReading reports whether a reader has work for the current results of a job that will end by itself. Work that waits for a person
// or for another run does not count, and neither does work that is queued behind it, because the heal may be what it waits for.
func (p *Planner) isReading(reader, key model.JobKey) bool {
	spec := p.View.LatestVersion(reader).Spec()
	waits := func(link model.Link) bool {
		return link.To == key && (link.Kind == model.LinkWait || link.Kind == model.LinkAfter)
	}
	head, active := fsm.TimeToPlan(p.View, reader), slices.Collect(p.View.ActiveRuns(reader))
	if head == nil && len(active) == 0 || !slices.ContainsFunc(spec.Links(), waits) || len(p.startedRuns(key)) == 0 {
		return false
	}
	current := slices.MaxFunc(p.startedRuns(key), func(a, b *model.Run) int { return cmp.Compare(a.EndedAt, b.EndedAt) })
	isDue, isStuck := head != nil && head.Time.Add(-head.Jitter) == current.WorkTime(), false
	for _, run := range active {
		switch {
		case run.Held || run.Delayed() || run.NotBefore > p.Now:
		case p.waitsForOthers(run, current):
			isStuck = true
		case run.State == model.RunRunning:
			return true
		default:
			isDue = true
		}
	}
	return isDue && !isStuck
}

// waitsForOthers reports whether a run waits for an approval, or for another run than the given one.
func (p *Planner) waitsForOthers(run, other *model.Run) bool {
	for rt := range p.View.Tasks(run.ID) {
		s := p.View.Shard(run.ID, rt.Name, 0)
		if s == nil || rt.State.Ended() {
			continue
		}
		if w := s.Wait; w.Is(model.WaitApproval) || w.Is(model.WaitRun) && w.Evaluated && (w.Job != other.Job || w.Time != other.RunTime()) {
			return true
		}
	}
	return false
}
