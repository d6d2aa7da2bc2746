package model

import (
	"fmt"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm/lazyregexp"
)

// This file has the attributes that a job must set in certain cases, because either default would often be wrong.

// CheckRequiredChoices returns an error for each such attribute that the job omits. Stored jobs may omit them, so this is
// not part of Validate.
func (s *JobSpec) CheckRequiredChoices() (errs []*FieldError) {
	missing := func(block, attribute, format string, args ...any) {
		errs = append(errs, &FieldError{Path: block + " " + attribute, Summary: "Missing " + attribute, Message: fmt.Sprintf(format, args...)})
	}
	optional := s.optionalSteps()
	for i := range s.Tasks {
		t := &s.Tasks[i]
		if step := t.undecidedAfter(optional); step != "" {
			missing(fmt.Sprintf("task %q", t.Name), "run_if", "task %q may be skipped after earlier tasks have run, so this task must say what it does then: "+
				"set run_if = %q to run anyway, or run_if = %q to be skipped too", step, RunIfSuccessOrSkipped, RunIfAllSuccess)
		}
		if t.RunIf == RunIfAllDone && t.RunIfStopped == t.NoRunIfStopped {
			missing(fmt.Sprintf("task %q", t.Name), "run_if_stopped", "a task with run_if = %q must say whether it also runs if its run is cancelled or times out: "+
				"set run_if_stopped = true and a timeout for a cleanup, or run_if_stopped = false for an ordinary next step", RunIfAllDone)
		}
	}
	for i := range s.Schedules {
		if s.Schedules[i].lacksOtherwise() {
			missing(indexed("schedule", i), "otherwise", "the job would not run in a month in which only_on excludes its day: "+
				"set otherwise to %q or %q to move that run, or to %q to leave it out", OtherwisePrevious, OtherwiseNext, OtherwiseSkip)
		}
	}
	return errs
}

// requiredChoices has nothing to fill in, because a job that omits these attributes is refused.
var requiredChoices = appliedDefault{spellOut: func(s *JobSpec) {
	optional := s.optionalSteps()
	for i := range s.Tasks {
		t := &s.Tasks[i]
		if t.undecidedAfter(optional) != "" {
			t.RunIf = RunIfAllSuccess
		}
		t.NoRunIfStopped = t.RunIf == RunIfAllDone && !t.RunIfStopped
	}
	for i := range s.Schedules {
		if s.Schedules[i].lacksOtherwise() {
			s.Schedules[i].Otherwise = OtherwiseSkip
		}
	}
}}

// MaySkipItself reports whether the task has a condition or an exit code that skips it.
func (t *Task) MaySkipItself() bool {
	return t.When != "" || t.ExitCodes != nil && len(t.ExitCodes.Skip) > 0
}

// optionalSteps returns the names of the tasks that have dependencies and may skip themselves. A task and the task that
// lists its items count as one step, which has the name of the former.
func (s *JobSpec) optionalSteps() map[string]bool {
	if !slices.ContainsFunc(s.Tasks, func(t Task) bool { return t.MaySkipItself() && len(t.DependsOn) > 0 }) {
		return nil
	}
	tasks, optional := NewGraph(s).Tasks, map[string]bool{}
	for name, t := range tasks { // order does not matter: each task has its own key
		first := t
		if list := tasks[name+ListSuffix]; list != nil && t.followsOnlyItsList() {
			first = list
		}
		optional[name] = len(first.DependsOn) > 0 && (t.MaySkipItself() || first.MaySkipItself())
	}
	return optional
}

func (t *Task) followsOnlyItsList() bool {
	return t.Shards != nil && t.Shards.ItemsFrom == t.Name+ListSuffix && len(t.DependsOn) == 1 && t.DependsOn[0] == t.Shards.ItemsFrom
}

// undecidedAfter returns an optional step that the task depends on without saying what follows from a skip, or "".
func (t *Task) undecidedAfter(optional map[string]bool) string {
	if len(optional) == 0 || t.RunIf != "" || t.When != "" || t.followsOnlyItsList() {
		return ""
	}
	if i := slices.IndexFunc(t.DependsOn, func(name string) bool { return optional[name] }); i >= 0 {
		return t.DependsOn[i]
	}
	return ""
}

// CronFields returns the fields of the schedule's expression, beginning with the seconds even if it omits them.
func (s *Schedule) CronFields() []string {
	fields := strings.Fields(s.Cron)
	if len(fields) == 5 {
		return slices.Insert(fields, 0, "0")
	}
	return fields
}

var (
	oneDayOfMonth = lazyregexp.New(`^(?i:\d+W?|L|LW|L-\d+)$`)
	monthlyMacro  = lazyregexp.New(`^(?i:@(monthly|yearly|annually))$`)
)

// lacksOtherwise reports whether a day off would cost the schedule its only run of a month.
func (s *Schedule) lacksOtherwise() bool {
	if s.Otherwise != "" || !strings.HasSuffix(s.OnlyOn, ".workdays") {
		return false
	}
	fields := s.CronFields()
	return len(fields) > 5 && oneDayOfMonth().MatchString(fields[3]) || monthlyMacro().MatchString(s.Cron)
}
