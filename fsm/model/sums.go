package model

import "slices"

// Class encodes a fire's outcome, its reason and the result of its run as one number. The values are stored, so they
// must not change.
type Class int32

// ClassHealed counts the skipped times that were healed. They are also counted in their own class.
const ClassHealed Class = -1

// The parts of a class by their numbers, at most 16 of each. New ones go at the end.
var (
	classOutcomes = [...]string{"", OutcomeRan, OutcomeSkipped}
	classReasons  = [...]string{"", ReasonOverlap, ReasonMissed, ReasonPaused, ReasonBlackout, ReasonSuperseded, ReasonLost, ReasonRestored, ReasonCalendar, ReasonShadow}
	classResults  = [...]RunState{"", RunSucceeded, RunFailed, RunCancelled}
)

// Reasons returns all reasons for an outcome.
func Reasons() []string { return slices.Clone(classReasons[1:]) }

// SkipReasons returns the reasons for which a fire can be skipped.
func SkipReasons() []string {
	return slices.DeleteFunc(Reasons(), func(reason string) bool { return reason == ReasonLost })
}

// Class returns the class of the fire.
func (f *Fire) Class() Class {
	return placeOf(classOutcomes[:], f.Outcome)<<8 | placeOf(classReasons[:], f.Reason)<<4 | placeOf(classResults[:], f.Result)
}

func placeOf[T ~string](parts []T, part T) Class { return Class(max(slices.Index(parts, part), 0)) }

func partAt[T ~string](parts []T, c Class) T {
	if i := int(c & 15); i < len(parts) {
		return parts[i]
	}
	return ""
}

// Outcome returns ran or skipped, or "" if the fire is undecided.
func (c Class) Outcome() string { return partAt(classOutcomes[:], c>>8) }

// Reason returns the reason for the outcome, or "".
func (c Class) Reason() string { return partAt(classReasons[:], c>>4) }

// Result returns the result of the run, or "" if no run has ended.
func (c Class) Result() RunState { return partAt(classResults[:], c) }

// IsMishap reports whether the fire's run has failed or was cancelled, or the fire was skipped for a reason that is not
// intended. Only such a fire can have work that is undone by accident.
func (c Class) IsMishap() bool {
	if c.Outcome() == OutcomeSkipped {
		kind := SkipKindOf(c.Reason())
		return kind.Owed && !kind.Intended || kind.Reason == ReasonRestored
	}
	return c.Result() == RunFailed || c.Result() == RunCancelled
}

// Day is the length of a day in UTC.
const Day = Duration(24 * 3600 * 1e9)

// KeptSumDays is the number of days before a job's oldest ledger row for which sums are kept.
const KeptSumDays = 400

// maxDaySums bounds the sums of a job whose times do not come in order.
const maxDaySums = 16 * KeptSumDays

// Sums counts the outcomes of a job's expired ledger rows, by UTC day and class. A value is immutable, and nil means
// that nothing was counted.
type Sums struct {
	// From and Until are the first and the last time that is counted.
	From  Time `codec:"f"`
	Until Time `codec:"u"`
	// Open holds the most recently updated day, and Closed holds the other days. Consecutive days with equal counts
	// share one entry, so a year of a regular job needs only a few entries.
	Open   []DaySum `codec:"o,omitempty"`
	Closed []DaySum `codec:"c,omitempty"`
}

// DaySum records Count outcomes of one class on each of Days consecutive days. Day is the first of them, in days since
// 1970.
type DaySum struct {
	Day   int32 `codec:"d"`
	Days  int32 `codec:"n"`
	Class Class `codec:"k"`
	Count int   `codec:"c"`
}

func dayOf(t Time) int32 { return int32(t / Time(Day)) }

func startOfDay(day int32) Time { return Time(day) * Time(Day) }

// With returns the sums with a ledger row added. A row that covers several days is spread evenly over them.
func (s *Sums) With(f *Fire) *Sums {
	next := Sums{From: f.ScheduledAt, Until: f.Last()}
	if s != nil {
		next = Sums{min(s.From, next.From), max(s.Until, next.Until), slices.Clone(s.Open), s.Closed}
	}
	first, last := dayOf(f.ScheduledAt), dayOf(f.Last())
	counted := 0
	if step := (f.Last() - f.ScheduledAt) / Time(max(f.Times()-1, 1)); step > 0 {
		for day := max(first, last-KeptSumDays-1); day < last; day++ {
			sofar := min(int((startOfDay(day+1)-1-f.ScheduledAt)/step)+1, f.Times())
			next.add(day, f.Class(), sofar-counted)
			counted = sofar
		}
	}
	next.add(last, f.Class(), f.Times()-counted)
	next.add(last, ClassHealed, f.Healed)
	return &next
}

// Class returns the class of the outcome that would stand for the run.
func (r *Run) Class() Class { return r.asFire().Class() }

func (r *Run) asFire() *Fire {
	return &Fire{ScheduledAt: r.DueAt(), Outcome: OutcomeRan, Result: r.State}
}

// WithRun returns the sums with an ended run added.
func (s *Sums) WithRun(r *Run) *Sums { return s.With(r.asFire()) }

func (s *Sums) add(day int32, class Class, n int) {
	if n == 0 {
		return
	}
	if len(s.Open) > 0 && s.Open[0].Day != day {
		s.closeDay()
		s.dropBefore(day - KeptSumDays)
	}
	if i := slices.IndexFunc(s.Open, func(d DaySum) bool { return d.Class == class }); i >= 0 {
		s.Open[i].Count += n
		return
	}
	s.Open = append(s.Open, DaySum{day, 1, class, n})
}

// closeDay moves the open sums into a copy of the closed ones.
func (s *Sums) closeDay() {
	s.Closed = slices.Clone(s.Closed[max(len(s.Closed)-maxDaySums, 0):])
	for _, open := range s.Open {
		i := slices.IndexFunc(s.Closed, func(d DaySum) bool {
			return d.Day+d.Days == open.Day && d.Class == open.Class && d.Count == open.Count
		})
		if i >= 0 {
			s.Closed[i].Days++
		} else {
			s.Closed = append(s.Closed, open)
		}
	}
	s.Open = nil
}

func (s *Sums) dropBefore(day int32) {
	s.From = max(s.From, startOfDay(day))
	for i := range s.Closed {
		if d := &s.Closed[i]; d.Day < day {
			d.Day, d.Days = day, d.Day+d.Days-day
		}
	}
	s.Closed = slices.DeleteFunc(s.Closed, func(d DaySum) bool { return d.Days <= 0 })
}

// Before returns the sums without the days after the day of t. It returns nil if nothing before t is counted.
func (s *Sums) Before(t Time) *Sums {
	if t <= s.From {
		return nil
	}
	next := &Sums{From: s.From, Until: min(s.Until, t-1)}
	for _, d := range slices.Concat(s.Closed, s.Open) {
		if d.Days = min(d.Days, dayOf(t-1)+1-d.Day); d.Days > 0 {
			next.Closed = append(next.Closed, d)
		}
	}
	return next
}

// Covers reports whether t lies between the first and the last time that is counted.
func (s *Sums) Covers(t Time) bool { return s != nil && s.From <= t && t <= s.Until }

// Count calls add with the counts of the days that overlap [from, to). It may call add several times for one class.
func (s *Sums) Count(from, to Time, add func(class Class, n int)) {
	if s == nil || from > s.Until || to <= s.From {
		return
	}
	first, end := dayOf(from), dayOf(to-1)+1
	for _, sums := range [...][]DaySum{s.Closed, s.Open} {
		for _, d := range sums {
			if days := min(d.Day+d.Days, end) - max(d.Day, first); days > 0 {
				add(d.Class, int(days)*d.Count)
			}
		}
	}
}
