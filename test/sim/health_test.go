package sim

import (
	"fmt"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// TestHealthOfClocks steps the clock of one node, and then those of the others.
func TestHealthOfClocks(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := NewCluster(t, Options{})
		clients := newClients(c)
		defer clients.close()
		odd := c.Nodes()[0]
		want := func(status, summary string) {
			t.Helper()
			c.Run(3 * time.Second)
			h, err := clients.apis[odd.Name].ClusterHealth(t.Context(), api.HealthQuery{})
			if err != nil || h.Status != status || !strings.Contains(h.Summary, summary) {
				t.Errorf("%s: %s, %v; want %s: %s", h.Status, h.Summary, err, status, summary)
			}
		}
		want(api.HealthOK, "is the leader")
		odd.StepClock(time.Minute)
		want(api.HealthDegraded, "the clock of node "+odd.Name+" is 1m0s ahead of the other clocks")
		for _, n := range c.Nodes()[1:] {
			n.StepClock(time.Minute)
		}
		want(api.HealthDegraded, "cluster time, which schedules follow, is 1m0s behind")
	})
}

// TestSplitGossipIsAProblemAndRemovesNoServer blocks only the gossip of one server, for longer than remove-dead-after.
func TestSplitGossipIsAProblemAndRemovesNoServer(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := NewCluster(t, Options{Nodes: 4})
		clients := newClients(c)
		defer clients.close()
		leader, lost := c.Leader(), c.Nodes()[0]
		if lost == leader {
			lost = c.Nodes()[1]
		}
		findings := func() string {
			h, err := clients.apis[leader.Name].ClusterHealth(t.Context(), api.HealthQuery{})
			if err != nil {
				t.Fatal(err)
			}
			return fmt.Sprint(h.Findings)
		}
		c.Net.gossip.Isolate(lost.IP)
		c.Propose(model.OpPutSettings, func(now model.Time) any {
			return fsm.PutSettings{At: now, Settings: model.ClusterSettings{RemoveDeadAfter: model.Duration(20 * time.Second)}}
		})
		c.Run(time.Minute)
		if got := findings(); !strings.Contains(got, "gossip is split") || len(leader.agent.Servers()) != 4 {
			t.Errorf("Raft has %d servers, and health says: %s", len(leader.agent.Servers()), got)
		}
		c.Net.Heal()
		c.Wait("the end of the problem", time.Minute, func() bool { return !strings.Contains(findings(), "gossip") })
	})
}
