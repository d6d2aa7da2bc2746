package transport

import (
	"cmp"
	"context"
	"crypto/tls"
	"errors"
	"log/slog"
	"net"
	"net/http"
	"strings"
	"sync"
	"time"

	"github.com/rota-scheduler/rota/transport/clusterkey"
)

const (
	defaultHTTPConns         = 1024
	defaultMaxBody           = 16 << 20
	defaultReadHeaderTimeout = 5 * time.Second
	defaultIdleTimeout       = 120 * time.Second
	defaultReadTimeout       = 2 * time.Minute
	maxHeaderBytes           = 64 << 10
	// spareFor is how long a stop waits for the first request of a connection. Clients open spare
	// ones that they may never use, and net/http alone would wait five seconds for each.
	spareFor = 300 * time.Millisecond
)

// HTTPConfig describes an HTTPServer. Handler and Logger are required.
type HTTPConfig struct {
	Handler http.Handler
	Logger  *slog.Logger
	// Link reports whether TLS is taken beside plain connections; nil: it is not.
	Link *Link
	// Workers serves the connections of workers, which requires Link. It may be nil.
	Workers WorkerHandler
	// MaxConns bounds connections. One more replaces an idle connection, or is answered with status 503 if there is
	// none; see [MarkRequest]. Default 1024.
	MaxConns int
	// Member reports whether a host is one of the cluster's: such ones have twice MaxConns for
	// themselves, and each of them three quarters of MaxConns. nil: none is.
	Member func(host string) bool
	// MaxConnsPerHost keeps one other host from taking them all. Default: half of
	// MaxConns.
	MaxConnsPerHost int
	// MaxBodyBytes bounds a request's body. Default 16 MiB.
	MaxBodyBytes int64
	// ReadHeaderTimeout (default 5 s) and IdleTimeout (default 120 s) free
	// connections that say nothing.
	ReadHeaderTimeout, IdleTimeout time.Duration
	// ReadTimeout bounds how long a whole request may take to arrive. Default 2 min. It ends with
	// the request's body, so that an answer may take longer.
	ReadTimeout time.Duration
}

// HTTPServer serves HTTP on one listener.
type HTTPServer struct {
	server  *http.Server
	cfg     HTTPConfig
	set     *connSet
	spare   sync.Map      // of net.Conn: those without a request so far
	closing chan struct{} // closed when Shutdown has closed the listener
	cancel  context.CancelFunc
	err     chan error
	done    chan struct{} // closed when serving ended
	refuser *refuser
	start   sync.Once
	stop    sync.Once
	stopErr error
}

type closingKey struct{}

// Closing returns a channel that is closed when the server of the request with
// this context begins to stop. Handlers that stream without an end must watch
// it beside ctx, or they hold Shutdown up until it cuts them off. It is nil for
// a context that does not come from an HTTPServer.
func Closing(ctx context.Context) <-chan struct{} {
	c, _ := ctx.Value(closingKey{}).(chan struct{})
	return c
}

// NewHTTPServer returns a server that Start sets to work.
func NewHTTPServer(cfg HTTPConfig) *HTTPServer {
	cfg.MaxConns = cmp.Or(cfg.MaxConns, defaultHTTPConns)
	if cfg.MaxConnsPerHost == 0 {
		cfg.MaxConnsPerHost = max(1, cfg.MaxConns/2)
	}
	cfg.MaxBodyBytes = cmp.Or(cfg.MaxBodyBytes, defaultMaxBody)
	cfg.ReadHeaderTimeout = cmp.Or(cfg.ReadHeaderTimeout, defaultReadHeaderTimeout)
	cfg.ReadTimeout = cmp.Or(cfg.ReadTimeout, defaultReadTimeout)
	cfg.IdleTimeout = cmp.Or(cfg.IdleTimeout, defaultIdleTimeout)
	s := &HTTPServer{
		cfg:     cfg,
		set:     newConnSet(connLimit{cfg.MaxConns, cfg.MaxConnsPerHost}, memberLimit(cfg.MaxConns), cfg.Member),
		closing: make(chan struct{}),
		err:     make(chan error, 1),
		done:    make(chan struct{}),
		refuser: newRefuser(),
	}
	base, cancel := context.WithCancel(context.WithValue(context.Background(), closingKey{}, s.closing))
	s.cancel, s.set.evicts = cancel, true
	s.server = &http.Server{
		Handler:           s.set.trackRequests(http.MaxBytesHandler(cfg.Handler, cfg.MaxBodyBytes)),
		ReadHeaderTimeout: cfg.ReadHeaderTimeout,
		ReadTimeout:       cfg.ReadTimeout,
		IdleTimeout:       cfg.IdleTimeout,
		MaxHeaderBytes:    maxHeaderBytes,
		ErrorLog:          slog.NewLogLogger(quietHandler{cfg.Logger.Handler()}, slog.LevelWarn),
		BaseContext:       func(net.Listener) context.Context { return base },
		ConnContext:       s.set.withConn,
		ConnState:         s.noteState,
	}
	if cfg.Workers != nil {
		s.server.TLSNextProto = map[string]func(*http.Server, *tls.Conn, http.Handler){clusterkey.WorkerProtocol: s.serveWorker}
	}
	// After the listener is closed, not before: a watcher whose stream ends
	// comes back at once, and must then find nobody.
	s.server.RegisterOnShutdown(func() { close(s.closing) })
	return s
}

// Start serves on ln until Shutdown, which closes it. Only the first call
// counts.
func (s *HTTPServer) Start(ln net.Listener) {
	s.start.Do(func() {
		ln = &limitListener{Listener: ln, set: s.set, refuser: s.refuser, logger: s.cfg.Logger}
		if s.cfg.Link != nil {
			ln = newSniffListener(ln, s.cfg.Link, s.cfg.Workers, s.set, s.cfg.ReadHeaderTimeout)
		}
		go s.serve(ln)
	})
}

func (s *HTTPServer) serve(ln net.Listener) {
	defer close(s.done)
	if err := s.server.Serve(ln); !errors.Is(err, http.ErrServerClosed) {
		s.err <- err
	}
}

// Err returns a channel with the error that ended serving, if it was not
// Shutdown.
func (s *HTTPServer) Err() <-chan error { return s.err }

// ClosePlain ends the connections that do not speak TLS, with what is under way on them.
func (s *HTTPServer) ClosePlain() { s.set.closePlain() }

// Shutdown closes the listener, tells streams to end (see Closing) and waits
// for the requests in flight. When ctx ends first it cuts them off and returns
// the context's error. Later calls return what the first did.
func (s *HTTPServer) Shutdown(ctx context.Context) error {
	s.stop.Do(func() {
		spare := time.AfterFunc(spareFor, s.closeSpare)
		s.stopErr = s.server.Shutdown(ctx)
		spare.Stop()
		if s.stopErr != nil {
			s.set.closeAll() // first, because closing a TLS connection can wait for its peer
			s.server.Close()
		}
		// A handler that returned while its connection was open would send an empty or partial response as a success.
		s.cancel()
		s.start.Do(func() { close(s.done) }) // never started
		<-s.done
		s.refuser.wait()
	})
	return s.stopErr
}

func (s *HTTPServer) noteState(c net.Conn, state http.ConnState) {
	if state == http.StateNew {
		s.spare.Store(c, nil)
	} else {
		s.spare.Delete(c)
	}
}

func (s *HTTPServer) closeSpare() {
	for c := range s.spare.Range {
		c.(net.Conn).Close()
	}
}

// quietHandler lowers what net/http reports about single clients: a scanner
// must not fill the log.
type quietHandler struct{ slog.Handler }

func (h quietHandler) Handle(ctx context.Context, r slog.Record) error {
	if strings.Contains(r.Message, "TLS handshake error") {
		r.Level = slog.LevelDebug
	}
	if !h.Handler.Enabled(ctx, r.Level) {
		return nil
	}
	return h.Handler.Handle(ctx, r)
}
