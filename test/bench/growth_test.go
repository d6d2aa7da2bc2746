package bench

import (
	"fmt"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/test/cluster"
	"github.com/rota-scheduler/rota/transport/api"
)

// TestGrowth: the leader's processor time in a small cluster and in a large one. It grows no more than
// linearly if a follower costs no more in the large one. Jobs run at the same rate in both, so that the
// leader makes plans.
func TestGrowth(t *testing.T) {
	skipIfShort(t)
	t.Run("small", func(t *testing.T) {
		together(t, 3, func(t *testing.T, b build) { measureLeader(t, b, founders) })
	})
	t.Run("large", func(t *testing.T) { // two large clusters at once would saturate the processors
		inTurns(t, 1, func(t *testing.T, b build) { measureLeader(t, b, size(50, 4)) })
	})
}

// founders is the number of servers with which the clusters of TestGrowth begin.
const founders = 3

func measureLeader(t *testing.T, b build, servers int) {
	c := b.start(t, cluster.Options{Nodes: servers, Found: founders})
	task := model.Task{Name: "t", Driver: model.DriverExec, Command: "/bin/true"}
	put(t, c.Client(0), specs(10, "tick", model.Schedule{Cron: "* * * * * *", Overlap: model.OverlapAllow, Jitter: model.Duration(time.Second)}, task))
	for _, n := range c.Nodes[founders:] {
		n.Start()
	}
	share := leadersShare(t, c, servers, time.Duration(size(15, 1))*time.Second)
	b.record(t, fmt.Sprintf("the leader of %d servers, 10 runs a second", servers), share, ofCore)
}

// leadersShare waits for a cluster of so many nodes, and returns what its leader's agent then uses within
// d, in percent of a core.
func leadersShare(t *testing.T, c *cluster.Cluster, nodes int, d time.Duration) float64 {
	t.Helper()
	cluster.Eventually(t, 2*time.Minute, fmt.Sprintf("%d nodes are registered", nodes), func() error {
		list, err := c.Client(0).Nodes(t.Context(), api.Page{PerPage: nodes}, api.Read{})
		if err == nil && len(list.Items) < nodes {
			err = fmt.Errorf("%d so far", len(list.Items))
		}
		return err
	})
	cluster.Until(t, time.Now().Add(d/2)) // it has settled
	leader := c.Leader()
	used := shareOfCore(t, []*cluster.Node{leader}, d)
	if now := c.Leader(); now != leader {
		t.Logf("the figure for %d nodes is too low: the leadership went from %s to %s meanwhile", nodes, leader.Name, now.Name)
	}
	return used.agents
}
