package relay

import (
	"context"
	"errors"
	"sync"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/membership/worker/wire"
)

// maxQueries is how many activity queries may wait for one session.
const maxQueries = 16

var (
	errNoSession      = errors.New("the worker has no session with this server")
	errTooManyQueries = errors.New("too many queries are waiting for the worker")
)

// queries has the activity queries of a session that wait for their result. The zero value is ready for use.
type queries struct {
	mu      sync.Mutex
	last    uint64
	waiting map[uint64]chan wire.ActivityResult
}

func (q *queries) add() (number uint64, result <-chan wire.ActivityResult, err error) {
	q.mu.Lock()
	defer q.mu.Unlock()
	if len(q.waiting) >= maxQueries {
		return 0, nil, errTooManyQueries
	}
	if q.waiting == nil {
		q.waiting = map[uint64]chan wire.ActivityResult{}
	}
	q.last++
	q.waiting[q.last] = make(chan wire.ActivityResult, 1)
	return q.last, q.waiting[q.last], nil
}

func (q *queries) remove(number uint64) {
	q.mu.Lock()
	defer q.mu.Unlock()
	delete(q.waiting, number)
}

// deliver ignores a result that no query waits for.
func (q *queries) deliver(r wire.ActivityResult) {
	q.mu.Lock()
	defer q.mu.Unlock()
	select {
	case q.waiting[r.Number] <- r:
	default:
	}
}

// Activity asks a worker what one of its attempts is printing. It waits until ctx or the worker's session ends.
func (r *Relay) Activity(ctx context.Context, node string, ref model.AttemptRef) (wire.ActivityResult, error) {
	s := r.newestSession(node)
	if s == nil {
		return wire.ActivityResult{}, errNoSession
	}
	number, results, err := s.queries.add()
	if err != nil {
		return wire.ActivityResult{}, err
	}
	defer s.queries.remove(number)
	s.conn.Send(wire.KindActivityQuery, wire.ActivityQuery{Number: number, Attempt: ref})
	select {
	case result := <-results:
		return wire.ActivityResult{Activity: result.Activity.Bounded(), Error: model.ActivityText(result.Error)}, nil
	case <-s.conn.Closed():
		return wire.ActivityResult{}, errNoSession
	case <-ctx.Done():
		return wire.ActivityResult{}, ctx.Err()
	}
}

// trustedProgress returns the part of a heartbeat's progress that an agent could have sent, with values that JSON can
// carry. The leader checks that the attempts belong to the worker.
func trustedProgress(all []model.AttemptProgress) (trusted []model.AttemptProgress) {
	for _, p := range all[:min(len(all), model.MaxHeartbeatProgress)] {
		if model.CheckID(p.Attempt.RunID) == nil && model.CheckName(p.Attempt.Task) == nil {
			trusted = append(trusted, model.AttemptProgress{Attempt: p.Attempt, Progress: p.Progress.Bounded()})
		}
	}
	return trusted
}
