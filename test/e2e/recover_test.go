package e2e

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/test/cluster"
	"github.com/rota-scheduler/rota/transport/api"
)

// TestRecover: of three disks two are lost. The third goes on as a new cluster, in which jobs
// fire again. A lost node that comes back with its disk after all is refused until it starts
// over, and a new one joins.
//
//rota:suite long
func TestRecover(t *testing.T) {
	t.Parallel()
	c := cluster.Start(t, cluster.Options{})
	apply(t, c, `
job "tick" {
  schedule { every = "1s" }
  task "main" { driver = "noop" }
}`)
	old := clusterOf(t, c)
	n, back, wiped := c.Nodes[0], c.Nodes[1], c.Nodes[2]
	recoverOn := func(n *cluster.Node, args ...string) cluster.Result {
		return c.CLI(n, append([]string{"recover", "--data-dir", n.Dir}, args...)...)
	}
	refused := func(got cluster.Result, with string) {
		t.Helper()
		if got.Code != 1 || !strings.Contains(got.Stderr, with) {
			t.Errorf("want a refusal with %q: %+v", with, got)
		}
	}
	refused(recoverOn(n, "--yes"), "stop that agent first")
	n.Kill()
	c.WaitReady() // it may have led; during the election the refusal has another reason
	refused(recoverOn(n, "--yes"), "the cluster has a leader")
	n.Start()
	c.WaitReady()
	for _, node := range c.Nodes {
		node.Kill()
	}
	refused(recoverOn(n, "--yes", "--others-are-off"), "it is not known whether n2, n3 survived")
	refused(recoverOn(back, "--start-over", "--yes"), "recover first")
	wiped.Wipe()
	if got := recoverOn(n, "--lost", "n2", "--lost", "n3", "--yes", "--others-are-off"); got.Code != 0 {
		t.Fatalf("%+v", got)
	}
	// As if the recovery had died before its last file, and with an old node there from the start.
	if err := os.WriteFile(filepath.Join(n.Dir, "cluster-id"), []byte(old+"\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	back.Start()
	cluster.Eventually(t, settleWithin, "the old node to run", func() error { return back.Client().Healthy(t.Context()) })
	n.Start()
	firesAgain(t, n, old)
	cluster.Eventually(t, settleWithin, "the old node to be told apart", func() error {
		if log := n.Log(); !strings.Contains(log, "nodes of the old cluster") {
			return errors.New("the new cluster has not met it")
		}
		return nil
	})
	if _, log, _ := strings.Cut(n.Log(), "restored from snapshot"); strings.Contains(log, "joined gossip") || strings.Contains(log, "cannot continue") {
		t.Errorf("the new cluster took up with an old node:\n%s", log)
	}
	if nodes := nodesNamed(t, n, "n2"); len(nodes) != 0 {
		t.Errorf("the new cluster lists an old node: %+v", nodes)
	}
	back.Kill()
	refused(recoverOn(back, "--lost", "n1", "--lost", "n3", "--yes"), "n1 is now a member of cluster")
	if got := recoverOn(back, "--start-over", "--yes"); got.Code != 0 {
		t.Fatalf("%+v", got)
	}
	back.Start()
	wiped.Start()
	cluster.Eventually(t, settleWithin, "both to join as new nodes", func() error {
		list, err := n.Client().Nodes(t.Context(), api.Page{}, api.Read{})
		ready := 0
		for _, node := range list.Items {
			if node.Status == model.NodeReady && node.Health == "ok" {
				ready++
			}
		}
		if ready != 3 {
			return errors.Join(err, fmt.Errorf("%d nodes are ready: %+v", ready, list.Items))
		}
		return nil
	})
}

// TestRecoverASecuredNode: the others are asked with the key, and without it nothing is decided.
//
//rota:suite long
func TestRecoverASecuredNode(t *testing.T) {
	t.Parallel()
	c := cluster.Start(t, cluster.Options{KeyFile: cluster.NewKeyFile(t)})
	n := c.Nodes[0]
	n.Kill()
	c.WaitReady()
	recover := []string{"recover", "--data-dir", n.Dir, "--yes"}
	if r := c.CLI(n, recover...); r.Code != 1 || !strings.Contains(r.Stderr, "the cluster has a leader") {
		t.Errorf("with the key: %+v", r)
	}
	if r := c.CLI(n, append(recover, "--key-file", "none")...); r.Code == 0 || !strings.Contains(r.Stderr, "copy /etc/rota/cluster.key from another node") {
		t.Errorf("without: %+v", r)
	}
}

// clusterOf returns the UUID of a cluster once its log has it.
func clusterOf(t *testing.T, c *cluster.Cluster) (name string) {
	t.Helper()
	cluster.Eventually(t, settleWithin, "the cluster to have a UUID everywhere", func() error {
		for _, n := range c.Nodes {
			s, err := n.Client().Settings(t.Context(), api.Read{})
			if err != nil || s.Cluster == "" {
				return errors.Join(err, errors.New(n.Name+" knows none"))
			}
			name = s.Cluster
		}
		return nil
	})
	return name
}

// firesAgain returns when a job that the old cluster had has run in the new one.
func firesAgain(t *testing.T, n *cluster.Node, old string) {
	t.Helper()
	var before model.Time
	cluster.Eventually(t, settleWithin, "jobs to fire in the new cluster", func() error {
		s, err := n.Client().Settings(t.Context(), api.Read{Consistent: true})
		if err != nil {
			return err
		}
		if s.Cluster == old || s.RecoveredFrom != old {
			t.Fatalf("the old cluster was %s, the new one is %s, made of %s", old, s.Cluster, s.RecoveredFrom)
		}
		fires, err := n.Client().Fires(t.Context(), model.JobKey{Namespace: model.DefaultNamespace, Name: "tick"}, api.Page{}, api.Read{})
		if err != nil {
			return err
		}
		for _, f := range fires.Items {
			if f.Outcome != model.OutcomeRan {
				continue
			}
			if before == 0 {
				before = f.ScheduledAt
			}
			if f.ScheduledAt > before {
				return nil
			}
			break
		}
		return errors.New("nothing has run since")
	})
}
