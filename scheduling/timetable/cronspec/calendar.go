package cronspec

import (
	"fmt"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/timetable/cron"
	"github.com/rota-scheduler/rota/scheduling/timetable/workdays"
)

// CheckCalendar is Validate of the calendar, and what that cannot check: its country. Its error wraps model.ErrInvalid.
func CheckCalendar(c *model.WorkCalendar) error {
	_, err := workdays.Compile(c)
	return err
}

// CalendarWarning returns a sentence if the calendar's dated lists lack the current year, or in December the
// next; otherwise "".
func CalendarWarning(c *model.WorkCalendar, now time.Time) string { return workdays.Warning(c, now) }

// onlyOn is the working days of a calendar, or the others.
type onlyOn struct {
	*workdays.Calendar
	daysOff bool
}

func (o onlyOn) Allowed(year int, month time.Month) uint32 {
	if o.daysOff {
		return ^o.Working(year, month)
	}
	return o.Working(year, month)
}

// daysOf returns nil, which allows all days, for a schedule without a calendar.
func daysOf(s *model.Schedule) (cron.Days, error) {
	if s.OnlyOn == "" || s.Calendar == nil {
		return nil, nil
	}
	c, err := workdays.Compile(s.Calendar)
	if err != nil {
		return nil, &cron.SpecError{Attribute: "only_on", Window: cron.ScheduleWide, Err: err}
	}
	return onlyOn{c, s.OnlyOnDaysOff()}, nil
}

// CalendarCause returns why only_on skips a time of a schedule that Compile has made; nil if it does not.
// name is that of its calendar.
func CalendarCause(compiled *cron.Schedule, name string, t time.Time) *model.Cause {
	day, excluded := compiled.Excluded(t)
	days, ok := compiled.OnlyOn().(onlyOn)
	if !excluded || !ok {
		return nil
	}
	return &model.Cause{Kind: model.CauseCalendar, Text: fmt.Sprintf("%s is %s in calendar %s", day.Format(time.DateOnly), days.Explain(day), name)}
}
