package bench

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/test/cluster"
)

// TestLargeOutput compares a task that prints far more than its output limit with the same program whose output goes
// through a pipe to a file. It then measures how late scheduled runs start, alone and beside four tasks that print
// without end.
func TestLargeOutput(t *testing.T) {
	skipIfShort(t)
	mebibytes := size(1024, 16)
	script := fmt.Sprintf("head -c %dM /dev/zero", mebibytes)
	inTurns(t, 3, func(t *testing.T, b build) {
		c := b.start(t, cluster.Options{Nodes: 1})
		large := model.JobSpec{Namespace: model.DefaultNamespace, Name: "large", Tasks: []model.Task{{Name: "t", Driver: model.DriverShell, Command: script}}}
		endless := model.JobSpec{Namespace: model.DefaultNamespace, Name: "endless", Tasks: []model.Task{{Name: "t", Command: "yes", Shards: &model.Shards{Count: 4}}}}
		put(t, c.Client(0), []model.JobSpec{large, endless})
		start, file := time.Now(), filepath.Join(t.TempDir(), "out")
		if out, err := exec.CommandContext(t.Context(), "sh", "-c", script+` | cat >"$0"`, file).CombinedOutput(); err != nil {
			t.Fatalf("%v: %s", err, out)
		}
		piped := time.Since(start)
		if err := os.Remove(file); err != nil { // writing it to the disk would delay the runs below
			t.Fatal(err)
		}
		took := timeOfRun(t, c.Client(0), large.Key())
		name := fmt.Sprintf("a task that prints %d MiB", mebibytes)
		b.recordTime(t, name, took)
		b.record(t, name+": against a pipe to a file", took.Seconds()/piped.Seconds(), factor)

		b.recordSpread(t, "runs on an idle node: delay", latenessOfTicks(t, c))
		id, _ := b.timeCLI(t, c, "run", "--quiet", endless.Name)
		b.recordSpread(t, "runs beside 4 tasks that print without end: delay", latenessOfTicks(t, c))
		b.timeCLI(t, c, "cancel", strings.TrimSpace(id))
	})
}

// latenessOfTicks makes twenty jobs due in every second for a while, and returns how late they started.
func latenessOfTicks(t *testing.T, c *cluster.Cluster) []time.Duration {
	const jobs = 20
	seconds := size(6, 1)
	records := cluster.NewRecords(t).Unsynced()
	everySecond := model.Schedule{Cron: "* * * * * *", Overlap: model.OverlapAllow, Jitter: model.Duration(time.Second)}
	put(t, c.Client(0), specs(jobs, "tick", everySecond, records.Task("t", 0, 0)))
	cluster.Until(t, time.Now().Add(time.Duration(seconds)*time.Second))
	return lateness(t, records, jobs*seconds, time.Minute)
}
