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

// ForwardedHeader counts how often a request was forwarded.
const ForwardedHeader = "X-Rota-Forwarded"

const (
	maxHops            = 3
	defaultForwardWait = 5 * time.Second
	forwardConns       = 256
	resolveInterval    = 25 * time.Millisecond
	goneInterval       = time.Second
)

// ForwarderConfig describes a Forwarder. Resolve, OnError and Logger are
// required.
type ForwarderConfig struct {
	// Resolve names the node that a request goes to, by an IdentifiedAddr or an "ip:port";
	// false means that none is known at the moment. It is asked again before each try.
	Resolve func(*http.Request) (addr string, ok bool)
	// OnError answers a request that could not be forwarded. Nothing was
	// written before it is called. The error wraps ErrNoLeader, ErrUnreachable,
	// model.ErrUnknownFate or ErrLoop.
	OnError func(http.ResponseWriter, *http.Request, error)
	// Gone reports whether the node of an IdentifiedAddr will not answer any more. It is asked each second while a
	// request is there, which is given up if that holds twice in a row: a frozen process keeps its connections open.
	// nil: none is.
	Gone func(node string) bool
	// Lost reports whether that node is already known not to answer. The request then fails at once with
	// ErrUnreachable. nil: none is.
	Lost func(node string) bool
	// Tenure returns a context that ends when Resolve names another node instead of the given one. A request whose
	// response has not begun is then cancelled and sent to that node, if it is a read or was not delivered. It may be nil.
	Tenure func(node string) context.Context
	// Responds reports whether a node whose tenure has ended still responds. If not, the writes that were delivered to it
	// fail with model.ErrUnknownFate. It must limit its own duration, and is required if Tenure is set.
	Responds func(ctx context.Context, node string) bool
	// Wait is how long a request waits for a node that is known and can be
	// reached. Default 5 s.
	Wait time.Duration
	// Link secures connections; nil: they are plain. Credentials are passed on over secured ones alone.
	Link *Link
	// Dial replaces TCP.
	Dial DialFunc
	// Cluster returns the cluster that this node belongs to; nil or empty: none is said.
	Cluster func() string
	Logger  *slog.Logger
	// MaxConnsPerHost bounds the connections to one node, streams included;
	// further requests wait. Default 256, so that people who follow logs do not
	// hold up the writes.
	MaxConnsPerHost int
}

// Forwarder is an http.Handler that passes requests to another node and
// streams the answer. A request that may have arrived is never sent again
// unless it is a read. Safe for concurrent use.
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

// Tries returns how often a request was passed on, repetitions included.
func (f *Forwarder) Tries() uint64 { return f.tries.Load() }

// Close frees idle connections. Requests in flight go on.
func (f *Forwarder) Close() { f.transport.CloseIdleConnections() }

// try is one attempt to forward a request.
type try struct {
	addr string
	hops int
	delivery
	err   error
	spent bool // some of the body is gone
	// decided is set by whichever comes first: the start of the response, or the cancellation for a replaced node.
	decided atomic.Bool
}

type tryKey struct{}

// fate returns the sentinel for a try that failed.
func (t *try) fate() error {
	if errors.Is(t.err, ErrMisdirected) {
		return ErrUnreachable
	}
	return t.delivery.fate()
}

func tryOf(r *http.Request) *try { return r.Context().Value(tryKey{}).(*try) }

// redirect makes a request one for the node of a try.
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

// forward calls attempt until the request is answered, or may not be tried again.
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
		if addr == gone { // another try would only wait as long again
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
		// It can take the whole wait to find that out.
		if (errors.Is(t.err, errGone) || errors.Is(t.err, errReplaced)) && gone == "" {
			deadline, gone = time.Now().Add(f.cfg.Wait), addr
		}
		if !f.again(r, t, &retries) || time.Now().After(deadline) || !pause(r.Context()) {
			f.cfg.OnError(w, r, last)
			return
		}
	}
}

// errGone ends a try whose node is gone.
var errGone = errors.New("it has stopped answering")

// unlessGone makes a try with a request that ends when the try's node is gone.
func (f *Forwarder) unlessGone(r *http.Request, t *try, attempt func(*http.Request, *try)) {
	if f.cfg.Gone == nil {
		attempt(r, t)
		return
	}
	ctx, cancel := context.WithCancelCause(r.Context())
	defer cancel(nil)
	node, _ := splitAddr(t.addr)
	// Nearly all tries end sooner, and need no goroutine.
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

// errReplaced ends a try whose node has been replaced.
var errReplaced = errors.New("another node has taken over")

// unlessReplaced makes a try with a request that is cancelled when the tenure of the try's node ends. A write that may have
// arrived cannot be repeated, so it keeps waiting if the node responds, as a leader does that has handed over.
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

// attempt proxies once; t.err says what went wrong before the answer began.
func (f *Forwarder) attempt(w http.ResponseWriter, r *http.Request, t *try, body io.ReadCloser) {
	f.tries.Add(1)
	ctx := t.watch(context.WithValue(r.Context(), tryKey{}, t))
	out := r.WithContext(ctx)
	if r.Body != nil && r.Body != http.NoBody {
		out.Body = body
	}
	f.proxy.ServeHTTP(w, out)
}

// again reports whether a failed try may be repeated: always if it was not
// delivered and its body is intact, once if repeating it is harmless.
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

// resolve waits for an address until the deadline, then returns last.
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

// pause waits a moment and reports whether the client and the server are still
// there.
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
		return 0, fmt.Errorf("%w: %d times; the nodes disagree about who leads", ErrLoop, n)
	}
	return n, nil
}

// replayBody survives the Close of a try that read nothing of it. The server
// closes the body itself in the end.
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
