package sim

import (
	"maps"
	"testing"
	"testing/synctest"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
)

// TestBootTrigger: a job runs once for each boot of a machine that it may run on, there, and for nothing else.
func TestBootTrigger(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		c := NewCluster(t, Options{})
		c.Wait("the newest format", time.Minute, func() bool { return c.Leader().Store().Read().Settings().Format == model.Format })
		first, second, excluded := c.Leader(), c.followers()[0], c.followers()[1]
		job := everySecond("at-boot")
		job.Schedules, job.Triggers = nil, []model.Trigger{{Kind: model.TriggerBoot, Delay: model.Duration(20 * time.Second)}}
		job.Constraints = []model.Constraint{{Attribute: "name", Operator: model.OpNotEqual, Value: excluded.Name}}
		c.Apply(job)
		want := func(after string, runs map[string]int) {
			t.Helper()
			c.Wait("all nodes", time.Minute, c.settled)
			c.Run(25 * time.Second)
			v, got := c.Leader().Store().Read(), map[string]int{}
			for r := range v.Runs(model.JobKey{Namespace: model.DefaultNamespace, Name: job.Name}) {
				if got[v.NodeName(r.Origin)]++; r.State != model.RunSucceeded || r.Nodes[0] != v.NodeName(r.Origin) {
					t.Errorf("after %s: %+v", after, r)
				}
			}
			if !maps.Equal(got, runs) {
				t.Fatalf("after %s the runs are %v, want %v", after, got, runs)
			}
		}
		reboot := func(nodes ...*Node) {
			for _, n := range nodes {
				n.LosePower(0)
			}
			c.Run(5 * time.Second)
			for _, n := range nodes {
				n.Start()
			}
		}
		want("the apply", map[string]int{})
		reboot(first)
		c.Run(15 * time.Second)
		for r := range first.Store().Read().AllRuns("") {
			t.Errorf("before its delay: %+v", r)
		}
		want("a boot", map[string]int{first.Name: 1})
		first.Crash()
		first.Start()
		want("a restart of the agent", map[string]int{first.Name: 1})
		reboot(first, second, excluded)
		want("a boot of all", map[string]int{first.Name: 2, second.Name: 1})
		c.CheckHashes()
	})
}
