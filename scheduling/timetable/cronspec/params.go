package cronspec

import (
	"fmt"
	"maps"
	"slices"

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

// Warnings describes each pair of schedules that share a time after now, and give a parameter different values.
func Warnings(spec *model.JobSpec, now model.Time) (found []string) {
	if len(spec.Schedules) < 2 || !spec.HasScheduleParams() {
		return nil
	}
	table := Of(spec, func(s *model.Schedule) {
		if s.Calendar == nil { // only the cluster knows the calendar
			s.OnlyOn, s.Otherwise = "", ""
		}
	})
	steps := max(conflictSteps/max(len(table)*len(table), 1), 8)
	for i := range table {
		for j := i + 1; j < len(table); j++ {
			first, second := &table[i], &table[j]
			name := conflictingParam(first.Spec, second.Spec)
			if name == "" || areComplementary(&spec.Schedules[first.Index], &spec.Schedules[second.Index]) {
				continue
			}
			if at := sharedRun(first, second, now, steps); at != 0 {
				found = append(found, fmt.Sprintf("schedules %d and %d are both due at %s and set param %q differently, so their one run gets %.64q "+
					"from the first: put the schedule that should win first, or give them different times",
					first.Index+1, second.Index+1, at.Seconds(), name, first.Spec.Params[name]))
			}
		}
	}
	return found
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
