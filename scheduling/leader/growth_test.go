package leader

import (
	"fmt"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
)

// tableOf returns a table of so many nodes that have each sent a heartbeat, and their IDs.
func tableOf(t testing.TB, nodes int) (*Leases, []string) {
	t.Helper()
	l := NewLeases(func() int64 { return int64(time.Hour) }, DefaultTiming())
	l.Open(1, nil)
	l.Verified(l.mono())
	var ids []string
	for i := range nodes {
		ids = append(ids, fmt.Sprint("n", i))
		l.Heartbeat(ids[i], 1, 1)
		l.ObserveClock(ids[i], time.Duration(i*7%nodes))
	}
	return l, ids
}

// askForAll does what a plan does that follows a heartbeat.
func askForAll(l *Leases, ids []string) {
	l.ObserveClock(ids[0], 0)
	for _, id := range ids {
		l.Ready(id)
		l.ClockOffBy(id)
	}
}

func BenchmarkReady(b *testing.B) {
	for _, nodes := range []int{3, 10, 50, 100} {
		b.Run(fmt.Sprint("nodes=", nodes), func(b *testing.B) {
			l, ids := tableOf(b, nodes)
			for b.Loop() {
				askForAll(l, ids)
			}
		})
	}
}

// Each sort allocates.
func TestAPlanSortsTheClocksOnce(t *testing.T) {
	l, ids := tableOf(t, 100)
	if allocs := testing.AllocsPerRun(10, func() { askForAll(l, ids) }); allocs >= float64(len(ids)) {
		t.Errorf("%.0f allocations for %d nodes", allocs, len(ids))
	}
}

// The sorted clocks are not kept beyond a change of the nodes that are in touch.
func TestClocksComeAndGo(t *testing.T) {
	tb := newTable(t)
	for id, offset := range map[string]time.Duration{"n1": time.Hour, "n2": 0, "n3": 0} {
		tb.Heartbeat(id, 1, 50)
		tb.ObserveClock(id, offset)
	}
	tb.pass(lapse - 1)
	tb.Heartbeat("n1", 1, 50)
	tb.Heartbeat("n2", 1, 50)
	tb.wantReady(0)
	tb.pass(1) // n3 is out of touch, and two clocks prove nothing
	tb.wantReady(1)
	tb.Heartbeat("n3", 1, 50)
	tb.wantReady(0)
}

func TestHeartbeatsShareALookAtTheNodes(t *testing.T) {
	bubble(t, func(w *world) {
		const nodes = 50
		var ids []string
		for i := range nodes {
			ids = append(ids, fmt.Sprint("n", i))
			w.register(ids[i], 1, 100)
		}
		w.open(ids...)
		l, looks, failed := w.leader(), 0, ""
		l.Gossip = func(id string) model.Gossip {
			if looks++; id == failed {
				return model.GossipFailed
			}
			return model.GossipAlive
		}
		for range nodes {
			l.RecentlyUnhealthy()
			w.after(l.Timing.Heartbeat / nodes)
		}
		if looks > healthLooks*nodes {
			t.Errorf("%d looks at a node for %d heartbeats", looks, nodes)
		}
		failed = "n7"
		w.after(l.Timing.Heartbeat / healthLooks)
		for range 2 {
			if got := l.RecentlyUnhealthy(); len(got) != 1 || got[failed] != model.HealthSuspect {
				t.Errorf("unhealthy: %v, want %s", got, failed)
			}
		}
		failed = ""
		if got := l.RecentlyUnhealthy(); got != nil {
			t.Errorf("unhealthy after the recovery: %v", got)
		}
	})
}

// workerBeat is the leader's side of a worker's heartbeat.
func workerBeat(l *Leases, id string, offset time.Duration) {
	l.ObserveWorker(id)
	l.ObserveClock(id, offset)
	l.Heartbeat(id, 1, 1)
}

// Computing the median allocates, so the allocations show whether it was kept.
func TestAWorkersHeartbeatKeepsTheClockMedian(t *testing.T) {
	l, _ := tableOf(t, 3)
	workerBeat(l, "w", 0)
	if allocs := testing.AllocsPerRun(10, func() { workerBeat(l, "w", 0); l.Ready("w") }); allocs > 0 {
		t.Errorf("%.0f allocations for a heartbeat", allocs)
	}
}

func TestWorkersCannotOutvoteTheClocksOfServers(t *testing.T) {
	for servers, wantOff := range map[int]bool{1: false, 2: true, 3: true} {
		l, ids := tableOf(t, servers)
		for i := range 10 {
			workerBeat(l, fmt.Sprint("w", i), time.Hour)
		}
		if l.ClockIsOff(ids[0]) {
			t.Errorf("%d servers: the clock of a server counts as wrong", servers)
		}
		if _, ready := l.Ready("w0"); ready == wantOff {
			t.Errorf("%d servers: a worker that is an hour ahead is ready: %v", servers, ready)
		}
	}
}

func BenchmarkWorkerHeartbeat(b *testing.B) {
	for _, workers := range []int{200, 2000} {
		b.Run(fmt.Sprint("workers=", workers), func(b *testing.B) {
			l, _ := tableOf(b, 3)
			for i := range workers {
				workerBeat(l, fmt.Sprint("w", i), 0)
			}
			for b.Loop() {
				workerBeat(l, "w0", 0)
				l.Ready("w0")
			}
		})
	}
}
