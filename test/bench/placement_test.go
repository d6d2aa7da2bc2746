package bench

import (
	"context"
	"fmt"
	"log/slog"
	"sync"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/fsmtest"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/clustertime"
	"github.com/rota-scheduler/rota/scheduling/leader"
	"github.com/rota-scheduler/rota/test/cluster"
	"github.com/rota-scheduler/rota/transport/api"
)

// line returns a job of n tasks, each of which waits for the previous one.
func line(name string, n int) model.JobSpec {
	spec := model.JobSpec{Namespace: model.DefaultNamespace, Name: name, Tasks: []model.Task{trivial(0)}}
	for i := 1; i < n; i++ {
		spec.Tasks = append(spec.Tasks, trivial(i, spec.Tasks[i-1].Name))
	}
	return spec
}

// timeOfLine applies and runs a new line of tasks, and returns how long the run took.
func timeOfLine(t *testing.T, c *cluster.Cluster, name string, n int) time.Duration {
	t.Helper()
	spec, client := line(name, n), c.Leader().Client()
	put(t, client, []model.JobSpec{spec})
	return timeOfRun(t, client, spec.Key())
}

// TestHop measures the time from one task of a chain to the next on three servers.
func TestHop(t *testing.T) {
	skipIfShort(t)
	interleaved(t, 9, func(t *testing.T, b build) func(int) {
		c, tasks := b.start(t, cluster.Options{}), size(200, 10)
		return func(round int) {
			b.recordTime(t, "one hop of a chain", timeOfLine(t, c, fmt.Sprint("line-", round), tasks)/time.Duration(tasks))
		}
	})
}

// TestBacklog measures a chain before and while many runs of other jobs wait for a pool.
func TestBacklog(t *testing.T) {
	skipIfShort(t)
	c, tasks, jobs, each := cluster.Start(t, cluster.Options{}), size(100, 10), 16, size(2500, 5)
	chains := func(name string) time.Duration {
		var times []time.Duration
		for i := range size(15, 1) {
			times = append(times, timeOfLine(t, c, fmt.Sprint(name, i), tasks))
		}
		return median(times)
	}
	without := chains("without-")

	client := c.Leader().Client()
	backlog := api.PutJobs{Pools: []model.PutPool{{Name: "db", Limit: 1}}}
	for i := range jobs {
		backlog.Jobs = append(backlog.Jobs, model.JobSpec{Namespace: model.DefaultNamespace, Name: fmt.Sprint("waiting-", i), Tasks: []model.Task{{
			Name: "t", Driver: model.DriverExec, Command: "/bin/sleep", Args: []string{"3600"}, Pools: []model.PoolUse{{Name: "db", Weight: 1}},
		}}})
	}
	if _, err := client.Put(t.Context(), backlog, false); err != nil {
		t.Fatal(err)
	}
	for i := range backlog.Jobs {
		trigger(t, client, backlog.Jobs[i].Key(), each, 16)
	}
	with := chains("with-")

	name := fmt.Sprintf("a chain of %d tasks beside %d waiting runs", tasks, jobs*each)
	current.recordTime(t, name, with)
	current.record(t, name+": against no backlog", with.Seconds()/without.Seconds(), factor)
}

// TestManyDueAtOnce compares the processor time for each run when ten times as many jobs are due at the same time. The nodes
// have their default capacity, so most runs have to wait.
func TestManyDueAtOnce(t *testing.T) {
	skipIfShort(t)
	few := size(3000, 20)
	costs := map[int]time.Duration{}
	for _, jobs := range []int{few, 10 * few} {
		t.Run(fmt.Sprint(jobs), func(t *testing.T) { costs[jobs] = costWhenDueAtOnce(t, jobs) })
	}
	if len(costs) == 2 {
		current.record(t, fmt.Sprintf("%d jobs due at once: processor time for a run against %d", 10*few, few), costs[10*few].Seconds()/costs[few].Seconds(), factor)
	}
}

func costWhenDueAtOnce(t *testing.T, jobs int) time.Duration {
	c, horizon := cluster.Start(t, cluster.Options{}), leader.DefaultTiming().Horizon
	client := c.Leader().Client()
	at := time.Now().Add(horizon + 3*time.Second + time.Duration(jobs)*time.Millisecond).Truncate(time.Second)
	once := model.Schedule{At: []model.Time{model.At(at)}, StartDeadline: model.Duration(time.Hour)}
	put(t, client, specs(jobs, "due", once, trivial(0)))
	if time.Until(at) < horizon+time.Second {
		t.Skip("applying the jobs took so long that it would be measured too")
	}
	cluster.Until(t, at.Add(-horizon-time.Second))
	before := used(t, c)
	cluster.Until(t, at)
	for _, state := range []model.RunState{model.RunPending, model.RunRunning} {
		awaitNoRuns(t, client, state)
	}
	spent := used(t, c).sub(before)
	for _, i := range []int{0, jobs / 2, jobs - 1} {
		lastEnd(t, client, fmt.Sprintf("due-%06d", i), 1) // it fails unless the run has succeeded
	}
	current.recordCost(t, fmt.Sprintf("%d jobs due at once", jobs), spent, jobs)
	return (spent.agents() + spent.supervisors()) / time.Duration(jobs)
}

// awaitNoRuns returns when no run has the given state.
func awaitNoRuns(t *testing.T, client *api.Client, state model.RunState) {
	t.Helper()
	for deadline := time.Now().Add(20 * time.Minute); time.Now().Before(deadline); cluster.Until(t, time.Now().Add(time.Second/2)) {
		if list, err := client.Runs(t.Context(), api.RunFilter{State: state}, api.Page{PerPage: 1}, api.Read{}); err == nil && len(list.Items) == 0 {
			return
		}
	}
	t.Fatalf("some runs are still %s", state)
}

// TestPlacingOneRun measures the time from the creation of a run to its placement, with few and with many workers. The
// leader is real, but its log is in memory and its workers send no heartbeats, which would fill a small machine.
func TestPlacingOneRun(t *testing.T) {
	skipIfShort(t)
	few := size(500, 40)
	small, large := newLoneLeader(t, few), newLoneLeader(t, 10*few)
	var times [2][]time.Duration
	for i := range size(2000, 10) {
		for j, l := range []*loneLeader{small, large} {
			times[j] = append(times[j], l.place(t, fmt.Sprint("run-", i)))
		}
	}
	name := fmt.Sprintf("placing one run with %d workers", 10*few)
	current.record(t, name, float64(median(times[1]).Microseconds()), microseconds)
	current.record(t, fmt.Sprintf("%s: against %d", name, few), median(times[1]).Seconds()/median(times[0]).Seconds(), factor)
}

// loneLeader is a leader whose workers keep their leases, because its monotonic clock does not advance.
type loneLeader struct {
	*fsmtest.State
	clock *clustertime.Clock
}

func (l *loneLeader) Propose(_ context.Context, op model.Opcode, command any) (any, uint64, error) {
	result, index := l.Entry(op, command)
	return result.Value, index, result.Err
}

func newLoneLeader(t *testing.T, workers int) *loneLeader {
	mono := func() int64 { return int64(time.Hour) }
	l := &loneLeader{fsmtest.New(t), clustertime.NewClock(time.Now, mono)}
	for i := range workers {
		l.Enroll(l.clock.Now(), fmt.Sprint("w", i), model.Format, model.DefaultNamespace)
	}
	l.Put(l.clock.Now(), fsmtest.Spec("one"))
	leases, verified := leader.NewLeases(mono, leader.DefaultTiming()), make(chan struct{})
	opened := sync.OnceFunc(func() { close(verified) })
	term := leader.NewLeader(leader.Config{
		Store: l.Store, Proposer: l, Clock: l.clock, Leases: leases, Timing: leader.DefaultTiming(), Logger: slog.New(slog.DiscardHandler),
		Verify: func(context.Context) error { opened(); return nil },
	})
	var running sync.WaitGroup
	t.Cleanup(running.Wait)
	running.Go(func() {
		if err := term.Run(t.Context(), l.Store.Index()); err != nil {
			t.Error(err)
		}
	})
	<-verified
	leases.Verified(mono())
	for n := range l.Store.Read().Nodes() {
		leases.Heartbeat(n.ID, n.Incarnation, n.RegisteredAt(n.Incarnation))
	}
	return l
}

// place creates a run, and returns how long its placement took. It then ends the run.
func (l *loneLeader) place(t *testing.T, id string) time.Duration {
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	began := time.Now()
	l.Do(model.OpStartRun, fsm.StartRun{At: l.clock.Now(), ID: id, Job: fsmtest.Key("one")})
	for {
		v := l.Store.Watch()
		if s := v.Shard(id, "main", 0); s.State.Held() {
			took := time.Since(began)
			end := fsm.AttemptReport{AttemptRef: s.Ref(), Kind: fsm.ReportEnded, ExitResult: model.ExitResult{Outcome: model.AttemptSucceeded}}
			l.Do(model.OpReportAttempts, fsm.ReportAttempts{At: l.clock.Now(), Node: s.Current.Node, Incarnation: 1, Reports: []fsm.AttemptReport{end}})
			return took
		}
		if err := v.Wait(ctx); err != nil {
			t.Fatalf("run %s was not placed: %v", id, err)
		}
	}
}
