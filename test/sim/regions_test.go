package sim

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// farRegions leaves the worst link to the second and third region when the first is lost.
var farRegions = Distances{RoundTrips: [3]time.Duration{40 * time.Millisecond, 120 * time.Millisecond, 250 * time.Millisecond}, Loss: 0.03}

func (c *Cluster) settings() *model.Settings { return c.freshest().Read().Settings() }

// leaderOutside returns a leader in another region than the given one, or nil.
func (c *Cluster) leaderOutside(region int) *Node {
	for _, n := range c.nodes {
		if regionOf(n.IP) != region && n.Up() && n.agent.IsLeader() {
			return n
		}
	}
	return nil
}

func (c *Cluster) finding(n *Node, check string) api.Finding {
	c.t.Helper()
	clients := newClients(c)
	defer clients.close()
	health, err := clients.apis[n.Name].ClusterHealth(context.Background(), api.HealthQuery{})
	if err != nil {
		c.t.Fatal(err)
	}
	for _, f := range health.Findings {
		if f.Check == check {
			return f
		}
	}
	c.t.Fatalf("no finding %q in %+v", check, health)
	return api.Finding{}
}

//rota:suite long
func TestALostRegionLeavesAStableLeader(t *testing.T) {
	for region := range sized(1, 3) {
		t.Run(fmt.Sprint("region ", region+1), func(t *testing.T) {
			t.Parallel()
			synctest.Test(t, func(t *testing.T) {
				c := NewCluster(t, Options{Nodes: 5, Distances: farRegions})
				need := model.RaftTimingsFor(model.Duration(250*time.Millisecond), 0)
				c.Wait("timings for the longest link", time.Minute, func() bool { return c.settings().RaftTimings().Covers(need) })
				elections := len(c.settings().Elections)
				c.cutRegion(c.nodes[region])
				c.Wait("a leader in the other regions", 10*time.Second, func() bool { return c.leaderOutside(region) != nil })
				c.Run(150 * time.Second)
				c.Wait("a leader at the end", 10*time.Second, func() bool { return c.leaderOutside(region) != nil })
				// Losses are random, so one election may follow the first. The promise is at most two.
				if s := c.settings(); len(s.Elections) > elections+2 || !s.RaftTimings().Covers(need) {
					t.Errorf("%d elections, and timings of %+v that no longer suit the lost region", len(s.Elections)-elections, s.RaftTimings())
				}
			})
		})
	}
}

// The operator must be able to undo the setting, which takes a leader.
func TestTooShortATimeoutStillElectsALeader(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		far := 250 * time.Millisecond
		c := NewCluster(t, Options{Distances: Distances{RoundTrips: [3]time.Duration{far, far, far}}})
		c.Wait("longer timings", time.Minute, func() bool { return c.settings().MeasuredTimings != nil })
		set := func(timeout model.Duration) {
			c.Propose(model.OpPutSettings, func(now model.Time) any {
				return fsm.PutSettings{At: now, Settings: model.ClusterSettings{RaftTimeout: timeout}}
			})
		}
		set(model.MinRaftTimeout)
		c.Run(15 * time.Second)
		if f := c.finding(c.Leader(), api.CheckTimings); f.Status != api.HealthInfo || !strings.Contains(f.Advice, "auto") {
			t.Errorf("health does not mention the short timeout: %+v", f)
		}
		old := c.Leader()
		old.LosePower(0)
		c.Wait("a new leader", 10*time.Second, func() bool { return c.Leader() != nil })
		set(0)
		if got := c.settings().RaftTimings(); got.Heartbeat <= model.MinRaftTimeout {
			t.Errorf("the timings are %+v after the return to automatic", got)
		}
	})
}

func TestALANKeepsTheDefaultTimings(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := NewCluster(t, Options{Distances: Distances{RoundTrips: [3]time.Duration{time.Millisecond, 2 * time.Millisecond, 5 * time.Millisecond}}})
		c.Run(30 * time.Second)
		if s := c.settings(); s.MeasuredTimings != nil || len(s.Elections) > 0 {
			t.Errorf("timings %+v, elections %v", s.MeasuredTimings, s.Elections)
		}
	})
}

func TestADiskThatBecomesSlowIsNamedUntilItRecovers(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := NewCluster(t, Options{})
		c.Wait("the newest log format", 30*time.Second, func() bool { return c.settings().Format == model.Format })
		slow := c.nodes[1]
		slow.slow.Store(int64(500 * time.Millisecond))
		for range 6 {
			c.Propose(model.OpPutSettings, func(now model.Time) any { return fsm.PutSettings{At: now} })
			c.Run(time.Second)
		}
		c.Wait("a record of the disk, and longer timings", 20*time.Second, func() bool {
			return len(c.settings().SlowDisks) == 1 && c.settings().MeasuredTimings != nil
		})
		if f := c.finding(c.nodes[0], api.CheckLogWrite); f.Status != api.HealthDegraded || !strings.Contains(f.Text, "node n2") {
			t.Errorf("health does not name the disk: %+v", f)
		}
		slow.slow.Store(int64(time.Millisecond)) // and nothing is written any more
		c.Wait("the end of the record, and the default timings", 4*time.Minute, func() bool {
			s := c.settings()
			return s.SlowDisks[0].Until != 0 && s.RaftTimings() == model.RaftTimingsFor(0, 0)
		})
		if f := c.finding(c.nodes[0], api.CheckLogWrite); f.Status != api.HealthOK {
			t.Errorf("after the recovery: %+v", f)
		}
	})
}

func TestRepeatedElectionsDegradeHealthButTransfersDoNot(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := NewCluster(t, Options{})
		c.Wait("the newest log format", 30*time.Second, func() bool { return c.settings().Format == model.Format })
		for range model.RepeatedElections {
			if _, err := c.Leader().agent.TransferLeadership(context.Background()); err != nil {
				t.Fatal(err)
			}
			c.Run(2 * time.Second)
		}
		if f := c.finding(c.Leader(), api.CheckElections); f.Status != api.HealthOK || len(c.settings().Elections) > 0 {
			t.Errorf("after transfers: %+v", f)
		}
		c.isolate(c.Leader())
		c.Run(3 * time.Second)
		c.mendAll()
		for range model.RepeatedElections - 1 {
			c.Run(5 * time.Second)
			old := c.Leader()
			old.Crash()
			c.Run(time.Second)
			old.Start()
		}
		c.Run(5 * time.Second)
		if f := c.finding(c.Leader(), api.CheckElections); f.Status != api.HealthDegraded {
			t.Errorf("after %d lost leaders: %+v", model.RepeatedElections, f)
		}
	})
}
