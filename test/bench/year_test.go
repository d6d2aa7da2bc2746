package bench

import (
	"bytes"
	"fmt"
	"testing"

	"github.com/rota-scheduler/rota/fsm/fsmtest"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/test/cluster"
	"github.com/rota-scheduler/rota/transport/api"
)

// TestYear: a node with the outcomes of a year of nightly jobs, and the runs of the last week. It gets them
// by a restore, and is killed once it has made a snapshot.
func TestYear(t *testing.T) {
	skipIfShort(t)
	year := fsmtest.Size{Jobs: size(10_000, 20), Days: 365, Runs: 7}
	backup := largeBackup(t, year)
	interleaved(t, 5, func(t *testing.T, b build) func(int) {
		c := b.start(t, cluster.Options{Nodes: 1})
		if _, err := c.Client(0).Restore(t.Context(), bytes.NewReader(backup), model.RestoreOptions{}); err != nil {
			t.Fatal(err)
		}
		if full() {
			awaitSnapshot(t, c.Nodes[0])
		}
		c.Nodes[0].Kill()
		return func(round int) { restartYear(t, b, c, year, round) }
	})
}

// restartYear starts the cluster's only node, measures it, and kills it again.
func restartYear(t *testing.T, b build, c *cluster.Cluster, year fsmtest.Size, round int) {
	n := c.Nodes[0]
	ready := restart(t, c, n)
	defer n.Kill()
	name := fmt.Sprintf("%d outcomes and %d runs: ", year.Jobs*year.Days, year.Jobs*year.Runs)
	b.recordTime(t, name+"restart", ready)
	account, err := n.Client().Account(t.Context(), api.Selection{}, api.Period{})
	if want := year.Jobs * year.Days; err != nil || account.Due != want {
		t.Errorf("%d outcomes, want %d: %v", account.Due, want, err)
	}
	if round < 3 { // memory varies little, and takes a long time to settle
		b.record(t, name+"private memory of a server", privateAtRest(t, c.Nodes), mebibytes)
	}
}
