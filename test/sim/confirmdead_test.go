package sim

import (
	"errors"
	"testing"
	"testing/synctest"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/executor/proc"
)

// TestDeadNodeComesBack: a node that was cut off is confirmed as dead while it runs. Once it is
// back, it works like any other.
func TestDeadNodeComesBack(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := NewCluster(t, Options{Work: func(proc.StartRequest) Outcome { return Outcome{After: 10 * time.Second} }})
		var victim *Node
		for _, n := range c.Nodes() {
			if n != c.Leader() {
				victim = n
			}
		}
		c.isolate(victim)
		c.Run(8 * time.Second)
		row := c.freshest().Read().NodeByName(victim.Name)
		c.Propose(model.OpConfirmDead, func(now model.Time) any {
			return fsm.ConfirmDead{At: now, ID: row.ID, Life: row.Incarnation, By: "ann"}
		})
		c.Net.Heal()
		select {
		case <-victim.agent.Fatal():
			victim.Crash()
			victim.Start() // as its supervisor does
		case <-time.After(10 * time.Second):
			t.Error("its agent goes on under the incarnation that was confirmed as dead")
		}
		c.Wait("all work again", time.Minute, c.settled)
		for n := range c.freshest().Read().Nodes() {
			if n.Name != victim.Name {
				c.Propose(model.OpSetNodeStatus, func(now model.Time) any {
					return fsm.SetNodeStatus{At: now, ID: n.ID, Status: model.NodeMaintenance, By: "ann"}
				})
			}
		}
		c.Apply(manualJob("j", func(*model.Task) {}))
		c.startManual("j", "run-1")
		c.Run(20 * time.Second)
		if starts := c.Record.Starts(); len(starts) != 1 || c.runOf("run-1").State != model.RunSucceeded {
			t.Errorf("its work was started %d times, the run is %s", len(starts), c.runOf("run-1").State)
		}
	})
}

// TestWhoAnswersIsNotDead: a node that is a cluster by itself has no other to say so.
func TestWhoAnswersIsNotDead(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := NewCluster(t, Options{Nodes: 1})
		n := c.Leader()
		if _, err := n.agent.ConfirmDead(t.Context(), n.store.Read().NodeByName(n.Name), "ann"); !errors.Is(err, model.ErrConflict) {
			t.Errorf("it is confirmed as dead: %v", err)
		}
	})
}
