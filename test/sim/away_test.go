package sim

import (
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/hashicorp/raft"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

// TestAwayWhileOthersWereReplaced: a node comes back to a cluster of which it knows nobody any more.
//
//rota:suite long
func TestAwayWhileOthersWereReplaced(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := NewCluster(t, Options{Nodes: 6, Founders: 3})
		nodes := c.Nodes()
		away := nodes[0]
		c.Wait("the cluster to have a name", time.Minute, func() bool { return c.Leader() != nil && c.Leader().Store().Read().Settings().Cluster != "" })
		c.Run(5 * time.Second)
		away.Kill()
		for _, n := range nodes[3:] {
			n.Start()
		}
		c.Wait("the new ones to work", time.Minute, c.settled)
		c.Run(time.Minute)
		leave := func(n *Node) {
			c.Wait("a leader", time.Minute, func() bool { return c.Leader() != nil })
			id := c.Leader().Store().Read().NodeByName(n.Name).ID
			c.Propose(model.OpSetNodeStatus, func(now model.Time) any {
				return fsm.SetNodeStatus{At: now, ID: id, Status: model.NodeLeft, By: "ann"}
			})
			c.Run(30 * time.Second)
		}
		leave(away)
		for _, n := range nodes[1:3] {
			n.Kill()
			leave(n)
		}
		for _, n := range nodes[:3] {
			id := raft.ServerID(c.Leader().Store().Read().NodeByName(n.Name).ID)
			if slices.ContainsFunc(c.Leader().agent.Servers(), func(s raft.Server) bool { return s.ID == id }) {
				t.Fatalf("%s is still a server", n.Name)
			}
		}
		away.Start()
		c.Wait("it to work again", 2*time.Minute, c.settled)
		c.Run(time.Minute)
		c.CheckHashes()
	})
}
