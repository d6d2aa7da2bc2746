package agent

import (
	"context"
	"errors"
	"net/http"
	"time"

	"github.com/rota-scheduler/rota/cmd/rota/agent/load"
	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/membership/worker/wire"
)

const (
	// pathProgress is where the leader returns the progress of attempts.
	pathProgress = "/v1/internal/progress"
	// pathActivity is where a server returns the activity of its own attempt, or of an attempt of one of its workers.
	pathActivity = "/v1/internal/activity"
)

// errNoResponse is the error of an activity query that has not reached the node, or that has timed out.
var errNoResponse = errors.New("the node does not respond")

// activityQuery is the body of a request for pathActivity.
type activityQuery struct {
	Node    string           `json:"node"`
	Attempt model.AttemptRef `json:"attempt"`
}

// noteProgress is the leader's side of the progress in a heartbeat. It ignores attempts that the node does not hold.
func (c *cluster) noteProgress(v *fsm.View, node string, all []model.AttemptProgress) {
	for _, p := range all {
		s := v.Shard(p.Attempt.RunID, p.Attempt.Task, p.Attempt.Shard)
		if s == nil || !s.State.Held() || s.Current.Node != node || s.Ref() != p.Attempt || c.progress.Note(p, c.clock.Mono()) {
			continue
		}
		if _, fresh := c.progressFull.Pass("", time.Now()); fresh {
			c.logger.Warn("too many attempts on this node report progress; the progress of those beyond the limit is not shown", "limit", load.MaxProgress)
		}
	}
}

// ownActivity returns the activity of an attempt that runs on this node.
func (r *runner) ownActivity(ctx context.Context, ref model.AttemptRef) wire.ActivityResult {
	activity, err := r.executor.Activity(ctx, ref)
	if err != nil {
		return wire.ActivityResult{Error: err.Error()}
	}
	return wire.ActivityResult{Activity: activity}
}

// attemptObserver implements httpapi.Attempts for a server.
type attemptObserver struct{ *Agent }

func (a attemptObserver) Progress(ctx context.Context, attempts []model.AttemptRef) (found []*model.Progress) {
	if !a.IsLeader() && !a.leaderHasProgress.Load() {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, a.raft.Extend(loadsTimeout))
	defer cancel()
	err := a.callLeaderOnce(ctx, leaderRequest{path: pathProgress, in: attempts, out: &found, local: func(context.Context) error {
		found = a.progress.Of(attempts, a.clock.Mono())
		return nil
	}})
	if err != nil || len(found) != len(attempts) {
		return nil
	}
	return found
}

func (a attemptObserver) Activity(ctx context.Context, node *model.Node, ref model.AttemptRef) (model.Activity, error) {
	server, query := node.ID, activityQuery{Node: node.ID, Attempt: ref}
	if node.Worker {
		server = a.relay.RelayOf(ctx, node.ID)
	}
	result, err := wire.ActivityResult{}, errNoResponse
	if server == a.self.ID {
		result, err = a.serve(ctx, query)
	} else if m, known := a.member(server); known {
		err = a.call(ctx, m, http.MethodPost, pathActivity, query, &result)
	}
	switch {
	case err != nil:
		a.logger.Debug("cannot get the progress and the latest output of a running attempt from its node", "peer", node.Name, "attempt", ref, "error", err)
		return model.Activity{}, errNoResponse
	case result.Error != "":
		return model.Activity{}, errors.New(result.Error)
	}
	return result.Activity, nil
}

// serve handles a query for this server or for one of its workers.
func (a attemptObserver) serve(ctx context.Context, q activityQuery) (wire.ActivityResult, error) {
	ctx, cancel := context.WithTimeout(ctx, a.timing.Lease)
	defer cancel()
	if q.Node == a.self.ID {
		return a.ownActivity(ctx, q.Attempt), nil
	}
	return a.relay.Activity(ctx, q.Node, q.Attempt)
}
