package model

import (
	"slices"
	"time"
)

// QuietHours are the hours during which a receiver's messages are held back.
type QuietHours = Hours

// Hours is a part of the day, on some days of the week.
type Hours struct {
	// From is the time of day at which the period begins, such as "22:00".
	From string `codec:"f" json:"from"`
	// To is the time of day at which the period ends. If it is not after from, it is on the next day.
	To string `codec:"t" json:"to"`
	// Days lists the days on which the period begins, from "mon" to "sun". Defaults to every day.
	Days []string `codec:"d,omitempty" json:"days,omitempty"`
	// Timezone is the IANA time zone of the period. Defaults to UTC.
	Timezone string `codec:"z,omitempty" json:"timezone,omitempty"`
}

// MaxQuietHours is the maximum number of quiet blocks in a receiver.
const MaxQuietHours = 16

const minutesOfDay = 24 * 60

// Weekdays returns the names of days, in the order of time.Weekday.
func Weekdays() []string { return []string{"sun", "mon", "tue", "wed", "thu", "fri", "sat"} }

// MinuteOfDay parses a time of day, such as "07:30" or "7:30". "24:00" is the end of the day.
func MinuteOfDay(text string) (minute int, ok bool) {
	if len(text) == 4 {
		text = "0" + text
	}
	if len(text) != 5 || text[2] != ':' {
		return 0, false
	}
	var digits [5]int
	for i := range digits {
		if digits[i] = int(text[i]) - '0'; i != 2 && (digits[i] < 0 || digits[i] > 9) {
			return 0, false
		}
	}
	minute = (digits[0]*10+digits[1])*60 + digits[3]*10 + digits[4]
	return minute, digits[3] < 6 && minute <= minutesOfDay
}

// Covers reports whether a time lies within the hours. The time must be in their time zone.
func (h *Hours) Covers(local time.Time) bool {
	from, _ := MinuteOfDay(h.From)
	to, _ := MinuteOfDay(h.To)
	minute, day := local.Hour()*60+local.Minute(), local.Weekday()
	begins := func(day time.Weekday) bool { return len(h.Days) == 0 || slices.Contains(h.Days, Weekdays()[day]) }
	if from < to {
		return begins(day) && from <= minute && minute < to
	}
	return begins(day) && from <= minute || begins((day+6)%7) && minute < to
}
