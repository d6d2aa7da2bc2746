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

// TestLeaderRegion prefers a region whose only node does not vote, and then moves the leadership away by hand.
func TestLeaderRegion(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := NewCluster(t, Options{Nodes: 4, Founders: 3, Regions: map[string]string{"n1": "eu", "n2": "eu", "n3": "eu", "n4": "us"}})
		preferred, clients := c.node("n4"), newClients(c)
		defer clients.close()
		client := clients.apis["n1"]
		preferred.Start()
		c.Wait("n4 to register", time.Minute, func() bool { return c.rowOf(preferred) != nil })
		c.Run(time.Second)
		prefer := func(region string) error {
			var put api.PutSettings
			put.LeaderRegion = region
			_, err := client.PutSettings(t.Context(), put)
			return err
		}
		if err := prefer("su"); api.ErrorCode(err) != api.CodeInvalid || !strings.Contains(err.Error(), "regions are eu, us") {
			t.Errorf("a misspelt region: %v", err)
		}
		if err := prefer("us"); err != nil {
			t.Fatal(err)
		}
		c.Wait("n4 to lead", 2*time.Minute, func() bool { return c.Leader() == preferred })

		c.Run(5 * time.Second)
		if _, err := client.TransferLeader(t.Context()); err != nil {
			t.Fatal(err)
		}
		c.Run(time.Minute)
		health, err := client.ClusterHealth(t.Context(), api.HealthQuery{})
		if c.Leader() == preferred || err != nil || !strings.Contains(fmt.Sprint(health.Findings), "because of rota leader transfer") {
			t.Errorf("a minute after a manual transfer, %s leads, and health is %+v, %v", c.Leader().Name, health, err)
		}
	})
}

// TestVotesAndLeadershipMoveOverLossyLinks checks that packet loss does not keep the nodes from counting as settled.
func TestVotesAndLeadershipMoveOverLossyLinks(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		regions := map[string]string{"n1": "a", "n2": "b", "n3": "b", "n4": "c"}
		c := NewCluster(t, Options{Nodes: 4, Founders: 3, Regions: regions, Distances: farRegions})
		preferred := c.node("n4")
		preferred.Start()
		began := time.Now()
		c.Wait("region c to get a vote", 5*time.Minute, func() bool {
			leader := c.Leader()
			return leader != nil && len(leader.agent.Voters()) == 3 && leader.agent.Voters()[preferred.agent.ID()]
		})
		c.Propose(model.OpPutSettings, func(now model.Time) any {
			return fsm.PutSettings{At: now, Settings: model.ClusterSettings{LeaderRegion: "c"}}
		})
		c.Wait("n4 to lead", 5*time.Minute, func() bool { return c.Leader() == preferred })
		t.Logf("n4 leads %s after its start", time.Since(began))
	})
}
