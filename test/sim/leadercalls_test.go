package sim

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// silenceLeaderDuringChain runs two tasks in sequence on a node, and freezes the leader just before the first one ends.
// The tasks must take a second. It calls observe every 10 ms, and returns the time at which the second task started.
func (c *Cluster) silenceLeaderDuringChain(on *Node, observe func()) time.Time {
	c.t.Helper()
	job := manualJob("chain", func(*model.Task) {})
	next := job.Tasks[0]
	next.Name, next.DependsOn = "next", []string{job.Tasks[0].Name}
	job.Tasks = append(job.Tasks, next)
	job.Constraints = []model.Constraint{{Attribute: "name", Value: on.Name}}
	c.Apply(job)
	c.startManual("chain", "run")
	c.Wait("the first task starts", 5*time.Second, func() bool { return len(c.Record.Starts()) == 1 })
	c.Run(time.Until(c.Record.Starts()[0].Begin.Add(990 * time.Millisecond)))
	old := c.Leader()
	old.Freeze()
	defer old.Thaw()
	for frozen := time.Now(); len(c.Record.Starts()) < 2; {
		if time.Since(frozen) > time.Minute {
			c.t.Fatal("the second task does not start")
		}
		c.Run(10 * time.Millisecond)
		observe()
	}
	return c.Record.Starts()[1].Begin
}

func TestReportsDoNotWaitForASilentLeader(t *testing.T) {
	for name, workers := range map[string]int{"server": 0, "worker": 1} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				options := taking(time.Second)
				options.Workers = workers
				c := NewCluster(t, options)
				c.Run(10 * time.Second)
				node, followers := c.followers()[0], c.followers()
				if workers > 0 {
					node = c.workers[0]
					c.followingPrimary(node)
				}
				var elected time.Time
				started := c.silenceLeaderDuringChain(node, func() {
					if elected.IsZero() && (followers[0].agent.IsLeader() || followers[1].agent.IsLeader()) {
						elected = time.Now()
					}
				})
				if delay := started.Sub(elected); delay > 1500*time.Millisecond {
					t.Errorf("the second task started %s after the election", delay)
				}
			})
		})
	}
}

func TestAForwardedWriteDoesNotWaitForASilentLeader(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := NewCluster(t, Options{})
		c.Run(10 * time.Second)
		clients := newClients(c)
		defer clients.close()
		followers, old := c.followers(), c.Leader()
		client := clients.apis[followers[0].Name]
		if _, err := client.PutSettings(t.Context(), api.PutSettings{}); err != nil { // opens the connection to the leader
			t.Fatal(err)
		}
		old.Freeze()
		defer old.Thaw()
		result := make(chan error, 1)
		go func() {
			_, err := client.PutSettings(t.Context(), api.PutSettings{})
			result <- err
		}()
		c.Wait("the election", time.Minute, func() bool { return followers[0].agent.IsLeader() || followers[1].agent.IsLeader() })
		elected := time.Now()
		err := <-result
		if delay := time.Since(elected); api.ErrorCode(err) != api.CodeUnknownFate || delay > 750*time.Millisecond {
			t.Errorf("%s after the election: %v", delay, err)
		}
	})
}

func TestAWorkerRepeatsItsReportsWhenItLeavesASilentLeader(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		options := taking(time.Second)
		options.Workers = 1
		c := NewCluster(t, options)
		c.Run(10 * time.Second)
		w := c.workers[0]
		primary := func() string {
			name, _ := w.worker.Servers()
			return name
		}
		c.Wait("the worker's primary leads", 10*time.Minute, func() bool {
			if primary() == c.Leader().Name {
				return true
			}
			w.Crash()
			w.Start()
			c.Run(10 * time.Second)
			return false
		})
		old := primary()
		var switched time.Time
		started := c.silenceLeaderDuringChain(w, func() {
			if switched.IsZero() && primary() != old {
				switched = time.Now()
			}
		})
		if delay := started.Sub(switched); delay > 500*time.Millisecond {
			t.Errorf("the second task started %s after the worker had changed its primary", delay)
		}
	})
}
