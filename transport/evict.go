package transport

import (
	"cmp"
	"context"
	"crypto/tls"
	"net"
	"net/http"
)

// When an HTTP server has no room for a new connection, it closes one that is not serving an authenticated request.
// Clients must already expect idle connections to be closed. Without eviction, anyone who can reach the port could lock
// the admins out by holding connections open.

// connUse records the current use of an HTTP connection. The mutex of its connSet guards it.
type connUse struct {
	// serving counts the requests in progress that must not be interrupted.
	serving int
	// authenticated is set once a request on the connection has presented a valid credential.
	authenticated bool
	// lastUsed is a sequence number that is higher for connections that were opened or used more recently.
	lastUsed uint64
}

// requestUse tracks whether one request currently protects its connection from eviction.
type requestUse struct {
	set     *connSet
	conn    *openConn
	serving bool
}

type (
	connKey       struct{}
	requestUseKey struct{}
)

// withConn adds the record of connection c to ctx. It is used as http.Server.ConnContext.
func (s *connSet) withConn(ctx context.Context, c net.Conn) context.Context {
	s.mu.Lock()
	defer s.mu.Unlock()
	return context.WithValue(ctx, connKey{}, s.conns[acceptedConn(c)])
}

// acceptedConn unwraps c and returns the connection that the listener accepted, which is its key in a connSet.
func acceptedConn(c net.Conn) net.Conn {
	if secure, ok := c.(*tls.Conn); ok {
		c = secure.NetConn()
	}
	if peeked, ok := c.(*peekedConn); ok {
		c = peeked.Conn
	}
	if counted, ok := c.(*countedConn); ok {
		c = counted.Conn
	}
	return c
}

// trackRequests protects a connection from eviction while next serves a request on it.
func (s *connSet) trackRequests(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		conn, _ := r.Context().Value(connKey{}).(*openConn)
		if conn == nil { // the connection has just been closed
			next.ServeHTTP(w, r)
			return
		}
		use := &requestUse{set: s, conn: conn}
		use.setServing(true)
		defer use.setServing(false)
		next.ServeHTTP(w, r.WithContext(context.WithValue(r.Context(), requestUseKey{}, use)))
	})
}

func (u *requestUse) setServing(serving bool) {
	u.set.mu.Lock()
	defer u.set.mu.Unlock()
	switch {
	case serving && !u.serving:
		u.conn.serving++
	case !serving && u.serving:
		u.conn.serving--
	}
	u.set.uses++
	u.serving, u.conn.lastUsed = serving, u.set.uses
}

// MarkRequest tells the [HTTPServer] that serves r whether r has a valid credential. If not, the server may close the
// request's connection to make room for a new one. A request that is never marked is not interrupted.
func MarkRequest(r *http.Request, authenticated bool) {
	use, _ := r.Context().Value(requestUseKey{}).(*requestUse)
	switch {
	case use == nil || FromNode(r):
	case authenticated:
		use.set.mu.Lock()
		defer use.set.mu.Unlock()
		use.conn.authenticated = true
	default:
		use.setServing(false)
	}
}

// victimFor returns the connection to close to make room for next, or nil. It prefers connections that have never
// authenticated, then the host with the most connections, then the connection that has been unused for longest. The
// caller holds s.mu.
func (s *connSet) victimFor(next *openConn) (victim net.Conn) {
	if !s.evicts || next.class == ofMember {
		return nil
	}
	hostIsFull := s.byHost[next.hostClass] >= s.limits[next.class].perHost
	var worst *openConn
	for c, open := range s.conns {
		if open.serving > 0 || open.class != next.class || hostIsFull && open.host != next.host {
			continue
		}
		if worst == nil || s.compareVictims(open, worst) < 0 {
			victim, worst = c, open
		}
	}
	return victim
}

func (s *connSet) compareVictims(a, b *openConn) int {
	switch {
	case a.authenticated == b.authenticated:
		return cmp.Or(cmp.Compare(s.byHost[b.hostClass], s.byHost[a.hostClass]), cmp.Compare(a.lastUsed, b.lastUsed))
	case b.authenticated:
		return -1
	}
	return 1
}
