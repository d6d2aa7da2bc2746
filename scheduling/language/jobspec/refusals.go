package jobspec

import "github.com/rota-scheduler/rota/fsm/model"

// refusals are the rules that a job must meet when it is created or changed. They are not part of JobSpec.Validate,
// because stored jobs may break them. Each gets a job with its defaults, which may be invalid in other ways.
var refusals = []func(*model.JobSpec) []*model.FieldError{
	(*model.JobSpec).CheckAfterWhen,
}

// Refusals returns the reasons why a job cannot be applied, unless the cluster already has exactly that job. The job
// must have its defaults; see [model.JobSpec.WithDefaults].
func Refusals(spec *model.JobSpec) (errs []*model.FieldError) {
	for _, check := range refusals {
		errs = append(errs, check(spec)...)
	}
	return errs
}

// refusalsOf returns the Refusals of a job in a file.
func (d *decoder) refusalsOf(written *model.JobSpec) []*model.FieldError {
	spec := written.WithDefaults()
	errs := Refusals(spec)
	if len(errs) > 0 && d.isStored != nil && d.isStored(spec) {
		return nil
	}
	return errs
}

// AssumeStored is an Options.IsStored for text that was produced from stored jobs, or that will not be applied.
func AssumeStored(*model.JobSpec) bool { return true }
