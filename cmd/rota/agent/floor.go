package agent

import (
	"context"
	"errors"
	"fmt"
	"log/slog"

	autopilot "github.com/hashicorp/raft-autopilot"
	"golang.org/x/sync/errgroup"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/membership"
	"github.com/rota-scheduler/rota/transport/tick"
)

// blockage is the response to a heartbeat from a leader that is below the floor.
type blockage struct {
	// Index is the leader's log index. A server that has applied it can serve reads, although it has no lease.
	Index uint64 `json:"index"`
	// Reason says why the format has not been raised, and what to do.
	Reason string `json:"reason"`
}

// errBlocked makes a server repeat its heartbeat soon, because the format is usually raised within milliseconds.
var errBlocked = errors.New("the leader has not raised the log format yet")

// raiseToFloor leads the cluster until its log format has reached model.MinFormat, or until ctx ends. It grants no
// leases and schedules nothing. The reconciler runs meanwhile, so that an operator can remove a dead server, which
// would otherwise block the raise forever.
func (a *Agent) raiseToFloor(ctx context.Context, log *slog.Logger) {
	g, ctx := errgroup.WithContext(ctx)
	g.Go(func() error { return a.reconciler.Run(ctx) })
	g.Go(func() error { return a.yieldToOlderServers(ctx, log) })
	g.Go(func() error {
		a.formats.RaiseToFloor(ctx)
		return context.Canceled // stops the reconciler
	})
	if err := g.Wait(); !errors.Is(err, context.Canceled) {
		log.Error("cannot raise the log format because of an internal error; trying again", "error", err)
	}
}

// yieldToOlderServers hands the leadership to a server that can still schedule, whenever there is one. Otherwise a single
// server that was upgraded too early could stop the whole cluster by winning an election.
func (a *Agent) yieldToOlderServers(ctx context.Context, log *slog.Logger) error {
	for tick.Sleep(ctx, a.timing.Heartbeat) {
		if voter, ok := a.formats.OlderLeader(); ok {
			err := a.raft.TransferLeadershipTo(ctx, voter)
			log.Debug("tried to hand the leadership to a server of an older version", "peer", voter.ID, "error", err)
		}
	}
	return nil
}

// isBlocked reports whether the leader is below the floor, and this server has applied everything that the leader has.
func (c *cluster) isBlocked() bool {
	b := c.blockage.Load()
	return b != nil && c.store.Index() >= b.Index && c.store.Settings().BelowFloor()
}

// mayFollow reports whether this server may send requests to a leader that announces the given log format. An older
// leader would go on scheduling below the floor, and would write this server's reports for nodes that cannot read them.
func (c *cluster) mayFollow(format int) bool {
	return format > model.MinFormat || !c.store.Settings().BelowFloor()
}

// statsForLeader reports how far this server's log is, unless it cannot follow the leader. The leader gives a vote only to
// servers that report, so an older cluster does not come to depend on a server that it cannot even list.
func (c *cluster) statsForLeader() (autopilot.ServerStats, error) {
	id, _ := c.raft.Leader()
	if leader, _ := c.gossip.Member(id); !c.mayFollow(leader.FormatVersion) {
		return autopilot.ServerStats{}, errBlocked
	}
	return membership.LocalStats(c.raft.Raft())
}

// floorProblem returns the reason why this server stays below the floor, or "" if it knows of none.
func (c *cluster) floorProblem() string {
	if !c.store.Settings().BelowFloor() {
		return ""
	}
	id, _ := c.raft.Leader()
	leader, known := c.gossip.Member(id)
	if id == c.self.ID || known && c.mayFollow(leader.FormatVersion) {
		if b := c.blockage.Load(); b != nil {
			return b.Reason
		}
		return ""
	}
	err := c.formats.CheckMembers()
	if err == nil && known && c.store.Index() > 0 {
		err = fmt.Errorf("the leader %s runs version %s and writes log format %d, but this server runs version %s and needs log format %d",
			leader.Name, leader.Version, c.store.Settings().Format, c.self.Version, model.MinFormat)
	}
	if err == nil {
		return ""
	}
	return err.Error() + `. Stop all servers, run "rota upgrade release" on those that hold the format, and start each with this version`
}

// healthByGossip returns the servers that are not alive according to gossip, for a cluster in which nobody has a lease.
func (c *cluster) healthByGossip() map[string]model.Health {
	found := map[string]model.Health{}
	for n := range c.store.Read().Servers() {
		if m, _ := c.gossip.Member(n.ID); m.Status != membership.StatusAlive {
			found[n.ID] = model.HealthSuspect
		}
	}
	return found
}

// oldServersCheck returns the check for servers whose version is too old. The leader reports those that it does not add
// to the cluster, because they cannot report that themselves. Every server logs what keeps it below the floor.
func (a *Agent) oldServersCheck() errorCheck {
	previous, logged := "", ""
	check := func() (err error) {
		problem := a.floorProblem()
		if a.IsLeader() && !a.store.Settings().BelowFloor() {
			if err = a.formats.CheckMembers(); err != nil {
				problem = err.Error() + ". Stop rota on each such server, and start this version there"
			}
		}
		// Every server is below the floor for a moment when it starts, so a problem is logged only when it is seen again.
		if problem != "" && problem == previous && problem != logged {
			logged = problem
			a.logger.Error("the upgrade of the cluster is incomplete", "error", problem)
		}
		previous = problem
		return err
	}
	return errorCheck{model.ProblemUpgrade, "old servers", memoryCheckEvery, check,
		"a server is too old to join the cluster", "install the version of the other servers on it, and restart its agent"}
}
