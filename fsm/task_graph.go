package fsm

import (
	"cmp"

	"github.com/rota-scheduler/rota/fsm/model"
)

// smallGraph is up to how many tasks an index costs more than going through them.
const smallGraph = 16

// maxGraphTasks bounds the tasks that are indexed at a time.
const maxGraphTasks = 200_000

// graphs remembers the index of each version of a large job that has come up
// lately. Only Apply's goroutine uses it, and nothing that Apply decides depends
// on what it holds.
type graphs struct {
	of    map[*model.JobVersion]*model.Graph
	tasks int
	// approvals has the approvals before each task of the version approvalsFor.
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

// taskOf returns a task of an active run as the job describes it.
func (c *change) taskOf(run *model.Run, name string) *model.Task {
	return c.Version(run.JobKey(), run.Version).Task(name)
}

// dependentsOf lists what depends on a task, in the order of the file.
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

// releaseReady releases every task that waits for no other, which may end some
// at once.
func releaseReady(c *change, run *model.Run, at model.Time) {
	releaseIf(c, run, func(task string) bool { return isReleasable(c.Task(run.ID, task)) }, at)
}

func isReleasable(rt *model.RunTask) bool { return rt.State == model.TaskWaiting && rt.Unmet <= 0 }

// releaseIf releases the tasks for which ready returns true, in the order of the file.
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

// tasksEnded carries the ends of tasks to what depends on them, and ends the run
// with its last task. It works through a queue: graphs may be deep.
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

// settle records in the task dep that its dependency t has ended. It returns the task if that has ended it.
//
// Even a task that can no longer run waits for all its dependencies. The end of a task thus implies the end of all its
// ancestors, and its state does not depend on the order in which they ended.
func settle(c *change, run *model.Run, dep *model.Task, t *model.RunTask, at model.Time) *model.RunTask {
	rt := *c.Task(run.ID, dep.Name)
	if rt.State != model.TaskWaiting {
		return nil
	}
	// A task of a timed-out run may have ended in time. The graph then continues until a task would have to start.
	late := run.TimedOut && c.supports(model.FeatureLateReports) && t.State != model.TaskCancelled
	if run.Cancelling && !late {
		return endUnreleased(c, &rt, model.TaskCancelled, "", at)
	}
	if c.supports(model.FeatureAncestorsFirst) {
		rt.Unmet = max(rt.Unmet-1, 0) // an update of the run settles all ended tasks again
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

// endStopped ends a task of a timed-out run whose dependencies have ended. It is cancelled only if it would have run.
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
