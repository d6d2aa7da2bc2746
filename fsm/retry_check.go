package fsm

import (
	"cmp"
	"errors"
	"fmt"

	"github.com/rota-scheduler/rota/fsm/model"
)

// CheckRetry returns the error with which the retry of a run would be refused now, even for an admin. It returns nil if
// the retry is possible. Apply must not call it, because it evaluates patterns.
func (v *View) CheckRetry(run *model.Run, cmd *RetryRunWithOptions) error {
	_, err := v.planRetry(run, cmd)
	if old, now := v.SpecsToCheck(run, cmd, err); now != nil {
		opened, openErr := v.OpenRun(run)
		if openErr != nil {
			return openErr
		}
		err = cmp.Or(CheckUpdateParams(opened, old, now), err)
	}
	if err != nil {
		return err
	}
	_, _, err = clearWay(&change{View: *v}, run) // it only reads, and counts its cost in the change
	return err
}

// SpecsToCheck returns the two versions for [CheckUpdateParams]. It returns nil if a retry keeps the run's version, or if
// planErr, the error of its plan, cannot concern a parameter. A plan refuses some parameters too, but gives no advice.
func (v *View) SpecsToCheck(run *model.Run, cmd *RetryRunWithOptions, planErr error) (old, now *model.JobSpec) {
	old, version := v.Spec(run), v.Version(run.JobKey(), cmd.Version)
	if old == nil || version == nil || cmd.Version == run.Version || planErr != nil && !errors.Is(planErr, model.ErrInvalid) {
		return nil, nil
	}
	return old, version.Spec()
}

// CheckUpdateParams returns why a run cannot continue with its parameters in another version of its job, or nil. The run
// must be from [View.OpenRun].
func CheckUpdateParams(run *model.Run, old, now *model.JobSpec) error {
	return cmp.Or(CheckRepeatedParams(run, old, now, run.ParamsFor(now)), notCarriedError(run, now.CheckDroppedParams(old, run)))
}

// CheckRepeatedParams checks parameters of a run against another version, which may use them where the old version did
// not. They must be valid in that version, and allowed for any user who could have set them.
func CheckRepeatedParams(run *model.Run, old, now *model.JobSpec, params map[string]string) error {
	if _, err := now.ResolveParams(params); err != nil {
		return fmt.Errorf(`%w; a run keeps its parameters, so change the job or start a new run with "rota run --param"`, run.MaskError(err))
	}
	return notCarriedError(run, now.CheckCarriedParams(old, run, params))
}

// notCarriedError explains that a run cannot take one of its parameters into the current version of its job. It returns
// nil if why is nil.
func notCarriedError(run *model.Run, why error) error {
	if why == nil {
		return nil
	}
	return fmt.Errorf(`%w: run %s has a value that an operator may have chosen, and cannot take it into the current version: %w; `+
		`if the value is right, start a new run with "rota run --param"`, model.ErrConflict, run.ID, why)
}
