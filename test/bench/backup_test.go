package bench

import (
	"fmt"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/test/cluster"
	"github.com/rota-scheduler/rota/test/cluster/record"
)

// TestBackup measures a backup of many jobs at the leader and at a follower, how late other jobs start meanwhile, and
// the restore of that backup into a new cluster.
func TestBackup(t *testing.T) {
	skipIfShort(t)
	jobs, dir := size(100_000, 500), t.TempDir()
	file := func(b build) string { return filepath.Join(dir, b.String()) }
	t.Run("save", func(t *testing.T) {
		interleaved(t, 9, func(t *testing.T, b build) func(int) { return prepareBackups(t, b, jobs, file(b)) })
	})
	t.Run("restore", func(t *testing.T) {
		inTurns(t, 5, func(t *testing.T, b build) {
			c := b.start(t, cluster.Options{})
			begin := time.Now()
			if r := b.cli(t, c, c.Leader(), "backup", "restore", file(b)); r.Code != 0 {
				t.Fatal(r.Stderr)
			}
			b.recordTime(t, fmt.Sprintf("restore of %d jobs", jobs), time.Since(begin))
		})
	})
}

func prepareBackups(t *testing.T, b build, jobs int, file string) (turn func(int)) {
	const ticks = 20
	c := b.start(t, cluster.Options{})
	put(t, c.Client(0), specs(jobs, "idle", model.Schedule{Cron: "0 3 * * *"}, model.Task{Name: "t", Driver: model.DriverExec, Command: "/bin/true"}))
	records := startTicks(t, c, ticks)
	return func(int) {
		first := time.Now()
		for i, n := range []*cluster.Node{c.Leader(), c.Followers()[0]} {
			begin := time.Now()
			if r := b.cli(t, c, n, "backup", "save", file); r.Code != 0 {
				t.Fatal(r.Stderr)
			}
			b.recordTime(t, fmt.Sprintf("backup of %d jobs by %s", jobs, []string{"the leader", "a follower"}[i]), time.Since(begin))
		}
		last := time.Now()
		gently(t, "the starts that follow the backups", func() error { // those that were delayed are then recorded too
			if n := len(lateBetween(records, last, last.Add(time.Hour))); n < ticks {
				return fmt.Errorf("%d of %d so far", n, ticks)
			}
			return nil
		})
		if late := lateBetween(records, first, last); len(late) > 0 {
			b.recordTime(t, "delay of starts during backups, median", median(late))
			b.recordTime(t, "delay of starts during backups, longest", slices.Max(late))
		}
	}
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
