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

// Link holds a node's TLS settings for incoming and outgoing connections. It is in one of three states:
//
//	open     has no key; accepts and makes only plaintext connections
//	keyed    accepts TLS and plaintext, but still makes plaintext connections
//	secured  makes TLS connections; also accepts plaintext until RefusePlain is called
//
// A Link never returns to an earlier state. A nil Link is open. A Link is safe for concurrent use.
type Link struct {
	ring    *clusterkey.Ring
	node    *tls.Config // the server configuration for nodes, and for users who have the key file
	client  *tls.Config
	people  atomic.Pointer[tls.Config]
	workers atomic.Pointer[workerAccess]
	own     *ownCertificate // nil unless http_cert is set
	secured atomic.Bool
	strict  atomic.Bool
	settled atomic.Bool
	// stranger is set if an outgoing TLS handshake found a peer with another cluster key. A successful one clears it.
	stranger atomic.Pointer[clusterkey.OtherKeyError]
	// called is signaled when another node is found to use TLS, which shows that the cluster is secured.
	called chan struct{}
}

// NewLink returns a Link that accepts TLS but still makes plaintext connections. If browser is not nil, that
// certificate is presented to the clients that may be able to verify it.
func NewLink(ring *clusterkey.Ring, browser *tls.Certificate) *Link {
	// HTTP/2 is not offered, so each event stream has its own connection, as it does without TLS.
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

// Secure makes the node use TLS for all new connections to other nodes.
func (l *Link) Secure() { l.secured.Store(true) }

// RefusePlain makes the node reject plaintext, except for health checks. It does not close open connections; see
// HTTPServer.ClosePlain and StreamLayer.ClosePlain.
func (l *Link) RefusePlain() { l.strict.Store(true) }

// Settle records that the node has joined a secured cluster. Until then, it tells probes only that it has a key.
func (l *Link) Settle() { l.settled.Store(true) }

// Stranger returns the error of an outgoing handshake that found another cluster key, or nil if one has succeeded since.
func (l *Link) Stranger() *clusterkey.OtherKeyError {
	if l == nil {
		return nil
	}
	return l.stranger.Load()
}

// Keyed reports whether the node has a cluster key.
func (l *Link) Keyed() bool { return l != nil }

// Secured reports whether the node calls others with TLS.
func (l *Link) Secured() bool { return l != nil && l.secured.Load() }

// RefusesPlain reports whether the node accepts only TLS.
func (l *Link) RefusesPlain() bool { return l != nil && l.strict.Load() }

// Called returns a channel that is signaled when another node is found to use TLS. That shows that the cluster is
// secured, even if this node has not learned so yet. For a nil Link, the channel is nil.
func (l *Link) Called() <-chan struct{} {
	if l == nil {
		return nil
	}
	return l.called
}

func (l *Link) noteCall() {
	tick.Wake(l.called)
}

// ShowPeople sets the key that the server presents to users and workers. Until then, users get the key meant for nodes.
func (l *Link) ShowPeople(key *clusterkey.PublicKey) {
	l.people.Store(key.Server(protocol))
	l.workers.Store(&workerAccess{pin: key.Pin(), config: key.ForWorkers()})
}

// server returns a TLS configuration that selects a certificate by the client's server name and protocols. If workers
// is not nil, connections from workers are accepted too, and count against the worker limit of set.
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

// dialTLS returns a DialFunc that connects with next and then performs the TLS handshake.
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

// explain adds the likely cause and its remedy to the error of a failed handshake with a node.
func (l *Link) explain(addr string, err error) error {
	if _, plain := errors.AsType[tls.RecordHeaderError](err); plain {
		return fmt.Errorf("%s does not use TLS: copy the key file there and reload its agent: %w", addr, err)
	}
	if hungUp(err) {
		return fmt.Errorf("%s closed the connection: it has too many connections, or no key file: copy the key file there and reload its agent: %w", addr, err)
	}
	return fmt.Errorf("securing the connection to %s: %w", addr, err)
}

// scheme returns the URL scheme for calls to other nodes. An http.Transport pools connections by scheme, so it never
// reuses a plaintext connection for an https request.
func (l *Link) scheme() string {
	if l.Secured() {
		return "https"
	}
	return "http"
}

// ErrPlain means that a plaintext request reached a node that requires TLS.
var ErrPlain = errors.New("this cluster is secured, and the request came without TLS")

// OnlyTLS returns a handler that enforces TLS once RefusePlain has been called. It then redirects browsers to https,
// and passes other plaintext requests to refuse with ErrPlain. Health checks always reach next, because load balancers
// send them without TLS.
func (l *Link) OnlyTLS(refuse func(http.ResponseWriter, *http.Request, error), next http.Handler) http.Handler {
	if l == nil {
		return next
	}
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.TLS != nil || !l.Secured() || r.URL.Path == "/healthz" || r.URL.Path == "/readyz" {
			next.ServeHTTP(w, r)
			return
		}
		w.Header().Set("Connection", "close") // make the client reconnect, so that it can use TLS
		if l.RefusesPlain() {
			if !redirectToTLS(w, r) {
				refuse(w, r, ErrPlain)
			}
			return
		}
		next.ServeHTTP(w, r)
	})
}

// Required reports whether requests must present a credential, which is the case once plaintext is refused.
func (l *Link) Required() bool { return l.RefusesPlain() }

// IsAdmin reports whether a credential is derived from one of the node's cluster keys.
func (l *Link) IsAdmin(credential string) bool { return l != nil && l.ring.IsAdmin(credential) }
