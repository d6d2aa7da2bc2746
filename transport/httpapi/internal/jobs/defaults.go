package jobs

import (
	"net/http"
	"slices"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/decode"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/pipeline"
)

// ListDefaults serves GET /v1/defaults, by namespace.
func (a *API) ListDefaults(r *http.Request) (pipeline.Reader, error) {
	p, err := decode.PageOf(r.URL.Query(), 1)
	place := func(d *model.NamespaceDefaults) []string { return []string{d.Namespace} }
	return func(v pipeline.Views) (pipeline.Reply, error) {
		rows := []model.NamespaceDefaults{}
		for d := range v.Watch.AllDefaults() {
			if slices.Compare(place(d), p.After) > 0 && len(rows) <= p.Size {
				rows = append(rows, d.Redacted())
			}
		}
		return pipeline.Reply{Body: decode.ListOf(rows, p, v.Index(), place)}, nil
	}, err
}
