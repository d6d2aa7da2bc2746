package jobspec

import (
	"strings"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/language/lint"
	"github.com/rota-scheduler/rota/scheduling/language/script"
	"github.com/rota-scheduler/rota/scheduling/timetable/cronspec"
)

// refusals are the rules that a job must meet when it is created or changed. They are not part of JobSpec.Validate,
// because stored jobs may break them. Each gets a job with its defaults, which may be invalid in other ways.
var refusals = []func(*model.JobSpec) []*model.FieldError{
	(*model.JobSpec).CheckAfterWhen,
	(*model.JobSpec).CheckRequiredChoices,
	lint.Refusals,
	cronspec.CheckShadowed,
	script.Refusals,
}

// Refusals returns the reasons why a job cannot be applied, unless the cluster already has exactly that job. The job
// must have its defaults; see [model.JobSpec.WithDefaults].
func Refusals(spec *model.JobSpec) []*model.FieldError {
	errs := refusalsInHCL(spec)
	for _, problem := range model.StrictProblems("", spec) {
		path, message, _ := strings.Cut(strings.TrimPrefix(problem, ": "), ": ")
		errs = append(errs, &model.FieldError{Path: path, Message: message})
	}
	return errs
}

// refusalsInHCL omits the Refusals that reading HCL has already reported.
func refusalsInHCL(spec *model.JobSpec) (errs []*model.FieldError) {
	for _, check := range refusals {
		errs = append(errs, check(spec)...)
	}
	return errs
}

// unlessStored returns the refusals of a job in a file, or nil if the job is exempt from them.
func (d *decoder) unlessStored(spec *model.JobSpec, errs []*model.FieldError) []*model.FieldError {
	if len(errs) > 0 && d.isStored != nil && d.isStored(spec) {
		return nil
	}
	return errs
}

// AssumeStored is an Options.IsStored for text that was produced from stored jobs, or that will not be applied.
func AssumeStored(*model.JobSpec) bool { return true }
