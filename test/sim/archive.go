package sim

import (
	"context"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/test/check"
	"github.com/rota-scheduler/rota/transport/api"
)

// brief is a job that every schedule has. Its runs leave memory at once, so its past is in the archive.
const brief = "brief"

func briefJob() model.JobSpec {
	spec, _ := jobOf([]string{brief, "every=2s", "overlap=allow", "misfire=skip", "work=10ms", "stop_after=5s", "grace=1s"}) // the words are valid
	spec.History = model.History{Runs: 1}
	return spec
}

// archiveOf checks that a server lists each run of the job brief that has started a process exactly once, or reports
// that it may not. It returns that report.
func (c *Cluster) archiveOf(n *Node) (*api.Incomplete, error) {
	started := map[string]model.Time{}
	for _, s := range c.Record.Starts() {
		if s.Job == brief && time.Since(s.Begin) > time.Second {
			started[s.Ref.RunID] = model.At(s.Begin.Add(-time.Minute)) // it allows for wrong clocks
		}
	}
	clients := newClients(c) // nodes may have moved
	defer clients.close()
	ctx, cancel := context.WithTimeout(context.Background(), callTimeout)
	defer cancel()
	return check.ListedOnce(ctx, clients.apis[n.Name], jobNamed(brief), started)
}

// fillWithin is how long after the last fault a server may report the gap that an installed snapshot has left in its
// archive. If a fault has kept it from fetching the records, it tries again after 30 s.
const fillWithin = 40 * time.Second

// checkArchives fails the test unless every server lists the whole past of the job brief by the deadline.
func (c *Cluster) checkArchives(deadline time.Time) {
	c.t.Helper()
	for _, n := range c.nodes {
		if !n.Up() || n.wiped && n.store.Read().Job(jobNamed(brief)) == nil { // it has not joined again yet
			continue
		}
		missing, err := c.archiveOf(n)
		for missing != nil && err == nil && time.Now().Before(deadline) {
			c.Run(time.Second)
			missing, err = c.archiveOf(n)
		}
		if missing != nil || err != nil {
			c.t.Errorf("the archive of %s: %+v, %v", n.Name, missing, err)
		}
	}
}
