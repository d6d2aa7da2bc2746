package membership

import (
	"context"
	"fmt"
	"time"

	"github.com/hashicorp/raft"
	autopilot "github.com/hashicorp/raft-autopilot"
)

// abandonAfter is how long a stopping reconciler waits for a pending Raft configuration change before it gives up.
const abandonAfter = 2 * time.Second

// boundedRaft wraps Raft so that configuration changes stop blocking soon after the channel stopping is closed. Raft
// does not respond while its disk hangs, but the agent must still be able to stop.
type boundedRaft struct {
	autopilot.Raft
	stopping <-chan struct{}
}

func (b boundedRaft) AddVoter(id raft.ServerID, addr raft.ServerAddress, index uint64, timeout time.Duration) raft.IndexFuture {
	return b.await(func() raft.IndexFuture { return b.Raft.AddVoter(id, addr, index, timeout) })
}

func (b boundedRaft) AddNonvoter(id raft.ServerID, addr raft.ServerAddress, index uint64, timeout time.Duration) raft.IndexFuture {
	return b.await(func() raft.IndexFuture { return b.Raft.AddNonvoter(id, addr, index, timeout) })
}

func (b boundedRaft) DemoteVoter(id raft.ServerID, index uint64, timeout time.Duration) raft.IndexFuture {
	return b.await(func() raft.IndexFuture { return b.Raft.DemoteVoter(id, index, timeout) })
}

func (b boundedRaft) RemoveServer(id raft.ServerID, index uint64, timeout time.Duration) raft.IndexFuture {
	return b.await(func() raft.IndexFuture { return b.Raft.RemoveServer(id, index, timeout) })
}

// await requests a configuration change, waits for it, and returns the finished future. If await gives up because of a
// stop, the change may still be committed, and its goroutine ends when Raft responds.
func (b boundedRaft) await(request func() raft.IndexFuture) raft.IndexFuture {
	select {
	case <-b.stopping: // autopilot may begin another round before it notices the stop
		return failedFuture{context.Canceled}
	default:
	}
	done := make(chan raft.IndexFuture, 1)
	go func() {
		future := request()
		if err := future.Error(); err != nil {
			future = failedFuture{err}
		}
		done <- future
	}()
	select {
	case future := <-done:
		return future
	case <-b.stopping:
	}
	select {
	case future := <-done:
		return future
	case <-time.After(abandonAfter):
		return failedFuture{fmt.Errorf("raft has not responded within %s after the reconciler was stopped", abandonAfter)}
	}
}
