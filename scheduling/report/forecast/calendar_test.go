package forecast

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/rota-scheduler/rota/fsm/fsmtest"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/timetable/cron"
	"github.com/rota-scheduler/rota/scheduling/timetable/cronspec"
)

const berlin, lordHowe = "Europe/Berlin", "Australia/Lord_Howe"

func calendarOf(tb testing.TB, year int, zoneName string, schedules ...model.Schedule) (*model.Calendar, *time.Location) {
	tb.Helper()
	zone, err := cron.LoadZone(zoneName)
	if err != nil {
		tb.Fatal(err)
	}
	c, err := Calendar(fsmtest.Key("a"), schedules, year, zone)
	if err != nil {
		tb.Fatal(err)
	}
	return c, zone
}

// walked makes the days of a year from Next, time by time.
func walked(t *testing.T, year int, zone *time.Location, schedules []model.Schedule) (days []model.CalendarDay) {
	start, due := time.Date(year, 1, 1, 0, 0, 0, 0, time.UTC), map[string][]model.CalendarTime{}
	runs := map[time.Time]bool{}
	for i := range schedules {
		s, err := cronspec.Compile(fsmtest.Key("a"), &schedules[i])
		if err != nil {
			t.Fatal(err)
		}
		for at, ok, _ := s.Next(start.AddDate(0, 0, -2)); ok && at.Before(start.AddDate(1, 0, 2)); at, ok, _ = s.Next(at) {
			runs[at] = runs[at] || !s.Skipped(at)
		}
	}
	for at, run := range runs {
		date := at.In(zone).Format(time.DateOnly)
		due[date] = append(due[date], model.CalendarTime{Time: at, Blackout: !run})
	}
	for date := start; date.Year() == year; date = date.AddDate(0, 0, 1) {
		times := due[date.Format(time.DateOnly)]
		slices.SortFunc(times, func(a, b model.CalendarTime) int { return a.Time.Compare(b.Time) })
		day := model.CalendarDay{Date: date.Format(time.DateOnly), Count: len(times), Times: times[:min(len(times), 12)]}
		for _, at := range times {
			if at.Blackout {
				day.Blackout++
			}
		}
		days = append(days, day)
	}
	return days
}

func TestCalendarHasTheTimesThatFire(t *testing.T) {
	nights := []model.Blackout{{Cron: "0 22 * * 1-5", Duration: 5 * hour}, {From: noon, To: noon.Add(50 * hour)}}
	for name, c := range map[string]struct {
		year      int
		zone      string
		schedules []model.Schedule
	}{
		"none":           {2026, "UTC", nil},
		"default rules":  {2026, berlin, []model.Schedule{{Cron: "30 2 * * *", Timezone: berlin}}},
		"other rules":    {2026, berlin, []model.Schedule{{Cron: "30 2 * * *", Timezone: berlin, DSTGap: "skip", DSTRepeat: "both"}}},
		"half an hour":   {2026, lordHowe, []model.Schedule{{Cron: "15,45 1,2 * * *", Timezone: lordHowe, DSTRepeat: "both"}}},
		"another's days": {2028, "Asia/Shanghai", []model.Schedule{{Cron: "30 17 * * *", Timezone: berlin}}},
		"no midnight":    {2026, "America/Havana", []model.Schedule{{Every: 30 * minute}}},
		"no such day":    {2011, "Pacific/Apia", []model.Schedule{{Cron: "0 9 * * *", Timezone: "Pacific/Apia"}}},
		"first year":     {model.MinCalendarYear, "Asia/Tokyo", []model.Schedule{{Every: 7 * hour}}},
		"last year":      {model.MaxCalendarYear, "America/New_York", []model.Schedule{{Cron: "0 23 * * *", Timezone: "America/New_York"}}},
		"jitter, bounds": {2026, berlin, []model.Schedule{{Cron: "59 23 * * *", Timezone: berlin, Jitter: hour, NotBefore: noon, NotAfter: noon.Add(99 * model.Day)}}},
		"blackouts":      {2026, berlin, []model.Schedule{{Every: 20 * minute, Timezone: berlin, Blackout: nights}}},
		"several": {2026, berlin, []model.Schedule{
			{Cron: "0 */3 * * *"}, {Every: 5 * minute, Blackout: nights}, {Cron: "0 0,23 * * *", Blackout: nights[1:]}, {At: []model.Time{noon, noon + 1}},
		}},
	} {
		t.Run(name, func(t *testing.T) {
			got, zone := calendarOf(t, c.year, c.zone, c.schedules...)
			if diff := cmp.Diff(walked(t, c.year, zone, c.schedules), got.Days); diff != "" || got.Notes != nil || got.Changes == nil {
				t.Errorf("notes %q, changes %v, days (-want +got):\n%.2000s", got.Notes, got.Changes, diff)
			}
		})
	}
}

func TestCalendarExplainsChangesOfTheClock(t *testing.T) {
	const (
		gap, fold         = "03-29T01:00 2026-03-29 gap 02:00-03:00 ", "; 10-25T01:00 2026-10-25 fold 03:00-02:00 "
		howeFold, howeGap = "04-04T15:00 2026-04-05 fold 02:00-01:30 ", "; 10-03T15:30 2026-10-04 gap 02:00-02:30 "
	)
	for want, schedules := range map[string][]model.Schedule{
		gap + "true [03:00+02]" + fold + "true [02:30+02]":          {{Cron: "30 2 * * *", Timezone: berlin}},
		gap + "true []" + fold + "true [02:30+02]":                  {{Cron: "30 2 * * *", Timezone: berlin, DSTGap: "skip"}},
		gap + "true [03:00+02]" + fold + "true [02:30+02 02:30+01]": {{Cron: "30 2 * * *", Timezone: berlin, DSTRepeat: "both"}},
		gap + "true []" + fold + "true [02:00+02 02:00+01]":         {{Cron: "0 * * * *", Timezone: berlin}},
		gap + "true []" + fold + "true [02:00+02]":                  {{Cron: "0 2,3 * * *", Timezone: berlin, DSTGap: "skip"}},
		gap + "true []" + fold + "true []":                          {{Cron: "30 2 * * *", Timezone: berlin, Blackout: []model.Blackout{{Cron: "0 0 * * SUN", Duration: 6 * hour}}}},
		gap + "false []" + fold + "false []":                        {{Cron: "0 1,3 * * *", Timezone: berlin}},
		gap + "true [03:00+02]" + fold + "true []":                  {{Cron: "30 2 * * *", Timezone: berlin, NotAfter: noon.Add(99 * model.Day)}},
		gap + "true [03:00+02]" + fold + "true [02:10+02 02:30+02]": {
			{Cron: "30 2 * * *", Timezone: berlin}, {Cron: "10,30 2 * * *", Timezone: berlin}, {Cron: "0 9 * * *", Timezone: berlin}, {Cron: "0 1 * * *"},
		},
		howeFold + "true [01:45+11]" + howeGap + "true [02:30+11]":  {{Cron: "15,45 1,2 * * *", Timezone: lordHowe}},
		howeFold + "true [01:45+11 01:45+10]" + howeGap + "true []": {{Cron: "15,45 1,2 * * *", Timezone: lordHowe, DSTGap: "skip", DSTRepeat: "both"}},
		howeFold + "false []" + howeGap + "false []":                {{Cron: "30 2 * * *", Timezone: lordHowe}},
		"": {{Every: hour, Timezone: berlin, Blackout: []model.Blackout{{Cron: "0 2 * * *", Duration: hour}}}},
	} {
		c, zone := calendarOf(t, 2026, schedules[0].Timezone, schedules...)
		var got []string
		for _, s := range c.Changes {
			var times []string
			for _, at := range s.Times {
				times = append(times, at.In(zone).Format("15:04-07"))
			}
			if s.Times == nil || s.Timezone != zone.String() {
				t.Errorf("%+v", s)
			}
			got = append(got, fmt.Sprintf("%s %s %s %s-%s %t %s", s.At.Format("01-02T15:04"), s.Date, s.Kind, s.From, s.To, s.Affected, times))
		}
		if got := strings.Join(got, "; "); got != want || c.Notes != nil {
			t.Errorf("%+v: notes %q\n got %s\nwant %s", schedules, c.Notes, got, want)
		}
	}
}

// TestChangesAreThoseOfCron: the times are those that "rota cron" marks, moved by the jitter.
func TestChangesAreThoseOfCron(t *testing.T) {
	for name, text := range map[string]string{berlin: "30 2 * * *", lordHowe: "15,45 1,2 * * *"} {
		c, zone := calendarOf(t, 2026, name, model.Schedule{Cron: text, Timezone: name, Jitter: 5 * hour})
		expr, _ := cron.Parse(text)
		var got, want []cron.Occurrence
		for _, o := range expr.Occurrences(zone, time.Date(2026, 1, 1, 0, 0, 0, 0, zone), 1500) {
			if o.DST != "" && o.Time.Year() == 2026 {
				want = append(want, cron.Occurrence{Time: o.Time.Add(cronspec.Offset(fsmtest.Key("a"), 5*hour)), DST: o.DST})
			}
		}
		for _, s := range c.Changes {
			for _, at := range s.Times {
				got = append(got, cron.Occurrence{Time: at, DST: s.Kind})
			}
		}
		if diff := cmp.Diff(want, got); diff != "" || len(got) != 2 {
			t.Errorf("%s: %v (-want +got):\n%s", name, got, diff)
		}
	}
}

func everySecond(blackouts ...model.Blackout) model.Schedule {
	return model.Schedule{Every: second, Blackout: blackouts}
}

func TestCalendarIsBounded(t *testing.T) {
	for name, c := range map[string]struct {
		schedules       []model.Schedule
		count, blackout int
		note            string
	}{
		"counted":   {[]model.Schedule{everySecond(model.Blackout{Cron: "*/5 * * * *", Duration: minute}), {Cron: "@daily"}}, 86400, 17279, ""},
		"estimated": {[]model.Schedule{everySecond(model.Blackout{Cron: "*/2 * * * * *", Duration: second})}, 86400, 43200, "blackouts are too many"},
		"twice":     {[]model.Schedule{everySecond(), {Every: 2 * second}}, 129600, 0, "more than once"},
		"left out":  {[]model.Schedule{everySecond(), {Cron: "@daily", Timezone: "Mars/Olympus"}}, 86400, 0, "left out: job a, schedule[1]"},
	} {
		got, _ := calendarOf(t, 2026, "UTC", c.schedules...)
		day, notes := got.Days[364], strings.Join(got.Notes, "\n")
		if off := day.Blackout - c.blackout; day.Count != c.count || off < 0 || off > len(got.Notes)*100 || len(day.Times) != 12 {
			t.Errorf("%s: %d, %d in blackouts, %d listed", name, day.Count, day.Blackout, len(day.Times))
		}
		if !strings.Contains(notes, c.note) || (notes == "") != (c.note == "") {
			t.Errorf("%s: notes %q", name, notes)
		}
	}
	if _, err := Calendar(fsmtest.Key("a"), nil, 2300, time.UTC); !errors.Is(err, model.ErrInvalid) {
		t.Errorf("the year 2300: %v", err)
	}
}

func BenchmarkCalendar(b *testing.B) {
	window := model.Blackout{Cron: "*/2 * * * * *", Duration: second}
	for name, schedules := range map[string][]model.Schedule{
		"daily":     {{Cron: "30 2 * * *", Timezone: berlin}},
		"seconds":   {everySecond(model.Blackout{Cron: "0 22 * * *", Duration: hour})},
		"blackouts": {everySecond(window)},
		"largest":   slices.Repeat([]model.Schedule{everySecond(slices.Repeat([]model.Blackout{window}, cron.MaxWindows)...)}, model.MaxSchedules),
	} {
		b.Run(name, func(b *testing.B) {
			for b.Loop() {
				calendarOf(b, 2026, berlin, schedules...)
			}
		})
	}
}
