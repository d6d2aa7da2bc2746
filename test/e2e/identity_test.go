package e2e

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/test/cluster"
	"github.com/rota-scheduler/rota/transport/api"
)

// exitRefused is the status after which nobody starts an agent again.
const exitRefused = 3

const keptFile = `
job "kept" {
  task "main" {
    command = "/bin/true"
  }
}
`

// logged waits until the log of a node says each text.
func logged(t *testing.T, n *cluster.Node, texts ...string) {
	t.Helper()
	cluster.Eventually(t, settleWithin, fmt.Sprintf("%s to say %q", n.Name, texts), func() error {
		for _, text := range texts {
			if !strings.Contains(n.Log(), text) {
				return fmt.Errorf("it does not say %q", text)
			}
		}
		return nil
	})
}

// hasJob waits until a node knows a job.
func hasJob(t *testing.T, n *cluster.Node, name string) {
	t.Helper()
	cluster.Eventually(t, rejoinWithin, n.Name+" to have job "+name, func() error {
		_, err := n.Client().Job(t.Context(), model.JobKey{Namespace: model.DefaultNamespace, Name: name}, 0)
		return err
	})
}

// TestWipedVoterIsNobody: a write is on A and B alone. A dies, B loses its disk and comes back at
// its address, and C, which lacks the write, must not be elected by what B has forgotten.
//
//rota:suite long
func TestWipedVoterIsNobody(t *testing.T) {
	t.Parallel()
	c := cluster.Start(t, cluster.Options{})
	a, b, behind := c.Leader(), c.Followers()[0], c.Followers()[1]
	behind.Kill()
	cluster.Eventually(t, settleWithin, "a leader without "+behind.Name, func() error {
		_, err := a.Client().Nodes(t.Context(), api.Page{}, api.Read{Consistent: true})
		return err
	})
	apply(t, c, keptFile)
	a.Kill()
	b.Kill()
	b.Wipe()
	b.Start()
	behind.Start()
	logged(t, b, "the request reached the wrong node", "has its address been given to another machine")
	logged(t, behind, "the request reached the wrong node")
	if leader, err := behind.Client().Leader(t.Context()); err == nil {
		t.Errorf("%s was elected without the write", leader.Name)
	}
	a.Start()
	for _, n := range []*cluster.Node{a, behind} {
		cluster.Eventually(t, settleWithin, "a leader for "+n.Name, func() error { _, err := n.Client().Leader(t.Context()); return err })
		hasJob(t, n, "kept")
	}
}

// TestClustersKeepApart: a machine on which somebody tried rota is started with --join of
// production. Its term is higher, its log is its own.
//
//rota:suite long
func TestClustersKeepApart(t *testing.T) {
	t.Parallel()
	production := cluster.Start(t, cluster.Options{Nodes: 1})
	apply(t, production, keptFile)
	trial := cluster.Start(t, cluster.Options{Nodes: 1})
	apply(t, trial, strings.ReplaceAll(keptFile, "kept", "trial"))
	tried, node := trial.Nodes[0], production.Nodes[0]
	for range 3 { // each start is a term
		tried.Restart()
		trial.WaitReady()
	}
	tried.Stop()
	tried.Without("--join")
	tried.With("--join", production.Gossip(node))
	tried.Start()
	if err := tried.Wait(settleWithin); err != nil {
		t.Fatal(err)
	}
	if code := tried.ExitCode(); code != exitRefused {
		t.Errorf("it ended with status %d, want %d, after which nobody starts it again", code, exitRefused)
	}
	ids := map[*cluster.Node]string{}
	for _, n := range []*cluster.Node{tried, node} {
		id, err := os.ReadFile(n.Dir + "/cluster-id")
		if err != nil {
			t.Fatal(err)
		}
		ids[n] = strings.TrimSpace(string(id))
	}
	logged(t, tried, ids[tried], ids[node], "remove its address from --join", "empty its data dir")
	logged(t, node, ids[tried], ids[node])
	hasJob(t, node, "kept")

	// Emptied, as the error says, it joins.
	tried.Wipe()
	tried.Without("--bootstrap-expect")
	tried.With("--name", "n2")
	tried.Start()
	hasJob(t, tried, "kept")
}

// TestAllAddressesChange: the machines of a cluster get new addresses, all at once, and then two of
// them each other's.
//
//rota:suite long
func TestAllAddressesChange(t *testing.T) {
	t.Parallel()
	c := cluster.Start(t, cluster.Options{})
	apply(t, c, keptFile)
	for _, to := range []map[int]string{
		{0: "127.0.0.71", 1: "127.0.0.72", 2: "127.0.0.73"},
		{0: "127.0.0.72", 1: "127.0.0.71"},
	} {
		for i := range to {
			c.Nodes[i].Stop()
		}
		c.Move(to)
		for i := range to {
			c.Nodes[i].Start()
		}
		c.WaitReady()
		for _, n := range c.Nodes {
			hasJob(t, n, "kept")
		}
		if r := c.CLI(c.Nodes[0], "run", "--wait", "kept"); r.Code != 0 {
			t.Errorf("after %v no job runs: %s", to, r.Stderr)
		}
	}
}

// TestCopiedDataDir: the copy of a node that runs is kept out, and one that is older than what the
// node has had since ends with what to do.
//
//rota:suite long
func TestCopiedDataDir(t *testing.T) {
	t.Parallel()
	c := cluster.Start(t, cluster.Options{Nodes: 4, Found: 3})
	original, copied := c.Followers()[0], c.Nodes[3]
	original.Stop()
	if err := os.CopyFS(copied.Dir, os.DirFS(original.Dir)); err != nil {
		t.Fatal(err)
	}
	original.Start()
	c.WaitReady()

	leader := c.Leader()
	copied.Start()
	logged(t, leader, "a data dir was copied")
	if err := copied.Wait(settleWithin); err != nil {
		t.Fatal(err)
	}
	if code := copied.ExitCode(); code != exitRefused || !strings.Contains(copied.Log(), "before you start it") {
		t.Errorf("the copy ended with status %d, want %d", code, exitRefused)
	}
	c.WaitReady()

	apply(t, c, keptFile)
	for range 20 {
		if r := c.CLI(c.Leader(), "run", "--wait", "kept"); r.Code != 0 {
			t.Fatal(r.Stderr)
		}
	}
	original.Kill()
	if err := os.RemoveAll(original.Dir); err != nil {
		t.Fatal(err)
	}
	if err := os.CopyFS(original.Dir, os.DirFS(copied.Dir)); err != nil {
		t.Fatal(err)
	}
	original.Start()
	if err := original.Wait(settleWithin); err != nil {
		t.Fatal(err)
	}
	logged(t, original, "the data dir is an older copy of itself", "empty the data dir")
	if code := original.ExitCode(); code != exitRefused {
		t.Errorf("it ended with status %d, want %d", code, exitRefused)
	}
}
