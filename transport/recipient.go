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

// ErrMisdirected means that a request reached a node other than its intended recipient, and was not processed.
var ErrMisdirected = errors.New("the request reached the wrong node")

// IdentifiedAddr combines a node ID with the node's expected address ("ip:port"). The Caller, the Forwarder and the
// StreamLayer accept it in place of a plain address. If another node now has the address, that node rejects the request.
func IdentifiedAddr(node, addr string) string { return node + "@" + addr }

// splitAddr returns the parts of an IdentifiedAddr; node is empty for a plain address.
func splitAddr(address string) (node, addr string) {
	if node, addr, found := strings.Cut(address, "@"); found {
		return node, addr
	}
	return "", address
}

// address sets the headers that name the intended node and cluster of a request. cluster may be nil.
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

// FromNode reports whether a request comes from another node, which has proved that with its TLS client certificate.
func FromNode(r *http.Request) bool {
	return r.TLS != nil && len(r.TLS.PeerCertificates) > 0 && r.TLS.NegotiatedProtocol != clusterkey.WorkerProtocol
}

// OnlyFor returns a handler that passes a request to next unless its headers name another node or cluster. Such a
// request goes to refuse with an error that wraps ErrMisdirected, and refuse must respond with status 421. Once link
// requires TLS, only requests from nodes are checked, because the error would reveal the IDs of the node and the
// cluster to unauthenticated clients.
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
