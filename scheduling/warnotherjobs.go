package scheduling

import (
	"cmp"
	"errors"
	"fmt"
	"iter"
	"slices"
	"strconv"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/cron"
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
				w.ofAwaitedHistory(spec, task, other, deadline)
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
	if slices.ContainsFunc(called.Tasks, func(t model.Task) bool { return slices.ContainsFunc(t.References(), model.IsTimeReference) }) {
		w.addf("job %s, task %q: the called job %s reads run.time in UTC, so its dates can differ from those in %s: set its timezone",
			caller.Key(), task.Name, called.Name, zone)
	}
}

// ofAwaitedHistory warns if a task of the wait driver looks further back than the awaited job keeps its history.
func (w *warnings) ofAwaitedHistory(spec *model.JobSpec, task *model.Task, awaited *model.JobSpec, deadline time.Time) {
	from, to := longestLookback(spec, task, deadline)
	if from >= to {
		return
	}
	// The ledger has only the results of whole, scheduled runs.
	needsRun := task.Other.Task != "" || len(awaited.Schedules) == 0
	attribute, age, count := "outcomes", awaited.History.KeepOutcomesFor(), awaited.History.KeepFires()
	if needsRun {
		attribute, age, count = "age", awaited.History.KeepFor(), awaited.History.KeepRuns()
	}
	back, times := model.Duration(to-from), countTimes(awaited, from, to)
	days := (back+historyMargin)/model.Day + 1
	warn := func(advice string) {
		w.addf("job %s, task %q: it may fail, because the run that it waits for has left the history of job %s by then: %s", spec.Key(), task.Name, awaited.Name, advice)
	}
	const raise = "set %s in that job's history block to at least %s"
	switch {
	case days*model.Day > model.MaxDuration || times >= model.MaxOutcomes:
		warn("no history reaches that far back, so wait for a more recent time")
	case needsRun && times >= model.MaxHistoryRuns:
		warn("no job keeps that many runs, so remove task to wait for the whole run")
	default:
		if back+min(historyMargin, back/10) > age || times >= count && !needsRun {
			warn(fmt.Sprintf(raise, attribute, fmt.Sprintf(`"%dd"`, days)))
		}
		if times >= count && needsRun {
			warn(fmt.Sprintf(raise, "runs", strconv.Itoa(times+1)))
		}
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
// examines sample runs until the deadline. The interval is empty if the awaited time does not depend on run.time, or
// depends on an output.
func longestLookback(spec *model.JobSpec, task *model.Task, deadline time.Time) (from, to model.Time) {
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
	for t := range sampleTimes(spec, zone) {
		if !time.Now().Before(deadline) {
			break
		}
		run.CreatedAt = model.At(t)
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

// sampleTimes yields the first and the last time of each schedule in each of the next twelve months. For a job without
// schedules, it yields the first and the last second of those months.
func sampleTimes(spec *model.JobSpec, zone *time.Location) iter.Seq[time.Time] {
	var schedules []*cron.Schedule
	for i := range spec.Schedules {
		if compiled, err := cronspec.Compile(spec.Key(), &spec.Schedules[i]); err == nil {
			schedules = append(schedules, compiled.WithOffset(0))
		}
	}
	year, month, _ := time.Now().In(zone).Date()
	return func(yield func(time.Time) bool) {
		for i := range time.Month(12) {
			begin := time.Date(year, month+1+i, 1, 0, 0, 0, 0, zone)
			before, end := begin.Add(-time.Second), begin.AddDate(0, 1, 0).Add(-time.Second)
			if len(spec.Schedules) == 0 && !(yield(begin) && yield(end)) {
				return
			}
			for _, s := range schedules {
				if first, ok, _ := s.Next(before); ok && !yield(first) {
					return
				}
				if last, ok, _ := s.Latest(before, end); ok && !yield(last) {
					return
				}
			}
		}
	}
}
