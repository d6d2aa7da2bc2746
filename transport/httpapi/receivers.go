package httpapi

import (
	"context"
	"fmt"
	"net/http"
	"slices"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// ReceiverTester sends a test message, on the leader. It returns why the receiver did not take it.
type ReceiverTester func(ctx context.Context, r *model.ReceiverSpec) error

// listReceivers serves GET /v1/receivers, by namespace and name.
func (a *API) listReceivers(r *http.Request) (reader, error) {
	q := r.URL.Query()
	ns, err := namespaceFilter(q)
	if err != nil {
		return nil, err
	}
	p, err := pageOf(q, 2)
	if err != nil {
		return nil, err
	}
	place := func(spec *model.ReceiverSpec) []string { return []string{spec.Namespace, spec.Name} }
	return func(v views) (reply, error) {
		rows := []api.Receiver{}
		var newest uint64
		for r := range v.watch.Receivers() {
			if ns != everyNamespace && r.Spec.Namespace != ns || slices.Compare(place(&r.Spec), p.after) <= 0 {
				continue
			}
			newest = max(newest, r.ModifyIndex)
			if rows = append(rows, api.Receiver{Spec: *r.Spec.Redacted(), To: r.Spec.Destination(), ReceiverStatus: r.ReceiverStatus}); len(rows) > p.size {
				break
			}
		}
		return reply{body: listOf(rows, p, v.index(), func(r *api.Receiver) []string { return place(&r.Spec) }), newest: newest}, nil
	}, nil
}

// receiverOf returns the receiver that a path names, if the caller may act on it.
func (a *API) receiverOf(r *http.Request) (*model.ReceiverSpec, error) {
	key, err := jobKeyOf(r)
	if err != nil {
		return nil, err
	}
	found := a.cfg.Store.Read().Receiver(key)
	if found == nil {
		return nil, fmt.Errorf("receiver %s: %w in the namespace %s: \"rota receivers\" lists them", key.Name, model.ErrNotFound, key.Namespace)
	}
	return &found.Spec, callerOf(r).mayUse(&found.Spec)
}

// deleteReceiver serves DELETE /v1/receivers/{name}: one that no job names.
func (a *API) deleteReceiver(w http.ResponseWriter, r *http.Request) error {
	spec, err := a.receiverOf(r)
	if err != nil {
		return err
	}
	_, index, err := a.propose(r, model.OpDeleteReceiver, &fsm.DeleteReceiver{At: a.cfg.Clock(), Receiver: spec.Key()})
	if err != nil {
		return err
	}
	setIndex(w, index)
	w.WriteHeader(http.StatusNoContent)
	return nil
}

// testReceiver serves POST /v1/receivers/{name}/test.
func (a *API) testReceiver(w http.ResponseWriter, r *http.Request) error {
	spec, err := a.receiverOf(r)
	if err != nil {
		return err
	}
	answer := api.ReceiverTest{Namespace: spec.Namespace, Name: spec.Name, Kind: spec.Kind, To: spec.Destination(), Node: a.cfg.NodeName, Delivered: true}
	if err := a.cfg.TestReceiver(r.Context(), spec); err != nil {
		answer.Delivered, answer.Error = false, err.Error()
	}
	setIndex(w, a.cfg.Store.Index())
	return writeJSON(w, http.StatusOK, answer)
}

// checkReceivers refuses receivers that are about to enter the cluster and break a rule.
func (a *API) checkReceivers(specs []model.ReceiverSpec) error {
	if len(specs) > model.MaxReceivers {
		return fmt.Errorf("%w: %d receivers in one request, at most %d", model.ErrInvalid, len(specs), model.MaxReceivers)
	}
	var wrong []api.Diagnostic
	for i := range specs {
		for _, e := range a.cfg.Jobs.CheckReceiver(&specs[i]) {
			wrong = append(wrong, api.Diagnostic{Summary: fmt.Sprintf("receiver %s: %s", specs[i].Key(), e)})
		}
	}
	if len(wrong) > 0 {
		return refused(wrong)
	}
	return nil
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
	watched := map[string]bool{}
	for r := range v.Receivers() {
		if !r.Spec.IsHeartbeat() {
			watched[r.Spec.Namespace] = true
		}
	}
	for i := range put.Receivers {
		if !put.Receivers[i].IsHeartbeat() {
			watched[put.Receivers[i].Namespace] = true
		}
	}
	for i, result := range results {
		if ns := result.Job.Namespace; len(watched) > 0 && result.Created && !watched[ns] && len(put.Jobs[i].Notify) == 0 && len(warnings) < maxReceiverWarnings {
			watched[ns] = true
			warnings = append(warnings, fmt.Sprintf("the namespace %s has no receiver, so a failure of job %s alerts no one: declare one there too", ns, result.Job))
		}
	}
	return warnings
}
