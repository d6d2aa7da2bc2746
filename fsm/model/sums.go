package model

import "slices"

// Class is the outcome of a fire, its reason and the result of its run, as one number. It is stored.
type Class int32

// ClassHealed counts skipped times that were made up for. They count in their own class too.
const ClassHealed Class = -1

// The parts of a class by their numbers, at most 16 of each. New ones go at the end.
var (
	classOutcomes = [...]string{"", OutcomeRan, OutcomeSkipped}
	classReasons  = [...]string{"", ReasonOverlap, ReasonMissed, ReasonPaused, ReasonBlackout, ReasonSuperseded, ReasonLost, ReasonRestored, ReasonCalendar, ReasonShadow}
	classResults  = [...]RunState{"", RunSucceeded, RunFailed, RunCancelled}
)

// Reasons returns every reason of an outcome.
func Reasons() []string { return slices.Clone(classReasons[1:]) }

// SkipReasons returns those for which a fire is skipped.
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

// Outcome is ran or skipped; "" if undecided.
func (c Class) Outcome() string { return partAt(classOutcomes[:], c>>8) }

// Reason is that of the outcome, or "".
func (c Class) Reason() string { return partAt(classReasons[:], c>>4) }

// Result is how the run ended; "" if there is none that has.
func (c Class) Result() RunState { return partAt(classResults[:], c) }

// Day is a day of UTC.
const Day = Duration(24 * 3600 * 1e9)

// KeptSumDays is for how many days before the oldest row of its ledger a job has sums.
const KeptSumDays = 400

// maxDaySums bounds the sums of a job whose times do not come in order.
const maxDaySums = 16 * KeptSumDays

// Sums counts, by day of UTC and class, the outcomes of a job whose rows are no longer kept. A value
// never changes. Nil has counted nothing.
type Sums struct {
	// From and Until are the first and the last time that is counted.
	From  Time `codec:"f"`
	Until Time `codec:"u"`
	// Open has the day that was added to last. Closed has the others: equal days in a row share a sum, so
	// that a year of a regular job takes a few.
	Open   []DaySum `codec:"o,omitempty"`
	Closed []DaySum `codec:"c,omitempty"`
}

// DaySum is Count outcomes of a class on each of so many Days, from Day on, which counts from 1970.
type DaySum struct {
	Day   int32 `codec:"d"`
	Days  int32 `codec:"n"`
	Class Class `codec:"k"`
	Count int   `codec:"c"`
}

func dayOf(t Time) int32 { return int32(t / Time(Day)) }

func startOfDay(day int32) Time { return Time(day) * Time(Day) }

// With returns the sums with a row of the ledger. One that stands for several days is spread over
// them evenly.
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

// Before returns the sums without the days after that of t; nil if nothing before t is counted.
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

// Count calls add with the counts of the days that [from, to) touches, for a class maybe several times.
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
