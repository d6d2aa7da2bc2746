package scheduling

import (
	"cmp"
	"errors"
	"slices"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/expr"
)

const (
	// maxLookbackTime bounds the time for which one apply evaluates the awaited times of its tasks.
	maxLookbackTime = time.Second
	// historyMargin allows for a change of the clocks, and for a wait that begins late.
	historyMargin = model.Duration(2 * time.Hour)
)

// ofOtherJobs warns of tasks that call or await a job and would not get the date or the run that their author expects.
func (w *warnings) ofOtherJobs(v *fsm.View, jobs []model.PutJob) {
	after, deadline := stateAfter(v, jobs), time.Now().Add(maxLookbackTime)
	for i := range jobs {
		spec := &jobs[i].Spec
		for j := range spec.Tasks {
			task := &spec.Tasks[j]
			if task.Other == nil {
				continue
			}
			switch other := after.spec(model.JobKey{Namespace: spec.Namespace, Name: task.Other.Job}); {
			case other == nil:
			case task.DriverName() == model.DriverJob:
				w.ofCalledZone(spec, task, other)
			case time.Now().Before(deadline):
				w.ofAwaitedHistory(&jobs[i], task, other)
			}
		}
	}
}

// ofCalledZone warns if a called job formats run.time in UTC only because it names no zone, and its caller has another.
func (w *warnings) ofCalledZone(caller *model.JobSpec, task *model.Task, called *model.JobSpec) {
	zone, _ := caller.Zone()
	if own, ok := called.Zone(); !ok || own != "" || cmp.Or(zone, "UTC") == "UTC" {
		return
	}
	if slices.ContainsFunc(called.Tasks, func(t model.Task) bool { return slices.Contains(t.References(), model.RunTimeReference) }) {
		w.addf("job %s, task %q: the called job %s reads run.time in UTC, so its dates can differ from those in %s: set its timezone",
			caller.Key(), task.Name, called.Name, zone)
	}
}

// ofAwaitedHistory warns if a task of the wait driver looks further back than the awaited job keeps its history.
func (w *warnings) ofAwaitedHistory(job *model.PutJob, task *model.Task, awaited *model.JobSpec) {
	attribute, kept := "outcomes", awaited.History.KeepOutcomesFor()
	if task.Other.Task != "" || len(awaited.Schedules) == 0 { // the ledger has only the results of whole, scheduled runs
		attribute, kept = "age", awaited.History.KeepFor()
	}
	if back := lookback(job, task); back > 0 && back+min(historyMargin, back/10) > kept {
		w.addf("job %s, task %q: it waits for a run from %s earlier, but job %s keeps its history for %s, so the task would fail: raise %s in that job's history block",
			job.Spec.Key(), task.Name, back, awaited.Name, kept, attribute)
	}
}

// lookback returns how long before the job's next run the time lies that a task waits for. It returns 0 if that depends
// on more than run.time and the defaults of params.
func lookback(job *model.PutJob, task *model.Task) model.Duration {
	name, _ := job.Spec.Zone()
	zone, err := expr.Zone(name)
	if err != nil || task.Other.Time == "" {
		return 0
	}
	run := &model.Run{Namespace: job.Spec.Namespace, Job: job.Spec.Name, CreatedAt: cmp.Or(cmp.Or(job.Next...), model.At(time.Now()))}
	run.Params, _ = job.Spec.ResolveLoggedParams(nil)
	scope := expr.Scope{
		Run: run, Zone: zone, Params: job.Spec.Params,
		Value: func(string) (string, error) { return "", errors.ErrUnsupported },
		Mask:  func(text string) string { return text },
	}
	text, err := expr.NewEvaluator(task, scope).Text("time", task.Other.Time)
	if err != nil {
		return 0
	}
	awaited, err := expr.ParseTime(text, zone)
	if err != nil {
		return 0
	}
	return model.Duration(run.RunTime().Time().Sub(awaited).Round(time.Second))
}
