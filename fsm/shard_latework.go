package fsm

import (
	"slices"

	"github.com/rota-scheduler/rota/fsm/model"
)

// maxLateVisits bounds how many tasks one command may visit to correct ended tasks, each of which can affect its whole
// graph. Further late results are refused as stale, and their node sends them again.
const maxLateVisits = 2000

type taskKey struct{ run, task string }

// lateWork is what the late results of one command share, so that the command's cost stays linear in its input.
type lateWork struct {
	// started caches the results of startedDescendant.
	started map[taskKey]string
	// admitted holds the tasks that the command may correct, and visits the sizes of their graphs together.
	admitted map[taskKey]bool
	visits   int
	// corrected lists the runs whose ended shards have been corrected.
	corrected []string
}

// admitLateResult reports whether the command still has room for the late result of a shard.
func (c *change) admitLateResult(s *model.Shard) bool {
	key := taskKey{s.RunID, s.Task}
	if !s.State.Ended() || c.late.admitted[key] {
		return true
	}
	size := c.Run(s.RunID).TasksTotal
	if c.late.visits > 0 && c.late.visits+size > maxLateVisits {
		return false
	}
	if c.late.admitted == nil {
		c.late.admitted = map[taskKey]bool{}
	}
	c.late.admitted[key] = true
	c.late.visits += size
	return true
}

// noteCorrected records that a run may name a cause of failure that no longer holds.
func (c *change) noteCorrected(run string) {
	if !slices.Contains(c.late.corrected, run) {
		c.late.corrected = append(c.late.corrected, run)
	}
}

// finishLateResults gives each corrected run that has still not succeeded its remaining cause of failure.
func finishLateResults(c *change) {
	for _, id := range c.late.corrected {
		if old := c.Run(id); old != nil && (old.State == model.RunFailed || old.State == model.RunCancelled) {
			run := *old
			explainFailure(c, &run)
			c.putRun(&run)
			keepResult(c, &run)
		}
	}
	c.late = lateWork{}
}

// startedDescendant returns a task that depends on the given one, directly or not, and that may have started; "" if
// there is none. No command that calls it arms an attempt, so a result of "" stays true until the command ends.
func (c *change) startedDescendant(run *model.Run, task string) string {
	key := taskKey{run.ID, task}
	found, known := c.late.started[key]
	if known {
		return found
	}
	for _, t := range c.dependentsOf(run, task) {
		if found = t.Name; c.mayHaveStarted(run, t.Name) {
			break
		}
		if found = c.startedDescendant(run, t.Name); found != "" {
			break
		}
	}
	if c.late.started == nil {
		c.late.started = map[taskKey]string{}
	}
	c.late.started[key] = found
	return found
}

// mayHaveStarted reports whether a node holds a current shard of a task, or one of them may have run.
func (v *View) mayHaveStarted(run *model.Run, task string) bool {
	made := v.Task(run.ID, task).Made
	if made == 0 {
		return false
	}
	for s := range v.ShardsOfTask(run.ID, task) {
		if s.Index < made && (s.Maybe || s.State.Held()) {
			return true
		}
	}
	return false
}
