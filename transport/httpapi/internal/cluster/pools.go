package cluster

import (
	"net/http"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/pipeline"
)

// ListPools serves GET /v1/pools, in the order of their names.
func (a *API) ListPools(r *http.Request) (pipeline.Reader, error) {
	return pipeline.Listing[model.Pool, model.Pool]{
		Rows: (*fsm.View).Pools,
		Key:  func(p *model.Pool) []string { return []string{p.Name} },
		Item: func(_ *fsm.View, p *model.Pool) (model.Pool, uint64) { return *p, p.ModifyIndex },
	}.Read(r)
}

// DeletePool serves DELETE /v1/pools/{name}: a pool that no job names.
func (a *API) DeletePool(w http.ResponseWriter, r *http.Request) error {
	return a.ProposeDeletion(w, r, model.OpDeletePool, &fsm.DeletePool{At: a.Clock(), Name: r.PathValue("name")})
}
