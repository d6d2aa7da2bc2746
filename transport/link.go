package transport

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"net"
	"net/http"
	"slices"
	"sync/atomic"
	"time"

	"github.com/rota-scheduler/rota/transport/clusterkey"
	"github.com/rota-scheduler/rota/transport/tick"
)

// Link says how a node makes connections to others and takes theirs:
//
//	open     no key: in plain, both ways
//	keyed    takes TLS and plain, calls in plain; nothing changes for anybody
//	secured  takes TLS and, until RefusePlain, plain; calls with TLS
//
// It only ever goes forward. A nil Link is open. Safe for concurrent use.
type Link struct {
	ring    *clusterkey.Ring
	node    *tls.Config // answers nodes, and people with the key file
	client  *tls.Config
	people  atomic.Pointer[tls.Config]
	workers atomic.Pointer[workerAccess]
	own     *ownCertificate // nil without http_cert
	secured atomic.Bool
	strict  atomic.Bool
	settled atomic.Bool
	// stranger is what was wrong with the key of the node that was called last; nil: nothing.
	stranger atomic.Pointer[clusterkey.OtherKeyError]
	// called gets a value when another node uses TLS, which only a secured one does.
	called chan struct{}
}

// NewLink returns a keyed link. browser, if not nil, is presented to the clients that may be able to verify it.
func NewLink(ring *clusterkey.Ring, browser *tls.Certificate) *Link {
	// No HTTP/2: a stream of events takes a connection of its own, as in plain.
	l := &Link{ring: ring, node: ring.Server(protocol), client: ring.Client(protocol), called: make(chan struct{}, 1)}
	if browser != nil {
		l.own = newOwnCertificate(browser)
	}
	return l
}

const (
	protocol = "http/1.1"
	// tlsTimeout bounds a handshake.
	tlsTimeout = 5 * time.Second
)

// Secure has the node call the others with TLS from now on.
func (l *Link) Secure() { l.secured.Store(true) }

// RefusePlain has it take nothing else any more, besides questions after its health. Connections
// that are open stay: see HTTPServer.ClosePlain and StreamLayer.ClosePlain.
func (l *Link) RefusePlain() { l.strict.Store(true) }

// Settle notes that the node is in a secured cluster, and not only ready for one.
func (l *Link) Settle() { l.settled.Store(true) }

// Stranger returns what was wrong with the key of the node that was called last; nil: nothing.
func (l *Link) Stranger() *clusterkey.OtherKeyError {
	if l == nil {
		return nil
	}
	return l.stranger.Load()
}

// Keyed reports whether the node has a key.
func (l *Link) Keyed() bool { return l != nil }

// Secured reports whether the node calls others with TLS.
func (l *Link) Secured() bool { return l != nil && l.secured.Load() }

// RefusesPlain reports whether it takes nothing but TLS.
func (l *Link) RefusesPlain() bool { return l != nil && l.strict.Load() }

// Called returns a channel that gets a value when another node has been heard to use TLS: the
// cluster is secured then, even if this node does not know it yet. It is nil for a nil Link.
func (l *Link) Called() <-chan struct{} {
	if l == nil {
		return nil
	}
	return l.called
}

func (l *Link) noteCall() {
	tick.Wake(l.called)
}

// ShowPeople sets the key that people's connections see. Until then it is that of the nodes.
// Workers see the same key.
func (l *Link) ShowPeople(key *clusterkey.PublicKey) {
	l.people.Store(key.Server(protocol))
	l.workers.Store(&workerAccess{pin: key.Pin(), config: key.ForWorkers()})
}

// server answers by the name and the protocol that are asked for. workers is nil if workers are not served. Otherwise
// set holds the connections.
func (l *Link) server(workers WorkerHandler, set *connSet) *tls.Config {
	return &tls.Config{
		MinVersion: tls.VersionTLS12,
		GetConfigForClient: func(hello *tls.ClientHelloInfo) (*tls.Config, error) {
			people := l.people.Load()
			switch {
			case workers != nil && slices.Contains(hello.SupportedProtos, clusterkey.WorkerProtocol):
				set.moveToWorkers(hello.Conn)
				return l.forWorker(hello, workers), nil
			case hello.ServerName == clusterkey.NodeName:
				return l.node, nil
			case hello.ServerName != clusterkey.PublicName && l.own != nil && l.own.maySuit(hello):
				return l.own.config, nil
			case people != nil:
				return people, nil
			}
			return l.ring.People(protocol), nil
		},
	}
}

// dialTLS returns a function that connects as next does and then secures the connection.
func (l *Link) dialTLS(next DialFunc) DialFunc {
	if l == nil {
		return nil
	}
	return func(ctx context.Context, network, addr string) (net.Conn, error) {
		conn, err := next(ctx, network, addr)
		if err != nil {
			return nil, err
		}
		ctx, cancel := context.WithTimeout(ctx, tlsTimeout)
		defer cancel()
		secure := tls.Client(conn, l.client)
		if err := secure.HandshakeContext(ctx); err != nil {
			conn.Close()
			if other, ok := errors.AsType[*clusterkey.OtherKeyError](err); ok {
				l.stranger.Store(other)
			}
			return nil, l.explain(addr, err)
		}
		l.stranger.Store(nil)
		return secure, nil
	}
}

// explain says what a failed handshake with a node means.
func (l *Link) explain(addr string, err error) error {
	if _, plain := errors.AsType[tls.RecordHeaderError](err); plain {
		return fmt.Errorf("%s does not use TLS: copy the key file there and reload its agent: %w", addr, err)
	}
	if hungUp(err) {
		return fmt.Errorf("%s closed the connection: it has too many connections, or no key file: copy the key file there and reload its agent: %w", addr, err)
	}
	return fmt.Errorf("securing the connection to %s: %w", addr, err)
}

// scheme returns that of URLs for calls to other nodes. Connections of both kinds never mix: a
// transport keeps them apart by it.
func (l *Link) scheme() string {
	if l.Secured() {
		return "https"
	}
	return "http"
}

// ErrPlain means that a request came without TLS to a node that takes nothing else.
var ErrPlain = errors.New("this cluster is secured, and the request came without TLS")

// OnlyTLS passes on what a node may answer over the connection that it came by. Once plain requests
// are refused, refuse gets an error that wraps ErrPlain for them; questions after a node's health
// are let through, as load balancers ask them, and browsers are redirected to https.
func (l *Link) OnlyTLS(refuse func(http.ResponseWriter, *http.Request, error), next http.Handler) http.Handler {
	if l == nil {
		return next
	}
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.TLS != nil || !l.Secured() || r.URL.Path == "/healthz" || r.URL.Path == "/readyz" {
			next.ServeHTTP(w, r)
			return
		}
		w.Header().Set("Connection", "close") // so that the next one comes with TLS
		if l.RefusesPlain() {
			if !redirectToTLS(w, r) {
				refuse(w, r, ErrPlain)
			}
			return
		}
		next.ServeHTTP(w, r)
	})
}

// Required reports whether a request needs a credential.
func (l *Link) Required() bool { return l.RefusesPlain() }

// IsAdmin reports whether a credential is made of one of the node's keys.
func (l *Link) IsAdmin(credential string) bool { return l != nil && l.ring.IsAdmin(credential) }
