package fsm

import (
	"slices"

	"github.com/rota-scheduler/rota/fsm/model"
)

// noteUse adds what an attempt has used to the counts of its job, if its task is placed by that.
func noteUse(c *change, run *model.Run, task string, used *model.Use) {
	if used == nil || !c.supports(model.FeatureResourceUsage) {
		return
	}
	spec, t := c.Spec(run), c.taskOf(run, task)
	if t == nil || !spec.ByLoad(t) {
		return
	}
	stats := c.statsFor(run.JobKey())
	use := used.Bounded()
	before, known := stats.UseOf(task)
	if known {
		use = before.Blend(use)
	}
	stats.Use = slices.DeleteFunc(slices.Clone(stats.Use), func(u model.TaskUse) bool {
		return u.Task == task || !known && spec.Task(u.Task) == nil // a new name may be that of a renamed task
	})
	stats.Use = append(stats.Use, model.TaskUse{Task: task, Use: use})
	c.putStats(stats)
}
