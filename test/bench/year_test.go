package bench

import (
	"bytes"
	"fmt"
	"testing"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/fsmtest"
	"github.com/rota-scheduler/rota/test/cluster"
	"github.com/rota-scheduler/rota/transport/api"
)

// TestYear: a node with the outcomes of a year of nightly jobs, and the runs of the last week. It gets them
// by a restore, and is killed once it has made a snapshot.
func TestYear(t *testing.T) {
	year := fsmtest.Size{Jobs: size(10_000, 20), Days: 365, Runs: 7}
	backup := largeBackup(t, year)
	inTurns(t, 2, func(t *testing.T, b build) { restoreYear(t, b, year, backup) })
}

func restoreYear(t *testing.T, b build, year fsmtest.Size, backup []byte) {
	c := b.start(t, cluster.Options{Nodes: 1})
	n := c.Nodes[0]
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
	name := fmt.Sprintf("%d outcomes and %d runs: ", year.Jobs*year.Days, year.Jobs*year.Runs)
	b.recordTime(t, name+"restart", ready)
	b.record(t, name+"private memory of a server", privateAtRest(t, c.Nodes), mebibytes)
}
