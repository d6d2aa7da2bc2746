package e2e

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/test/cluster"
	"github.com/rota-scheduler/rota/transport/api"
)

// upgradedNode is a node whose program is replaced on disk, as an upgrade without a package does.
type upgradedNode struct {
	*cluster.Node
	t       *testing.T
	program string
}

// startRelease starts a cluster of one server. Its key file may be "".
func startRelease(t *testing.T, r cluster.Release, keyFile string) (*cluster.Cluster, upgradedNode) {
	t.Helper()
	program := filepath.Join(t.TempDir(), "rota")
	cluster.Install(t, r.Program(t), program)
	c := cluster.Start(t, cluster.Options{Nodes: 1, Program: program, KeyFile: keyFile})
	return c, upgradedNode{c.Nodes[0], t, program}
}

func (n upgradedNode) reloadTo(program string) {
	n.t.Helper()
	cluster.Install(n.t, program, n.program)
	newAgent(n.t, n.Node, func() { n.Signal(syscall.SIGHUP) })
}

// wantRefusal reloads the node with the current program, and checks that its agent stays.
func (n upgradedNode) wantRefusal(reason string) {
	n.t.Helper()
	agent, logged := n.AgentPID(), len(n.Log())
	cluster.Install(n.t, cluster.Binary(n.t), n.program)
	n.Signal(syscall.SIGHUP)
	cluster.Eventually(n.t, settleWithin, "the refusal", func() error {
		if log := n.Log()[logged:]; !strings.Contains(log, reason) {
			return fmt.Errorf("the log lacks %q:\n%s", reason, log)
		}
		return nil
	})
	if now := n.AgentPID(); now != agent {
		n.t.Fatalf("the agent was %d and is %d", agent, now)
	}
}

func (n upgradedNode) waitFormat(want int) {
	n.t.Helper()
	cluster.Eventually(n.t, settleWithin, "the log format", func() error {
		settings, err := n.Client().Settings(n.t.Context(), api.Read{})
		if err == nil && settings.Format != want {
			err = fmt.Errorf("it is %d, want %d", settings.Format, want)
		}
		return err
	})
}

//rota:suite long
func TestReloadRefusesOldAgent(t *testing.T) {
	t.Parallel()
	for version, release := range map[string]cluster.Release{"0.2.0": releases[1].Release, "0.3.0": releases[2].Release, "0.4.0": releases[3].Release, "0.5.0": cluster.Release050} {
		t.Run(version, func(t *testing.T) {
			t.Parallel()
			_, n := startRelease(t, release, "")
			n.wantRefusal("the running agent is version " + version)
		})
	}
}

// TestReloadIsRefusedUntilEveryStepIsTaken follows the messages from version 0.5.0 to the current program.
//
//rota:suite long
func TestReloadIsRefusedUntilEveryStepIsTaken(t *testing.T) {
	t.Parallel()
	next := cluster.LatestRelease.Program(t)
	c, n := startRelease(t, cluster.Release050, cluster.NewKeyFile(t))
	n.waitFormat(10)
	token := filepath.Join(t.TempDir(), "token")
	cluster.Eventually(t, settleWithin, "a join token", func() error {
		r := c.CLIOf(n.program, n.Node, "token", "create", "workers", "--role", "worker", "--namespace", "*")
		if r.Code != 0 {
			return fmt.Errorf("%+v", r)
		}
		return os.WriteFile(token, []byte(r.Stdout), 0o600)
	})
	worker := upgradedNode{c.NewWorker("w1", token), t, n.program}
	worker.Use(n.program)
	worker.Start()
	c.WaitWorkers(worker.Node)
	worker.wantRefusal("the running agent is version 0.5.0")

	c.CLIOf(next, n.Node, "upgrade", "hold", "--data-dir", n.Dir, "--format", "10")
	n.reloadTo(next)
	c.WaitReady()
	n.wantRefusal("its cluster still writes log format 10")

	c.CLIOf(next, n.Node, "upgrade", "release", "--data-dir", n.Dir)
	n.waitFormat(model.MinFormat)
	n.wantRefusal("the running supervisor is version 0.5.0")

	cluster.Install(t, next, n.program)
	n.Restart()
	c.WaitReady()
	c.WaitWorkers(worker.Node)
	n.wantRefusal("first upgrade these workers to 0.6.0: w1")

	worker.reloadTo(next)
	cluster.Eventually(t, settleWithin, "the upgraded worker", func() error {
		nodes, err := n.Client().AllNodes(t.Context())
		if err == nil && slices.ContainsFunc(nodes, func(n api.Node) bool { return n.Format < model.MinFormat }) {
			err = errors.New("it has not registered again")
		}
		return err
	})
	worker.wantRefusal("the running supervisor is version 0.5.0")
	n.reloadTo(cluster.Binary(t))
	n.waitFormat(model.Format)
}

// TestFirstSupervisorIsRefused covers the only supervisor that stops its agent without asking the new program. The new
// agent must leave the data alone, so that the old program can return before the jobs are stopped.
//
//rota:suite long
func TestFirstSupervisorIsRefused(t *testing.T) {
	t.Parallel()
	c, n := startRelease(t, cluster.FirstRelease, "")
	old := cluster.Released(t)
	file := filepath.Join(t.TempDir(), "long.hcl")
	if err := os.WriteFile(file, []byte("job \"long\" {\n  task \"main\" {\n    command = \"sleep\"\n    args = [\"600\"]\n  }\n}\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	c.CLIOf(old, n.Node, "apply", file)
	c.CLIOf(old, n.Node, "run", "long")
	waitRunning := func() {
		t.Helper()
		cluster.Eventually(t, settleWithin, "the running job", func() error {
			if out := c.CLIOf(old, n.Node, "runs", "long").Stdout; !strings.Contains(out, "running") {
				return fmt.Errorf("rota runs prints %q", out)
			}
			return nil
		})
	}
	waitRunning()

	supervisor := n.PID()
	cluster.Install(t, cluster.Binary(t), n.program)
	n.Signal(syscall.SIGHUP)
	cluster.Eventually(t, settleWithin, "the refusal", func() error {
		if log := n.Log(); !strings.Contains(log, "the running supervisor is version 0.1.0") || !strings.Contains(log, "SIGHUP tries again") {
			return fmt.Errorf("the log is:\n%s", log)
		}
		return nil
	})
	cluster.Install(t, old, n.program)
	n.Signal(syscall.SIGHUP)
	c.WaitReady()
	waitRunning()
	if n.PID() != supervisor {
		t.Errorf("the supervisor was %d and is %d", supervisor, n.PID())
	}
}
