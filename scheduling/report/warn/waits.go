package warn

import (
	"cmp"
	"errors"
	"fmt"
	"iter"
	"maps"
	"slices"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/language/expr"
	"github.com/rota-scheduler/rota/scheduling/leader/awaited"
	"github.com/rota-scheduler/rota/scheduling/timetable/cronspec"
)

// These bound the runs of a job that sampleTimes returns.
const sampledRuns, sampledDays, sampledSkips = 24, 31, 80

// ofActiveWaits reports the runs that are already waiting for a time that the edit removes.
func (w *warnings) ofActiveWaits(s *state) {
	for shard := range s.before.FollowingWaits() {
		key, t := model.JobKey{Namespace: shard.Namespace, Name: shard.Wait.Job}, shard.Wait.Time
		if t <= s.At || !s.changes(key) || w.outOfTime() {
			continue
		}
		if other := s.spec(key); other == nil || awaited.OnlyScheduled(other) && !awaited.BeforeStart(other, t) && !cronspec.Of(other).ForRunTime(t).Runs() {
			w.addf("job %s: its active run %s will fail, because job %s will no longer run for %s", shard.JobKey(), shard.RunID, key.Name, t.Seconds())
		}
	}
}

// problemsOfWait evaluates a task of the wait driver for sample runs of its job. It reports a time for which the other
// job has no run.
func (s *state) problemsOfWait(spec *model.JobSpec, task *model.Task, other *model.JobSpec) (found []string) {
	source := s.origin(other)
	table, own := cronspec.Of(source), cronspec.Of(s.origin(spec))
	var past cronspec.Timetable // the past belongs to the version before the edit
	if latest := s.before.LatestVersion(source.Key()); latest != nil {
		past = cronspec.Of(latest.Spec())
	}
	failure, someSucceed := "", false
	for runTime, t := range awaitedTimes(spec, task, table, sampleTimes(own, table, s.At)) {
		due := table.ForRunTime(t)
		if t <= s.At {
			due = s.inHistory(source.Key(), past.ForRunTime(t))
		}
		if due.Runs() || awaited.BeforeStart(other, t) {
			someSucceed = true
		} else if failure == "" {
			failure = describeMissingRun(other, table, runTime, t, due)
		}
	}
	if failure != "" && len(own) > 0 && !(isGuarded(spec, task) && someSucceed) && s.dependsOnSchedules(spec, source, past) {
		found = append(found, failure)
	}
	return found
}

// isGuarded reports whether a condition that depends on earlier tasks may skip a task at exactly the times at which it
// would fail.
func isGuarded(spec *model.JobSpec, task *model.Task) bool {
	return len(task.DependsOn) > 0 && slices.ContainsFunc(spec.Tasks, func(t model.Task) bool { return t.When != "" })
}

// UnscheduledWait describes the first of the next few runs of a job in which a task waits for a time that the other job's
// schedules do not have. It returns "" if there is none.
func UnscheduledWait(v *fsm.View, spec *model.JobSpec, task *model.Task, other *model.JobSpec, now model.Time) string {
	const maxRuns, ahead = 8, 14 * model.Day
	s := newState(v, &model.Edit{})
	source := s.origin(other)
	table, own := cronspec.Of(source), cronspec.Of(s.origin(spec))
	var runs []cronspec.Due
	for due := own.NextRun(now); due.Time != 0 && due.Time < now.Add(ahead) && len(runs) < maxRuns; due = own.NextRun(due.Time) {
		runs = append(runs, due)
	}
	for runTime, t := range awaitedTimes(spec, task, table, runs) {
		due := table.ForRunTime(t)
		if t <= now || due.Runs() || awaited.BeforeStart(other, t) {
			continue
		}
		if isGuarded(spec, task) || !s.dependsOnSchedules(spec, source, table) {
			break
		}
		return describeMissingRun(other, table, runTime, t, due)
	}
	return ""
}

// inHistory returns a past time of a job, unless it has no run because the job did not exist or was in shadow mode.
func (s *state) inHistory(key model.JobKey, due cronspec.Due) cronspec.Due {
	if job := s.before.Job(key); job != nil && due.Time <= max(job.CreatedAt, job.ReleasedAt) && !hasRun(s.before, key, due) {
		return cronspec.Due{}
	}
	return due
}

// dependsOnSchedules reports whether the schedules of other, which were past before the edit, decide the waits of a
// job. They do not if anything else starts other, such as a call.
func (s *state) dependsOnSchedules(waiting, other *model.JobSpec, past cronspec.Timetable) bool {
	key, unscheduled := other.Key(), len(past) > 0 && len(other.Schedules)+len(other.After)+len(other.Triggers) == 0
	if waiting.Paused || !awaited.OnlyScheduled(other) && !unscheduled {
		return false
	}
	starts := func(link model.Link) bool { return link.To == key && link.Starts() }
	return !slices.ContainsFunc(slices.AppendSeq(slices.Collect(maps.Keys(s.specs)), s.before.Users(key.Namespace, key.Name)), func(user model.JobKey) bool {
		spec := s.spec(user)
		return spec != nil && slices.ContainsFunc(spec.Links(), starts)
	})
}

func describeMissingRun(other *model.JobSpec, table cronspec.Timetable, runTime, t model.Time, due cronspec.Due) string {
	const align = "align the schedules, or change time or when in the task"
	why := "is not scheduled for that time: " + align
	if due.Time != 0 {
		why = fmt.Sprintf("skips that time (%s): %s", due.Block.Cause(due.Time, due.Skip()), align)
	} else if table.ForRunTime(t).Runs() {
		why = "has no run for that past time: " + awaited.Advice(other, t, "")
	}
	return fmt.Sprintf("it will fail in the run for %s, because it waits for the run of job %s for %s, and that job %s", runTime.Seconds(), other.Name, t.Seconds(), why)
}

// awaitedTimes yields each run.time for which a task waits, with the time that it waits for. It yields nothing if the
// awaited time is fixed or depends on an output. table is the timetable of the awaited job.
func awaitedTimes(spec *model.JobSpec, task *model.Task, table cronspec.Timetable, runs []cronspec.Due) iter.Seq2[model.Time, model.Time] {
	return func(yield func(runTime, t model.Time) bool) {
		name, _ := spec.Zone()
		zone, err := expr.Zone(name)
		if err != nil || task.Other.Time != "" && !slices.ContainsFunc(task.ReferencesIn(task.Other.Time), model.IsTimeReference) {
			return
		}
		run := &model.Run{Namespace: spec.Namespace, Job: spec.Name}
		var own cronspec.Timetable
		if spec.HasScheduleParams() {
			own = cronspec.Of(spec)
		}
		run.Trigger = model.TriggerSchedule
		scope := expr.Scope{
			Run: run, Zone: zone, Params: spec.Params,
			Value: func(string) (string, error) { return "", errors.ErrUnsupported },
			Mask:  func(text string) string { return text },
		}
		for _, due := range runs {
			run.ScheduledAt, run.Jitter, run.Moved = due.Time, due.Jitter(), due.Moved()
			run.Params, _ = spec.ResolveLoggedParams(spec.WithScheduleParams(nil, own.SchedulesAt(due.Time)))
			inputs := expr.NewEvaluator(task, scope)
			if met, err := inputs.Condition(); !met && err == nil {
				continue
			}
			t, err := awaited.Time(task, inputs, scope, table)
			if err != nil || !yield(run.RunTime(), t) {
				return
			}
		}
	}
}

// sampleTimes returns coming runs of a timetable in order: the next ones, one on each of the next days, those on both
// sides of the start of each of the next twelve months, and one in each of the next periods that other skips. A job
// without schedules can run at any of these times.
func sampleTimes(table, other cronspec.Timetable, now model.Time) (runs []cronspec.Due) {
	zone, runAfter := time.UTC, func(t model.Time) cronspec.Due { return cronspec.Due{Time: t + 1} }
	if len(table) > 0 {
		zone, runAfter = table[0].Zone(), func(t model.Time) cronspec.Due { return table.NextRun(t) }
	}
	for due := runAfter(now); due.Time != 0 && len(runs) < sampledRuns; due = runAfter(due.Time) {
		runs = append(runs, due)
	}
	for day := range model.Duration(sampledDays) {
		runs = append(runs, runAfter(now.Add(day*model.Day)))
	}
	for _, block := range other {
		from, until := now.Time(), now.Add(366*model.Day).Time()
		for range sampledSkips {
			start, end, ok := block.NextSkipped(from, until)
			if !ok {
				break
			}
			runs, from = append(runs, runAfter(model.At(start)-1)), end
		}
	}
	year, month, _ := now.Time().In(zone).Date()
	for i := range time.Month(12) {
		start := model.At(time.Date(year, month+1+i, 1, 0, 0, 0, 0, zone))
		last := cmp.Or(table.Last(model.Range{From: now + 1, To: start}), start-1)
		runs = append(runs, runAfter(last-1), runAfter(start-1))
	}
	runs = slices.DeleteFunc(runs, func(due cronspec.Due) bool { return due.Time == 0 })
	slices.SortFunc(runs, func(a, b cronspec.Due) int { return cmp.Compare(a.Time, b.Time) })
	return slices.Compact(runs)
}
