package fsm

import (
	"cmp"

	"github.com/rota-scheduler/rota/fsm/model"
)

// smallGraph is the largest number of tasks for which a dependency graph is rebuilt on each use instead of being cached.
const smallGraph = 16

// maxGraphTasks limits the total number of tasks in the cached graphs. The cache is emptied when it would exceed this.
const maxGraphTasks = 200_000

// graphs caches the dependency graphs of large job versions. Only Apply's goroutine uses it. The cache is not
// replicated, so its contents must never affect the result of a command.
type graphs struct {
	of map[*model.JobVersion]*model.Graph
	// tasks is the total number of tasks in the cached graphs.
	tasks int
	// approvals caches, for each task of the job version approvalsFor, the approval tasks that precede that task.
	approvals    *model.Endings
	approvalsFor *model.JobVersion
}

func (g *graphs) approvalsOf(v *model.JobVersion) *model.Endings {
	if g.approvalsFor != v {
		var names []string
		spec := v.Spec()
		for i := range spec.Tasks {
			if spec.Tasks[i].IsApproval() {
				names = append(names, spec.Tasks[i].Name)
			}
		}
		g.approvals, g.approvalsFor = model.NewEndings(spec, names), v
	}
	return g.approvals
}

func (g *graphs) get(v *model.JobVersion) *model.Graph {
	if found := g.of[v]; found != nil {
		return found
	}
	spec := v.Spec()
	if g.of == nil || g.tasks+len(spec.Tasks) > maxGraphTasks {
		g.of, g.tasks = map[*model.JobVersion]*model.Graph{}, 0
	}
	made := model.NewGraph(spec)
	g.of[v] = made
	g.tasks += len(spec.Tasks)
	return made
}

// taskOf returns the definition of the named task in the job version that an active run uses.
func (c *change) taskOf(run *model.Run, name string) *model.Task {
	return c.Version(run.JobKey(), run.Version).Task(name)
}

// dependentsOf returns the tasks that depend directly on the named task, in the order of the job file.
func (c *change) dependentsOf(run *model.Run, task string) []*model.Task {
	v := c.Version(run.JobKey(), run.Version)
	spec := v.Spec()
	switch {
	case len(spec.Tasks) == 1:
		return nil
	case len(spec.Tasks) <= smallGraph:
		return model.NewGraph(spec).Dependents[task]
	}
	return c.graphs.get(v).Dependents[task]
}

// releaseReady releases every waiting task of a run whose dependencies have all ended. Releasing a task creates its
// shards, which the leader can then place. A task that has nothing to run ends immediately.
func releaseReady(c *change, run *model.Run, at model.Time) {
	releaseIf(c, run, func(task string) bool { return isReleasable(c.Task(run.ID, task)) }, at)
}

func isReleasable(rt *model.RunTask) bool { return rt.State == model.TaskWaiting && rt.Unmet <= 0 }

// releaseIf creates the shards of each task for which the function ready returns true, in the order of the job file. If
// the command runs out of budget, a later entry handles the remaining tasks.
func releaseIf(c *change, run *model.Run, ready func(task string) bool, at model.Time) {
	spec := c.Spec(run)
	var ended []*model.RunTask
	for i := range spec.Tasks {
		t := &spec.Tasks[i]
		if !ready(t.Name) {
			continue
		}
		if c.yieldID(backlogRun, run.ID) {
			break
		}
		if done := releaseTask(c, run, t, at); done != nil {
			ended = append(ended, done)
		}
	}
	tasksEnded(c, run, ended, at)
}

// tasksEnded updates the tasks that depend on the ended tasks in queue. Those dependents may end in turn. When all
// tasks of the run have ended, the run ends. A queue is used instead of recursion because a graph can be very deep.
func tasksEnded(c *change, run *model.Run, queue []*model.RunTask, at model.Time) {
	if len(queue) == 0 {
		return
	}
	r := *run
	for len(queue) > 0 {
		t := queue[0]
		queue = queue[1:]
		r.TasksDone++
		if t.State.Failed() {
			r.TasksFailed++
		}
		endRenewal(c, &r, t)
		for _, dep := range c.dependentsOf(&r, t.Name) {
			if ended := settle(c, &r, dep, t, at); ended != nil {
				queue = append(queue, ended)
			}
		}
	}
	c.putRun(&r)
	if r.TasksDone == r.TasksTotal {
		endRun(c, &r, at)
	}
}

// settle updates the waiting task dep after t, one of its dependencies, has ended. If all its dependencies have now
// ended, dep is released. settle returns the row of dep if dep itself has ended, and nil otherwise.
//
// A task waits for all its dependencies, even if it is already certain not to run. Its final state therefore does not
// depend on the order in which the dependencies end, and the task never ends before one of its ancestors.
func settle(c *change, run *model.Run, dep *model.Task, t *model.RunTask, at model.Time) *model.RunTask {
	rt := *c.Task(run.ID, dep.Name)
	if rt.State != model.TaskWaiting {
		return nil
	}
	// Task t may have finished in time, and the leader may have timed the run out only because the report was late. So
	// do not cancel dep yet: the run can still end normally if no other task has to start.
	late := run.TimedOut && c.supports(model.FeatureLateReports) && t.State != model.TaskCancelled
	if run.Cancelling && !late {
		return endUnreleased(c, &rt, model.TaskCancelled, "", at)
	}
	if c.supports(model.FeatureAncestorsFirst) {
		// Do not go below zero. Updating a run to a new job version can count an ended dependency a second time.
		rt.Unmet = max(rt.Unmet-1, 0)
	} else if state, reason := settleEagerly(&rt, dep, t); state != "" {
		return endUnreleased(c, &rt, state, reason, at)
	}
	c.putTask(&rt)
	if rt.Unmet > 0 {
		return nil
	}
	if run.Cancelling {
		return endStopped(c, run, dep, rt, at)
	}
	if c.yieldID(backlogRun, run.ID) {
		return nil
	}
	return releaseTask(c, run, dep, at)
}

// endStopped ends a task of a timed-out run, after the task's dependencies have ended. The task is cancelled, unless
// its run_if rule would have kept it from running anyway. In that case the rule determines its state.
func endStopped(c *change, run *model.Run, t *model.Task, rt model.RunTask, at model.Time) *model.RunTask {
	state, reason := applyRunIf(c, run, t, &rt)
	return endUnreleased(c, &rt, cmp.Or(state, model.TaskCancelled), reason, at)
}

// endUnreleased gives a final state to a task that does not run, and returns the task.
func endUnreleased(c *change, rt *model.RunTask, state model.TaskState, reason string, at model.Time) *model.RunTask {
	rt.State, rt.Reason, rt.EndedAt = state, reason, at
	c.putTask(rt)
	return rt
}
