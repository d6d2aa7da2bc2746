package relay

import (
	"slices"
	"sync"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/membership/worker/wire"
)

// serverList caches the addresses of the servers for all sessions. It is safe for concurrent use.
type serverList struct {
	mu sync.Mutex
	// latest is replaced only when the addresses change, so that sessions can compare pointers.
	latest *wire.Servers
	// read is the monotonic time at which the state was last read.
	read int64
}

// servers returns the addresses of the servers that have not left, as they were at most maxAge ago.
func (r *Relay) servers(maxAge time.Duration) *wire.Servers {
	list := &r.serverList
	list.mu.Lock()
	defer list.mu.Unlock()
	now := r.cfg.Mono()
	if list.latest != nil && time.Duration(now-list.read) < maxAge {
		return list.latest
	}
	v := r.cfg.Store.Read()
	current := &wire.Servers{Index: v.Index()}
	for server := range v.Servers() {
		if server.Status != model.NodeLeft {
			current.Addresses = append(current.Addresses, server.HTTPAddr)
		}
	}
	if list.latest == nil || !slices.Equal(list.latest.Addresses, current.Addresses) {
		list.latest = current
	}
	list.read = now
	return list.latest
}

// sendServers sends the addresses of the servers if they have changed. Only the session's own goroutine calls it.
func (s *session) sendServers() {
	if latest := s.relay.servers(s.relay.cfg.Interval); latest != s.servers {
		s.servers = latest
		s.conn.Send(wire.KindServers, latest)
	}
}
