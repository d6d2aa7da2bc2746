package sim

import (
	"fmt"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/executor/proc"
	"github.com/rota-scheduler/rota/scheduling/leader"
)

// TestSlowApplyCostsNoLease makes one large entry take minutes to apply, half of it before the commit and half during
// it. Running jobs are not killed, a fire that a node already holds and need not claim starts on time, and
// the leader stays.
func TestSlowApplyCostsNoLease(t *testing.T) {
	const stall = 2 * time.Minute // longer than stop_after, and than the wait for a lost node
	cases := map[string]func(*Cluster) []*Node{
		"every node": (*Cluster).Nodes,
		"followers":  (*Cluster).followers,
	}
	for name, slow := range sampled(t, cases, "followers") {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				c := NewCluster(t, Options{Work: func(proc.StartRequest) Outcome { return Outcome{After: time.Hour} }})
				c.Apply(manualJob("long", func(task *model.Task) { task.Shards = &model.Shards{PerNode: true} }))
				c.startManual("long", "r")
				c.Run(5 * time.Second)
				due := time.Now().Truncate(time.Second).Add(5 * time.Second) // after a lease from now has lapsed
				held := manualJob("held", func(task *model.Task) { task.Idempotent = true })
				held.Schedules = []model.Schedule{{At: []model.Time{model.At(due)}}}
				c.Apply(held)
				c.Run(100 * time.Millisecond)

				leader := c.Leader()
				for _, n := range slow(c) {
					var calls atomic.Int32
					n.Store().StallApply(func() {
						if calls.Add(1) <= 2 {
							time.Sleep(stall)
						}
					})
				}
				var many []model.JobSpec
				for i := range 200 {
					many = append(many, manualJob(fmt.Sprint("job-", i), func(*model.Task) {}))
				}
				// Its fires fill Raft's queue of entries on a follower that is slower than the leader.
				busy := everySecond("busy")
				busy.Schedules[0].Overlap = model.OverlapAllow
				c.applyOnce(append(many, busy)...)
				c.Run(2*stall + 10*time.Second)

				long, fired := c.startsOf("long")[""], c.startsOf("held")[due.UTC().Format(time.RFC3339)]
				if len(long) != len(c.Nodes()) || len(fired) != 1 || fired[0].Begin.Sub(due) > c.Timing.Skew {
					t.Fatalf("the long job started %d times on %d nodes; the fire for %s started as %+v", len(long), len(c.Nodes()), due, fired)
				}
				for _, s := range long {
					if !s.End.IsZero() {
						t.Errorf("the job on %s ended as %s", s.Node, s.Outcome)
					}
				}
				if c.Leader() != leader {
					t.Error("the leader has changed")
				}
				c.CheckHashes()
			})
		})
	}
}

// applyOnce proposes jobs once, and does not wait until they are applied.
func (c *Cluster) applyOnce(specs ...model.JobSpec) {
	agent := c.Leader().agent
	cmd := model.PutJobs{At: agent.Now()}
	for _, spec := range specs {
		spec.Namespace = model.DefaultNamespace
		next, err := leader.FirstInstants(&spec, cmd.At)
		if err != nil {
			c.t.Fatal(err)
		}
		cmd.Jobs = append(cmd.Jobs, model.PutJob{Spec: spec, Next: next})
	}
	go func() {
		if _, _, err := agent.Propose(c.t.Context(), model.OpPutJobs, cmd); err != nil {
			c.t.Errorf("applying %d jobs: %v", len(specs), err)
		}
	}()
}
