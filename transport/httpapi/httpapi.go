package httpapi

import (
	"errors"
	"log/slog"
	"net/http"
	"net/url"
	"runtime/debug"
	"sync"
	"time"

	"github.com/rota-scheduler/rota/transport"
	"github.com/rota-scheduler/rota/transport/api"
)

// Headers of answers.
const (
	// IndexHeader is the log index that an answer is at least as new as.
	IndexHeader = api.HeaderIndex
	// LogSourceHeader says where a log came from: "node", or "tail" if only the
	// replicated end of the output was left.
	LogSourceHeader = "X-Rota-Log-Source"
)

// maxBody bounds the body of a request in bytes; that of a restore may be larger.
const maxBody = 16 << 20

// limits are the bounds that tests make smaller.
type limits struct {
	blocked, events, logs slots
	monitors              slots // of the logs of agents
	large                 slots // large pages that are being made
	backups               slots
	strangers             slots         // requests with a token that is not here yet
	pace                  time.Duration // between answers to a blocked read that cannot be dated
	recheck               time.Duration // between looks at the index while blocked
	beat                  time.Duration // between signs of life in an event stream
	eventPause            time.Duration // between looks for events
	propose               time.Duration
	release               time.Duration // for a manual run to be let go
	stall                 time.Duration // for which a client may take nothing of an answer
}

// API is the handler of all paths. Create it with [New].
type API struct {
	cfg       Config
	access    Access
	sites     *sites
	anonymous anonymous
	limits    limits
	unsent    *unsent
	bundles   transport.BundleServer
	encoder   readEncoder
	handler   http.Handler
	// openAPI returns the document that describes the API.
	openAPI func() ([]byte, error)
}

// New returns the API of a node.
func New(cfg Config) *API {
	a := &API{cfg: cfg, access: cfg.Access, sites: newSites(cfg.Origins, cfg.Logger), unsent: newUnsent(maxUnsent), limits: limits{
		blocked: newSlots(2048), events: newSlots(64), logs: newSlots(256), monitors: newSlots(16), large: newSlots(4), backups: newSlots(4), strangers: newSlots(64),
		pace: 100 * time.Millisecond, recheck: time.Second,
		beat: 10 * time.Second, eventPause: 50 * time.Millisecond,
		propose: 10 * time.Second, release: 30 * time.Second, stall: readStall,
	}}
	a.encoder.busy = newSlots(8)
	if a.access == nil {
		a.access = openCluster{}
	}
	a.handler = a.bounded(a.routes())
	a.openAPI = sync.OnceValues(func() ([]byte, error) { return newDocument(cfg.Version.Version, a.table()) })
	return a
}

// ServeHTTP implements http.Handler.
func (a *API) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	patient := newStallWriter(w, a.limits.stall, a.unsent)
	defer patient.extend() // for what net/http sends behind the handler, before it clears the deadline
	tracked := &trackedWriter{ResponseWriter: patient, request: r, encoder: &a.encoder}
	w.Header().Set(transport.NodeHeader, url.PathEscape(a.cfg.NodeName))
	if a.cfg.Advice != nil && r.Header.Get(transport.ForwardedHeader) == "" {
		if advice := a.cfg.Advice(); advice != "" {
			w.Header().Set(api.HeaderAdvice, advice)
		}
	}
	defer a.recovered(tracked, r)
	a.handler.ServeHTTP(tracked, r)
}

// recovered keeps a panic of a handler from the others.
func (a *API) recovered(w *trackedWriter, r *http.Request) {
	p := recover()
	if p == nil {
		return
	}
	// net/http's own way to cut a connection, which the forwarder uses.
	if err, ok := p.(error); ok && errors.Is(err, http.ErrAbortHandler) {
		panic(p)
	}
	a.cfg.Logger.Error("a handler of the API panicked", "method", r.Method, "path", r.URL.Path,
		"panic", p, "stack", string(debug.Stack()))
	if w.written {
		panic(http.ErrAbortHandler) // the client must not take half an answer for a whole one
	}
	WriteError(w, r, errors.New("panic"))
}

// handler is a handler that leaves the answering of its failures to the API.
type handler func(w http.ResponseWriter, r *http.Request) error

func (a *API) handle(h handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if err := h(w, r); err != nil {
			a.fail(w, r, err)
		}
	})
}

// fail answers a failure, unless an answer has begun: then it is cut off.
func (a *API) fail(w http.ResponseWriter, r *http.Request, err error) {
	err = a.outside(err)
	status, _, known := answerOf(err)
	level := slog.LevelDebug
	if !known {
		level = slog.LevelError
	}
	a.cfg.Logger.Log(r.Context(), level, "a request of the API failed",
		"method", r.Method, "path", r.URL.Path, "status", status, "error", err)
	if t, ok := w.(*trackedWriter); ok && t.written {
		panic(http.ErrAbortHandler)
	}
	WriteError(w, r, err)
}

// trackedWriter remembers whether an answer has begun.
type trackedWriter struct {
	http.ResponseWriter
	written bool
	// request and encoder are for sendJSON.
	request *http.Request
	encoder *readEncoder
}

func (w *trackedWriter) WriteHeader(status int) {
	w.written = true
	w.ResponseWriter.WriteHeader(status)
}

func (w *trackedWriter) Write(b []byte) (int, error) {
	w.written = true
	return w.ResponseWriter.Write(b)
}

// Unwrap serves http.ResponseController.
func (w *trackedWriter) Unwrap() http.ResponseWriter { return w.ResponseWriter }

// slots bounds how many requests of a kind there are at a time.
type slots chan struct{}

func newSlots(n int) slots { return make(slots, n) }

// take returns what gives the slot back, or errBusy.
func (s slots) take() (release func(), err error) {
	select {
	case s <- struct{}{}:
		return func() { <-s }, nil
	default:
		return nil, errBusy
	}
}
