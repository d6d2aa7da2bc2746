package fsm

import (
	"slices"

	"github.com/rota-scheduler/rota/fsm/model"
)

// usageList is a job's list of task usage that the current command has copied, and may therefore change in place. A
// copy for each report would make the ends of a run's tasks cost the square of their number.
type usageList struct {
	tasks []model.TaskUse
	// version is the version of the job that has all these tasks, or 0 if none is known to.
	version uint64
}

// noteUse records what an attempt has used in the statistics of its job, if its task is placed by load.
func noteUse(c *change, run *model.Run, task string, used *model.Use) {
	if used == nil || !c.supports(model.FeatureResourceUsage) {
		return
	}
	if t := c.taskOf(run, task); t == nil || !c.Spec(run).ByLoad(t) {
		return
	}
	stats := c.statsFor(run.JobKey())
	list, use := c.usageOf(stats), used.Bounded()
	if i := slices.IndexFunc(list.tasks, func(u model.TaskUse) bool { return u.Task == task }); i >= 0 {
		use = list.tasks[i].Blend(use)
		list.tasks = slices.Delete(list.tasks, i, i+1)
	} else if list.version != run.Version { // a new name may be that of a renamed task
		version := c.Version(run.JobKey(), run.Version)
		list.tasks = slices.DeleteFunc(list.tasks, func(u model.TaskUse) bool { return version.Task(u.Task) == nil })
		list.version = run.Version
	}
	list.tasks = append(list.tasks, model.TaskUse{Task: task, Use: use})
	stats.Use = list.tasks
	c.putStats(stats)
}

// usageOf returns the command's own copy of a job's usage list.
func (c *change) usageOf(stats *model.JobStats) *usageList {
	list := c.usage[stats.JobKey()]
	if list == nil {
		if c.usage == nil {
			c.usage = map[model.JobKey]*usageList{}
		}
		list = &usageList{tasks: slices.Clone(stats.Use)}
		c.usage[stats.JobKey()] = list
	}
	return list
}
