package jobspec

import (
	"cmp"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"

	"github.com/hashicorp/hcl/v2"

	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/timetable/cronspec"
	"github.com/rota-scheduler/rota/scheduling/timetable/workdays"
)

// maxCalendarFiles bounds the files of one calendar.
const maxCalendarFiles = 100

// dayCost is the work of sorting and checking one day of such a file.
const dayCost = 50

// ReadBeside implements Options.ReadFile for local files. It resolves a path relative to the source file, or to the
// working directory if the source is standard input. It reads only regular files, and stops as soon as it has read
// enough for Decode to reject a file as too large.
func ReadBeside(source, path string) ([]byte, error) {
	if !filepath.IsAbs(path) {
		path = filepath.Join(filepath.Dir(source), path)
	}
	if info, err := os.Stat(path); err == nil && !info.Mode().IsRegular() {
		return nil, fmt.Errorf("%q is not a regular file", path)
	}
	return input.ReadFile(path, workdays.MaxFileBytes+1)
}

// calendar reads a calendar block of a file.
func (d *decoder) calendar(file *fields, block *hcl.Block) {
	f := file.child(block)
	c := model.WorkCalendar{
		Namespace: f.text("namespace"), Name: block.Labels[0], Country: f.text("country"), Weekend: f.weekdays("weekend"),
		Holidays: f.days("holidays"), Workdays: f.days("workdays"),
	}
	if _, given := f.value("weekend"); given && len(c.Weekend) == 0 {
		c.Weekend = []string{model.NoWeekend}
	}
	paths := f.textOrTexts("files")
	if len(paths) > maxCalendarFiles {
		f.errorf("files", invalidValue, "A calendar has at most %d files.", maxCalendarFiles)
		paths = nil
	}
	for i, path := range paths {
		list, err := d.readDays(block.DefRange.Filename, path)
		if err != nil {
			f.errorAt("files", f.element("files", i), "Unreadable calendar", "%q: %s.", path, err)
			continue
		}
		if !f.env.charge(readCost+dayCost*(len(list.Holidays)+len(list.Workdays)), f.at("files")) {
			return
		}
		for _, note := range list.Notes {
			f.report.add(&hcl.Diagnostic{Severity: hcl.DiagWarning, Summary: "Check this calendar", Detail: fmt.Sprintf("%q: %s.", path, note), Subject: f.element("files", i).Ptr()})
		}
		list.Notes = nil // other calendars with this file would only repeat them
		c.Holidays, c.Workdays = append(c.Holidays, list.Holidays...), append(c.Workdays, list.Workdays...)
		if len(c.Holidays)+len(c.Workdays) > maxCalendarFiles*model.MaxDaySpans {
			f.errorf("files", invalidValue, "The files list too many days. Remove the past years.")
			break
		}
	}
	c.Holidays, c.Workdays = workdays.Sorted(c.Holidays), workdays.Sorted(c.Workdays)
	d.addCalendar(&c, block.DefRange, f.at)
}

// days reads a list of days.
func (f *fields) days(name string) (spans []model.DaySpan) {
	for i, text := range f.textOrTexts(name) {
		span, err := workdays.ParseSpan(text)
		if err != nil {
			f.errorAt(name, f.element(name, i), "Invalid day", "%s", sentence(err.Error()))
			continue
		}
		spans = append(spans, span)
	}
	return spans
}

func (d *decoder) readDays(source, path string) (*workdays.File, error) {
	switch {
	case strings.Contains(path, "://"):
		return nil, errors.New("rota does not download calendars: download the file, and give its path relative to the job file")
	case d.readFile == nil:
		return nil, errors.New(`a server cannot read local files: run "rota apply" on the machine that has the file, or list the days in holidays and workdays`)
	}
	key := [2]string{source, path}
	if d.dayFiles[key] == nil { // dynamic blocks can name one file thousands of times
		d.dayFiles[key] = sync.OnceValues(func() (*workdays.File, error) {
			content, err := d.readFile(source, path)
			if err != nil {
				return nil, err
			}
			return workdays.Read(content)
		})
	}
	return d.dayFiles[key]()
}

// addCalendar completes and checks a calendar. where returns the place of one of its attributes.
func (d *decoder) addCalendar(c *model.WorkCalendar, at hcl.Range, where func(attribute string) hcl.Range) {
	c.Namespace, c.Name, c.Country = input.Name(cmp.Or(c.Namespace, d.namespace)), input.Name(c.Name), strings.ToUpper(c.Country)
	if err := cronspec.CheckCalendar(c); err != nil {
		problem := strings.TrimPrefix(model.ProblemOf(err), "calendar "+c.Name+": ")
		attribute, _, _ := strings.Cut(problem, ":")
		d.report.errorf(where(attribute), "Invalid calendar", "In calendar %q: %s.", c.Name, problem)
	}
	if d.register("calendar", c.Key().String(), c, model.MaxCalendars, at) {
		d.content.Calendars = append(d.content.Calendars, *c)
		d.calendarBytes[c.Key()] = model.SizeUpTo(c, model.MaxCommandBytes)
	}
}

// resolveCalendars gives each schedule the calendar of the files that it names, and none otherwise.
func (c *Content) resolveCalendars() {
	byKey := make(map[model.JobKey]*model.WorkCalendar, len(c.Calendars))
	for _, calendar := range c.Calendars {
		byKey[calendar.Key()] = &calendar
	}
	for i := range c.Jobs {
		for j := range c.Jobs[i].Schedules {
			s := &c.Jobs[i].Schedules[j]
			s.Calendar = byKey[model.JobKey{Namespace: c.Jobs[i].Namespace, Name: s.CalendarName()}]
		}
	}
}

// UnknownCalendars returns the sorted names of the calendars that schedules use and that none of the files declares.
func (c *Content) UnknownCalendars() []string {
	var names []string
	for i := range c.Jobs {
		for _, s := range c.Jobs[i].Schedules {
			if s.OnlyOn != "" && s.Calendar == nil {
				names = append(names, model.JobKey{Namespace: c.Jobs[i].Namespace, Name: s.CalendarName()}.String())
			}
		}
	}
	slices.Sort(names)
	return slices.Compact(names)
}
