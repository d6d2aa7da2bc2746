package workdays

import (
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/rickar/cal/v2"

	"github.com/rota-scheduler/rota/fsm/model"
)

func spans(t *testing.T, texts ...string) (list []model.DaySpan) {
	t.Helper()
	for _, text := range texts {
		s, err := ParseSpan(text)
		if err != nil {
			t.Fatal(err)
		}
		list = append(list, s)
	}
	return list
}

func compile(t *testing.T, spec model.WorkCalendar) *Calendar {
	t.Helper()
	spec.Namespace, spec.Name = "default", "c"
	c, err := Compile(&spec)
	if err != nil {
		t.Fatal(err)
	}
	return c
}

func (c *Calendar) works(day time.Time) bool {
	return c.Working(day.Year(), day.Month())>>day.Day()&1 == 1
}

func TestKindsOfDays(t *testing.T) {
	c := compile(t, model.WorkCalendar{
		Country: "DE-BY", Weekend: []string{"fri", "sun"},
		Holidays: append(spans(t, "2027-03-01 .. 2027-03-03 Move", "12-30..01-02 Break", "02-29"),
			model.DaySpan{From: "2027-05-31", Yearly: true, Nth: -1, Name: "Last Monday"}, model.DaySpan{From: "2027-11-25", Yearly: true, Nth: 4}),
		Workdays: spans(t, "2027-03-02", "2027-03-07 Stocktaking"),
	})
	for text, want := range map[string]string{
		"2027-01-06": "a holiday (Heilige Drei Könige)", "2027-03-01": "a holiday (Move)", "2027-03-02": "a working day", "2027-03-03": "a holiday (Move)",
		"2027-03-04": "a working day", "2027-03-05": "a Friday", "2027-03-06": "a working day", "2027-03-07": "a working day (Stocktaking)",
		"2030-01-02": "a holiday (Break)", "2030-01-03": "a working day", "2028-02-29": "a holiday", "2029-02-28": "a working day", "2029-03-01": "a working day",
		"2028-05-29": "a holiday (Last Monday)", "2025-05-26": "a working day", "2029-11-22": "a holiday", "2029-11-29": "a working day",
	} {
		day, _ := time.Parse(time.DateOnly, text)
		if got := c.Explain(day); got != want || c.works(day) != strings.HasPrefix(want, "a working") {
			t.Errorf("%s is %s, working %v; want %s", text, got, c.works(day), want)
		}
	}
}

func TestCountriesAgreeWithTheLibrarysOwnCalendar(t *testing.T) {
	for code, holidays := range countries() {
		c, theirs := compile(t, model.WorkCalendar{Country: code}), cal.NewBusinessCalendar()
		for _, h := range holidays {
			theirs.AddHoliday(h.Clone(nil))
		}
		for day := date(2027, 1, 1); day.Year() < 2028; day = day.Add(oneDay) {
			// The library stops at the first holiday of a day, which may be one that is observed on another.
			if actual, observed, _ := theirs.IsHoliday(day); c.works(day) != theirs.IsWorkday(day) && (!actual || observed) {
				t.Errorf("%s: %s is %s", code, day.Format(time.DateOnly), c.Explain(day))
			}
		}
		if c.Working(1968, time.December) == 0 || c.Working(2201, time.January) == 0 {
			t.Errorf("%s has no working days at the ends of time", code)
		}
	}
}

func TestCalendarsAreRefused(t *testing.T) {
	for want, spec := range map[string]model.WorkCalendar{
		"published each year":  {Country: "CN"},
		"use one of AU-ACT, ":  {Country: "AU"},
		"use one of AT, AU, ":  {Country: "XX"},
		`weekend: "none"`:      {Weekend: []string{"sat", "none"}},
		`weekend: "sat"`:       {Weekend: []string{"sat", "sat"}},
		"holidays: 1001":       {Holidays: make([]model.DaySpan, model.MaxDaySpans+1)},
		`workdays: "2027-1-1"`: {Workdays: []model.DaySpan{{From: "2027-1-1"}}},
		"only with yearly":     {Holidays: []model.DaySpan{{From: "2027-01-01", Nth: 1}}},
		"is not one line":      {Holidays: []model.DaySpan{{From: "2027-01-01", Name: "a\x1b[2J"}}},
	} {
		spec.Namespace, spec.Name = "default", "c"
		if _, err := Compile(&spec); !errors.Is(err, model.ErrInvalid) || !strings.Contains(err.Error(), want) {
			t.Errorf("%v, want %s", err, want)
		}
	}
	for text, want := range map[string]string{
		"2027-02-30": "is not a day", "2027-01-01..": "is not a day", "1.1.2027": "is not a day", "2027-01-01 - 2027-01-03": "is not a day",
		"2027-01-01 to 2027-01-03": "is not a day", "2027-01-03..2027-01-01": "run backwards", "2027-01-01..2029-01-01": "split them", "2300-01-01": "1970 to 2199",
	} {
		if _, err := ParseSpan(text); !strings.Contains(fmt.Sprint(err), want) {
			t.Errorf("%s: %v, want %s", text, err, want)
		}
	}
}

func TestWarning(t *testing.T) {
	dated := spans(t, "2026-10-01", "12-25")
	for _, c := range []struct {
		spec model.WorkCalendar
		now  time.Time
		want string
	}{
		{model.WorkCalendar{Holidays: dated}, date(2026, 11, 30), ""},
		{model.WorkCalendar{Holidays: dated}, date(2026, 12, 1), "no days of 2027"},
		{model.WorkCalendar{Holidays: dated}, date(2028, 6, 1), "no days of 2028"},
		{model.WorkCalendar{Holidays: dated, Workdays: spans(t, "2027-01-31")}, date(2026, 12, 31), ""},
		{model.WorkCalendar{Holidays: dated, Country: "DE"}, date(2028, 6, 1), ""},
		{model.WorkCalendar{Holidays: spans(t, "12-25")}, date(2028, 6, 1), ""},
	} {
		if got := Warning(&c.spec, c.now); !strings.Contains(got, c.want) || (got == "") != (c.want == "") {
			t.Errorf("%+v at %v: %q", c.spec, c.now, got)
		}
	}
}
