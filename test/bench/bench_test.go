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

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/test/cluster"
	"github.com/rota-scheduler/rota/test/cluster/record"
	"github.com/rota-scheduler/rota/transport/api"
)

// full reports whether the benchmarks run at full size.
func full() bool { return os.Getenv("ROTA_BENCH") == "full" }

// onlyAtFullSize skips a test that has no small form.
func onlyAtFullSize(t *testing.T) {
	t.Helper()
	if !full() {
		t.Skip("only measured at full size; make bench runs it")
	}
}

// skipIfShort skips a test under -short, which is how CI runs this package.
func skipIfShort(t *testing.T) {
	t.Helper()
	if testing.Short() {
		t.Skip("not measured with -short; make bench runs it")
	}
}

// size picks the full figure, or the small one of an ordinary test run.
func size(large, small int) int {
	if full() {
		return large
	}
	return small
}

// roomy is a cluster whose capacity does not limit the number of concurrent runs.
var roomy = cluster.Options{Args: []string{"--capacity", "10000"}}

// perCall is how many jobs put applies in a call.
const perCall = 1000

// put applies specs in calls of a thousand, and returns how long that took.
func put(t *testing.T, client *api.Client, specs []model.JobSpec) time.Duration {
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

func specs(n int, name string, sched model.Schedule, task model.Task) []model.JobSpec {
	list := make([]model.JobSpec, n)
	for i := range list {
		list[i] = model.JobSpec{
			Namespace: model.DefaultNamespace, Name: fmt.Sprintf("%s-%06d", name, i),
			Schedules: []model.Schedule{sched}, Tasks: []model.Task{task},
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

// TestEverySecond measures how late a hundred jobs start that are due every second. They are either spread over the
// second, or all due at its beginning. The second case is compared with starting the same programs without a scheduler.
func TestEverySecond(t *testing.T) {
	skipIfShort(t)
	jobs := size(100, 10)
	name := fmt.Sprintf("%d jobs every second", jobs)
	t.Run("spread", func(t *testing.T) {
		inTurns(t, 3, func(t *testing.T, b build) {
			b.recordSpread(t, name+", spread: delay", everySecond(t, b, jobs, model.Duration(time.Second)))
		})
	})
	t.Run("at once", func(t *testing.T) {
		inTurns(t, 3, func(t *testing.T, b build) {
			floor := startedAtOnce(t, jobs)
			var late []time.Duration
			if !t.Run("cluster", func(t *testing.T) { late = everySecond(t, b, jobs, 0) }) {
				return
			}
			floor = append(floor, startedAtOnce(t, jobs)...)
			b.recordSpread(t, name+", at once: delay", late)
			b.record(t, name+", at once: median delay against the floor", median(late).Seconds()/median(floor).Seconds(), factor)
		})
	})
}

// everySecond returns how late so many jobs start that are due every second.
func everySecond(t *testing.T, b build, jobs int, jitter model.Duration) []time.Duration {
	seconds := size(15, 2)
	c := b.start(t, roomy)
	records := cluster.NewRecords(t).Unsynced() // what is measured is the program's own
	sched := model.Schedule{Cron: "* * * * * *", Overlap: model.OverlapAllow, Jitter: jitter}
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
	skipIfShort(t)
	for _, p := range programs(t) {
		t.Run(filepath.Base(p.path), func(t *testing.T) {
			interleaved(t, 9, func(t *testing.T, b build) func(int) {
				c := b.start(t, roomy)
				return func(round int) { burst(t, b, c, p, fmt.Sprint("burst", round)) }
			})
		})
	}
}

func burst(t *testing.T, b build, c *cluster.Cluster, p program, prefix string) {
	jobs := size(1000, 50)
	floor := floorOf(t, p)
	at := time.Now().Add(time.Duration(size(5, 4)) * time.Second).Truncate(time.Second)
	task := model.Task{Name: "t", Driver: model.DriverExec, Command: p.path}
	put(t, c.Client(0), specs(jobs, prefix, model.Schedule{At: []model.Time{model.At(at)}}, task))
	before := used(t, c)
	cluster.Until(t, at.Add(2*perSecond(floor, jobs))) // a long list would take the processors from the starts
	var late []time.Duration
	gently(t, "every job has run", func() (err error) {
		late, err = startedLate(t.Context(), c.Client(0), model.At(at), jobs)
		return err
	})
	last, ideal, spent := slices.Max(late), perSecond(floor, jobs), used(t, c).sub(before)
	name := fmt.Sprintf("%d jobs due at once (%s): last start", jobs, p.name)
	b.recordTime(t, name, last)
	b.record(t, name+" against the floor", last.Seconds()/ideal.Seconds(), factor)
	logEach(t, spent, jobs)
}

// startedLate returns how late the runs of a scheduled time started, once all have succeeded.
func startedLate(ctx context.Context, client *api.Client, at model.Time, want int) (late []time.Duration, err error) {
	list, err := client.Runs(ctx, api.RunFilter{State: model.RunSucceeded}, api.Page{PerPage: want}, api.Read{})
	if err != nil {
		return nil, err
	}
	for _, r := range list.Items {
		if r.ScheduledAt == at {
			late = append(late, r.StartedAt.Sub(at))
		}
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
			interleaved(t, 9, func(t *testing.T, b build) func(int) {
				c := b.start(t, roomy)
				return func(round int) {
					triggers(t, b, c, c.Leader(), "the leader", p, fmt.Sprint("leader-", round))
					triggers(t, b, c, c.Followers()[0], "a follower", p, fmt.Sprint("follower-", round))
				}
			})
		})
	}
}

// TestSecuredTriggers measures triggered runs in a cluster with a key file.
func TestSecuredTriggers(t *testing.T) {
	skipIfShort(t)
	interleaved(t, 9, func(t *testing.T, b build) func(int) {
		c := b.start(t, cluster.Options{KeyFile: cluster.NewKeyFile(t), Args: roomy.Args})
		return func(round int) {
			triggers(t, b, c, c.Leader(), "the leader of a secured cluster", program{"/bin/true", "/bin/true"}, fmt.Sprint("leader-", round))
		}
	})
}

func triggers(t *testing.T, b build, c *cluster.Cluster, at *cluster.Node, where string, p program, jobName string) {
	runs, clients := size(2000, 60), 16
	job := model.JobSpec{
		Namespace: model.DefaultNamespace, Name: jobName,
		Tasks:   []model.Task{{Name: "t", Driver: model.DriverExec, Command: p.path}},
		History: model.History{Runs: 10_000},
	}
	put(t, c.Client(0), []model.JobSpec{job})
	leader := c.Leader().Client()
	floor := floorOf(t, p)
	before := used(t, c)
	start := time.Now()
	trigger(t, at.Client(), job.Key(), runs, clients)
	triggered := time.Since(start)
	gently(t, "every run ends", func() error { return idle(t.Context(), leader, job.Name) })
	spent := used(t, c).sub(before)
	floor = (floor + floorOf(t, p)) / 2 // the speed of the machine drifts
	rate := float64(runs) / lastEnd(t, leader, job.Name, runs).Sub(start).Seconds()
	name := fmt.Sprintf("triggered runs (%s) at %s", p.name, where)
	b.record(t, name, rate, eachSecond)
	b.record(t, name+": share of the floor", 100*rate/floor, ofFloor)
	b.recordCost(t, name, spent, runs)
	t.Logf("%d runs triggered in %s", runs, triggered.Round(time.Millisecond))
}

// trigger starts runs of a job, one by one from each of the clients.
func trigger(t *testing.T, client *api.Client, job model.JobKey, runs, clients int) {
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
func runNow(ctx context.Context, client *api.Client, job model.JobKey) error {
	ctx, cancel := context.WithTimeout(ctx, time.Minute)
	defer cancel()
	return cluster.Poll(ctx, func() error {
		_, err := client.RunJob(ctx, job, "")
		return err
	})
}

// idle returns nil when no run of a job is active: a question that costs next to nothing of what is measured.
func idle(ctx context.Context, client *api.Client, job string) error {
	for _, state := range []model.RunState{model.RunPending, model.RunRunning} {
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
	list, err := client.Runs(t.Context(), api.RunFilter{Job: job, State: model.RunSucceeded}, api.Page{PerPage: 10_000}, api.Read{})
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
		defer func() { next = time.Now().Add(time.Second / 2) }()
		return cond()
	})
}
