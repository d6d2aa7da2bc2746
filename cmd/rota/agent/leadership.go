package agent

import (
	"context"
	"errors"
	"log/slog"
	"strings"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/rota-scheduler/rota/cmd/rota/agent/restore"
	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/membership/raftnode"
	"github.com/rota-scheduler/rota/membership/raftnode/rafttuner"
	"github.com/rota-scheduler/rota/scheduling/leader"
	"github.com/rota-scheduler/rota/scheduling/leader/autoscale"
	"github.com/rota-scheduler/rota/scheduling/leader/provider"
	"github.com/rota-scheduler/rota/scheduling/report"
)

// lead runs one term after another. A term has stopped entirely before the next
// one begins, so that it can neither feed nor tear down a newer one.
func (a *Agent) lead(ctx context.Context) error {
	for {
		select {
		case <-ctx.Done():
			return nil
		case term, open := <-a.raft.Terms():
			if !open {
				return nil
			}
			a.leadTerm(ctx, term)
		}
	}
}

// leadTerm is barrier, establish, and the loops.
func (a *Agent) leadTerm(ctx context.Context, term raftnode.Term) {
	tctx, cancel := context.WithCancel(term.Ctx)
	defer cancel()
	defer context.AfterFunc(ctx, cancel)()
	log := a.logger.With("epoch", term.Epoch)
	for tctx.Err() == nil {
		a.serve(tctx, term.Epoch, log)
		select { // still leading: no other node will, so try again
		case <-tctx.Done():
		case <-time.After(termRetry):
		}
	}
	log.Info("this node is no longer leading the cluster")
}

// termRetry is the pause before a term that broke off, while raft goes on
// leading, is retried.
const termRetry = 200 * time.Millisecond

// serve prepares a term and runs it. It returns when the leadership has ended, or when the term cannot continue.
func (a *Agent) serve(ctx context.Context, epoch uint64, log *slog.Logger) {
	replaced := a.store.Replaced()
	_, err := a.raft.Barrier(ctx)
	if err == nil {
		err = a.bootstrapper.resumeTime(ctx)
	}
	if ctx.Err() != nil {
		return
	}
	if err != nil {
		log.Warn("this node was elected, but cannot start working as the leader yet; trying again", "error", err)
		return
	}
	a.clock.Lead() // before this clock's time enters the log or the response to a heartbeat
	defer a.clock.Follow()
	isNew, outage := a.store.Index() == 0, a.outageSoFar() // before this term appends to the log
	a.noteFounding()
	defer a.leading.Store(0)
	if a.store.Settings().BelowFloor() {
		a.leading.Store(epoch)
		a.raiseToFloor(ctx, log)
	}
	if ctx.Err() != nil || a.store.Settings().BelowFloor() {
		return
	}
	a.noteOutage(ctx, outage, log)
	a.runTerm(ctx, epoch, isNew, replaced, log)
}

// runTerm accepts writes and runs the leader's loops, until ctx ends, a loop fails, or a restore closes replaced. isNew is
// true for the first leader of a cluster.
func (a *Agent) runTerm(ctx context.Context, epoch uint64, isNew bool, replaced <-chan struct{}, log *slog.Logger) {
	// The barrier itself is no command: what the nodes must have applied is the
	// last command before it. Raft's own index also counts entries that no store
	// sees: by that, an idle cluster would grant no lease.
	barrier := a.store.Index()
	log.Info("this node is now leading the cluster", "barrier", barrier)
	a.leading.Store(epoch)
	g, gctx := errgroup.WithContext(ctx)
	g.Go(func() error { return a.reconciler.Run(gctx) })
	g.Go(func() error { return a.handover.Run(gctx) })
	g.Go(func() error { return a.formats.Raise(gctx) })
	g.Go(func() error { return a.bootstrapper.nameCluster(gctx) })
	g.Go(func() error { return a.security.Tend(gctx) })
	g.Go(func() error { return a.comparer.Run(gctx) })
	g.Go(func() error { return a.nodes.executors.Run(gctx) })
	g.Go(func() error { a.tuneRaft(gctx, isNew, log); return nil })
	g.Go(func() error { a.noteLeader(gctx); return nil })
	g.Go(func() error { return restore.Watch(gctx, replaced) })
	g.Go(func() error { a.backups.DropStaged(gctx); return nil })
	g.Go(func() error { a.web.metrics.Count(gctx, barrier); return nil })
	leader := leader.NewLeader(leader.Config{
		Store: a.store, Proposer: a.proposer, ProposeBefore: a.proposer.ProposeBefore, Clock: a.clock, Leases: a.leases, Timing: a.timing,
		Self: a.self.ID, StepDown: a.raft.TransferLeadership, Verify: a.raft.VerifyLeader,
		RefusedConnection: a.peers.RefusedConnection,
		Gossip:            a.gossipOf, Regions: a.regions, Voters: a.Voters, Provider: nodeProvider, Logger: log,
		Fence: a.fencer(), Heard: func(ctx context.Context, node string) string { return strings.Join(a.heardBy(ctx, node), ", ") },
		Load: a.loads.Of, Errors: a.nodeErrors,
		WithPastTime: func(v *fsm.View, job model.JobKey, t model.Time) *fsm.View {
			return (&report.State{View: v, Now: a.clock.Now(), Archive: a.history.Archive}).WithPastTime(job, t)
		},
		ArchivedRuns: func(v *fsm.View, job model.JobKey, from model.Time, limit int) []*model.Run {
			return (&report.State{View: v, Now: a.clock.Now(), Archive: a.history.Archive}).ArchivedSince(job, from, limit)
		},
	})
	a.term.Store(leader)
	defer a.term.Store(nil)
	g.Go(func() error { return leader.Run(gctx, barrier) })
	g.Go(func() error { return a.newNotifier(log).Run(gctx) })
	if err := g.Wait(); err != nil && !errors.Is(err, context.Canceled) {
		log.Error("scheduling has stopped because of an internal error of the leader; transferring the leadership to another server", "error", err)
		if err := a.raft.TransferLeadership(ctx); err != nil && ctx.Err() == nil {
			log.Error("cannot transfer the leadership after an internal error; this node stays the leader and resumes scheduling", "error", err)
		}
	}
}

// tuneRaft adapts Raft's timings, and records elections and slow disks, until ctx ends.
func (a *Agent) tuneRaft(ctx context.Context, isNew bool, log *slog.Logger) {
	cfg := rafttuner.Config{Store: a.store, Now: a.clock.Now, Voters: a.Voters, Loads: a.heardLoads, Propose: a.propose, Pace: a.pace, Logger: log}
	// The first leader of a cluster has replaced no other. A restore restarts serve in the same term.
	// With fewer than three voters, every reload causes an election, so elections indicate no fault.
	if term := a.raft.UnplannedTerm(); isNew {
		a.foundingTerm = term
	} else if term != a.foundingTerm && len(a.Voters()) >= 3 {
		cfg.UnplannedTerm = term
	}
	rafttuner.Run(ctx, cfg)
}

// nodeProvider makes what the autoscaler asks for machines.
func nodeProvider(s *model.Autoscale) (autoscale.NodeProvider, error) { return provider.New(s) }
