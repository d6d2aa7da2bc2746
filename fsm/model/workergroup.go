package model

import (
	"fmt"
	"slices"
)

// namedWorkers is how many workers the description of a group names.
const namedWorkers = 3

// workerVerbs completes "1 of 10 workers" and "2 of 10 workers" for each event that workers can cause.
var workerVerbs = map[string]struct{ one, many string }{
	EventNodeLost:   {"is unreachable", "are unreachable"},
	EventNodeFaulty: {"cannot start work", "cannot start work"},
	EventClockOff:   {"has a clock that is out of sync", "have a clock that is out of sync"},
	EventDiskFull:   {"has a nearly full disk", "have a nearly full disk"},
}

// WorkerGroup describes workers that have the same problem.
type WorkerGroup struct {
	// Event is the name of the problem, such as EventNodeLost.
	Event string
	// Regions are the regions of the workers, and Total is the number of all workers in these regions.
	Regions []string
	Total   int
	// Names are the names of the workers that have the problem.
	Names []string
}

// String returns a sentence that counts the workers and names the first few. It quotes no error, because an error may
// belong to another namespace than the reader's.
func (g *WorkerGroup) String() string {
	place := fmt.Sprintf("in %d regions", len(g.Regions))
	if len(g.Regions) == 1 {
		if place = "in region " + g.Regions[0]; g.Regions[0] == "" {
			place = "without a region"
		}
	}
	verb := workerVerbs[g.Event].many
	if len(g.Names) == 1 {
		verb = workerVerbs[g.Event].one
	}
	names := slices.Sorted(slices.Values(g.Names))
	return fmt.Sprintf("%d of %d workers %s %s: %s", len(g.Names), g.Total, place, verb, Few(names, namedWorkers))
}
