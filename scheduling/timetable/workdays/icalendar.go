package workdays

import (
	"bytes"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	ics "github.com/arran4/golang-ical"

	"github.com/rota-scheduler/rota/fsm/lazyregexp"
)

// event has the values of a VEVENT's properties, by their names in upper case.
type event map[string][]string

func (e event) get(name string) string {
	if values := e[name]; len(values) > 0 {
		return values[0]
	}
	return ""
}

// neededForm finds the lines that matter. Others are not parsed, so that a fault in them does no harm.
var neededForm = lazyregexp.New(`(?i)^(BEGIN|END|UID|SUMMARY|DESCRIPTION|CATEGORIES|STATUS|DTSTART|DTEND|DURATION|RRULE|RDATE|EXDATE|RECURRENCE-ID|X-APPLE-SPECIAL-DAY)[:;]`)

// eventsOf reads the events of one calendar, or of several in a row.
func eventsOf(text []byte) ([]event, error) {
	var events []event
	var open []string // components
	stream := ics.NewCalendarStream(bytes.NewReader(text))
	for more := true; more; {
		line, _, err := stream.ReadLine()
		if more = err == nil; line == nil || !neededForm().MatchString(string(*line)) { // from memory, the only error is the end
			continue
		}
		property, err := ics.ParseProperty(*line)
		if err != nil || property == nil {
			return nil, fmt.Errorf("the line %.64q is not of the form NAME:value or NAME;PARAMETER=x:value", *line)
		}
		name, value, last := strings.ToUpper(property.IANAToken), strings.TrimSpace(property.Value), len(open)-1
		switch {
		case name == "BEGIN":
			if open = append(open, strings.ToUpper(value)); open[last+1] == "VEVENT" {
				events = append(events, event{})
			}
		case name == "END":
			if last < 0 || !strings.EqualFold(open[last], value) {
				return nil, fmt.Errorf("the line %.64q, after %d events, has no BEGIN", *line, len(events))
			}
			open = open[:last]
		case last >= 0 && open[last] == "VEVENT":
			e := events[len(events)-1]
			e[name] = append(e[name], value)
		}
	}
	if len(open) > 0 {
		return nil, errors.New("the file ends before END:VCALENDAR: download it again")
	}
	return events, nil
}

func (f *File) readICalendar(text []byte) error {
	events, err := eventsOf(text)
	if err != nil {
		return err
	}
	// A list that marks its days off has festivals and solar terms beside them.
	marked := slices.ContainsFunc(events, event.isMarkedOff)
	replaced := map[string][]string{} // by UID: repetitions that an event of their own stands for
	for _, e := range events {
		replaced[e.get("UID")] = append(replaced[e.get("UID")], e["RECURRENCE-ID"]...)
	}
	var timed []string
	var daysOff []event
	budget, swapped := maxRepetitions, map[string]bool{}
	for _, e := range events {
		working := e.isWorkday()
		if strings.EqualFold(e.get("STATUS"), "CANCELLED") || !working && (e.isObservance() || marked && !e.isMarkedOff()) {
			continue
		}
		if uid := e.get("UID"); e["RECURRENCE-ID"] == nil {
			e["EXDATE"] = append(e["EXDATE"], replaced[uid]...)
			delete(replaced, uid)
		}
		first, wholeDays, err := e.first()
		switch {
		case err != nil:
		case !wholeDays && !working: // make-up working days are often given from nine to six
			timed = append(timed, e.name())
		default:
			err = e.repeat(first, &budget, func(p period) error { return f.add(p.span(), working) })
			if !working {
				daysOff, swapped[first.name] = append(daysOff, e), e.isSwapped()
			}
		}
		if err != nil {
			return fmt.Errorf("event %q of %.16q: %w", e.name(), e.get("DTSTART"), err)
		}
	}
	f.note(timed, "events that are not whole days are ignored")
	f.note(namesOfKind(daysOff, optionalKind()), "optional, religious and half holidays count as days off, unless workdays lists them")
	f.note(namesOfKind(daysOff, regionalKind()), "holidays of single regions count as days off, unless workdays lists them")
	f.note(doubtfulCategories(daysOff), "events count as days off although their category is not one of holidays")
	f.resolveSwapped(swapped)
	return nil
}

func (f *File) note(names []string, what string) {
	if len(names) > 0 {
		f.Notes = append(f.Notes, fmt.Sprintf("%s: %d, such as %q", what, len(names), names[0]))
	}
}

// parseDay reads a DATE, or the day of a DATE-TIME as it is written, with its time of day.
func parseDay(value string) (day time.Time, clock string, err error) {
	text, clock, _ := strings.Cut(strings.ToUpper(value), "T")
	if day, err = time.Parse("20060102", text); err != nil {
		return day, "", fmt.Errorf("%.32q is not a date such as 20261001", value)
	}
	if clock = strings.TrimSuffix(clock, "Z"); clock == "000000" {
		clock = ""
	}
	return day, clock, nil
}

var durationForm = lazyregexp.New(`^\+?P(?:(\d{1,4})W|(\d{1,4})D|T(\d{1,4})H)(?:T?(?:0+[HMS])*)$`)

// first returns the days of the event before any repetition.
func (e event) first() (p period, wholeDays bool, err error) {
	from, begins, err := parseDay(e.get("DTSTART"))
	if err != nil {
		return p, false, fmt.Errorf("DTSTART: %w", err)
	}
	end, ends := from, ""
	switch duration := durationForm().FindStringSubmatch(strings.ToUpper(e.get("DURATION"))); {
	case e["DTEND"] != nil:
		if end, ends, err = parseDay(e.get("DTEND")); err != nil {
			return p, false, fmt.Errorf("DTEND: %w", err)
		}
		if end.Before(from) {
			return p, false, errors.New("DTEND is before DTSTART")
		}
	case duration != nil:
		hours := 0
		for i, unit := range [...]int{7 * 24, 24, 1} {
			n, _ := strconv.Atoi(duration[i+1]) // 0 where it is empty
			hours += n * unit
		}
		if end = from.AddDate(0, 0, hours/24); hours%24 != 0 {
			ends = "later"
		}
	case e["DURATION"] != nil:
		ends = "later"
	}
	if !strings.Contains(e.get("DTSTART"), "T") && !strings.HasPrefix(ends, "2359") {
		ends = "" // a date makes whole days, whatever hour some programs give the end
	}
	if ends == "" { // the end is not part of the event
		end = later(from, end.Add(-oneDay))
	}
	return period{from: from, to: end, name: e.name()}, begins == "" && (ends == "" || strings.HasPrefix(ends, "2359")), nil
}
