package agent

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/url"
	"sync"
	"time"

	"github.com/rota-scheduler/rota/membership/worker/relay"
	"github.com/rota-scheduler/rota/transport/httpapi"
)

const (
	// pathWorkerConnected is where a server reports whether a worker has a session with it.
	pathWorkerConnected = "/v1/internal/worker/connected"
	// findRelayTimeout limits the search for such a server.
	findRelayTimeout = 3 * time.Second
)

// workerStreams implements httpapi.Workers for a server.
type workerStreams struct{ *Agent }

// RelayOf asks the other servers concurrently, so that an unresponsive server does not delay the result.
func (a workerStreams) RelayOf(ctx context.Context, worker string) string {
	if a.relay.Connected(worker) {
		return a.self.ID
	}
	ctx, cancel := context.WithTimeout(ctx, findRelayTimeout)
	others := a.others()
	found := make(chan string, len(others))
	var asking sync.WaitGroup
	for _, m := range others {
		asking.Go(func() {
			if connected, err := fetch[bool](ctx, a.cluster, m, pathWorkerConnected+"?node="+url.QueryEscape(worker)); err == nil && connected {
				found <- m.ID
			}
		})
	}
	go func() { // the calls are not canceled after the first result, because that would close their connections
		asking.Wait()
		cancel()
		close(found)
	}()
	return <-found
}

func (a workerStreams) Open(ctx context.Context, worker string) (net.Conn, error) {
	conn, err := a.relay.OpenStream(ctx, worker)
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
	server := httpapi.WorkerLogs{Name: w.self.Name, Log: w.log, Output: func(runIndex uint64) httpapi.Output {
		return logs{executor: w.executor, runIndex: runIndex}
	}}
	server.Serve(ctx, conn)
}
