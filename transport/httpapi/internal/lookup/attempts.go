package lookup

import (
	"context"
	"sync"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/report"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/limits"
)

// Attempts reports what is known about running attempts outside the replicated state. It authorizes nothing, so pass
// only attempts that the caller may read. Its methods must be safe for concurrent use.
type Attempts interface {
	// Progress returns the progress of each attempt at the same index, with nil for an attempt that has reported none.
	// The result is nil if no progress is known. It is bounded as Cluster.Loads is.
	Progress(ctx context.Context, attempts []model.AttemptRef) []*model.Progress
	// Activity asks a node what one of its attempts is printing, and returns when ctx ends. The error is shown to users.
	Activity(ctx context.Context, node *model.Node, attempt model.AttemptRef) (model.Activity, error)
}

const (
	// maxProgress is for how many attempts one response has progress.
	maxProgress = 1000
	// progressDelay is how long an attempt runs at least before its progress can have reached the leader.
	progressDelay = model.Duration(500 * time.Millisecond)
	// activityTimeout is how long all activity queries of one request may take together.
	activityTimeout = 1500 * time.Millisecond
)

// ProgressTargets collects the running attempts of a response, each with the field that gets its progress.
type ProgressTargets struct {
	attempts []model.AttemptRef
	fields   []**model.Progress
}

// Add adds an attempt that has been running for a given time.
func (t *ProgressTargets) Add(attempt model.AttemptRef, running time.Duration, field **model.Progress) {
	if model.Duration(running) >= progressDelay && len(t.attempts) < maxProgress {
		t.attempts, t.fields = append(t.attempts, attempt), append(t.fields, field)
	}
}

// FillProgress sets the fields of the attempts that have reported progress.
func (a *Reader) FillProgress(ctx context.Context, t *ProgressTargets) {
	if a.Attempts == nil || len(t.attempts) == 0 {
		return
	}
	defer limits.Pause(ctx)()
	for i, progress := range a.Attempts.Progress(ctx, t.attempts) {
		*t.fields[i] = progress
	}
}

// Observer returns the function for report.State.Observe, or nil if nodes cannot be asked.
func (a *Reader) Observer(ctx context.Context, v *fsm.View) func([]*model.Shard) []report.Observation {
	if a.Attempts == nil {
		return nil
	}
	deadline := sync.OnceValue(func() time.Time { return time.Now().Add(activityTimeout) })
	return func(shards []*model.Shard) []report.Observation {
		defer limits.Pause(ctx)()
		ctx, cancel := context.WithDeadline(ctx, deadline())
		defer cancel()
		found := make([]report.Observation, len(shards))
		var asking sync.WaitGroup
		for i, s := range shards {
			node := v.Node(s.Current.Node)
			if node == nil {
				found[i].Err = model.ErrNotFound
				continue
			}
			asking.Go(func() { found[i].Activity, found[i].Err = a.Attempts.Activity(ctx, node, s.Ref()) })
		}
		asking.Wait()
		return found
	}
}
