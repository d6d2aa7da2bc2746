// Package awaited determines which run a task of the wait driver waits for, and whether that run can exist. The leader
// decides waits with these rules, and a plan predicts them with the same rules. The package keeps no state.
package awaited

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/language/expr"
	"github.com/rota-scheduler/rota/scheduling/timetable/cronspec"
)

// Time returns the run.time of the run that a task waits for. inputs evaluates the task in scope, and table is the
// timetable of the awaited job and of the jobs that it follows; see [WithUpstreams].
func Time(task *model.Task, inputs *expr.Evaluator, scope expr.Scope, table cronspec.Timetable) (model.Time, error) {
	if task.Other.Time == "" {
		return scope.Run.RunTime(), nil
	}
	text, err := inputs.Text("time", task.Other.Time)
	if err != nil {
		return 0, err
	}
	t, err := expr.ParseTime(text, scope.Zone)
	if err == nil && (t.Unix() <= 0 || t.UTC().Year() > 2199) {
		err = errors.New("it is outside the years 1970 to 2199")
	}
	if err != nil {
		return 0, fmt.Errorf("time %.64q: %w", scope.Mask(text), err)
	}
	return undoClockShift(model.At(t), scope.Run.RunTime().Time().In(scope.Zone), table).WholeSeconds(), nil
}

// undoClockShift corrects an awaited time in a run that daylight saving time has moved. If the clock skips 02:30, the
// run.time of that day is 03:00, and so is the result of dateadd. The run that is meant is still the run of 02:30.
func undoClockShift(awaited model.Time, own time.Time, table cronspec.Timetable) model.Time {
	_, offset := own.Zone()
	_, earlierOffset := own.Add(-time.Second).Zone()
	gap := model.Duration(offset-earlierOffset) * model.Duration(time.Second)
	sameClock := awaited.Time().In(own.Location()).Format(time.TimeOnly) == own.Format(time.TimeOnly)
	if gap <= 0 || !sameClock || table.ForRunTime(awaited).Time != 0 {
		return awaited
	}
	for _, block := range slices.Backward(table) {
		jitter := model.Duration(block.Offset())
		if first := block.First(model.Range{From: awaited.Add(jitter - gap), To: awaited.Add(jitter)}); first != 0 {
			return first.Add(-jitter)
		}
	}
	return awaited
}

// maxUpstreams bounds the result of WithUpstreams.
const maxUpstreams = 100

// WithUpstreams returns a job, followed by the jobs that it follows directly or indirectly. Their schedules give the job its
// times. find returns the job that a name in after means in a namespace, or nil.
func WithUpstreams(job *model.JobSpec, find func(namespace, name string) *model.JobSpec) []*model.JobSpec {
	jobs, seen := []*model.JobSpec{job}, map[model.JobKey]bool{job.Key(): true}
	for i := 0; i < len(jobs); i++ {
		for _, name := range jobs[i].After {
			key := model.KeyIn(jobs[i].Namespace, name)
			if seen[key] || len(jobs) > maxUpstreams {
				continue
			}
			if upstream := find(jobs[i].Namespace, name); upstream != nil {
				jobs, seen[key] = append(jobs, upstream), true
			}
		}
	}
	return jobs
}

// Stored returns the function for [WithUpstreams] that finds the jobs in a view, including those that the view hides.
func Stored(v *fsm.View) func(namespace, name string) *model.JobSpec {
	return func(namespace, name string) *model.JobSpec {
		if version := v.UpstreamVersion(namespace, name); version != nil {
			return version.Spec()
		}
		return nil
	}
}

// BeforeStart reports whether t precedes the not_before of all schedules of a job. A wait for it succeeds without a run.
func BeforeStart(job *model.JobSpec, t model.Time) bool {
	return len(job.Schedules) > 0 && !slices.ContainsFunc(job.Schedules, func(s model.Schedule) bool { return s.NotBefore <= t })
}

// OnlyScheduled reports whether only its schedules start a job. A wait for any other time then fails.
func OnlyScheduled(job *model.JobSpec) bool {
	return len(job.Schedules) > 0 && len(job.After)+len(job.Triggers) == 0
}

// Advice says how to continue if a job has no run for the past time t, although its work may have been done. command
// starts that run; the default is a manual run.
func Advice(job *model.JobSpec, t model.Time, command string) string {
	command = cmp.Or(command, fmt.Sprintf("rota run %s --time %s", job.Key(), t.Seconds()))
	if len(job.Schedules) == 0 {
		return `unless its work is already done, run "` + command + `"`
	}
	return fmt.Sprintf(`if its work is already done, set not_before to %s in that job's schedules; otherwise run "%s"`, t.Add(model.Duration(time.Second)).Seconds(), command)
}
