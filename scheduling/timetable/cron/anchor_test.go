package cron

import (
	"fmt"
	"strings"
	"testing"
	"time"
)

const day = 24 * time.Hour

func TestFrom(t *testing.T) {
	for _, c := range []struct {
		spec Spec
		want string
	}{
		{Spec{Every: 14 * day, From: "2027-03-15T09:00"}, "03-15 09:00 CET, 03-29 09:00 CEST, 04-12 09:00 CEST"},
		{Spec{Every: 3 * day, From: "2027-10-29"}, "10-29 00:00 CEST, 11-01 00:00 CET, 11-04 00:00 CET"},
		{Spec{Every: 36 * time.Hour, From: "2027-03-27 09:00:00"}, "03-27 09:00 CET, 03-28 22:00 CEST, 03-30 10:00 CEST"},
		{Spec{Every: day, From: "2027-03-28T02:30"}, "03-28 03:00 CEST, 03-29 02:30 CEST, 03-30 02:30 CEST"},
		{Spec{Every: day, From: "2027-03-27T02:30", DSTGap: GapSkip}, "03-27 02:30 CET, 03-29 02:30 CEST, 03-30 02:30 CEST"},
		{Spec{Every: day, From: "2027-10-31T02:30", DSTRepeat: RepeatBoth}, "10-31 02:30 CEST, 10-31 02:30 CET, 11-01 02:30 CET"},
		{Spec{Every: 7 * time.Minute, From: "2027-10-31T02:50"}, "10-31 02:50 CEST, 10-31 02:57 CEST, 10-31 02:04 CET"},
	} {
		c.spec.Timezone = "Europe/Berlin"
		times, _, err := mustCompile(t, c.spec).Between(time.Time{}, at(t, "2100-01-01T00:00:00Z"), 3)
		var got []string
		for _, due := range times {
			got = append(got, due.In(mustZone(t, c.spec.Timezone)).Format("01-02 15:04 MST"))
		}
		if err != nil || strings.Join(got, ", ") != c.want {
			t.Errorf("%v from %s: %v, %v", c.spec.Every, c.spec.From, got, err)
		}
	}
}

func TestCalendarDaysAgreeWithAddDate(t *testing.T) {
	for _, name := range []string{"UTC", "America/New_York", "Australia/Lord_Howe"} {
		for _, n := range []int{1, 2, 14, 31, 45, 366} {
			first, end := time.Date(2026, 12, 21, 9, 0, 5, 0, mustZone(t, name)), at(t, "2041-01-01T00:00:00Z")
			var want []time.Time
			for due := first; due.Before(end); due = due.AddDate(0, 0, n) {
				want = append(want, due)
			}
			s := mustCompile(t, Spec{Every: time.Duration(n) * day, From: "2026-12-21T09:00:05", Timezone: name})
			requireTimes(t, fmt.Sprint(name, n), s, first.AddDate(-2, 0, 0), end, want)
		}
	}
}

func TestDaysAreRefused(t *testing.T) {
	for want, spec := range map[string]Spec{
		"from: the time is read in the schedule's zone": {Every: day, From: "2027-01-01T09:00:00+08:00"},
		"leave out its offset":                          {Every: day, From: "2027-01-01T09:00Z"},
		`from: "2027-02-30" is not a valid time`:        {Every: day, From: "2027-02-30"},
		"from: the time has a fraction":                 {Every: day, From: "2027-01-01T09:00:00.5"},
		`from: "1969-12-31" is out of range`:            {Every: day, From: "1969-12-31"},
		"from: applies only to every":                   {Cron: "@daily", From: "2027-01-01"},
		"is before from":                                {Every: day, From: "2027-01-01", NotAfter: time.Unix(1e9, 0)},
		"day_match: applies to cron only":               {Every: day, DayMatch: MatchBoth},
		`day_match: "all" is not a rule`:                {Cron: "@daily", DayMatch: "all"},
		"day_match: no day matches":                     {Cron: "0 0 20 * 1#1", DayMatch: MatchBoth},
		`otherwise: "later" is not a rule`:              {Cron: "@daily", Otherwise: "later"},
		"otherwise: this period has no time of day":     {Every: day, Otherwise: Next},
		"cron: the schedule is never due":               {Cron: "0 30 2 ? 3 0L 2027", Timezone: "Europe/Berlin", DSTGap: GapSkip},
	} {
		if _, err := Compile(spec); !strings.Contains(fmt.Sprint(err), want) {
			t.Errorf("%v, want %s", err, want)
		}
	}
}
