package runs

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"net/http"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/auth"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/respond"
)

// checkUpdate checks the parameters and outputs that a run would carry into another version of its job.
func checkUpdate(c *auth.Caller, v *fsm.View, run *model.Run, now *model.JobVersion) error {
	spec, old := now.Spec(), v.Spec(run)
	if old == nil { // an active run keeps its version
		return fmt.Errorf("run %s: %w", run.ID, model.ErrEnded)
	}
	if err := checkCarriedParams(c, v, run, old, spec); err != nil {
		return err
	}
	return v.CheckCarriedOutputs(run, now)
}

// checkCarriedParams checks the parameters that a run would carry from one version of its job into another.
func checkCarriedParams(c *auth.Caller, v *fsm.View, run *model.Run, old, now *model.JobSpec) error {
	run, err := v.OpenRun(run)
	if err != nil {
		return err
	}
	return refuseParams(c, now, run.ParamsFor(now), fsm.CheckUpdateParams(run, old, now))
}

// paramsOfRetry returns the parameters with which a new run of spec repeats a run, which is from [fsm.View.OpenRun].
func paramsOfRetry(c *auth.Caller, old, spec *model.JobSpec, run *model.Run) (map[string]string, error) {
	given := run.GivenParams()
	maps.DeleteFunc(given, func(name, _ string) bool { return spec.Param(name) == nil })
	return given, refuseParams(c, spec, given, fsm.CheckRepeatedParams(run, old, spec, given))
}

// refuseParams returns the error for a caller that takes the parameters of a run into another version, or nil.
// forEveryone is the reason why even an admin may not do so, or nil.
func refuseParams(c *auth.Caller, spec *model.JobSpec, params map[string]string, forEveryone error) error {
	if errors.Is(forEveryone, model.ErrInvalid) { // the usual advice, to correct the request, does not apply
		return respond.NewError(http.StatusUnprocessableEntity, api.CodeInvalid, forEveryone.Error())
	}
	forCaller := c.MayGive(spec, params)
	if forCaller != nil && forEveryone != nil {
		return respond.Forbidden("neither %s nor an admin may do this: %s", c.Subject(), forEveryone)
	}
	return cmp.Or(forCaller, forEveryone)
}
