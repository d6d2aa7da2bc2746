package executor

import (
	"slices"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/tick"
)

// manualAlarm is an alarm that the test rings, and a clock that the test can move ahead of Go's timers.
type manualAlarm struct {
	clock
	ring       chan struct{}
	due, ahead atomic.Int64
}

func (m *manualAlarm) Wall() model.Time { return m.Now() }

func (m *manualAlarm) Now() model.Time { return m.clock.Now().Add(model.Duration(m.ahead.Load())) }

func (m *manualAlarm) After(d time.Duration) <-chan struct{} {
	m.due.Store(time.Now().Add(d).UnixNano())
	return m.ring
}

func TestTheAlarmStartsOnlyAttemptsThatAreDue(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r := newRig(t)
		alarm := &manualAlarm{clock: r.clock, ring: make(chan struct{}, 1)}
		r.cfg.Clock, r.cfg.Alarm = alarm, alarm
		r.grant()
		r.run()
		defer r.end()
		due := time.Now().Add(time.Second)
		ref := r.fire(job{name: "punctual"})
		r.after(500 * time.Millisecond)
		if set := time.Unix(0, alarm.due.Load()); !set.Equal(due) {
			t.Errorf("the alarm is set to %s, want %s", set, due)
		}
		tick.Wake(alarm.ring)
		r.after(time.Until(due) - time.Millisecond)
		if _, ok := r.procs.started(ref); ok {
			t.Fatal("an early alarm started the attempt")
		}
		alarm.ahead.Store(int64(time.Millisecond))
		tick.Wake(alarm.ring)
		synctest.Wait()
		if _, ok := r.procs.started(ref); !ok {
			t.Error("the attempt waits for the Go timer although it is due")
		}
	})
}

func TestAKernelAlarmFollowsItsLatestSetting(t *testing.T) {
	a, err := NewKernelAlarm()
	must(t, err)
	for range 3 {
		a.After(time.Hour)
		due := time.Now().Add(time.Millisecond)
		select {
		case <-a.After(time.Millisecond):
			if early := time.Until(due); early > 0 {
				t.Errorf("the alarm expired %s early", early)
			}
		case <-time.After(time.Minute):
			t.Fatal("the alarm did not expire")
		}
	}
	must(t, a.Close())
	if a.After(time.Second) != nil {
		t.Error("a closed alarm can be set")
	}
}

// BenchmarkAlarm reports the median delays of a kernel alarm and of a Go timer.
func BenchmarkAlarm(b *testing.B) {
	a, err := NewKernelAlarm()
	if err != nil {
		b.Fatal(err)
	}
	defer a.Close()
	var alarm, timer []time.Duration
	for i := 0; b.Loop(); i++ {
		d := time.Millisecond + time.Duration(i%10)*100*time.Microsecond
		alarm, timer = append(alarm, delayOf(a.After, d)), append(timer, delayOf(time.After, d))
	}
	for unit, delays := range map[string][]time.Duration{"alarm-µs": alarm, "timer-µs": timer} {
		slices.Sort(delays)
		b.ReportMetric(float64(delays[len(delays)/2].Microseconds()), unit)
	}
}

func delayOf[T any](after func(time.Duration) <-chan T, d time.Duration) time.Duration {
	due := time.Now().Add(d)
	<-after(d)
	return time.Since(due)
}
