package apply

import (
	"slices"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/auth"
)

// withDefaults returns the jobs of a request with the defaults of their namespaces, of which the request may bring new
// ones. The notify blocks among them are an admin's, so the caller's rights are checked before those are added.
func withDefaults(c *auth.Caller, v *fsm.View, put *api.PutJobs) ([]model.JobSpec, error) {
	jobs := slices.Clone(put.Jobs)
	for i := range jobs {
		d := v.Defaults(jobs[i].Namespace)
		if n := slices.IndexFunc(put.Defaults, func(d model.NamespaceDefaults) bool { return d.Namespace == jobs[i].Namespace }); n >= 0 {
			d = &put.Defaults[n]
		}
		if d != nil {
			own := d.Defaults
			own.Notify = nil
			own.Fill(&jobs[i])
		}
		if c.IsApplier() { // any other caller only plans, and has been checked by MayPlan
			if err := c.MayApplyJob(&jobs[i]); err != nil {
				return nil, err
			}
		}
		if d != nil {
			d.Fill(&jobs[i])
		}
	}
	return jobs, nil
}

// withoutInherited returns a stored job without the notify blocks that it would get from its namespace.
func withoutInherited(v *fsm.View, stored *model.JobSpec) *model.JobSpec {
	if d := v.Defaults(stored.Namespace); d != nil {
		return d.WithoutInherited(stored)
	}
	return stored
}
