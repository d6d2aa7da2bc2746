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
	// WatchPath is the URL path that WatchPeer requests. The handler from ServePeerWatch must serve GET requests for it.
	WatchPath = "/v1/internal/watch"
	// IncarnationHeader carries the sender's incarnation (its count of agent starts), in both requests and responses.
	IncarnationHeader = "X-Rota-Incarnation"
	// NodeHeader carries the name of the watching or responding node. The name is escaped like a URL path, because
	// programs disagree on how to decode non-ASCII header values.
	NodeHeader = "X-Rota-Node"
	// IdentityHeader carries the ID of the watched node in its response.
	IdentityHeader = "X-Rota-Node-Id"
	// processHeader carries the unique ID of the sender's agent process, in both requests and responses.
	processHeader = "X-Rota-Process"
)

const (
	defaultSilence    = 6 * time.Second
	defaultMinBackoff = 10 * time.Millisecond
	defaultMaxBackoff = time.Second
	peerEventBuffer   = 16
	maxPeerLine       = 64
)

// PeerEventKind is the type of a PeerEvent.
type PeerEventKind int

const (
	// PeerConnected means that the connection is established and the peer has sent its incarnation.
	PeerConnected PeerEventKind = iota + 1
	// PeerClosed means that the connection ended. This does not prove that the peer is dead, because any device on the
	// path can reset a connection.
	PeerClosed
	// PeerRefused means that the peer's agent is dead: its host closed the connection in an orderly way, and an immediate
	// reconnection was refused or reached another node. Both observations are required, because the address may have been
	// reassigned to another machine.
	PeerRefused
	// PeerHeard means that the peer has reported its applied log index.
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

// PeerEvent is an observation that WatchPeer has made about a peer.
type PeerEvent struct {
	Kind PeerEventKind
	// At is the time of the observation, from WatchConfig.Mono. For PeerRefused, the clock is read after the refusal.
	At int64
	// Incarnation is the last incarnation that the peer reported, or 0 if it has reported none.
	Incarnation uint64
	// Process is the unique ID of the peer's agent process, as last reported, or empty if the peer has reported none.
	Process string
	// Applied is the log index that the peer has applied. It is set only in PeerHeard events.
	Applied uint64
	// Err is the cause of a PeerClosed or PeerRefused event.
	Err error
}

// Hello identifies the watching node to the watched node.
type Hello struct {
	Node        string
	Incarnation uint64
	// Process is the unique ID of the watcher's agent process, or empty if the watcher did not send it.
	Process string
}

// WatchConfig configures WatchPeer. Mono and Logger are required.
type WatchConfig struct {
	Hello Hello
	// Peer is the ID of the node that must respond. If it is empty, any node is accepted.
	Peer string
	// Refused, if not nil, is called with ErrCopied whenever the peer rejects this node for using a copied data directory.
	Refused func(error)
	// Mono returns the time for events, in nanoseconds of a monotonic clock that keeps counting during a suspend.
	Mono func() int64
	// Link secures the connection with TLS. If it is nil, the connection is not encrypted.
	Link   *Link
	Logger *slog.Logger
	// Silence is how long the peer may send nothing before the connection counts as closed. The default is 6 s, which is
	// three times the default interval between the peer's keep-alive lines.
	Silence time.Duration
	// Dial, if not nil, is used instead of the default TCP dialer.
	Dial DialFunc
	// DialTimeout limits each connection attempt. The default is 2 s.
	DialTimeout time.Duration
	// MinBackoff (default 10 ms) and MaxBackoff (default 1 s) bound the delay between connection attempts. The first attempt
	// after a disconnection is immediate. Only a refusal within MaxBackoff of the disconnection causes PeerRefused.
	MinBackoff, MaxBackoff time.Duration
}

// WatchPeer maintains a connection to addr ("ip:port") and reports its events in order. The caller must read the
// channel, because the watch blocks while the channel is full. The channel is closed after ctx ends.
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
	// closed is when the peer's host closed the last connection in an orderly way. It is zero if the connection ended in
	// another way, or if PeerRefused has already been reported.
	closed time.Time
}

// newClient returns an HTTP client that opens a new connection for each request. Its reads time out after cfg.Silence.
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

// silenceConn is a connection whose reads fail if no data arrives within limit.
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
			return // the watch was cancelled locally, so the error says nothing about the peer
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

// noteEnd records whether the connection ended with an orderly close. Only the peer's kernel knows the TCP sequence
// number that such a close requires. Another machine that has taken over the address sends a reset or nothing.
func (w *watch) noteEnd(err error) {
	w.closed = time.Time{}
	if errors.Is(err, io.EOF) || errors.Is(err, io.ErrUnexpectedEOF) {
		w.closed = time.Now()
	}
}

// provesDeath reports whether a failed connection attempt proves that the peer's agent is dead.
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

// errStranger means that a different node responded at the peer's address.
var errStranger = errors.New("a different node responds at this address")

// hold connects to the peer and blocks until the connection ends.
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
		return false, fmt.Errorf("the peer responded to the watch with HTTP status %d", resp.StatusCode)
	}
	if id := resp.Header.Get(IdentityHeader); w.cfg.Peer != "" && id != w.cfg.Peer {
		return false, fmt.Errorf("%w: its ID is %q, but %q was expected", errStranger, id, w.cfg.Peer)
	}
	incarnation, err := strconv.ParseUint(resp.Header.Get(IncarnationHeader), 10, 64)
	if err != nil || incarnation == 0 {
		return false, fmt.Errorf("the peer responded to the watch without an incarnation")
	}
	w.incarnation, w.process = incarnation, resp.Header.Get(processHeader)
	w.emit(ctx, PeerConnected, nil)
	return true, w.listen(ctx, resp.Body)
}

// listen emits a PeerHeard event for each index that the peer sends, and returns the error that ends the stream.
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
