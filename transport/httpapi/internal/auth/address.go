package auth

import (
	"net"
	"net/http"
	"net/netip"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/transport"
)

// AddressOf returns the address of the client. X-Forwarded-For is believed if it comes from another node or from a
// trusted proxy, and in an open cluster.
func (a *Guard) AddressOf(r *http.Request) string {
	host, _, _ := net.SplitHostPort(r.RemoteAddr)
	header := r.Header.Values("X-Forwarded-For")
	if len(header) == 0 {
		return host
	}
	peer, _ := netip.ParseAddr(host)
	believed := transport.FromNode(r) || !a.Access.Required() || a.isTrustedProxy(peer)
	// Each proxy appends the address of its peer. Everything before the first untrusted address may be made up.
	for _, hop := range slices.Backward(strings.Split(strings.Join(header, ","), ",")) {
		addr, err := netip.ParseAddr(strings.TrimSpace(hop))
		if !believed || err != nil {
			break
		}
		host, believed = addr.Unmap().String(), a.isTrustedProxy(addr)
	}
	return host
}

func (a *Guard) isTrustedProxy(addr netip.Addr) bool {
	return slices.ContainsFunc(a.TrustedProxies, func(p netip.Prefix) bool { return p.Contains(addr.Unmap()) })
}
