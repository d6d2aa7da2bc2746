package model

import "time"

// The years that a Calendar may be of: in every zone they lie where schedules may.
const (
	MinCalendarYear = 1971
	MaxCalendarYear = 2198
)

// Calendar is a year of a job's schedules. It takes no account of pauses, or of what happened.
type Calendar struct {
	Year int `json:"year"`
	// Timezone is the zone whose days are counted.
	Timezone string `json:"timezone"`
	// Days has every day of the year, in order.
	Days []CalendarDay `json:"days"`
	// Changes are those of the offset in the zones of the job's cron schedules, in order.
	Changes []ClockShift `json:"changes"`
	// Notes say where a bound of the work has made the answer less exact.
	Notes []string `json:"notes,omitempty"`
}

// CalendarDay is the times at which a job is due on one day.
type CalendarDay struct {
	// Date is written as 2026-03-29.
	Date string `json:"date"`
	// Count is how many times are due, Blackout how many of those lie in a blackout, or on a day that only_on excludes.
	Count    int `json:"count"`
	Blackout int `json:"blackout"`
	// Excluded is how many of Blackout lie on such a day.
	Excluded int `json:"excluded,omitempty"`
	// Times are the first twelve.
	Times []CalendarTime `json:"times,omitempty"`
}

// CalendarTime is a time at which a job is due.
type CalendarTime struct {
	Time time.Time `json:"time"`
	// Blackout: it lies in one, or on a day that only_on excludes, and is skipped.
	Blackout bool `json:"blackout,omitempty"`
	// Excluded: it lies on such a day.
	Excluded bool `json:"excluded,omitempty"`
}

// ClockShift is a change of a zone's offset, and what it does to a job.
type ClockShift struct {
	At time.Time `json:"at"`
	// Date is its day among those of the calendar.
	Date string `json:"date"`
	// Timezone is the zone that changes.
	Timezone string `json:"timezone"`
	// Kind is gap where the clock skips times, and fold where it repeats them.
	Kind string `json:"kind"`
	// From and To are the wall clock just before and just after, such as 02:00 and 03:00.
	From string `json:"from"`
	To   string `json:"to"`
	// Affected: a cron expression of the job matches a wall time that is skipped or repeated.
	Affected bool `json:"affected"`
	// Times are the first twelve that are due for those wall times, jitter included: the one that stands in
	// for a gap, or those in both passes of a fold.
	Times []time.Time `json:"times"`
}
