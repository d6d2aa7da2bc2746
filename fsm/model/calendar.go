package model

import "time"

// The range of years for a Calendar. In every time zone, these years lie within the range that schedules support.
const (
	MinCalendarYear = 1971
	MaxCalendarYear = 2198
)

// Calendar shows one year of a job's schedules. It ignores pauses and the job's actual history.
type Calendar struct {
	// Year is the year that is shown.
	Year int `json:"year"`
	// Timezone is the time zone in which the days are counted.
	Timezone string `json:"timezone"`
	// Days lists every day of the year, in order.
	Days []CalendarDay `json:"days"`
	// Changes lists the changes of UTC offset in the time zones of the job's cron schedules, in order.
	Changes []ClockShift `json:"changes"`
	// Notes lists the places where a limit on computation has made the response less exact.
	Notes []string `json:"notes,omitempty"`
}

// CalendarDay holds the scheduled times of a job on one day.
type CalendarDay struct {
	// Date is the date, such as 2026-03-29.
	Date string `json:"date"`
	// Count is the number of scheduled times on this day.
	Count int `json:"count"`
	// Blackout is the number of these times that are skipped because of a blackout, or because only_on excludes the day.
	Blackout int `json:"blackout"`
	// Excluded is the number of the times counted in blackout that are skipped because only_on excludes the day.
	Excluded int `json:"excluded,omitempty"`
	// Times lists the first twelve scheduled times.
	Times []CalendarTime `json:"times,omitempty"`
}

// CalendarTime is one scheduled time of a job.
type CalendarTime struct {
	// Time is the scheduled time.
	Time time.Time `json:"time"`
	// Blackout is true if the time is skipped because of a blackout, or because only_on excludes its day.
	Blackout bool `json:"blackout,omitempty"`
	// Excluded is true if only_on excludes the day of this time.
	Excluded bool `json:"excluded,omitempty"`
}

// ClockShift is a change of a time zone's UTC offset, and its effect on a job.
type ClockShift struct {
	// At is the time of the change.
	At time.Time `json:"at"`
	// Date is the day of the calendar on which the change happens, such as 2026-03-29.
	Date string `json:"date"`
	// Timezone is the time zone whose offset changes.
	Timezone string `json:"timezone"`
	// Kind is the kind of change: gap if the clock skips times, or fold if it repeats them.
	Kind string `json:"kind"`
	// From is the local time immediately before the change, such as 02:00.
	From string `json:"from"`
	// To is the local time immediately after the change, such as 03:00.
	To string `json:"to"`
	// Affected is true if a cron expression of the job matches a local time that is skipped or repeated.
	Affected bool `json:"affected"`
	// Times lists the first twelve scheduled times, including jitter, that result from the affected local times: the
	// replacement time for a gap, or the times in both passes of a fold. It omits the times that a blackout or a calendar
	// skips.
	Times []time.Time `json:"times"`
}
