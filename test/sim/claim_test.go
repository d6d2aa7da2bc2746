package sim

import (
	"fmt"
	"math/rand/v2"
	"testing"
	"testing/synctest"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
)

// armOnce applies a job that is due once, and waits until its run is armed. It returns the run's node and time.
func (c *Cluster) armOnce(change func(*model.Task)) (*Node, time.Time) {
	c.t.Helper()
	due := time.Now().Add(8 * time.Second)
	spec := manualJob("once", change)
	spec.Schedules = []model.Schedule{{At: []model.Time{model.At(due)}}}
	c.Apply(spec)
	var holder *Node
	c.Wait("the run is armed", 5*time.Second, func() bool {
		v := c.freshest().Read()
		for _, n := range c.hosts() {
			if v.HoldsAny(c.rowOf(n).ID) {
				holder = n
			}
		}
		return holder != nil
	})
	return holder, due
}

// TestDueWorkLeavesAFailedNode checks that a run starts elsewhere within seconds if its node fails just before it is due.
func TestDueWorkLeavesAFailedNode(t *testing.T) {
	cutOff, powerOff := (*Cluster).isolate, func(_ *Cluster, n *Node) { n.LosePower(0) }
	cases := map[string]struct {
		opts   Options
		fault  func(*Cluster, *Node)
		starts int
		late   time.Duration
	}{
		"a server is cut off":  {Options{}, cutOff, 1, 6 * time.Second},
		"a server loses power": {Options{}, powerOff, 1, 6 * time.Second},
		"a worker is cut off":  {Options{Workers: 2}, cutOff, 1, 3 * time.Second},
		"a worker loses power": {Options{Workers: 2}, powerOff, 1, 3 * time.Second},
	}
	for name, tt := range sampled(t, cases, "a server is cut off", "a worker loses power") {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				c := NewCluster(t, tt.opts)
				holder, due := c.armOnce(func(*model.Task) {})
				c.Run(time.Until(due) - time.Second)
				tt.fault(c, holder)
				c.Run(45 * time.Second)
				c.Net.Heal()
				c.Run(10 * time.Second)
				starts := c.Record.Starts()
				if len(starts) != tt.starts || starts[len(starts)-1].Begin.Sub(due) > tt.late {
					t.Errorf("want %d starts, the last at most %s after %s: %v", tt.starts, tt.late, due, starts)
				}
			})
		})
	}
}

// applySpreadJobs applies twenty jobs that are each due every ten seconds, half a second apart, for 80 s.
func (c *Cluster) applySpreadJobs() {
	var specs []model.JobSpec
	for i := range 20 {
		spec := plainJob(fmt.Sprint("spread-", i))
		var times []model.Time
		for at := time.Second + time.Duration(i)*500*time.Millisecond; at < 80*time.Second; at += 10 * time.Second {
			times = append(times, model.At(time.Now().Add(at)))
		}
		spec.Schedules = []model.Schedule{{At: times}}
		specs = append(specs, spec)
	}
	c.Apply(specs...)
}

// worstStart returns the longest delay of the runs that keep accepts, and whether one of them has started twice.
func (c *Cluster) worstStart(keep func(Start, *model.Shard) bool) (late time.Duration, repeated bool) {
	v, seen := c.freshest().Read(), map[string]bool{}
	for _, s := range c.Record.Starts() {
		if !keep(s, v.Shard(s.Ref.RunID, s.Ref.Task, 0)) {
			continue
		}
		late = max(late, s.Begin.Sub(v.Run(s.Ref.RunID).ScheduledAt.Time()))
		repeated, seen[s.Ref.RunID] = repeated || seen[s.Ref.RunID], true
	}
	return late, repeated
}

// TestASilentLeaderDelaysOnlyClaimedRuns cuts the leader off at moments at which no run is between its claim and its end.
//
//rota:suite long
func TestASilentLeaderDelaysOnlyClaimedRuns(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	for range sized(1, 6) {
		synctest.Test(t, func(t *testing.T) {
			c := NewCluster(t, Options{})
			c.applySpreadJobs()
			afterStart := time.Duration(30+random.IntN(350)) * time.Millisecond
			c.Run(10*time.Second + time.Duration(random.IntN(20))*500*time.Millisecond + afterStart)
			c.isolate(c.Leader())
			c.Run(50 * time.Second)
			if late, repeated := c.worstStart(func(Start, *model.Shard) bool { return true }); late > 6*time.Second || repeated {
				t.Errorf("after a fault %s after a start, a run was %s late, and repeated is %t", afterStart, late, repeated)
			}
		})
	}
}

//rota:suite long
func TestKillingTheLeaderBarelyDelaysOtherNodes(t *testing.T) {
	for _, workers := range sized([]int{2}, []int{0, 2}) {
		synctest.Test(t, func(t *testing.T) {
			c := NewCluster(t, Options{Workers: workers})
			c.applySpreadJobs()
			c.Run(10*time.Second - 101*time.Millisecond) // a claim is about to be sent
			c.Leader().Kill()
			c.Run(15 * time.Second)
			late, repeated := c.worstStart(func(_ Start, s *model.Shard) bool { return len(s.Past) == 0 })
			if late > time.Second || repeated {
				t.Errorf("with %d workers, a run was %s late, and repeated is %t", workers, late, repeated)
			}
		})
	}
}

// TestAStartedAttemptIsNotMovedAfterTimeWentBack has all servers reboot with clocks that are behind, before they have
// heard of a start on a worker that is cut off.
//
//rota:suite long
func TestAStartedAttemptIsNotMovedAfterTimeWentBack(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := NewCluster(t, Options{Workers: 2, Work: endlessWork})
		holder, due := c.armOnce(func(task *model.Task) { task.StopAfter = model.Duration(2 * time.Minute) })
		c.Run(time.Until(due) - 10*time.Millisecond)
		c.isolate(holder)
		c.Run(time.Second)
		for _, n := range c.Nodes() {
			n.LosePower(0)
		}
		for _, n := range c.Nodes() {
			bootWithClock(n, -time.Minute)
		}
		for _, n := range c.workers {
			n.StepClock(-time.Minute)
		}
		c.awaitReplacement(c.Record.Starts()[0], due)
	})
}
