package raftnode

import (
	"io"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/hashicorp/raft"
)

// Every connection in the pool of each survivor has died, as it does when the other survivor restarts.
func TestDeadConnectionsDoNotDelayAnElection(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		nodes := simCluster(t, 3)
		defer simShutdown(t, nodes)
		old := simLeader(t, nodes)
		old.links.use(func(raft.ServerID, func() error) error { return errCut })
		var survivors []*simNode
		for _, n := range nodes {
			if n == old {
				continue
			}
			var used atomic.Int32
			n.links.use(func(to raft.ServerID, deliver func() error) error {
				if to == old.id {
					return errCut
				}
				if used.Add(1) <= transportPool {
					return io.EOF
				}
				return deliver()
			})
			survivors = append(survivors, n)
		}
		began, timings := time.Now(), old.Timings()
		simLeader(t, survivors)
		if took, limit := time.Since(began), 3*timings.Heartbeat+4*timings.Election; took > limit {
			t.Errorf("the election took %s of virtual time, want at most %s", took, limit)
		}
	})
}
