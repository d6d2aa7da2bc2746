package raftnode

import (
	"errors"

	"github.com/hashicorp/raft"
)

// observedTransport is the transport that the library uses. It records the responses of other servers in contacts.
type observedTransport struct {
	raft.Transport
	contacts *contacts
}

// AppendEntries is part of raft.Transport.
func (t *observedTransport) AppendEntries(id raft.ServerID, target raft.ServerAddress, args *raft.AppendEntriesRequest, resp *raft.AppendEntriesResponse) error {
	checks := t.contacts.checksBegun()
	err := t.Transport.AppendEntries(id, target, args, resp)
	// A server that rejects the entries because its log differs has still accepted the leader.
	if err == nil && resp.Term == args.Term {
		t.contacts.accepted(id, args.Term, checks)
	}
	return err
}

// RequestPreVote is part of raft.WithPreVote.
func (t *observedTransport) RequestPreVote(id raft.ServerID, target raft.ServerAddress, args *raft.RequestPreVoteRequest, resp *raft.RequestPreVoteResponse) error {
	inner, ok := t.Transport.(raft.WithPreVote)
	if !ok {
		return errors.ErrUnsupported // not reached: raftConfig disables pre-votes for such a transport
	}
	return inner.RequestPreVote(id, target, args, resp)
}

// Close is part of raft.WithClose.
func (t *observedTransport) Close() error {
	if inner, ok := t.Transport.(raft.WithClose); ok {
		return inner.Close()
	}
	return nil
}
