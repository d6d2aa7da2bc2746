package api

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"sync/atomic"
	"time"

	"github.com/rota-scheduler/rota/transport/tick"
)

const (
	// probeAfter is how long a read may be silent before its agent is probed, and how long the probe may take.
	probeAfter = 2 * time.Second
	// probeUnresumableFor is how long the probe may take if the read cannot continue on another agent.
	probeUnresumableFor = 10 * time.Second
)

// errAgentLost ends a read after the client has moved to another agent.
var errAgentLost = errors.New("stopped responding, or lost contact with its cluster")

// doWatched is like do. If the request is a read and the client knows other agents, it also ends the request with
// errAgentLost when its agent fails. Silence alone does not show that, because a stream may have nothing to send, and a
// machine that loses power closes no connection.
func (c *Client) doWatched(req *http.Request, agent *url.URL, resumable bool) (*http.Response, error) {
	if req.Method != http.MethodGet || c.agents.alone(agent) {
		return c.do(req, agent)
	}
	ctx, cancel := context.WithCancelCause(req.Context())
	body := &watchedBody{cancel: cancel}
	body.waitingSince.Store(new(time.Now()))
	go func() {
		for pause := probeAfter; tick.Sleep(ctx, pause); {
			pause = probeAfter
			switch since := body.waitingSince.Load(); {
			case since == nil:
			case time.Since(*since) < probeAfter:
				pause -= time.Since(*since)
			case c.moveIfLost(ctx, agent, resumable):
				cancel(fmt.Errorf("the agent at %s %w", c.placeOf(agent), errAgentLost))
			}
		}
	}()
	resp, err := c.do(req.WithContext(ctx), agent)
	body.waitingSince.Store(nil)
	if err != nil {
		cancel(nil)
		return nil, err
	}
	body.ReadCloser, resp.Body = resp.Body, body
	return resp, nil
}

// moveIfLost selects another agent if that one can serve a read and the given one cannot. It reports whether it did.
func (c *Client) moveIfLost(ctx context.Context, agent *url.URL, resumable bool) bool {
	limit := probeUnresumableFor
	if resumable {
		limit = probeAfter
	}
	probe, cancel := context.WithTimeout(ctx, limit)
	defer cancel()
	ready, silent := c.ready(probe, agent)
	if ctx.Err() != nil || silent == nil && (ready || !resumable) {
		return false
	}
	other, ready, err := c.findAgent(ctx, c.agents.urls)
	if err != nil || c.placeOf(other) == c.placeOf(agent) || silent == nil && !ready {
		return false
	}
	c.agents.chosen.Store(nil)
	c.agents.use(other, ready)
	return true
}

// watchedBody records how long its reader has been waiting.
type watchedBody struct {
	io.ReadCloser
	cancel context.CancelCauseFunc
	// waitingSince is nil while the caller is not reading, so that a slow caller does not look like a silent agent.
	waitingSince atomic.Pointer[time.Time]
}

func (b *watchedBody) Read(p []byte) (int, error) {
	b.waitingSince.Store(new(time.Now()))
	defer b.waitingSince.Store(nil)
	return b.ReadCloser.Read(p)
}

func (b *watchedBody) Close() error {
	defer b.cancel(nil)
	return b.ReadCloser.Close()
}
