package bench

import (
	"fmt"
	"os"
	"strings"
	"testing"
	"time"

	"golang.org/x/sys/unix"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/test/cluster"
)

// clockTick is the unit of CPU times under /proc, the same on every Linux that
// Go runs on.
const clockTick = 10 * time.Millisecond

// usage is what the processes of all nodes have used: what they say in their
// metrics, added up over the nodes, and what the kernel says.
type usage struct {
	metrics map[string]float64
	jobs    time.Duration // processor time of the jobs that supervisors have seen end
	written int           // bytes to the disks, by agents and supervisors
	writes  int           // calls that write: to files, to other nodes and to supervisors
}

func (u usage) sub(o usage) usage {
	d := usage{map[string]float64{}, u.jobs - o.jobs, u.written - o.written, u.writes - o.writes}
	for name, v := range u.metrics {
		d.metrics[name] = v - o.metrics[name]
	}
	return d
}

// agents and supervisors return the processor time of all nodes.
func (u usage) agents() time.Duration { return u.seconds("process_cpu_seconds_total") }
func (u usage) supervisors() time.Duration {
	return u.seconds("rota_supervisor_process_cpu_seconds_total")
}

func (u usage) seconds(name string) time.Duration {
	return time.Duration(u.metrics[name] * float64(time.Second))
}

// sent counts the messages of some kinds.
func (u usage) sent(kinds ...string) (n float64) {
	for _, kind := range kinds {
		n += u.metrics[fmt.Sprintf("rota_messages_sent_total{kind=%q}", kind)]
	}
	return n
}

func used(t *testing.T, c *cluster.Cluster) usage {
	t.Helper()
	total := usage{metrics: map[string]float64{}}
	for _, n := range c.Nodes {
		total.jobs += childrensTime(t, n.PID())
		for _, pid := range []int{n.AgentPID(), n.PID()} {
			total.written += ioOf(t, pid, "write_bytes")
			total.writes += ioOf(t, pid, "syscw")
		}
		page, err := n.Metrics(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		for name, v := range page {
			total.metrics[name] += v
		}
	}
	return total
}

// ioOf returns one of the counts that the kernel keeps of what a process reads and
// writes.
func ioOf(t *testing.T, pid int, count string) (n int) {
	t.Helper()
	text, err := os.ReadFile(fmt.Sprintf("/proc/%d/io", pid))
	if err != nil {
		t.Fatal(err)
	}
	for line := range strings.Lines(string(text)) {
		if _, err := fmt.Sscanf(line, count+": %d", &n); err == nil {
			return n
		}
	}
	t.Fatalf("/proc/%d/io has no %s", pid, count)
	return 0
}

// childrensTime returns the processor time of a process's children that have ended.
func childrensTime(t *testing.T, pid int) (total time.Duration) {
	t.Helper()
	stat, err := os.ReadFile(fmt.Sprintf("/proc/%d/stat", pid))
	if err != nil {
		t.Fatal(err)
	}
	_, fields, _ := strings.Cut(string(stat), ") ")
	for _, f := range strings.Fields(fields)[13:15] { // cutime, cstime
		var ticks time.Duration
		if _, err := fmt.Sscan(f, &ticks); err != nil {
			t.Fatal(err)
		}
		total += ticks * clockTick
	}
	return total
}

// TestCosts measures the resources that three servers use for a run, apart from the program that it runs, at ten and
// at a hundred runs a second. The figures include what the servers use when they are idle.
func TestCosts(t *testing.T) {
	skipIfShort(t)
	seconds := time.Duration(size(20, 2)) * time.Second
	for _, jobs := range []int{10, size(100, 20)} {
		t.Run(fmt.Sprintf("rate=%d", jobs), func(t *testing.T) {
			together(t, 3, func(t *testing.T, b build) { costsAt(t, b, jobs, seconds) })
		})
	}
}

func costsAt(t *testing.T, b build, jobs int, seconds time.Duration) {
	c := b.start(t, roomy)
	records := cluster.NewRecords(t).Unsynced() // what is measured is the program's own
	list := specs(jobs, "tick", model.Schedule{Cron: "* * * * * *", Overlap: model.OverlapAllow}, records.Task("t", 0, 0))
	put(t, c.Client(0), list)
	lateness(t, records, 2*jobs, time.Minute) // it is under way
	before, ran := used(t, c), len(records.Read())
	cluster.Until(t, time.Now().Add(seconds))
	busy, runs := used(t, c).sub(before), (len(records.Read())-ran)/2 // each writes its begin and its end
	name := fmt.Sprintf("%d scheduled runs a second", jobs)
	b.recordCost(t, name, busy, runs)
	b.record(t, name+": synced writes for a run", busy.metrics["rota_log_syncs_total"]/float64(runs), count)
	b.record(t, name+": written to disk for a run", float64(busy.written)/1024/float64(runs), kibibytes)
}

// share is processor time in percent of one core.
type share struct{ agents, supervisors float64 }

// shareOfCore waits for d, and returns what the nodes have used meanwhile.
func shareOfCore(t *testing.T, nodes []*cluster.Node, d time.Duration) share {
	t.Helper()
	read := func() (agents, supervisors time.Duration) {
		for _, n := range nodes {
			agents, supervisors = agents+processorTime(t, n.AgentPID()), supervisors+processorTime(t, n.PID())
		}
		return agents, supervisors
	}
	begin := time.Now()
	agentsBefore, supervisorsBefore := read()
	cluster.Until(t, begin.Add(d))
	agents, supervisors := read()
	percent := time.Since(begin).Seconds() / 100
	return share{(agents - agentsBefore).Seconds() / percent, (supervisors - supervisorsBefore).Seconds() / percent}
}

// processorTime returns what all threads of a process have used, to the nanosecond.
func processorTime(t *testing.T, pid int) time.Duration {
	t.Helper()
	var used unix.Timespec
	if err := unix.ClockGettime(int32(^pid<<3|2), &used); err != nil { // the clock that clock_getcpuclockid(3) returns
		t.Fatal(err)
	}
	return time.Duration(used.Nano())
}

// logEach says what each of so many runs has used, on all nodes together.
func logEach(t *testing.T, u usage, runs int) {
	t.Helper()
	const nodes = 3 // of every cluster here
	runs = max(runs, 1)
	each := func(n float64) float64 { return n / float64(runs) }
	m := func(name string) float64 { return each(u.metrics[name]) }
	took := func(d time.Duration) time.Duration { return (d / time.Duration(runs)).Round(time.Microsecond) }
	t.Logf(`each of %d runs:
  processor time: agents %s, supervisors %s, the program itself %s
  log: %.2f entries and %.0f bytes on each node; %.2f fdatasyncs and %.0f bytes to the disk on all nodes
  messages: %.2f appends, %.2f commits, %.2f heartbeats of raft; %.2f calls and %.2f forwarded; %.2f of gossip; %.2f to supervisors and %.2f from them; %.1f calls that write
  allocations: agents %.0f objects, %.1f KiB; supervisors %.0f objects, %.1f KiB; %.4f collections`,
		runs, took(u.agents()), took(u.supervisors()), took(u.jobs),
		m("rota_log_entries_total")/nodes, m("rota_log_bytes_total")/nodes, m("rota_log_syncs_total"), each(float64(u.written)),
		each(u.sent("raft_append")), each(u.sent("raft_commit")), each(u.sent("raft_heartbeat")),
		each(u.sent("http_call")), each(u.sent("http_forward")), each(u.sent("gossip_packet", "gossip_stream")),
		each(u.sent("supervisor")), m("rota_supervisor_messages_sent_total"), each(float64(u.writes)),
		m("go_memstats_mallocs_total"), m("go_memstats_alloc_bytes_total")/1024,
		m("rota_supervisor_go_memstats_mallocs_total"), m("rota_supervisor_go_memstats_alloc_bytes_total")/1024,
		m("go_gc_cycles_total")+m("rota_supervisor_go_gc_cycles_total"))
}

// recordCost records the processor time that agents and supervisors used for each of a number of runs, and logs the details.
func (b build) recordCost(t *testing.T, name string, u usage, runs int) {
	t.Helper()
	b.recordTime(t, name+": processor time for a run", (u.agents()+u.supervisors())/time.Duration(max(runs, 1)))
	logEach(t, u, runs)
}
