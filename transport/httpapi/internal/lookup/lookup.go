// Package lookup reads jobs, runs and nodes from the replicated state for more than one group of
// handlers. Code that only one group needs belongs in that group.
package lookup

import (
	"github.com/rota-scheduler/rota/scheduling/archive"
	"github.com/rota-scheduler/rota/scheduling/report/health"
)

// Reader combines the replicated state with information that only this node has.
type Reader struct {
	*health.Monitor
	// Attempts may be nil.
	Attempts Attempts
	// Archive may be nil.
	Archive *archive.Archive
}
