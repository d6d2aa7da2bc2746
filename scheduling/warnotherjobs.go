package scheduling

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/cronspec"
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
				w.ofAwaitedHistory(spec, task, other)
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
func (w *warnings) ofAwaitedHistory(spec *model.JobSpec, task *model.Task, awaited *model.JobSpec) {
	from, to := longestLookback(spec, task)
	if from >= to {
		return
	}
	// The ledger has only the results of whole, scheduled runs.
	needsRun := task.Other.Task != "" || len(awaited.Schedules) == 0
	attribute, age, count := "outcomes", awaited.History.KeepOutcomesFor(), awaited.History.KeepFires()
	if needsRun {
		attribute, age, count = "age", awaited.History.KeepFor(), awaited.History.KeepRuns()
	}
	const problem = "job %s, task %q: it may fail, because the run that it waits for has left the history of job %s by then: set %s in that job's history block to at least %s"
	back := model.Duration(to - from)
	days := fmt.Sprintf(`"%dd"`, (back+historyMargin)/model.Day+1)
	tooOld, times := back+min(historyMargin, back/10) > age, countTimes(awaited, from, to)
	if tooOld || times >= count && !needsRun {
		w.addf(problem, spec.Key(), task.Name, awaited.Name, attribute, days)
	}
	if times >= count && needsRun {
		w.addf(problem, spec.Key(), task.Name, awaited.Name, "runs", strconv.Itoa(times+1))
	}
}

// countTimes returns how often a job is scheduled after from, up to and including to.
func countTimes(spec *model.JobSpec, from, to model.Time) (times int) {
	for i := range spec.Schedules {
		schedule := spec.Schedules[i]
		schedule.NotBefore = 0 // the history fills up later
		if compiled, err := cronspec.Compile(spec.Key(), &schedule); err == nil {
			_, n, _ := compiled.Between(from.Time(), to.Time(), 0) // only listing can fail
			times += n
		}
	}
	return times
}

// longestLookback returns the longest interval between the time that a task waits for and the run.time of its run. It
// samples a run in each of the next twelve months. The interval is empty if the awaited time does not depend on
// run.time, or depends on an output.
func longestLookback(spec *model.JobSpec, task *model.Task) (from, to model.Time) {
	name, _ := spec.Zone()
	zone, err := expr.Zone(name)
	if err != nil || !slices.Contains(task.ReferencesIn(task.Other.Time), model.RunTimeReference) {
		return 0, 0
	}
	run := &model.Run{Namespace: spec.Namespace, Job: spec.Name}
	run.Params, _ = spec.ResolveLoggedParams(nil)
	scope := expr.Scope{
		Run: run, Zone: zone, Params: spec.Params,
		Value: func(string) (string, error) { return "", errors.ErrUnsupported },
		Mask:  func(text string) string { return text },
	}
	for month := range 12 {
		run.CreatedAt = sampleTime(spec, time.Now().AddDate(0, month, 0))
		text, err := expr.NewEvaluator(task, scope).Text("time", task.Other.Time)
		if err != nil {
			return 0, 0
		}
		awaited, err := expr.ParseTime(text, zone)
		if err != nil || awaited.Unix() <= 0 {
			return 0, 0
		}
		if awaited.Before(run.CreatedAt.Time()) && run.CreatedAt-model.At(awaited) > to-from {
			from, to = model.At(awaited), run.CreatedAt
		}
	}
	return from, to
}

// sampleTime returns the first time of a job's first schedule after t, or t if there is none.
func sampleTime(spec *model.JobSpec, t time.Time) model.Time {
	if len(spec.Schedules) > 0 {
		if compiled, err := cronspec.Compile(spec.Key(), &spec.Schedules[0]); err == nil {
			if next, ok, _ := compiled.WithOffset(0).Next(t); ok {
				t = next
			}
		}
	}
	return model.At(t).WholeSeconds()
}
