package transport

import (
	"net"
	"sync"
)

// connLimit bounds connections.
type connLimit struct{ all, perHost int }

// memberLimit is that of the cluster's own hosts where others may make limit connections. At the HTTP
// port's default it leaves one host 768, and a node makes at most 705: 64 calls, 128 for workers, 256 through each of its
// two forwarders, and the watch of its peer. All programs of a machine count as its node, so no host
// may come near to taking all.
func memberLimit(limit int) connLimit {
	return connLimit{all: 2 * limit, perHost: max(1, limit*3/4)}
}

// workerLimit is that of the workers that are connecting, where others may make limit connections. After an outage, all
// workers connect at once. If they had to share the limit of other clients, each would evict one whose handshake or
// registration was under way, and hardly any would finish.
func workerLimit(limit int) connLimit { return connLimit{all: 4 * limit, perHost: 2 * limit} }

// connClass says against which limit a connection counts.
type connClass int

const (
	ofStranger connClass = iota
	ofMember
	// ofWorker is the class of a connection that has asked for the worker protocol, until the worker is admitted.
	ofWorker
	connClasses
)

// hostClass identifies the connections of one host that share a limit.
type hostClass struct {
	host  string
	class connClass
}

// connSet bounds connections, in all and by remote host, and closes what is
// left of them at the end.
type connSet struct {
	limits [connClasses]connLimit
	// member reports whether a host is one of the cluster's: its connections have limits of their
	// own, so that callers from elsewhere cannot keep them out.
	member func(host string) bool

	// evicts is set if a new connection may replace an expendable one; see victimFor.
	evicts bool

	mu     sync.Mutex
	uses   uint64 // the latest lastUsed
	conns  map[net.Conn]*openConn
	byHost map[hostClass]int
	counts [connClasses]int
	closed bool
}

type openConn struct {
	hostClass
	secure bool
	connUse
}

// newConnSet returns an empty set; member may be nil.
func newConnSet(strangers, members connLimit, member func(string) bool) *connSet {
	if member == nil {
		member = func(string) bool { return false }
	}
	return &connSet{
		limits: [...]connLimit{strangers, members, workerLimit(strangers.all)},
		member: member, conns: make(map[net.Conn]*openConn), byHost: make(map[hostClass]int),
	}
}

// add reports whether there is room for the connection.
func (s *connSet) add(c net.Conn) bool {
	open := &openConn{hostClass: hostClass{host: remoteHost(c)}}
	if s.member(open.host) {
		open.class = ofMember
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.addLocked(c, open)
}

// moveToWorkers makes a connection count as that of a worker. It closes the connection if there is no room.
func (s *connSet) moveToWorkers(c net.Conn) {
	c = acceptedConn(c)
	s.mu.Lock()
	defer s.mu.Unlock()
	open := s.conns[c]
	if open == nil {
		return
	}
	s.removeLocked(c)
	open.class = ofWorker
	if !s.addLocked(c, open) {
		c.Close()
	}
}

func (s *connSet) addLocked(c net.Conn, open *openConn) bool {
	limit := s.limits[open.class]
	if s.closed {
		return false
	}
	if s.counts[open.class] >= limit.all || s.byHost[open.hostClass] >= limit.perHost {
		victim := s.victimFor(open)
		if victim == nil {
			return false
		}
		s.removeLocked(victim)
		victim.Close() // closing a TCP connection does not block
	}
	s.uses++
	open.lastUsed = s.uses
	s.conns[c] = open
	s.counts[open.class]++
	s.byHost[open.hostClass]++
	return true
}

// secured notes that a connection speaks TLS.
func (s *connSet) secured(c net.Conn) {
	if counted, ok := c.(*countedConn); ok {
		c = counted.Conn
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if open := s.conns[c]; open != nil {
		open.secure = true
	}
}

func (s *connSet) remove(c net.Conn) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.removeLocked(c)
}

func (s *connSet) removeLocked(c net.Conn) {
	open, ok := s.conns[c]
	if !ok {
		return
	}
	delete(s.conns, c)
	s.counts[open.class]--
	s.byHost[open.hostClass]--
	if s.byHost[open.hostClass] == 0 {
		delete(s.byHost, open.hostClass)
	}
}

func (s *connSet) len() int {
	s.mu.Lock()
	defer s.mu.Unlock()
	return len(s.conns)
}

// closeAll closes every connection and refuses further ones.
func (s *connSet) closeAll() {
	s.mu.Lock()
	s.closed = true
	s.mu.Unlock()
	s.closeThose(func(*openConn) bool { return true })
}

// closePlain closes the connections that do not speak TLS.
func (s *connSet) closePlain() {
	s.closeThose(func(open *openConn) bool { return !open.secure })
}

func (s *connSet) closeThose(which func(*openConn) bool) {
	s.mu.Lock()
	var conns []net.Conn
	for c, open := range s.conns {
		if which(open) {
			conns = append(conns, c)
		}
	}
	s.mu.Unlock()
	for _, c := range conns {
		c.Close()
	}
}

func remoteHost(c net.Conn) string {
	host, _, err := net.SplitHostPort(c.RemoteAddr().String())
	if err != nil {
		return c.RemoteAddr().String()
	}
	return host
}

// countedConn leaves its set when it is closed.
type countedConn struct {
	net.Conn
	set  *connSet
	once sync.Once
}

func (c *countedConn) Close() error {
	err := c.Conn.Close()
	c.once.Do(func() { c.set.remove(c.Conn) })
	return err
}
