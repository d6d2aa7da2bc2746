package bench

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/test/cluster"
	"github.com/rota-scheduler/rota/transport/tick"
)

// TestArchiveBackup measures a saved backup, two scheduled backups and a restore of ten million archived runs: their
// durations, the memory that they add to each process, and how late other jobs start meanwhile.
func TestArchiveBackup(t *testing.T) {
	skipIfShort(t)
	jobs, runs := size(1000, 20), size(10_000_000, 20_000)
	dir := t.TempDir()
	config, saved, scheduled := filepath.Join(dir, "agent.hcl"), filepath.Join(dir, "saved"), filepath.Join(dir, "scheduled")
	configure := func(text string) {
		if err := os.WriteFile(config, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	configure("")
	c, past := startForPast(t, jobs, "--config", config)
	n := c.Nodes[0]
	past.write(t, filepath.Join(n.Dir, "history"), runs)
	restart(t, c, n)
	o := &observer{t: t, name: fmt.Sprintf("%d archived runs: ", runs), c: c, records: startTicks(t, c, 2)}
	o.command("backup", "backup", "save", saved)
	t.Logf("the backup has %d bytes for a run and its outcome", sizeOf(t, saved)/int64(runs))

	configure(fmt.Sprintf("backup {\n  every = \"1m\"\n  dir = %q\n}\n", scheduled))
	n.Stop()
	restart(t, c, n)
	var before int64
	for i, name := range []string{"first scheduled backup", "pause and next scheduled backup"} {
		o.during(name, nil, func() {
			cluster.Eventually(t, time.Hour, name, func() error {
				if found, _ := filepath.Glob(filepath.Join(scheduled, "*.backup")); len(found) <= i { // the pattern is valid
					return fmt.Errorf("there are %q", found)
				}
				return nil
			})
		})
		current.record(t, o.name+name+", written", mib(int(sizeOf(t, scheduled)-before)), mebibytes)
		before = sizeOf(t, scheduled)
	}
	n.Kill()

	o.c, o.records = current.start(t, cluster.Options{}), nil
	o.command("restore", "backup", "restore", saved)
	o.during("copies for two other servers", nil, func() {
		for _, n := range o.c.Nodes {
			cluster.Eventually(t, time.Hour, "the newest archived run", func() error {
				if r := o.c.CLI(n, "status", past.sample[len(past.sample)-1]); r.Code != 0 {
					tick.Sleep(t.Context(), time.Second)
					return fmt.Errorf("%+v", r)
				}
				return nil
			})
		}
	})
}

// observer records what an operation costs a cluster. records is nil if its jobs do not record their starts.
type observer struct {
	t       *testing.T
	name    string
	c       *cluster.Cluster
	records *cluster.Records
}

// command observes a command line.
func (o *observer) command(name string, args ...string) {
	command := o.c.StartCLI(o.c.Leader(), "", args...)
	o.during(name, command, func() {
		if r := command.WaitWithin(time.Hour); r.Code != 0 || strings.Contains(r.Stderr, "warning") {
			o.t.Fatalf("%+v", r)
		}
	})
}

// during observes the cluster, and a client unless that is nil, until wait returns.
func (o *observer) during(name string, client *cluster.Command, wait func()) {
	began := time.Now()
	ctx, cancel := context.WithCancel(o.t.Context())
	defer cancel()
	var samplers sync.WaitGroup
	growth := make([]float64, len(o.c.Nodes))
	for i, n := range o.c.Nodes {
		pid := n.AgentPID()
		samplers.Go(func() {
			first := privateMemory(pid)
			growth[i] = peakMemory(ctx, pid) - first
		})
	}
	var clientPeak float64
	if client != nil {
		samplers.Go(func() { clientPeak = peakMemory(ctx, client.PID()) })
	}
	wait()
	cancel()
	samplers.Wait()
	name = o.name + name
	current.recordTime(o.t, name, time.Since(began))
	current.record(o.t, name+", added private memory of a server", slices.Max(growth), mebibytes)
	if client != nil {
		current.record(o.t, name+", private memory of the client", clientPeak, mebibytes)
	}
	if o.records == nil {
		return
	}
	if late := lateBetween(o.records, began, time.Now()); len(late) > 0 {
		current.recordTime(o.t, name+", longest delay of a start", slices.Max(late))
	}
}

// peakMemory returns the highest private memory of a process until ctx ends.
func peakMemory(ctx context.Context, pid int) (peak float64) {
	for peak = privateMemory(pid); tick.Sleep(ctx, 20*time.Millisecond); {
		peak = max(peak, privateMemory(pid))
	}
	return peak
}

// privateMemory returns the memory in MiB that a process has written to, or 0 after its end.
func privateMemory(pid int) float64 {
	var total, resident, shared int
	if statm, err := os.ReadFile(fmt.Sprintf("/proc/%d/statm", pid)); err == nil {
		_, _ = fmt.Sscan(string(statm), &total, &resident, &shared) // all stay 0 if the process has ended
	}
	return mib((resident - shared) * os.Getpagesize())
}

// startTicks adds jobs that start every second, and returns the records of their starts.
func startTicks(t *testing.T, c *cluster.Cluster, jobs int) *cluster.Records {
	records := cluster.NewRecords(t).Unsynced()
	sched := model.Schedule{Cron: "* * * * * *", Overlap: model.OverlapAllow, Jitter: model.Duration(time.Second)}
	put(t, c.Client(0), specs(jobs, "tick", sched, records.Task("t", 0, 0)))
	lateness(t, records, jobs, time.Minute)
	return records
}
