package relay

import (
	"context"
	"net/http"
	"net/url"
	"sync"
	"time"
)

const (
	// ConnectedPath is where a server reports the result of [Relay.Connected] for the worker in the parameter "node".
	ConnectedPath = "/v1/internal/worker/connected"
	// locateTimeout limits the search for a worker's relay.
	locateTimeout = 3 * time.Second
)

// RelayOf returns the ID of a server with which a worker has a session, or "" if it finds none. It asks the other
// servers concurrently, so that an unresponsive server does not delay the result.
func (r *Relay) RelayOf(ctx context.Context, worker string) string {
	if r.Connected(worker) {
		return r.cfg.Self.ID
	}
	ctx, cancel := context.WithTimeout(ctx, locateTimeout)
	others := r.cfg.Others()
	found := make(chan string, len(others))
	var asking sync.WaitGroup
	for _, m := range others {
		asking.Go(func() {
			var connected bool
			if err := r.cfg.Call(ctx, m, http.MethodGet, ConnectedPath+"?node="+url.QueryEscape(worker), nil, &connected); err == nil && connected {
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
