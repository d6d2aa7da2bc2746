package membership

import (
	"slices"
	"time"

	"github.com/hashicorp/raft"
)

// configLock is held from reading the Raft configuration until the change that depends on it has ended. Raft's own
// check of the previous index cannot be used, because GetConfiguration always reports the index 0.
//
// It is a channel, because a wait for a sync.Mutex would stop the virtual clock of the simulator.
type configLock chan struct{}

func newConfigLock() configLock { return make(configLock, 1) }

func (l configLock) lock()   { l <- struct{}{} }
func (l configLock) unlock() { <-l }

// guardedRaft is the Raft that autopilot changes. Autopilot decides from a state that may be some seconds old, so each
// of its changes is checked against the current configuration.
type guardedRaft struct {
	boundedRaft
	config configLock
	// counted returns the voters of the state from which autopilot made its latest decision.
	counted func() []raft.ServerID
}

// AddVoter promotes a server, unless it has been removed or has moved to another address.
func (g guardedRaft) AddVoter(id raft.ServerID, addr raft.ServerAddress, index uint64, timeout time.Duration) raft.IndexFuture {
	return g.change(func(servers []raft.Server) raft.IndexFuture {
		if !slices.ContainsFunc(servers, func(s raft.Server) bool { return s.ID == id && s.Address == addr }) {
			return failedFuture{errNotInConfiguration}
		}
		return g.boundedRaft.AddVoter(id, addr, index, timeout)
	})
}

// DemoteVoter demotes a server, unless another voter has lost its vote since autopilot counted it. The demotion would
// then leave too few voters, and a cluster with two voters loses its quorum for good if one of them loses its disk.
func (g guardedRaft) DemoteVoter(id raft.ServerID, index uint64, timeout time.Duration) raft.IndexFuture {
	return g.change(func(servers []raft.Server) raft.IndexFuture {
		for _, voter := range g.counted() {
			if voter != id && !slices.ContainsFunc(servers, func(s raft.Server) bool { return s.ID == voter && s.Suffrage == raft.Voter }) {
				return failedFuture{errVotersChanged}
			}
		}
		return g.boundedRaft.DemoteVoter(id, index, timeout)
	})
}

// change calls request with the current servers, and excludes other changes until it returns.
func (g guardedRaft) change(request func([]raft.Server) raft.IndexFuture) raft.IndexFuture {
	g.config.lock()
	defer g.config.unlock()
	config := g.GetConfiguration()
	if err := config.Error(); err != nil {
		return failedFuture{err}
	}
	return request(config.Configuration().Servers)
}

// failedFuture is a change that was refused.
type failedFuture struct{ err error }

func (f failedFuture) Error() error  { return f.err }
func (f failedFuture) Index() uint64 { return 0 }
