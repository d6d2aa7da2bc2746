package bench

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/test/cluster"
)

// TestSecuredTriggers: what a triggered run costs a cluster with a key file, beside the released program
// without one. Both work in turns, so that other work on the machine meets both.
func TestSecuredTriggers(t *testing.T) {
	rounds, runs := size(15, 1), size(600, 20)
	clusters := []*cluster.Cluster{
		cluster.Start(t, cluster.Options{Program: cluster.Released(t)}),
		cluster.Start(t, cluster.Options{}),
		cluster.Start(t, cluster.Options{KeyFile: cluster.NewKeyFile(t)}),
	}
	job := fsm.JobSpec{
		Namespace: fsm.DefaultNamespace, Name: "now",
		Tasks:   []fsm.Task{{Name: "t", Driver: fsm.DriverExec, Command: "/bin/true"}},
		History: fsm.History{Runs: 10_000},
	}
	each := make([][]time.Duration, len(clusters))
	for _, c := range clusters {
		put(t, c.Client(0), []fsm.JobSpec{job})
	}
	for round := range rounds {
		for turn := range clusters {
			i := (round + turn) % len(clusters) // what one leaves behind slows the next
			c := clusters[i]
			leader := c.Leader().Client()
			before := used(t, c)
			trigger(t, leader, job.Key(), runs, 16)
			gently(t, "every run ends", func() error { return idle(t.Context(), leader, job.Name) })
			spent := used(t, c).sub(before)
			each[i] = append(each[i], (spent.agents()+spent.supervisors())/time.Duration(runs))
		}
	}
	middle := make([]time.Duration, len(clusters))
	for i := range each {
		t.Log(each[i])
		slices.Sort(each[i])
		middle[i] = each[i][len(each[i])/2]
	}
	result(t, row{
		what: "processor time of a triggered run, with a key file", bar: "1.05 × the released program", measured: middle[2].String(),
		floor: fmt.Sprintf("released %s, without a key %s", middle[0], middle[1]), ratio: times(middle[2], middle[0]),
	})
}
