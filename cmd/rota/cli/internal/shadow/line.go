package shadow

import (
	"bytes"
	"cmp"
	"encoding/json"
	"strconv"
	"strings"
	"time"

	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/lazyregexp"
)

// line is a line of a log, in any of its forms.
type line struct {
	// at is in seconds since 1970. If the clock showed the line's time twice, again is the second time.
	at, again                   int64
	host, program, pid, message string
	// unit is what a message of systemd is about. Only JSON has it.
	unit string
}

// parse reads a line of syslog or of journalctl.
func (l *Log) parse(text string) (line, bool) {
	if strings.HasPrefix(text, "{") {
		return parseJSON(text)
	}
	if strings.HasPrefix(text, "<") {
		_, text, _ = strings.Cut(text, ">")
	}
	text, rfc5424 := strings.CutPrefix(text, "1 ")
	var ln line
	if ln.at, text = isoTime(text); ln.at == 0 {
		if ln.at, ln.again, text = l.wallTime(text); ln.at == 0 {
			return ln, false
		}
	}
	ln.host, text = word(text)
	tag, text := word(text)
	if rfc5424 {
		ln.program = tag
		ln.pid, text = word(text)
		_, text = word(text)                                                     // the ID of the message
		ln.message = input.Decode(text[len(structuredData().FindString(text)):]) // RFC 5424 allows a byte order mark here.
		return ln, ln.host != ""
	}
	if !strings.HasSuffix(tag, ":") { // busybox writes facility.level first
		tag, text = word(text)
	}
	ln.program, ln.pid, _ = strings.Cut(strings.TrimRight(tag, "]:"), "[")
	ln.message = text
	return ln, ln.host != ""
}

var structuredData = lazyregexp.New(`^(?:-|(?:\[(?:[^\]\\]|\\.)*\])+) *`)

func word(text string) (first, rest string) {
	first, rest, _ = strings.Cut(text, " ")
	return first, strings.TrimLeft(rest, " ")
}

// isoTime reads a time with its offset, which older versions of journalctl write without a colon. It is 0 if there is none.
func isoTime(text string) (at int64, rest string) {
	stamp, rest := word(text)
	if len(stamp) < len("2006-01-02T15:04:05Z") {
		return 0, text
	}
	for _, layout := range []string{time.RFC3339, "2006-01-02T15:04:05-0700"} {
		if t, err := time.Parse(layout, stamp); err == nil {
			return t.Unix(), rest
		}
	}
	return 0, text
}

// wallTime reads a time without year and zone. Its year is the last in which it is not far in the future.
func (l *Log) wallTime(text string) (at, again int64, rest string) {
	const day = 24 * time.Hour
	if len(text) <= len(time.Stamp) {
		return 0, 0, text
	}
	t, err := time.Parse(time.Stamp, text[:len(time.Stamp)])
	if err != nil {
		return 0, 0, text
	}
	_, rest = word(text[len(time.Stamp):]) // after the fraction of a second
	latest := l.Now.Add(2 * day).UTC()
	wall := t.AddDate(latest.Year(), 0, 0)
	for year := latest.Year() - 1; wall.After(latest) || wall.Day() != t.Day(); year-- {
		wall = t.AddDate(year, 0, 0)
	}
	l.zoneless = true
	_, before := wall.Add(-day).In(l.Zone).Zone()
	_, after := wall.Add(day).In(l.Zone).Zone()
	at, again = wall.Unix()-int64(before), wall.Unix()-int64(after)
	has := func(t int64, offset int) bool { _, o := time.Unix(t, 0).In(l.Zone).Zone(); return o == offset }
	switch {
	case before == after || !has(again, after):
		return at, 0, rest
	case !has(at, before):
		return again, 0, rest
	}
	return at, again, rest
}

func parseJSON(text string) (line, bool) {
	micros, err := strconv.ParseInt(field(text, `"__REALTIME_TIMESTAMP"`), 10, 64)
	ln := line{at: micros / 1e6, host: field(text, `"_HOSTNAME"`), program: field(text, `"SYSLOG_IDENTIFIER"`)}
	if isCron(ln.program) || ln.program == systemd {
		ln.message, ln.unit = field(text, `"MESSAGE"`), field(text, `"UNIT"`)
		ln.pid = cmp.Or(field(text, `"_PID"`), field(text, `"SYSLOG_PID"`))
	}
	return ln, err == nil && ln.at > 0 && ln.host != ""
}

// field returns a value of an entry of the journal, or "". Decoding whole entries takes several times as long.
// Entries are flat, and a quote within a value is escaped, so a quoted name before a colon is a key.
func field(entry, quotedName string) string {
	_, rest, _ := strings.Cut(entry, quotedName)
	rest, found := strings.CutPrefix(strings.TrimLeft(rest, " "), ":")
	if rest = strings.TrimLeft(rest, " "); !found || rest == "" {
		return ""
	}
	if value, _, ended := strings.Cut(rest[1:], `"`); rest[0] == '"' && ended && !strings.Contains(value, `\`) {
		return value
	}
	var text string
	var raw []byte // what is not printable is a list of numbers
	into := any(&text)
	if rest[0] == '[' {
		into = &raw
	}
	if json.NewDecoder(strings.NewReader(rest)).Decode(into) != nil {
		return ""
	}
	return text + string(bytes.TrimSuffix(raw, []byte("\n")))
}
