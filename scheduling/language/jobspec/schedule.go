package jobspec

import (
	"errors"
	"fmt"

	"github.com/hashicorp/hcl/v2"

	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/timetable/cron"
	"github.com/rota-scheduler/rota/scheduling/timetable/cronspec"
)

// scheduleBlock is where a schedule and its blackout blocks stand.
type scheduleBlock struct {
	*fields
	blackouts []*fields // as the spec's Blackout
}

func (j *jobBlock) decodeSchedule(block *hcl.Block) {
	s := &scheduleBlock{fields: j.child(block)}
	schedule := model.Schedule{
		Cron:          s.expression(),
		Every:         s.duration("every"),
		At:            s.instants("at"),
		From:          s.text("from"),
		DayMatch:      s.word("day_match"),
		OnlyOn:        input.Name(s.text("only_on")),
		Otherwise:     s.word("otherwise"),
		Timezone:      s.text("timezone"),
		Jitter:        s.durationOrZero("jitter"),
		NotBefore:     s.instant("not_before"),
		NotAfter:      s.instant("not_after"),
		DSTGap:        s.word("dst_gap"),
		DSTRepeat:     s.word("dst_repeat"),
		Overlap:       s.word("overlap"),
		Misfire:       s.word("misfire"),
		MisfireLimit:  int(s.count("misfire_limit", model.MaxMisfireLimit)),
		StartDeadline: s.duration("start_deadline"),
		Params:        s.table("params"),
	}
	for _, inner := range s.blocks {
		schedule.Blackout = append(schedule.Blackout, s.decodeBlackout(inner))
	}
	j.spec.Schedules = append(j.spec.Schedules, schedule)
	j.schedules = append(j.schedules, s)
}

func (s *scheduleBlock) decodeBlackout(block *hcl.Block) model.Blackout {
	f := s.child(block)
	s.blackouts = append(s.blackouts, f)
	return model.Blackout{
		From:     f.instant("from"),
		To:       f.instant("to"),
		Cron:     f.expression(),
		Duration: f.duration("duration"),
	}
}

// expression reads cron, of which a block has one.
func (f *fields) expression() string {
	v, ok := f.value("cron")
	switch {
	case !ok:
		return ""
	case isList(v):
		f.errorf("cron", wrongType, "cron must be one expression, but this is a list. Write a %s block for each expression.", f.kind)
		return ""
	}
	return f.text("cron")
}

// ok reports whether the schedule was read without a problem.
func (s *scheduleBlock) ok() bool {
	for _, b := range s.blackouts {
		if !b.ok() {
			return false
		}
	}
	return s.fields.ok()
}

// compile checks a schedule with the code that fires it. Of one that was not read whole, it reports
// only what the attributes say that were: what is missing was reported.
func (s *scheduleBlock) compile(job model.JobKey, schedule *model.Schedule) {
	whole, tried := s.ok(), *schedule
	// Where the time zone or anything else is missing, it is unknown which times are within the bounds.
	if !whole {
		tried.NotBefore, tried.NotAfter = 0, 0
	}
	for {
		_, err := cronspec.Compile(job, &tried)
		var spec *cron.SpecError
		switch {
		case err == nil:
		case !errors.As(err, &spec):
			if whole {
				s.errorAt("", s.header, "Invalid schedule", "%s", sentence(err.Error()))
			}
		case whole || spec.Window == cron.ScheduleWide && s.has(spec.Attribute) && !s.failed[spec.Attribute]:
			s.reportSpec(spec)
		}
		if spec == nil || spec.Attribute != "timezone" || tried.Timezone == "" {
			break
		}
		tried.Timezone, tried.NotBefore, tried.NotAfter = "", 0, 0 // the rest may be wrong, too
	}
	if !whole {
		s.fail("")
	}
}

// reportSpec reports an error of the time rules at the attribute it names.
func (s *scheduleBlock) reportSpec(err *cron.SpecError) {
	f := s.fields
	if err.Window != cron.ScheduleWide && err.Window < len(s.blackouts) {
		f = s.blackouts[err.Window]
	}
	var syntax *cron.SyntaxError
	if errors.As(err.Err, &syntax) {
		f.reportCron(err.Attribute, syntax)
	} else {
		f.reportAttribute(err.Attribute, err.Err)
	}
	s.fail("") // also when a blackout block has it
}

// reportAttribute reports what the time rules say about an attribute, which may
// be one that the block lacks.
func (f *fields) reportAttribute(name string, err error) {
	switch {
	case !f.has(name):
		f.errorf(name, "Incomplete schedule", "The attribute %q is missing: %v.", name, err)
	case name == "timezone":
		f.errorf(name, "Unknown time zone", "%s", sentence(err.Error()))
	default:
		f.errorf(name, "Invalid schedule", "In %q: %v.", name, err)
	}
}

// reportCron points into the expression where its text stands in the file as it
// is, and otherwise at the attribute.
func (f *fields) reportCron(attribute string, err *cron.SyntaxError) {
	at, found := f.inside(attribute, err.Offset, len(err.Text))
	if !found {
		at = f.at(attribute)
	}
	where := fmt.Sprintf("At offset %d of the expression", err.Offset)
	if err.Field != "" {
		where = fmt.Sprintf("In the field %q, at offset %d of the expression", err.Field, err.Offset)
	}
	problem := err.Problem
	if err.Text != "" {
		problem = fmt.Sprintf("%q %s", err.Text, problem)
	}
	f.errorAt(attribute, at, "Invalid cron expression", "%s: %s.", where, problem)
}
