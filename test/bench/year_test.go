package bench

import (
	"bytes"
	"fmt"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/fsmtest"
	"github.com/rota-scheduler/rota/test/cluster"
	"github.com/rota-scheduler/rota/transport/api"
)

// TestYear: a node with the outcomes of a year of nightly jobs, and the runs of the last week. It gets them
// by a restore, and is killed once it has made a snapshot.
func TestYear(t *testing.T) {
	year := fsmtest.Size{Jobs: size(10_000, 20), Days: 365, Runs: 7}
	c := cluster.Start(t, cluster.Options{Nodes: 1})
	n, backup := c.Nodes[0], largeBackup(t, year)
	if _, err := n.Client().Restore(t.Context(), bytes.NewReader(backup), fsm.RestoreOptions{}); err != nil {
		t.Fatal(err)
	}
	if full() {
		awaitSnapshot(t, n)
	}
	n.Kill()
	ready := restart(t, c, n)
	account, err := n.Client().Account(t.Context(), api.Selection{}, api.Period{})
	if want := year.Jobs * year.Days; err != nil || account.Due != want {
		t.Errorf("%d outcomes, want %d: %v", account.Due, want, err)
	}
	what := fmt.Sprintf("%d outcomes, %d runs", year.Jobs*year.Days, year.Jobs*year.Runs)
	reached(t, goalLedgerRestart, ready.Seconds(), what)
	reached(t, goalLedgerMemory, mostMemory(t, c), fmt.Sprintf("resident, %s after the restart", rest()))
}

// rest is how long a node is left alone before its memory is read: an agent gives back what a burst has taken.
func rest() time.Duration { return time.Duration(size(30, 0)) * time.Second }

// mostMemory returns the MiB of the node that has the most, after a rest.
func mostMemory(t *testing.T, c *cluster.Cluster) (most float64) {
	t.Helper()
	cluster.Until(t, time.Now().Add(rest()))
	for _, n := range c.Nodes {
		most = max(most, mib(resident(n)))
	}
	return most
}
