package sim

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/executor/proc"
)

// TestRemovedNode: a node whose machine is gone is removed. It leaves Raft at once, and what ran
// there starts elsewhere no sooner than its own supervisor would have ended it.
func TestRemovedNode(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := NewCluster(t, Options{Work: func(proc.StartRequest) Outcome { return Outcome{After: 5 * time.Minute} }})
		c.Apply(manualJob("long", func(*model.Task) {}))
		for _, id := range []string{"run-1", "run-2", "run-3"} {
			c.startManual("long", id)
			c.Wait("it runs", 5*time.Second, func() bool { return c.runOf(id).State == model.RunRunning })
		}
		var gone *Node
		var first Start
		for _, s := range c.Record.Starts() {
			if n := c.node(s.Node); n != c.Leader() {
				gone, first = n, s
			}
		}
		id, cut := gone.agent.ID(), time.Now()
		c.isolate(gone) // to the others that is the same as a loss, and its processes live on
		c.Run(10 * time.Second)
		c.Propose(model.OpSetNodeStatus, func(now model.Time) any {
			return fsm.SetNodeStatus{At: now, ID: id, Status: model.NodeLeft, By: "test"}
		})
		c.Wait("it is no server any more", 10*time.Second, func() bool { return len(c.Leader().agent.Servers()) == 2 })
		c.Wait("its work starts elsewhere", time.Minute, func() bool { return len(c.attemptsOf(first)) == 2 })
		attempts := c.attemptsOf(first)
		if took := attempts[1].Begin.Sub(cut); took < 40*time.Second || attempts[0].End.After(attempts[1].Begin) {
			t.Errorf("started elsewhere %s after the loss: %v", took, attempts)
		}
		c.Net.Heal()
		c.Wait("the machine is back, and takes part again", 3*time.Minute, func() bool { return len(c.Leader().agent.Servers()) == 3 && c.settled() })
	})
}
