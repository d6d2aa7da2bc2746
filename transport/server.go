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
	// spareFor is how long Shutdown waits for the first request on a connection. Clients open spare connections that they
	// may never use, and net/http would wait five seconds for such connections.
	spareFor = 300 * time.Millisecond
)

// HTTPConfig configures an HTTPServer. Handler and Logger are required.
type HTTPConfig struct {
	Handler http.Handler
	Logger  *slog.Logger
	// Link, if not nil, makes the server accept TLS as well as plaintext connections.
	Link *Link
	// Workers serves the connections of workers, which requires Link. It may be nil.
	Workers WorkerHandler
	// MaxConns limits the number of connections. At the limit, a new connection replaces an idle one, or gets status 503
	// if none is idle. See [MarkRequest]. The default is 1024.
	MaxConns int
	// Member reports whether a host belongs to the cluster. Members have a separate limit of twice MaxConns in total, and
	// three quarters of MaxConns for each host. It may be nil.
	Member func(host string) bool
	// MaxConnsPerHost limits the connections of each host that is not a member. The default is half of MaxConns.
	MaxConnsPerHost int
	// MaxBodyBytes bounds a request's body. Default 16 MiB.
	MaxBodyBytes int64
	// ReadHeaderTimeout (default 5 s) and IdleTimeout (default 120 s) close connections that send no request.
	ReadHeaderTimeout, IdleTimeout time.Duration
	// ReadTimeout limits the time to read a request, including its body, but not the time to respond. The default is 2 min.
	ReadTimeout time.Duration
}

// HTTPServer serves HTTP on one listener.
type HTTPServer struct {
	server  *http.Server
	cfg     HTTPConfig
	set     *connSet
	spare   sync.Map      // the set of net.Conn values that have not sent a request yet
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

// Closing returns a channel that is closed when the HTTPServer that created ctx begins to shut down. Handlers of
// endless streams must watch it in addition to ctx, or they delay Shutdown until its timeout. The channel is nil if
// ctx does not come from an HTTPServer.
func Closing(ctx context.Context) <-chan struct{} {
	c, _ := ctx.Value(closingKey{}).(chan struct{})
	return c
}

// NewHTTPServer returns a server that does not accept connections until Start is called.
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
	// Signal the shutdown only after the listener is closed. A peer reconnects as soon as its watch stream ends, and only
	// a refused connection tells it that this node has stopped.
	s.server.RegisterOnShutdown(func() { close(s.closing) })
	return s
}

// Start serves on ln in the background until Shutdown closes it. Calls after the first have no effect.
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

// Err returns a channel that receives the error if the server stops for a reason other than Shutdown.
func (s *HTTPServer) Err() <-chan error { return s.err }

// ClosePlain closes the connections that do not use TLS, which aborts their requests.
func (s *HTTPServer) ClosePlain() { s.set.closePlain() }

// Shutdown closes the listener, signals streams to end (see Closing) and waits for requests in progress. If ctx ends
// first, it aborts them and returns the context's error. Later calls return the result of the first.
func (s *HTTPServer) Shutdown(ctx context.Context) error {
	s.stop.Do(func() {
		spare := time.AfterFunc(spareFor, s.closeSpare)
		s.stopErr = s.server.Shutdown(ctx)
		spare.Stop()
		if s.stopErr != nil {
			s.set.closeAll() // close the TCP connections first, because closing a TLS connection can block on its peer
			s.server.Close()
		}
		// Cancel the handlers only now. If a cancelled handler returned while its connection was open, the client would
		// receive an empty or partial response as a success.
		s.cancel()
		s.start.Do(func() { close(s.done) }) // in case Start was never called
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

// quietHandler logs net/http's TLS handshake errors at debug level, so that a port scanner cannot fill the log.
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
