package chaos

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/test/cluster"
	"github.com/rota-scheduler/rota/test/cluster/netswitch"
	"github.com/rota-scheduler/rota/transport/api"
)

// What a cluster across regions promises when one region is lost.
const (
	mostElections = 2
	writesWithin  = 10 * time.Second
	restartWithin = 60 * time.Second
)

// regionLayout has the region of each of five nodes.
var regionLayout = []string{"a", "a", "b", "b", "c"}

// regionLink returns one direction of the link between two regions. Without region a, every write needs the worst link.
func regionLink(from, to string) netswitch.Link {
	link := func(roundTrip time.Duration, loss float64) netswitch.Link {
		return netswitch.Link{Delay: roundTrip / 2, Jitter: roundTrip / 20, Loss: loss}
	}
	return map[string]netswitch.Link{
		"ab": link(40*time.Millisecond, 0.01), "ac": link(120*time.Millisecond, 0.02), "bc": link(250*time.Millisecond, 0.03),
	}[min(from, to)+max(from, to)]
}

// layOut connects the nodes by regionLayout, shifted by a number of places, and returns the region of each node.
func layOut(network *cluster.Network, shift int) []string {
	regions := slices.Concat(regionLayout[shift:], regionLayout[:shift])
	for i := range regions {
		for j := range i {
			network.Set(i, j, regionLink(regions[i], regions[j]))
		}
	}
	return regions
}

// loseRegion returns the scenario in which a region, with the leader in it, is cut off. CHAOS_OUTAGE replaces the
// duration.
func loseRegion(region string, lasting time.Duration) func(*testing.T, *rand.Rand) {
	return func(t *testing.T, r *rand.Rand) {
		lasting := outageOr(t, lasting)
		network := cluster.NewNetwork(t, len(regionLayout))
		layOut(network, 0) // the cluster is bootstrapped over the slow links
		w := begin(t, r, cluster.Options{Nodes: len(regionLayout), Network: network, KeyFile: cluster.NewKeyFile(t)})
		regions := layOut(network, (slices.Index(regionLayout, region)-w.index(w.c.Leader())+len(regionLayout))%len(regionLayout))
		var lost, kept []*cluster.Node
		for i, n := range w.c.Nodes {
			if regions[i] == region {
				lost = append(lost, n)
			} else {
				kept = append(kept, n)
			}
		}
		w.awaitLongerTimings()
		w.applyLargeJobs()
		work := w.startLongRun()
		term, leader := w.highest(termMetric, kept), w.c.Leader()
		t.Logf("region %s is lost for %s; it has the leader: %v", region, lasting, slices.Contains(lost, leader))

		cut := time.Now()
		w.split(lost...)
		w.judgeWrites(cut, writeUntil(t.Context(), kept, cut.Add(lasting)))
		elections := w.highest(termMetric, kept) - term
		if t.Logf("  %d elections", elections); elections > mostElections {
			t.Errorf("%d elections, promised are at most %d", elections, mostElections)
		}
		work.judge(w, lost, cut)

		missed := w.highest(appliedMetric, kept) - w.highest(appliedMetric, lost)
		t.Logf("  the lost region has missed %d entries", missed)
		network.MendAll()
		w.recoveredWithin(recoverWithin+catchUpTime(region, missed), "the loss of region "+region, time.Now())
		network.SetAll(netswitch.Link{}) // the judge reads thousands of runs, one after another
		w.judge()
	}
}

// catchUpTime returns how long a node in a region may take to fetch missed entries over the region's longest link. The
// leader sends one batch in each round trip. A batch has so many packets that it often loses one, and the
// retransmission takes another round trip.
func catchUpTime(region string, entries int) time.Duration {
	const entriesInBatch = 64 // maxAppendEntries in package raftnode
	var roundTrip time.Duration
	for _, other := range regionLayout {
		roundTrip = max(roundTrip, 2*regionLink(region, other).Delay)
	}
	return time.Duration(entries/entriesInBatch+1) * 2 * roundTrip
}

func outageOr(t *testing.T, otherwise time.Duration) time.Duration {
	text := os.Getenv("CHAOS_OUTAGE")
	if text == "" {
		return otherwise
	}
	d, err := time.ParseDuration(text)
	if err != nil || d < restartWithin {
		t.Fatalf("CHAOS_OUTAGE=%s: want a duration of at least %s", text, restartWithin)
	}
	return d
}

// awaitLongerTimings waits until the agreed timings allow for the longest link.
func (w *world) awaitLongerTimings() {
	w.t.Helper()
	need := model.RaftTimingsFor(model.Duration(200*time.Millisecond), 0)
	cluster.Eventually(w.t, patience, "timings for the longest link", func() error {
		s, err := w.c.Nodes[0].Client().Settings(w.t.Context(), api.Read{})
		if err != nil || !s.RaftTimings().Covers(need) {
			return errors.Join(err, fmt.Errorf("they are %+v", s.RaftTimings()))
		}
		w.t.Logf("agreed timings: %+v", *s.MeasuredTimings)
		return nil
	})
}

// applyLargeJobs writes an entry that takes longer on the worst link than Raft's transport allows a small request.
func (w *world) applyLargeJobs() {
	w.t.Helper()
	var specs []model.JobSpec
	for i := range 16 {
		task := w.load.records.Task("main", 0, 0)
		task.Env = map[string]string{"PADDING": strings.Repeat("x", 16<<10)}
		specs = append(specs, model.JobSpec{Namespace: model.DefaultNamespace, Name: fmt.Sprint("large-", i), Tasks: []model.Task{task}})
	}
	began := time.Now()
	cluster.Eventually(w.t, patience, "a large apply", func() error {
		_, err := w.c.Leader().Client().PutJobs(w.t.Context(), specs, false)
		return err
	})
	var goal uint64
	cluster.Eventually(w.t, patience, "the large entry on every node", func() error { return w.caughtUp(w.t.Context(), &goal) })
	w.t.Logf("an entry of 256 KiB is on every node after %s", time.Since(began).Round(time.Millisecond))
}

// The metrics by which the scenario measures an outage. Each election raises the term, whether or not it finds a leader.
const termMetric, appliedMetric = "rota_raft_term", "rota_raft_applied_index"

// highest returns the highest value of a metric among the nodes. The value must not be zero on any of them.
func (w *world) highest(metric string, nodes []*cluster.Node) (value int) {
	w.t.Helper()
	for _, n := range nodes {
		metrics, err := n.Metrics(w.t.Context())
		if err != nil || metrics[metric] == 0 {
			w.t.Fatalf("%s of %s: %v", metric, n.Name, err)
		}
		value = max(value, int(metrics[metric]))
	}
	return value
}

// write is one attempt to change a job.
type write struct {
	sent, ended time.Time
	err         error
}

// writeUntil begins a write through one of the nodes twice a second, and returns all of them in that order.
func writeUntil(ctx context.Context, nodes []*cluster.Node, end time.Time) (writes []*write) {
	var group sync.WaitGroup
	defer group.Wait()
	for i := 0; time.Now().Before(end) && ctx.Err() == nil; i++ {
		w := &write{sent: time.Now()}
		writes = append(writes, w)
		group.Go(func() {
			ctx, cancel := context.WithTimeout(ctx, writesWithin)
			defer cancel()
			spec := model.JobSpec{Namespace: model.DefaultNamespace, Name: "written", Description: fmt.Sprint(i), Tasks: []model.Task{{Name: "main", Command: "true"}}}
			_, w.err = nodes[i%len(nodes)].Client().PutJobs(ctx, []model.JobSpec{spec}, false)
			w.ended = time.Now()
		})
		pauseFor(ctx, 500*time.Millisecond)
	}
	return writes
}

// judgeWrites requires that writes succeed again in time, and from then on never pause for that long.
func (w *world) judgeWrites(cut time.Time, writes []*write) {
	w.t.Helper()
	var took []time.Duration
	var successes []time.Time
	failedLater := 0
	for _, one := range writes {
		if one.err == nil {
			took, successes = append(took, one.ended.Sub(one.sent)), append(successes, one.ended)
		} else if one.sent.Sub(cut) > writesWithin {
			failedLater++
			w.t.Logf("  a write failed %s after the cut: %v", one.sent.Sub(cut).Round(time.Second), one.err)
		}
	}
	if len(successes) == 0 {
		w.t.Fatalf("none of %d writes succeeded: %v", len(writes), writes[len(writes)-1].err)
	}
	slices.SortFunc(successes, time.Time.Compare)
	first, pause := successes[0].Sub(cut), max(writes[len(writes)-1].sent.Sub(successes[len(successes)-1]), 0)
	for i := 1; i < len(successes); i++ {
		pause = max(pause, successes[i].Sub(successes[i-1]))
	}
	w.t.Logf("  the first write succeeded after %s; %d of %d succeeded, %d failed after the first %s; latency %s; longest pause %s",
		brief(first), len(took), len(writes), failedLater, writesWithin, cluster.Percentiles(took), brief(pause))
	if max(first, pause) > writesWithin+slack() {
		w.t.Errorf("no write succeeded for %s, promised are %s", max(first, pause), writesWithin)
	}
}

// longRun is a run with the default stop_after and kill_grace that outlasts the scenario. It must start just before
// the fault, because the default stop_after grows with its age and would then exceed restartWithin.
type longRun struct {
	records *cluster.Records
	job     model.JobKey
}

// startLongRun starts a run with two shards for each node.
func (w *world) startLongRun() longRun {
	w.t.Helper()
	l := longRun{cluster.NewRecords(w.t), model.JobKey{Namespace: model.DefaultNamespace, Name: "long"}}
	task := l.records.Task("main", 24*time.Hour, 0)
	task.Shards = &model.Shards{Count: 2 * len(w.c.Nodes)}
	task.Spreads = []model.Spread{{Attribute: "name", Weight: 100}} // otherwise a node that is busy with other jobs may get none
	w.c.WaitReady()
	cluster.Eventually(w.t, patience, "the long job", func() error {
		client := w.c.Leader().Client()
		if _, err := client.PutJobs(w.t.Context(), []model.JobSpec{{Namespace: l.job.Namespace, Name: l.job.Name, Tasks: []model.Task{task}}}, false); err != nil {
			return err
		}
		_, err := client.RunJob(w.t.Context(), l.job, "long")
		return err
	})
	cluster.Eventually(w.t, patience, "the start of the long job", func() error {
		if n := len(l.records.Begins(l.job.Name)); n < task.Shards.Count {
			return fmt.Errorf("%d shards have begun", n)
		}
		return nil
	})
	return l
}

// judge requires that the shards on the lost nodes have started again in time, and that no other shard has.
func (l longRun) judge(w *world, lost []*cluster.Node, cut time.Time) {
	w.t.Helper()
	starts, onLost := map[int][]time.Time{}, map[int]bool{}
	for _, r := range l.records.Begins(l.job.Name) {
		starts[r.Shard] = append(starts[r.Shard], r.At)
		if slices.ContainsFunc(lost, func(n *cluster.Node) bool { return n.Name == r.Node }) {
			onLost[r.Shard] = true
		}
	}
	var slowest time.Duration
	for shard, times := range starts {
		switch {
		case !onLost[shard] && len(times) == 1:
		case onLost[shard] && len(times) == 2:
			slowest = max(slowest, times[1].Sub(cut))
		default:
			w.t.Errorf("shard %d of the long job has started %d times; it was in the lost region: %v", shard, len(times), onLost[shard])
		}
	}
	w.t.Logf("  %d lost shards have started again, the last after %s", len(onLost), brief(slowest))
	if len(onLost) == 0 {
		w.t.Errorf("no shard of the long job was in the lost region; they began as follows: %+v", l.records.Begins(l.job.Name))
	} else if slowest > restartWithin+slack() {
		w.t.Errorf("%d lost shards started again after %s, promised are %s", len(onLost), slowest, restartWithin)
	}
}
