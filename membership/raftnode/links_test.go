package raftnode

import (
	"sync/atomic"

	"github.com/hashicorp/raft"
)

// simLinks is an in-memory transport whose requests a test can delay, hold back or fail.
type simLinks struct {
	*raft.InmemTransport
	route atomic.Pointer[route]
}

// route carries one request to a server by calling deliver, and returns the request's result.
type route func(to raft.ServerID, deliver func() error) error

func (l *simLinks) use(r route) { l.route.Store(&r) }

func (l *simLinks) carry(to raft.ServerID, deliver func() error) error {
	if r := l.route.Load(); r != nil && *r != nil {
		return (*r)(to, deliver)
	}
	return deliver()
}

// AppendEntriesPipeline refuses, as the transport of NewTransport does.
func (l *simLinks) AppendEntriesPipeline(raft.ServerID, raft.ServerAddress) (raft.AppendPipeline, error) {
	return nil, raft.ErrPipelineReplicationNotSupported
}

func (l *simLinks) AppendEntries(id raft.ServerID, to raft.ServerAddress, args *raft.AppendEntriesRequest, resp *raft.AppendEntriesResponse) error {
	return l.carry(id, func() error { return l.InmemTransport.AppendEntries(id, to, args, resp) })
}

func (l *simLinks) RequestVote(id raft.ServerID, to raft.ServerAddress, args *raft.RequestVoteRequest, resp *raft.RequestVoteResponse) error {
	return l.carry(id, func() error { return l.InmemTransport.RequestVote(id, to, args, resp) })
}

func (l *simLinks) RequestPreVote(id raft.ServerID, to raft.ServerAddress, args *raft.RequestPreVoteRequest, resp *raft.RequestPreVoteResponse) error {
	return l.carry(id, func() error { return l.InmemTransport.RequestPreVote(id, to, args, resp) })
}
