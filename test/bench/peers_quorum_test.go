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

// repeatedJob is the job that has succeeded once before the outage; see startScript.
const repeatedJob = "long-again"

// taskGroups lists the jobs whose tasks run during the outage, in the order of their starts. rota lets a task continue for
// as long as it has been running, or for longer if its job usually takes longer.
var taskGroups = []struct {
	job, history string
	age          time.Duration
	earlierRuns  int
}{
	{"long-old", "in a job's first run", 2 * time.Minute, 0},
	{"long-young", "in a job's first run", 10 * time.Second, 0},
	{repeatedJob, "in a job that took 90 s before", 10 * time.Second, 1},
}

// quorumLost counts the running tasks that survive while all links are down. The peers share the loopback interface, and so
// the outage.
func (tr *trial) quorumLost() {
	fault := tr.began.Add(setupTime + taskGroups[0].age)
	for _, g := range taskGroups {
		tr.addJob(g.job, "")
	}
	tr.mustTrigger(repeatedJob)
	if time.Since(tr.began) > setupTime {
		tr.t.Fatal("starting the cluster took too long; run the test on an idle machine")
	}
	for _, g := range taskGroups {
		cluster.Until(tr.t, fault.Add(-g.age))
		for range longTasks {
			tr.mustTrigger(g.job)
		}
		tr.starts.await(g.job, g.earlierRuns+longTasks)
	}
	cluster.Until(tr.t, fault)
	setLoopback(tr.t, "down")
	cluster.Until(tr.t, fault.Add(quorumOutage))
	setLoopback(tr.t, "up")
	cluster.Until(tr.t, time.Now().Add(time.Minute)) // a new leader may still stop or replace the tasks

	for _, g := range taskGroups {
		starts := tr.starts.read(g.job)[g.earlierRuns:]
		name := fmt.Sprintf("no quorum for %s, of %d tasks that had run for %s %s: ", quorumOutage, longTasks, g.age, g.history)
		if tr.tuned {
			name = "tuned: " + name
		}
		tr.record(name+"survived", float64(countRunning(starts[:longTasks])), whole)
		tr.record(name+"started again", float64(len(starts)-longTasks), whole)
	}
}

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
