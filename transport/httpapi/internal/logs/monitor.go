package logs

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"sync"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/lookup"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/pipeline"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/respond"
	"github.com/rota-scheduler/rota/transport/tick"
)

const (
	// HeldMonitorPath is where a node serves its own log to the others.
	HeldMonitorPath = "/v1/internal/monitor"
	// MaxUnread bounds what waits for the reader of a log, in bytes.
	MaxUnread = 256 << 10
)

// Monitor serves GET /v1/agent/monitor: what this node logs from now on, or another one.
func (a *API) Monitor(w http.ResponseWriter, r *http.Request) error {
	name := r.URL.Query().Get("node")
	if name == "" || name == a.NodeName || name == a.NodeID {
		return a.HeldMonitor(w, r)
	}
	levelName, level, err := logLevelOf(r)
	if err != nil {
		return err
	}
	node, err := lookup.FindNode(a.Store.Read(), name)
	if err != nil {
		return err
	}
	held := &url.URL{Path: HeldMonitorPath, RawQuery: url.Values{"log_level": {levelName}}.Encode()}
	if node.Worker {
		err = a.viaRelay(w, r, a.Limits.Monitors, node.ID, held, func() error { return a.monitorWorker(w, r, node.ID, level) })
	} else {
		err = a.PassTo(w, r, a.Limits.Monitors, node, held)
	}
	switch {
	case errors.Is(err, pipeline.ErrNodeGone):
		return unreachable(`node %s cannot be reached for its log, which no other node has: "rota nodes" shows whether it is down; `+
			`read the log on its machine, for example with "journalctl -u rota"`, node.Name)
	case errors.Is(err, model.ErrNotFound):
		return unreachable("node %s has a version that does not send its log: upgrade it, or read the log on its machine", node.Name)
	}
	return err
}

func unreachable(format string, args ...any) error {
	return respond.NewError(http.StatusServiceUnavailable, api.CodeUnreachable, fmt.Sprintf(format, args...))
}

// logLevelOf returns the lowest level that a request wants.
func logLevelOf(r *http.Request) (name string, level slog.Level, err error) {
	name = strings.ToLower(cmp.Or(r.URL.Query().Get("log_level"), "info"))
	if !slices.Contains(api.LogLevels(), name) {
		return "", 0, respond.BadRequest("log_level %.40q: use one of %s", name, strings.Join(api.LogLevels(), ", "))
	}
	return name, level, level.UnmarshalText([]byte(name))
}

// HeldMonitor serves HeldMonitorPath.
func (a *API) HeldMonitor(w http.ResponseWriter, r *http.Request) error {
	_, level, err := logLevelOf(r)
	if err != nil {
		return err
	}
	if worker := r.URL.Query().Get(workerParameter); worker != "" && r.URL.Path == HeldMonitorPath {
		return pipeline.ReportGone(w, a.monitorWorker(w, r, worker, level))
	}
	release, err := a.Limits.Monitors.Take()
	if err != nil {
		return err
	}
	defer release()
	ctx, cancel := a.Guard.Lasting(r)
	defer cancel()

	asJSON := wantsJSONLines(r)
	setMonitorHeaders(w, asJSON)
	if r.Method == http.MethodHead {
		return nil
	}
	unread := &unreadLines{filled: make(chan struct{}, 1)}
	stop := a.Log.Follow(lineHandler(unread, level, a.NodeName, asJSON))
	defer stop()
	unread.copyTo(ctx, w, slog.New(lineHandler(w, slog.LevelWarn, a.NodeName, asJSON)))
	return pipeline.Ended(ctx, r, nil)
}

func wantsJSONLines(r *http.Request) bool {
	return strings.Contains(r.Header.Get("Accept"), api.ChunkType)
}

func setMonitorHeaders(w http.ResponseWriter, asJSON bool) {
	w.Header().Set("Content-Type", "text/plain; charset=utf-8")
	if asJSON {
		w.Header().Set("Content-Type", api.ChunkType)
	}
	w.Header().Set("X-Content-Type-Options", "nosniff")
	w.Header().Set("Cache-Control", "no-store")
}

// lineHandler returns a handler that writes one line for each record: a JSON object, or text as on the node's stderr.
func lineHandler(w io.Writer, level slog.Level, node string, asJSON bool) slog.Handler {
	attrs := []slog.Attr{slog.String("node", node)}
	if asJSON {
		return slog.NewJSONHandler(w, &slog.HandlerOptions{Level: level, ReplaceAttr: asText}).WithAttrs(attrs)
	}
	return slog.NewTextHandler(w, &slog.HandlerOptions{Level: level}).WithAttrs(attrs)
}

// asText has JSON show a value as the text of the log does: a duration is no number, and what
// has a text is no object.
func asText(_ []string, a slog.Attr) slog.Attr {
	if kind := a.Value.Kind(); kind == slog.KindAny || kind == slog.KindDuration {
		a.Value = slog.StringValue(a.Value.String())
	}
	return a
}

// unreadLines hold the lines of a log for a reader that may be slow. What finds no room is
// counted and dropped, with all that follows until the reader has caught up.
type unreadLines struct {
	filled chan struct{} // of one

	mu      sync.Mutex
	lines   []byte
	dropped int
}

// Write takes one line. It never blocks.
func (u *unreadLines) Write(line []byte) (int, error) {
	u.mu.Lock()
	defer u.mu.Unlock()
	if u.dropped > 0 || len(u.lines)+len(line) > MaxUnread {
		u.dropped++
	} else {
		u.lines = append(u.lines, line...)
	}
	tick.Wake(u.filled)
	return len(line), nil
}

func (u *unreadLines) take() (lines []byte, dropped int) {
	u.mu.Lock()
	defer u.mu.Unlock()
	lines, dropped = u.lines, u.dropped
	u.lines, u.dropped = nil, 0
	return lines, dropped
}

// copyTo sends the lines until ctx ends or the client takes no more. It reports dropped ones
// in their place.
func (u *unreadLines) copyTo(ctx context.Context, w http.ResponseWriter, report *slog.Logger) {
	ctl := http.NewResponseController(w)
	for pipeline.Flush(ctl) == nil {
		select {
		case <-u.filled:
		case <-ctx.Done():
			return
		}
		lines, dropped := u.take()
		if _, err := w.Write(lines); err != nil {
			return
		}
		reportDropped(report, dropped)
	}
}

func reportDropped(report *slog.Logger, dropped int) {
	if dropped > 0 {
		report.Warn("lines of the log are missing here: they were dropped, because this client read them too slowly", "lines", dropped)
	}
}
