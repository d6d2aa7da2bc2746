package raftnode

import (
	"time"

	"github.com/hashicorp/raft"
)

// maxOverlap bounds the heartbeats in flight to a server that is responding. Each needs a connection.
const maxOverlap = 6

// overlapHeartbeat handles a heartbeat from the Raft library while the current timings are longer than Config.Timings.
//
// The library has two properties that do not suit slow links. Its leader lease cannot be changed while it runs. And it
// waits for the response to a heartbeat before it sends the next, so a follower's contacts are a round trip plus a
// pause apart, and further if TCP has to resend a segment.
//
// The heartbeat is therefore sent in the background, and success is reported to the library at once, provided that the
// server has really responded within slack, the time by which the current lease exceeds the library's. A leader without
// a quorum thus steps down when the current lease expires. Followers get heartbeats as often as on a LAN, whatever
// timings they use.
//
// This is safe because the library uses the result of a heartbeat only for its lease and its quorum check, never to
// commit an entry. Node.VerifyLeader does not rely on either.
func (t *observedTransport) overlapHeartbeat(id raft.ServerID, target raft.ServerAddress, args *raft.AppendEntriesRequest, resp *raft.AppendEntriesResponse, slack time.Duration) error {
	var result <-chan heartbeatResult
	recent, send := t.contacts.planHeartbeat(id, args.Term, slack, t.spacing)
	if send {
		result = t.sendInBackground(id, target, *args)
	}
	for !recent {
		changed := t.contacts.nextChange()
		if t.contacts.respondedWithin(id, args.Term, slack) {
			break
		}
		select {
		case r := <-result:
			*resp = r.resp
			return r.err
		case <-changed:
		}
	}
	*resp = raft.AppendEntriesResponse{Term: args.Term, Success: true}
	return nil
}

type heartbeatResult struct {
	resp raft.AppendEntriesResponse
	err  error
}

// sendInBackground sends a heartbeat in a new goroutine, after planHeartbeat has allowed it. The result may be ignored.
func (t *observedTransport) sendInBackground(id raft.ServerID, target raft.ServerAddress, args raft.AppendEntriesRequest) <-chan heartbeatResult {
	result := make(chan heartbeatResult, 1)
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.stopped {
		result <- heartbeatResult{err: raft.ErrTransportShutdown}
		return result
	}
	t.background.Go(func() {
		var r heartbeatResult
		r.err = t.send(id, target, &args, &r.resp)
		t.contacts.heartbeatEnded(id, args.Term)
		result <- r
	})
	return result
}

// stop waits for the background heartbeats. Close the transport first, or stop blocks until they time out.
func (t *observedTransport) stop() {
	t.mu.Lock()
	t.stopped = true
	t.mu.Unlock()
	t.background.Wait()
}

// planHeartbeat reports whether a server's last response is more recent than slack, and whether to send it a heartbeat
// now. Without a recent response, send is always true, because the caller then waits for the response.
func (c *contacts) planHeartbeat(id raft.ServerID, term uint64, slack, spacing time.Duration) (recent, send bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	p := c.inTerm(id, term)
	if p == nil {
		return false, true
	}
	limit := maxOverlap
	if !p.accepted { // until a follower has stored the new term, each request causes a disk write
		limit = 1
	}
	recent = time.Since(p.heard) < slack
	if send = !recent || p.inFlight < limit && time.Since(p.sent) >= spacing; send {
		p.inFlight++
		p.sent = time.Now()
	}
	return recent, send
}

func (c *contacts) heartbeatEnded(id raft.ServerID, term uint64) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if p := c.peers[id]; p != nil && p.term == term && p.inFlight > 0 {
		p.inFlight--
	}
}

func (c *contacts) respondedWithin(id raft.ServerID, term uint64, slack time.Duration) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	p := c.peers[id]
	return p != nil && p.term == term && time.Since(p.heard) < slack
}
