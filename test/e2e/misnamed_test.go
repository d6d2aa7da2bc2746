package e2e

import (
	"errors"
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/test/cluster"
	"github.com/rota-scheduler/rota/transport/api"
)

// withNamesake starts a cluster of three. A fourth node, which is down, has the name of
// one of them.
func withNamesake(t *testing.T, name string) *cluster.Cluster {
	return cluster.Start(t, cluster.Options{Nodes: 4, Found: 3, NodeArgs: func(i int) []string {
		if i == 3 {
			return []string{"--name", name}
		}
		return nil
	}})
}

// TestMisnamedNewcomer: a node that was started with the name of another one is kept
// out, and stays out while the owner of the name is down for a while.
//
//rota:suite long
func TestMisnamedNewcomer(t *testing.T) {
	t.Parallel()
	const name = "n2"
	c := withNamesake(t, name)
	owner, newcomer, asked := c.Nodes[1], c.Nodes[3], c.Nodes[0]
	id := nodesNamed(t, asked, name)[0].ID
	newcomer.Start()
	cluster.Eventually(t, rejoinWithin, "the newcomer to be seen", func() error {
		if n := nodesNamed(t, asked, name); len(n) != 1 || len(n[0].Namesakes) != 1 {
			return fmt.Errorf("%+v", n)
		}
		return nil
	})
	<-time.After(20 * time.Second) // longer than it takes to notice that a node is dead
	restartAgents(t, c.Nodes[0], c.Nodes[2])
	owner.Kill()
	cluster.Eventually(t, rejoinWithin, "the owner's absence to be noticed", func() error {
		if n := nodesNamed(t, asked, name); len(n) != 1 || n[0].ID != id || n[0].Status != model.NodeDown {
			return fmt.Errorf("%+v", n)
		}
		return nil
	})
	<-time.After(10 * time.Second) // several looks of the leader at its members
	owner.Start()
	cluster.Eventually(t, rejoinWithin, "the owner to be back", func() error {
		list, err := asked.Client().Nodes(t.Context(), api.Page{}, api.Read{})
		if err != nil {
			return err
		}
		i := slices.IndexFunc(list.Items, func(n api.Node) bool { return n.ID == id })
		if len(list.Items) != 3 || i < 0 || list.Items[i].Name != name || list.Items[i].Status != model.NodeReady || !list.Items[i].Voter {
			return fmt.Errorf("%+v", list.Items)
		}
		return nil
	})
}

// TestReplacedElsewhere: a node that comes with the name of one that was stopped takes
// its place at once, also at another address.
//
//rota:suite long
func TestReplacedElsewhere(t *testing.T) {
	t.Parallel()
	for name, between := range map[string]func(*testing.T, *cluster.Cluster){
		"at once":                            func(*testing.T, *cluster.Cluster) {},
		"after the others' agents restarted": func(t *testing.T, c *cluster.Cluster) { restartAgents(t, c.Nodes[0], c.Nodes[2]) },
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			const name = "n2"
			c := withNamesake(t, name)
			old := nodesNamed(t, c.Nodes[0], name)[0].ID
			c.Nodes[1].Kill()
			between(t, c)
			c.Nodes[3].Start()
			waitNew(t, c.Nodes[0], name, old)
			cluster.Eventually(t, rejoinWithin, "the new node to vote", func() error {
				if n := nodesNamed(t, c.Nodes[0], name); len(n) != 1 || n[0].ID == old || !n[0].Voter || n[0].Status != model.NodeReady {
					return fmt.Errorf("%+v", n)
				}
				return nil
			})
		})
	}
}

// restartAgents has new agents in the place of those of some nodes, one after the other: they
// have forgotten whom they had heard of.
func restartAgents(t *testing.T, nodes ...*cluster.Node) {
	t.Helper()
	for _, n := range nodes {
		before := n.AgentPID()
		n.KillAgent()
		cluster.Eventually(t, rejoinWithin, "a new agent that knows a leader", func() error {
			leader, err := n.Client().Leader(t.Context())
			if err == nil && n.AgentPID() == before {
				err = errors.New("the old agent answers")
			}
			if err != nil {
				return fmt.Errorf("leader %+v: %w", leader, err)
			}
			return nil
		})
	}
}
