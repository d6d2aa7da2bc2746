package agent

import (
	"context"
	"slices"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/fsm/query"
	"github.com/rota-scheduler/rota/membership/worker/wire"
)

// keptRunsTimeout limits one request of a worker for the runs that keep their output.
const keptRunsTimeout = 10 * time.Second

// keptRuns is a server's KeptRuns for its executor. A replica that is still catching up may lack a run, so all output
// stays until then.
func (a *Agent) keptRuns(_ context.Context, runs []model.RunRef) ([]model.RunRef, error) {
	if !a.hasReplayed() {
		return runs, nil
	}
	return query.RunsThatKeepOutput(a.store.Read(), runs), nil
}

// keepsCopies is like keptRuns for the copies of one run's output.
func (a *Agent) keepsCopies(run model.RunRef) bool {
	return a.cfg.KeepsNewestOutput() && (!a.hasReplayed() || a.store.Read().KeepsOutput(run))
}

// keptRuns is a worker's KeptRuns for its executor. A worker does not know ended runs, so it asks a server.
func (w *Worker) keptRuns(ctx context.Context, runs []model.RunRef) (kept []model.RunRef, err error) {
	for batch := range slices.Chunk(runs, wire.MaxKeptRuns) {
		var found []model.RunRef
		call, cancel := context.WithTimeout(ctx, keptRunsTimeout)
		err := w.uplink.Query(call, wire.OpKeptRuns, batch, &found)
		cancel()
		if err != nil {
			return nil, err
		}
		kept = append(kept, found...)
	}
	return kept, nil
}
