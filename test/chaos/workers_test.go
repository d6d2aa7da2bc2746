package chaos

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"syscall"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/test/cluster"
)

// workers runs the load on a hundred real workers, and breaks a quarter of them at a time, and their servers.
func workers(t *testing.T, r *rand.Rand) {
	count := 100
	if hurried() {
		count = 8
	}
	useLoopback(t)
	c := cluster.Start(t, cluster.Options{KeyFile: cluster.NewKeyFile(t), Args: []string{"--no-jobs"}})
	token := c.JoinToken("chaos", "--namespace", "*")
	for i := range count {
		c.NewWorker(fmt.Sprintf("w%03d", i), token).Start()
	}
	c.WaitWorkers(c.Workers...)
	w := underLoad(t, r, c, nil)
	hangUp, nothing := func(n *cluster.Node) { n.Signal(syscall.SIGHUP) }, func(*cluster.Node) {}
	for _, fault := range []struct {
		what         string
		lasting      time.Duration
		damage, heal func(*cluster.Node)
	}{
		{"workers killed", awayFor, killTree, (*cluster.Node).Start},
		{"agents of workers frozen", awayFor, (*cluster.Node).PauseAgent, (*cluster.Node).ContinueAgent},
		{"agents of workers killed", 0, (*cluster.Node).KillAgent, nothing},
		{"workers upgraded", 0, hangUp, nothing},
	} {
		victims := w.busyWorkers(count / 4)
		each := func(do func(*cluster.Node)) func() {
			return func() {
				for _, n := range victims {
					do(n)
				}
			}
		}
		w.trouble(fmt.Sprint(len(victims), " ", fault.what), fault.lasting, each(fault.damage), each(fault.heal))
		c.WaitWorkers(victims...)
	}
	leader := c.Leader()
	w.trouble("leader "+leader.Name+" killed", awayFor, leader.Kill, leader.Start)
	relay := w.someFollower()
	w.trouble("relay "+relay.Name+" frozen", awayFor, relay.PauseAgent, relay.ContinueAgent)
	w.judge()
}

// busyWorkers returns so many workers, those first that have most recently started or ended a job.
func (w *world) busyWorkers(count int) []*cluster.Node {
	last := map[string]int{}
	for i, record := range w.load.records.Read() {
		last[record.Node] = i
	}
	sorted := slices.Clone(w.c.Workers)
	slices.SortStableFunc(sorted, func(a, b *cluster.Node) int { return last[b.Name] - last[a.Name] })
	return sorted[:count]
}
