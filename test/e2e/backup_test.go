package e2e

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/test/cluster"
	"github.com/rota-scheduler/rota/transport/api"
)

const backupJobs = `
job "tick" {
  schedule { every = "1s" }
  task "main" { driver = "noop" }
}
job "quiet" {
  schedule { every = "1s" }
  task "main" { driver = "noop" }
}
job "once" {
  task "main" { driver = "noop" }
}
job "long" {
  task "main" {
    command = "/bin/sleep"
    args    = ["1000"]
  }
}
`

// TestBackupRestore saves a cluster from a follower while it works, loses all of it, founds
// a new one and restores it there.
//
//rota:suite long
func TestBackupRestore(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	config := filepath.Join(dir, "agent.hcl")
	if err := os.WriteFile(config, fmt.Appendf(nil, "backup {\n  dir = %q\n}\n", dir), 0o600); err != nil {
		t.Fatal(err)
	}
	old := cluster.Start(t, cluster.Options{Args: []string{"--config", config}})
	apply(t, old, backupJobs)
	follower := old.Followers()[0]
	ask(t, old, follower, "pause", "quiet")
	once := ask(t, old, follower, "run", "-q", "--wait", "--idempotency-key", "k1", "once").Stdout
	long := strings.TrimSpace(ask(t, old, follower, "run", "-q", "long").Stdout)
	awaitState(t, old, long, model.RunRunning)
	file := filepath.Join(dir, "saved")
	saveWhileTicking(t, old, file)
	cluster.Eventually(t, settleWithin, "a backup of each node's own", func() error {
		found, err := filepath.Glob(filepath.Join(dir, "rota-n?-*.backup"))
		if len(found) != len(old.Nodes) {
			return errors.Join(err, fmt.Errorf("there are %q", found))
		}
		return nil
	})
	for _, n := range old.Nodes {
		if n != follower {
			n.Kill()
		}
	}
	ask(t, old, follower, "backup", "save", "--stale", file) // what the last one knows
	follower.Kill()
	saved := time.Now()

	c := cluster.Start(t, cluster.Options{})
	follower = c.Followers()[0]
	refuseHalf(t, c, follower, file)
	cluster.Eventually(t, settleWithin, "a time of the job tick that the backup lacks", func() error {
		if age := time.Since(saved); age < 2*time.Second {
			return fmt.Errorf("the backup is %s old", age)
		}
		return nil
	})
	ask(t, c, follower, "backup", "restore", file)
	if got := ask(t, c, follower, "run", "-q", "--idempotency-key", "k1", "once").Stdout; got != once {
		t.Errorf("the run of a known idempotency key is %s, was %s", got, once)
	}
	awaitState(t, c, long, model.RunCancelled)
	checkTicks(t, follower)
	checkIndex(t, follower)
	checkMembers(t, follower)
	sameHash(t, c)
	leader := c.Leader()
	leader.Kill()
	leader.Start() // it restores once more, from its log
	c.WaitReady()
	sameHash(t, c)
	if r := c.CLI(follower, "backup", "restore", file); r.Code != 1 || !strings.Contains(r.Stderr, "4 jobs") {
		t.Errorf("restoring over jobs ended with %d: %s", r.Code, r.Stderr)
	}
	restoreByForce(t, c, follower, file)
}

// saveWhileTicking saves a backup at the leader and at a follower, and checks that the schedule continues afterwards.
func saveWhileTicking(t *testing.T, c *cluster.Cluster, file string) {
	t.Helper()
	ask(t, c, c.Leader(), "backup", "save", file)
	ask(t, c, c.Followers()[0], "backup", "save", file)
	saved := time.Now()
	awaitSucceededRuns(t, c, "a run after the backups", 1, func(r model.Run) bool { return r.Job == "tick" && r.ScheduledAt.Time().After(saved) })
}

// restoreByForce goes back to the backup in a cluster that is at work, as the manual says.
func restoreByForce(t *testing.T, c *cluster.Cluster, n *cluster.Node, file string) {
	t.Helper()
	ask(t, c, n, "run", "-q", "long")
	if r := c.CLI(n, "backup", "restore", "--force", file); r.Code != 1 || !strings.Contains(r.Stderr, "rota node drain") {
		t.Errorf("restoring over work ended with %d: %s", r.Code, r.Stderr)
	}
	for _, other := range c.Nodes {
		ask(t, c, n, "node", "drain", other.Name, "--force", "--wait")
	}
	ask(t, c, n, "backup", "restore", "--force", file)
	for _, other := range c.Nodes {
		ask(t, c, n, "node", "ready", other.Name)
	}
	checkTicks(t, n)
	sameHash(t, c)
}

func awaitState(t *testing.T, c *cluster.Cluster, id string, state model.RunState) {
	t.Helper()
	cluster.Eventually(t, settleWithin, "run "+id, func() error {
		run, _, err := c.Leader().Client().Run(t.Context(), id, api.Read{})
		if err == nil && run.State != state {
			err = fmt.Errorf("it is %s, want %s", run.State, state)
		}
		return err
	})
}

// refuseHalf: a backup that is cut short changes nothing, whoever finds it.
func refuseHalf(t *testing.T, c *cluster.Cluster, n *cluster.Node, file string) {
	t.Helper()
	whole, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	half := string(whole[:len(whole)/2])
	if r := c.StartCLI(n, half, "backup", "restore", "-").Wait(); r.Code != 2 || !strings.Contains(r.Stderr, "truncated") {
		t.Errorf("half a backup ended with %d: %s", r.Code, r.Stderr)
	}
	large := strings.Repeat("no backup ", 2<<20) // more than other requests may have
	if r := c.StartCLI(n, large, "backup", "restore", "-").Wait(); r.Code != 2 || !strings.Contains(r.Stderr, "not a rota backup") {
		t.Errorf("a large file of another kind ended with %d: %s", r.Code, r.Stderr)
	}
	if r := c.StartCLI(n, half, "backup", "inspect", "-").Wait(); r.Code != 2 || !strings.Contains(r.Stderr, "truncated") {
		t.Errorf("half a backup ended with %d: %s", r.Code, r.Stderr)
	}
}

// checkTicks: the schedule goes on, the ledger has the time between the clusters, and the job
// that was paused still is.
func checkTicks(t *testing.T, n *cluster.Node) {
	t.Helper()
	cluster.Eventually(t, settleWithin, "fires after the restore", func() error {
		job, err := n.Client().Job(t.Context(), model.JobKey{Name: "tick"}, 0)
		if err != nil {
			return err
		}
		fires, err := n.Client().Fires(t.Context(), model.JobKey{Name: "tick"}, api.Page{PerPage: 1000}, api.Read{})
		if err != nil {
			return err
		}
		ran, gaps := 0, 0
		for _, f := range fires.Items {
			if f.Outcome == model.OutcomeRan && f.ScheduledAt > job.RestoredAt {
				ran++
			}
			if f.Reason == model.ReasonRestored {
				gaps++
			}
		}
		if ran < 2 || gaps == 0 {
			return fmt.Errorf("%d fires ran since, %d were due before it", ran, gaps)
		}
		return nil
	})
	if job, err := n.Client().Job(t.Context(), model.JobKey{Name: "quiet"}, 0); err != nil || !job.Paused {
		t.Errorf("the paused job: %+v, %v", job.Job, err)
	}
}

// checkIndex: a write is as new as what reads show after it.
func checkIndex(t *testing.T, n *cluster.Node) {
	t.Helper()
	spec := model.JobSpec{Namespace: model.DefaultNamespace, Name: "once", Description: "new", Tasks: []model.Task{{Name: "main", Driver: model.DriverNoop}}}
	put, err := n.Client().PutJobs(t.Context(), []model.JobSpec{spec}, false)
	if err != nil {
		t.Fatal(err)
	}
	if job, err := n.Client().Job(t.Context(), spec.Key(), 0); err != nil || job.ModifyIndex != put.Index {
		t.Errorf("a job that was put at index %d has %d, %v", put.Index, job.ModifyIndex, err)
	}
}

// checkMembers: the new nodes are the members, and of the old ones there are only those that
// a run names.
func checkMembers(t *testing.T, n *cluster.Node) {
	t.Helper()
	nodes, err := n.Client().Nodes(t.Context(), api.Page{}, api.Read{})
	if err != nil {
		t.Fatal(err)
	}
	ready, left := 0, 0
	for _, n := range nodes.Items {
		switch n.Status {
		case model.NodeReady:
			ready++
		case model.NodeLeft:
			left++
		default:
			t.Errorf("node %s is %s", n.Name, n.Status)
		}
	}
	if ready != 3 || left == 0 {
		t.Errorf("%d nodes are ready and %d have left", ready, left)
	}
}

// sameHash waits until every node was seen at one index, where their hashes must be equal.
func sameHash(t *testing.T, c *cluster.Cluster) {
	t.Helper()
	seen := map[uint64]map[string]string{} // the hash of each node at an index
	cluster.Eventually(t, settleWithin, "all nodes at one index", func() error {
		for _, n := range c.Nodes {
			s, err := n.State(t.Context())
			if err != nil {
				return err
			}
			if seen[s.Index] == nil {
				seen[s.Index] = map[string]string{}
			}
			for other, hash := range seen[s.Index] {
				if hash != s.Hash {
					t.Fatalf("at index %d the state of %s is not that of %s", s.Index, n.Name, other)
				}
			}
			if seen[s.Index][n.Name] = s.Hash; len(seen[s.Index]) == len(c.Nodes) {
				return nil
			}
		}
		return errors.New("they were seen at different ones")
	})
}
