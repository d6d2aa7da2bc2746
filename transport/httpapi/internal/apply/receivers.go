package apply

import (
	"fmt"
	"slices"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/language/jobspec"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/respond"
)

// checkReceivers refuses receivers that are about to enter the cluster and break a rule.
func checkReceivers(specs []model.ReceiverSpec) error {
	var wrong []api.Diagnostic
	for i := range specs {
		for _, e := range jobspec.CheckReceiver(&specs[i]) {
			wrong = append(wrong, api.Diagnostic{Summary: fmt.Sprintf("receiver %s: %s", specs[i].Key(), e)})
		}
	}
	return respond.Refused(wrong)
}

// maxReceiverWarnings bounds each kind of them.
const maxReceiverWarnings = 20

// receiverWarnings names the secrets that receivers refer to and the cluster does not have.
func receiverWarnings(v *fsm.View, specs []model.ReceiverSpec) (warnings []string) {
	for i := range specs {
		for _, name := range specs[i].Secrets() {
			if v.Secret(specs[i].Namespace, name) == nil && len(warnings) < maxReceiverWarnings {
				warnings = append(warnings, fmt.Sprintf("receiver %s: its messages fail: %s", specs[i].Key(), model.NoSecret(specs[i].Namespace, name)))
			}
		}
	}
	return warnings
}

// unwatched names the namespaces that get a new job and have no receiver, in a cluster that has some: their owner
// may believe that those hear of all jobs.
func unwatched(v *fsm.View, put *api.PutJobs, results []model.PutResult) (warnings []string) {
	receivers := slices.Clone(put.Receivers)
	for r := range v.Whole().Receivers() {
		receivers = append(receivers, r.Spec)
	}
	watched := map[string]bool{}
	for i := range receivers {
		if receivers[i].AllNamespaces {
			return nil
		}
		if !receivers[i].IsHeartbeat() {
			watched[receivers[i].Namespace] = true
		}
	}
	for i, result := range results {
		if ns := result.Job.Namespace; len(watched) > 0 && result.Created && !watched[ns] && len(put.Jobs[i].Notify) == 0 && len(warnings) < maxReceiverWarnings {
			watched[ns] = true
			warnings = append(warnings, fmt.Sprintf(
				"the namespace %s has no receiver, so no alert describes the failures of job %s: declare one there, or set all_namespaces = true in a receiver", ns, result.Job))
		}
	}
	return warnings
}

// keepStoredEvents gives a receiver the on and except of its stored version if it gets the same events. Clients read
// these attributes in another form than the stored one, and writing them back must change nothing.
func keepStoredEvents(spec, stored *model.ReceiverSpec) {
	if spec.SameEvents(stored) {
		spec.On, spec.Except = stored.On, stored.Except
	}
}
