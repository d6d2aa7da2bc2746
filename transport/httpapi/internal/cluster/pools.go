package cluster

import (
	"net/http"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/decode"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/pipeline"
)

// ListPools serves GET /v1/pools, in the order of their names.
func (a *API) ListPools(r *http.Request) (pipeline.Reader, error) {
	p, err := decode.PageOf(r.URL.Query(), 1)
	if err != nil {
		return nil, err
	}
	return func(v pipeline.Views) (pipeline.Reply, error) {
		rows := []model.Pool{}
		var newest uint64
		for pool := range v.Watch.Pools() {
			if p.After == nil || pool.Name > p.After[0] {
				rows = append(rows, *pool)
				newest = max(newest, pool.ModifyIndex)
			}
		}
		rows = rows[:min(len(rows), p.Size+1)]
		list := decode.ListOf(rows, p, v.Index(), func(pool *model.Pool) []string { return []string{pool.Name} })
		return pipeline.Reply{Body: list, Newest: newest}, nil
	}, nil
}

// DeletePool serves DELETE /v1/pools/{name}: a pool that no job names.
func (a *API) DeletePool(w http.ResponseWriter, r *http.Request) error {
	return a.ProposeDeletion(w, r, model.OpDeletePool, &fsm.DeletePool{At: a.Clock(), Name: r.PathValue("name")})
}
