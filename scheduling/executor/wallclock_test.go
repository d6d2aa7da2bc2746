package executor

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
)

// skewed is a clock whose machine has a wall clock that differs from cluster time.
type skewed struct {
	clock
	offset time.Duration
}

func (s skewed) Wall() model.Time { return s.Now().Add(model.Duration(s.offset)) }

func TestStartWaitsForAWallClockThatIsSlightlyBehind(t *testing.T) {
	const ms = time.Millisecond
	for _, tc := range []struct{ offset, deadline, wantDelay time.Duration }{
		{offset: 0},
		{offset: 19 * ms},
		{offset: -19 * ms, wantDelay: 19 * ms},
		{offset: -maxWallWait, wantDelay: maxWallWait},
		{offset: -maxWallWait - ms},
		{offset: -time.Hour},
		{offset: -19 * ms, deadline: 10 * ms},
	} {
		synctest.Test(t, func(t *testing.T) {
			r := newRig(t)
			r.cfg.Clock = skewed{r.clock, tc.offset}
			r.grant()
			r.run()
			defer r.end()
			due := time.Now().Add(time.Second)
			ref := r.fire(job{name: "midnight", deadline: tc.deadline})
			r.after(2 * time.Second)
			if at, ok := r.procs.started(ref); !ok || at.Sub(due) != tc.wantDelay {
				t.Errorf("%+v: started: %t, after %s", tc, ok, at.Sub(due))
			}
		})
	}
}
