package send

import (
	"fmt"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/timetable/cron"
)

// locale words messages in a receiver's language and time zone. The zero value uses English and UTC.
type locale struct {
	// translations maps English formats to those of the language. It is nil for English.
	translations map[string]string
	zone         *time.Location
}

func localeOf(r *model.ReceiverSpec) locale {
	var l locale
	if r.Language == model.LanguageChinese {
		l.translations = chinese
	}
	l.zone, _ = cron.LoadZone(r.Timezone) // if this machine lacks the zone, times are in UTC and say so
	return l
}

// tr translates a fixed string. A string without a translation stays in English.
func (l locale) tr(english string) string {
	if translated, ok := l.translations[english]; ok {
		return translated
	}
	return english
}

// sprintf translates a format and fills it in.
func (l locale) sprintf(format string, args ...any) string { return fmt.Sprintf(l.tr(format), args...) }

// labelled returns a line such as "Reason: exit code 3".
func (l locale) labelled(label, value string) string { return l.sprintf("%s: %s", l.tr(label), value) }

// reason translates the most common reasons of failures. All others are written by the cluster or a job, in English.
func (l locale) reason(reason string) string {
	if code, ok := model.ExitCodeIn(reason); ok {
		return l.sprintf("exit code %s", code)
	}
	return reason
}

// timeOf formats a time with its offset from UTC, because abbreviations such as CST are ambiguous.
func (l locale) timeOf(t model.Time) string {
	switch {
	case t == 0:
		return ""
	case l.zone == nil || l.zone == time.UTC:
		return t.Time().Format("2006-01-02 15:04:05 UTC")
	}
	return t.Time().In(l.zone).Format("2006-01-02 15:04:05 UTC-07:00")
}

// period formats two times, or only the first if the second adds nothing.
func (l locale) period(from, to model.Time) string {
	if to == 0 || l.timeOf(from) == l.timeOf(to) {
		return l.timeOf(from)
	}
	return l.sprintf("%s to %s", l.timeOf(from), l.timeOf(to))
}
