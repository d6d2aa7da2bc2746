package lint

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm/model"
)

// checkLastSuccess finds the incremental loads whose last success advances although they have not loaded the data.
func (c *taskCheck) checkLastSuccess() {
	references := c.task.References()
	i := slices.IndexFunc(references, model.IsSuccessReference)
	if i < 0 {
		return
	}
	if runsOnEachNode(c.task) {
		c.reportf("shards", "all nodes share %s, so a node that was on standby or joins later misses data: read run.task_last_success "+
			"in a job that this task calls for each node, with params = { host = node.name }", references[i])
	}
	consumer := c.consumer()
	if consumer != nil && slices.Contains(references, model.TaskLastSuccessReference) {
		c.reportf("", "run.task_last_success advances even if task %q then fails to process this task's results: "+
			"use run.last_success, or move both tasks to another job and pass the value to it in params", consumer.Name)
	}
	if slices.Contains(references, model.LastSuccessReference) {
		c.checkSuccessOfJob(consumer)
	}
}

// checkSuccessOfJob checks a task that reads run.last_success. If the task has a consumer, run.task_last_success would lose
// data in another way.
func (c *taskCheck) checkSuccessOfJob(consumer *model.Task) {
	advice := "use run.task_last_success"
	if consumer != nil {
		advice = fmt.Sprintf("move this task and task %q to another job, and pass run.task_last_success to it in params", consumer.Name)
	}
	const loss = ", so the next run misses data: %s"
	if skipping := c.skippingTask(); skipping == c.task {
		c.reportf("when", "run.last_success advances even if the condition skips this task"+loss, advice)
	} else if skipping != nil {
		c.reportf("depends_on", "run.last_success advances even if this task is skipped together with task %q"+loss, skipping.Name, advice)
	}
	if param := cmp.Or(c.paramOfRange(), c.job.paramOfSchedules()); param != "" {
		c.reportf("", "run.last_success also advances after a run with another value of param %q"+loss, param, advice)
	}
}

// runsOnEachNode reports whether a task has work of its own on each node, which no other node does in its place.
func runsOnEachNode(t *model.Task) bool { return t.Shards.ForEachNode() && !t.Shards.Divides() }

// skippingTask returns a task whose condition or exit code can skip the checked task, or nil. It ignores the causes that
// [model.JobSpec.Warnings] reports: the task's own exit code, and an output in its own condition.
func (c *taskCheck) skippingTask() *model.Task {
	isOutput := func(name string) bool { return strings.HasPrefix(name, "tasks.") }
	if skipsByExitCode(c.task) || slices.ContainsFunc(c.task.ReferencesIn(c.task.When), isOutput) {
		return nil
	}
	return c.job.skippedWith()[c.task.Name]
}

// skippedWith maps each task that can be skipped to the task whose exit code or condition causes that, which may be the
// task itself. varies reports whether the condition of a task counts.
func skippedWith(spec *model.JobSpec, varies func(*model.Task) bool) map[string]*model.Task {
	causes := map[string]*model.Task{}
	for _, t := range model.InOrder(spec) {
		switch {
		case skipsByExitCode(t) || varies(t):
			causes[t.Name] = t
		case followsSkip(t):
			for _, name := range t.DependsOn {
				causes[t.Name] = cmp.Or(causes[t.Name], causes[name])
			}
		}
	}
	return causes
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
func paramOfSchedules(spec *model.JobSpec) string {
	selecting := SelectingParam(spec)
	for i := 1; i < len(spec.Schedules); i++ {
		if param := selecting(spec.Schedules[0].Params, spec.Schedules[i].Params); param != "" {
			return param
		}
	}
	return ""
}

// SelectingParam returns a function that finds a param with which two runs of a job, given the params a and b, probably load
// different data. Its result is "" if there is none. A param that an expression combines with run.last_success does not count,
// because it selects a mode such as a full load.
func SelectingParam(spec *model.JobSpec) func(a, b map[string]string) string {
	selecting := slices.Clone(spec.Params)
	for i := range spec.Tasks {
		for _, e := range spec.Tasks[i].Exprs {
			selecting = slices.DeleteFunc(selecting, func(p model.Param) bool { return combines(e, p.Name) })
		}
	}
	return func(a, b map[string]string) string {
		for i := range selecting {
			if p := &selecting[i]; valueOf(p, a) != valueOf(p, b) {
				return p.Name
			}
		}
		return ""
	}
}

func valueOf(p *model.Param, given map[string]string) string {
	if value, ok := given[p.Name]; ok || p.Default == nil {
		return value
	}
	return *p.Default
}
