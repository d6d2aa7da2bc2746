package jobs

import (
	"net/http"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/pipeline"
)

// ListDefaults serves GET /v1/defaults, by namespace.
func (a *API) ListDefaults(r *http.Request) (pipeline.Reader, error) {
	return pipeline.Listing[model.NamespaceDefaults, model.NamespaceDefaults]{
		Rows: (*fsm.View).AllDefaults,
		Key:  func(d *model.NamespaceDefaults) []string { return []string{d.Namespace} },
		Item: func(_ *fsm.View, d *model.NamespaceDefaults) (model.NamespaceDefaults, uint64) {
			return d.Redacted(), 0
		},
	}.Read(r)
}
