package api

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"time"
)

// MonitorPath is the path at which an agent serves its own log.
const MonitorPath = "/v1/agent/monitor"

// LogLevels returns the levels of an agent's log, most verbose first.
func LogLevels() []string { return []string{"debug", "info", "warn", "error"} }

// MonitorQuery selects the log of an agent. The zero value reads the log of the responding agent as text, at level info
// and above.
type MonitorQuery struct {
	// Node is the name or the ID of a node.
	Node string
	// Level is the lowest level to include. It is one of LogLevels.
	Level string
	// JSON requests one JSON object per line, with the time, the level, the message (msg) and the attributes.
	JSON bool
}

// Monitor streams the lines that an agent logs from now on, until ctx is canceled. If the stream ends earlier, reading
// it returns an error, and the next call goes to an agent that responds. The caller must close it.
func (c *Client) Monitor(ctx context.Context, query MonitorQuery) (io.ReadCloser, error) {
	form := "text/plain"
	if query.JSON {
		form = ChunkType
	}
	ctx, cancel := context.WithCancel(ctx)
	timeout := time.AfterFunc(monitorStartsWithin, cancel)
	resp, err := c.send(ctx, request{ //nolint:bodyclose // the caller closes it
		method: http.MethodGet, path: MonitorPath, header: http.Header{"Accept": {form}},
		query: queryOf("node", query.Node, "log_level", query.Level), unresumable: query.Node == "",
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
