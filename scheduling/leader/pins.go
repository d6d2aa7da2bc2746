package leader

import (
	"fmt"
	"slices"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/timetable/cron"
	"github.com/rota-scheduler/rota/scheduling/timetable/cronspec"
)

// PinMovedTimes prepares a job that is about to be applied at the given time, so that a change of its calendar, or of
// only_on or otherwise, neither repeats nor loses a scheduled time. It sets the pins of the job's schedules, its first
// times with their local times, and its basis. It returns warnings about the times that do not follow the new calendar.
//
// The pins follow from the job's latest version and its ledger, so they need nothing that older releases did not store.
func PinMovedTimes(v *fsm.View, job *model.PutJob, at model.Time) (warnings []string, err error) {
	warnings, err = setPins(v, job, at)
	if err == nil {
		err = setLocalTimes(job)
	}
	return warnings, err
}

func setPins(v *fsm.View, job *model.PutJob, at model.Time) (warnings []string, err error) {
	key, schedules := job.Spec.Key(), job.Spec.Schedules
	var before []model.Schedule
	basis := &model.PinBasis{}
	if latest := v.LatestVersion(key); latest != nil {
		before, basis.Version = latest.Spec().Schedules, latest.Version
	}
	if !slices.ContainsFunc(schedules, model.Schedule.Moves) && !slices.ContainsFunc(before, model.Schedule.Moves) {
		return nil, nil
	}
	pinned := slices.Clone(schedules)
	for i, j := range predecessors(before, schedules) {
		if j < 0 {
			continue
		}
		if v.Job(key) != nil && encodeWithoutPins(before[j]) == encodeWithoutPins(schedules[i]) {
			pinned[i].Pins = before[j].Pins // applying a file again must not make a new version
			continue
		}
		result, err := succession(key, &before[j], &schedules[i], historyOf(v, key, j, at))
		if err != nil {
			return nil, err
		}
		pinned[i].Pins = cronspec.StoredPins(result.Pins)
		if t := model.At(result.Vacated); !result.Vacated.IsZero() && (basis.Vacated == 0 || t < basis.Vacated) {
			basis.Vacated = t
		}
		warnings = append(warnings, pinWarnings(key, &result)...)
	}
	job.Spec.Schedules, job.Basis = pinned, basis
	job.Next, err = FirstInstants(&job.Spec, at)
	return warnings, err
}

func succession(key model.JobKey, before, after *model.Schedule, h cron.History) (cron.Succession, error) {
	if !before.Moves() && !after.Moves() {
		return cron.Succession{}, nil
	}
	next, err := CompileSchedule(key, after)
	if err != nil {
		return cron.Succession{}, err
	}
	if old, err := CompileSchedule(key, before); err == nil { // one that cannot be evaluated must remain replaceable
		return next.Succeed(old, h), nil
	}
	return cron.Succession{}, nil
}

// predecessors returns, for each new schedule, the index of the old schedule that it replaces, or -1. Schedule blocks
// have no names, so the most similar ones are paired first.
func predecessors(before, after []model.Schedule) []int {
	found, taken := slices.Repeat([]int{-1}, len(after)), make([]bool, len(before))
	for _, ignore := range []func(*model.Schedule){
		func(s *model.Schedule) { s.Calendar = nil },
		func(s *model.Schedule) {
			*s = model.Schedule{Cron: s.Cron, Every: s.Every, At: s.At, From: s.From, Timezone: s.Timezone, OnlyOn: s.OnlyOn}
		},
		func(s *model.Schedule) { *s = model.Schedule{Cron: s.Cron, Every: s.Every, At: s.At, From: s.From} },
		func(s *model.Schedule) { *s = model.Schedule{OnlyOn: s.OnlyOn} },
		func(s *model.Schedule) { *s = model.Schedule{} },
	} {
		unpaired := map[string][]int{}
		for j, s := range before {
			if !taken[j] {
				ignore(&s)
				key := encodeWithoutPins(s)
				unpaired[key] = append(unpaired[key], j)
			}
		}
		for i, s := range after {
			if found[i] >= 0 {
				continue
			}
			ignore(&s)
			key := encodeWithoutPins(s)
			if same := unpaired[key]; len(same) > 0 {
				found[i], taken[same[0]], unpaired[key] = same[0], true, same[1:]
			}
		}
	}
	return found
}

// encodeWithoutPins returns a string that is equal for schedules that differ at most in their pins.
func encodeWithoutPins(s model.Schedule) string {
	s.Pins = nil
	return string(model.Marshal(&s))
}

// historyOf describes what has become of the times of one schedule of a job's latest version.
func historyOf(v *fsm.View, key model.JobKey, schedule int, at model.Time) cron.History {
	job, stats := v.Job(key), v.Stats(key)
	var undecided model.Time
	for cur := range v.Cursors(key) {
		if cur.Schedule == schedule && !cur.Rewound {
			undecided = cur.Next
		}
	}
	return cron.History{
		Now: at.Time(), Ended: job == nil, Idle: job != nil && job.Idle(),
		Decided: func(due time.Time) bool {
			t := model.At(due)
			superseded := undecided != 0 && undecided <= t && t <= at              // the new version records it as skipped
			restored := job != nil && t > job.CreatedAt && job.SkippedByRestore(t) // a restore may have left out the ledger
			return superseded || restored || v.Backfill(key, t) != nil || stats != nil && stats.Sums.Covers(t) || v.FireCovering(key, t) != nil
		},
		Ran: func(due time.Time) bool {
			f := v.Fire(key, model.At(due))
			return f != nil && f.RunID != ""
		},
	}
}

// pinWarnings reports the times that do not follow a changed calendar.
func pinWarnings(key model.JobKey, s *cron.Succession) (found []string) {
	add := func(times []cron.Deviation, format string) {
		if len(times) == 0 {
			return
		}
		d, more := times[0], ""
		if len(times) > 1 {
			more = fmt.Sprintf(" (and %d more)", len(times)-1)
		}
		found = append(found, fmt.Sprintf("job %s: the time %s%s ", key, d.Original.Format(time.DateTime), more)+
			fmt.Sprintf(format, d.Instead.Format(time.RFC3339), d.Due.Format(time.RFC3339)))
	}
	add(s.Held, "keeps its outcome of %[2]s, so it is not due again at %[1]s")
	add(s.Late, "moves to %[1]s, which has passed, so it runs at %[2]s")
	if s.Incomplete {
		found = append(found, fmt.Sprintf(`job %s: the change moves more than %d times around the present; the rest follow the new calendar `+
			`and may run twice or not at all: compare "rota fires" with "rota next"`, key, cron.MaxPins))
	}
	return found
}
