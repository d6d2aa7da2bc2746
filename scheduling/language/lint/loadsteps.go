package lint

import (
	"fmt"
	"slices"

	"github.com/rota-scheduler/rota/fsm/model"
)

// consumersOf maps each task to the tasks that process its results: its list of items, its output, or its files in the
// run's workspace. A task that runs only after a failure does not count.
func consumersOf(spec *model.JobSpec) map[string][]*model.Task {
	graph, consumers := model.NewGraph(spec), map[string][]*model.Task{}
	for i := range spec.Tasks {
		t := &spec.Tasks[i]
		if t.RunIf == model.RunIfAnyFailed {
			continue
		}
		if t.Shards != nil && t.Shards.ItemsFrom != "" {
			consumers[t.Shards.ItemsFrom] = append(consumers[t.Shards.ItemsFrom], t)
		}
		for _, reference := range t.References() {
			if name, ok := model.TaskReference(reference); ok {
				consumers[name] = append(consumers[name], t)
			}
		}
		for _, name := range t.DependsOn {
			if t.StopsAtFailure() && spec.UsesWorkspace(t) && spec.UsesWorkspace(graph.Tasks[name]) {
				consumers[name] = append(consumers[name], t)
			}
		}
	}
	return consumers
}

// consumer returns a task that processes the results of the checked task, and whose failure does not hold back the
// checked task's run.task_last_success. It returns nil if there is none.
func (c *taskCheck) consumer() *model.Task {
	consumers := c.job.consumers()
	for _, t := range consumers[c.task.Name] {
		// The task that items_command adds has the last success of its owner.
		ownsList := t.Shards != nil && t.Shards.ItemsFrom == c.task.Name && t.Name+model.ListSuffix == c.task.Name
		if !ownsList {
			return t
		}
		if later := consumers[t.Name]; len(later) > 0 {
			return later[0]
		}
	}
	return nil
}

// WhyLoadMayBeSkipped returns how a called job can succeed without having loaded its data, or "". passed names the params
// in which it gets a last success, and varying those that may differ between calls.
func WhyLoadMayBeSkipped(spec *model.JobSpec, passed, varying []string) string {
	varies := func(reference string) bool {
		param, isParam := model.ParamReference(reference)
		return !isParam || slices.Contains(varying, param)
	}
	causes := skippedWith(spec, func(t *model.Task) bool {
		// A condition on the last success itself chooses between the first load and later ones.
		references := t.ReferencesIn(t.When)
		return slices.ContainsFunc(references, varies) && !readsParam(references, passed)
	})
	for _, t := range stepsOfLoad(spec, passed) {
		switch cause := causes[t.Name]; {
		case cause == t:
			return fmt.Sprintf("its task %q is skipped", t.Name)
		case cause != nil:
			return fmt.Sprintf("its task %q is skipped together with task %q", t.Name, cause.Name)
		}
	}
	return ""
}

// stepsOfLoad returns the tasks that refer to one of the given params, and their direct and indirect consumers. If no task
// refers to them, any task may read them from its environment.
func stepsOfLoad(spec *model.JobSpec, params []string) []*model.Task {
	var all, steps []*model.Task
	found := map[*model.Task]bool{}
	for i := range spec.Tasks {
		t := &spec.Tasks[i]
		if t.RunIf == model.RunIfAnyFailed {
			continue
		}
		all = append(all, t)
		if readsParam(t.References(), params) {
			steps, found[t] = append(steps, t), true
		}
	}
	if len(steps) == 0 {
		return all
	}
	consumers := consumersOf(spec)
	for i := 0; i < len(steps); i++ {
		for _, t := range consumers[steps[i].Name] {
			if !found[t] {
				steps, found[t] = append(steps, t), true
			}
		}
	}
	return steps
}

func readsParam(references, params []string) bool {
	return slices.ContainsFunc(references, func(name string) bool {
		param, ok := model.ParamReference(name)
		return ok && slices.Contains(params, param)
	})
}
