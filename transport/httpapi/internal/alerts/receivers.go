package alerts

import (
	"context"
	"net/http"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/auth"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/decode"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/lookup"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/pipeline"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/respond"
)

// ReceiverTester sends a test message, on the leader. It returns why the receiver did not take it.
type ReceiverTester func(ctx context.Context, r *model.ReceiverSpec) error

// ListReceivers serves GET /v1/receivers, by namespace and name.
func (a *API) ListReceivers(r *http.Request) (pipeline.Reader, error) {
	named := decode.Exact(r, "name")
	return pipeline.Listing[model.Receiver, api.Receiver]{
		Rows:       (*fsm.View).Receivers,
		Key:        func(r *model.Receiver) []string { return []string{r.Spec.Namespace, r.Spec.Name} },
		Keep:       func(r *model.Receiver) bool { return named(r.Spec.Name) },
		Namespaced: true,
		Item: func(_ *fsm.View, r *model.Receiver) (api.Receiver, uint64) {
			accepts := model.ReceiverKindOf(r.Spec.Kind).Events
			return api.Receiver{Spec: *r.Spec.Explicit().Redacted(), To: r.Spec.Destination(), Accepts: accepts, ReceiverStatus: r.ReceiverStatus}, r.ModifyIndex
		},
	}.Read(r)
}

// receiverOf returns the receiver that a path names, if the caller may act on it.
func (a *API) receiverOf(r *http.Request) (*model.ReceiverSpec, error) {
	key, err := decode.JobKeyOf(r)
	if err != nil {
		return nil, err
	}
	spec, err := lookup.Receiver(a.View(r), key)
	if err != nil {
		return nil, err
	}
	return spec, auth.CallerOf(r).MayUse(spec)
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
	return respond.JSONAt(w, http.StatusOK, a.Store.Index(), answer)
}
