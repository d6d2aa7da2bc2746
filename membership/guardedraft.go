package membership

import (
	"slices"
	"time"

	"github.com/hashicorp/raft"
)

// configLock is held from reading the Raft configuration until the resulting change has finished. Raft's prevIndex
// argument cannot detect concurrent changes instead, because GetConfiguration always reports the index 0.
//
// It is a channel, because a wait for a sync.Mutex would stop the virtual clock of the simulator.
type configLock chan struct{}

func newConfigLock() configLock { return make(configLock, 1) }

func (l configLock) lock()   { l <- struct{}{} }
func (l configLock) unlock() { <-l }

// guardedRaft wraps the Raft instance that autopilot uses. Autopilot decides from a state that may be some seconds old,
// so guardedRaft checks each of its changes against the current configuration.
type guardedRaft struct {
	boundedRaft
	config configLock
	// counted returns the servers that autopilot believed to be voters when it made its latest decision.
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

// DemoteVoter demotes a server, unless another voter has lost its vote since autopilot's decision. Too few voters would
// remain in that case, and a cluster with two voters permanently loses its quorum if one of them loses its disk.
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

// failedFuture is a raft.IndexFuture for a configuration change that has already failed with err.
type failedFuture struct{ err error }

func (f failedFuture) Error() error  { return f.err }
func (f failedFuture) Index() uint64 { return 0 }
