package model

import (
	"crypto/sha256"
	"encoding/hex"
	"maps"
	"slices"
	"strings"
)

// ScheduleSet selects schedules of one version of a job. Bit i stands for the schedule with index i, which is below
// MaxSchedules.
type ScheduleSet uint64

// With returns the set with one more schedule.
func (set ScheduleSet) With(index int) ScheduleSet { return set | 1<<index }

// Has reports whether the set includes a schedule.
func (set ScheduleSet) Has(index int) bool { return set&(1<<index) != 0 }

// HasScheduleParams reports whether one of the job's schedules sets a parameter.
func (s *JobSpec) HasScheduleParams() bool {
	return slices.ContainsFunc(s.Schedules, func(sched Schedule) bool { return len(sched.Params) > 0 })
}

// WithScheduleParams adds the parameters of some schedules to a copy of the given values. A given value takes precedence
// over all schedules, and an earlier schedule over a later one.
func (s *JobSpec) WithScheduleParams(given map[string]string, set ScheduleSet) map[string]string {
	if set == 0 {
		return given
	}
	merged := map[string]string{}
	for i := range slices.Backward(s.Schedules) {
		if set.Has(i) {
			maps.Copy(merged, s.Schedules[i].Params)
		}
	}
	maps.Copy(merged, given)
	return merged
}

// SchedulesSet reports whether one of the job's schedules sets a parameter to the given value.
func (s *JobSpec) SchedulesSet(name, value string) bool {
	return slices.ContainsFunc(s.Schedules, func(sched Schedule) bool {
		own, ok := sched.Params[name]
		return ok && own == value
	})
}

// ScheduleDigest is equal for two versions of a job if a [ScheduleSet] of one is also valid for the other. It is empty if
// no schedule has parameters.
func (s *JobSpec) ScheduleDigest() string {
	if !s.HasScheduleParams() {
		return ""
	}
	times := make([]Schedule, len(s.Schedules))
	for i, sched := range s.Schedules {
		times[i] = Schedule{Cron: sched.Cron, Every: sched.Every, At: sched.At, From: sched.From, Timezone: sched.Timezone, OnlyOn: sched.OnlyOn}
	}
	return digestOf(times)
}

// digestOf returns a short hash of a value's encoding.
func digestOf(value any) string {
	sum := sha256.Sum256(Marshal(value))
	return hex.EncodeToString(sum[:12])
}

func describeParams(params map[string]string) string {
	const maxShown = 32
	var pairs []string
	for _, name := range slices.Sorted(maps.Keys(params)) {
		pairs = append(pairs, name+"="+Abridged(params[name], maxShown))
	}
	return strings.Join(pairs, ", ")
}

func (v *validator) scheduleParams(s *JobSpec) {
	for i := range s.Schedules {
		params := s.Schedules[i].Params
		if len(params) == 0 {
			continue
		}
		path := indexed("schedule", i) + " params"
		for _, name := range slices.Sorted(maps.Keys(params)) {
			switch p := s.Param(name); {
			case p == nil:
				v.unknownParam(path, 0, s, name)
			case len(params[name]) > MaxParamValue:
				v.add(path, "the value of param %q is longer than %d bytes", name, MaxParamValue)
			default:
				if err := v.checkValue(p, params[name]); err != nil {
					v.add(path, "invalid value for param %q: %s", name, err)
				}
			}
		}
	}
}
