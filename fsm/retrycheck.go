package fsm

import (
	"cmp"
	"fmt"

	"github.com/rota-scheduler/rota/fsm/model"
)

// CheckRetry returns the error with which the retry of a run would be refused now, even for an admin. It returns nil if
// the retry is possible. Apply must not call it, because it evaluates patterns.
func (v *View) CheckRetry(run *model.Run, cmd *RetryRunWith) error {
	plan, err := v.planRetry(run, cmd)
	if err != nil {
		return err
	}
	if plan.now != plan.old {
		old, now := plan.old.Spec(), plan.now.Spec()
		carried := run.ParamsFor(now)
		if _, err := now.ResolveParams(carried); err != nil {
			return run.MaskError(err)
		}
		if err := cmp.Or(now.CheckCarriedParams(old, run, carried), now.CheckDroppedParams(old, run)); err != nil {
			return NotCarriedError(run, err)
		}
	}
	_, _, err = clearWay(&change{View: *v}, run) // it only reads, and counts its cost in the change
	return err
}

// NotCarriedError explains that a run cannot take one of its parameters into the current version of its job. It returns
// nil if why is nil.
func NotCarriedError(run *model.Run, why error) error {
	if why == nil {
		return nil
	}
	return fmt.Errorf(`%w: run %s has a value that an operator may have chosen, and cannot take it into the current version: %w; `+
		`if the value is right, start a new run with "rota run --param"`, model.ErrConflict, run.ID, why)
}
