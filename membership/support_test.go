package membership

import "net"

// Joined reports whether the node has company: the latest round of joining
// reached a peer or found one alive, or there is nobody to join.
func (g *Gossip) Joined() bool {
	g.joinMu.Lock()
	defer g.joinMu.Unlock()
	return g.joined
}

// IP returns the address part of Addr, nil if there is none.
func (m Member) IP() net.IP {
	host, _, err := net.SplitHostPort(m.Addr)
	if err != nil {
		return nil
	}
	return net.ParseIP(host)
}
