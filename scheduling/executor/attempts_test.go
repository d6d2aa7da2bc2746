package executor

import (
	"fmt"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

func (r *rig) reconciledRows() int {
	r.Engine.mu.Lock()
	defer r.Engine.mu.Unlock()
	return len(r.reconciled)
}

func TestARunningAttemptIsSkippedAndLeavesNoRow(t *testing.T) {
	bubble(t, func(r *rig) {
		ref := r.fire(job{name: "a"})
		r.after(2 * time.Second)
		if !r.stillReconciled(r.shard(ref.RunID)) || r.reconciledRows() != 1 {
			t.Errorf("the running attempt is not skipped, or the %d rows include outdated ones", r.reconciledRows())
		}
		r.procs.end(ref, model.AttemptSucceeded)
		r.after(time.Second)
		if n := r.reconciledRows(); n != 0 {
			t.Errorf("%d rows are kept after the end", n)
		}
	})
}

// A refusal does not change the shard's row, which a pass has seen while the attempt was starting.
func TestARefusedStartIsNotSkipped(t *testing.T) {
	bubble(t, func(r *rig) {
		r.procs.mu.Lock()
		r.procs.refuse = []error{errRefused}
		r.procs.mu.Unlock()
		ref := r.fire(job{name: "a"})
		r.after(time.Second)
		r.wakeReconciler()
		r.after(step)
		if n := r.reconciledRows(); n != 1 {
			t.Fatalf("%d rows are reconciled during the start, want 1", n)
		}
		r.after(retryStart)
		if _, started := r.procs.started(ref); !started {
			t.Error("the start was not repeated")
		}
	})
}

func TestAReportThatAnUnchangedRowShowsIsDropped(t *testing.T) {
	bubble(t, func(r *rig) {
		ref := r.fire(job{name: "a"})
		r.after(2 * time.Second)
		r.Engine.mu.Lock()
		r.attempts[ref].report = &fsm.AttemptReport{AttemptRef: ref, Kind: fsm.ReportStarted}
		r.Engine.mu.Unlock()
		r.wakeReconciler()
		r.after(step)
		if r.hasUnreported() {
			t.Error("the report is kept")
		}
	})
}

// BenchmarkPassOverRunning reconciles 5,000 attempts that are running.
func BenchmarkPassOverRunning(b *testing.B) {
	const running = 5000
	r := newRig(b)
	for i := range running {
		r.fire(job{name: fmt.Sprint("job-", i), deadline: time.Hour})
	}
	r.cfg.Clock, r.cfg.Capacity = still{r.clock.Now().Add(model.Duration(time.Minute))}, running
	r.procs.clock = clock{time.Now().Add(time.Hour)} // no start expires
	r.lease.Renew(r.cfg.Clock.Mono(), model.Grant{OK: true, Floor: r.store.Index()})
	r.reconcile(b.Context(), r.cfg.State.Watch())
	r.starts.Wait()
	for _, a := range r.attempts {
		a.holdUntil = 0
	}
	for more := true; more; {
		more = r.sendReports(b.Context())
	}
	r.reconcile(b.Context(), r.cfg.State.Watch())
	if r.Load() != running || r.hasUnreported() {
		b.Fatalf("%d attempts run, or the log does not show that", r.Load())
	}
	for b.Loop() {
		r.reconcile(b.Context(), r.cfg.State.Watch())
	}
}
