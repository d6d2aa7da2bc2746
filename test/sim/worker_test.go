package sim

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"
	"testing/synctest"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/executor/proc"
)

// longOrShort lets the job "long" run for an hour.
func longOrShort(req proc.StartRequest) Outcome {
	if variable(req, "ROTA_JOB") == "long" {
		return Outcome{After: time.Hour}
	}
	return Outcome{After: 10 * time.Millisecond}
}

// busyWorker returns a cluster with one worker, which runs the job "long" and the job "tick" every second.
func busyWorker(t *testing.T, onNodeLoss string) (*Cluster, *Node) {
	c := NewCluster(t, Options{Workers: 1, Work: longOrShort, StallTimeout: time.Hour})
	long := everySecond("long")
	long.Schedules, long.Tasks[0].OnNodeLoss = nil, onNodeLoss
	c.Apply(everySecond("tick"), long)
	c.Propose(model.OpStartRun, func(now model.Time) any { return fsm.StartRun{At: now, ID: "long", Job: jobNamed("long")} })
	c.Run(10 * time.Second)
	return c, c.workers[0]
}

// followingPrimary returns the worker's primary relay, after making sure that it does not lead.
func (c *Cluster) followingPrimary(w *Node) *Node {
	for range 40 {
		if primary, _ := w.worker.Servers(); c.node(primary) != c.Leader() {
			return c.node(primary)
		}
		w.Crash()
		w.Start()
		c.Run(10 * time.Second)
	}
	c.t.Fatal("the worker always chooses the leader")
	return nil
}

func (c *Cluster) longStarts() []Start { return c.startsOf("long")[""] }

// TestAWorkerOutlastsItsRelay checks rule W6: the running job is not killed, and no fire is late except while its claim
// waits for the switch to the standby.
func TestAWorkerOutlastsItsRelay(t *testing.T) {
	cases := map[string]struct {
		fault    func(c *Cluster, w, relay *Node)
		switches time.Duration
	}{
		"killed":        {func(_ *Cluster, _, relay *Node) { relay.Kill() }, 0},
		"without power": {func(_ *Cluster, _, relay *Node) { relay.LosePower(0) }, 3 * time.Second},
		"cut from the other servers": {func(c *Cluster, w, relay *Node) {
			c.isolate(relay)
			c.Net.Mend(w.IP, relay.IP)
		}, 3 * time.Second},
		"with a hung disk": {func(_ *Cluster, _, relay *Node) { relay.hung.Shut() }, 6 * time.Second},
	}
	for name, tt := range sampled(t, cases, "without power") {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				c, w := busyWorker(t, "")
				relay := c.followingPrimary(w)
				from := time.Now()
				tt.fault(c, w, relay)
				c.Run(50 * time.Second)
				relay.hung.Open()
				verdict := c.Check("tick", from, time.Now().Add(-time.Second), CheckOptions{})
				c.Report(verdict)
				if len(verdict.Late) < 48 {
					t.Errorf("only %d fires have run", len(verdict.Late))
				}
				for at, late := range verdict.Late {
					if late > max(from.Add(tt.switches).Sub(at.Time()), 0)+100*time.Millisecond {
						t.Errorf("the fire of %s was %s late", at, late)
					}
				}
				if starts := c.longStarts(); len(starts) != 1 || !starts[0].End.IsZero() {
					t.Errorf("the running job was disturbed: %v", starts)
				}
			})
		})
	}
}

// TestAWorkersContactCountsFromTheSending checks rule W4 with responses that are long on their way.
func TestAWorkersContactCountsFromTheSending(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const slow = 1400 * time.Millisecond
		c, w := busyWorker(t, "")
		for _, server := range c.nodes {
			c.Net.Delay(server.IP, w.IP, slow)
		}
		c.Run(5 * time.Second)
		for range 200 {
			c.Run(10 * time.Millisecond)
			if age := time.Duration(w.mono() - w.super.contactBase()); age < slow || age > 2*c.Timing.Lease {
				t.Fatalf("the worker's contact is %s old, but responses take %s", age, slow)
			}
		}
	})
}

// clone starts a copy of a worker on another machine.
func (c *Cluster) clone(w *Node) *Node {
	clone := c.addWorker(filepath.Dir(w.dir), w.Name+"-clone")
	if err := os.CopyFS(clone.dir, os.DirFS(w.dir)); err != nil {
		c.t.Fatal(err)
	}
	clone.Start()
	return clone
}

// TestACloneWaitsForTheOriginalsWork checks rule W8 while the original is cut off and still runs a job.
func TestACloneWaitsForTheOriginalsWork(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c, w := busyWorker(t, "")
		c.isolate(w)
		c.clone(w)
		c.Wait("the job runs on the clone", 2*time.Minute, func() bool { return len(c.longStarts()) == 2 })
		if starts := c.longStarts(); starts[0].End.IsZero() || starts[1].Begin.Before(starts[0].End) {
			t.Errorf("the job ran twice at the same time: %v", starts)
		}
		c.Net.Heal()
		c.Wait("the original is refused", time.Minute, func() bool { return len(w.worker.Fatal()) > 0 })
	})
}

// TestACloneOfAnIdleWorkerIsRefused checks rule W8 while the original has a lease and no work.
func TestACloneOfAnIdleWorkerIsRefused(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := NewCluster(t, Options{Workers: 1})
		w := c.workers[0]
		clone := c.clone(w)
		c.Wait("the clone is refused", time.Minute, func() bool { return len(clone.worker.Fatal()) > 0 })
		if len(w.worker.Fatal()) > 0 || !c.Leader().agent.Ready(w.worker.ID()) {
			t.Error("the original has lost its place")
		}
	})
}

// TestARebootedWorkerNeedsNoConfirmation uses a task that waits for its node, which no timeout would end.
func TestARebootedWorkerNeedsNoConfirmation(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c, w := busyWorker(t, model.OnLossWait)
		w.LosePower(0)
		c.Run(2 * time.Second)
		w.Start()
		c.Wait("the job runs again", 10*time.Second, func() bool { return len(c.longStarts()) == 2 })
	})
}

// TestARemovedWorkerKillsItsJobs uses a task that its supervisor would never kill.
func TestARemovedWorkerKillsItsJobs(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c, w := busyWorker(t, model.OnLossWait)
		c.Propose(model.OpSetNodeStatus, func(now model.Time) any {
			return fsm.SetNodeStatus{At: now, ID: w.worker.ID(), Status: model.NodeLeft}
		})
		c.Wait("the job is killed", 15*time.Second, func() bool { return !c.longStarts()[0].End.IsZero() })
	})
}

// TestAStoppedWorkerIsDownSoon matters to the autoscaler, which waits for that before its next decision.
func TestAStoppedWorkerIsDownSoon(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := NewCluster(t, Options{Workers: 1})
		w := c.workers[0]
		id := w.worker.ID()
		w.Stop()
		c.Wait("the worker is down", 5*time.Second, func() bool { return c.Leader().agent.Health()[id] == model.HealthDown })
		w.Start()
		c.Wait("the worker is back", 5*time.Second, func() bool { return c.Leader().agent.Health()[id] == "" })
	})
}

// TestARefusedWorkerStopsAtOnce has work armed that the worker can no longer return.
func TestARefusedWorkerStopsAtOnce(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c, w := busyWorker(t, "")
		c.Propose(model.OpSetNodeStatus, func(now model.Time) any {
			return fsm.SetNodeStatus{At: now, ID: w.worker.ID(), Status: model.NodeLeft}
		})
		c.Wait("the worker is refused", 5*time.Second, func() bool { return len(w.worker.Fatal()) > 0 })
		began := time.Now()
		if w.Stop(); time.Since(began) > time.Second {
			t.Errorf("the stop took %s", time.Since(began))
		}
	})
}

// TestAStoppedWorkerGetsNoWork stops the worker at several points of its heartbeat interval. Work that the leader gave to a
// stopped worker would wait until it counts as lost.
func TestAStoppedWorkerGetsNoWork(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := NewCluster(t, Options{Workers: 1})
		job := everySecond("manual")
		job.Schedules = nil
		c.Apply(job)
		w := c.workers[0]
		for i := range 25 {
			c.Run(time.Second + time.Duration(i)*c.Timing.Heartbeat/25)
			w.Stop()
			id := fmt.Sprint("run", i)
			c.Propose(model.OpStartRun, func(now model.Time) any { return fsm.StartRun{At: now, ID: id, Job: jobNamed("manual")} })
			c.Run(time.Second)
			for s := range c.freshest().Read().Held() {
				t.Fatalf("%s was assigned to the stopped worker", s.RunID)
			}
			w.Start()
			c.Wait("the run has ended", time.Minute, func() bool { return c.freshest().Read().Run(id).State.Ended() })
		}
	})
}
