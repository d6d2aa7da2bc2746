package transport

import (
	"errors"
	"fmt"
	"net/http"
	"strings"

	"github.com/rota-scheduler/rota/transport/clusterkey"
)

// These headers name the node and the cluster that a request from another node is meant for.
const (
	recipientHeader = "X-Rota-To"
	clusterHeader   = "X-Rota-Cluster"
)

// ErrMisdirected means that another node than the one that was meant got the request, and did
// nothing with it.
var ErrMisdirected = errors.New("another node was meant")

// IdentifiedAddr names a node and the address ("ip:port") at which it is believed to be. All that
// makes connections here takes it in place of a plain address; another node that is there now
// refuses then.
func IdentifiedAddr(node, addr string) string { return node + "@" + addr }

// splitAddr returns the parts of an IdentifiedAddr; node is empty for a plain address.
func splitAddr(address string) (node, addr string) {
	if node, addr, found := strings.Cut(address, "@"); found {
		return node, addr
	}
	return "", address
}

// address tells the receiver of a request whom it is for. cluster may be nil.
func address(h http.Header, node string, cluster func() string) {
	h.Del(recipientHeader)
	h.Del(clusterHeader)
	if node != "" {
		h.Set(recipientHeader, node)
	}
	if cluster != nil && cluster() != "" {
		h.Set(clusterHeader, cluster())
	}
}

// FromNode reports whether a request comes over a connection whose certificate was checked against
// the key file.
func FromNode(r *http.Request) bool {
	return r.TLS != nil && len(r.TLS.PeerCertificates) > 0 && r.TLS.NegotiatedProtocol != clusterkey.WorkerProtocol
}

// OnlyFor passes on the requests that are for a node of a cluster, and those that do not say
// whom they are for. Others go to refuse, with an error that wraps ErrMisdirected; the answer's
// status must be 421. Once link refuses plain connections, only what other nodes say is heeded: anyone
// else would learn from a refusal which node and cluster this is, before it has shown a credential.
func OnlyFor(link *Link, node string, cluster func() string, refuse func(http.ResponseWriter, *http.Request, error), next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		to, of := r.Header.Get(recipientHeader), r.Header.Get(clusterHeader)
		own := cluster()
		switch {
		case link.Required() && !FromNode(r):
			next.ServeHTTP(w, r)
		case to != "" && to != node:
			refuse(w, r, fmt.Errorf("%w: this is %s, the request is for %.64s; has its address been given to another machine?", ErrMisdirected, node, to))
		case of != "" && own != "" && of != own:
			refuse(w, r, fmt.Errorf("%w: this node belongs to cluster %s, the caller to %.64s", ErrMisdirected, own, of))
		default:
			next.ServeHTTP(w, r)
		}
	})
}
