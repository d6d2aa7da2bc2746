package workdays

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"
	"unicode"

	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
)

const oneDay = 24 * time.Hour

// period is a model.DaySpan whose days are parsed.
type period struct {
	from, to time.Time
	name     string
	yearly   bool
	nth      int
}

func date(year int, month time.Month, day int) time.Time {
	return time.Date(year, month, day, 0, 0, 0, 0, time.UTC)
}

func later(a, b time.Time) time.Time {
	if a.After(b) {
		return a
	}
	return b
}

// periodsOf leaves out what is not valid.
func periodsOf(spans []model.DaySpan) []period {
	periods := make([]period, 0, len(spans))
	for _, s := range spans {
		if from, to, err := s.Days(); err == nil {
			periods = append(periods, period{from, to, s.Name, s.Yearly, s.Nth})
		}
	}
	return periods
}

func (p period) span() model.DaySpan {
	s := model.DaySpan{From: p.from.Format(time.DateOnly), Name: p.name, Yearly: p.yearly, Nth: p.nth}
	if !p.to.Equal(p.from) {
		s.To = p.to.Format(time.DateOnly)
	}
	return s
}

// in returns the repetition that begins in a year. There is none before the first, nor if the year lacks the day.
func (p period) in(year int) (period, bool) {
	first, month, day := p.from.Date()
	if year < first {
		return p, false
	}
	if p.nth == 0 {
		endYear, endMonth, endDay := p.to.Date()
		endYear += year - first
		p.from, p.to = date(year, month, day), date(endYear, endMonth, min(endDay, date(endYear, endMonth+1, 0).Day()))
		return p, !p.to.Before(p.from)
	}
	week := date(year, month, 1+7*(p.nth-1))
	if p.nth < 0 {
		week = date(year, month+1, 1+7*p.nth)
	}
	from := week.AddDate(0, 0, int(p.from.Weekday()-week.Weekday()+7)%7)
	p.from, p.to = from, from.Add(p.to.Sub(p.from))
	return p, from.Month() == month
}

// Sorted returns valid spans in their order, with those of one name joined where they touch.
func Sorted(spans []model.DaySpan) []model.DaySpan {
	periods := periodsOf(spans)
	slices.SortStableFunc(periods, func(a, b period) int {
		return cmp.Or(a.from.Compare(b.from), a.to.Compare(b.to), cmp.Compare(a.name, b.name))
	})
	var sorted []model.DaySpan
	for i := 0; i < len(periods); {
		p := periods[i]
		for i++; i < len(periods) && p.joins(periods[i]); i++ {
			p.to = later(p.to, periods[i].to)
		}
		sorted = append(sorted, p.span())
	}
	return sorted
}

func (p period) joins(next period) bool {
	return p == next || !p.yearly && !next.yearly && p.name == next.name &&
		!next.from.After(p.to.Add(oneDay)) && next.to.Sub(p.from) < model.MaxSpanDays*oneDay
}

// yearlyFrom is the year from which days without a year count: the first one with a 29 February.
const yearlyFrom = 1972

// ParseSpan reads an entry of a list: "2026-10-01", "2026-10-01..2026-10-07", or either without years for
// every year. A name may follow after a space.
func ParseSpan(text string) (model.DaySpan, error) {
	days, name, _ := strings.Cut(strings.Replace(strings.TrimSpace(text), " .. ", "..", 1), " ")
	if err := input.Plain(days); err != nil {
		return model.DaySpan{}, fmt.Errorf("the day %w", err)
	}
	s := model.DaySpan{Name: cleanName(name)}
	from, to, ranged := strings.Cut(days, "..")
	s.From, s.To = from, to
	if s.Yearly = len(from) == len("12-25"); s.Yearly {
		s.From = fmt.Sprintf("%d-%s", yearlyFrom, from)
		if ranged && to < from {
			s.To = fmt.Sprintf("%d-%s", yearlyFrom+1, to)
		} else if ranged {
			s.To = fmt.Sprintf("%d-%s", yearlyFrom, to)
		}
	}
	_, badFrom := time.Parse(time.DateOnly, s.From)
	_, badTo := time.Parse(time.DateOnly, s.To)
	if badFrom != nil || ranged && badTo != nil || beginsWithDay(name) {
		return s, fmt.Errorf(`%.64q is not a day or a range of days: write "2026-10-01", "2026-10-01..2026-10-07", `+
			`or "12-25" for every year; a name may follow after a space`, text)
	}
	_, _, err := s.Days()
	return s, err
}

// beginsWithDay finds the end of a range that is written another way, and would pass for a name.
func beginsWithDay(name string) bool {
	name = strings.TrimLeft(strings.TrimPrefix(strings.TrimSpace(name), "to"), " .-–—~,/至到")
	for _, layout := range [...]string{time.DateOnly, "01-02"} {
		if _, err := time.Parse(layout, name[:min(len(name), len(layout))]); err == nil {
			return true
		}
	}
	return false
}

// cleanName makes one short line of a name.
func cleanName(name string) string {
	name = strings.Join(strings.FieldsFunc(strings.ToValidUTF8(name, ""), func(r rune) bool { return unicode.IsSpace(r) || unicode.IsControl(r) }), " ")
	return strings.ToValidUTF8(name[:min(len(name), model.MaxDayNameBytes)], "")
}
