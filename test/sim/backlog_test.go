package sim

import (
	"fmt"
	"testing"
	"testing/synctest"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

// TestNewLeaderContinuesTheBacklog kills the leader after the first of several entries that pass a success to its
// followers. The backlog is split so that it stalls no node, and each follower must still get the success.
//
//rota:suite long
func TestNewLeaderContinuesTheBacklog(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const followers = 3000
		c := NewCluster(t, Options{})
		c.Wait("the cluster writes the newest format", time.Minute, func() bool { return c.freshest().Read().Settings().Supports(model.FeatureBacklog) })
		jobs := []model.JobSpec{manualJob("first", func(*model.Task) {}), manualJob("second", func(*model.Task) {})}
		for i := range followers {
			job := manualJob(fmt.Sprint("follower-", i), func(*model.Task) {})
			job.After = []string{"first", "second"} // so that none starts
			jobs = append(jobs, job)
		}
		c.Apply(jobs...)
		leader := c.Leader()
		leader.Store().StallApply(func() { time.Sleep(100 * time.Millisecond) })
		c.startManual("first", "r")
		first := model.JobKey{Namespace: model.DefaultNamespace, Name: "first"}
		c.Wait("the success is in the backlog", time.Minute, func() bool { return c.freshest().Read().HasBacklog(first) })
		leader.Kill()
		c.Run(100 * time.Millisecond)
		c.Wait("the backlog is empty", time.Minute, func() bool { return !c.freshest().Read().HasBacklog(first) })
		if noted := notedSuccesses(c.freshest().Read(), first, "r"); noted != followers {
			t.Errorf("%d of %d followers have the success", noted, followers)
		}
		c.Run(time.Second)
		c.CheckHashes()
	})
}

func notedSuccesses(v *fsm.View, upstream model.JobKey, run string) (n int) {
	for f := range v.Followers(upstream) {
		if f.RunID == run {
			n++
		}
	}
	return n
}
