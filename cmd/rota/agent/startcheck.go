package agent

import (
	"context"

	"github.com/rota-scheduler/rota/cmd/rota/agent/startcheck"
)

// serveStartChecks responds to startcheck.Ask until the returned function is called.
func (r *runner) serveStartChecks(ctx context.Context) (stop func()) {
	ctx, cancel := context.WithCancel(ctx)
	stopped := make(chan struct{})
	go func() {
		defer close(stopped)
		if err := startcheck.Serve(ctx, r.cfg.DataDir, r.executor.TryStart); err != nil {
			r.log.Slog().Warn(`cannot listen for requests of "rota doctor", so it cannot test whether this agent can start processes`, "dir", r.cfg.DataDir, "error", err)
		}
	}()
	return func() {
		cancel()
		<-stopped
	}
}
