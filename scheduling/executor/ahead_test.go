package executor

import (
	"context"
	"fmt"
	"testing"
	"testing/synctest"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/executor/proc"
)

// What waits for its time is skipped, yet what has happened to it is seen at
// once, and it starts when it is due.
func TestAheadIsPassedOver(t *testing.T) {
	bubble(t, func(r *rig) {
		stays, goes := job{name: "stays"}, job{name: "goes"}
		r.put(stays)
		r.put(goes)
		a, b := r.arm(stays, self, incarnation), r.arm(goes, self, incarnation)
		r.after(100 * time.Millisecond)
		if len(r.ahead) != 2 {
			t.Fatalf("%d attempts are known to be ahead, want 2", len(r.ahead))
		}
		r.apply(model.OpSetPaused, fsm.SetPaused{At: r.clock.Now(), Job: goes.key(), Paused: true})
		r.after(100 * time.Millisecond)
		if !r.reported(b, fsm.ReportNever) {
			t.Error("what is to be retracted waits for its time")
		}
		r.after(time.Second)
		if _, ok := r.procs.started(a); !ok {
			t.Error("what was due has not started")
		}
	})
}

// An attempt that runs is never taken for one that the log has given away, also if
// the clock was set back and an earlier reconcile had found that it waits.
func TestAheadIsNotReleased(t *testing.T) {
	bubble(t, func(r *rig) {
		j := job{name: "a"}
		r.put(j)
		ref := r.arm(j, self, incarnation)
		r.after(100 * time.Millisecond)
		r.procs.mu.Lock()
		r.procs.known[ref.String()] = &proc.Status{ID: ref.String(), State: proc.Running}
		r.procs.mu.Unlock()
		r.Engine.mu.Lock()
		r.attempts[ref] = &attempt{state: live, weight: 1}
		r.Engine.mu.Unlock()
		r.wakeReconciler()
		r.after(100 * time.Millisecond)
		if got := r.procs.killReason(ref); got != "" {
			t.Errorf("killed for %q", got)
		}
	})
}

// The objects that a lapsed lease or a new version leaves behind are let go of.
func TestAheadIsBounded(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r := newRig(t)
		for range 2 * maxStaleAhead {
			r.ahead[new(model.Shard)] = 1
		}
		r.reconcile(context.Background(), r.cfg.State.Watch())
		if n := len(r.ahead); n > maxStaleAhead {
			t.Errorf("%d are kept", n)
		}
	})
}

// BenchmarkPass reconciles a thousand attempts that are armed ahead.
func BenchmarkPass(b *testing.B) {
	r := newRig(b)
	r.grant()
	for i := range 1000 {
		j := job{name: fmt.Sprintf("job-%d", i)}
		r.put(j)
		for range 4 { // the first ones are due soon
			r.arm(j, self, incarnation)
		}
	}
	r.cfg.Clock = still{r.clock.Now() - model.Time(time.Hour)}
	b.ReportAllocs()
	for b.Loop() {
		r.reconcile(b.Context(), r.cfg.State.Watch())
	}
}

// still is a clock that stands.
type still struct{ at model.Time }

func (s still) Now() model.Time    { return s.at }
func (s still) Latest() model.Time { return s.at }
func (s still) Wall() model.Time   { return s.Now() }
func (s still) Mono() int64        { return 1e12 }
