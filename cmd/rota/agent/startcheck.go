package agent

import (
	"context"

	"github.com/rota-scheduler/rota/cmd/rota/agent/internal/startcheck"
)

// TryStart asks the agent that runs on a data directory to start a trial process, as it would start a task. It returns
// the reason why that failed, or "" if it succeeded. An error means that the agent could not be asked.
func TryStart(ctx context.Context, dataDir string) (problem string, err error) {
	result, err := startcheck.Ask(ctx, dataDir)
	return result.Error, err
}

// serveStartChecks responds to [TryStart] until the returned function is called.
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
