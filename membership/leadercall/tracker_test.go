package leadercall

import (
	"context"
	"errors"
	"testing"
	"testing/synctest"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport"
	"github.com/rota-scheduler/rota/transport/api"
)

const (
	ms       = time.Millisecond
	patience = time.Second
	timeout  = 5 * time.Second
)

// callNode responds as the node of that name would, for a call that is made the given time after the first.
func callNode(ctx context.Context, node string, elapsed time.Duration) error {
	switch {
	case node == "silent":
		<-ctx.Done()
		return ctx.Err()
	case node == "dead":
		return transport.ErrUnreachable
	case node == "refusing":
		return model.ErrStale
	case node == "starting" && elapsed < 505*ms:
		return &transport.APIError{Code: api.CodeNoLeader}
	}
	return nil
}

func TestCallsFollowTheLeader(t *testing.T) {
	type leaders map[time.Duration]string
	for name, tt := range map[string]struct {
		once    bool
		first   string
		changes leaders
		want    error
		took    time.Duration
	}{
		"a silent leader is replaced": {first: "silent", changes: leaders{300 * ms: "", 3000 * ms: "new"}, took: 3000 * ms},
		"a dead leader is replaced":   {first: "dead", changes: leaders{500 * ms: "new"}, took: 500 * ms},
		"an election is in progress":  {changes: leaders{500 * ms: "new"}, took: 500 * ms},
		"the new leader is not ready": {first: "silent", changes: leaders{500 * ms: "starting"}, took: 510 * ms},
		"the leader changes twice":    {first: "dead", changes: leaders{500 * ms: "silent", 2000 * ms: "new"}, took: 2000 * ms},
		"the same leader returns":     {first: "silent", changes: leaders{300 * ms: "", 500 * ms: "silent"}, want: context.DeadlineExceeded, took: timeout},
		"a refusal is final":          {first: "refusing", want: model.ErrStale},
		"no leader is elected":        {first: "dead", want: transport.ErrUnreachable, took: 1110 * ms},
		"a single call is cancelled":  {once: true, first: "silent", changes: leaders{500 * ms: "new"}, want: ErrReplaced, took: 500 * ms},
		"a single call does not wait": {once: true, want: transport.ErrNoLeader},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				tracker, began := NewTracker(), time.Now()
				tracker.SetLeader(tt.first)
				for after, leader := range tt.changes {
					time.AfterFunc(after, func() { tracker.SetLeader(leader) })
				}
				ctx, cancel := context.WithTimeout(t.Context(), timeout)
				defer cancel()
				call := func(ctx context.Context, leader string) error { return callNode(ctx, leader, time.Since(began)) }
				var err error
				if tt.once {
					err = tracker.Once(ctx, call)
				} else {
					err = tracker.Repeat(ctx, patience, call)
				}
				if took := time.Since(began); !errors.Is(err, tt.want) || took != tt.took {
					t.Errorf("got %v after %s, want %v after %s", err, took, tt.want, tt.took)
				}
			})
		})
	}
}

func TestCallsDoNotWaitDuringAnOutage(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		tracker := NewTracker()
		<-time.After(patience)
		began := time.Now()
		err := tracker.Repeat(t.Context(), patience, func(context.Context, string) error { return nil })
		if took := time.Since(began); !errors.Is(err, transport.ErrNoLeader) || took != 0 {
			t.Errorf("got %v after %s", err, took)
		}
	})
}
