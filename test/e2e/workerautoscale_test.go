package e2e

import (
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/test/cluster"
)

// awaitScaleRequest returns the next request that askScript has left in dir, and a function that completes it.
func awaitScaleRequest(t *testing.T, dir, action string) (node string, complete func()) {
	t.Helper()
	var request []string
	cluster.Eventually(t, settleWithin, "a request to "+action+" a machine", func() error {
		notes, err := filepath.Glob(filepath.Join(dir, "*,"+action+",*"))
		if len(notes) == 0 {
			return errors.Join(err, errors.New("the provider was not called"))
		}
		request = strings.Split(filepath.Base(notes[0]), ",")
		return nil
	})
	return request[2], func() { touch(t, filepath.Join(dir, request[0]+".done")) }
}

// awaitScaled waits until the autoscaler has completed the given number of changes, and checks that the three servers
// are still the voters.
func awaitScaled(t *testing.T, c *cluster.Cluster, changes int) {
	t.Helper()
	cluster.Eventually(t, settleWithin, "the end of the change", func() error {
		s, err := c.Leader().Client().Autoscale(t.Context())
		if err == nil && (len(s.Events) != changes || !s.Events[0].Ended() || s.Events[0].Steps[0].State != model.ScaleDone) {
			err = fmt.Errorf("the changes are %+v", s.Events)
		}
		return err
	})
	for _, n := range listNodes(t, c) {
		if n.Voter == n.Worker || !n.Worker && n.SetStatus != model.NodeReady {
			t.Errorf("node %s: worker %v, voter %v, status %s", n.Name, n.Worker, n.Voter, n.SetStatus)
		}
	}
}

//rota:suite long
func TestAutoscaleWorkers(t *testing.T) {
	t.Parallel()
	c, token := startServersOnly(t, 3)
	workers := []*cluster.Node{c.StartWorker("first", token, "--capacity", "1"), c.NewWorker("second", token, "--capacity", "1")}
	dir, notes := t.TempDir(), newNotes(t)
	work := oneTask("work", notes.task("main", `echo $ROTA_NODE >> $NOTES; until test -e $GATE; do sleep 0.05; done`))
	put(t, c.Client(0), work)
	runs := []string{runJob(t, c.Client(0), "work"), runJob(t, c.Client(0), "work")}
	ask(t, c, c.Nodes[0], "autoscale", "set", "--provider", "exec", "--worker-tokens", "edge", "--min", "1", "--max", "2",
		"--window", "5s", "--up-cooldown", "1s", "--down-cooldown", "1s", "--", "/bin/sh", "-c", askScript, dir)

	_, complete := awaitScaleRequest(t, dir, "add")
	workers[1].Start()
	complete()
	awaitScaled(t, c, 1)
	awaitFile(t, notes.path, "first\nsecond\n")
	notes.open()
	for _, run := range runs {
		awaitSuccess(t, c, run)
	}

	name, complete := awaitScaleRequest(t, dir, "remove")
	removed := slices.IndexFunc(workers, func(w *cluster.Node) bool { return w.Name == name })
	if removed < 0 {
		t.Fatalf("the provider was asked to remove %q, which is not a worker", name)
	}
	workers[removed].Stop()
	complete()
	awaitScaled(t, c, 2)
	if nodes := nodesNamed(t, c.Leader(), name); len(nodes) != 1 || nodes[0].Status != model.NodeLeft {
		t.Errorf("the removed worker is %+v, want the status left", nodes)
	}
	awaitSuccess(t, c, runJob(t, c.Client(0), "work"))
	awaitFile(t, notes.path, "first\nsecond\n"+workers[1-removed].Name+"\n")
}
