// Package lint finds settings of a job that do not do what the author meant.
//
// [Refusals] returns the certain mistakes, which keep a job from being applied. Each must have another way to write its
// rare literal meaning. [Check] returns warnings about settings that may be intended. "rota plan" and "rota apply" report
// both only for jobs that change, so a new check does not affect a job that is already applied.
//
// The checks read only the job, so their result is the same on every machine and at any time. The package keeps no
// state, and is safe for concurrent use.
package lint

import (
	"fmt"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm/lazyregexp"
	"github.com/rota-scheduler/rota/fsm/model"
)

// A Finding is one probable mistake.
type Finding struct {
	// Job and Task are empty if the mistake is not in a job, or not in a task.
	Job  model.JobKey
	Task string
	// Attribute names the attribute or block of the task that an editor marks. It is empty for the whole task.
	Attribute string
	// Text describes the problem and its fix.
	Text string
}

// String returns the finding as a warning.
func (f Finding) String() string {
	switch {
	case f.Job.Name == "":
		return f.Text
	case f.Task == "":
		return fmt.Sprintf("job %s: %s", f.Job, f.Text)
	}
	return fmt.Sprintf("job %s, task %q: %s", f.Job, f.Task, f.Text)
}

// Check returns the warnings about a valid job that has its defaults.
func Check(spec *model.JobSpec) []Finding {
	c := &taskCheck{spec: spec, task: &model.Task{}}
	if spec.RepeatDelay() != 0 && spec.RunOverlap == "" && slices.ContainsFunc(spec.Schedules, func(s model.Schedule) bool { return s.Overlap == "" }) {
		c.reportf("", `a scheduled time is skipped while a run of the repeat trigger is active: set overlap = "queue" to run it afterwards, or "forbid" if that is intended`)
	}
	for i := range spec.Schedules {
		c.checkWeekdays(&spec.Schedules[i])
	}
	for i := range spec.Tasks {
		c.task = &spec.Tasks[i]
		c.checkCommands()
	}
	return c.found
}

var (
	// numberedWeekday finds a number that is a weekday, not a step or the n of #n.
	numberedWeekday = lazyregexp.New(`(^|[,-])\d`)
	mondayToFriday  = lazyregexp.New(`^(?i:MON-FRI|1-5)$`)
)

func (c *taskCheck) checkWeekdays(s *model.Schedule) {
	switch fields := s.CronFields(); {
	case len(fields) < 6:
	case fields[3] == "?" && numberedWeekday().MatchString(fields[5]):
		c.reportf("", "in cron %q, 1 is Monday and 6 Saturday; in Quartz and XXL-JOB, 1 is Sunday and 6 Friday: write weekdays as names, such as FRI", s.Cron)
	case strings.HasSuffix(s.OnlyOn, ".workdays") && s.Calendar != nil && len(s.Calendar.Workdays) > 0 && mondayToFriday().MatchString(fields[5]):
		c.reportf("", "cron %q leaves out the working days that calendar %s has on weekends: write * as the day of week", s.Cron, s.Calendar.Name)
	}
}

// maxTexts bounds the result of Texts.
const maxTexts = 20

// Texts returns the first findings as warnings, followed by the number of the others.
func Texts(findings []Finding) (warnings []string) {
	for _, f := range findings[:min(len(findings), maxTexts)] {
		warnings = append(warnings, f.String())
	}
	if more := len(findings) - maxTexts; more > 0 {
		warnings = append(warnings, fmt.Sprintf("and %d more", more))
	}
	return warnings
}

// taskCheck collects the findings of a task.
type taskCheck struct {
	spec  *model.JobSpec
	task  *model.Task
	found []Finding
}

func (c *taskCheck) reportf(attribute, format string, args ...any) {
	c.found = append(c.found, Finding{Job: c.spec.Key(), Task: c.task.Name, Attribute: attribute, Text: fmt.Sprintf(format, args...)})
}
