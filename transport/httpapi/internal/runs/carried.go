package runs

import (
	"cmp"
	"fmt"
	"maps"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/mask"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/auth"
)

// checkUpdate checks the parameters and outputs that a run would carry into another version of its job.
func checkUpdate(c *auth.Caller, v *fsm.View, run *model.Run, now *model.JobVersion) error {
	spec, old := now.Spec(), v.Spec(run)
	if old == nil { // an active run keeps its version
		return fmt.Errorf("run %s: %w", run.ID, model.ErrEnded)
	}
	if err := checkCarriedParams(c, old, spec, run, run.ParamsFor(spec)); err != nil {
		return err
	}
	return cmp.Or(fsm.NotCarriedError(run, spec.CheckDroppedParams(old, run)), v.CheckCarriedOutputs(run, now))
}

// paramsOfRetry returns the parameters with which a new run of spec repeats a run.
func paramsOfRetry(c *auth.Caller, old, spec *model.JobSpec, run *model.Run) (map[string]string, error) {
	given := run.GivenParams()
	maps.DeleteFunc(given, func(name, _ string) bool { return spec.Param(name) == nil })
	return given, checkCarriedParams(c, old, spec, run, given)
}

// checkCarriedParams checks the parameters of a run against another version, which may use them where the old version
// did not. They must be allowed for the caller, and also for whoever may have chosen them.
func checkCarriedParams(c *auth.Caller, old, spec *model.JobSpec, run *model.Run, params map[string]string) error {
	if _, err := spec.ResolveParams(params); err != nil {
		return mask.New(run.ParamSecrets()).Error(err)
	}
	return cmp.Or(c.MayGive(spec, params), fsm.NotCarriedError(run, spec.CheckCarriedParams(old, run, params)))
}
