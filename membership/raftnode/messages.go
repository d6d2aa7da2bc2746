package raftnode

import (
	"io"
	"sync/atomic"

	"github.com/hashicorp/raft"
)

// Messages counts the Raft requests that this node has sent, by purpose. Failed requests are included; responses are not.
type Messages struct {
	Appends    uint64 // requests with log entries
	Commits    uint64 // requests with only the commit index
	Heartbeats uint64
	Votes      uint64 // requests for votes and pre-votes
	Snapshots  uint64
}

// sentMessages counts the sent Raft requests atomically. Its method read returns the counts as a [Messages] value.
type sentMessages struct {
	appends, commits, heartbeats, votes, snapshots atomic.Uint64
}

// add counts an AppendEntries request as an append, a heartbeat or a commit.
func (m *sentMessages) add(r *raft.AppendEntriesRequest) {
	switch {
	case len(r.Entries) > 0:
		m.appends.Add(1)
	case isHeartbeat(r):
		m.heartbeats.Add(1)
	default:
		m.commits.Add(1)
	}
}

func (m *sentMessages) read() Messages {
	return Messages{
		Appends: m.appends.Load(), Commits: m.commits.Load(), Heartbeats: m.heartbeats.Load(),
		Votes: m.votes.Load(), Snapshots: m.snapshots.Load(),
	}
}

// countedTransport counts the requests that are sent through a network transport.
type countedTransport struct {
	*raft.NetworkTransport
	sent *sentMessages
}

// counted wraps a network transport in a countedTransport. It returns any other transport unchanged.
func counted(t raft.Transport, sent *sentMessages) raft.Transport {
	if network, ok := t.(*raft.NetworkTransport); ok {
		return &countedTransport{network, sent}
	}
	return t
}

// AppendEntries implements raft.Transport.
func (t *countedTransport) AppendEntries(id raft.ServerID, target raft.ServerAddress, args *raft.AppendEntriesRequest, resp *raft.AppendEntriesResponse) error {
	t.sent.add(args)
	return t.NetworkTransport.AppendEntries(id, target, args, resp)
}

// RequestVote implements raft.Transport.
func (t *countedTransport) RequestVote(id raft.ServerID, target raft.ServerAddress, args *raft.RequestVoteRequest, resp *raft.RequestVoteResponse) error {
	t.sent.votes.Add(1)
	return t.NetworkTransport.RequestVote(id, target, args, resp)
}

// RequestPreVote implements raft.WithPreVote.
func (t *countedTransport) RequestPreVote(id raft.ServerID, target raft.ServerAddress, args *raft.RequestPreVoteRequest, resp *raft.RequestPreVoteResponse) error {
	t.sent.votes.Add(1)
	return t.NetworkTransport.RequestPreVote(id, target, args, resp)
}

// InstallSnapshot implements raft.Transport.
func (t *countedTransport) InstallSnapshot(id raft.ServerID, target raft.ServerAddress, args *raft.InstallSnapshotRequest, resp *raft.InstallSnapshotResponse, data io.Reader) error {
	t.sent.snapshots.Add(1)
	return t.NetworkTransport.InstallSnapshot(id, target, args, resp, data)
}
