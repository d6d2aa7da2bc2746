package httpapi

import (
	"context"

	"github.com/rota-scheduler/rota/fsm/model"
)

// Conditions calls [health.Monitor.Conditions] of the API's monitor.
func (a *API) Conditions(ctx context.Context) ([]model.Condition, map[string]bool) {
	return a.pipeline.Lookup.Conditions(ctx)
}
