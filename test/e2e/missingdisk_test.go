package e2e

import (
	"errors"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/test/cluster"
)

// startAndWipe starts a cluster whose servers record their membership as those of "rota init" do. It then restarts the
// first server without its data, and returns the path of the record.
func startAndWipe(t *testing.T, nodes int) (c *cluster.Cluster, mark string) {
	t.Helper()
	settings := filepath.Join(t.TempDir(), "agent.hcl")
	mark = settings + ".cluster"
	if err := errors.Join(os.WriteFile(settings, nil, 0o600), os.WriteFile(mark, nil, 0o600)); err != nil {
		t.Fatal(err)
	}
	c = cluster.Start(t, cluster.Options{Nodes: nodes, Args: []string{"--config", settings}})
	cluster.Eventually(t, time.Minute, "the cluster is recorded", func() error {
		if id, err := os.ReadFile(mark); len(id) == 0 {
			return errors.Join(errors.New("the mark is empty"), err)
		}
		return nil
	})
	c.Nodes[0].Kill()
	c.Nodes[0].Wipe()
	c.Nodes[0].Start()
	return c, mark
}

//rota:suite long
func TestAServerWithoutItsDataCreatesNoSecondCluster(t *testing.T) {
	t.Parallel()
	c, mark := startAndWipe(t, 1)
	awaitOutput(t, c, "truncate -s 0 "+mark, "health")
	if err := os.Truncate(mark, 0); err != nil {
		t.Fatal(err)
	}
	c.Nodes[0].Stop()
	c.Nodes[0].Start()
	c.WaitReady()
}

//rota:suite long
func TestAServerWithoutItsDataRejoinsItsCluster(t *testing.T) {
	t.Parallel()
	c, _ := startAndWipe(t, 3)
	c.WaitReady()
}
