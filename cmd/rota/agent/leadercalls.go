package agent

import (
	"context"
	"errors"
	"net/http"
	"time"

	"github.com/rota-scheduler/rota/membership/leadercall"
	"github.com/rota-scheduler/rota/transport"
)

// electionPatience is how long a failed call waits for an election to produce a leader that serves it.
const electionPatience = time.Second

// leaderRequest describes a call to the leader.
type leaderRequest struct {
	// caller has the connections to use. The default is those of this server's own calls.
	caller *transport.Caller
	// path receives a POST with in as its body, or a GET if in is nil. The response is decoded into out, unless that is nil.
	path    string
	in, out any
	// local replaces the request if this node leads. It must use the context that it is given.
	local func(context.Context) error
}

// callLeader sends a request to the leader. If the leader changes meanwhile, it cancels the request and repeats it to the
// new leader, so the request must be safe to repeat and to deliver late.
func (c *cluster) callLeader(ctx context.Context, r leaderRequest) error {
	return c.leaders.Repeat(ctx, c.raft.Extend(electionPatience*c.pace), c.sender(r))
}

// callLeaderOnce is like callLeader, but neither repeats the request nor waits for an election. It is for callers that
// can do without the response, and for those that repeat the request themselves because they measure its round trip.
func (c *cluster) callLeaderOnce(ctx context.Context, r leaderRequest) error {
	return c.leaders.Once(ctx, c.sender(r))
}

func (c *cluster) sender(r leaderRequest) leadercall.Func {
	method := http.MethodPost
	if r.in == nil {
		method = http.MethodGet
	}
	if r.caller == nil {
		r.caller = c.caller
	}
	return func(ctx context.Context, id string) error {
		addr, ok := c.leaderAddr(id)
		switch {
		case !ok:
			return transport.ErrNoLeader
		case id == c.self.ID:
			return r.local(ctx)
		}
		return r.caller.Call(ctx, addr, method, r.path, r.in, r.out)
	}
}

// leaderAddr returns the address of the leader with the given ID. It returns false if the address is unknown, or if this
// node is that leader and does not serve its term yet.
func (c *cluster) leaderAddr(id string) (addr string, ok bool) {
	if id == c.self.ID {
		return transport.IdentifiedAddr(id, c.self.HTTPAddr), c.IsLeader()
	}
	leader, ok := c.describeLeader(id)
	return transport.IdentifiedAddr(leader.ID, leader.HTTP), ok
}

// formerLeaderTimeout is how long a former leader has to show that it still responds.
const formerLeaderTimeout = 500 * time.Millisecond

// responds reports whether a former leader may still respond to the requests that it has received. It returns false only
// if the node leaves a new request unanswered.
func (c *cluster) responds(ctx context.Context, node string) bool {
	m, known := c.member(node)
	if !known {
		return true
	}
	_, err, _ := c.probes.Do(node, func() (any, error) {
		ctx, cancel := context.WithTimeout(ctx, c.raft.Extend(formerLeaderTimeout*c.pace))
		defer cancel()
		return nil, c.call(ctx, m, http.MethodGet, pathStats, nil, nil)
	})
	return !errors.Is(err, context.DeadlineExceeded)
}
