package bootstrapclock

import (
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
)

// TestTimeToBeginWith: an operator trusts what is synchronised, then what most clocks say, and
// otherwise leaves things as they are.
func TestTimeToBeginWith(t *testing.T) {
	const hour = model.Duration(time.Hour)
	synced, free := true, false
	clock := func(synchronised bool, ahead model.Duration) peerClock {
		return peerClock{ahead: ahead, Reading: Reading{Synchronised: synchronised}}
	}
	for name, tt := range map[string]struct {
		synchronised bool
		others       []peerClock
		want         model.Duration
	}{
		"alone":                               {free, nil, 0},
		"all agree":                           {free, []peerClock{clock(free, 100e6), clock(free, -100e6)}, 0},
		"the odd one of three":                {free, []peerClock{clock(free, hour), clock(free, hour+100e6)}, hour},
		"one of three that is right":          {free, []peerClock{clock(free, 0), clock(free, hour)}, 0},
		"three that all differ":               {free, []peerClock{clock(free, hour), clock(free, -hour)}, 0},
		"two that differ":                     {free, []peerClock{clock(free, hour)}, 0},
		"the other is synchronised":           {free, []peerClock{clock(synced, hour)}, hour},
		"only this one is synchronised":       {synced, []peerClock{clock(free, hour), clock(free, hour)}, 0},
		"synchronised, and the odd one":       {synced, []peerClock{clock(synced, -hour), clock(synced, -hour)}, -hour},
		"synchronised ones that differ":       {free, []peerClock{clock(synced, hour), clock(synced, -hour)}, 0},
		"one synchronised among many wrong":   {free, []peerClock{clock(free, 0), clock(free, 0), clock(synced, hour)}, hour},
		"synchronised, and another as well":   {synced, []peerClock{clock(synced, hour)}, 0},
		"synchronised, two others agree, off": {synced, []peerClock{clock(free, hour), clock(synced, hour)}, 0},
	} {
		if got := aheadOf(tt.synchronised, tt.others); got != tt.want {
			t.Errorf("%s: begins %s ahead, want %s", name, got, tt.want)
		}
	}
}
