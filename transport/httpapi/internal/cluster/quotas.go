package cluster

import (
	"cmp"
	"fmt"
	"net/http"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/decode"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/pipeline"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/respond"
)

// ListQuotas serves GET /v1/quotas, in the order of their namespaces.
func (a *API) ListQuotas(r *http.Request) (pipeline.Reader, error) {
	return pipeline.Listing[model.Quota, api.Quota]{
		Rows: (*fsm.View).Quotas,
		Key:  func(q *model.Quota) []string { return []string{q.Namespace} },
		Item: func(v *fsm.View, q *model.Quota) (api.Quota, uint64) {
			return api.Quota{Quota: *q, Used: v.QuotaUsage(q.Namespace)}, 0
		},
	}.Read(r)
}

// PutQuota serves PUT /v1/quotas/{name}.
func (a *API) PutQuota(w http.ResponseWriter, r *http.Request) error {
	cmd := fsm.PutQuota{At: a.Clock(), Namespace: r.PathValue("name")}
	if err := decode.Body(r, &cmd.Limits); err != nil {
		return err
	}
	if err := cmp.Or(model.CheckName(cmd.Namespace), cmd.Limits.Validate()); err != nil {
		return fmt.Errorf("quota: %w", err)
	}
	for complete := false; !complete; {
		value, _, err := a.Propose(r, model.OpPutQuota, &cmd)
		if err != nil {
			return err
		}
		complete, _ = value.(bool)
	}
	v := a.Store.Read()
	quota := v.Quota(cmd.Namespace)
	if quota == nil {
		return fmt.Errorf("%w: the quota of namespace %s was deleted in the meantime", model.ErrConflict, cmd.Namespace)
	}
	return respond.JSONAt(w, http.StatusOK, v.Index(), api.Quota{Quota: *quota, Used: v.QuotaUsage(cmd.Namespace)})
}

// DeleteQuota serves DELETE /v1/quotas/{name}.
func (a *API) DeleteQuota(w http.ResponseWriter, r *http.Request) error {
	return a.ProposeDeletion(w, r, model.OpDeleteQuota, &fsm.DeleteQuota{Namespace: r.PathValue("name")})
}
