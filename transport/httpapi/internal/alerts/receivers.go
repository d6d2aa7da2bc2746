package alerts

import (
	"context"
	"fmt"
	"net/http"
	"slices"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/auth"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/decode"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/pipeline"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/respond"
)

// ReceiverTester sends a test message, on the leader. It returns why the receiver did not take it.
type ReceiverTester func(ctx context.Context, r *model.ReceiverSpec) error

// ListReceivers serves GET /v1/receivers, by namespace and name.
func (a *API) ListReceivers(r *http.Request) (pipeline.Reader, error) {
	q := r.URL.Query()
	ns, err := decode.NamespaceFilter(q)
	if err != nil {
		return nil, err
	}
	p, err := decode.PageOf(q, 2)
	if err != nil {
		return nil, err
	}
	place := func(spec *model.ReceiverSpec) []string { return []string{spec.Namespace, spec.Name} }
	return func(v pipeline.Views) (pipeline.Reply, error) {
		rows := []api.Receiver{}
		var newest uint64
		for r := range v.Watch.Receivers() {
			if ns != decode.EveryNamespace && r.Spec.Namespace != ns || slices.Compare(place(&r.Spec), p.After) <= 0 {
				continue
			}
			newest = max(newest, r.ModifyIndex)
			if rows = append(rows, api.Receiver{Spec: *r.Spec.Redacted(), To: r.Spec.Destination(), ReceiverStatus: r.ReceiverStatus}); len(rows) > p.Size {
				break
			}
		}
		return pipeline.Reply{Body: decode.ListOf(rows, p, v.Index(), func(r *api.Receiver) []string { return place(&r.Spec) }), Newest: newest}, nil
	}, nil
}

// receiverOf returns the receiver that a path names, if the caller may act on it.
func (a *API) receiverOf(r *http.Request) (*model.ReceiverSpec, error) {
	key, err := decode.JobKeyOf(r)
	if err != nil {
		return nil, err
	}
	found := a.View(r).Receiver(key)
	if found == nil {
		return nil, fmt.Errorf("receiver %s: %w in the namespace %s: \"rota receivers\" lists them", key.Name, model.ErrNotFound, key.Namespace)
	}
	return &found.Spec, auth.CallerOf(r).MayUse(&found.Spec)
}

// DeleteReceiver serves DELETE /v1/receivers/{name}: one that no job names.
func (a *API) DeleteReceiver(w http.ResponseWriter, r *http.Request) error {
	spec, err := a.receiverOf(r)
	if err != nil {
		return err
	}
	return a.ProposeDeletion(w, r, model.OpDeleteReceiver, &fsm.DeleteReceiver{At: a.Clock(), Receiver: spec.Key()})
}

// TestReceiver serves POST /v1/receivers/{name}/test.
func (a *API) TestReceiver(w http.ResponseWriter, r *http.Request) error {
	spec, err := a.receiverOf(r)
	if err != nil {
		return err
	}
	answer := api.ReceiverTest{Namespace: spec.Namespace, Name: spec.Name, Kind: spec.Kind, To: spec.Destination(), Node: a.NodeName, Delivered: true}
	if err := a.Tester(r.Context(), spec); err != nil {
		answer.Delivered, answer.Error = false, err.Error()
	}
	respond.SetIndex(w, a.Store.Index())
	return respond.JSON(w, http.StatusOK, answer)
}
