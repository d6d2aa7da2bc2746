package agent

import (
	"context"
	"errors"
	"fmt"
	"net"

	"github.com/rota-scheduler/rota/membership/worker/relay"
	"github.com/rota-scheduler/rota/transport/httpapi"
)

// workerStreams implements httpapi.Workers for a server.
type workerStreams struct{ *relay.Relay }

func (w workerStreams) Open(ctx context.Context, worker string) (net.Conn, error) {
	conn, err := w.OpenStream(ctx, worker)
	if errors.Is(err, relay.ErrTooManyStreams) {
		err = fmt.Errorf("%w: %w", httpapi.ErrTooManyLogs, err)
	}
	return conn, err
}

// serveLogs serves a connection over which a server reads this worker's logs.
func (w *Worker) serveLogs(ctx context.Context, conn net.Conn) {
	// Until a new agent has adopted the running attempts, their output would seem to be complete.
	select {
	case <-w.executor.Adopted():
	case <-ctx.Done():
		return
	}
	server := httpapi.WorkerLogs{Name: w.self.Name, Log: w.log, Processors: w.readers, Output: func(runIndex uint64) httpapi.Output {
		return logs{executor: w.executor, runIndex: runIndex}
	}}
	server.Serve(ctx, conn)
}
