package pipeline

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"strconv"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/respond"
)

// ownWrites is how long the response to a forwarded write waits for this node's replica to apply that write.
const ownWrites = 2 * time.Second

// Write returns the handler for a route that changes the state. The leader runs h; other nodes forward the request.
func (a *Pipeline) Write(h respond.Handler) respond.Handler {
	return func(w http.ResponseWriter, r *http.Request) error {
		if !a.cfg.Cluster.IsLeader() {
			return a.forward(w, r)
		}
		a.cfg.Cluster.AwaitFounded(r.Context())
		return h(w, r)
	}
}

// WriteOften is like Write, but forwards requests in bundles. Use it for frequent writes with short responses.
func (a *Pipeline) WriteOften(h respond.Handler) respond.Handler {
	return func(w http.ResponseWriter, r *http.Request) error {
		if a.cfg.ForwardBundled != nil && !a.cfg.Cluster.IsLeader() {
			return a.forwardBy(a.cfg.ForwardBundled, w, r)
		}
		return a.Write(h)(w, r)
	}
}

func (a *Pipeline) forward(w http.ResponseWriter, r *http.Request) error {
	return a.forwardBy(a.cfg.Forward, w, r)
}

func (a *Pipeline) forwardBy(forwarder http.Handler, w http.ResponseWriter, r *http.Request) error {
	forwarder.ServeHTTP(&forwardWriter{ResponseWriter: w, api: a, ctx: r.Context()}, a.Guard.PassedOn(r))
	return nil
}

// ServeBundle serves a bundle of requests that another node has forwarded. Each request is authorized separately.
func (a *Pipeline) ServeBundle(w http.ResponseWriter, r *http.Request) error {
	if err := a.bundles.Serve(w, r, a); err != nil {
		return respond.BadRequest("%s", err)
	}
	return nil
}

// forwardWriter delays the leader's response until this node has applied the response's log index, so that the client
// can read its own write.
type forwardWriter struct {
	http.ResponseWriter
	api  *Pipeline
	ctx  context.Context
	done bool
}

func (w *forwardWriter) WriteHeader(status int) {
	if !w.done && status >= http.StatusOK {
		w.done = true
		w.catchUp()
	}
	w.ResponseWriter.WriteHeader(status)
}

func (w *forwardWriter) catchUp() {
	h := w.Header()
	// The header now names this node and then the node that served the request. Keep only the latter.
	if names := h.Values(transport.NodeHeader); len(names) > 1 {
		h.Set(transport.NodeHeader, names[len(names)-1])
	}
	index, err := strconv.ParseUint(h.Get(api.HeaderIndex), 10, 64)
	if err != nil {
		return
	}
	ctx, cancel := context.WithTimeout(w.ctx, ownWrites)
	defer cancel()
	if err := w.api.cfg.Cluster.WaitApplied(ctx, index); err != nil {
		w.api.Logger.Debug("this server has not yet applied a change that it forwarded to the leader; responding anyway", "index", index, "error", err)
	}
}

// Unwrap returns the underlying writer, for http.ResponseController.
func (w *forwardWriter) Unwrap() http.ResponseWriter { return w.ResponseWriter }

// Propose commits a command. It continues if the client disconnects, because the client could not learn the outcome in
// either case.
func (a *Pipeline) Propose(r *http.Request, op model.Opcode, command any) (any, uint64, error) {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(r.Context()), a.Limits.Propose)
	defer cancel()
	value, index, err := a.cfg.Proposer.Propose(ctx, op, command)
	gaveUp := errors.Is(err, context.DeadlineExceeded) || errors.Is(err, context.Canceled)
	if gaveUp && !errors.Is(err, transport.ErrNoLeader) {
		err = fmt.Errorf("%w: %w", model.ErrUnknownFate, err)
	}
	return value, index, err
}

// ProposeDeletion commits a command, and responds with its log index and no content.
func (a *Pipeline) ProposeDeletion(w http.ResponseWriter, r *http.Request, op model.Opcode, command any) error {
	_, index, err := a.Propose(r, op, command)
	if err != nil {
		return err
	}
	respond.SetIndex(w, index)
	w.WriteHeader(http.StatusNoContent)
	return nil
}

// Holds waits until check returns true for the current state. It returns false if that takes longer than wait.
func (a *Pipeline) Holds(r *http.Request, wait time.Duration, check func(*fsm.View) bool) (bool, error) {
	v := a.Store.Watch()
	if check(v) {
		return true, nil
	}
	release, err := a.Take(r, a.Limits.Blocked)
	if err != nil {
		return false, err
	}
	defer release()
	ctx, cancel := a.Guard.Lasting(r)
	defer cancel()
	timed, stop := context.WithTimeout(ctx, wait)
	defer stop()
	for {
		if err := v.Wait(timed); err != nil {
			return false, context.Cause(ctx)
		}
		if v = a.Store.Watch(); check(v) {
			return true, nil
		}
	}
}

// Proposer writes to the log.
type Proposer interface {
	// Propose commits a command, and returns the result of Apply and the index of the entry once this node has applied
	// it. An error wraps the fsm sentinel with which Apply refused the command, transport.ErrNoLeader (the command is
	// certainly not in the log) or model.ErrUnknownFate. Propose may be called concurrently.
	Propose(ctx context.Context, op model.Opcode, command any) (value any, index uint64, err error)
	// Try returns the result that Propose would have, without changing the state. index identifies the state that was used.
	Try(op model.Opcode, command any) (value any, index uint64, err error)
}
