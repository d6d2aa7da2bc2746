package bench

import (
	"fmt"
	"math/rand/v2"
	"syscall"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/test/cluster"
)

const (
	// During a fault, each of tickJobs jobs is due once in each tickPeriod. They are spread evenly over its seconds.
	tickJobs   = 20
	tickPeriod = 10 * time.Second
	// outage is how long the leader stays away. Both peers replace the work of a lost server within that time.
	outage = 50 * time.Second
	// lateAfter is the delay from which a start counts as late.
	lateAfter = 5 * time.Second
	// faultSeed determines the moments of the faults.
	faultSeed = 1
)

func tickName(job int) string { return fmt.Sprint("tick-", job) }

// tickOffset returns the time within each period at which a job is due.
func tickOffset(job int) time.Duration { return time.Duration(job) * time.Second % tickPeriod }

// faultOffset returns the moment of a round's fault within a second, which is the same for all peers. Jobs are due in every
// second, so that moment decides the result. Each round draws from its own part of the second, so that they cover it evenly.
func faultOffset(round int) time.Duration {
	const part = time.Second / faultRounds
	rng := rand.New(rand.NewPCG(faultSeed, uint64(round)))
	return time.Duration(round)*part + time.Duration(rng.Int64N(int64(part)))
}

// leaderKilled kills all processes of the leader. Its kernel closes their connections, so the other servers notice at once.
func (tr *trial) leaderKilled() {
	tr.loseLeader("leader killed", syscall.SIGKILL, tr.restart)
}

// leaderFrozen stops all processes of the leader, which then is as silent as a machine that has failed.
func (tr *trial) leaderFrozen() {
	tr.loseLeader("leader frozen", syscall.SIGSTOP, func(server int) { signalTree(tr.pid(server), syscall.SIGCONT) })
}

// loseLeader counts the runs that are due from one period before the outage until one period after it.
func (tr *trial) loseLeader(name string, signal syscall.Signal, bringBack func(server int)) {
	for job := range tickJobs {
		tr.addJob(tickName(job), fmt.Sprintf("%d-59/%d * * * * * *", tickOffset(job)/time.Second, tickPeriod/time.Second))
	}
	from := nextSecond().Add(time.Second)
	to := from.Add(tickPeriod + outage + tickPeriod)
	fault := from.Add(tickPeriod + faultOffset(tr.round))
	cluster.Until(tr.t, fault.Add(-time.Second))
	leader := tr.leader()
	cluster.Until(tr.t, fault)
	signalTree(tr.pid(leader), signal)
	cluster.Until(tr.t, fault.Add(outage))
	bringBack(leader)

	var result tally
	for range 6 { // a run that has not started after these periods counts as missed
		cluster.Until(tr.t, to)
		cluster.Until(tr.t, time.Now().Add(tickPeriod))
		result = tallyTicks(tr.starts.read("tick-"), from, to)
		if result.missed == 0 {
			break
		}
	}
	name = fmt.Sprintf("%s, of %d runs: ", name, result.due)
	tr.record(name+"missed", float64(result.missed), whole)
	tr.record(name+"started twice", float64(result.doubled), whole)
	tr.record(name+"more than "+lateAfter.String()+" late", float64(result.late), whole)
	tr.record(name+"longest delay", 1000*result.longest.Seconds(), milliseconds)
}

func signalTree(pid int, signal syscall.Signal) {
	for _, pid := range cluster.Tree(pid) {
		_ = syscall.Kill(pid, signal) // the process may have ended meanwhile
	}
}

// A tally summarizes what became of scheduled runs.
type tally struct {
	due, missed, doubled, late int
	longest                    time.Duration
}

// tallyTicks judges the runs that were due from one time until before another. A start counts for the latest time of
// its job that is not after its own scheduled time, because Nomad gives a run that makes up for a missed one the current time.
func tallyTicks(starts []start, from, to time.Time) (result tally) {
	for job := range tickJobs {
		for due := from.Truncate(tickPeriod).Add(tickOffset(job)); due.Before(to); due = due.Add(tickPeriod) {
			if due.Before(from) {
				continue
			}
			var delays []time.Duration
			for _, s := range starts {
				if s.job == tickName(job) && !s.due.Before(due) && s.due.Before(due.Add(tickPeriod)) {
					delays = append(delays, s.at.Sub(due))
				}
			}
			result.add(delays)
		}
	}
	return result
}

// add counts one scheduled run, given the delays of its starts in ascending order.
func (t *tally) add(delays []time.Duration) {
	t.due++
	if len(delays) == 0 {
		t.missed++
		return
	}
	if len(delays) > 1 {
		t.doubled++
	}
	if delays[0] > lateAfter {
		t.late++
	}
	t.longest = max(t.longest, delays[0])
}

func TestTallyTicks(t *testing.T) {
	var starts []start
	for _, line := range []string{
		"1000.010000 7 tick-0/1970-01-01T00:16:40Z", // before the counted time
		"1001.010000 7 tick-1/1970-01-01T00:16:41Z",
		"1002.200000 7 tick-2/periodic-1002",
		"1008.000000 7 tick-12/periodic-1007", // makes up for 1002
		"1040.000000 7 tick-2/periodic-1002",
	} {
		s, err := parseStart(line)
		if err != nil {
			t.Fatal(err)
		}
		starts = append(starts, s)
	}
	want := tally{due: 4, missed: 1, doubled: 1, late: 1, longest: 6 * time.Second}
	if got := tallyTicks(starts, time.Unix(1001, 0), time.Unix(1003, 0)); got != want {
		t.Errorf("got %+v, want %+v", got, want)
	}
}
