package sim

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/executor/proc"
	"github.com/rota-scheduler/rota/test/check"
)

// runPinned starts run "run" of a job that only a follower may run, and returns that node once the run has started.
func (c *Cluster) runPinned(change func(*model.Task)) *Node {
	c.t.Helper()
	node := c.followers()[0]
	job := manualJob("pinned", change)
	job.Constraints = []model.Constraint{{Attribute: "name", Value: node.Name}}
	c.Apply(job)
	c.startManual("pinned", "run")
	c.Wait("it runs", 5*time.Second, func() bool { return c.runOf("run").State == model.RunRunning })
	return node
}

func (c *Cluster) wantOneSuccess() {
	c.t.Helper()
	c.Wait("the run succeeds", 10*time.Minute, func() bool { return c.runOf("run").State == model.RunSucceeded })
	if starts := c.Record.Starts(); len(starts) != 1 {
		c.t.Errorf("the task ran %d times: %v", len(starts), starts)
	}
	c.CheckHashes()
}

// shortStopAfter replaces the ten minutes that a pinned task has by default.
const shortStopAfter = model.Duration(30 * time.Second)

func taking(d time.Duration) Options {
	return Options{Work: func(proc.StartRequest) Outcome { return Outcome{After: d} }}
}

// TestASuccessDuringACutIsNotRepeated checks that work which is known to have succeeded does not run again.
func TestASuccessDuringACutIsNotRepeated(t *testing.T) {
	for _, policy := range []string{model.OnLossRestart, model.OnLossFail} {
		for _, meanwhile := range []string{"nothing", "the agent crashes"} {
			t.Run(policy+"/"+meanwhile, func(t *testing.T) {
				synctest.Test(t, func(t *testing.T) {
					c := NewCluster(t, taking(8*time.Second))
					node := c.runPinned(func(task *model.Task) { task.OnNodeLoss, task.StopAfter = policy, shortStopAfter })
					c.isolate(node)
					c.Run(50 * time.Second)
					if c.freshest().Read().Shard("run", "t", 0).Losses != 1 {
						t.Fatal("the attempt was not marked as lost")
					}
					if meanwhile != "nothing" {
						node.Crash()
						node.Start()
					}
					c.Net.Heal()
					c.wantOneSuccess()
				})
			})
		}
	}
}

func TestATaskThatWaitsOutlivesTheLossOfContact(t *testing.T) {
	for name, cut := range map[string]func(c *Cluster, node *Node){
		"its node is cut off": func(c *Cluster, node *Node) { c.isolate(node) },
		"there is no quorum": func(c *Cluster, _ *Node) {
			for _, n := range c.Nodes() {
				c.isolate(n)
			}
		},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				c := NewCluster(t, taking(70*time.Second))
				cut(c, c.runPinned(func(task *model.Task) { task.OnNodeLoss = model.OnLossWait }))
				c.Run(time.Minute)
				c.Net.Heal()
				c.wantOneSuccess()
			})
		})
	}
}

func TestLostWorkRestartsAlthoughTheLeaderKeepsChanging(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := NewCluster(t, taking(time.Hour))
		node := c.runPinned(func(task *model.Task) { task.StopAfter = shortStopAfter })
		node.Kill()
		died, clients := time.Now(), newClients(c)
		defer clients.close()
		lost := func() bool { return c.freshest().Read().Shard("run", "t", 0).Losses > 0 }
		for range 3 {
			c.Run(12 * time.Second)
			before := c.Leader()
			clients.ask(check.Call{Op: check.Transfer, Node: before.Name})
			c.Wait("another node leads", 5*time.Second, func() bool { return c.Leader() != nil && c.Leader() != before })
		}
		c.Wait("the attempt is marked as lost", time.Minute, lost)
		if took := time.Since(died); took < 40*time.Second || took > 45*time.Second {
			t.Errorf("it was marked as lost after %s", took)
		}
	})
}
