package e2e

import (
	"crypto/rand"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"golang.org/x/sys/unix"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/test/cluster"
)

// startServersOnly starts a secured cluster whose servers run no jobs. It returns a join token for the default namespace.
func startServersOnly(t *testing.T, servers int) (c *cluster.Cluster, token string) {
	t.Helper()
	c = cluster.Start(t, cluster.Options{Nodes: servers, KeyFile: cluster.NewKeyFile(t), Args: []string{"--no-jobs"}})
	token = c.JoinToken("edge", "--namespace", "default", "--label", "site=edge")
	cluster.Eventually(t, settleWithin, "servers that run no jobs", func() error {
		for _, n := range listNodes(t, c) {
			if !n.NoJobs {
				return fmt.Errorf("%s still accepts jobs", n.Name)
			}
		}
		return nil
	})
	return c, token
}

func awaitSuccess(t *testing.T, c *cluster.Cluster, id string) {
	t.Helper()
	if run := waitRun(t, c.Client(0), id); run.State != model.RunSucceeded {
		t.Fatal(c.DescribeRun(id))
	}
}

// TestWhyARunWaitsForAWorker checks that the cause of one waiting run follows the workers as they come and go.
//
//rota:suite long
func TestWhyARunWaitsForAWorker(t *testing.T) {
	t.Parallel()
	c, token := startServersOnly(t, 1)
	apply(t, c, `job "waits" {
  `+onEdge+`
  task "main" { driver = "noop" }
}`)
	run := runJob(t, c.Client(0), "waits")
	awaitOutput(t, c, "Cause: no worker is ready for work, and the servers run no jobs (--no-jobs).", "why", run)
	c.StartWorker("foreign", c.JoinToken("foreign", "--namespace", "other"))
	awaitOutput(t, c, "1 node excluded: the worker's join token does not allow namespace default", "why", run)
	c.StartWorker("unlabeled", c.JoinToken("unlabeled", "--namespace", "default"))
	awaitOutput(t, c, "label.site", "why", run)
	stopped := c.StartWorker("stopped", token)
	awaitSuccess(t, c, run)

	stopped.Stop()
	run = runJob(t, c.Client(0), "waits")
	awaitOutput(t, c, "Cause: node stopped could run it, but is unreachable", "why", run)
	cluster.Until(t, status(t, c, c.Nodes[0], run).CreatedAt.Add(model.LateAfter).Time())
	c.StartWorker("new", token)
	awaitSuccess(t, c, run)
	awaitOutput(t, c, "late, when a node became available. Until then: node stopped could run it", "why", run)
	if out := outputOf(t, c, "status", run); strings.Contains(out, "unreachable") {
		t.Errorf("the status of the ended run still has its earlier cause:\n%s", out)
	}
}

// fakeBoots makes a node read its boot ID from a file, in a mount namespace of its own. The returned function sets a
// new ID for the node's next start.
func fakeBoots(t *testing.T, n *cluster.Node) (reboot func()) {
	t.Helper()
	dir := t.TempDir()
	id, wrapper := filepath.Join(dir, "boot_id"), filepath.Join(dir, "wrapper")
	reboot = func() {
		if err := os.WriteFile(id, []byte(rand.Text()+"\n"), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	reboot()
	script := fmt.Sprintf("#!/bin/sh\nexec unshare --mount sh -c 'mount --bind %s /proc/sys/kernel/random/boot_id && exec \"$0\" \"$@\"' %s \"$@\"\n", id, cluster.Binary(t))
	// Another process writes the script: a test that forks while this process has it open would make it fail with ETXTBSY.
	if out, err := exec.CommandContext(t.Context(), "sh", "-c", `printf %s "$1" > "$0" && chmod +x "$0" && "$0" --help`, wrapper, script).CombinedOutput(); err != nil {
		t.Skipf("a file cannot be mounted here: %v: %s", err, out)
	}
	n.Use(wrapper)
	return reboot
}

//rota:suite long
func TestBootTriggerOnAWorker(t *testing.T) {
	t.Parallel()
	c, token := startServersOnly(t, 1)
	w := c.NewWorker("w1", token)
	reboot := fakeBoots(t, w)
	w.Start()
	c.WaitWorkers(w)
	dir := t.TempDir()
	apply(t, c, fmt.Sprintf(`job "at-boot" {
  trigger "boot" {}
  trigger "path" {
    path  = "%[1]s/inbox/*"
    delay = "1s"
  }
  task "main" {
    driver  = "shell"
    command = "echo $ROTA_NODE >> %[1]s/runs"
  }
}`, dir))
	runs := 0
	expectOneMoreRun := func(trigger string) {
		t.Helper()
		runs++
		awaitFile(t, filepath.Join(dir, "runs"), strings.Repeat("w1\n", runs))
		if out := awaitOutput(t, c, "at-boot succeeded", "why", "at-boot"); !strings.Contains(out, "for the "+trigger+" trigger on w1") {
			t.Fatalf("run %d was not started by the %s trigger", runs, trigger)
		}
	}
	// The machine has booted before the job was applied. A run of the path trigger shows that the worker watches the
	// job's triggers, and has had the time to report a boot.
	touch(t, filepath.Join(dir, "inbox", "first"))
	expectOneMoreRun("path")

	w.Stop()
	reboot()
	w.Start()
	expectOneMoreRun("boot")

	w.Restart()
	touch(t, filepath.Join(dir, "inbox", "second"))
	expectOneMoreRun("path")
}

//rota:suite long
func TestAWorkerBecomesFaultyAndRecovers(t *testing.T) {
	t.Parallel()
	small := cluster.SmallDisk(t, "size=256k")
	c, token := startServersOnly(t, 1)
	broken, healthy := c.NewWorker("broken", token), c.NewWorker("healthy", token)
	if err := os.Symlink(small, filepath.Join(broken.Dir, "exec")); err != nil {
		t.Fatal(err)
	}
	broken.Start()
	healthy.Start()
	c.WaitWorkers(broken, healthy)
	filler := filepath.Join(small, "filler")
	if err := os.WriteFile(filler, make([]byte, 1<<20), 0o600); !errors.Is(err, unix.ENOSPC) {
		t.Fatalf("filling the disk: %v", err)
	}
	// The last page of the journal may still have room for some records, so the first job starts many processes.
	apply(t, c, `job "wide" {
  task "t" {
    command = "/bin/true"
    shards { count = 60 }
  }
}
job "pinned" {
  constraint {
    attribute = "name"
    value     = "broken"
  }
  task "t" { command = "/bin/true" }
}`)
	awaitSuccess(t, c, runJob(t, c.Client(0), "wide"))
	if details := awaitOutput(t, c, string(model.NodeFaulty), "nodes", "broken"); !strings.Contains(details, "no space left on device") {
		t.Error("the details lack the error")
	}
	awaitOutput(t, c, "node broken is faulty", "health")
	pinned := runJob(t, c.Client(0), "pinned")
	awaitOutput(t, c, "node broken could run it, but is faulty", "why", pinned)

	if err := os.Remove(filler); err != nil {
		t.Fatal(err)
	}
	awaitOutput(t, c, "ready, set by cluster", "nodes", "broken")
	awaitSuccess(t, c, pinned)
}
