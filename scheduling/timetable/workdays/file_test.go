package workdays

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

// ical makes a file of events whose lines are separated by "|".
func ical(events ...string) string {
	text := "BEGIN:VCALENDAR|VERSION:2.0|BEGIN:VTIMEZONE|BEGIN:STANDARD|DTSTART:19700101T000000|END:STANDARD|END:VTIMEZONE|"
	for _, e := range events {
		text += "BEGIN:VEVENT|" + e + "|END:VEVENT|"
	}
	return strings.ReplaceAll(text+"END:VCALENDAR|", "|", "\r\n")
}

func (f *File) String() string {
	var items []string
	for i, list := range [][]model.DaySpan{f.Holidays, f.Workdays} {
		for _, s := range list {
			item := "-+"[i:i+1] + strings.TrimSuffix(s.From+".."+s.To, "..") + " " + s.Name
			if s.Yearly {
				item += fmt.Sprint(" yearly ", s.Nth)
			}
			items = append(items, strings.TrimSpace(item))
		}
	}
	return strings.Join(append(items, f.Notes...), "; ")
}

var files = map[string]struct{ text, want string }{
	"ends": {ical("DTSTART;VALUE=DATE:20270101|DTEND;VALUE=DATE:20270104|SUMMARY:a\\, b", "DTSTART:20270201", "DTSTART:20270301|DTEND:20270301",
		"DTSTART:20270401|DURATION:P1W", "DTSTART;TZID=\"A: B\":20270501T000000|DTEND:20270503T000000", "DTSTART:20270601T000000|DTEND:20270602T235959"),
		"-2027-01-01..2027-01-03 a, b; -2027-02-01; -2027-03-01; -2027-04-01..2027-04-07; -2027-05-01..2027-05-02; -2027-06-01..2027-06-02"},
	"left out": {ical("DTSTART:20270101|STATUS:CANCELLED", "DTSTART:20270214|DESCRIPTION:Observance", "DTSTART:20270301T090000Z|SUMMARY:Meeting",
		`DTSTART:20270509|DESCRIPTION:Gedenktag\nAusblenden: Google Kalender > Feiertage`, "DTSTART:20271225|SUMMARY:Non-working day|BEGIN:VALARM|DESCRIPTION:Observance|END:VALARM"),
		`-2027-12-25 Non-working day; events that are not whole days are ignored: 1, such as "Meeting"`},
	"regional": {ical("DTSTART:20270106|SUMMARY:Epiphany|DESCRIPTION:Public holiday in Bavaria"),
		`-2027-01-06 Epiphany; holidays of single regions count as days off, unless workdays lists them: 1, such as "Epiphany"`},
	"kinds": {ical("DTSTART:20270125|CATEGORIES:Holidays|DESCRIPTION:Local Observance - A poet is remembered.", "DTSTART:20270320|DESCRIPTION:Season - ",
		"DTSTART:20270610|SUMMARY:a|DESCRIPTION:Local holiday", "DTSTART:20270802|SUMMARY:b|DESCRIPTION:Local Bank Holiday - In the north.",
		"DTSTART:20270901|SUMMARY:c|DESCRIPTION:Restricted Holiday - A festival.", "DTSTART:20271227|SUMMARY:d|DESCRIPTION:Observance of Christmas Day"),
		`-2027-06-10 a; -2027-08-02 b; -2027-09-01 c; -2027-12-27 d; optional, religious and half holidays count as days off, unless workdays lists them: 1, such as "c"; ` +
			`holidays of single regions count as days off, unless workdays lists them: 2, such as "a"`},
	"marked": {ical("DTSTART:20271001|DTEND:20271008|SUMMARY;LANGUAGE=zh_CN:国庆节（休）|X-APPLE-SPECIAL-DAY:WORK-HOLIDAY", "DTSTART:20270923|SUMMARY:秋分",
		"DTSTART:20271009|SUMMARY:国庆节|X-APPLE-SPECIAL-DAY:ALTERNATE-WORKDAY", "DTSTART:20270926|SUMMARY:国庆节（班）"),
		"-2027-10-01..2027-10-07 国庆节（休）; +2027-09-26 国庆节（班）; +2027-10-09 国庆节"},
	"day by day": {ical("DTSTART:20270102|SUMMARY:元旦 假期 第2天/共2天", "DTSTART:20270101|SUMMARY:元旦 假期 第1天/共2天",
		"DTSTART:20270109T090000|DTEND:20270109T180000|SUMMARY:元旦 补班 第1天/共1天", "DTSTART:20270131|DTEND:20270201|SUMMARY:上班(补春节假期)"),
		"-2027-01-01..2027-01-02 元旦 假期; +2027-01-09 元旦 补班; +2027-01-31 上班(补春节假期)"},
	"folded in a character": {ical("dtstart:20270101|summary:\xe5\x85| \x83旦|X-BROKEN;;"), "-2027-01-01 元旦"},
	"without end": {ical("DTSTART:19001225|RRULE:FREQ=YEARLY", "DTSTART:20271125|RRULE:FREQ=YEARLY;BYMONTH=11;BYDAY=4TH",
		"DTSTART:20270531|RRULE:FREQ=YEARLY;BYDAY=MO;BYMONTH=5;BYSETPOS=-1"), "-1970-12-25  yearly 0; -2027-05-31  yearly -1; -2027-11-25  yearly 4"},
	"with an end": {ical("DTSTART:20280229|RRULE:FREQ=YEARLY;COUNT=2", "DTSTART:20270701|RRULE:FREQ=YEARLY;INTERVAL=2;UNTIL=20290701T000000Z|RDATE:20270801,20270901"),
		"-2027-07-01; -2027-08-01; -2027-09-01; -2028-02-29; -2029-07-01; -2032-02-29"},
	"exceptions": {ical("UID:1|DTSTART:20270501|RRULE:FREQ=YEARLY|EXDATE:20280501", "UID:1|RECURRENCE-ID:20290501|DTSTART:20290502"),
		"-2027-05-01; -2029-05-02; -2030-05-01  yearly 0"},
	"holiday-cn": {`{"year": 2027, "days": [{"name": "春节", "date": "2027-02-05", "isOffDay": true},` + "\r\n" +
		`{"name": "春节", "date": "2027-02-06", "isOffDay": true}, {"name": "春节", "date": "2027-01-31", "isOffDay": false}]}`,
		"-2027-02-05..2027-02-06 春节; +2027-01-31 春节"},
	"categories": {ical("DTSTART:20261010|SUMMARY:国庆节调休|CATEGORIES:调休,Business Day", "DTSTART:20260104|SUMMARY:元旦|CATEGORIES:节日|CATEGORIES:调休补班",
		"DTSTART:20260105|SUMMARY:小寒|CATEGORIES:二十四节气", "DTSTART:20260214|CATEGORIES:Fun,Observance", "DTSTART:20260501|SUMMARY:劳动节|CATEGORIES:放假补班",
		"DTSTART:20261225|CATEGORIES:Non-Business Day"), "-2026-05-01 劳动节; -2026-12-25 Non-Business Day; +2026-01-04 元旦; +2026-10-10 国庆节调休"},
	"swapped days": {ical("DTSTART:20261008|SUMMARY:调休", "DTSTART:20261010|SUMMARY:调休", "DTSTART:20260102|SUMMARY:元旦调休", "DTSTART:20260103|SUMMARY:元旦调休"),
		`-2026-01-02..2026-01-03 元旦调休; -2026-10-08 调休; +2026-10-10 调休; ` +
			`events that are marked only as 调休 and fall on a weekend count as working days: 1, such as "2026-10-10 调休"`},
	"unknown category": {ical("DTSTART:20260101|SUMMARY:a|CATEGORIES:Public Holiday", "DTSTART:20260202|SUMMARY:b|CATEGORIES:Payday"),
		`-2026-01-01 a; -2026-02-02 b; events count as days off although their category is not one of holidays: 1, such as "Payday"`},
	"too many days off": {ical("DTSTART:20260101|DTEND:20260401"), `-2026-01-01..2026-03-31; it has 64 days off from Monday to Friday in 2026, ` +
		`so it may include days that are not holidays; check them with "rota calendars show"`},
	"unmarked make-up days": {ical("DTSTART:20260217|SUMMARY:春节", "DTSTART:20261001|DTEND:20261008|SUMMARY:国庆节", "DTSTART:20261010|SUMMARY:国庆节"),
		`-2026-02-17 春节; -2026-10-01..2026-10-07 国庆节; -2026-10-10 国庆节; weekend days that are named like a nearby holiday count as days off, ` +
			`but may be make-up working days: 1, such as "2026-10-10 国庆节"; it has China's holidays but no make-up working days; add them to workdays, or use a list that marks them`},
	"not yet published": {`{"year": 2028, "papers": [], "days": []}`, "it lists no days"},
}

func TestRead(t *testing.T) {
	for name, c := range files {
		for _, text := range []string{c.text, "\uFEFF\n" + c.text, strings.TrimSpace(strings.ReplaceAll(c.text, "\r", ""))} {
			if f, err := Read([]byte(text)); err != nil || f.String() != c.want {
				t.Errorf("%s:\n got %v, %v\nwant %s", name, f, err, c.want)
			}
		}
	}
}

func TestReadRefuses(t *testing.T) {
	for want, text := range map[string]string{
		`event "Rest" of "20270102": the rule "FREQ=WEEKLY" is not supported`: ical("SUMMARY:Rest|DTSTART:20270102|RRULE:FREQ=WEEKLY"),
		`"FREQ=YEARLY;BYMONTH=1,7"`: ical("DTSTART:20270102|RRULE:FREQ=YEARLY;BYMONTH=1,7"),
		`"FREQ=YEARLY;BYDAY=1SA"`:   ical("DTSTART:20270102|RRULE:FREQ=YEARLY;BYDAY=1SA"),
		`DTSTART: "" is not a date`: ical("SUMMARY:x"),
		"DTEND is before":           ical("DTSTART:20270102|DTEND:20270101"),
		"ends before END:VCALENDAR": strings.TrimSuffix(ical("DTSTART:20270102"), "END:VCALENDAR\r\n"),
		"has no BEGIN":              ical("END:VALARM"),
		"iconv":                     "B\x00E\x00",
		"a web page":                "<!DOCTYPE html>",
		"neither iCalendar":         "",
		"line 2: ":                  "{\n,}",
		"use the format":            `{"2027-01-01": true}`,
		"days[0] has no isOffDay":   `{"days": [{"date": "2027-01-01"}]}`,
		"too large":                 strings.Repeat(" ", MaxFileBytes+1),
	} {
		if _, err := Read([]byte(text)); !strings.Contains(fmt.Sprint(err), want) {
			t.Errorf("%v, want %s", err, want)
		}
	}
}

func FuzzRead(f *testing.F) {
	for _, c := range files {
		f.Add(c.text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		file, err := Read([]byte(text))
		if err != nil || max(len(file.Holidays), len(file.Workdays)) > model.MaxDaySpans {
			return
		}
		compile(t, model.WorkCalendar{Holidays: file.Holidays, Workdays: file.Workdays}).Working(2028, 1)
	})
}

func TestADateWithATimeAsItsEnd(t *testing.T) {
	f, err := Read([]byte("BEGIN:VCALENDAR\nBEGIN:VEVENT\nDTSTART;VALUE=DATE:20271225\nDTEND:20271225T050001Z\nEND:VEVENT\nEND:VCALENDAR\n"))
	if err != nil || len(f.Holidays) != 1 || f.Holidays[0] != (model.DaySpan{From: "2027-12-25"}) {
		t.Errorf("%+v, %v", f, err)
	}
}

func TestRulesFromTheFirstYear(t *testing.T) {
	many := func(rule string) []byte {
		return []byte(ical(slices.Repeat([]string{"DTSTART:00010101|RRULE:FREQ=YEARLY" + rule}, 1000)...))
	}
	for rule, want := range map[string]string{
		"":                           "-1970-01-01  yearly 0",
		";UNTIL=19000101":            "it lists no days",
		";INTERVAL=7;UNTIL=19800101": "-1975-01-01",
	} {
		if f, err := Read(many(rule)); err != nil || f.String() != want {
			t.Errorf("%q: got %v, %v, want %s", rule, f, err, want)
		}
	}
	if _, err := Read(many(";COUNT=1900")); !strings.Contains(fmt.Sprint(err), "repeat more than") {
		t.Errorf("got %v, want a refusal", err)
	}
}

func TestLineEnds(t *testing.T) {
	for _, end := range []string{"\n", "\r", "\r\r\n"} {
		f, err := Read([]byte(strings.ReplaceAll(ical("DTSTART:20270101|SUMMARY:New| Year"), "\r\n", end)))
		if err != nil || f.String() != "-2027-01-01 NewYear" {
			t.Errorf("%q: got %v, %v", end, f, err)
		}
	}
}
