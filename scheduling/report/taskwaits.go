package report

import (
	"cmp"
	"fmt"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// TaskWaits explains the tasks of one run that are in the state waiting.
type TaskWaits struct {
	view    *fsm.View
	run     *model.Run
	renewed *model.Endings
}

// NewTaskWaits takes a run and the spec of its version.
func NewTaskWaits(v *fsm.View, r *model.Run, spec *model.JobSpec) TaskWaits {
	return TaskWaits{view: v, run: r, renewed: model.NewEndings(spec, r.Renewed)}
}

// Reason describes what a task waits for.
func (w TaskWaits) Reason(task *model.Task) string {
	_, reason := w.describe(task, true)
	return reason
}

// describe also returns the value of ReadyTask.WaitsFor. withNoun puts "task" or "tasks" before the dependencies.
func (w TaskWaits) describe(task *model.Task, withNoun bool) (kind, reason string) {
	unmet, blocker := w.dependencies(task)
	if len(unmet) > 0 {
		reason = "waiting for " + listTasks(unmet, withNoun)
		if blocker != nil {
			reason += fmt.Sprintf("; it will not run, because of task %s (%s)", blocker.Name, blocker.State)
		}
		return api.WaitsTask, reason
	}
	switch approval := w.approval(task); {
	case approval != "":
		return api.WaitsTask, "waiting for the approval " + approval + ", which is asked again after an update of the run"
	case w.run.Cancelling:
		return api.WaitsTask, "waiting for the run's other tasks to stop"
	}
	return api.WaitsRun, "waiting for the run to start"
}

func listTasks(names []string, withNoun bool) string {
	const named = 5
	list := model.Few(names, named)
	switch {
	case !withNoun:
		return list
	case len(names) == 1:
		return "task " + list
	}
	return "tasks " + list
}

// dependencies returns the dependencies that have not ended, and the first one whose result keeps the task from running.
func (w TaskWaits) dependencies(task *model.Task) (unmet []string, blocker *model.RunTask) {
	for _, name := range task.DependsOn {
		switch other := w.view.Task(w.run.ID, name); {
		case other == nil || !other.State.Ended():
			unmet = append(unmet, name)
		case task.BlockedBy(other.State):
			blocker = cmp.Or(blocker, other)
		}
	}
	return unmet, blocker
}

// approval returns an approval among the task's ancestors that awaits a new decision, or "".
func (w TaskWaits) approval(task *model.Task) string {
	for _, name := range w.run.Renewed {
		if !w.renewed.Before(task, name) {
			continue
		}
		if other := w.view.Task(w.run.ID, name); other != nil && !other.State.Ended() {
			return name
		}
	}
	return ""
}
