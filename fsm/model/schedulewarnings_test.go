package model

import (
	"strings"
	"testing"
)

func TestScheduleWarnings(t *testing.T) {
	cn := &WorkCalendar{Name: "cn", Workdays: []DaySpan{{From: "2026-10-10"}}}
	for _, c := range []struct {
		Schedule
		want string
	}{
		{Schedule{Cron: "0 0 9 ? * 6#3"}, "as names"},
		{Schedule{Cron: "0 0 9 ? * 2-6 *"}, "as names"},
		{Schedule{Cron: "0 0 9 ? * FRI#3"}, ""},
		{Schedule{Cron: "0 0 0 * * ? *"}, ""},
		{Schedule{Cron: "0 9 * * 1-5"}, ""},
		{Schedule{Cron: "0 9 * * MON/2"}, "every second week"},
		{Schedule{Cron: "0 9 * * mon-fri", OnlyOn: "cn.workdays", Calendar: cn}, "on weekends"},
		{Schedule{Cron: "0 9 * * *", OnlyOn: "cn.workdays", Calendar: cn}, ""},
		{Schedule{Cron: "0 18 L * *", OnlyOn: "cn.workdays"}, "no run in a month"},
		{Schedule{Cron: "0 18 L * *", OnlyOn: "cn.workdays", Otherwise: OtherwiseSkip}, ""},
		{Schedule{Every: 14 * Day, Timezone: "Asia/Shanghai"}, "Thursday"},
		{Schedule{Every: 14 * Day, Timezone: "Asia/Shanghai", From: "2026-12-21T09:00"}, ""},
		{Schedule{Cron: "@daily"}, ""},
	} {
		if got := strings.Join(c.warnings(), "\n"); !strings.Contains(got, c.want) || c.want == "" && got != "" {
			t.Errorf("%s: %q, want %q", c.Describe(), got, c.want)
		}
	}
}
