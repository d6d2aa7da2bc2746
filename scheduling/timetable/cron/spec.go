package cron

import (
	"errors"
	"fmt"
	"time"
)

// Limits of a Spec.
const (
	MinEvery  = time.Second
	MaxEvery  = 366 * 24 * time.Hour
	MinJitter = time.Millisecond
	MaxJitter = 24 * time.Hour
	// MaxWindow is the maximum duration of a recurring blackout window. Use From and To for a longer window.
	MaxWindow  = 31 * 24 * time.Hour
	MaxAt      = 1000 // times in At
	MaxWindows = 64   // blackout windows
)

// Every schedule lies within [1970, 2200). The bound ends every search.
const (
	startSecond = 0
	endSecond   = 7258118400 // 2200-01-01T00:00:00Z
)

// GapRule determines what happens to a fixed time that the clock skips.
type GapRule string

const (
	GapRun  GapRule = "run"  // once, at the end of the gap; the default
	GapSkip GapRule = "skip" // not at all
)

// RepeatRule determines what happens to a fixed time that the clock shows twice.
type RepeatRule string

const (
	RepeatOnce RepeatRule = "once" // the first time only; the default
	RepeatBoth RepeatRule = "both" // both times
)

// DayMatch determines how the two day fields of an expression combine when both are restricted.
type DayMatch string

const (
	MatchEither DayMatch = "either" // a day that matches one of them is due; the default
	MatchBoth   DayMatch = "both"   // a day must match both
)

// Spec is the definition of a schedule. Exactly one of Cron, Every and At must be set. For all other fields, the zero
// value selects the default.
type Spec struct {
	Cron  string
	Every time.Duration
	At    []time.Time

	// DayMatch applies to Cron, but not to the expressions of blackout windows.
	DayMatch DayMatch

	// From is the first wall-clock time of Every, such as "2026-12-21T09:00". It can also include seconds, or be only a
	// date. With From, an interval of whole days counts calendar days, and any other interval counts elapsed time.
	From string

	// OnlyOn is the set of days on which work may start; nil means all days. A value of Otherwise other than Skip
	// requires Cron, At, or an interval of whole days with From.
	OnlyOn    Days
	Otherwise Otherwise
	// Pins override OnlyOn and Otherwise for single times. See [Schedule.Succeed].
	Pins []Pin

	// Timezone is the IANA name of the zone in which Cron, From, OnlyOn and the Cron of
	// blackout windows are read. Empty means UTC.
	Timezone string

	// Jitter shifts all times by the same amount in [0, Jitter). The amount is a hash of JitterSeed, which should be
	// the job's full name. It is a whole number of seconds, or of milliseconds if Jitter is less than a second. The
	// seed also determines the values of H and ~.
	Jitter     time.Duration
	JitterSeed string

	// NotBefore and NotAfter are inclusive bounds on the scheduled times. A zero value means no bound.
	NotBefore, NotAfter time.Time

	Blackout []Window

	// DSTGap and DSTRepeat apply to a Cron with fixed times; see the package documentation.
	DSTGap    GapRule
	DSTRepeat RepeatRule
}

// Window is a blackout period, in which no work should start. It either recurs, lasting Duration of elapsed time from
// each time of Cron, or is the single period [From, To).
type Window struct {
	Cron     string
	Duration time.Duration

	From, To time.Time
}

// Compile validates a Spec and returns its Schedule. It rejects a Spec that can never be due. The error is always a
// *SpecError.
func Compile(spec Spec) (*Schedule, error) {
	zone, err := LoadZone(spec.Timezone)
	if err != nil {
		return nil, attributeError("timezone", err)
	}
	s := &Schedule{notBefore: spec.NotBefore, notAfter: spec.NotAfter, zone: zone}
	if s.source, err = compileSource(spec, zone); err != nil {
		return nil, err
	}
	if err := s.anchor(&spec, zone); err != nil {
		return nil, err
	}
	if s.jitter, err = compileJitter(spec); err != nil {
		return nil, err
	}
	if s.blackout, err = compileWindows(spec.Blackout, zone, spec.JitterSeed); err != nil {
		return nil, err
	}
	if err := s.checkBounds(); err != nil {
		return nil, err
	}
	s.at, _ = s.source.(*listed)
	// After the bounds: a change of the days must not make a Spec invalid.
	if err := s.restrict(&spec, zone); err != nil {
		return nil, err
	}
	s.pin(spec.Pins)
	return s, nil
}

func attributeError(attribute string, err error) error {
	return &SpecError{Attribute: attribute, Window: ScheduleWide, Err: err}
}

func attributeErrorf(attribute, format string, args ...any) error {
	return attributeError(attribute, fmt.Errorf(format, args...))
}

// checkBounds refuses bounds that leave nothing.
func (s *Schedule) checkBounds() error {
	if !s.notBefore.IsZero() && !s.notAfter.IsZero() && s.notAfter.Before(s.notBefore) {
		return attributeErrorf("not_after", "%s is before not_before, %s",
			s.notAfter.Format(time.RFC3339Nano), s.notBefore.Format(time.RFC3339Nano))
	}
	_, ok, err := s.Next(time.Time{})
	switch {
	case err != nil:
		return attributeError("cron", err)
	case ok:
		return nil
	case !s.notAfter.IsZero():
		return attributeError("not_after", errors.New("the schedule is never due within its bounds"))
	case !s.notBefore.IsZero():
		return attributeError("not_before", errors.New("the schedule is never due from that time on"))
	case s.jitter == 0:
		return attributeError("cron", errors.New("the schedule is never due: its zone skips all of its times"))
	}
	return attributeError("jitter", errors.New("moves the schedule out of the years 1970 to 2199"))
}

func compileSource(spec Spec, zone *time.Location) (source, error) {
	if err := checkKind(spec); err != nil {
		return nil, err
	}
	if err := checkDaylightSaving(spec); err != nil {
		return nil, err
	}
	switch {
	case spec.DayMatch != "" && spec.DayMatch != MatchEither && spec.DayMatch != MatchBoth:
		return nil, attributeErrorf("day_match", "%q is not a rule: use %q or %q", spec.DayMatch, MatchEither, MatchBoth)
	case spec.DayMatch == MatchBoth && spec.Cron == "":
		return nil, attributeError("day_match", errors.New("applies to cron only"))
	case spec.Every != 0:
		return compileEvery(spec.Every)
	case len(spec.At) > 0:
		return compileAt(spec.At)
	}
	expr, err := ParseFor(spec.Cron, spec.JitterSeed)
	if err != nil {
		return nil, attributeError("cron", err)
	}
	expr = expr.WithDayMatch(spec.DayMatch)
	if spec.DayMatch == MatchBoth && !expr.possible() {
		return nil, attributeError("day_match", errors.New("no day matches both day fields of the expression"))
	}
	return &zonedCron{expr: expr, zone: zone, gap: spec.DSTGap, repeat: spec.DSTRepeat}, nil
}

// checkKind refuses a Spec with several kinds of schedule, or none.
func checkKind(spec Spec) error {
	var given []string
	if spec.Cron != "" {
		given = append(given, "cron")
	}
	if spec.Every != 0 {
		given = append(given, "every")
	}
	if len(spec.At) > 0 {
		given = append(given, "at")
	}
	switch len(given) {
	case 0:
		return attributeError("cron", errors.New("no schedule is given: set one of cron, every and at"))
	case 1:
		return nil
	}
	return attributeErrorf(given[1], "cannot be combined with %s: set one of cron, every and at", given[0])
}

// checkDaylightSaving also refuses a rule that could have no effect, since its
// author expects one.
func checkDaylightSaving(spec Spec) error {
	switch spec.DSTGap {
	case "", GapRun, GapSkip:
	default:
		return attributeErrorf("dst_gap", "%q is not a rule: use %q or %q", spec.DSTGap, GapRun, GapSkip)
	}
	switch spec.DSTRepeat {
	case "", RepeatOnce, RepeatBoth:
	default:
		return attributeErrorf("dst_repeat", "%q is not a rule: use %q or %q", spec.DSTRepeat, RepeatOnce, RepeatBoth)
	}
	if spec.Cron != "" || spec.countsDays() {
		return nil
	}
	if spec.DSTGap == GapSkip {
		return attributeError("dst_gap", errors.New("applies only to cron, and to whole days with from"))
	}
	if spec.DSTRepeat == RepeatBoth {
		return attributeError("dst_repeat", errors.New("applies only to cron, and to whole days with from"))
	}
	return nil
}

// WithDayMatch returns the expression with its day fields combined as match says.
func (e Expr) WithDayMatch(match DayMatch) Expr {
	e.eitherDay = e.eitherDay && match != MatchBoth
	return e
}
