package fsm

import (
	"github.com/rota-scheduler/rota/fsm/internal/rowkey"
	"github.com/rota-scheduler/rota/fsm/model"
)

// This file implements the repeat trigger. A job that has it, and is neither paused nor in shadow mode, always has an
// active run or exactly one delayed run of that trigger. Every change that can break this rule ends with syncRepeat,
// which derives the delayed run from the current state. There is no chain of runs that could be interrupted.

// NextRepeat returns the delayed run of a job's repeat trigger, or nil.
func (v *View) NextRepeat(key model.JobKey) *model.Run {
	return First(scan[model.Run](v, tableRuns, byRepeat, rowkey.Job(key)))
}

func isNextRepeat(r *model.Run) bool { return r.Delayed() && r.Trigger == model.TriggerRepeat }

// syncRepeat creates, replaces or removes the delayed run of a job's repeat trigger. A replacement keeps the ID, which is
// safe because a delayed run has no shards.
func syncRepeat(c *change, key model.JobKey, at model.Time) {
	job := c.Job(key)
	if job == nil || !c.supports(model.FeatureRepeat) {
		return
	}
	version, old := c.Version(key, job.Version), c.NextRepeat(key)
	delay := version.Outline().Repeat
	if delay == 0 || job.Idle() || job.Deleting || c.hasActiveRuns(key) {
		if old != nil {
			c.deleteRun(old.ID)
		}
		return
	}
	due := at
	if stats := c.Stats(key); stats != nil && stats.LastEndedAt != 0 {
		due = max(at, min(stats.LastEndedAt, at).Add(delay))
	}
	id := followRunID(key, c.index, model.TriggerRepeat, at)
	for c.Run(id) != nil { // one entry can end several runs
		id = followRunID(key, c.index, id, at)
	}
	if old != nil {
		id = old.ID
		c.deleteRun(id)
	}
	run := c.newRun(job, version.Spec(), model.Origin{Trigger: model.TriggerRepeat, UpstreamAt: due}, id, at)
	run.NotBefore, run.WakeAt = due, due
	createRun(c, run, version.Spec(), model.AttemptRef{})
}

// syncAllRepeats is syncRepeat for a change that affects every job.
func syncAllRepeats(c *change, at model.Time) {
	if !c.supports(model.FeatureRepeat) {
		return
	}
	for version := range scan[model.JobVersion](&c.View, tableVersions, byRepeat, nil) {
		if job := c.Job(version.JobKey()); job != nil && job.Version == version.Version {
			syncRepeat(c, job.Key(), at)
		}
	}
}
