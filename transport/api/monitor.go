package api

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"time"
)

// MonitorPath is where an agent serves its own log.
const MonitorPath = "/v1/agent/monitor"

// LogLevels returns the levels of an agent's log, from the one with the most lines on.
func LogLevels() []string { return []string{"debug", "info", "warn", "error"} }

// MonitorQuery says which log of an agent to read. Zero fields mean: that of the agent that
// answers, from level info on, as text.
type MonitorQuery struct {
	// Node is the name or the ID of a node.
	Node string
	// Level is the lowest of LogLevels that is wanted.
	Level string
	// JSON asks for an object a line, with time, level, msg and the attributes.
	JSON bool
}

// Monitor returns what an agent logs from now on, line by line. It goes on until ctx ends;
// an end before that is an error. The caller closes it.
func (c *Client) Monitor(ctx context.Context, query MonitorQuery) (io.ReadCloser, error) {
	form := "text/plain"
	if query.JSON {
		form = ChunkType
	}
	ctx, cancel := context.WithCancel(ctx)
	timeout := time.AfterFunc(monitorStartsWithin, cancel)
	resp, err := c.send(ctx, request{ //nolint:bodyclose // the caller closes it
		method: http.MethodGet, path: MonitorPath, header: http.Header{"Accept": {form}},
		query: queryOf("node", query.Node, "log_level", query.Level),
	})
	if !timeout.Stop() && err != nil {
		err = fmt.Errorf("the agent at %s did not respond within %s; it may be frozen or overloaded: %w", c.Addr(), monitorStartsWithin, context.DeadlineExceeded)
	}
	if err != nil {
		cancel()
		return nil, err
	}
	return cancelOnClose{resp.Body, cancel}, nil
}

// monitorStartsWithin bounds the wait for the response's headers. A frozen agent accepts connections and never responds.
const monitorStartsWithin = 5 * time.Second

// cancelOnClose releases the context of a request when its body is closed.
type cancelOnClose struct {
	io.ReadCloser
	cancel context.CancelFunc
}

func (c cancelOnClose) Close() error {
	defer c.cancel()
	return c.ReadCloser.Close()
}
