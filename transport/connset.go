package transport

import (
	"net"
	"sync"
)

// connLimit is the maximum number of connections, in total and for each remote host.
type connLimit struct{ all, perHost int }

// memberLimit returns the connection limit for the cluster's own hosts, given the limit for other clients. With the
// default limit of the HTTP port, each host gets 768 connections. A node opens at most 721: 64 for calls, 128 for
// workers, 256 and 272 for its two forwarders, and one peer watch. Every program on a member's machine counts as that
// member, so the limit for one host must stay well below the total.
func memberLimit(limit int) connLimit {
	return connLimit{all: 2 * limit, perHost: max(1, limit*3/4)}
}

// workerLimit returns the limit for workers that are still connecting, given the limit for other clients. After an
// outage, all workers connect at once. If they shared the limit of other clients, they would evict each other during
// the handshake or the registration, and few would finish.
func workerLimit(limit int) connLimit { return connLimit{all: 4 * limit, perHost: 2 * limit} }

// connClass selects the limit that a connection counts against.
type connClass int

const (
	ofStranger connClass = iota
	ofMember
	// ofWorker is the class of a connection that has requested the worker protocol, but whose worker is not admitted yet.
	ofWorker
	connClasses
)

// hostClass identifies the connections of one host that share a limit.
type hostClass struct {
	host  string
	class connClass
}

// connSet limits the number of connections, in total and for each remote host, and closes them at shutdown.
type connSet struct {
	limits [connClasses]connLimit
	// member reports whether a host belongs to the cluster. Members have a separate limit, so that other clients cannot
	// lock them out.
	member func(host string) bool

	// evicts is set if an existing connection may be closed to make room for a new one. See victimFor.
	evicts bool

	mu     sync.Mutex
	uses   uint64 // a counter that increases with each use of any connection; see connUse.lastUsed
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

// newConnSet returns an empty set with one limit for cluster members and one for all other hosts. member may be nil.
func newConnSet(strangers, members connLimit, member func(string) bool) *connSet {
	if member == nil {
		member = func(string) bool { return false }
	}
	return &connSet{
		limits: [...]connLimit{strangers, members, workerLimit(strangers.all)},
		member: member, conns: make(map[net.Conn]*openConn), byHost: make(map[hostClass]int),
	}
}

// add adds a connection to the set. It returns false if there is no room.
func (s *connSet) add(c net.Conn) bool {
	open := &openConn{hostClass: hostClass{host: remoteHost(c)}}
	if s.member(open.host) {
		open.class = ofMember
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.addLocked(c, open)
}

// moveToWorkers counts a connection against the limit for connecting workers, and closes it if there is no room.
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

// secured records that a connection uses TLS.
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

// closePlain closes the connections that do not use TLS.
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

// countedConn is a connection that removes itself from its connSet when it is closed.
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
