package bench

import (
	"context"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	raftboltdb "github.com/hashicorp/raft-boltdb/v2"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/test/cluster"
)

const (
	// soakSnapshots is how many snapshots each server writes. Raft checks every 30 to 60 seconds whether one is due.
	soakSnapshots = 6
	// soakCompactions is how many of them must be older than the whole log at the end.
	soakCompactions = 4
	// soakClients is small, because the requests of many clients would share log entries, and so delay the snapshots.
	soakClients = 4
	// soakLimit ends the test on a machine that is too slow for it.
	soakLimit = 20 * time.Minute
)

// TestSoak keeps three servers with default settings as busy as a few clients can, and checks that their memory and
// their Raft files level off. It compares the last two periods between snapshots with the two before, in which the
// history was already full. TestWeek checks the state alone, for much longer and with more kinds of work.
func TestSoak(t *testing.T) {
	onlyAtFullSize(t)
	c := current.start(t, cluster.Options{})
	triggered, scheduled := soakJobs()
	jobs := slices.Concat(triggered, scheduled)
	put(t, c.Client(0), jobs)
	runs, stop := keepTriggering(t, c, triggered)
	defer stop()

	servers := make([]*soakedServer, len(c.Nodes))
	for i, n := range c.Nodes {
		servers[i] = &soakedServer{Node: n}
	}
	begin, full := time.Now(), false
	for slices.ContainsFunc(servers, func(s *soakedServer) bool { return len(s.snapshots) < soakSnapshots }) {
		if t.Failed() || time.Since(begin) > soakLimit {
			t.Fatalf("stopping after %d runs, before each server has written %d snapshots", runs.Load(), soakSnapshots)
		}
		cluster.Until(t, time.Now().Add(2*time.Second))
		full = full || runs.Load() > fsm.MaxAuditRows && historyIsFull(t, c, jobs)
		for _, s := range servers {
			s.sample(t, full)
		}
	}
	stop()
	current.record(t, "soak: triggered runs", float64(runs.Load()), whole)
	current.record(t, "soak: rate of triggered runs", float64(runs.Load())/time.Since(begin).Seconds(), eachSecond)
	for _, s := range servers {
		s.checkLevel(t)
		s.Stop()
		s.checkCompacted(t)
	}
}

// soakJobs returns jobs to trigger, which have the default history, and jobs that print a line every second. Those have
// a short history, because the default would take 1,000 seconds to fill with outcomes.
func soakJobs() (triggered, scheduled []model.JobSpec) {
	triggered = specs(50, "triggered", model.Schedule{}, model.Task{Name: "t", Driver: model.DriverExec, Command: "/bin/true"})
	for i := range triggered {
		triggered[i].Schedules = nil
	}
	everySecond := model.Schedule{Cron: "* * * * * *", Jitter: model.Duration(time.Second)}
	scheduled = specs(10, "scheduled", everySecond, model.Task{Name: "t", Driver: model.DriverExec, Command: "/bin/pwd"})
	for i := range scheduled {
		scheduled[i].History.Runs = 4
	}
	return triggered, scheduled
}

// keepTriggering triggers the jobs in turn, through all servers, until stop is called. It counts the runs.
func keepTriggering(t *testing.T, c *cluster.Cluster, jobs []model.JobSpec) (runs *atomic.Int64, stop func()) {
	ctx, cancel := context.WithCancel(t.Context())
	runs = new(atomic.Int64)
	var clients sync.WaitGroup
	for i := range soakClients {
		clients.Go(func() {
			for ctx.Err() == nil {
				job := jobs[int(runs.Add(1))%len(jobs)]
				if err := runNow(ctx, c.Client(i%len(c.Nodes)), job.Key()); err != nil && ctx.Err() == nil {
					t.Error(err)
					return
				}
			}
		})
	}
	return runs, func() {
		cancel()
		clients.Wait()
	}
}

// historyIsFull reports whether each job has as many runs and outcomes in memory as it may keep.
func historyIsFull(t *testing.T, c *cluster.Cluster, jobs []model.JobSpec) bool {
	t.Helper()
	return !slices.ContainsFunc(jobs, func(spec model.JobSpec) bool {
		job, err := c.Client(0).Job(t.Context(), spec.Key(), 0)
		if err != nil {
			t.Logf("reading job %s: %v", spec.Name, err)
			return true
		}
		return job.Stats == nil || job.Stats.Runs < spec.History.KeepRuns() || len(spec.Schedules) > 0 && job.Stats.Fires < spec.History.KeepFires()
	})
}

// soakedServer collects the samples of one server.
type soakedServer struct {
	*cluster.Node
	// snapshots has the log index of each snapshot that the server has written.
	snapshots []uint64
	// periods[i] has the samples from the time in which the server had written i snapshots, and the history was full.
	periods [soakSnapshots][]soakSample
	latest  soakSample
}

// soakSample is what a server holds at one time. Sizes are in MiB.
type soakSample struct{ heap, agent, supervisor, goroutines, raftFiles float64 }

func (s soakSample) String() string {
	return fmt.Sprintf("live heap %.1f MiB, agent %.0f MiB, supervisor %.1f MiB, %.0f goroutines, Raft files %.1f MiB",
		s.heap, s.agent, s.supervisor, s.goroutines, s.raftFiles)
}

func (s *soakedServer) sample(t *testing.T, historyIsFull bool) {
	t.Helper()
	metrics, err := s.Metrics(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	s.latest = soakSample{
		heap: mib(int(metrics["go_gc_heap_live_bytes"])), goroutines: metrics["go_goroutines"],
		agent: memoryOfProcesses(t, s.AgentPID()).private, supervisor: memoryOfProcesses(t, s.PID()).private,
		raftFiles: mib(sizeOfFiles(filepath.Join(s.Dir, "raft"))),
	}
	s.noteSnapshots(t)
	n := len(s.snapshots)
	if historyIsFull && n < soakSnapshots {
		s.periods[n] = append(s.periods[n], s.latest)
	}
}

// noteSnapshots adds the new snapshots on the server's disk to s.snapshots.
func (s *soakedServer) noteSnapshots(t *testing.T) {
	t.Helper()
	dirs, err := os.ReadDir(filepath.Join(s.Dir, "raft", "snapshots"))
	if err != nil {
		t.Fatal(err)
	}
	for _, dir := range dirs {
		var term, index uint64
		_, err := fmt.Sscanf(dir.Name(), "%d-%d-", &term, &index)
		if err == nil && !strings.HasSuffix(dir.Name(), ".tmp") && !slices.Contains(s.snapshots, index) {
			s.snapshots = append(s.snapshots, index)
			t.Logf("%s has written a snapshot at index %d; latest sample: %s", s.Name, index, s.latest)
		}
	}
}

// sizeOfFiles returns the bytes of the files below a directory. It skips those that are removed meanwhile.
func sizeOfFiles(dir string) (bytes int) {
	_ = filepath.WalkDir(dir, func(_ string, e fs.DirEntry, err error) error {
		if err != nil || e.IsDir() {
			return nil
		}
		if info, err := e.Info(); err == nil {
			bytes += int(info.Size())
		}
		return nil
	})
	return bytes
}

// checkLevel compares the last two periods with the two before. Queues, garbage and a snapshot that is being written
// come and go, so it compares the lowest values, which a leak would raise.
func (s *soakedServer) checkLevel(t *testing.T) {
	t.Helper()
	compared := s.periods[soakSnapshots-4:]
	if len(compared[0]) == 0 {
		t.Fatalf("the history was not full in the first period of %s that is compared", s.Name)
	}
	early, late := slices.Concat(compared[:2]...), slices.Concat(compared[2:]...)
	for _, of := range []struct {
		name  string
		unit  unit
		value func(soakSample) float64
		// slack is the growth that is allowed in addition to a tenth.
		slack float64
	}{
		{"live heap", mebibytes, func(s soakSample) float64 { return s.heap }, 1},
		// The agent's room for garbage follows the rate of runs, which varies with the other load on the machine.
		{"private memory of the agent", mebibytes, func(s soakSample) float64 { return s.agent }, 64},
		{"private memory of the supervisor", mebibytes, func(s soakSample) float64 { return s.supervisor }, 2},
		{"goroutines", whole, func(s soakSample) float64 { return s.goroutines }, 10},
		{"Raft files", mebibytes, func(s soakSample) float64 { return s.raftFiles }, 16},
	} {
		before, after := slices.Min(values(early, of.value)), slices.Min(values(late, of.value))
		current.record(t, "soak: "+of.name+", early", before, of.unit)
		current.record(t, "soak: "+of.name+", late", after, of.unit)
		if after > 1.1*before+of.slack {
			t.Errorf("%s: %s grew from %s to %s", s.Name, of.name, of.unit.format(before), of.unit.format(after))
		}
	}
}

// checkCompacted checks that the log of a stopped server begins after its earlier snapshots.
func (s *soakedServer) checkCompacted(t *testing.T) {
	t.Helper()
	log, err := raftboltdb.NewBoltStore(filepath.Join(s.Dir, "raft", "raft.db"))
	if err != nil {
		t.Fatal(err)
	}
	defer log.Close()
	first, err := log.FirstIndex()
	if err != nil {
		t.Fatal(err)
	}
	t.Logf("the log of %s begins at index %d", s.Name, first)
	if first <= s.snapshots[soakCompactions-1] {
		t.Errorf("the log of %s still has entries that its first %d snapshots cover", s.Name, soakCompactions)
	}
}
