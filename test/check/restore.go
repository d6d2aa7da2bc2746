package check

import (
	"fmt"
	"slices"
)

// Restore describes the restore of a backup into the cluster that it was taken from.
type Restore struct {
	// Index is the log index of the state that was replaced. A process with a greater fence began after the restore.
	Index uint64
	// CatchUp is true if the restore was asked to run the times that were due since the backup.
	CatchUp bool
	// Forgotten are the processes that began before the restore, and that the backup does not know.
	Forgotten []Process
}

// withForgotten returns all processes in the order of their starts, including those that a restore has forgotten.
func (c *checker) withForgotten() []Process {
	if c.Restore == nil {
		return c.Processes
	}
	all := slices.Concat(c.Processes, c.Restore.Forgotten)
	slices.SortStableFunc(all, func(a, b Process) int { return a.Begin.Compare(b.Begin) })
	return all
}

// restored checks the jobs and processes after a restore against what the restore has discarded.
func (c *checker) restored() {
	if c.Restore == nil {
		return
	}
	for _, job := range c.Jobs {
		applied := func(a Call) bool { return a.Op == Apply && a.Fate != NotDone && a.Job == job.Key && a.Mark == job.Mark }
		if !slices.ContainsFunc(c.Calls, applied) {
			c.add(NotRestored, fireKey{job: job.Key}, fmt.Sprintf("it is %q", job.Mark))
		}
	}
	for _, old := range c.Restore.Forgotten {
		for _, p := range c.shards[shardOf(old)] {
			if p.Begin.After(old.Begin) && p.Fence <= old.Fence {
				c.addOf(FenceBack, fmt.Sprintf("%s has %d after the restore, and had %d", shardOf(p), p.Fence, old.Fence), old, p)
			}
		}
		if c.Restore.CatchUp {
			continue
		}
		for _, p := range c.begun[keyOf(old)] {
			if p.Fence > c.Restore.Index && c.runs[p.Run].Retries == 0 {
				c.addOf(StartedTwice, "before and after the restore", old, p)
			}
		}
	}
}
