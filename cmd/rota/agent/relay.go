package agent

import (
	"context"
	"net/http"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/fsm/nodestate"
	"github.com/rota-scheduler/rota/membership/worker/relay"
	"github.com/rota-scheduler/rota/scheduling/executor/trigger"
	"github.com/rota-scheduler/rota/transport"
)

// Paths on which relays call the leader.
const (
	pathWorkerRegister   = "/v1/internal/worker/register"
	pathWorkerHeartbeats = "/v1/internal/worker/heartbeats"
	pathWorkerLeave      = "/v1/internal/worker/leave"
)

// serveWorkers adds the leader's handlers for the calls of relays.
func (s *nodeService) serveWorkers(mux *http.ServeMux) {
	post(mux, pathWorkerRegister, func(ctx context.Context, r relay.Registration) (any, error) { return s.asLeader.Register(ctx, r) })
	post(mux, pathWorkerHeartbeats, func(_ context.Context, batch []relay.Heartbeat) (any, error) { return s.asLeader.Heartbeats(batch) })
	post(mux, pathWorkerLeave, func(ctx context.Context, r drainRequest) (any, error) {
		return done, s.asLeader.Leave(ctx, r.Node, r.Incarnation)
	})
}

// openRelay makes the relay of this server.
func (a *Agent) openRelay() {
	caller := func() *transport.Caller {
		return transport.NewCaller(transport.CallerConfig{Link: a.security.Link(), Dial: a.seams.Dial, Cluster: a.identity.ClusterID})
	}
	a.relayCalls = &relayCalls{nodeService: a.nodes, heartbeats: caller(), requests: caller()}
	a.relay = relay.New(relay.Config{
		Self: a.self, Store: a.store, Leader: a.relayCalls, Ready: a.Replayed, Now: a.clock.Uncorrected().Now, Mono: a.clock.Mono, Interval: a.timing.Heartbeat, Logger: a.logger,
		CopyOutput: a.copies.FromWorker, Refused: a.tokenRefusals().Worker, Others: a.others, Call: a.call,
		Source: nodestate.Source{OpenSecret: a.security.OpenSecret, Watches: func(n *model.Node, w *model.Watch) bool {
			return n.Accepts(w.Namespace) && trigger.Watches(n, &w.Rules)
		}},
	})
}

// relayCalls implements relay.Leader. Its connections are separate from those of the server's own calls, and from each
// other, so that a burst of reports cannot delay any heartbeat.
type relayCalls struct {
	*nodeService
	heartbeats, requests *transport.Caller
}

func (c *relayCalls) close() {
	c.heartbeats.Close()
	c.requests.Close()
}

func (c *relayCalls) Register(ctx context.Context, r relay.Registration) (result relay.Registered, err error) {
	err = c.callLeader(ctx, leaderRequest{caller: c.requests, path: pathWorkerRegister, in: r, out: &result, local: func(ctx context.Context) (err error) {
		result, err = c.asLeader.Register(ctx, r)
		return err
	}})
	return result, err
}

// Heartbeats makes a single call. The relay repeats a failed batch itself, with new holding times (rule W5).
func (c *relayCalls) Heartbeats(ctx context.Context, batch []relay.Heartbeat) (grants relay.Grants, err error) {
	err = c.callLeaderOnce(ctx, leaderRequest{caller: c.heartbeats, path: pathWorkerHeartbeats, in: batch, out: &grants, local: func(context.Context) (err error) {
		grants, err = c.asLeader.Heartbeats(batch)
		return err
	}})
	return grants, err
}

func (c *relayCalls) Report(ctx context.Context, batch fsm.ReportAttempts) error {
	return c.callLeader(ctx, leaderRequest{caller: c.requests, path: pathReports, in: batch, local: func(ctx context.Context) error {
		return c.asLeader.Report(ctx, batch)
	}})
}

func (c *relayCalls) NoteTrigger(ctx context.Context, note model.NoteTrigger) error {
	return c.callLeader(ctx, leaderRequest{caller: c.requests, path: pathTrigger, in: note, local: func(ctx context.Context) error {
		return c.asLeader.NoteTrigger(ctx, note)
	}})
}

func (c *relayCalls) Drain(ctx context.Context, node string, incarnation uint64) error {
	r := drainRequest{Node: node, Incarnation: incarnation}
	return c.callLeader(ctx, leaderRequest{caller: c.requests, path: pathDrain, in: r, local: func(ctx context.Context) error {
		return c.asLeader.Drain(ctx, r.Node, r.Incarnation)
	}})
}

func (c *relayCalls) Leave(ctx context.Context, node string, incarnation uint64) error {
	r := drainRequest{Node: node, Incarnation: incarnation}
	return c.callLeader(ctx, leaderRequest{caller: c.requests, path: pathWorkerLeave, in: r, local: func(ctx context.Context) error {
		return c.asLeader.Leave(ctx, r.Node, r.Incarnation)
	}})
}
