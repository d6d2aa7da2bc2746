package cron

import (
	"strings"
	"testing"
	"time"
)

func TestWords(t *testing.T) {
	for _, c := range [][3]string{
		{"@daily", "at 00:00, every day", "每天，00:00"},
		{"@hourly", "at minute 0, every hour", "每小时，第0分"},
		{"* * * * *", "every minute", "每分钟"},
		{"*/10 * * * * *", "every 10 seconds", "每10秒"},
		{"*/45 * * * *", "at minute 0 and 45, every hour", "每小时，第0和45分"},
		{"*/15 9-17 * * MON-FRI", "every 15 minutes, from 09:00 to 17:59, on Monday to Friday", "每周一至周五，09:00至17:59，每15分钟"},
		{"5 30 2,14 * * 6,7", "at 02:30:05 and 14:30:05, on Saturday and Sunday", "每周六和周日，02:30:05和14:30:05"},
		{"0 0 13 * 5", "at 00:00, on day 13 of the month and also on Friday", "每月13日以及每周五，00:00"},
		{"0 0 */20 1 5", "at 00:00, on day 1 and 21 of the month if that falls on Friday, in January", "仅在1月，每月1和21日（仅限每周五），00:00"},
		{"0 0 1-31 * 5", "at 00:00, every day", "每天，00:00"},
	} {
		e, err := Parse(c[0])
		if got := [3]string{c[0], e.Words(English), e.Words(Chinese)}; err != nil || got != c {
			t.Errorf("got %q, %v", got, err)
		}
	}
}

func TestOccurrences(t *testing.T) {
	zone, err := LoadZone("Europe/Berlin")
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range [][3]string{
		{"30 2 * * *", "2026-03-28T00", "02:30+01 03:00+02gap 02:30+02"},
		{"0 3 * * *", "2026-03-28T00", "03:00+01 03:00+02"},
		{"30 2 * * *", "2026-10-24T00", "02:30+02 02:30+02fold 02:30+01"},
		{"0 * * * *", "2026-10-24T22", "01:00+02 02:00+02fold 02:00+01fold 03:00+01"},
	} {
		e, _ := Parse(c[0])
		after, _ := time.Parse("2006-01-02T15", c[1])
		var got []string
		for _, o := range e.Occurrences(zone, after, len(strings.Fields(c[2]))) {
			got = append(got, o.Time.Format("15:04-07")+o.DST)
		}
		if strings.Join(got, " ") != c[2] {
			t.Errorf("%q: got %q", c, got)
		}
	}
}
