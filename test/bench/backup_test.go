package bench

import (
	"fmt"
	"path/filepath"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/test/cluster"
	"github.com/rota-scheduler/rota/test/cluster/record"
)

// TestBackup: how long a backup of many jobs takes, how much of the processor, and how late
// the fires are that come in between; then how long a new cluster takes to restore it.
func TestBackup(t *testing.T) { inTurns(t, 2, backUp) }

func backUp(t *testing.T, b build) {
	jobs, ticks, saves := size(100_000, 500), 20, size(5, 1)
	c := b.start(t, cluster.Options{})
	put(t, c.Client(0), specs(jobs, "idle", fsm.Schedule{Cron: "0 3 * * *"}, fsm.Task{Name: "t", Driver: fsm.DriverExec, Command: "/bin/true"}))
	records := cluster.NewRecords(t).Unsynced()
	sched := fsm.Schedule{Cron: "* * * * * *", Overlap: fsm.OverlapAllow, Jitter: fsm.Duration(time.Second)}
	put(t, c.Client(0), specs(ticks, "tick", sched, records.Task("t", 0, 0)))
	settled := time.Now().Add(3 * time.Second)
	lateness(t, records, ticks*size(15, 1), time.Minute)
	alone := cluster.Percentiles(lateBetween(records, settled, time.Now()))
	file := filepath.Join(t.TempDir(), "backup")
	for _, n := range []*cluster.Node{c.Leader(), c.Followers()[0]} {
		before := cpuOf(t, n)
		begin := time.Now()
		for range saves {
			if r := b.cli(t, c, n, "backup", "save", file); r.Code != 0 {
				t.Fatal(r.Stderr)
			}
		}
		took, cpu := time.Since(begin), cpuOf(t, n)-before
		role := map[bool]string{true: "the leader", false: "a follower"}[n == c.Leader()]
		b.recordTime(t, fmt.Sprintf("backup of %d jobs by %s", jobs, role), took/time.Duration(saves))
		t.Logf("processor time of a backup: %s; delay of fires meanwhile: %s; without a backup: %s",
			cpu/time.Duration(saves), cluster.Percentiles(lateBetween(records, begin, begin.Add(took))), alone)
	}
	next := b.start(t, cluster.Options{})
	begin := time.Now()
	if r := b.cli(t, next, next.Leader(), "backup", "restore", file); r.Code != 0 {
		t.Fatal(r.Stderr)
	}
	b.recordTime(t, fmt.Sprintf("restore of %d jobs", jobs), time.Since(begin))
}

func cpuOf(t *testing.T, n *cluster.Node) time.Duration {
	t.Helper()
	page, err := n.Metrics(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	return time.Duration(page["process_cpu_seconds_total"] * float64(time.Second))
}

// lateBetween returns how late what was due in a span of time has started.
func lateBetween(records *cluster.Records, begin, end time.Time) (late []time.Duration) {
	for _, r := range records.Read() {
		if r.Event == record.Begin && r.ScheduledAt.After(begin) && r.ScheduledAt.Before(end) {
			late = append(late, r.At.Sub(r.ScheduledAt))
		}
	}
	return late
}
