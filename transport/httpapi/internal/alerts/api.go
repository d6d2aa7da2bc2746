// Package alerts serves the API routes of receivers, their notifications, and silences.
package alerts

import (
	"github.com/rota-scheduler/rota/transport/httpapi/internal/pipeline"
)

// API holds the handlers of this package and their dependencies.
type API struct {
	*pipeline.Pipeline
	// Tester sends a test message to a receiver.
	Tester ReceiverTester
}
