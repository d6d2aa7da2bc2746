package sim

import (
	"context"
	"fmt"
	"math"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/executor/proc"
	"github.com/rota-scheduler/rota/transport/api"
)

const tenYears = 87_660 * time.Hour

// TestClockIsPutRight: a cluster is founded while all clocks are wrong, and put right under
// load, at the second try: the leader dies in the first. No due time runs twice, what runs
// goes on, and from then on everything starts by the right time.
func TestClockIsPutRight(t *testing.T) {
	const late = 3500*time.Millisecond + time.Microsecond // the change is on its way to the log
	cases := map[string]struct{ off, dies time.Duration }{
		"an hour ahead":    {time.Hour, 2 * time.Second},
		"an hour behind":   {-time.Hour, late},
		"ten years ahead":  {tenYears, 2 * time.Second},
		"ten years behind": {-tenYears, late},
	}
	for name, tt := range sampled(t, cases, "ten years ahead") {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				c := NewCluster(t, Options{ClocksOff: tt.off, Work: func(r proc.StartRequest) Outcome {
					if r.Timeout == longWork {
						return Outcome{After: longWork - time.Second}
					}
					return Outcome{After: 10 * time.Millisecond}
				}})
				long := startLong(c)
				c.Apply(everySecond("tick"))
				c.Run(10 * time.Second)
				for _, n := range c.Nodes() {
					n.StepClock(-tt.off) // as time synchronisation does
				}
				c.Run(3 * time.Second)
				dieWhileSetting(c, tt.dies)
				if off := time.Until(c.Leader().agent.Now().Time()); off.Abs() > time.Second {
					if _, _, err := c.Leader().agent.SetClock(context.Background(), api.SetClock{By: "ann"}); err != nil {
						t.Fatal(err)
					}
				}
				c.Run(6 * time.Second)
				checkRight(c, long)
			})
		})
	}
}

// The wait for the leases must not move the point from which scheduled times are repeated, or up to which they are skipped.
func TestRepeatAndSkipEndAtTheNamedTime(t *testing.T) {
	for name, tt := range map[string]struct {
		request api.SetClock
		by      time.Duration
		starts  [3]int // one second before the named time, at it, and one second after it
	}{
		"repeat": {api.SetClock{Repeat: true}, -5 * time.Second, [3]int{1, 2, 2}},
		"skip":   {api.SetClock{Skip: true}, time.Minute, [3]int{0, 0, 1}},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				c := NewCluster(t, Options{})
				c.Apply(everySecond("tick"))
				c.Run(10 * time.Second)
				named := time.Now().Add(tt.by).Truncate(time.Second)
				tt.request.Time = model.At(named)
				change, _, err := c.Leader().agent.SetClock(context.Background(), tt.request)
				if err != nil || change.To != tt.request.Time {
					t.Errorf("cluster time was set to %s, want %s: %v", change.To, tt.request.Time, err)
				}
				if seconds := change.To.Time().Sub(change.From.Time()).Abs().Seconds(); math.Abs(float64(change.DueTimes)-seconds) > 1 {
					t.Errorf("the response counts %d due times in %.1f s", change.DueTimes, seconds)
				}
				c.Run(10 * time.Second)
				for i, want := range tt.starts {
					at := named.Add(time.Duration(i-1) * time.Second).UTC().Format(time.RFC3339)
					if got := len(c.startsOf("tick")[at]); got != want {
						t.Errorf("%s started %d times, want %d", at, got, want)
					}
				}
			})
		})
	}
}

func TestAChangeForwardNeverGoesBack(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := NewCluster(t, Options{})
		c.Apply(everySecond("tick"))
		c.Run(2 * time.Second)
		from := time.Now()
		request := api.SetClock{Time: model.At(from.Add(time.Second)), Skip: true, Repeat: true}
		if change, _, err := c.Leader().agent.SetClock(context.Background(), request); err != nil || change.To <= change.From {
			t.Errorf("a time that passes during the change: %+v, %v", change, err)
		}
		c.Run(10 * time.Second)
		for i := range 10 {
			at := from.Add(time.Duration(i+1) * time.Second).UTC().Format(time.RFC3339)
			if got := len(c.startsOf("tick")[at]); got != 1 {
				t.Errorf("%s started %d times, want 1", at, got)
			}
		}
	})
}

const longWork = 45 * time.Second

// startLong starts work that a wrong deadline would end, and that would be started elsewhere
// as soon as its node, which does not lead, seems silent.
func startLong(c *Cluster) (run string) {
	node := c.Nodes()[0]
	if node == c.Leader() {
		node = c.Nodes()[1]
	}
	spec := model.JobSpec{
		Name: "long", Timeout: model.Duration(2 * longWork),
		Tasks: []model.Task{{Name: "t", Driver: model.DriverExec, Command: "/bin/work", Timeout: model.Duration(longWork), Idempotent: true}},
	}
	spec.Constraints = []model.Constraint{{Attribute: "name", Operator: model.OpRegexp, Value: "^" + node.Name + "$"}}
	c.Apply(spec)
	run = "01KJM0RUNNING000000000000C"
	c.Propose(model.OpStartRun, func(now model.Time) any { return fsm.StartRun{At: now, ID: run, Job: jobNamed("long")} })
	return run
}

// dieWhileSetting kills the agent of the leader so long after it was told to set the time.
func dieWhileSetting(c *Cluster, after time.Duration) {
	first := c.Leader()
	told := make(chan struct{})
	go func() {
		defer close(told)
		_, _, _ = first.agent.SetClock(context.Background(), api.SetClock{}) // nobody is left to hear
	}()
	c.Run(after)
	first.Crash()
	<-told
	first.Start()
	c.Wait("every node is ready for work", time.Minute, c.settled)
}

// checkRight judges the twenty seconds from now on, and everything before.
func checkRight(c *Cluster, long string) {
	t := c.t
	for _, n := range c.Nodes() {
		if off := time.Until(n.agent.Now().Time()); off.Abs() > c.Timing.Skew {
			t.Errorf("%s: cluster time is off by %s", n.Name, off)
		}
	}
	from := time.Now()
	c.Run(20 * time.Second)
	to := time.Now()
	c.Run(2 * time.Second)
	v := c.Check("tick", from, to, CheckOptions{})
	if v.Ran != v.Due || v.Due != 20 {
		t.Errorf("%d of %d due times ran; skipped: %v", v.Ran, v.Due, v.Skipped)
	}
	for at, late := range v.Late {
		if late < -c.Timing.Skew || late > time.Second {
			t.Errorf("%s started %s after its time", at, late)
		}
	}
	for at, starts := range c.startsOf("tick") {
		if len(starts) > 1 {
			t.Errorf("%s ran %d times: %v", at, len(starts), starts)
		}
	}
	c.Run(longWork)
	if starts := c.startsOf("long")[""]; len(starts) != 1 || starts[0].Outcome != model.AttemptSucceeded {
		t.Errorf("the work that went on all the time: %v", starts)
	}
	if r := c.freshest().Read().Run(long); r == nil || r.State != model.RunSucceeded || r.EndedAt.Sub(r.StartedAt) > longWork {
		t.Errorf("its run: %+v", r)
	}
	c.CheckHashes()
}

// TestFoundersClock: the first time of a cluster is that of the clocks that are synchronised,
// also if the founder whose clock is not leads; where none ever is, it is founded all the same.
func TestFoundersClock(t *testing.T) {
	for odd, synced := range map[string]bool{"n1": true, "n2": false, "n3": false} {
		t.Run(fmt.Sprintf("%s is wrong, the others are synchronised: %v", odd, synced), func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				var step sync.Once
				c := NewCluster(t, Options{Synchronised: func(n *Node) bool {
					if n.Name == odd {
						step.Do(func() { // before anybody asks, and until long after
							n.StepClock(time.Hour)
							time.AfterFunc(30*time.Second, func() { n.StepClock(-time.Hour) })
						})
					}
					return synced && n.Name != odd
				}})
				for _, n := range c.Nodes() {
					if off := time.Until(n.agent.Now().Time()); off.Abs() > time.Second {
						t.Errorf("%s: cluster time is off by %s", n.Name, off)
					}
				}
			})
		})
	}
}
