package warn

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/cron"
	"github.com/rota-scheduler/rota/scheduling/cronspec"
)

const (
	// maxUpstreamJobs bounds the jobs whose schedules are examined for one follower.
	maxUpstreamJobs = 100
	// samplesPerSeason is how many times of a schedule are examined in each quarter of the coming year, so that both
	// sides of daylight saving time are seen. Samples are at least sampleGap apart.
	samplesPerSeason = 48
	sampleGap        = 30 * time.Minute
)

// dayPairing examines jobs as they are after an apply.
type dayPairing struct {
	*state
	samples map[*model.Schedule][]time.Time
}

// upstreamSchedule is a schedule whose times give the runs of an upstream job their days.
type upstreamSchedule struct {
	job model.JobKey
	*model.Schedule
}

// schedulesBehind returns the schedules of the jobs that a job follows, directly or through other followers.
func (p *dayPairing) schedulesBehind(follower *model.JobSpec) (found []upstreamSchedule) {
	names := slices.Clone(follower.After)
	for i := 0; i < min(len(names), maxUpstreamJobs); i++ {
		spec := p.spec(model.JobKey{Namespace: follower.Namespace, Name: names[i]})
		if spec == nil {
			continue
		}
		for n := range spec.Schedules {
			found = append(found, upstreamSchedule{spec.Key(), &spec.Schedules[n]})
		}
		for _, name := range spec.After {
			if len(names) < maxUpstreamJobs && !slices.Contains(names, name) {
				names = append(names, name)
			}
		}
	}
	return found
}

// problems reports a follower with after_when = "same_day" that pairs runs from different days of the upstream
// schedules, because those are in other zones than after_timezone.
func (p *dayPairing) problems(follower *model.JobSpec) []string {
	if follower.AfterWhen != model.AfterSameDay || len(follower.After) < 2 {
		return nil
	}
	schedules, zone := p.schedulesBehind(follower), cmp.Or(follower.AfterTimezone, "UTC")
	if !slices.ContainsFunc(schedules, func(s upstreamSchedule) bool { return s.job != schedules[0].job }) {
		return nil // runs that stem from the same time always share their day
	}
	mismatch := p.mismatch(schedules, zone)
	if mismatch == "" {
		return nil
	}
	fix := "give the upstream schedules one timezone, and set after_timezone to it"
	tried := map[string]bool{zone: true}
	for _, s := range schedules {
		other := cmp.Or(s.Timezone, "UTC")
		if !tried[other] && p.mismatch(schedules, other) == "" {
			fix = fmt.Sprintf("set after_timezone = %q", other)
			break
		}
		tried[other] = true
	}
	return []string{fmt.Sprintf("same_day takes days in %s, where %s, so runs from different days of their schedules are paired: %s", zone, mismatch, fix)}
}

// mismatch describes two times whose days in a zone differ from their own days by different amounts; "" if there are none.
func (p *dayPairing) mismatch(schedules []upstreamSchedule, zoneName string) string {
	zone, err := cron.LoadZone(zoneName)
	if err != nil || !slices.ContainsFunc(schedules, func(s upstreamSchedule) bool { return cmp.Or(s.Timezone, "UTC") != zoneName }) {
		return ""
	}
	first, firstShift := "", 0
	for _, s := range schedules {
		for _, t := range p.timesOf(s) {
			shift := cmp.Compare(t.In(zone).Format(time.DateOnly), t.Format(time.DateOnly))
			if first != "" && shift == firstShift {
				continue
			}
			text := fmt.Sprintf("%s %s of job %s falls on %s", t.Format("15:04"), t.Location(), s.job.Name, []string{"the day before", "its own day", "the day after"}[shift+1])
			if first != "" {
				return first + " and " + text
			}
			first, firstShift = text, shift
		}
	}
	return ""
}

// timesOf returns samples of a schedule's coming times, before jitter and in its zone.
func (p *dayPairing) timesOf(s upstreamSchedule) []time.Time {
	times, known := p.samples[s.Schedule]
	if known {
		return times
	}
	compiled, err := cronspec.Compile(s.job, s.Schedule)
	for season := 0; season < 4 && err == nil; season++ {
		after := max(p.At, s.NotBefore).Time().AddDate(0, 3*season, 0)
		for range samplesPerSeason {
			t, ok, _ := compiled.Next(after) // with an error there is none
			if !ok {
				break
			}
			times, after = append(times, t.Add(-compiled.Offset()).In(compiled.Zone())), t.Add(sampleGap-1)
		}
	}
	p.samples[s.Schedule] = times
	return times
}
