package cronspec

import (
	"fmt"
	"iter"
	"maps"
	"slices"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
)

// SchedulesAt returns the schedules whose parameters apply to a run for the given time. These are the schedules that have
// the time, except for those that skip it while another does not. The set is empty if no schedule has parameters.
func (t Timetable) SchedulesAt(at model.Time) (set model.ScheduleSet) {
	if !slices.ContainsFunc(t, func(b Block) bool { return len(b.Spec.Params) > 0 }) {
		return 0
	}
	skip := t.At(at).Skip()
	for i := range t {
		if b := &t[i]; b.Has(at) && b.Skip(at) == skip {
			set = set.With(b.Index)
		}
	}
	return set
}

// conflictSteps bounds the search for the shared times of one job's schedules.
const conflictSteps = 4000

// conflicts yields the pairs of a job's schedules that give a parameter different values, in their order.
func conflicts(spec *model.JobSpec) iter.Seq2[*Block, *Block] {
	return func(yield func(first, second *Block) bool) {
		if len(spec.Schedules) < 2 || len(spec.Schedules) > model.MaxSchedules || !spec.HasScheduleParams() {
			return
		}
		table := Of(spec, func(s *model.Schedule) {
			if s.Calendar == nil { // only the cluster knows the calendar
				s.OnlyOn, s.Otherwise = "", ""
			}
		})
		for i := range table {
			for j := i + 1; j < len(table); j++ {
				a, b := &spec.Schedules[table[i].Index], &spec.Schedules[table[j].Index]
				if conflictingParam(a, b) != "" && !areComplementary(a, b) && !yield(&table[i], &table[j]) {
					return
				}
			}
		}
	}
}

// Warnings describes each pair of schedules that share a time after now, and give a parameter different values.
func Warnings(spec *model.JobSpec, now model.Time) (found []string) {
	steps := max(conflictSteps/max(len(spec.Schedules)*len(spec.Schedules), 1), 8)
	for first, second := range conflicts(spec) {
		if at := sharedRun(first, second, now, steps); at != 0 {
			name := conflictingParam(first.Spec, second.Spec)
			found = append(found, fmt.Sprintf("schedules %d and %d are both due at %s and set param %q differently, so their one run gets %.64q "+
				"from the first: put the schedule that should win first, or give them different times",
				first.Index+1, second.Index+1, at.Seconds(), name, first.Spec.Params[name]))
		}
	}
	return found
}

// CheckShadowed refuses a schedule whose value for a parameter never applies, because an earlier schedule has all of its
// times. The result does not depend on the present.
func CheckShadowed(spec *model.JobSpec) []*model.FieldError {
	for first, second := range conflicts(spec) {
		a, b := &spec.Schedules[first.Index], &spec.Schedules[second.Index]
		leavesGaps := len(a.Blackout) > 0 || a.OnlyOn != "" && a.OnlyOn != b.OnlyOn || a.NotAfter != 0 && a.NotAfter != b.NotAfter
		if !leavesGaps && hasTimesOf(first, second) {
			return []*model.FieldError{{Path: fmt.Sprintf("schedule[%d] params", second.Index), Summary: "Unused schedule", Message: fmt.Sprintf(
				"schedule %d has all the times of this one, and a job has one run for each time, so this value of %q would never be used: "+
					"give the schedules different times, put the rarer one first, or use shards with items", first.Index+1, conflictingParam(a, b))}}
		}
	}
	return nil
}

// hasTimesOf reports whether a has a sample of the times of b, which covers all times of day and more than a year.
func hasTimesOf(a, b *Block) bool {
	const samples, stride = 800, model.Duration(25*time.Hour + 7*time.Minute + time.Second)
	if len(b.Spec.At) > 0 {
		return !slices.ContainsFunc(b.Spec.At, func(t model.Time) bool { return !a.Has(t.Add(model.Duration(b.Offset()))) })
	}
	at := b.NextRun(0)
	for i := 0; i < samples && at != 0; i++ {
		if !a.Has(at) {
			return false
		}
		at = b.NextRun(at.Add(stride * model.Duration(i%2))) // every other sample is the very next time
	}
	return b.NextRun(0) != 0
}

// areComplementary reports whether one schedule runs only on the working days of a calendar, and the other on its holidays.
func areComplementary(a, b *model.Schedule) bool {
	return a.CalendarName() == b.CalendarName() && a.OnlyOn != b.OnlyOn
}

// conflictingParam returns the first parameter to which two schedules give different values, or "".
func conflictingParam(a, b *model.Schedule) string {
	for _, name := range slices.Sorted(maps.Keys(a.Params)) {
		if value, ok := b.Params[name]; ok && value != a.Params[name] {
			return name
		}
	}
	return ""
}

// sharedRun returns the first later time at which both blocks run, or 0 if it finds none within the given steps.
func sharedRun(a, b *Block, after model.Time, steps int) model.Time {
	at := a.NextRun(after)
	for ; steps > 0 && at != 0; steps-- {
		next := b.NextRun(at - 1)
		if next == at {
			return at
		}
		at, a, b = next, b, a
	}
	return 0
}
