package lint

import (
	"fmt"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm/lazyregexp"
	"github.com/rota-scheduler/rota/fsm/model"
)

// scheduleWarnings warns about a schedule that probably runs at other times than its author expects.
func scheduleWarnings(s *model.Schedule) []string {
	found := []string{secondsWarning(s.Cron)}
	fields := strings.Fields(s.Cron)
	if len(fields) == 5 {
		fields = slices.Insert(fields, 0, "0")
	}
	if len(fields) > 5 {
		found = append(found, dayWarnings(s, fields[3], fields[5])...)
	}
	if s.Every > model.Day && s.Every%model.Day == 0 && s.From == "" && s.Timezone != "" && s.Timezone != "UTC" {
		found = append(found, `every without from counts from Thursday, 1970-01-01 00:00 UTC, regardless of the timezone: set its first time, such as from = "2027-01-04T09:00"`)
	}
	return slices.DeleteFunc(found, func(text string) bool { return text == "" })
}

var (
	// numberedWeekday finds a number that is a weekday, not a step or the n of #n.
	numberedWeekday = lazyregexp.New(`(^|[,-])\d`)
	steppedWeekday  = lazyregexp.New(`^[A-Za-z]{3}/\d+$`)
	mondayToFriday  = lazyregexp.New(`^(?i:MON-FRI|1-5)$`)
	oneDayOfMonth   = lazyregexp.New(`^(?i:\d+W?|L|LW)$`)
)

// dayWarnings checks the two day fields of the schedule's expression.
func dayWarnings(s *model.Schedule, day, weekday string) (found []string) {
	if day == "?" && numberedWeekday().MatchString(weekday) {
		found = append(found, fmt.Sprintf("in cron %q, 1 is Monday and 6 Saturday; in Quartz and XXL-JOB, 1 is Sunday and 6 Friday: write weekdays as names, such as FRI", s.Cron))
	}
	if steppedWeekday().MatchString(weekday) {
		found = append(found, fmt.Sprintf(`in cron %q, %s steps through the days of each week: for every second week write every = "2w" with from`, s.Cron, weekday))
	}
	if !strings.HasSuffix(s.OnlyOn, ".workdays") {
		return found
	}
	if mondayToFriday().MatchString(weekday) && s.Calendar != nil && len(s.Calendar.Workdays) > 0 {
		found = append(found, fmt.Sprintf("cron %q leaves out the working days that calendar %s has on weekends: write * as the day of week", s.Cron, s.Calendar.Name))
	}
	if s.Otherwise == "" && oneDayOfMonth().MatchString(day) {
		found = append(found, fmt.Sprintf(`cron %q has no run in a month in which that day is off: set otherwise to "previous" or "next", or to "skip" if that is meant`, s.Cron))
	}
	return found
}

// secondsWarning warns about an expression with six fields where five were probably meant.
func secondsWarning(cron string) string {
	fields := strings.Fields(cron)
	if len(fields) < 6 || fields[0] != "*" || fields[1] == "*" {
		return ""
	}
	if len(fields) > 6 {
		return fmt.Sprintf("cron %q begins with the seconds, so it is due 60 times in each of those minutes; to run once, begin with 0", cron)
	}
	return fmt.Sprintf("cron %q has six fields, and the first is the seconds, so it is due 60 times in each of those minutes; to run once, write %q",
		cron, strings.Join(fields[1:], " "))
}
