package bench

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/test/cluster"
	"github.com/rota-scheduler/rota/test/cluster/record"
	"github.com/rota-scheduler/rota/transport/api"
)

// full reports whether the benchmarks run at full size.
func full() bool { return os.Getenv("ROTA_BENCH") == "full" }

// size picks the full figure, or the small one of an ordinary test run.
func size(large, small int) int {
	if full() {
		return large
	}
	return small
}

// perCall is how many jobs put applies in a call.
const perCall = 1000

// put applies specs in calls of a thousand, and returns how long that took.
func put(t *testing.T, client *api.Client, specs []fsm.JobSpec) time.Duration {
	t.Helper()
	start := time.Now()
	for batch := range slices.Chunk(specs, perCall) {
		// The leader may change under the load: to apply again changes nothing.
		cluster.Eventually(t, time.Minute, "jobs are applied", func() error {
			_, err := client.PutJobs(t.Context(), batch, false)
			return err
		})
	}
	return time.Since(start)
}

func specs(n int, name string, sched fsm.Schedule, task fsm.Task) []fsm.JobSpec {
	list := make([]fsm.JobSpec, n)
	for i := range list {
		list[i] = fsm.JobSpec{
			Namespace: fsm.DefaultNamespace, Name: fmt.Sprintf("%s-%06d", name, i),
			Schedules: []fsm.Schedule{sched}, Tasks: []fsm.Task{task},
		}
	}
	return list
}

// lateness waits for the records of n starts and says how late they were.
func lateness(t *testing.T, records *cluster.Records, want int, within time.Duration) []time.Duration {
	t.Helper()
	var late []time.Duration
	cluster.Eventually(t, within, fmt.Sprintf("%d starts", want), func() error {
		if late = lateBy(records); len(late) < want {
			return fmt.Errorf("%d so far", len(late))
		}
		return nil
	})
	return late
}

// lateBy returns how late each of the recorded starts was.
func lateBy(records *cluster.Records) (late []time.Duration) {
	for _, r := range records.Read() {
		if r.Event == record.Begin && !r.ScheduledAt.IsZero() {
			late = append(late, r.At.Sub(r.ScheduledAt))
		}
	}
	return late
}

// TestEverySecond: a hundred jobs every second, spread over the second, as jobs of many owners are; and all at its
// beginning, beside how late the same programs start on this machine without a scheduler, before and after.
func TestEverySecond(t *testing.T) {
	jobs := size(100, 10)
	t.Run("spread", func(t *testing.T) {
		late := everySecond(t, jobs, fsm.Duration(time.Second))
		result(t, row{what: fmt.Sprintf("%d jobs every second, spread", jobs), bar: "p50 5 ms, p99 50 ms late", measured: cluster.Percentiles(late)})
	})
	t.Run("at once", func(t *testing.T) {
		own := startedAtOnce(t, jobs)
		var late []time.Duration
		if !t.Run("cluster", func(t *testing.T) { late = everySecond(t, jobs, 0) }) {
			return
		}
		own = append(own, startedAtOnce(t, jobs)...)
		r := row{
			what: fmt.Sprintf("%d jobs every second, at once", jobs), bar: "1.3 × the floor at p50",
			measured: cluster.Percentiles(late), floor: cluster.Percentiles(own), // which sorts them
		}
		p50, ownP50 := late[len(late)/2], own[len(own)/2]
		r.ratio = times(p50, ownP50)
		result(t, r)
		reached(t, goalBurst, float64(p50)/float64(ownP50), fmt.Sprintf("%s against %s", p50.Round(100*time.Microsecond), ownP50.Round(100*time.Microsecond)))
	})
}

// everySecond returns how late so many jobs start that are due every second.
func everySecond(t *testing.T, jobs int, jitter fsm.Duration) []time.Duration {
	seconds := size(15, 2)
	c := cluster.Start(t, cluster.Options{Args: []string{"--capacity", "10000"}})
	records := cluster.NewRecords(t).Unsynced() // what is measured is the program's own
	sched := fsm.Schedule{Cron: "* * * * * *", Overlap: fsm.OverlapAllow, Jitter: jitter}
	put(t, c.Client(0), specs(jobs, "tick", sched, records.Task("t", 0, 0)))
	// To read the records meanwhile would take the processors from the starts.
	cluster.Until(t, time.Now().Truncate(time.Second).Add(time.Duration(seconds)*time.Second+time.Second/2))
	return lateness(t, records, jobs*seconds, time.Minute)
}

// perSecond is how long n things take at so many a second.
func perSecond(rate float64, n int) time.Duration {
	return time.Duration(float64(n) / rate * float64(time.Second))
}

// TestBurst: a thousand jobs due in one second. They run the floor's program, so
// the instants are those that the nodes have seen, not the programs themselves.
func TestBurst(t *testing.T) {
	for _, p := range programs(t) {
		t.Run(filepath.Base(p.path), func(t *testing.T) { burst(t, p) })
	}
}

func burst(t *testing.T, p program) {
	jobs := size(1000, 50)
	c := cluster.Start(t, cluster.Options{Args: []string{"--capacity", "10000"}})
	floor := floorOf(t, p)
	at := time.Now().Add(time.Duration(size(8, 4)) * time.Second).Truncate(time.Second)
	task := fsm.Task{Name: "t", Driver: fsm.DriverExec, Command: p.path}
	put(t, c.Client(0), specs(jobs, "burst", fsm.Schedule{At: []fsm.Time{model.At(at)}}, task))
	before := used(t, c)
	cluster.Until(t, at.Add(2*perSecond(floor.rate, jobs))) // a long list would take the processors from the starts
	var late []time.Duration
	gently(t, "every job has run", func() (err error) {
		late, err = startedLate(t.Context(), c.Client(0), jobs)
		return err
	})
	last, ideal, spent := slices.Max(late), perSecond(floor.rate, jobs), used(t, c).sub(before)
	r := row{
		what: fmt.Sprintf("%d jobs due at once (%s), last start", jobs, p.name), bar: "1.5 × the floor",
		measured: last.Round(time.Millisecond).String(), floor: fmt.Sprintf("%d/%.0f a second", jobs, floor.rate),
		ratio: times(last, ideal) + "; " + byProcessor(spent, jobs, floor),
	}
	result(t, r)
	t.Log(cluster.Percentiles(late))
	logEach(t, spent, jobs)
}

// startedLate returns how late the runs started, once all have succeeded.
func startedLate(ctx context.Context, client *api.Client, want int) (late []time.Duration, err error) {
	list, err := client.Runs(ctx, api.RunFilter{State: fsm.RunSucceeded}, api.Page{PerPage: 10_000}, api.Read{})
	if err != nil {
		return nil, err
	}
	for _, r := range list.Items {
		late = append(late, r.StartedAt.Sub(r.ScheduledAt))
	}
	if len(late) < want {
		return nil, fmt.Errorf("%d of %d so far", len(late), want)
	}
	return late, nil
}

// TestTriggers: one-by-one triggers from sixteen clients, to the end of each run, at the leader and at a follower.
func TestTriggers(t *testing.T) {
	for _, p := range programs(t) {
		t.Run(filepath.Base(p.path), func(t *testing.T) {
			c := cluster.Start(t, cluster.Options{Args: []string{"--capacity", "10000"}})
			t.Run("leader", func(t *testing.T) { triggers(t, c, c.Leader(), p, p.atLeader) })
			t.Run("follower", func(t *testing.T) { triggers(t, c, c.Followers()[0], p, p.atFollower) })
		})
	}
}

func triggers(t *testing.T, c *cluster.Cluster, at *cluster.Node, p program, g *goal) {
	runs, clients, where := size(3000, 60), 16, filepath.Base(t.Name())
	job := fsm.JobSpec{
		Namespace: fsm.DefaultNamespace, Name: "at-" + where,
		Tasks:   []fsm.Task{{Name: "t", Driver: fsm.DriverExec, Command: p.path}},
		History: fsm.History{Runs: 10_000},
	}
	put(t, c.Client(0), []fsm.JobSpec{job})
	leader := c.Leader().Client()
	floor := floorOf(t, p)
	before := used(t, c)
	start := time.Now()
	trigger(t, at.Client(), job.Key(), runs, clients)
	triggered := time.Since(start)
	gently(t, "every run ends", func() error { return idle(t.Context(), leader, job.Name) })
	spent := used(t, c).sub(before)
	floor = floor.and(floorOf(t, p))
	rate := float64(runs) / lastEnd(t, leader, job.Name, runs).Sub(start).Seconds()
	r := row{
		what: fmt.Sprintf("immediate runs (%s) at the %s, %d clients, to their end", p.name, where, clients), bar: fmt.Sprintf("%.0f%% of the floor", g.bar),
		measured: fmt.Sprintf("%.0f/s", rate), floor: fmt.Sprintf("%.0f/s", floor.rate),
		ratio: fmt.Sprintf("%.0f%%; %s", 100*rate/floor.rate, byProcessor(spent, runs, floor)),
	}
	result(t, r)
	reached(t, g, 100*rate/floor.rate, r.measured+" of "+r.floor)
	t.Logf("%d runs triggered in %s", runs, triggered.Round(time.Millisecond))
	logEach(t, spent, runs)
}

// trigger starts runs of a job, one by one from each of the clients.
func trigger(t *testing.T, client *api.Client, job fsm.JobKey, runs, clients int) {
	t.Helper()
	work := make(chan struct{}, runs)
	for range runs {
		work <- struct{}{}
	}
	close(work)
	var wg sync.WaitGroup
	for range clients {
		wg.Go(func() {
			for range work {
				if err := runNow(t.Context(), client, job); err != nil {
					t.Error(err)
					return
				}
			}
		})
	}
	wg.Wait()
}

// runNow triggers a run. On a machine that does other things the leader may change:
// then it asks again, and one run too many does no harm here.
func runNow(ctx context.Context, client *api.Client, job fsm.JobKey) error {
	ctx, cancel := context.WithTimeout(ctx, time.Minute)
	defer cancel()
	return cluster.Poll(ctx, func() error {
		_, err := client.RunJob(ctx, job, "")
		return err
	})
}

// idle returns nil when no run of a job is active: a question that costs next to nothing of what is measured.
func idle(ctx context.Context, client *api.Client, job string) error {
	for _, state := range []fsm.RunState{fsm.RunPending, fsm.RunRunning} {
		list, err := client.Runs(ctx, api.RunFilter{Job: job, State: state}, api.Page{PerPage: 1}, api.Read{})
		if err != nil {
			return err
		}
		if len(list.Items) > 0 {
			return fmt.Errorf("run %s is %s", list.Items[0].ID, state)
		}
	}
	return nil
}

// lastEnd returns when the last run of a job ended, of which so many must have succeeded.
func lastEnd(t *testing.T, client *api.Client, job string, want int) (last time.Time) {
	t.Helper()
	list, err := client.Runs(t.Context(), api.RunFilter{Job: job, State: fsm.RunSucceeded}, api.Page{PerPage: 10_000}, api.Read{})
	if err != nil {
		t.Fatal(err)
	}
	if len(list.Items) < want {
		t.Fatalf("%d of %d runs have succeeded", len(list.Items), want)
	}
	for _, r := range list.Items {
		if end := r.EndedAt.Time(); end.After(last) {
			last = end
		}
	}
	return last
}

// gently waits for what costs the cluster something to look at: long lists, asked
// for many times a second, would take a good part of the machine that is measured.
func gently(t *testing.T, what string, cond func() error) {
	t.Helper()
	var next time.Time
	cluster.Eventually(t, 2*time.Minute, what, func() error {
		if time.Now().Before(next) {
			return errors.New("not looked yet")
		}
		defer func() { next = time.Now().Add(time.Second) }()
		return cond()
	})
}
