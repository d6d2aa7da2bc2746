package cronspec

import (
	"math/rand/v2"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/timetable/cron"
)

// firstGrammar is the shape of the expressions that programs before model.FeatureTriggers.Format() take.
var firstGrammar = func() *regexp.Regexp {
	const field = `(?:[0-9*,/-]|JAN|FEB|MAR|APR|MAY|JUN|JUL|AUG|SEP|OCT|NOV|DEC|SUN|MON|TUE|WED|THU|FRI|SAT)+`
	return regexp.MustCompile(`^[ \t]*(?:@[A-Z]+|` + field + `(?:[ \t]+` + field + `){4,5})[ \t]*$`)
}()

// requireFormat reports whether the parser takes the expression.
func requireFormat(t *testing.T, expr string) bool {
	if _, err := cron.Parse(expr); err != nil {
		return false
	}
	want := model.FeatureTriggers.Format()
	if firstGrammar.MatchString(strings.ToUpper(expr)) {
		want = model.BaseFormat
	}
	for _, s := range []model.Schedule{{Cron: expr}, {Every: model.Day, Blackout: []model.Blackout{{Cron: expr}}}} {
		if got := (&model.JobSpec{Schedules: []model.Schedule{s}}).Format(); got != want {
			t.Errorf("%q has format %d, want %d", expr, got, want)
		}
	}
	return true
}

func FuzzFormatOfExpressions(f *testing.F) {
	for _, expr := range []string{"@hourly", " @Weekly", "0 0 * jul wed-thu", "0 0 * * thul", "0 0 0 * * * *", "0 0 LW * ?", "H(0-9)/2 ~ * * 1#2"} {
		f.Add(expr)
	}
	f.Fuzz(func(t *testing.T, expr string) { requireFormat(t, expr) })
}

func TestFormatOfRandomExpressions(t *testing.T) {
	items := strings.Fields("* * * * * * * * * 1 1 1 5 5 1-5 */2 2,4 jul JUL,2 wed THU-fri 2027 ? L l-2 lw 3W wedl 5L thu#2 h H/2 H(1-5) ~ 1~5/2")
	random, taken := rand.New(rand.NewPCG(1, 2)), 0
	for range 30_000 {
		fields := make([]string, 5+random.IntN(3))
		for i := range fields {
			fields[i] = items[random.IntN(len(items))]
		}
		if requireFormat(t, strings.Join(fields, []string{" ", "\t "}[random.IntN(2)])) {
			taken++
		}
	}
	if taken < 3000 {
		t.Errorf("only %d expressions were valid", taken)
	}
}

func china() *model.WorkCalendar {
	return &model.WorkCalendar{
		Namespace: "default", Name: "cn",
		Holidays: []model.DaySpan{{From: "2026-10-01", To: "2026-10-07", Name: "国庆节"}}, Workdays: []model.DaySpan{{From: "2026-10-10"}},
	}
}

func TestCauseOfASkip(t *testing.T) {
	for _, c := range []struct {
		onlyOn   string
		calendar *model.WorkCalendar
		day      int
		want     string
	}{
		{"cn.workdays", china(), 1, "2026-10-01 is a holiday (国庆节) in calendar cn"},
		{"cn.workdays", china(), 10, ""},
		{"cn.workdays", china(), 11, "2026-10-11 is a Sunday in calendar cn"},
		{"cn.holidays", china(), 10, "2026-10-10 is a working day in calendar cn"},
		{"cn.holidays", china(), 11, ""},
		{"cn.workdays", nil, 1, ""},
	} {
		s, err := Compile(model.JobKey{}, &model.Schedule{Cron: "0 7 * * *", Timezone: "Asia/Shanghai", OnlyOn: c.onlyOn, Calendar: c.calendar})
		if err != nil {
			t.Fatal(err)
		}
		got := ""
		if cause := CalendarCause(s, "cn", time.Date(2026, 10, c.day, -1, 0, 0, 0, time.UTC)); cause != nil {
			got = cause.Text
		}
		if got != c.want {
			t.Errorf("%s on day %d: %q, want %q", c.onlyOn, c.day, got, c.want)
		}
	}
}

func BenchmarkNextWithCalendar(b *testing.B) {
	never := &model.WorkCalendar{Namespace: "default", Name: "cn", Weekend: strings.Fields("mon tue wed thu fri sat sun")}
	for name, s := range map[string]model.Schedule{
		"skip":           {Cron: "0 9 * * *", Calendar: china()},
		"previous":       {Cron: "0 9 L * ?", Calendar: china(), Otherwise: model.OtherwisePrevious},
		"country":        {Cron: "0 9 1 * ?", Calendar: &model.WorkCalendar{Namespace: "default", Name: "cn", Country: "US"}, Otherwise: model.OtherwiseNext},
		"no allowed day": {Cron: "0 9 * * *", Calendar: never, Otherwise: model.OtherwiseNext},
		"year 2199":      {Cron: "0 0 9 31 12 ? 2199", Calendar: china(), Otherwise: model.OtherwisePrevious},
	} {
		b.Run(name, func(b *testing.B) {
			s.OnlyOn, s.Timezone = "cn.workdays", "Europe/Berlin"
			compiled, err := Compile(model.JobKey{}, &s)
			if err != nil {
				b.Fatal(err)
			}
			for b.Loop() {
				t, _, _ := compiled.Next(time.Date(2026, 9, 30, 12, 0, 0, 0, time.UTC))
				compiled.Skipped(t)
			}
		})
	}
}
