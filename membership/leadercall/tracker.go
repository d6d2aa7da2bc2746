package leadercall

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport"
	"github.com/rota-scheduler/rota/transport/api"
)

// The pause before a failed call is repeated to the same leader doubles from minPause to maxPause.
const (
	minPause = 10 * time.Millisecond
	maxPause = 200 * time.Millisecond
)

// Func makes one call to the leader with the given node ID, which may be this node. It must return when ctx ends.
type Func func(ctx context.Context, leader string) error

// Tracker follows the changes of leader. It is safe for concurrent use.
type Tracker struct {
	mu sync.Mutex
	// latest is the current leader, or the previous one while none is known.
	latest string
	// lostAt is the time since which no leader has been known. It is zero while one is.
	lostAt time.Time
	// tenure ends when a node other than latest becomes the leader.
	tenure    context.Context
	endTenure context.CancelFunc
}

// NewTracker returns a Tracker that knows no leader.
func NewTracker() *Tracker {
	t := &Tracker{lostAt: time.Now()}
	t.tenure, t.endTenure = context.WithCancel(context.Background())
	return t
}

// SetLeader records the leader's node ID, which is empty if no leader is known. It does not block.
func (t *Tracker) SetLeader(id string) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if id == "" {
		if t.lostAt.IsZero() {
			t.lostAt = time.Now()
		}
		return
	}
	t.lostAt = time.Time{}
	if id != t.latest {
		t.endTenure()
		t.latest = id
		t.tenure, t.endTenure = context.WithCancel(context.Background())
	}
}

// Leader returns the leader's node ID, or an empty string if no leader is known.
func (t *Tracker) Leader() string {
	t.mu.Lock()
	defer t.mu.Unlock()
	if !t.lostAt.IsZero() {
		return ""
	}
	return t.latest
}

// Tenure returns a context that ends when a node other than the given one is known to lead. It may have ended already.
func (t *Tracker) Tenure(node string) context.Context {
	latest, _, tenure := t.state()
	if node == latest {
		return tenure
	}
	ended, cancel := context.WithCancel(context.Background())
	cancel()
	return ended
}

func (t *Tracker) state() (latest string, lostAt time.Time, tenure context.Context) {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.latest, t.lostAt, t.tenure
}

// Once calls the current leader, and cancels the call if that leader is replaced. The error then wraps ErrReplaced as
// well as the call's own error. Without a leader, Once returns transport.ErrNoLeader.
func (t *Tracker) Once(ctx context.Context, call Func) error {
	_, err := t.try(ctx, call)
	return err
}

// try implements Once, and also returns the tenure in which it has made the call.
func (t *Tracker) try(ctx context.Context, call Func) (context.Context, error) {
	leader, lostAt, tenure := t.state()
	if !lostAt.IsZero() {
		return tenure, transport.ErrNoLeader
	}
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	stop := context.AfterFunc(tenure, func() { cancel(ErrReplaced) })
	defer stop()
	err := call(ctx, leader)
	if err != nil && errors.Is(context.Cause(ctx), ErrReplaced) {
		err = fmt.Errorf("%w: %w", ErrReplaced, err)
	}
	return tenure, err
}

// Repeat is like Once, but repeats the call at once to each new leader. The call must be safe to repeat and to deliver
// late. After any error it may have taken effect, because the error is only that of the last try.
//
// An election also makes calls fail: the old leader is gone, then no leader is known, and then the new one is not ready
// yet. Repeat retries such failures for the duration of patience, and then returns the last error. It does not wait if
// there has been no leader for that long already.
func (t *Tracker) Repeat(ctx context.Context, patience time.Duration, call Func) error {
	var failingSince time.Time
	for pause := minPause; ; {
		tenure, err := t.try(ctx, call)
		if !needsAnotherLeader(err) || ctx.Err() != nil {
			return err
		}
		if failingSince.IsZero() {
			failingSince = time.Now()
		}
		if tenure.Err() == nil && (time.Since(failingSince) >= patience || t.leaderlessFor(patience)) {
			return err
		}
		select {
		case <-ctx.Done():
			return err
		case <-tenure.Done():
			failingSince, pause = time.Time{}, minPause
		case <-time.After(pause):
			pause = min(2*pause, maxPause)
		}
	}
}

func (t *Tracker) leaderlessFor(d time.Duration) bool {
	_, lostAt, _ := t.state()
	return !lostAt.IsZero() && time.Since(lostAt) >= d
}

// needsAnotherLeader reports whether a call has failed for lack of a working leader, rather than by a leader's decision.
func needsAnotherLeader(err error) bool {
	if response, ok := errors.AsType[*transport.APIError](err); ok {
		return response.Code == api.CodeNoLeader || response.Code == api.CodeUnknownFate
	}
	return errors.Is(err, ErrReplaced) || errors.Is(err, transport.ErrNoLeader) ||
		errors.Is(err, transport.ErrUnreachable) || errors.Is(err, model.ErrUnknownFate)
}
