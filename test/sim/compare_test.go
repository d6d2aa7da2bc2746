package sim

import (
	"errors"
	"testing"
	"testing/synctest"
	"time"

	"github.com/hashicorp/raft"

	"github.com/rota-scheduler/rota/cmd/rota/agent/replicas"
	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

// alter has the replica of one node do what the log does not say.
func (n *Node) alter(job string) {
	n.store.Apply(&raft.Log{Index: n.store.Index(), Type: raft.LogCommand, Data: fsm.Encode(model.OpSetPaused, fsm.SetPaused{
		At: n.agent.Now(), Job: model.JobKey{Namespace: model.DefaultNamespace, Name: job}, Paused: true,
	})})
}

// fault returns what an agent says that it cannot go on with, if it does.
func (n *Node) fault() error {
	select {
	case err := <-n.agent.Fatal():
		return err
	default:
		return nil
	}
}

// Time between two comparisons, and a little more than that.
const (
	compareEvery  = 10 * time.Second
	compareWithin = compareEvery + 5*time.Second
)

// TestOddReplicaStops: the state of one of three nodes is another than the log says. It stops, the
// others go on, and its machine comes back as a new node.
//
//rota:suite long
func TestOddReplicaStops(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := NewCluster(t, Options{CompareEvery: compareEvery})
		c.Apply(everySecond("tick"))
		c.Run(compareWithin)
		for _, n := range c.Nodes() {
			if err := n.fault(); err != nil {
				t.Fatalf("%s ended while all states were equal: %v", n.Name, err)
			}
		}
		odd := c.Nodes()[0]
		odd.alter("tick")
		var err error
		c.Wait("the odd node stops", compareWithin, func() bool { err = odd.fault(); return err != nil })
		if !errors.Is(err, replicas.ErrStateDiffers) {
			t.Errorf("it ended with %v", err)
		}
		odd.Kill()
		c.Wait("the others go on", time.Minute, func() bool { return c.Leader() != nil })
		odd.Wipe()
		odd.Start()
		c.Wait("it is back as a new node", 2*time.Minute, c.settled)
		c.CheckHashes()
		for _, n := range c.Nodes() {
			if err := n.fault(); err != nil {
				t.Errorf("%s ended too: %v", n.Name, err)
			}
		}
	})
}

// TestTwoReplicasDiffer: nobody knows which of two is right. Both say so, and go on.
func TestTwoReplicasDiffer(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := NewCluster(t, Options{Nodes: 2, CompareEvery: compareEvery})
		c.Apply(everySecond("tick"))
		c.Run(time.Second)
		c.Nodes()[1].alter("tick")
		differ := func() bool {
			loads := c.Leader().agent.Loads(t.Context())
			for _, n := range c.Nodes() {
				if !loads[n.agent.ID()].StateDiffers {
					return false
				}
			}
			return true
		}
		c.Wait("both say that they differ", compareWithin, differ)
		for _, n := range c.Nodes() {
			if err := n.fault(); err != nil {
				t.Errorf("%s ended: %v", n.Name, err)
			}
		}
	})
}
