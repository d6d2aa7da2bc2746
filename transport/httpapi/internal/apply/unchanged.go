package apply

import (
	"bytes"
	"fmt"
	"net/http"
	"slices"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/language/jobspec"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/auth"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/respond"
)

// dropUnchanged removes the pools, defaults, executor apps and receivers of the cluster from a request if its caller may not declare them and they
// equal the stored ones as the caller can read them. An operator can then apply files that contain them, such as an export, and still
// cannot change them. Secrets are compared only as masks.
func (a *API) dropUnchanged(r *http.Request, put *api.PutJobs) {
	if c := auth.CallerOf(r); c.IsAdmin() || !c.IsApplier() && c.Scope() == nil {
		return
	}
	if checkCounts(put) != nil { // the request is refused next
		return
	}
	v := a.View(r)
	put.Pools = slices.DeleteFunc(put.Pools, func(p model.PutPool) bool {
		stored := v.Pool(p.Name)
		return stored != nil && stored.Limit == p.Limit
	})
	put.Defaults = slices.DeleteFunc(put.Defaults, func(d model.NamespaceDefaults) bool {
		stored := v.Defaults(d.Namespace)
		return stored != nil && bytes.Equal(model.Marshal(stored.Redacted()), model.Marshal(d))
	})
	put.Apps = slices.DeleteFunc(put.Apps, func(app model.ExecutorApp) bool { return isStoredApp(v, &app) })
	put.Receivers = slices.DeleteFunc(put.Receivers, func(spec model.ReceiverSpec) bool {
		stored := v.Receiver(spec.Key())
		if stored == nil || !spec.ServesCluster() {
			return false
		}
		keepStoredEvents(&spec, &stored.Spec)
		return len(spec.ChangesFrom(stored.Spec.Redacted())) == 0
	})
}

// changedDeclarations returns the receivers, calendars, executor apps and defaults of a request that differ from the
// stored ones. Secrets are compared only as masks.
func changedDeclarations(v *fsm.View, put *api.PutJobs) *api.PutJobs {
	return &api.PutJobs{
		Receivers: slices.DeleteFunc(slices.Clone(put.Receivers), func(spec model.ReceiverSpec) bool {
			stored := v.Receiver(spec.Key())
			return stored != nil && len(spec.Redacted().ChangesFrom(stored.Spec.Redacted())) == 0
		}),
		Calendars: slices.DeleteFunc(slices.Clone(put.Calendars), func(c model.WorkCalendar) bool {
			stored := v.Calendar(c.Key())
			return stored != nil && bytes.Equal(model.Marshal(stored), model.Marshal(c))
		}),
		Apps: slices.DeleteFunc(slices.Clone(put.Apps), func(app model.ExecutorApp) bool { return isStoredApp(v, &app) }),
		Defaults: slices.DeleteFunc(slices.Clone(put.Defaults), func(d model.NamespaceDefaults) bool {
			stored := v.Defaults(d.Namespace)
			return stored != nil && bytes.Equal(model.Marshal(stored.Redacted()), model.Marshal(d.Redacted()))
		}),
	}
}

func isStoredApp(v *fsm.View, app *model.ExecutorApp) bool {
	stored := v.ExecutorApp(app.Key())
	return stored != nil && bytes.Equal(model.Marshal(stored), model.Marshal(app))
}

func currentVersion(v *fsm.View, key model.JobKey) *model.JobVersion {
	if job := v.Job(key); job != nil {
		return v.Version(key, job.Version)
	}
	return nil
}

// keepStored replaces each job that only spells out what its stored version omits with that version, so that writing
// back a job as it was read changes nothing. It returns the other jobs as they were sent, and for each job whether it
// inherits its time zone.
func keepStored(v *fsm.View, jobs []model.JobSpec) (changed []model.JobSpec, inheritsZone []bool) {
	for i := range jobs {
		spec, stored := &jobs[i], currentVersion(v, jobs[i].Key())
		inherits := spec.LacksZone()
		if stored != nil && stored.ExplicitSpec().SameDefinition(spec) {
			*spec, inherits = *stored.Spec(), stored.InheritsZone
		} else {
			changed = append(changed, *spec)
			*spec = *spec.ForStorage()
			if stored != nil {
				inherits = keepImplicit(spec, inherits, stored)
			}
		}
		inheritsZone = append(inheritsZone, inherits)
	}
	return changed, inheritsZone
}

// checkRefusals applies jobspec.Refusals to valid jobs that are new or have changed.
func checkRefusals(jobs []model.JobSpec) error {
	var wrong []api.Diagnostic
	for i := 0; i < len(jobs) && len(wrong) < maxDiagnostics; i++ {
		for _, e := range jobspec.Refusals(&jobs[i]) {
			wrong = append(wrong, api.Diagnostic{Summary: fmt.Sprintf("job %s: %s", jobs[i].Key(), e)})
		}
	}
	return respond.Refused(wrong[:min(len(wrong), maxDiagnostics)])
}
