package apply

import (
	"bytes"
	"cmp"
	"fmt"
	"slices"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/auth"
)

// withDefaults returns the jobs of a request with the defaults of their namespaces, of which the request may bring new
// ones, and then with rota's own. The notify blocks of a namespace are an admin's, so the caller's rights are checked before
// those are added.
func withDefaults(c *auth.Caller, v *fsm.View, put *api.PutJobs) ([]model.JobSpec, error) {
	jobs, sent, edited := slices.Clone(put.Jobs), defaultsByNamespace(put), editedKeys(put, model.KindJob)
	total := 0
	for i := range jobs {
		d := cmp.Or(sent[jobs[i].Namespace], v.Defaults(jobs[i].Namespace))
		if key := jobs[i].Key(); edited[key] && sent[key.Namespace] == nil {
			d = defaultsForEdit(v, currentVersion(v, key))
		}
		if d != nil {
			own := d.Defaults
			own.Notify = nil
			if err := own.Fill(&jobs[i]); err != nil {
				return nil, fmt.Errorf("%w: job %s with the defaults of its namespace: %s", model.ErrTooLarge, jobs[i].Key(), err.Message)
			}
		}
		if c.IsApplier() { // any other caller only plans, and has been checked by MayPlan
			if err := c.MayApplyJob(&jobs[i]); err != nil {
				return nil, err
			}
		}
		if d != nil {
			rest := d.Defaults
			rest.Env = nil
			_ = rest.Fill(&jobs[i]) // only Env can make it fail
			total += model.SizeUpTo(&jobs[i], model.MaxCommandBytes)
		}
		if total > model.MaxCommandBytes {
			return nil, fmt.Errorf("%w: at most %d bytes can be applied at once, and the jobs up to %s take more with the defaults of their namespaces: "+
				"apply them in several parts, or make the defaults smaller", model.ErrTooLarge, model.MaxCommandBytes, jobs[i].Key())
		}
		jobs[i] = *jobs[i].WithDefaults()
	}
	return jobs, nil
}

// defaultsForEdit returns the defaults of a job's namespace that the job already has, or nil if the namespace has none.
func defaultsForEdit(v *fsm.View, stored *model.JobVersion) *model.NamespaceDefaults {
	d := v.Defaults(stored.Namespace)
	if d == nil {
		return nil
	}
	return &model.NamespaceDefaults{Namespace: d.Namespace, Defaults: *d.KeptBy(stored.ExplicitSpec())}
}

// withoutInherited returns a stored job without the notify blocks that it would get from its namespace.
func withoutInherited(v *fsm.View, stored *model.JobSpec) *model.JobSpec {
	if d := v.Defaults(stored.Namespace); d != nil {
		return d.WithoutInherited(stored)
	}
	return stored
}

func defaultsByNamespace(put *api.PutJobs) map[string]*model.NamespaceDefaults {
	all := make(map[string]*model.NamespaceDefaults, len(put.Defaults))
	for i := range put.Defaults {
		all[put.Defaults[i].Namespace] = &put.Defaults[i]
	}
	return all
}

// keepOmittedDrivers makes a job equal to its stored version if it differs only by naming the default driver. A spec in
// JSON may omit the driver, while a job file in HCL always gets one, so an exported job would otherwise change.
func keepOmittedDrivers(v *fsm.View, jobs []model.JobSpec) {
	omitted := func(t model.Task) bool { return t.Driver == "" }
	for i := range jobs {
		job := v.Job(jobs[i].Key())
		if job == nil || !slices.ContainsFunc(jobs[i].Tasks, func(t model.Task) bool { return t.Driver == model.DefaultDriver }) {
			continue
		}
		stored := v.Version(job.Key(), job.Version).Spec()
		if slices.ContainsFunc(stored.Tasks, omitted) && bytes.Equal(model.Marshal(stored.WithDrivers().Tasks), model.Marshal(jobs[i].WithDrivers().Tasks)) {
			jobs[i].Tasks = stored.Tasks
		}
	}
}
