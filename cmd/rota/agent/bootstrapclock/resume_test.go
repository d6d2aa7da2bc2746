package bootstrapclock

import (
	"context"
	"errors"
	"log/slog"
	"testing"
	"testing/synctest"
	"time"

	"github.com/hashicorp/raft"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/membership"
	"github.com/rota-scheduler/rota/scheduling/clustertime"
)

func TestTimeToResumeWith(t *testing.T) {
	const now, second, hour = model.Time(1e18), model.Duration(time.Second), model.Duration(time.Hour)
	free := func(ahead model.Duration) peerClock {
		return peerClock{ahead: ahead, Reading: Reading{Now: now.Add(ahead)}}
	}
	synced := func(ahead model.Duration) peerClock {
		c := free(ahead)
		c.Synchronised = true
		return c
	}
	for name, tt := range map[string]struct {
		survey survey
		want   choice
	}{
		"alone, synchronised":              {survey{[]peerClock{synced(0)}, 1, true}, choice{}},
		"alone, just booted":               {survey{[]peerClock{free(0)}, 1, true}, choice{0, confirmWait}},
		"alone, booted long ago":           {survey{[]peerClock{free(0)}, 1, false}, choice{}},
		"no other voter has responded":     {survey{[]peerClock{synced(0)}, 3, true}, choice{0, confirmWait}},
		"two hardware clocks nearly agree": {survey{[]peerClock{free(0), free(2 * second)}, 3, true}, choice{0, syncWait}},
		"outvoted":                         {survey{[]peerClock{free(0), free(hour), free(hour)}, 3, false}, choice{hour, 0}},
		"one synchronised clock wins":      {survey{[]peerClock{free(0), free(0), synced(hour)}, 3, true}, choice{hour, 0}},
		"two of five are no majority":      {survey{[]peerClock{free(0), free(0), free(-hour)}, 5, false}, choice{-hour, confirmWait}},
		"two differ":                       {survey{[]peerClock{free(0), free(-hour)}, 3, true}, choice{-hour, confirmWait}},
		"two synchronised clocks differ":   {survey{[]peerClock{synced(0), synced(hour)}, 3, true}, choice{0, confirmWait}},
		"a majority is before the log":     {survey{[]peerClock{free(0), free(-999 * hour), free(-999 * hour)}, 3, true}, choice{0, confirmWait}},
		"a majority is slightly behind":    {survey{[]peerClock{free(0), free(-3 * hour), free(-3 * hour)}, 3, true}, choice{-3 * hour, confirmWait}},
		"a clock is before the log":        {survey{[]peerClock{free(0), free(-3 * hour)}, 3, true}, choice{0, confirmWait}},
	} {
		if got := tt.survey.choose(now.Add(-2 * hour)); got != tt.want {
			t.Errorf("%s: got %+v, want %+v", name, got, tt.want)
		}
	}
}

const leaseExpiry = 3500 * time.Millisecond

var twoVoters = []raft.Server{{ID: "n1"}, {ID: "n2"}}

// newResumer returns the chooser of n1. The other voter has a correct wall clock, and a cluster time that is an hour
// behind it and follows the given number of restarts.
func newResumer(peerRestarts uint32) (*Chooser, *clustertime.Clock) {
	began := time.Now()
	clock := clustertime.NewClock(time.Now, func() int64 { return int64(time.Since(began)) + 1 })
	return NewChooser(Config{
		NodeID: "n1", Clock: clock, Wall: time.Now, LeaseExpiry: leaseExpiry, Logger: slog.New(slog.DiscardHandler),
		Member: func(id string) (m membership.Member, ok bool) {
			m.ID = id
			return m, true
		},
		Call: func(_ context.Context, _ membership.Member, _, _ string, _, out any) error {
			*out.(*Reading) = Reading{Now: model.At(time.Now()), ClusterTime: model.At(time.Now().Add(-time.Hour)), Restarts: peerRestarts}
			return nil
		},
	}), clock
}

func TestResumeContinuesOnlyTheLatestTime(t *testing.T) {
	for peerRestarts, continues := range map[uint32]bool{1: false, 2: true} {
		synctest.Test(t, func(t *testing.T) {
			chooser, clock := newResumer(peerRestarts)
			clock.SampleAfter(1, 0, model.At(time.Now().Add(time.Hour)), clock.Mono(), clock.Mono())
			clock.SetRestarts(2)
			began, recorded := time.Now(), false
			err := chooser.Resume(t.Context(), twoVoters, 0, func(context.Context) error {
				if waited := time.Since(began); waited < leaseExpiry {
					t.Errorf("the time was restarted after %s, when a node could still have a lease", waited)
				}
				recorded = true
				return nil
			})
			want := map[bool]time.Duration{true: -time.Hour}[continues]
			if off := time.Until(clock.Now().Time()); err != nil || off != want || recorded == continues {
				t.Errorf("the peer has seen %d restarts: the clock is off by %s, recorded is %t, and the error is %v", peerRestarts, off, recorded, err)
			}
		})
	}
}

func TestResumeRecordsTheRestartFirst(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		chooser, clock := newResumer(1)
		for _, want := range []error{model.ErrUnknownFate, nil} {
			err := chooser.Resume(t.Context(), twoVoters, 0, func(context.Context) error { return want })
			if !errors.Is(err, want) || clock.Sampled() != (want == nil) {
				t.Errorf("the record returned %v: Resume returned %v, and Sampled is %t", want, err, clock.Sampled())
			}
		}
	})
}
