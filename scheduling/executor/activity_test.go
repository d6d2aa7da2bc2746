package executor

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/executor/proc"
)

// observed is a process manager whose updates the test sets.
type observed struct {
	proc.Processes

	mu      sync.Mutex
	updates []proc.Update
	calls   int
}

func (o *observed) Updates(context.Context) ([]proc.Update, error) {
	o.mu.Lock()
	defer o.mu.Unlock()
	o.calls++
	return o.updates, nil
}

// set replaces the updates, and returns how often they were read since the last call.
func (o *observed) set(updates ...proc.Update) (calls int) {
	o.mu.Lock()
	defer o.mu.Unlock()
	calls, o.calls, o.updates = o.calls, 0, updates
	return calls
}

func withObserver(t *testing.T, test func(r *rig, o *observed)) {
	synctest.Test(t, func(t *testing.T) {
		r := newRig(t)
		o := &observed{Processes: r.procs}
		r.cfg.Processes = o
		r.grant()
		r.run()
		defer r.end()
		test(r, o)
	})
}

func (r *rig) idleReports(ref model.AttemptRef) int {
	return len(slices.DeleteFunc(r.kinds(ref), func(k fsm.ReportKind) bool { return k != fsm.ReportIdle }))
}

var alertingJob = job{name: "j", task: model.Task{IdleTimeout: model.Duration(time.Minute), OnIdle: model.OnIdleAlert}}

func TestAnIdleAttemptIsReportedUntilTheLogShowsIt(t *testing.T) {
	withObserver(t, func(r *rig, o *observed) {
		ref := r.fire(alertingJob)
		r.after(2 * time.Second)
		if req := r.procs.requests[ref.String()]; req.IdleTimeout != time.Minute || !req.IdleAlert {
			t.Errorf("request: %+v", req)
		}
		r.listen(true, false)
		o.set(proc.Update{ID: ref.String(), Idle: true})
		r.after(5 * time.Second)
		if n := r.idleReports(ref); n < 2 {
			t.Errorf("%d reports while they were lost", n)
		}
		r.listen(false, false)
		r.after(3 * time.Second)
		sent := r.idleReports(ref)
		r.after(time.Minute)
		if s := r.shard(ref.RunID); !s.Current.WasIdle || s.State != model.ShardRunning || r.idleReports(ref) != sent {
			t.Errorf("%d reports, then %d: %+v", sent, r.idleReports(ref), s)
		}
	})
}

func TestANewAgentReportsTheIdleAttemptsOfItsPredecessor(t *testing.T) {
	withObserver(t, func(r *rig, o *observed) {
		ref := r.fire(alertingJob)
		r.after(2 * time.Second)
		r.end()
		o.set(proc.Update{ID: ref.String(), Idle: true, Progress: &model.Progress{Percent: 7}})
		r.Engine = New(r.cfg)
		r.run()
		r.after(2 * time.Second)
		if !r.shard(ref.RunID).Current.WasIdle || len(r.TakeProgress()) != 1 {
			t.Errorf("reports: %v", r.kinds(ref))
		}
	})
}

func TestProgressTakesTurnsAndEndsWithTheAttempt(t *testing.T) {
	withObserver(t, func(r *rig, o *observed) {
		var refs []model.AttemptRef
		for i := range model.MaxHeartbeatProgress + 4 {
			refs = append(refs, r.fire(job{name: fmt.Sprint("j", i)}))
		}
		report := func(percent float64) {
			var updates []proc.Update
			for _, ref := range refs {
				updates = append(updates, proc.Update{ID: ref.String(), Progress: &model.Progress{Percent: percent}})
			}
			o.set(updates...)
			r.after(2*time.Second + step)
		}
		seen := map[model.AttemptRef]bool{}
		take := func(want int) {
			t.Helper()
			batch := r.TakeProgress()
			if len(batch) != want {
				t.Fatalf("a heartbeat carries %d, want %d", len(batch), want)
			}
			for _, p := range batch {
				seen[p.Attempt] = true
			}
		}
		report(1)
		take(model.MaxHeartbeatProgress)
		report(2)
		if take(model.MaxHeartbeatProgress); len(seen) != len(refs) {
			t.Errorf("only %d attempts have had their turn", len(seen))
		}
		take(4)
		take(0)
		r.after(repeatProgress)
		take(model.MaxHeartbeatProgress)
		for _, ref := range refs {
			r.procs.end(ref, model.AttemptSucceeded)
		}
		r.after(2 * time.Second)
		take(0)
		o.set()
		if r.after(time.Minute); o.set() != 0 {
			t.Error("the process manager is polled although nothing runs")
		}
	})
}
