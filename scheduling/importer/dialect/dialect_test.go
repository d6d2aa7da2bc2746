package dialect

import (
	"cmp"
	"testing"

	"github.com/rota-scheduler/rota/scheduling/importer/draft"
)

func describe(s draft.Schedule, doubt string, err error) string {
	switch {
	case err != nil:
		return "refused"
	case doubt != "":
		return s.Cron + ", in doubt"
	case s.DayMatch != "":
		return s.Cron + ", " + s.DayMatch
	}
	return cmp.Or(s.Cron, s.Every.String())
}

func TestCron(t *testing.T) {
	for _, c := range []struct {
		dialect    *Dialect
		expr, want string
	}{
		{Vixie, "1-5/2 0 */2 jan sun-tue", "1-5/2 0 */2 jan sun-tue"},
		{Vixie, "*/90 0 * * 5-7", "0 0 * * 5-7"},
		{Vixie, "0 0 * * fri-mon", "0 0 * * SUN,MON,FRI,SAT, in doubt"},
		{Vixie, "5/10 * * * *", "5/10 * * * *, in doubt"},
		{Vixie, "0 0 L * *", "refused"},
		{Robfig, "0 0 */2 * 1", "0 0 1-31/2 * MON"},
		{Robfig, "0 0 */1 * 1", "0 0 */1 * 1"},
		{Robfig, "0 0 5,* * 1", "0 0 5,* * 1, both"},
		{Robfig, "0 0 ? * 1", "0 0 * * 1"},
		{Robfig, "@every 90m500ms", "1h30m0s"},
		{Dkron, "10 ~ 3 * * *", "10 ~ 3 * * *"},
		{Dkron, "0 3 * * *", "refused"},
		{Cronexpr, "1 2 3 4 * 2030", "0 1 2 3 4 * 2030"},
		{Cronexpr, "*/5 * * * * *", "*/5 * * * *"},
		{Cronexpr, "0 0 15 * */1", "0 0 * * *"},
		{Cronexpr, "0 0 * * 5-7", "0 0 * * FRI,SAT"},
		{Cronexpr, "0 0 1,L * 7#2", "0 0 1,L * 0#2"},
		{Quartz, "0 0 0 * * ? *", "0 0 * * *"},
		{Quartz, "0 0 0 ? * 1", "0 0 * * SUN"},
		{Quartz, "0 0 0 ? * 2/2", "0 0 * * MON,WED,FRI"},
		{Quartz, "0 0 0 ? * 6L", "0 0 * * 5L"},
		{Quartz, "0 0 0 ? * FRI#3", "0 0 * * 5#3"},
		{Quartz, "0 0 0 ? * L", "0 0 * * SAT"},
		{Quartz, "/30 0 22-2/2 L-3 * ? 2030", "0,30 0 0,2,22 L-3 * * 2030"},
		{Quartz, "0 0 0 31W * ?", "0 0 31W * *, in doubt"},
		{Quartz, "0 0 0 ? * 0", "refused"},
		{Quartz, "0 0 0 1 * 2", "refused"},
	} {
		if got := describe(c.dialect.translate(c.expr)); got != c.want {
			t.Errorf("%s %q: got %q, want %q", c.dialect.name, c.expr, got, c.want)
		}
	}
}

func TestOnCalendar(t *testing.T) {
	for event, want := range map[string]string{
		"weekly":                "0 0 * * MON",
		"quarterly Asia/Tokyo":  "0 0 1 1,4,7,10 *",
		"*:0/10":                "0-50/10 * * * *",
		"Fri..Sun 9:05:30":      "30 5 9 * * SUN,FRI,SAT",
		"Mon, *-*-1..7":         "0 0 1-7 * MON, both",
		"*-02~03":               "0 0 L-2 2 *",
		"Mon *-05~03/1":         "0 0 L,L-1,L-2 5 MON, both",
		"30-01-02 6,18:00":      "0 0 6,18 2 1 * 2030",
		"Sun..Tue":              "refused",
		"12:00:00.5":            "refused",
		"*-*-* 12:00 13:00 UTC": "refused",
	} {
		s, err := OnCalendar(event, func(string) string { return "UTC" })
		if got := describe(s, "", err); got != want {
			t.Errorf("%q: got %q, want %q", event, got, want)
		}
	}
}
