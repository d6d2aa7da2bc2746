package bench

import (
	"fmt"
	"net"
	"os"
	"os/exec"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/test/cluster"
)

const (
	// peerRounds is how often a measurement is repeated, each time on new clusters.
	peerRounds = 3
	// faultRounds replaces peerRounds if the result depends on the moment of a fault.
	faultRounds = 10
)

// A scheduler is a running cluster of three servers that also run jobs. All its jobs run the program of a startLog.
type scheduler interface {
	// addJob adds a job with a cron expression of seven fields. Without an expression, the job can only be triggered.
	addJob(name, cron string)
	// trigger asks the leader for one run of a job. It is safe for concurrent use.
	trigger(job string) error
	// leader returns the index of the server that leads.
	leader() int
	// pid returns the process that is the ancestor of all other processes of a server.
	pid(server int) int
	// restart starts a server whose processes have been killed.
	restart(server int)
}

// A peer is a product that is measured.
type peer struct {
	name string
	// start starts a cluster, which may be tuned for a measurement with faults.
	start func(t *testing.T, starts *startLog, faults bool) scheduler
}

var peers = []peer{{"rota", startRota}, {"Nomad", startNomad}}

// A trial is one measurement of one peer, on a new cluster.
type trial struct {
	scheduler
	t      *testing.T
	starts *startLog
	round  int
	began  time.Time // when the round began, which is the same for all peers
	tuned  bool      // the peer may be tuned for faults
	record func(name string, value float64, u unit)
}

type peerMeasurement struct {
	name    string
	measure func(*trial)
	rounds  int
	light   bool // the load is so low that the peers are measured at the same time
	faults  bool
}

var peerMeasurements = []peerMeasurement{
	{name: "latency", measure: (*trial).triggerLatency, rounds: peerRounds},
	{name: "throughput", measure: (*trial).throughput, rounds: peerRounds},
	{name: "burst", measure: (*trial).dueAtOnce, rounds: peerRounds},
	{name: "killed", measure: (*trial).leaderKilled, rounds: faultRounds, light: true, faults: true},
	{name: "frozen", measure: (*trial).leaderFrozen, rounds: faultRounds, light: true, faults: true},
	{name: "quorum", measure: (*trial).quorumLost, rounds: 1, light: true},
	{name: "quorum-tuned", measure: (*trial).quorumLost, rounds: 1, light: true, faults: true},
	{name: "idle", measure: (*trial).idle, rounds: 1, light: true},
}

// TestPeers measures rota beside Nomad. docs/reference/performance.md describes the method.
func TestPeers(t *testing.T) {
	if os.Getenv("ROTA_BENCH") != "peers" {
		t.Skip("make bench-peers runs it")
	}
	useOnlyLoopback(t)
	t.Log(describe(t))
	t.Log(nomadVersion(t))
	var figures table
	for _, m := range peerMeasurements {
		for round := range m.rounds {
			began := time.Now()
			var running sync.WaitGroup
			for turn := range peers {
				column := (round + turn) % len(peers) // the order alternates
				running.Go(func() {
					t.Run(fmt.Sprintf("%s-%s-%d", m.name, peers[column].name, round+1), func(t *testing.T) {
						m.run(t, &figures, column, round, began)
					})
				})
				if !m.light {
					running.Wait()
				}
			}
			running.Wait()
		}
	}
	if err := figures.writeRounds(os.Stdout, peers[0].name, peers[1].name); err != nil {
		t.Error(err)
	}
}

// run measures the peer with the given index, which is also its column in the table.
func (m peerMeasurement) run(t *testing.T, figures *table, column, round int, began time.Time) {
	starts := newStartLog(t)
	m.measure(&trial{
		scheduler: peers[column].start(t, starts, m.faults), t: t, starts: starts, round: round, began: began, tuned: m.faults,
		record: func(name string, value float64, u unit) {
			t.Logf("%s: %s", name, u.format(value))
			figures.add(column, name, value, u)
		},
	})
}

// useOnlyLoopback ends the test unless it runs in a new network namespace, in which no interface is up yet. It then
// brings up the loopback interface.
func useOnlyLoopback(t *testing.T) {
	t.Helper()
	interfaces, err := net.Interfaces()
	if err != nil {
		t.Fatal(err)
	}
	for _, i := range interfaces {
		if i.Flags&net.FlagUp != 0 {
			t.Fatalf("interface %s is up, but this test needs a new network namespace; run make bench-peers", i.Name)
		}
	}
	setLoopback(t, "up")
}

// setLoopback sets the state of the loopback interface to "up" or "down".
func setLoopback(t *testing.T, state string) {
	t.Helper()
	out, err := exec.Command("ip", "link", "set", "lo", state).CombinedOutput()
	if err != nil {
		t.Fatalf("setting the loopback interface %s: %v\n%s", state, err, out)
	}
}

// warmUp adds a job without a schedule and runs it a few times, so that no figure includes the first start on a server.
func (tr *trial) warmUp() {
	const runs = 6
	tr.addJob("warm-up", "")
	for range runs {
		tr.mustTrigger("warm-up")
	}
	tr.starts.await("warm-up", runs)
	cluster.Until(tr.t, time.Now().Add(2*time.Second)) // the cleanup after those runs is not measured either
}

func (tr *trial) mustTrigger(job string) {
	if err := tr.trigger(job); err != nil {
		tr.t.Errorf("triggering %s: %v", job, err)
	}
}

func (tr *trial) recordDelays(name string, delays []time.Duration) {
	tr.record(name+", median", 1000*median(delays).Seconds(), milliseconds)
	tr.record(name+", longest", 1000*slices.Max(delays).Seconds(), milliseconds)
}

// triggerLatency measures the time from a request to the start of its program, on a cluster that is otherwise idle.
func (tr *trial) triggerLatency() {
	tr.warmUp()
	tr.addJob("single", "")
	delays := make([]time.Duration, 20)
	for i := range delays {
		requested := time.Now()
		tr.mustTrigger("single")
		delays[i] = tr.starts.await("single", i+1)[i].at.Sub(requested)
		cluster.Until(tr.t, time.Now().Add(500*time.Millisecond))
	}
	tr.recordDelays("time from trigger to start", delays)
}

// throughput measures the time from the first of many requests to the start of the last program.
func (tr *trial) throughput() {
	const clients, runsEach = 16, 20
	tr.warmUp()
	tr.addJob("many", "")
	began := time.Now()
	var running sync.WaitGroup
	for range clients {
		running.Go(func() {
			for range runsEach {
				tr.mustTrigger("many")
			}
		})
	}
	running.Wait()
	starts := tr.starts.await("many", clients*runsEach)
	tr.record(fmt.Sprintf("starts of %d triggered runs", clients*runsEach), float64(len(starts))/starts[len(starts)-1].at.Sub(began).Seconds(), eachSecond)
}

// dueAtOnce measures how late jobs start that are all due in the same second.
func (tr *trial) dueAtOnce() {
	const jobs = 100
	tr.warmUp()
	due := nextSecond().Add(10 * time.Second).UTC()
	for i := range jobs {
		tr.addJob(fmt.Sprint("burst-", i), due.Format("5 4 15 * * * *"))
	}
	if time.Until(due) < 2*time.Second {
		tr.t.Fatal("adding the jobs took too long; run the test on an idle machine")
	}
	var delays []time.Duration
	for _, s := range tr.starts.await("burst-", jobs) {
		delays = append(delays, s.at.Sub(due))
	}
	tr.recordDelays(fmt.Sprintf("lateness of %d jobs due at once", jobs), delays)
}

// idle measures servers without jobs for two minutes, which is the longest time between two garbage collections in Go.
func (tr *trial) idle() {
	const servers, samples, interval = 3, 24, 5 * time.Second
	cluster.Until(tr.t, time.Now().Add(30*time.Second)) // the work of starting is over
	var pids []int
	for server := range servers {
		pids = append(pids, cluster.Tree(tr.pid(server))...)
	}
	used := func() (total time.Duration) {
		for _, pid := range pids {
			total += processorTime(tr.t, pid)
		}
		return total
	}
	began, before := time.Now(), used()
	var sum memory
	for range samples {
		cluster.Until(tr.t, time.Now().Add(interval))
		m := memoryOfProcesses(tr.t, pids...)
		sum.private += m.private
		sum.resident += m.resident
	}
	tr.record("idle server: processor time", 100*(used()-before).Seconds()/time.Since(began).Seconds()/servers, ofCore)
	tr.record("idle server: private memory", sum.private/(samples*servers), mebibytes)
	tr.record("idle server: resident memory", sum.resident/(samples*servers), mebibytes)
}
