package logs

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"net/http"
	"net/url"
	"strconv"
	"unicode"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/limits"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/pipeline"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/respond"
)

// Workers connects a server to the workers of its cluster. Its methods may be called concurrently.
type Workers interface {
	// RelayOf returns the ID of a server that has a session with a worker, or "" if none has. It prefers this server.
	RelayOf(ctx context.Context, worker string) string
	// Open returns a connection that a worker of this server serves with [WorkerLogs]. It is closed when ctx ends, and
	// the caller must end ctx. The error wraps ErrTooManyLogs if too many are open.
	Open(ctx context.Context, worker string) (net.Conn, error)
}

// ErrTooManyLogs is the error for which the API responds that the server is busy.
var ErrTooManyLogs = limits.ErrBusy

// Parameters by which a server asks another server for the log of a worker.
const (
	workerParameter   = "worker"
	runIndexParameter = "run_index"
)

// viaRelay calls local if this server has a session with the worker. Otherwise it passes the request to a server that
// has one. Its errors are those of PassTo.
func (a *API) viaRelay(w http.ResponseWriter, r *http.Request, limit limits.Slots, worker string, held *url.URL, local func() error) error {
	if a.Workers == nil {
		return pipeline.ErrNodeGone
	}
	id := a.Workers.RelayOf(r.Context(), worker)
	if id == a.NodeID {
		return local()
	}
	relay := a.Store.Read().Node(id)
	if relay == nil {
		return pipeline.ErrNodeGone
	}
	query := held.Query()
	query.Set(workerParameter, worker)
	return a.PassTo(w, r, limit, relay, &url.URL{Path: held.Path, RawQuery: query.Encode()})
}

// openWorker connects to a worker until ctx ends.
func (a *API) openWorker(ctx context.Context, worker string) (*workerSource, error) {
	if a.Workers == nil {
		return nil, pipeline.ErrNodeGone
	}
	conn, err := a.Workers.Open(ctx, worker)
	switch {
	case errors.Is(err, ErrTooManyLogs):
		return nil, err
	case err != nil:
		a.Logger.Debug("cannot connect to a worker to read its job output or its agent's log", "peer", a.Store.Read().NodeName(worker), "error", err)
		return nil, pipeline.ErrNodeGone
	}
	return &workerSource{ctx: ctx, conn: conn}, nil
}

// forwardToWorker is forwardLog for an attempt on a worker.
func (a *API) forwardToWorker(w http.ResponseWriter, r *http.Request, ref model.AttemptRef, l logQuery, worker string) error {
	run := a.viewOf(ref.RunID).Run(ref.RunID)
	if run == nil {
		return model.ErrNotFound
	}
	query := l.values()
	query.Set(runIndexParameter, strconv.FormatUint(run.CreateIndex, 10))
	return a.viaRelay(w, r, a.Limits.Logs, worker, &url.URL{Path: heldLogPath(ref), RawQuery: query.Encode()}, func() error {
		return a.serveWorkerLog(w, r, ref, l, worker, run.CreateIndex)
	})
}

// relayWorkerLog serves HeldLogPath for a server that has no session with the worker.
func (a *API) relayWorkerLog(w http.ResponseWriter, r *http.Request, ref model.AttemptRef, l logQuery) error {
	query := r.URL.Query()
	runIndex, err := strconv.ParseUint(query.Get(runIndexParameter), 10, 64)
	if err != nil {
		return respond.BadRequest("%s: want a number", runIndexParameter)
	}
	return pipeline.ReportGone(w, a.serveWorkerLog(w, r, ref, l, query.Get(workerParameter), runIndex))
}

// serveWorkerLog serves the output of an attempt on a worker that has a session with this server.
func (a *API) serveWorkerLog(w http.ResponseWriter, r *http.Request, ref model.AttemptRef, l logQuery, worker string, runIndex uint64) error {
	release, err := a.Take(r, a.Limits.Logs)
	if err != nil {
		return err
	}
	defer release()
	ctx, cancel := a.Guard.Lasting(r)
	defer cancel()
	source, err := a.openWorker(ctx, worker)
	if err != nil {
		return pipeline.Ended(ctx, r, err)
	}
	source.runIndex = runIndex
	return pipeline.Ended(ctx, r, sender{API: a, source: source}.sendLog(w, r, ref, l))
}

// monitorWorker streams the agent's log of a worker that has a session with this server.
func (a *API) monitorWorker(w http.ResponseWriter, r *http.Request, worker string, level slog.Level) error {
	release, err := a.Limits.Monitors.Take()
	if err != nil {
		return err
	}
	defer release()
	ctx, cancel := a.Guard.Lasting(r)
	defer cancel()
	asJSON := wantsJSONLines(r)
	source, err := a.openWorker(ctx, worker)
	if err == nil {
		_, err = source.call(workerRequest{Operation: opMonitor, Level: level, JSON: asJSON})
	}
	if err != nil {
		return pipeline.Ended(ctx, r, err)
	}
	setMonitorHeaders(w, asJSON)
	if r.Method == http.MethodHead {
		return nil
	}
	w.WriteHeader(http.StatusOK)
	for ctl := http.NewResponseController(w); err == nil; {
		var next workerResponse
		if err = pipeline.Flush(ctl); err == nil {
			next, err = source.receive(true)
		}
		if err == nil {
			_, err = w.Write(cleanLines(next.Data, asJSON))
		}
	}
	// The error is not wrapped, because the response has begun and no other can be given.
	return pipeline.Ended(ctx, r, fmt.Errorf("log of worker %s: %s", a.Store.Read().NodeName(worker), err.Error()))
}

// cleanLines removes what the log of an agent never contains: control characters, and lines that are not in the
// requested format.
func cleanLines(lines []byte, asJSON bool) (clean []byte) {
	for line := range bytes.Lines(lines) {
		line = bytes.Map(func(r rune) rune {
			if unicode.IsControl(r) {
				return -1
			}
			return r
		}, line)
		if !asJSON || bytes.HasPrefix(line, []byte("{")) && json.Valid(line) {
			clean = append(append(clean, line...), '\n')
		}
	}
	return clean
}
