package transport

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"net/http/httputil"
	"net/url"
	"strconv"
	"sync/atomic"
	"time"
)

// ForwardedHeader holds the number of times that a request has been forwarded.
const ForwardedHeader = "X-Rota-Forwarded"

const (
	maxHops            = 3
	defaultForwardWait = 5 * time.Second
	forwardConns       = 256
	resolveInterval    = 25 * time.Millisecond
	goneInterval       = time.Second
)

// ForwarderConfig configures a Forwarder. Resolve, OnError and Logger are required.
type ForwarderConfig struct {
	// Resolve returns the destination of a request as an IdentifiedAddr or "ip:port", or false if none is known yet. It
	// is called before each try.
	Resolve func(*http.Request) (addr string, ok bool)
	// OnError responds to a request that could not be forwarded. No part of a response has been written when it is
	// called. The error wraps ErrNoLeader, ErrUnreachable, model.ErrUnknownFate or ErrLoop.
	OnError func(http.ResponseWriter, *http.Request, error)
	// Gone reports whether a node has stopped responding. It is polled every second during a request, which is cancelled after
	// two consecutive true results. This is needed because a frozen process keeps its connections open. It may be nil.
	Gone func(node string) bool
	// Lost reports whether a node is already known to be unresponsive. A request for such a node fails at once with
	// ErrUnreachable. It may be nil.
	Lost func(node string) bool
	// Tenure returns a context that ends when Resolve stops naming the given node and names another. A request without a
	// response is then cancelled, and is resent to the new node if it is a read or was not delivered. Tenure may be nil.
	Tenure func(node string) context.Context
	// Responds reports whether a node that is no longer the destination still responds. If not, writes that were delivered
	// to it fail with model.ErrUnknownFate. Responds must apply its own timeout, and is required if Tenure is set.
	Responds func(ctx context.Context, node string) bool
	// Wait is how long a request waits for a known, reachable destination. The default is 5 s.
	Wait time.Duration
	// Link secures connections with TLS, and may be nil. Credentials are forwarded only over TLS.
	Link *Link
	// Dial, if not nil, is used instead of the default TCP dialer.
	Dial DialFunc
	// Cluster returns the ID of this node's cluster. If it is nil or returns "", requests name no cluster.
	Cluster func() string
	Logger  *slog.Logger
	// MaxConnsPerHost limits the connections to one node, including streams. Further requests wait. The default of 256 is
	// high enough that clients who follow logs do not block writes.
	MaxConnsPerHost int
}

// Forwarder is an http.Handler that forwards requests to another node and streams the responses back. It never repeats
// a request that may have been delivered, unless the request is a read. It is safe for concurrent use.
type Forwarder struct {
	cfg       ForwarderConfig
	transport *http.Transport
	proxy     *httputil.ReverseProxy
	bundles   bundler
	tries     atomic.Uint64
}

// NewForwarder returns a Forwarder; Close frees its idle connections.
func NewForwarder(cfg ForwarderConfig) *Forwarder {
	cfg.Wait = cmp.Or(cfg.Wait, defaultForwardWait)
	cfg.MaxConnsPerHost = cmp.Or(cfg.MaxConnsPerHost, forwardConns)
	f := &Forwarder{cfg: cfg, transport: newHTTPTransport(cfg.Link, cfg.Dial, cfg.MaxConnsPerHost)}
	f.proxy = &httputil.ReverseProxy{
		Transport:     f.transport,
		Rewrite:       func(p *httputil.ProxyRequest) { f.redirect(p, tryOf(p.In)) },
		FlushInterval: -1, // logs and events must not wait for a buffer to fill
		ModifyResponse: func(answer *http.Response) error {
			if answer.StatusCode == http.StatusMisdirectedRequest {
				return ErrMisdirected
			}
			if tryOf(answer.Request).decided.Swap(true) {
				return errReplaced
			}
			return nil
		},
		ErrorHandler: func(_ http.ResponseWriter, r *http.Request, err error) { tryOf(r).err = err },
		ErrorLog:     slog.NewLogLogger(cfg.Logger.Handler(), slog.LevelDebug),
	}
	return f
}

// Tries returns the number of forwarded requests, including retries.
func (f *Forwarder) Tries() uint64 { return f.tries.Load() }

// Close closes idle connections. It does not interrupt requests in progress.
func (f *Forwarder) Close() { f.transport.CloseIdleConnections() }

// try is one attempt to forward a request.
type try struct {
	addr string
	hops int
	delivery
	err   error
	spent bool // part of the request body was consumed, so a retry is impossible
	// decided is set when the response begins or when the try is cancelled because the destination changed; the first wins.
	decided atomic.Bool
}

type tryKey struct{}

// fate returns ErrUnreachable if the failed try was certainly not processed, and otherwise model.ErrUnknownFate.
func (t *try) fate() error {
	if errors.Is(t.err, ErrMisdirected) {
		return ErrUnreachable
	}
	return t.delivery.fate()
}

func tryOf(r *http.Request) *try { return r.Context().Value(tryKey{}).(*try) }

// redirect rewrites the outgoing request so that it goes to the node at t.addr.
func (f *Forwarder) redirect(p *httputil.ProxyRequest, t *try) {
	node, host := splitAddr(t.addr)
	to := &url.URL{Scheme: f.cfg.Link.scheme(), Host: host}
	p.SetURL(to)
	if to.Scheme != "https" {
		p.Out.Header.Del("Authorization")
	}
	address(p.Out.Header, node, f.cfg.Cluster)
	p.Out.Host = p.In.Host
	p.SetXForwarded()
	p.Out.Header.Set(ForwardedHeader, strconv.Itoa(t.hops+1))
}

// ServeHTTP implements http.Handler.
func (f *Forwarder) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	body := &replayBody{ReadCloser: r.Body}
	f.forward(w, r, func(r *http.Request, t *try) {
		f.attempt(w, r, t, body)
		t.spent = body.touched.Load()
	})
}

// forward calls attempt until the request gets a response or may no longer be retried.
func (f *Forwarder) forward(w http.ResponseWriter, r *http.Request, attempt func(*http.Request, *try)) {
	hops, err := hopsOf(r)
	if err != nil {
		f.cfg.OnError(w, r, err)
		return
	}
	deadline := time.Now().Add(f.cfg.Wait)
	last := ErrNoLeader
	for retries, gone := 0, ""; ; {
		addr, err := f.resolve(r, deadline, last)
		if err != nil {
			f.cfg.OnError(w, r, err)
			return
		}
		if addr == gone { // an earlier try already gave up on this node
			f.cfg.OnError(w, r, last)
			return
		}
		if node, _ := splitAddr(addr); f.cfg.Lost != nil && f.cfg.Lost(node) {
			f.cfg.OnError(w, r, fmt.Errorf("%w: %s: %w", ErrUnreachable, addr, errGone))
			return
		}
		t := &try{addr: addr, hops: hops}
		f.unlessGone(r, t, func(r *http.Request, t *try) { f.unlessReplaced(r, t, attempt) })
		if t.err == nil {
			return
		}
		last = fmt.Errorf("%w: %s: %w", t.fate(), addr, t.err)
		// Detecting an unresponsive or replaced node can use up the whole wait, so extend the deadline once.
		if (errors.Is(t.err, errGone) || errors.Is(t.err, errReplaced)) && gone == "" {
			deadline, gone = time.Now().Add(f.cfg.Wait), addr
		}
		if !f.again(r, t, &retries) || time.Now().After(deadline) || !pause(r.Context()) {
			f.cfg.OnError(w, r, last)
			return
		}
	}
}

// errGone means that forwarding was cancelled because the destination node stopped responding.
var errGone = errors.New("the node has stopped responding")

// unlessGone calls attempt, and cancels the request if the destination node stops responding.
func (f *Forwarder) unlessGone(r *http.Request, t *try, attempt func(*http.Request, *try)) {
	if f.cfg.Gone == nil {
		attempt(r, t)
		return
	}
	ctx, cancel := context.WithCancelCause(r.Context())
	defer cancel(nil)
	node, _ := splitAddr(t.addr)
	// Start polling only after goneInterval, so that the many requests that finish sooner need no extra goroutine.
	defer time.AfterFunc(goneInterval, func() {
		for before := false; ; {
			gone := f.cfg.Gone(node)
			if gone && before {
				break
			}
			select {
			case <-ctx.Done():
				return
			case <-time.After(goneInterval):
				before = gone
			}
		}
		cancel(errGone)
	}).Stop()
	if attempt(r.WithContext(ctx), t); t.err != nil && errors.Is(context.Cause(ctx), errGone) {
		t.err = errGone
	}
}

// errReplaced means that forwarding was cancelled because another node became the destination.
var errReplaced = errors.New("another node has become the leader")

// unlessReplaced calls attempt, and cancels the request if another node becomes the destination. A write that may have been
// delivered cannot be repeated, so it keeps waiting if the old node still responds, as after a leadership transfer.
func (f *Forwarder) unlessReplaced(r *http.Request, t *try, attempt func(*http.Request, *try)) {
	if f.cfg.Tenure == nil {
		attempt(r, t)
		return
	}
	ctx, cancel := context.WithCancelCause(r.Context())
	defer cancel(nil)
	node, _ := splitAddr(t.addr)
	read := isRead(r)
	stop := context.AfterFunc(f.cfg.Tenure(node), func() {
		if !read && t.started.Load() && f.cfg.Responds(ctx, node) {
			return
		}
		if !t.decided.Swap(true) {
			cancel(errReplaced)
		}
	})
	defer stop()
	attempt(r.WithContext(ctx), t)
	if t.err != nil && errors.Is(context.Cause(ctx), errReplaced) {
		t.err = errReplaced
	}
}

// attempt proxies the request once. It sets t.err if the request fails before the response begins.
func (f *Forwarder) attempt(w http.ResponseWriter, r *http.Request, t *try, body io.ReadCloser) {
	f.tries.Add(1)
	ctx := t.watch(context.WithValue(r.Context(), tryKey{}, t))
	out := r.WithContext(ctx)
	if r.Body != nil && r.Body != http.NoBody {
		out.Body = body
	}
	f.proxy.ServeHTTP(w, out)
}

// again reports whether a failed try may be repeated. If the body is intact, an undelivered request may always be
// repeated, and a read that may have been delivered may be repeated once.
func (f *Forwarder) again(r *http.Request, t *try, retries *int) bool {
	if r.Context().Err() != nil || t.spent {
		return false
	}
	if !t.started.Load() || errors.Is(t.err, ErrMisdirected) {
		return true
	}
	*retries++
	return *retries == 1 && isRead(r)
}

func isRead(r *http.Request) bool { return r.Method == http.MethodGet || r.Method == http.MethodHead }

// resolve waits until the destination's address is known. If the deadline passes first, it returns last as its error.
func (f *Forwarder) resolve(r *http.Request, deadline time.Time, last error) (string, error) {
	for {
		if addr, ok := f.cfg.Resolve(r); ok {
			return addr, nil
		}
		if !time.Now().Before(deadline) {
			return "", last
		}
		if !pause(r.Context()) {
			return "", fmt.Errorf("%w: %w", last, r.Context().Err())
		}
	}
}

// pause sleeps for resolveInterval. It returns false if the request is cancelled or the server begins to shut down.
func pause(ctx context.Context) bool {
	select {
	case <-time.After(resolveInterval):
		return true
	case <-ctx.Done():
	case <-Closing(ctx):
	}
	return false
}

func hopsOf(r *http.Request) (int, error) {
	v := r.Header.Get(ForwardedHeader)
	if v == "" {
		return 0, nil
	}
	n, err := strconv.Atoi(v)
	if err != nil || n < 0 {
		return 0, fmt.Errorf("%w: header %s is %q", ErrLoop, ForwardedHeader, v)
	}
	if n >= maxHops {
		return 0, fmt.Errorf("%w: %d hops; the nodes disagree about which node is the leader", ErrLoop, n)
	}
	return n, nil
}

// replayBody is a request body that ignores Close, so that it can be reused after a try that did not read it. The HTTP
// server closes the underlying body.
type replayBody struct {
	io.ReadCloser
	touched atomic.Bool
}

func (b *replayBody) Read(p []byte) (int, error) {
	b.touched.Store(true)
	n, err := b.ReadCloser.Read(p)
	if err != nil && !errors.Is(err, io.EOF) {
		err = fmt.Errorf("client's body: %w", err)
	}
	return n, err
}

func (b *replayBody) Close() error { return nil }
