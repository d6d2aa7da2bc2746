package lint

import (
	"cmp"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm/model"
)

// maxTracedTasks is the size of the largest job whose graph is searched for each incremental load.
const maxTracedTasks = 1000

// checkLastSuccess finds the incremental loads whose last success advances although they have not loaded the data.
func (c *taskCheck) checkLastSuccess() {
	references := c.task.References()
	if slices.Contains(references, model.TaskLastSuccessReference) {
		if consumer := c.consumerOfFiles(); consumer != nil {
			c.reportf("", "run.task_last_success advances when this task succeeds, even if task %q then fails to process its files: "+
				"do both steps in one task, or move them to another job and pass the value to it in params", consumer.Name)
		}
	}
	if !slices.Contains(references, model.LastSuccessReference) {
		return
	}
	const advice = ", so the next run misses data: use run.task_last_success"
	if skipping := c.skippingTask(); skipping == c.task {
		c.reportf("when", "run.last_success advances even if the condition skips this task"+advice)
	} else if skipping != nil {
		c.reportf("depends_on", "run.last_success advances even if this task is skipped together with task %q"+advice, skipping.Name)
	}
	if param := cmp.Or(c.paramOfRange(), c.paramOfSchedules()); param != "" {
		c.reportf("", "run.last_success also advances after a run with another value of param %q"+advice, param)
	}
}

// skippingTask returns a task whose condition or exit code can skip the checked task, or nil. It ignores the causes that
// [model.JobSpec.Warnings] reports: the task's own exit code, and an output in its own condition.
func (c *taskCheck) skippingTask() *model.Task {
	isOutput := func(name string) bool { return strings.HasPrefix(name, "tasks.") }
	if skipsByExitCode(c.task) || slices.ContainsFunc(c.task.ReferencesIn(c.task.When), isOutput) {
		return nil
	}
	if skipsByCondition(c.task) {
		return c.task
	}
	if len(c.task.DependsOn) == 0 || len(c.spec.Tasks) > maxTracedTasks {
		return nil
	}
	tasks := model.NewGraph(c.spec).Tasks
	for queue := []*model.Task{c.task}; len(queue) > 0; queue = queue[1:] {
		if !followsSkip(queue[0]) {
			continue
		}
		for _, name := range queue[0].DependsOn {
			ancestor := tasks[name]
			if ancestor == nil { // it has been visited
				continue
			}
			if skipsByExitCode(ancestor) || skipsByCondition(ancestor) {
				return ancestor
			}
			delete(tasks, name)
			queue = append(queue, ancestor)
		}
	}
	return nil
}

// followsSkip reports whether one skipped dependency is enough to skip a task.
func followsSkip(t *model.Task) bool {
	return t.BlockedBy(model.TaskSkipped) || t.Condition() == model.RunIfNoneFailed && len(t.DependsOn) == 1
}

func skipsByExitCode(t *model.Task) bool { return t.ExitCodes != nil && len(t.ExitCodes.Skip) > 0 }

// skipsByCondition reports whether a task's condition varies between runs. A condition on the last success itself does not
// count, because it is meant to choose between the first load and later ones.
func skipsByCondition(t *model.Task) bool {
	references := t.ReferencesIn(t.When)
	return len(references) > 0 && !slices.Contains(references, model.LastSuccessReference)
}

// paramOfRange returns a param with which a run can choose the range that the task loads, or "".
func (c *taskCheck) paramOfRange() string {
	for i := range c.spec.Params {
		p := &c.spec.Params[i]
		if len(p.OneOf) > 0 || p.Type == model.ParamBool || p.Type == model.ParamNumber {
			continue
		}
		replacesTime := func(e model.Expr) bool {
			return slices.Contains(e.Copies, "params."+p.Name) && slices.ContainsFunc(e.Reads, model.IsTimeReference) || combines(e, p.Name)
		}
		// A script may read these from its environment.
		if p.Name == "since" || p.Name == "until" || slices.ContainsFunc(c.task.Exprs, replacesTime) {
			return p.Name
		}
	}
	return ""
}

// combines reports whether an expression reads both run.last_success and a param.
func combines(e model.Expr, param string) bool {
	return slices.Contains(e.Reads, model.LastSuccessReference) && slices.Contains(e.Reads, "params."+param)
}

// paramOfSchedules returns a param with which the job's schedules select different data, or "".
func (c *taskCheck) paramOfSchedules() string {
	for i := 1; i < len(c.spec.Schedules); i++ {
		if param := SelectingParam(c.spec, c.spec.Schedules[0].Params, c.spec.Schedules[i].Params); param != "" {
			return param
		}
	}
	return ""
}

// SelectingParam returns a param with which two runs of a job, given the params a and b, probably load different data, or
// "". A param that an expression combines with run.last_success does not count, because it selects a mode such as a full load.
func SelectingParam(spec *model.JobSpec, a, b map[string]string) string {
	for i := range spec.Params {
		p := &spec.Params[i]
		valueIn := func(given map[string]string) string {
			if value, ok := given[p.Name]; ok || p.Default == nil {
				return value
			}
			return *p.Default
		}
		selectsMode := func(t model.Task) bool {
			return slices.ContainsFunc(t.Exprs, func(e model.Expr) bool { return combines(e, p.Name) })
		}
		if valueIn(a) != valueIn(b) && !slices.ContainsFunc(spec.Tasks, selectsMode) {
			return p.Name
		}
	}
	return ""
}

// consumerOfFiles returns a task that directly follows the checked task in the run's workspace, or nil.
func (c *taskCheck) consumerOfFiles() *model.Task {
	if !c.spec.UsesWorkspace(c.task) || strings.HasSuffix(c.task.Name, model.ListSuffix) || len(c.spec.Tasks) > maxTracedTasks {
		return nil
	}
	for i := range c.spec.Tasks {
		t := &c.spec.Tasks[i]
		if slices.Contains(t.DependsOn, c.task.Name) && t.StopsAtFailure() && c.spec.UsesWorkspace(t) {
			return t
		}
	}
	return nil
}
