package sim

import (
	"fmt"
	"testing"
	"testing/synctest"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/executor/proc"
)

var errFullJournal = fmt.Errorf("%w: no space left on device", proc.ErrJournal)

func (c *Cluster) rowOf(n *Node) *model.Node { return c.freshest().Read().NodeByName(n.Name) }

func (c *Cluster) awaitStatus(n *Node, want model.NodeStatus, within time.Duration) {
	c.t.Helper()
	c.Wait(n.Name+" is "+string(want), within, func() bool { return c.rowOf(n).Status == want })
}

// ticking applies jobs that fire every second, and returns the check that each fire has run once, within a second.
func (c *Cluster) ticking(jobs int) (check func()) {
	for i := range jobs {
		spec := manualJob(fmt.Sprint("tick-", i), func(*model.Task) {})
		spec.Schedules = []model.Schedule{{Every: model.Duration(time.Second), Overlap: model.OverlapAllow}}
		spec.History = model.History{Runs: 1000}
		c.Apply(spec)
	}
	c.Run(7 * time.Second)
	from := time.Now()
	return func() {
		c.t.Helper()
		until := time.Now()
		c.Run(2 * time.Second)
		for i := range jobs {
			verdict := c.Check(fmt.Sprint("tick-", i), from, until, CheckOptions{})
			c.Report(verdict)
			if want := int(until.Sub(from) / time.Second); len(verdict.Late) < want {
				c.t.Errorf("job %d: %d of %d fires have run", i, len(verdict.Late), want)
			}
			for at, late := range verdict.Late {
				if late > time.Second {
					c.t.Errorf("job %d: the fire of %s started %s late", i, at, late)
				}
			}
		}
	}
}

// TestABrokenNodeCostsNoFire: it becomes faulty, stays so under another leader and another agent, is alerted, and comes
// back by its probe.
func TestABrokenNodeCostsNoFire(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		a := newAlerted(t, Options{})
		check := a.ticking(3)
		broken := a.Leader()
		broken.super.Break(errFullJournal)
		a.awaitStatus(broken, model.NodeFaulty, 5*time.Second)
		if f := a.rowOf(broken).Fault; f.Reason != errFullJournal.Error() || f.Worked[0].Node == broken.Name {
			t.Errorf("%+v", f)
		}
		a.expect(40*time.Second, 1, "node "+broken.Name+" cannot start work")
		check()

		broken.Crash()
		a.Run(5 * time.Second)
		broken.Start()
		a.expect(45*time.Second, 1)
		a.awaitStatus(broken, model.NodeFaulty, 0)

		broken.super.Break(nil)
		a.awaitStatus(broken, model.NodeReady, 32*time.Second)
		a.expect(40*time.Second, 0, "node "+broken.Name+" starts work again")
		a.CheckHashes()
	})
}

func TestMostNodesBroken(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		a := newAlerted(t, Options{})
		check := a.ticking(3)
		a.node("n1").super.Break(errFullJournal)
		a.node("n2").super.Break(errFullJournal)
		a.expect(45*time.Second, 2, "is faulty", "only work that no other node can run")
		check()
		if one, other := a.rowOf(a.node("n1")).Status, a.rowOf(a.node("n2")).Status; (one == model.NodeFaulty) == (other == model.NodeFaulty) {
			t.Errorf("n1 is %s, n2 %s", one, other)
		}
	})
}

// TestTheLastNodeInUseIsNotFaulty: some kinds of starts may still work there, and the others fail rather than wait.
func TestTheLastNodeInUseIsNotFaulty(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newAlerted(t, Options{}).Cluster
		c.ticking(1)
		broken := c.node(c.Record.Starts()[0].Node)
		broken.super.Break(errFullJournal)
		c.awaitStatus(broken, model.NodeFaulty, 10*time.Second)
		for _, n := range c.Nodes() {
			if id := c.rowOf(n).ID; n != broken {
				c.Propose(model.OpDrainNode, func(now model.Time) any { return fsm.DrainNode{At: now, ID: id, Status: model.NodeDraining} })
			}
		}
		c.awaitStatus(broken, model.NodeReady, 5*time.Second)
		c.Run(20 * time.Second)
		c.awaitStatus(broken, model.NodeReady, 0)
	})
}

//rota:suite long
func TestAFaultyNodeThatIsLostIsDown(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newAlerted(t, Options{}).Cluster
		c.ticking(1)
		n := c.node(c.Record.Starts()[0].Node)
		n.super.Break(errFullJournal)
		c.awaitStatus(n, model.NodeFaulty, 10*time.Second)
		c.Propose(model.OpSetPaused, func(now model.Time) any { return fsm.SetPaused{At: now, Job: jobNamed("tick-0"), Paused: true} })
		n.Crash()
		c.awaitStatus(n, model.NodeDown, 6*time.Minute)
		n.Start()
		c.awaitStatus(n, model.NodeFaulty, 10*time.Second)
	})
}

// TestAJobThatNoNodeCanFork makes no node faulty, although each refuses it as one without memory would.
func TestAJobThatNoNodeCanFork(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newAlerted(t, Options{Work: func(req proc.StartRequest) Outcome {
			if variable(req, "ROTA_JOB") == "bad" {
				return Outcome{Refusal: proc.ErrExhausted}
			}
			return Outcome{}
		}}).Cluster
		check := c.ticking(1)
		c.Apply(manualJob("bad", func(*model.Task) {}))
		c.startManual("bad", "run")
		c.Wait("the run has failed", 4*time.Minute, func() bool { return c.runOf("run").State == model.RunFailed })
		check()
		for _, n := range c.Nodes() {
			if row := c.rowOf(n); row.Status != model.NodeReady || row.RecoveredAt != 0 || row.Fault != nil {
				t.Errorf("%+v", row)
			}
		}
	})
}

// TestANodeBreaksLateInALargeRun: the first thousand shards have started too long ago to show that starts work elsewhere.
//
//rota:suite long
func TestANodeBreaksLateInALargeRun(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := NewCluster(t, Options{Work: func(proc.StartRequest) Outcome { return Outcome{After: 10 * time.Second} }})
		c.Apply(manualJob("big", func(task *model.Task) { task.Shards = &model.Shards{Count: 3000, MaxParallel: 150} }))
		c.startManual("big", "run-1")
		c.Run(145 * time.Second)
		broken := c.node("n2")
		broken.super.Break(errFullJournal)
		c.awaitStatus(broken, model.NodeFaulty, 20*time.Second)
	})
}
