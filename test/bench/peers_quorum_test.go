package bench

import (
	"fmt"
	"os"
	"time"

	"github.com/rota-scheduler/rota/test/cluster"
)

const (
	// quorumOutage is how long no server can reach another one.
	quorumOutage = time.Minute
	// setupTime is how long the clusters may take to start.
	setupTime = 45 * time.Second
	// longTasks is the number of running tasks of each age.
	longTasks = 9
)

// quorumLost counts the running tasks that survive while all links are down. It uses tasks of two ages, because rota lets
// a task continue only for as long as it has been running. The peers share the loopback interface, and so the outage.
func (tr *trial) quorumLost() {
	ages := []time.Duration{2 * time.Minute, 10 * time.Second}
	fault := tr.began.Add(setupTime + ages[0])
	if time.Since(tr.began) > setupTime {
		tr.t.Fatal("starting the cluster took too long; run the test on an idle machine")
	}
	for _, age := range ages {
		tr.addJob(longName(age), "")
		cluster.Until(tr.t, fault.Add(-age))
		for range longTasks {
			tr.mustTrigger(longName(age))
		}
		tr.starts.await(longName(age), longTasks)
	}
	cluster.Until(tr.t, fault)
	setLoopback(tr.t, "down")
	cluster.Until(tr.t, fault.Add(quorumOutage))
	setLoopback(tr.t, "up")
	cluster.Until(tr.t, time.Now().Add(time.Minute)) // a new leader may still stop or replace the tasks

	for _, age := range ages {
		starts := tr.starts.read(longName(age))
		name := fmt.Sprintf("no quorum for %s, of %d tasks that had run for %s: ", quorumOutage, longTasks, age)
		if tr.tuned {
			name = "tuned: " + name
		}
		tr.record(name+"survived", float64(countRunning(starts[:longTasks])), whole)
		tr.record(name+"started again", float64(len(starts)-longTasks), whole)
	}
}

func longName(age time.Duration) string { return fmt.Sprintf("long-%ds", age/time.Second) }

// countRunning returns the number of starts whose process still runs. A process that has ended has no executable, even if
// nothing has reaped it.
func countRunning(starts []start) (n int) {
	for _, s := range starts {
		_, err := os.Readlink(fmt.Sprintf("/proc/%d/exe", s.pid))
		if err == nil {
			n++
		}
	}
	return n
}
