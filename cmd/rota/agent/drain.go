package agent

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport"
	"github.com/rota-scheduler/rota/transport/tick"
)

// pathDrain is where a node that stops asks the leader for no more work.
const pathDrain = "/v1/internal/drain"

// drainPoll is how often a node that drains looks whether it is empty.
const drainPoll = 50 * time.Millisecond

// settleTimeout is how long a node on which nothing runs any more waits for the log
// to show it. Where the others are gone it never does.
const settleTimeout = 5 * time.Second

// drainRequest is a node's wish to become empty before it stops.
type drainRequest struct {
	Node        string `json:"node"`
	Incarnation uint64 `json:"incarnation"`
}

func (a *Agent) askToDrain(ctx context.Context) (final bool, err error) {
	request := drainRequest{Node: a.self.ID, Incarnation: a.self.Incarnation}
	err = a.callLeader(ctx, leaderRequest{path: pathDrain, in: request, local: func(ctx context.Context) error {
		return a.nodes.asLeader.Drain(ctx, request.Node, request.Incarnation)
	}})
	refused, ok := errors.AsType[*transport.APIError](err)
	return errors.Is(err, model.ErrFormat) || ok && refused.Status == http.StatusConflict, err
}

// Drain asks the cluster for no more work, and returns when what this node holds
// has ended, when limit has passed, or with ctx. The status that it sets ends with
// this life of the agent. An error is a fault that the node cannot go on with, at
// once: a leader whose disk hangs must not lead on for as long as its work takes.
func (r *runner) Drain(ctx context.Context, limit time.Duration) error {
	if limit <= 0 {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, limit)
	defer cancel()
	r.log.Slog().Info("draining this node before it stops: waiting for its running attempts to end", "limit", limit)
	drained := make(chan struct{})
	go func() {
		defer close(drained)
		r.untilEmpty(ctx)
	}()
	select {
	case <-drained:
		return nil
	case cause := <-r.fatal:
		cancel()
		<-drained
		return cause
	}
}

// untilEmpty returns when this node holds no attempt and no workspace of an active run and has copied its output,
// or when ctx ends.
func (r *runner) untilEmpty(ctx context.Context) {
	if err := r.askForNoWork(ctx); err != nil {
		r.log.Slog().Warn("cannot ask the leader to drain this node, so it may still get work; stopping anyway", "error", err)
		return
	}
	ran := time.Now() // when work was last seen to run here
	for {
		held := r.held() // first, because the end of an attempt opens its workspace
		workspaces, inContact := r.executor.OpenWorkspaces()
		if held+workspaces == 0 {
			break
		}
		if r.executor.Load() > 0 || workspaces > 0 && inContact {
			ran = time.Now()
		}
		if time.Since(ran) > settleTimeout {
			r.log.Slog().Warn("all attempts on this node have ended, but the cluster has not confirmed their results; stopping anyway", "attempts", held)
			return
		}
		select {
		case <-ctx.Done():
			r.log.Slog().Warn("the drain has timed out; stopping the attempts that are still running", "attempts", held)
			return
		case <-time.After(drainPoll):
		}
	}
	r.flushCopies(ctx)
	r.log.Slog().Info("this node is drained: it has no more running attempts")
}

// askForNoWork tries until the leader has taken note, has refused, or ctx ends; or,
// while there is no leader, until nothing runs here: when a whole cluster is
// stopped, the last nodes find none.
func (r *runner) askForNoWork(ctx context.Context) error {
	for {
		final, err := r.node.askToDrain(ctx)
		if err == nil || final || r.executor.Load() == 0 {
			return err
		}
		if !tick.Sleep(ctx, r.seams.Timing.Heartbeat) {
			return fmt.Errorf("%w: %w", ctx.Err(), err)
		}
	}
}
