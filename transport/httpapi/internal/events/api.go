// Package events serves the API routes that stream changes as server-sent events.
package events

import (
	"github.com/rota-scheduler/rota/transport/httpapi/internal/pipeline"
)

// API holds the handlers of this package and their dependencies.
type API struct {
	*pipeline.Pipeline
}
