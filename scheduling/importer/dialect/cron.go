package dialect

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/rota-scheduler/rota/scheduling/importer/draft"
	"github.com/rota-scheduler/rota/scheduling/timetable/cron"
)

// maxExpression bounds what is read, in bytes.
const maxExpression = 1024

// Dialect is the way in which one program reads cron expressions.
type Dialect struct {
	name string
	// counts are the numbers of fields that it takes, seconds the least of them that begins with seconds.
	counts  []int
	seconds int
	// sunday is the number of the first day of the week.
	sunday int
	// extended: it has L, W and #. tilde: it has ~. wraps: a backward range wraps around.
	extended, tilde, wraps bool
	// gap and repeat are what it does when the clock changes, where rota's defaults differ.
	gap    cron.GapRule
	repeat cron.RepeatRule
}

// The dialects.
var (
	// Vixie is that of Debian's cron and of cronie.
	Vixie = &Dialect{name: "cron", counts: []int{5}, seconds: 6, tilde: true}
	// Robfig is that of Kubernetes.
	Robfig = &Dialect{name: "Kubernetes", counts: []int{5}, seconds: 6, gap: cron.GapSkip, repeat: cron.RepeatBoth}
	// Dkron is Robfig with seconds and ~.
	Dkron = &Dialect{name: "Dkron", counts: []int{6}, seconds: 6, tilde: true, gap: cron.GapSkip, repeat: cron.RepeatBoth}
	// Cronexpr is that of Nomad: a sixth field is the year.
	Cronexpr = &Dialect{name: "Nomad", counts: []int{5, 6, 7}, seconds: 7, extended: true, gap: cron.GapSkip, repeat: cron.RepeatBoth}
	// Quartz is that of XXL-JOB.
	Quartz = &Dialect{name: "Quartz", counts: []int{6, 7}, seconds: 6, sunday: 1, extended: true, wraps: true, gap: cron.GapSkip}
)

// Add gives a job the schedule of an expression in a zone. What cannot be read leaves the job out, and what the
// other program did not run as it looks pauses it.
func (d *Dialect) Add(job *draft.Job, expr, zone, misfire string) {
	s, doubt, err := d.translate(expr)
	if err != nil {
		job.Notef(draft.LeftOut, "the schedule %q is invalid or not supported: %v", expr, err)
		return
	}
	if doubt != "" {
		job.Notef(draft.Paused, "%s", doubt)
	}
	if strings.Contains(s.Cron, "~") {
		job.Notef(draft.Remark, "rota derives the value of ~ from the job's name, so it may differ from the previous value")
	}
	s.Timezone, s.Misfire = zone, misfire
	setDaylight(&s, d.gap, d.repeat)
	job.Schedules = append(job.Schedules, s)
}

// CutZone returns an expression of Robfig without its TZ= or CRON_TZ=, and the zone that this names, or otherwise.
func CutZone(expr, otherwise string) (rest, zone string) {
	prefix, rest, _ := strings.Cut(expr, " ")
	if zone, ok := strings.CutPrefix(strings.TrimPrefix(prefix, "CRON_"), "TZ="); ok {
		return rest, zone
	}
	return expr, otherwise
}

func (d *Dialect) translate(expr string) (s draft.Schedule, doubt string, err error) {
	texts := strings.Fields(expr)
	switch {
	case len(expr) > maxExpression:
		return s, "", fmt.Errorf("it is longer than %d bytes", maxExpression)
	case len(texts) > 0 && texts[0][0] == '@':
		s, err = macro(texts)
		return s, "", err
	case !slices.Contains(d.counts, len(texts)):
		return s, "", fmt.Errorf("it has %d fields, but %s requires %s", len(texts), d.name, strings.ReplaceAll(strings.Trim(fmt.Sprint(d.counts), "[]"), " ", " or "))
	case len(texts) < d.seconds:
		texts = slices.Insert(texts, 0, "0")
	}
	r := reader{Dialect: d}
	fields := make([]*field, len(texts))
	for i, u := range []unit{seconds, minutes, hours, days, months, weekdays, years}[:len(texts)] {
		if fields[i], err = r.field(u, texts[i]); err != nil {
			return s, "", err
		}
	}
	day, weekday := fields[3], fields[5]
	both := day.any || weekday.any
	if d == Vixie {
		both = texts[3][0] == '*' || texts[5][0] == '*'
	} else if d == Quartz && !both {
		return s, "", errors.New("one of the two day fields must be ? in Quartz")
	}
	return assemble(fields, both), r.doubt, nil
}

func macro(words []string) (draft.Schedule, error) {
	switch {
	case words[0] == "@every" && len(words) == 2:
		period, err := time.ParseDuration(words[1])
		return draft.Schedule{Every: max(period.Truncate(time.Second), time.Second)}, err
	case words[0] == "@minutely" && len(words) == 1:
		return draft.Schedule{Cron: "* * * * *"}, nil
	}
	expr := strings.Join(words, " ")
	_, err := cron.Parse(expr)
	return draft.Schedule{Cron: strings.ToLower(expr)}, err
}

// assemble makes a schedule of fields from seconds to weekdays or years. both: a day must match both day fields.
func assemble(fields []*field, both bool) (s draft.Schedule) {
	texts := make([]string, len(fields))
	for i, f := range fields {
		texts[i] = f.String()
	}
	starred := func() bool { return texts[3][0] == '*' || texts[5][0] == '*' } // rota then takes both
	if !both && starred() {
		fields[3].text, fields[5].text = "", ""
		if texts[3], texts[5] = fields[3].String(), fields[5].String(); starred() {
			texts[3], texts[5] = "*", "*" // one of them alone is every day
		}
	} else if both && !starred() {
		s.DayMatch = "both"
	}
	if len(texts) == 7 && texts[6] == "*" {
		texts = texts[:6]
	}
	if len(texts) == 6 && texts[0] == "0" {
		texts = texts[1:]
	}
	s.Cron = strings.Join(texts, " ")
	return s
}

// setDaylight says what a schedule of fixed times does when the clock changes, if that of its zone does.
func setDaylight(s *draft.Schedule, gap cron.GapRule, repeat cron.RepeatRule) {
	fields := strings.Fields(s.Cron)
	if len(fields) > 5 {
		fields = fields[1:]
	}
	if len(fields) < 5 || fields[0][0] == '*' || fields[1][0] == '*' {
		return
	}
	zone, err := cron.LoadZone(s.Timezone)
	if err != nil {
		return // the job is refused for it
	}
	// A fixed date keeps the result the same from year to year.
	if _, end := time.Date(2026, 1, 1, 0, 0, 0, 0, zone).ZoneBounds(); !end.IsZero() && end.Year() == 2026 {
		s.DSTGap, s.DSTRepeat = string(gap), string(repeat)
	}
}

// Lists is a timing of Cronicle: a time must be in all of its lists, and an empty one has every value.
type Lists struct{ Minutes, Hours, Days, Months, Weekdays, Years []int }

// Schedule returns the schedule of the lists in a zone.
func (l Lists) Schedule(zone, misfire string) (draft.Schedule, error) {
	fields := []*field{
		{unit: seconds, values: []int{0}}, {unit: minutes, values: l.Minutes}, {unit: hours, values: l.Hours}, {unit: days, values: l.Days},
		{unit: months, values: l.Months}, {unit: weekdays, values: l.Weekdays}, {unit: years, values: l.Years},
	}
	for _, f := range fields {
		if len(f.values) == 0 {
			f.text = "*"
		} else if slices.Min(f.values) < f.unit.min || slices.Max(f.values) > f.unit.max {
			return draft.Schedule{}, fmt.Errorf("%s: the values must be from %d to %d", f.unit.name, f.unit.min, f.unit.max)
		}
	}
	s := assemble(fields, true)
	s.Timezone, s.Misfire = zone, misfire
	setDaylight(&s, cron.GapSkip, cron.RepeatBoth)
	return s, nil
}
