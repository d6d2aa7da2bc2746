// Package logs serves the API routes that stream the output of attempts and the log of an agent, from
// this node or from the node that holds them.
package logs

import (
	"github.com/rota-scheduler/rota/transport/httpapi/internal/pipeline"
)

// API holds the handlers of this package and their dependencies.
type API struct {
	*pipeline.Pipeline
	NodeID string
	// Logs reads the output of attempts, and Log follows the agent's own log.
	Logs Output
	Log  AgentLog
	// Workers reaches the logs of workers. It may be nil.
	Workers Workers
	// Copies finds the copies of output. It may be nil.
	Copies Copies

	archived archivedView
}

// sender responds to one request with the output from one source.
type sender struct {
	*API
	source source
	// copy is set if the source reads a copy.
	copy *Copy
}
