package e2e

import (
	"fmt"
	"os"
	"os/exec"
	"strings"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/leader"
	"github.com/rota-scheduler/rota/test/cluster"
)

// exclusiveScript notes its start and its end, or that another process still runs it.
const exclusiveScript = `exec 9>> $NOTES; flock -n 9 || { echo overlap >&9; exit 1; }; echo begin >&9; until test -e $GATE; do sleep 0.05; done; echo end >&9`

// startEnrolledWorker starts a worker and then makes it impossible for the worker to enroll again.
func startEnrolledWorker(t *testing.T, c *cluster.Cluster, token string) *cluster.Node {
	t.Helper()
	w := c.StartWorker("w1", token)
	ask(t, c, c.Leader(), "token", "revoke", "edge")
	if err := os.Remove(token); err != nil {
		t.Fatal(err)
	}
	return w
}

func killServers(c *cluster.Cluster) {
	for _, n := range c.Up() {
		n.Kill()
	}
}

// recoverFrom makes a new cluster of the survivor. All servers must be down.
func recoverFrom(t *testing.T, c *cluster.Cluster, survivor *cluster.Node, flags ...string) {
	t.Helper()
	args := append([]string{"recover", "--data-dir", survivor.Dir, "--yes"}, flags...)
	for _, n := range c.Nodes {
		if n != survivor {
			args = append(args, "--lost", n.Name)
		}
	}
	r := c.StartCLI(survivor, "", args...).WaitWithin(time.Duration(model.LongestDefaultStopAfter) + time.Minute)
	if r.Code != 0 || !strings.Contains(r.Stdout, "The workers (1) stay enrolled") {
		t.Fatalf("the recovery has failed, or its output does not mention the worker: %+v", r)
	}
	survivor.Start()
	cluster.Eventually(t, settleWithin, "a leader of the new cluster", func() error {
		_, err := c.CurrentLeader(t.Context())
		return err
	})
}

// TestRecoverKeepsTheWorkOfAWorker checks that work which the worker has completed during the outage is not repeated.
//
//rota:suite long
func TestRecoverKeepsTheWorkOfAWorker(t *testing.T) {
	t.Parallel()
	c, token := startServersOnly(t, 3)
	w, running, ticks := startEnrolledWorker(t, c, token), newNotes(t), newNotes(t)
	id := nodesNamed(t, c.Leader(), w.Name)[0].ID
	put(t, c.Client(0), oneTask("exclusive", running.task("main", exclusiveScript)))
	apply(t, c, fmt.Sprintf(`job "tick" {
  schedule { every = "1s" }
  task "main" {
    driver  = "shell"
    command = "echo $ROTA_SCHEDULED_AT >> %s"
  }
}`, ticks.path))
	awaitTicks := func(count int) {
		t.Helper()
		cluster.Eventually(t, settleWithin, "scheduled runs", func() error {
			if got := len(ticks.lines()); got < count {
				return fmt.Errorf("%d have started, want %d", got, count)
			}
			return nil
		})
	}
	run := runJob(t, c.Client(0), "exclusive")
	awaitFile(t, running.path, "begin\n")
	awaitTicks(1)

	survivor := c.Leader()
	killServers(c)
	leaseEnd := time.Now().Add(leader.DefaultTiming().Lease)
	running.open()
	awaitFile(t, running.path, "begin\nend\n")
	cluster.Until(t, leaseEnd) // the worker starts scheduled runs until then, and --others-are-off requires it to be idle
	recoverFrom(t, c, survivor, "--others-are-off")
	c.WaitWorkers(w)
	awaitTicks(len(ticks.lines()) + 2)
	if got := waitRun(t, survivor.Client(), run); got.State != model.RunSucceeded {
		t.Error(c.DescribeRun(run))
	}
	if got := running.lines(); len(got) != 2 {
		t.Errorf("the job has written %v, want one begin and one end\n%s", got, c.DescribeRun(run))
	}
	if nodes := nodesNamed(t, survivor, w.Name); len(nodes) != 1 || nodes[0].ID != id {
		t.Errorf("the worker was node %s, and now is %+v", id, nodes)
	}
	started := map[string]bool{}
	for _, line := range ticks.lines() {
		if started[line[0]] {
			t.Errorf("the run for %s has started twice", line[0])
		}
		started[line[0]] = true
	}
}

// TestRecoverWaitsForTheWorkOfAWorker recovers from a log that lacks the run which the worker is executing.
//
//rota:suite long
func TestRecoverWaitsForTheWorkOfAWorker(t *testing.T) {
	t.Parallel()
	if !long() {
		t.Skip("takes a minute or more; make e2e runs it")
	}
	c, token := startServersOnly(t, 3)
	w, running := startEnrolledWorker(t, c, token), newNotes(t)
	survivor := c.Followers()[0]
	put(t, survivor.Client(), oneTask("exclusive", running.task("main", exclusiveScript)))
	cluster.Eventually(t, settleWithin, "the job on the survivor", func() error {
		_, err := survivor.Get(t.Context(), "/v1/jobs/exclusive")
		return err
	})
	survivor.Kill()
	runJob(t, c.Leader().Client(), "exclusive")
	awaitFile(t, running.path, "begin\n")

	killServers(c)
	recoverFrom(t, c, survivor)
	if out, err := exec.CommandContext(t.Context(), "flock", "-n", running.path, "true").CombinedOutput(); err != nil {
		t.Errorf("the old cluster's process still runs after the recovery: %v %s", err, out)
	}
	c.WaitWorkers(w)
	running.open()
	waitRun(t, survivor.Client(), runJob(t, survivor.Client(), "exclusive"))
	awaitFile(t, running.path, "begin\nbegin\nend\n")
}
