package limits

import (
	"context"
	"errors"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"
)

// In these tests, a sleep in virtual time stands for work that takes that long.
func work(d time.Duration) func() error {
	return func() error {
		<-time.After(d)
		return nil
	}
}

// elapsed returns how long a short piece of work has to wait.
func elapsed(ctx context.Context, t *testing.T) time.Duration {
	t.Helper()
	synctest.Wait()
	began := time.Now()
	if err := Do(ctx, work(0)); err != nil {
		t.Error(err)
	}
	return time.Since(began)
}

func TestReadersWorkOnTheirShareOfProcessors(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p, began := newProcessors(2), time.Now()
		var readers sync.WaitGroup
		for range 200 {
			readers.Go(func() { _ = Do(p.Admit(t.Context(), "a", "logs"), work(time.Millisecond)) })
		}
		readers.Wait()
		if took := time.Since(began); took != 100*time.Millisecond || p.busy != 0 || len(p.queues) != 0 {
			t.Errorf("200 ms of work took %s on two processors, and left %d turns and %d queues", took, p.busy, len(p.queues))
		}
	})
}

func TestCallersAndRoutesGetEqualTime(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := newProcessors(1)
		ctx, cancel := context.WithTimeout(t.Context(), 9*time.Second)
		defer cancel()
		var readers sync.WaitGroup
		loads := []struct {
			reader
			requests int
			piece    time.Duration
			used     atomic.Int64
		}{
			{reader: reader{"a", "logs"}, requests: 200, piece: time.Millisecond},
			{reader: reader{"a", "runs"}, requests: 4, piece: 50 * time.Millisecond},
			{reader: reader{"b", "logs"}, requests: 2, piece: time.Millisecond},
		}
		for i := range loads {
			l := &loads[i]
			for range l.requests {
				readers.Go(func() {
					for request := p.Admit(ctx, l.caller, l.route); ctx.Err() == nil && Do(request, work(l.piece)) == nil; {
						l.used.Add(int64(l.piece))
					}
				})
			}
		}
		if waited := elapsed(p.Admit(ctx, "c", "logs"), t); waited > 100*time.Millisecond {
			t.Errorf("a new caller waited %s", waited)
		}
		readers.Wait()
		for i := range loads {
			if used := time.Duration(loads[i].used.Load()); (used - 3*time.Second).Abs() > 200*time.Millisecond {
				t.Errorf("%v got %s of 9 s", loads[i].reader, used)
			}
		}
	})
}

func TestAWaitingReaderHoldsUpNobody(t *testing.T) {
	for name, test := range map[string]struct {
		begin func(context.Context) func()
		want  time.Duration
	}{"a blocked write": {Send, sending.lapsesAfter}, "a pause": {Pause, 0}} {
		synctest.Test(t, func(t *testing.T) {
			p := newProcessors(1)
			slow := p.Admit(t.Context(), "a", "logs")
			var reader sync.WaitGroup
			reader.Go(func() {
				_ = Hold(slow, func() error {
					defer test.begin(slow)()
					return work(time.Minute)()
				})
			})
			if waited := elapsed(p.Admit(t.Context(), "a", "logs"), t); waited != test.want {
				t.Errorf("another reader waited %s for %s, want %s", waited, name, test.want)
			}
			if reader.Wait(); p.busy != 0 || p.overdue["logs"] != 0 {
				t.Errorf("%s has left a turn", name)
			}
		})
	}
}

func TestSlowWorkHoldsUpOnlyItsRoute(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := newProcessors(1)
		go func() { _ = Do(p.Admit(t.Context(), "a", "runs"), work(maxWait+time.Second)) }()
		if waited := elapsed(p.Admit(t.Context(), "a", "logs"), t); waited != computing.lapsesAfter {
			t.Errorf("another route waited %s", waited)
		}
		sameRoute := p.Admit(t.Context(), "b", "runs")
		if err := Do(sameRoute, work(0)); !errors.Is(err, ErrBusy) {
			t.Errorf("a reader that got no turn: %v", err)
		}
		if waited := elapsed(sameRoute, t); waited != time.Second-computing.lapsesAfter || len(p.queues) != 0 {
			t.Errorf("the same route waited %s, and %d queues are left", waited, len(p.queues))
		}
	})
}
