package logs

import (
	"sync"
	"weak"

	"github.com/rota-scheduler/rota/fsm"
)

// archivedView remembers the view that has the archived run whose output was read last. A request reads its run several
// times, and a client makes one request for each shard. The pointer is weak, because a view keeps an old state in memory.
type archivedView struct {
	mu   sync.Mutex
	view weak.Pointer[fsm.View]
}

// viewOf returns a state that has the run with the given ID, unless the archive lacks it too. It shows all namespaces, so
// the caller's right to read the run must have been checked.
func (a *API) viewOf(id string) *fsm.View { return a.withRun(a.Store.Read(), id) }

// withRun is like viewOf, but returns v if that has the run.
func (a *API) withRun(v *fsm.View, id string) *fsm.View {
	if v.Run(id) != nil {
		return v
	}
	a.archived.mu.Lock()
	defer a.archived.mu.Unlock()
	view := a.archived.view.Value()
	if view == nil || view.Run(id) == nil || !view.Run(id).Archived {
		view = a.Lookup.State(a.Store.Read()).WithRun(id).View
		a.archived.view = weak.Make(view)
	}
	own := *view // a view is for one goroutine
	return &own
}
