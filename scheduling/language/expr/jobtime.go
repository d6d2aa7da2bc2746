package expr

import (
	"fmt"
	"strings"
	"time"

	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/timetable/cron"
)

// TimeInJob parses a time that is in the job's time zone unless it has an offset. An empty string yields 0.
func TimeInJob(spec *model.JobSpec, text string, now model.Time, dir input.Direction) (model.Time, error) {
	if text == "" {
		return 0, nil
	}
	t, err := input.Time(text, now.Time(), dir)
	if err != nil {
		return 0, err
	}
	if _, isLocal := input.WallTime(text, now.Time(), dir); isLocal {
		zone, err := zoneOf(spec)
		if err != nil {
			return 0, err
		}
		wall, _ := input.WallTime(text, now.Time().In(zone), dir)
		t = input.LocalTime(wall, zone)
	}
	if t.Unix() <= 0 { // 0 means that no time was given
		return 0, fmt.Errorf("%.64q: use a time after 1970-01-01T00:00:00Z", text)
	}
	return model.At(t), nil
}

// DayEndInJob returns the end of a date such as 2026-03-01 in the job's time zone, or 0 if the text is not a date.
func DayEndInJob(spec *model.JobSpec, text string) model.Time {
	day, err := time.Parse(time.DateOnly, strings.TrimSpace(text))
	if err != nil {
		return 0
	}
	end, _ := TimeInJob(spec, day.AddDate(0, 0, 1).Format(time.DateOnly), 0, input.Past) // 0 if the zone is invalid
	return end
}

func zoneOf(spec *model.JobSpec) (*time.Location, error) {
	name, ok := spec.Zone()
	if !ok {
		return nil, fmt.Errorf("the schedules of job %s have different time zones: give the time with an offset, or set timezone in the job", spec.Key())
	}
	zone, err := cron.LoadZone(name)
	if err != nil {
		return nil, fmt.Errorf("the time zone of job %s: %w; give the time with an offset", spec.Key(), err)
	}
	return zone, nil
}
