package sim

import (
	"context"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/executor/proc"
	"github.com/rota-scheduler/rota/transport/api"
)

// clusterWithPast returns a cluster whose archives have a minute of runs, which its log no longer has.
func clusterWithPast(t *testing.T) *Cluster {
	c := NewCluster(t, Options{Work: func(proc.StartRequest) Outcome { return Outcome{After: 10 * time.Millisecond} }})
	c.Wait("the archive begins", time.Minute, func() bool { return c.Leader().store.Settings().Archive != nil })
	c.Apply(briefJob())
	c.Run(time.Minute)
	first, _ := c.Leader().logs.LastIndex()
	for range 10_400 { // Raft keeps 10,240 entries after a snapshot
		c.Propose(model.OpNameCluster, func(model.Time) any { return fsm.NameCluster{} })
	}
	c.Wait("the logs are truncated", 2*time.Minute, func() bool {
		return !slices.ContainsFunc(c.nodes, func(n *Node) bool {
			oldest, _ := n.logs.FirstIndex()
			return oldest <= first
		})
	})
	return c
}

func (c *Cluster) follower() *Node {
	return c.nodes[slices.IndexFunc(c.nodes, func(n *Node) bool { return n != c.Leader() })]
}

// awaitArchive waits until a server lists all runs. Meanwhile, its list must be right about what it lacks.
func (c *Cluster) awaitArchive(n *Node) {
	c.t.Helper()
	for range 120 {
		missing, err := c.archiveOf(n)
		if err != nil && api.ErrorCode(err) == "" {
			c.t.Fatalf("the archive of %s: %v", n.Name, err)
		}
		if missing == nil && err == nil {
			return
		}
		c.Run(time.Second)
	}
	c.t.Fatalf("the archive of %s is still incomplete", n.Name)
}

func (n *Node) archiveFiles() []string {
	files, _ := filepath.Glob(filepath.Join(n.dir, "history", "*.db"))
	return files
}

// problem returns the problem of a kind, or nil.
func (c *Cluster) problem(kind string) *api.Problem {
	clients := newClients(c)
	defer clients.close()
	health, _ := clients.apis[c.Leader().Name].ClusterHealth(context.Background(), api.HealthQuery{})
	var problems []api.Problem
	for _, finding := range health.Findings {
		problems = append(problems, finding.Problems...)
	}
	if i := slices.IndexFunc(problems, func(p api.Problem) bool { return p.Kind == kind }); i >= 0 {
		return &problems[i]
	}
	return nil
}

//rota:suite long
func TestTheArchiveSurvivesTheFaultsOfOneServer(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		c := clusterWithPast(t)
		n := c.follower()

		n.Kill() // its queue is lost
		n.Start()
		c.awaitArchive(n)

		n.full.Store(true)
		c.Run(6 * time.Minute)
		if p := c.problem(model.NodeErrorStorage); p == nil || !strings.Contains(p.Text, "archive") {
			t.Errorf("a full disk is reported as %+v", p)
		}
		c.awaitArchive(n)
		n.full.Store(false)
		c.Wait("the problem ends", time.Minute, func() bool { return c.problem(model.NodeErrorStorage) == nil })

		for _, path := range n.archiveFiles() { // while the agent runs
			if err := os.Truncate(path, 3*int64(os.Getpagesize())); err != nil {
				t.Fatal(err)
			}
		}
		if missing, err := c.archiveOf(n); err != nil || missing == nil || missing.Reason != api.IncompleteGap {
			t.Errorf("with a damaged file: %+v, %v", missing, err)
		}
		c.awaitArchive(n)

		n.Kill()
		n.Wipe()
		n.Start()
		c.Wait("the new server has the state", 3*time.Minute, func() bool { return n.store.Read().Job(jobNamed(brief)) != nil })
		c.awaitArchive(n)
		c.checkArchives(time.Now())
	})
}

//rota:suite long
func TestAGapThatNoServerCanFillDegradesHealth(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		c := clusterWithPast(t)
		for _, n := range c.nodes {
			n.Kill()
			if err := os.RemoveAll(filepath.Join(n.dir, "history")); err != nil {
				t.Fatal(err)
			}
		}
		for _, n := range c.nodes {
			n.Start()
		}
		c.Wait("the gap is reported", 2*time.Minute, func() bool { return c.Leader() != nil && c.problem(model.NodeErrorArchiveLoss) != nil })
		if p := c.problem(model.NodeErrorArchiveLoss); p.Severity != model.SeverityDegraded {
			t.Errorf("the problem is %+v", p)
		}
		c.Run(2 * time.Minute)
		for _, n := range c.nodes {
			if missing, err := c.archiveOf(n); err != nil || missing == nil || missing.Reason != api.IncompleteGap {
				t.Errorf("the archive of %s: %+v, %v", n.Name, missing, err)
			}
		}
	})
}

func TestAWaitFindsItsTimeInTheArchive(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := NewCluster(t, Options{Nodes: 1})
		c.Wait("the archive begins", time.Minute, func() bool { return c.Leader().store.Settings().Archive != nil })
		wait := model.Task{Name: "t", Driver: model.DriverWait, Other: &model.OtherJob{Job: brief}, Timeout: model.Duration(time.Minute)}
		c.Apply(briefJob(), model.JobSpec{Name: "waiter", Tasks: []model.Task{wait}})
		c.Run(10 * time.Second)
		store := c.Leader().Store()
		awaited := fsm.First(store.Read().FiresFrom(jobNamed(brief), 0)).ScheduledAt
		c.Wait("the time leaves memory", time.Hour, func() bool { return store.Read().Fire(jobNamed(brief), awaited) == nil })
		c.Propose(model.OpStartRun, func(now model.Time) any {
			return fsm.StartRun{At: now, ID: "r", Job: jobNamed("waiter"), Time: awaited}
		})
		c.Run(5 * time.Second)
		if run := store.Read().Run("r"); run.State != model.RunSucceeded {
			t.Errorf("the waiting run is %s: %v", run.State, run.Failure)
		}
	})
}
