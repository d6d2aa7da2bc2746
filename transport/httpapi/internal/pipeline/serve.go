package pipeline

import (
	"errors"
	"io"
	"log/slog"
	"net/http"
	"net/url"
	"runtime/debug"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/decode"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/respond"
)

// MaxBody is the maximum size of a request body in bytes. Only a restore request may be larger.
const MaxBody = 16 << 20

// ServeHTTP implements http.Handler.
func (a *Pipeline) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	patient := newStallWriter(w, a.Limits.Stall, a.unsent)
	defer patient.extend() // net/http flushes the rest of the response after the handler returns
	tracked := &respond.TrackedWriter{ResponseWriter: patient, Request: r, Encoder: &a.encoder}
	w.Header().Set(transport.NodeHeader, url.PathEscape(a.NodeName))
	w.Header().Set(api.HeaderAgentFormat, agentFormat)
	if a.cfg.Advice != nil && r.Header.Get(transport.ForwardedHeader) == "" {
		if advice := a.cfg.Advice(); advice != "" {
			w.Header().Set(api.HeaderAdvice, advice)
		}
	}
	defer a.recovered(tracked, r)
	a.handler.ServeHTTP(tracked, r)
}

// recovered recovers from a handler's panic, logs it, and fails only that request.
func (a *Pipeline) recovered(w *respond.TrackedWriter, r *http.Request) {
	p := recover()
	if p == nil {
		return
	}
	// ErrAbortHandler is a deliberate panic that makes net/http close the connection. The forwarder uses it.
	if err, ok := p.(error); ok && errors.Is(err, http.ErrAbortHandler) {
		panic(p)
	}
	a.Logger.Error("an API handler panicked, so the request fails; please report this bug", "method", r.Method, "path", r.URL.Path,
		"panic", p, "stack", string(debug.Stack()))
	if w.Written {
		panic(http.ErrAbortHandler) // the client must not mistake a partial response for a complete one
	}
	respond.WriteError(w, r, errors.New("panic"))
}

// Handle adapts h to an http.Handler that logs the error of h and sends it to the client.
func (a *Pipeline) Handle(h respond.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if err := h(w, r); err != nil {
			a.fail(w, r, err)
		}
	})
}

// fail logs err and sends it to the client. If the response has already begun, it aborts the response instead.
func (a *Pipeline) fail(w http.ResponseWriter, r *http.Request, err error) {
	err = a.explainUpgrading(r, a.outside(err))
	status, _, known := respond.AnswerOf(err)
	level := slog.LevelDebug
	if !known {
		level = slog.LevelError
	}
	a.Logger.Log(r.Context(), level, "an API request failed; the client gets an error",
		"method", r.Method, "path", r.URL.Path, "status", status, "error", err)
	if t, ok := w.(*respond.TrackedWriter); ok && t.Written {
		panic(http.ErrAbortHandler)
	}
	respond.WriteError(w, r, err)
}

// outside replaces a "no leader" error with the reason why this node has not joined a cluster, if that is the cause.
func (a *Pipeline) outside(err error) error {
	why := a.cfg.Cluster.NoLeader().Outside
	if why == "" || !errors.Is(err, transport.ErrNoLeader) || errors.Is(err, model.ErrUnknownFate) {
		return err
	}
	body := api.ErrorBody{Code: api.CodeNoLeader, Reason: api.ReasonNoCluster, Message: "this node is in no cluster yet: " + why}
	return &respond.Error{Status: http.StatusServiceUnavailable, Body: body}
}

// ForwardError responds to a request that could not be forwarded. It is the OnError function of the forwarders in [Config].
func ForwardError(w http.ResponseWriter, r *http.Request, err error) {
	if t := targetOf(r); t != nil {
		t.err = err
		return
	}
	if f, ok := w.(*forwardWriter); ok {
		err = f.api.outside(err)
	}
	respond.WriteError(w, r, err)
}

// steadyReader applies a timeout to each read of a large request body, instead of to the whole body.
type steadyReader struct {
	io.ReadCloser
	ctl   *http.ResponseController
	limit time.Duration
}

func (s *steadyReader) Read(p []byte) (int, error) {
	_ = s.ctl.SetReadDeadline(time.Now().Add(s.limit)) // an httptest recorder does not support deadlines
	n, err := s.ReadCloser.Read(p)
	if err != nil {
		_ = s.ctl.SetReadDeadline(time.Time{})
		if err != io.EOF { //nolint:errorlint // io.Reader returns io.EOF unwrapped
			err = decode.BodyError(err)
		}
	}
	return n, err
}

// bounded wraps h so that request bodies are limited to MaxBody, or to fsm.MaxBackupBytes for a restore.
func (a *Pipeline) bounded(h http.Handler) http.Handler {
	small := http.MaxBytesHandler(h, MaxBody)
	large := http.MaxBytesHandler(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		steady := *r // the timeout also applies if the body is forwarded to another node
		steady.Body = &steadyReader{r.Body, http.NewResponseController(w), a.Limits.Stall}
		h.ServeHTTP(w, &steady)
	}), fsm.MaxBackupBytes)
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path == api.RestorePath {
			large.ServeHTTP(w, r)
			return
		}
		small.ServeHTTP(w, r)
	})
}

// Normalised converts the names in a request's path and query to their canonical form (see input.Name). Names in the
// body are converted when the body is decoded.
func Normalised(h respond.Handler) respond.Handler {
	return func(w http.ResponseWriter, r *http.Request) error {
		for _, part := range []string{"name", "task"} {
			if name := r.PathValue(part); input.Name(name) != name {
				r.SetPathValue(part, input.Name(name))
			}
		}
		if query := normalQuery(r.URL.RawQuery); query != r.URL.RawQuery {
			u := *r.URL
			u.RawQuery = query
			r.URL = &u
		}
		return h(w, r)
	}
}

func normalQuery(raw string) string {
	q, err := url.ParseQuery(raw)
	if err != nil {
		return raw
	}
	changed := false
	for _, values := range q {
		for i, value := range values {
			values[i] = input.Name(value)
			changed = changed || values[i] != value
		}
	}
	if !changed {
		return raw
	}
	return q.Encode()
}
