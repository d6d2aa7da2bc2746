package warn

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/leader/awaited"
	"github.com/rota-scheduler/rota/scheduling/timetable/cron"
	"github.com/rota-scheduler/rota/scheduling/timetable/cronspec"
)

// maxUpstreamJobs bounds the jobs whose schedules are examined for one follower.
const maxUpstreamJobs = 100

// upstreamTime is a run.time of an upstream job, in the zone of its schedule.
type upstreamTime struct {
	job model.JobKey
	// name is how the follower may refer to the job.
	name string
	time.Time
}

// upstream returns the job that a name in after means in a namespace after the edit, or nil.
func (s *state) upstream(namespace, name string) *model.JobSpec {
	spec, edited := s.specs[model.KeyIn(namespace, name)]
	if !edited {
		spec = awaited.Stored(s.before)(namespace, name)
	}
	if !spec.Admits(namespace) {
		return nil
	}
	return spec
}

// timesBehind returns sample times of the jobs that a job follows, directly or through other followers. It returns none if
// all of them are in the given zone.
func (s *state) timesBehind(follower *model.JobSpec, zone string) (found []upstreamTime) {
	specs := awaited.WithUpstreams(follower, s.upstream)[1:]
	elsewhere := func(schedule model.Schedule) bool { return cmp.Or(schedule.Timezone, "UTC") != zone }
	if !slices.ContainsFunc(specs, func(spec *model.JobSpec) bool { return slices.ContainsFunc(spec.Schedules, elsewhere) }) {
		return nil
	}
	for _, spec := range specs {
		name := spec.Key().NameIn(follower.Namespace)
		if !spec.Admits(follower.Namespace) { // its times are those of a shared job, but its name is not shared
			name = "(another namespace)"
		}
		for block := range slices.Chunk(cronspec.Of(spec), 1) {
			for _, due := range sampleTimes(block, nil, s.At) {
				found = append(found, upstreamTime{spec.Key(), name, due.Time.Add(-due.Jitter()).Time().In(due.Block.Zone())})
			}
		}
	}
	return found
}

// mispairedDays reports a follower with after_when = "same_day" that pairs runs from different days of the upstream
// schedules, because those are in other zones than after_timezone.
func (s *state) mispairedDays(follower *model.JobSpec) []string {
	if follower.AfterWhen != model.AfterSameDay || len(follower.After) < 2 {
		return nil
	}
	zone := cmp.Or(follower.AfterTimezone, "UTC")
	times := s.timesBehind(follower, zone)
	if !slices.ContainsFunc(times, func(t upstreamTime) bool { return t.job != times[0].job }) {
		return nil // runs that stem from the same time always share their day
	}
	mismatch := mismatchIn(zone, times)
	if mismatch == "" {
		return nil
	}
	fix := "give the upstream schedules one timezone, and set after_timezone to it"
	tried := map[string]bool{zone: true}
	for _, t := range times {
		other := t.Location().String()
		if !tried[other] && mismatchIn(other, times) == "" {
			fix = fmt.Sprintf("set after_timezone = %q", other)
			break
		}
		tried[other] = true
	}
	return []string{fmt.Sprintf("same_day takes days in %s, where %s, so runs from different days of their schedules are paired: %s", zone, mismatch, fix)}
}

// mismatchIn describes two times whose days in a zone differ from their own days by different amounts; "" if there are none.
func mismatchIn(zoneName string, times []upstreamTime) string {
	zone, err := cron.LoadZone(zoneName)
	if err != nil {
		return ""
	}
	dayOf := func(t upstreamTime) string {
		return []string{"the day before", "its own day", "the day after"}[1+cmp.Compare(t.In(zone).Format(time.DateOnly), t.Format(time.DateOnly))]
	}
	text := func(t upstreamTime) string {
		return fmt.Sprintf("%s %s of job %s falls on %s", t.Format("15:04"), t.Location(), t.name, dayOf(t))
	}
	first := dayOf(times[0])
	if i := slices.IndexFunc(times, func(t upstreamTime) bool { return dayOf(t) != first }); i >= 0 {
		return text(times[0]) + " and " + text(times[i])
	}
	return ""
}
