package e2e

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"golang.org/x/sys/unix"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/test/cluster"
)

func awaitOutput(t *testing.T, c *cluster.Cluster, want string, args ...string) (out string) {
	t.Helper()
	cluster.Eventually(t, settleWithin, want, func() error {
		if out = c.CLI(c.Nodes[0], args...).Stdout; !strings.Contains(out, want) {
			return errors.New(out)
		}
		return nil
	})
	t.Logf("rota %s\n%s", strings.Join(args, " "), out)
	return out
}

// TestANodeWithAFullJournal: the supervisor of a node cannot record starts, while its agent is well.
//
//rota:suite long
func TestANodeWithAFullJournal(t *testing.T) {
	t.Parallel()
	dir, small := t.TempDir(), cluster.SmallDisk(t, "size=256k")
	if err := os.Symlink(small, filepath.Join(dir, "exec")); err != nil {
		t.Fatal(err)
	}
	c := cluster.Start(t, cluster.Options{Dirs: []string{dir}})
	broken := c.Nodes[0]
	awaitFormat(t, broken)
	filler := filepath.Join(small, "filler")
	if err := os.WriteFile(filler, make([]byte, 1<<20), 0o600); !errors.Is(err, unix.ENOSPC) {
		t.Fatalf("filling the disk: %v", err)
	}
	// The last page of the journal may still have room for some records.
	apply(t, c, `job "steady" {
  schedule { every = "1s" }
  task "t" {
    command = "/bin/true"
    shards { count = 3 }
  }
}
job "wide" {
  task "t" {
    command = "/bin/true"
    shards { count = 60 }
  }
}`)
	if run := waitRun(t, c.Client(0), runJob(t, c.Client(0), "wide")); run.State != model.RunSucceeded {
		t.Fatal(c.DescribeRun(run.ID))
	}
	details := awaitOutput(t, c, string(model.NodeFaulty), "nodes", broken.Name)
	for _, want := range []string{"no space left on device", "\nfailed ", "\nworked ", "Probe "} {
		if !strings.Contains(details, want) {
			t.Errorf("the details lack %q", want)
		}
	}
	awaitOutput(t, c, "node "+broken.Name+" is faulty", "health")
	awaitOutput(t, c, "faulty", "nodes")
	if err := os.Remove(filler); err != nil {
		t.Fatal(err)
	}
	awaitOutput(t, c, "ready, set by cluster", "nodes", broken.Name)
}

// TestAProgramThatOneNodeLacks: it is in the PATH of the second node alone.
//
//rota:suite long
func TestAProgramThatOneNodeLacks(t *testing.T) {
	t.Parallel()
	c := cluster.Start(t, cluster.Options{Nodes: 2})
	awaitFormat(t, c.Nodes[0])
	lacking, having, dir := c.Nodes[0].Name, c.Nodes[1].Name, t.TempDir()
	if err := os.Symlink("/bin/true", filepath.Join(dir, having)); err != nil {
		t.Fatal(err)
	}
	apply(t, c, fmt.Sprintf(`job "report" {
  affinity {
    attribute = "name"
    value     = %q
    weight    = 100
  }
  task "t" { command = "%s/${node.name}" }
}
job "measured" {
  placement = "least_loaded" # not in report, where the host's load could outweigh the affinity
  task "t" { command = "/bin/true" }
}
job "nowhere" {
  task "t" { command = "/no/such/program" }
}`, lacking, dir))
	run := waitRun(t, c.Client(0), runJob(t, c.Client(0), "report"))
	if run.State != model.RunSucceeded {
		t.Fatal(c.DescribeRun(run.ID))
	}
	awaitOutput(t, c, "quarantined on 1 node", "status", "-o", "wide", run.ID)
	awaitOutput(t, c, "no such file or directory", "nodes", lacking)
	waitRun(t, c.Client(0), runJob(t, c.Client(0), "measured"))
	if job, err := c.Client(0).Job(t.Context(), model.JobKey{Namespace: model.DefaultNamespace, Name: "measured"}, 0); err != nil || len(job.Stats.Use) != 1 || job.Stats.Use[0].Memory < 1<<20 {
		t.Errorf("its use was not measured: %+v, %v", job.Stats, err)
	}
	if run := waitRun(t, c.Client(0), runJob(t, c.Client(0), "nowhere")); !run.Failure.Is(model.CauseStartFailed) {
		t.Error(c.DescribeRun(run.ID))
	}
	awaitOutput(t, c, "start_failed", "status", "nowhere")
	if out := outputOf(t, c, "nodes"); strings.Count(out, "QUARANTINED") != 1 || strings.Contains(out, "faulty") {
		t.Error(out)
	}
}
