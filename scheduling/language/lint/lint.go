// Package lint finds settings of a valid job that probably do not do what the author meant.
//
// The checks read only the job, so their result is the same on every machine and at any time. A finding never makes a
// job invalid. "rota validate" and the editors report all findings. "rota plan" and "rota apply" report them only for
// jobs that change, so a new check cannot make --fail-on-warning fail for a job that is already applied. Every new
// check therefore belongs in [Check]. Only the older findings of [Warnings] are reported for every job.
//
// The package keeps no state, and is safe for concurrent use.
package lint

import (
	"fmt"
	"slices"
	"sync"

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

// Check returns the findings of a valid job, in the order of its tasks.
func Check(spec *model.JobSpec) []Finding {
	var found []Finding
	job := newJobFacts(spec)
	for i := range spec.Tasks {
		c := &taskCheck{spec: spec, task: &spec.Tasks[i], job: job}
		c.checkCommands()
		c.checkDependencies()
		found = append(found, c.found...)
	}
	return found
}

// CheckCommand returns the findings about what one task runs, including those of [Warnings]. Neither the
// job nor the task need be valid.
func CheckCommand(spec *model.JobSpec, task *model.Task) []Finding {
	c := &taskCheck{spec: spec, task: task}
	alone := model.JobSpec{Params: slices.Clip(spec.Params)}
	references, _ := model.References(task.Command)
	for _, reference := range references {
		if name, isParam := model.ParamReference(reference); isParam && alone.Param(name) == nil && len(alone.Params) < model.MaxParams {
			alone.Params = append(alone.Params, model.Param{Name: name}) // Its block may have an error.
		}
	}
	for _, t := range slices.Compact([]*model.Task{task, asScriptIfMeant(task)}) {
		bare := model.Task{Driver: t.Driver, Command: t.Command, Args: t.Args, Env: t.Env, Dir: t.Dir, Exprs: t.Exprs}
		for _, text := range commandWarnings(&alone, &bare) {
			if !slices.ContainsFunc(c.found, func(f Finding) bool { return f.Text == text }) {
				c.reportf("command", "%s", text)
			}
		}
	}
	c.checkCommands()
	return c.found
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

// OfChanged returns, as warnings, those findings whose jobs an apply creates or updates.
func OfChanged(findings []Finding, results []model.PutResult) []string {
	changed := make(map[model.JobKey]bool, len(results))
	for _, result := range results {
		changed[result.Job] = result.Changed
	}
	return Texts(slices.DeleteFunc(slices.Clone(findings), func(f Finding) bool { return !changed[f.Job] }))
}

// jobFacts caches properties of a job, so that the check of a task need not search the job. Each property is computed
// when it is first needed.
type jobFacts struct {
	pairs func() *pairGraph
}

func newJobFacts(spec *model.JobSpec) *jobFacts {
	return &jobFacts{
		pairs: sync.OnceValue(func() *pairGraph { return newPairGraph(spec) }),
	}
}

// taskCheck collects the findings of one task.
type taskCheck struct {
	spec *model.JobSpec
	task *model.Task
	// job is nil in CheckCommand.
	job   *jobFacts
	found []Finding
}

func (c *taskCheck) reportf(attribute, format string, args ...any) {
	c.found = append(c.found, Finding{Job: c.spec.Key(), Task: c.task.Name, Attribute: attribute, Text: fmt.Sprintf(format, args...)})
}
