package bench

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/test/cluster"
	"github.com/rota-scheduler/rota/transport/api"
)

// settle bounds what a cluster with a million jobs may take for one step.
const settle = 15 * time.Minute

// TestIdle: what jobs that are not due cost, how soon a new leader takes writes
// with all of them, and how soon a node that starts has them all: from its log, or,
// with a million jobs, from a snapshot too.
func TestIdle(t *testing.T) {
	skipIfShort(t)
	inTurns(t, 2, idleJobs)
}

func idleJobs(t *testing.T, b build) {
	million := os.Getenv("ROTA_BENCH") == "million"
	jobs := size(100_000, 500)
	if million {
		jobs = 1_000_000
	}
	name := fmt.Sprintf("%d idle jobs: ", jobs)
	c := b.start(t, cluster.Options{})
	list := specs(jobs, "idle", model.Schedule{Cron: "0 3 * * *"}, model.Task{Name: "t", Driver: model.DriverExec, Command: "/bin/true"})
	b.recordTime(t, name+fmt.Sprintf("applied in requests of %d", perCall), put(t, c.Client(0), list))
	b.record(t, name+"private memory of a server", privateAtRest(t, c.Nodes), mebibytes)
	b.recordTime(t, name+"restart", restart(t, c, killLeader(t, c, list[:1])))
	if !million {
		return
	}
	makeSnapshots(t, c, list[0])
	b.recordTime(t, name+"restart from a snapshot", restart(t, c, killLeader(t, c, list[:1])))
	b.record(t, name+"private memory after that restart", privateAtRest(t, c.Nodes), mebibytes)
}

// killLeader kills the leader, and returns it when another node accepts a write.
func killLeader(t *testing.T, c *cluster.Cluster, list []model.JobSpec) (old *cluster.Node) {
	t.Helper()
	old = c.Leader()
	killed := time.Now()
	old.Kill()
	other := c.Up()[0]
	cluster.Eventually(t, time.Minute, "a new leader takes a write", func() error {
		ctx, cancel := context.WithTimeout(t.Context(), 5*time.Second)
		defer cancel()
		_, err := other.Client().PutJobs(ctx, list, false)
		return err
	})
	t.Logf("a new leader accepted a write after %s", time.Since(killed).Round(time.Millisecond))
	return old
}

// restart starts a node, and returns how long it takes until it is ready and answers from its own state.
func restart(t *testing.T, c *cluster.Cluster, n *cluster.Node) time.Duration {
	t.Helper()
	back := time.Now()
	n.Start()
	cluster.Eventually(t, settle, "the node is ready", func() error { return n.Client().Ready(t.Context()) })
	cluster.Eventually(t, settle, "the node answers from its own state", func() error {
		_, err := n.Client().Jobs(t.Context(), "", api.Page{PerPage: 1}, api.Read{})
		return err
	})
	took := time.Since(back)
	c.WaitReady()
	return took
}

// snapshotAfter is how many entries of the log make a snapshot due.
const snapshotAfter = 8192

// makeSnapshots writes small entries until every node has made a snapshot, and says
// how large they are and how long they took.
func makeSnapshots(t *testing.T, c *cluster.Cluster, spec model.JobSpec) {
	t.Helper()
	client := c.Client(0)
	for range snapshotAfter / 2 {
		// Leaders change on a busy machine; either call may be repeated.
		cluster.Eventually(t, settle, "a job is paused", func() error {
			_, err := client.PauseJob(t.Context(), spec.Key(), 0)
			return err
		})
		cluster.Eventually(t, settle, "a job is resumed", func() error {
			_, err := client.ResumeJob(t.Context(), spec.Key())
			return err
		})
	}
	for _, n := range c.Nodes {
		awaitSnapshot(t, n)
	}
}

// awaitSnapshot waits until a node has made a snapshot, and reports how large it is and how long it took.
func awaitSnapshot(t *testing.T, n *cluster.Node) {
	t.Helper()
	gently(t, "a snapshot of "+n.Name, func() error {
		took, bytes, err := snapshotOf(n)
		if err == nil {
			t.Logf("snapshot of %s: %.1f MiB in %s", n.Name, mib(bytes), took.Round(time.Millisecond))
		}
		return err
	})
}

// snapshotOf returns the bytes of a node's newest snapshot, and how long it took by
// the node's own log.
func snapshotOf(n *cluster.Node) (took time.Duration, bytes int, err error) {
	var began, done time.Time
	for line := range strings.Lines(n.Log()) {
		switch {
		case strings.Contains(line, "starting snapshot up to"):
			began = stamp(line)
		case strings.Contains(line, "snapshot complete up to"):
			done = stamp(line)
		}
	}
	if !done.After(began) {
		return 0, 0, errors.New("none is complete yet")
	}
	files, err := filepath.Glob(filepath.Join(n.Dir, "raft", "snapshots", "*", "state.bin"))
	if err != nil || len(files) == 0 {
		return 0, 0, fmt.Errorf("no snapshot in %s: %w", n.Dir, err)
	}
	info, err := os.Stat(files[len(files)-1])
	if err != nil {
		return 0, 0, err
	}
	return done.Sub(began), int(info.Size()), nil
}

// stamp is the time at the beginning of a line of a log.
func stamp(line string) time.Time {
	text, _, _ := strings.Cut(strings.TrimPrefix(line, "time="), " ")
	at, err := time.Parse(time.RFC3339Nano, text)
	if err != nil {
		return time.Time{}
	}
	return at
}
