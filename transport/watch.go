package transport

import (
	"bufio"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"math/rand/v2"
	"net"
	"net/http"
	"net/url"
	"strconv"
	"syscall"
	"time"

	"github.com/rota-scheduler/rota/transport/tick"
)

const (
	// WatchPath is where ServePeerWatch is to be mounted, for GET.
	WatchPath = "/v1/internal/watch"
	// IncarnationHeader carries the sender's incarnation, in both directions.
	IncarnationHeader = "X-Rota-Incarnation"
	// NodeHeader carries the name of the node that watches or answers, escaped as in a
	// URL's path: what is not ASCII is read differently from program to program.
	NodeHeader = "X-Rota-Node"
	// IdentityHeader carries the identity of the node that is watched.
	IdentityHeader = "X-Rota-Node-Id"
	// processHeader carries the sender's Life.Process, in both directions.
	processHeader = "X-Rota-Process"
)

const (
	defaultSilence    = 6 * time.Second
	defaultMinBackoff = 10 * time.Millisecond
	defaultMaxBackoff = time.Second
	peerEventBuffer   = 16
	maxPeerLine       = 64
)

// PeerEventKind says what was seen of a peer.
type PeerEventKind int

const (
	// PeerConnected: the connection stands, and the peer said its incarnation.
	PeerConnected PeerEventKind = iota + 1
	// PeerClosed: the connection ended. By itself it proves nothing: a reset
	// may come from anywhere.
	PeerClosed
	// PeerRefused: the agent is gone. Its own host closed the connection in order, and then,
	// at once, said that nobody listens there, or that another node does. Either without the
	// other proves nothing: the address may have been given to another machine.
	PeerRefused
	// PeerHeard: the peer says how far it is.
	PeerHeard
)

// String returns the name of the kind.
func (k PeerEventKind) String() string {
	switch k {
	case PeerConnected:
		return "connected"
	case PeerClosed:
		return "closed"
	case PeerRefused:
		return "refused"
	case PeerHeard:
		return "heard"
	default:
		return "unknown"
	}
}

// PeerEvent is something seen of a peer.
type PeerEvent struct {
	Kind PeerEventKind
	// At is when it was noticed, in nanoseconds of WatchConfig.Mono. For
	// PeerRefused it is read after the refusal came back.
	At int64
	// Incarnation is the peer's, as it said last; 0 if it never did.
	Incarnation uint64
	// Process is the peer's Life.Process, as it said last; empty if it says none.
	Process string
	// Applied is the log index that the peer had applied, for PeerHeard.
	Applied uint64
	// Err says why, for PeerClosed and PeerRefused.
	Err error
}

// Hello says who watches.
type Hello struct {
	Node        string
	Incarnation uint64
	// Process is the watcher's Life.Process; empty if it says none.
	Process string
}

// WatchConfig describes a watch. Mono and Logger are required.
type WatchConfig struct {
	Hello Hello
	// Peer is the identity that must answer; empty means any.
	Peer string
	// Refused hears of each try that the peer answers with ErrCopied; nil: nobody does.
	Refused func(error)
	// Mono reads the clock that all instants are given in: nanoseconds that go
	// on while the machine sleeps.
	Mono func() int64
	// Link secures the connection; nil: it is plain.
	Link   *Link
	Logger *slog.Logger
	// Silence is how long the peer may say nothing before the connection counts
	// as closed. Default 6 s, three times what the other side sends.
	Silence time.Duration
	// Dial replaces TCP.
	Dial DialFunc
	// DialTimeout bounds one try to connect. Default 2 s.
	DialTimeout time.Duration
	// MinBackoff and MaxBackoff bound the pause between tries; the first try
	// after a connection ended is immediate. Default 10 ms and 1 s. A refusal that comes
	// later than MaxBackoff after the connection's end proves nothing.
	MinBackoff, MaxBackoff time.Duration
}

// WatchPeer holds a connection to addr ("ip:port") and reports what becomes of
// it, in order. The channel has to be read: a full one stops the watch. It is
// closed when ctx has ended and the watch with it.
func WatchPeer(ctx context.Context, addr string, cfg WatchConfig) <-chan PeerEvent {
	cfg.Silence = cmp.Or(cfg.Silence, defaultSilence)
	cfg.DialTimeout = cmp.Or(cfg.DialTimeout, dialTimeout)
	cfg.MinBackoff = cmp.Or(cfg.MinBackoff, defaultMinBackoff)
	cfg.MaxBackoff = cmp.Or(cfg.MaxBackoff, defaultMaxBackoff)
	w := &watch{cfg: cfg, addr: addr, events: make(chan PeerEvent, peerEventBuffer)}
	w.client = w.newClient()
	go w.run(ctx)
	return w.events
}

type watch struct {
	cfg    WatchConfig
	addr   string
	client *http.Client
	events chan PeerEvent

	incarnation uint64
	process     string
	// closed is when the peer's host closed the last connection in order; zero if it did not,
	// or if a refusal after it was reported.
	closed time.Time
}

// newClient returns a client that makes a connection for every request and
// never waits longer than Silence for a byte.
func (w *watch) newClient() *http.Client {
	connect := w.cfg.Dial.or(w.cfg.DialTimeout)
	dial := DialFunc(func(ctx context.Context, network, addr string) (net.Conn, error) {
		c, err := connect(ctx, network, addr)
		if err != nil {
			return nil, err
		}
		return &silenceConn{Conn: c, limit: w.cfg.Silence}, nil
	})
	return &http.Client{Transport: &http.Transport{
		DisableKeepAlives:      true,
		DisableCompression:     true,
		DialContext:            dial,
		DialTLSContext:         w.cfg.Link.dialTLS(dial),
		MaxResponseHeaderBytes: maxHeaderBytes,
	}}
}

// silenceConn fails a read that waits longer than limit.
type silenceConn struct {
	net.Conn
	limit time.Duration
}

func (c *silenceConn) Read(p []byte) (int, error) {
	if err := c.SetReadDeadline(time.Now().Add(c.limit)); err != nil {
		return 0, err
	}
	return c.Conn.Read(p)
}

func (w *watch) run(ctx context.Context) {
	defer close(w.events)
	backoff := w.cfg.MinBackoff
	for ctx.Err() == nil {
		connected, err := w.hold(ctx)
		if ctx.Err() != nil {
			return // it ended because of us, which says nothing of the peer
		}
		if connected {
			backoff = w.cfg.MinBackoff
			w.noteEnd(err)
			w.emit(ctx, PeerClosed, err)
			continue
		}
		if w.provesDeath(err) {
			w.closed = time.Time{}
			w.emit(ctx, PeerRefused, err)
		}
		w.cfg.Logger.Debug("cannot open the connection that detects the failure of a peer", "peer", w.addr, "error", err)
		if !tick.Sleep(ctx, backoff/2+rand.N(backoff/2+1)) {
			return
		}
		backoff = min(2*backoff, w.cfg.MaxBackoff)
	}
}

// noteEnd tells an end that the peer's own kernel made from any other. Only it knows the place in
// the stream at which an end counts: a machine that was given the address answers with a reset, or
// with nothing.
func (w *watch) noteEnd(err error) {
	w.closed = time.Time{}
	if errors.Is(err, io.EOF) || errors.Is(err, io.ErrUnexpectedEOF) {
		w.closed = time.Now()
	}
}

// provesDeath reports whether a failed try to connect shows that the agent is gone.
func (w *watch) provesDeath(err error) bool {
	gone := errors.Is(err, syscall.ECONNREFUSED) || errors.Is(err, errStranger)
	return gone && !w.closed.IsZero() && time.Since(w.closed) <= w.cfg.MaxBackoff
}

func (w *watch) emit(ctx context.Context, kind PeerEventKind, err error) {
	w.send(ctx, PeerEvent{Kind: kind, Err: err})
}

func (w *watch) send(ctx context.Context, e PeerEvent) {
	e.At, e.Incarnation, e.Process = w.cfg.Mono(), w.incarnation, w.process
	select {
	case w.events <- e:
	case <-ctx.Done():
	}
}

// errStranger: another node answers at the peer's address.
var errStranger = errors.New("another node answers")

// hold connects and stays until the connection ends.
func (w *watch) hold(ctx context.Context) (connected bool, err error) {
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, w.cfg.Link.scheme()+"://"+w.addr+WatchPath, nil)
	if err != nil {
		return false, err
	}
	req.Header.Set(NodeHeader, url.PathEscape(w.cfg.Hello.Node))
	req.Header.Set(IncarnationHeader, strconv.FormatUint(w.cfg.Hello.Incarnation, 10))
	req.Header.Set(processHeader, w.cfg.Hello.Process)
	resp, err := w.client.Do(req)
	if err != nil {
		return false, err
	}
	defer resp.Body.Close()
	if resp.StatusCode == http.StatusConflict && w.cfg.Refused != nil {
		w.cfg.Refused(fmt.Errorf("%w: node %s is already running elsewhere: empty this copy of its data directory before you start it", ErrCopied, w.cfg.Hello.Node))
	}
	if resp.StatusCode != http.StatusOK {
		return false, fmt.Errorf("watch answered with HTTP status %d", resp.StatusCode)
	}
	if id := resp.Header.Get(IdentityHeader); w.cfg.Peer != "" && id != w.cfg.Peer {
		return false, fmt.Errorf("%w: it says %q, the peer is %q", errStranger, id, w.cfg.Peer)
	}
	incarnation, err := strconv.ParseUint(resp.Header.Get(IncarnationHeader), 10, 64)
	if err != nil || incarnation == 0 {
		return false, fmt.Errorf("watch answered without an incarnation")
	}
	w.incarnation, w.process = incarnation, resp.Header.Get(processHeader)
	w.emit(ctx, PeerConnected, nil)
	return true, w.listen(ctx, resp.Body)
}

// listen reads what the peer says until the connection ends, and returns how.
func (w *watch) listen(ctx context.Context, body io.Reader) error {
	lines := bufio.NewScanner(body)
	lines.Buffer(nil, maxPeerLine)
	for lines.Scan() {
		if applied, err := strconv.ParseUint(lines.Text(), 10, 64); err == nil {
			w.send(ctx, PeerEvent{Kind: PeerHeard, Applied: applied})
		}
	}
	return cmp.Or(lines.Err(), io.EOF)
}
