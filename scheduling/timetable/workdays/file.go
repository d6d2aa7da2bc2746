package workdays

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"

	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/lazyregexp"
	"github.com/rota-scheduler/rota/fsm/model"
)

// MaxFileBytes is the largest file that Read takes.
const MaxFileBytes = 4 << 20

// maxFileDays bounds the entries of a file before they are joined.
const maxFileDays = 50_000

// File is what a published list holds.
type File struct {
	Holidays, Workdays []model.DaySpan
	// Notes are sentences about what was left out, or may not be meant.
	Notes []string
}

// foldForm is where iCalendar breaks a long line, which may be within a character.
var foldForm = lazyregexp.New(`(\r*\n|\r)[ \t]`)

// lineEnd matches the line ends that contain a carriage return.
var lineEnd = lazyregexp.New(`\r+\n|\r`)

// Read takes iCalendar, or the JSON of holiday-cn. The lists are valid and sorted.
func Read(content []byte) (*File, error) {
	if len(content) > MaxFileBytes {
		return nil, fmt.Errorf("the file is too large: use at most %d bytes", MaxFileBytes)
	}
	text, err := input.Text(content)
	if err != nil {
		var unfolded error
		if text, unfolded = input.Text(foldForm().ReplaceAll(content, nil)); unfolded != nil {
			return nil, err
		}
	}
	f := &File{}
	const begin = "BEGIN:VCALENDAR"
	switch start := bytes.TrimSpace(text); {
	case bytes.HasPrefix(start, []byte("{")):
		err = f.readHolidayCN(start)
	case bytes.EqualFold(start[:min(len(start), len(begin))], []byte(begin)):
		err = f.readICalendar(lineEnd().ReplaceAll(start, []byte("\n")))
	case bytes.HasPrefix(start, []byte("<")):
		err = errors.New("this is a web page: download the raw .ics or .json file")
	default:
		err = errors.New("this is neither iCalendar, which begins with " + begin + ", nor the JSON of holiday-cn")
	}
	if err != nil {
		return nil, err
	}
	if f.Holidays, f.Workdays = Sorted(f.Holidays), Sorted(f.Workdays); len(f.Holidays)+len(f.Workdays) == 0 {
		f.Notes = append(f.Notes, "it lists no days")
	}
	f.checkPlausibility()
	return f, nil
}

func (f *File) add(s model.DaySpan, working bool) error {
	if _, _, err := s.Days(); err != nil {
		return err
	}
	if len(f.Holidays)+len(f.Workdays) >= maxFileDays {
		return fmt.Errorf("the file has more than %d days: export fewer years", maxFileDays)
	}
	if working {
		f.Workdays = append(f.Workdays, s)
	} else {
		f.Holidays = append(f.Holidays, s)
	}
	return nil
}

func (f *File) readHolidayCN(text []byte) error {
	const form = `use the format of holiday-cn, {"days": [{"name": "元旦", "date": "2027-01-01", "isOffDay": true}]}`
	var list struct {
		Days []struct {
			Name, Date string
			IsOffDay   *bool
		}
	}
	err := json.Unmarshal(text, &list)
	if syntax, ok := errors.AsType[*json.SyntaxError](err); ok {
		return fmt.Errorf("line %d: %w", 1+bytes.Count(text[:syntax.Offset], []byte("\n")), err)
	}
	if err != nil || list.Days == nil {
		return errors.New(form)
	}
	for i, day := range list.Days {
		if day.IsOffDay == nil {
			return fmt.Errorf("days[%d] has no isOffDay: %s", i, form)
		}
		if err := f.add(model.DaySpan{From: day.Date, Name: cleanName(day.Name)}, !*day.IsOffDay); err != nil {
			return fmt.Errorf("days[%d]: %w", i, err)
		}
	}
	return nil
}
