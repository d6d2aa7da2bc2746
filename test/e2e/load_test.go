package e2e

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/test/cluster"
	"github.com/rota-scheduler/rota/test/cluster/record"
	"github.com/rota-scheduler/rota/transport/api"
)

// everySecond is the schedule of the load: each instant may run beside the one
// before, and what a long outage misses is made up for.
var everySecond = model.Schedule{
	Cron: "* * * * * *", Overlap: model.OverlapAllow, Misfire: model.MisfireAll, MisfireLimit: 1000,
}

// settleWithin bounds what the cluster does by itself, on a busy machine.
const settleWithin = 60 * time.Second

// load is a number of jobs that run every second, and what they wrote.
type load struct {
	t       *testing.T
	c       *cluster.Cluster
	records *cluster.Records
	// since is when each job came to be: its instants after that are due.
	since map[model.JobKey]model.Time
	// phase is how far from whole seconds a job's instants are.
	phase map[model.JobKey]model.Time
	// spread is the part of each second over which the jobs are due.
	spread time.Duration
	// undisturbed: the test breaks nothing, so no lease may end under a start.
	undisturbed bool
}

// startLoad applies n jobs, which are all due at whole seconds.
func startLoad(t *testing.T, c *cluster.Cluster, n int) *load {
	t.Helper()
	return startLoadOf(t, c, n, everySecond)
}

// startLoadOf applies n jobs of a schedule that is due once a second.
func startLoadOf(t *testing.T, c *cluster.Cluster, n int, schedule model.Schedule) *load {
	t.Helper()
	return startLoadWith(t, c, n, schedule, func(*model.JobSpec, *cluster.Records) {})
}

// startLoadWith is startLoadOf for jobs that are changed before they are applied.
func startLoadWith(t *testing.T, c *cluster.Cluster, n int, schedule model.Schedule, change func(*model.JobSpec, *cluster.Records)) *load {
	t.Helper()
	l := &load{
		t: t, c: c, records: cluster.NewRecords(t), spread: time.Duration(schedule.Jitter),
		since: map[model.JobKey]model.Time{}, phase: map[model.JobKey]model.Time{},
	}
	var specs []model.JobSpec
	for i := range n {
		specs = append(specs, model.JobSpec{
			Namespace: model.DefaultNamespace, Name: fmt.Sprintf("tick-%02d", i),
			Schedules: []model.Schedule{schedule},
			Tasks:     []model.Task{l.records.Task("main", 0, 0)},
			History:   model.History{Runs: 1000},
		})
		change(&specs[i], l.records)
	}
	put(t, c.Client(0), specs...)
	for i := range specs {
		job, err := c.Client(0).Job(t.Context(), specs[i].Key(), 0)
		if err != nil {
			t.Fatal(err)
		}
		l.since[job.Key()] = job.CreatedAt
		l.phase[job.Key()] = job.Next % model.Time(time.Second)
	}
	return l
}

// put applies jobs and fails the test if they are refused.
func put(t *testing.T, client *api.Client, specs ...model.JobSpec) {
	t.Helper()
	if _, err := withLeader(t, func() (any, error) { return client.PutJobs(t.Context(), specs, false) }); err != nil {
		t.Fatalf("applying %d jobs: %v", len(specs), err)
	}
}

// verify waits for the outcomes of everything that is due up to now, and checks
// them. The outcomes other than "ran" that the test allows are its own matter.
func (l *load) verify() *cluster.Verdict {
	l.t.Helper()
	evidence, unsettled := l.evidence()
	if unsettled != nil {
		l.t.Log(unsettled) // the checker then finds what is missing
	}
	verdict := cluster.Check(evidence)
	if !l.undisturbed {
		l.allowExpired(verdict, evidence.Records)
	}
	l.t.Logf("%s: %s", l.t.Name(), verdict)
	verdict.Judge(l.t)
	return verdict
}

// evidence waits for the outcomes of everything that is due up to now, and for the ends of
// the runs. When that takes too long, the evidence is what there is, and err names what is
// missing.
func (l *load) evidence() (evidence cluster.Evidence, err error) {
	l.t.Helper()
	to := model.At(time.Now())
	evidence.Describe = l.c.DescribeRun
	for job, since := range l.since {
		due := cluster.Every(job, time.Second, l.phase[job], since, to)
		fires, unsettled := l.settled(job, due.Instants)
		evidence.Due = append(evidence.Due, due)
		evidence.Fires = append(evidence.Fires, fires...)
		err = errors.Join(err, unsettled)
	}
	evidence.Records = l.records.Read()
	return evidence, err
}

// verifyAllRan is verify for a test that no fire may be skipped in.
func (l *load) verifyAllRan() *cluster.Verdict {
	l.t.Helper()
	verdict := l.verify()
	if verdict.Ran != verdict.Due {
		l.t.Errorf("%d fires were due, %d ran", verdict.Due, verdict.Ran)
	}
	return verdict
}

// settled returns a job's fires once each of the instants has an outcome and
// its run has ended; or, when that takes too long, as they are, and an error.
func (l *load) settled(job model.JobKey, instants []model.Time) (fires []model.Fire, err error) {
	ctx, cancel := context.WithTimeout(l.t.Context(), settleWithin)
	defer cancel()
	err = cluster.Poll(ctx, func() error {
		found, _, err := l.c.Settled(ctx, job, instants, instants[len(instants)-1])
		if found != nil {
			fires = found
		}
		return err
	})
	if err != nil {
		err = fmt.Errorf("%s has not settled: %w", job, err)
	}
	return fires, err
}

// quiet returns in a moment in which nothing of the load runs: an instant's work
// is done, the log has it, and the next instant is not near.
func (l *load) quiet() {
	l.t.Helper()
	cluster.Eventually(l.t, settleWithin, "a moment in which nothing runs", func() error {
		now := time.Now()
		instant := now.Truncate(time.Second)
		if into := now.Sub(instant); into < l.spread+350*time.Millisecond || into > l.spread+600*time.Millisecond {
			return fmt.Errorf("%s into the second", into)
		}
		if err := l.recorded(instant); err != nil {
			return err
		}
		return l.logged(instant)
	})
}

// recorded reports whether each job's process for the instant has ended, and no
// other runs.
func (l *load) recorded(instant time.Time) error {
	running, done := map[int]bool{}, map[string]bool{}
	for _, r := range l.records.Read() {
		running[r.PID] = r.Event == record.Begin
		if r.ScheduledAt.Truncate(time.Second).Equal(instant) && r.Event == record.End {
			done[r.Job] = true
		}
	}
	for pid, yes := range running {
		if yes {
			return fmt.Errorf("process %d runs", pid)
		}
	}
	if len(done) != len(l.since) {
		return fmt.Errorf("%d of %d jobs are done with %s", len(done), len(l.since), instant)
	}
	return nil
}

// logged reports whether the log has the end of every run of the load up to the instant.
// A node that dies for good takes with it what it has not reported yet.
func (l *load) logged(instant time.Time) error {
	for _, state := range []model.RunState{model.RunPending, model.RunRunning} {
		list, err := l.c.Leader().Client().Runs(l.t.Context(), api.RunFilter{State: state}, api.Page{PerPage: 10_000}, api.Read{})
		if err != nil {
			return err
		}
		for _, r := range list.Items {
			if _, ours := l.since[r.JobKey()]; ours && r.ScheduledAt < model.At(instant.Add(time.Second)) {
				return fmt.Errorf("run %s is %s", r.ID, state)
			}
		}
	}
	return nil
}

// expiredReason is what the API says of an attempt whose exec was confirmed after
// its lease had ended. It is killed then, and repeated.
const expiredReason = "killed on its node: it started after its time"

// allowExpired takes attempts that were repeated for expiredReason out of the violations. A lease ends when the
// leader dies, and a machine with much to do may fork just then.
func (l *load) allowExpired(verdict *cluster.Verdict, records []record.Record) {
	l.t.Helper()
	verdict.Violations = slices.DeleteFunc(verdict.Violations, func(v cluster.Violation) bool {
		expired := v.Kind == cluster.StartedTwice && l.expiredBefore(v, records)
		if expired {
			l.t.Logf("allowed: %s", v)
		}
		return expired
	})
}

// expiredBefore reports whether a fire had more than one process only because
// each but the last was such an attempt. That no two of them lived at a time is
// judged by itself.
func (l *load) expiredBefore(v cluster.Violation, records []record.Record) bool {
	l.t.Helper()
	var begins []record.Record
	for _, r := range records {
		if r.Event == record.Begin && r.Job == v.Job.Name && model.At(r.ScheduledAt) == v.At {
			begins = append(begins, r)
		}
	}
	slices.SortFunc(begins, func(a, b record.Record) int { return a.At.Compare(b.At) })
	for i, b := range begins[:len(begins)-1] {
		if b.Run != begins[i+1].Run || b.Attempt >= begins[i+1].Attempt || l.reasonOf(b) != expiredReason {
			return false
		}
	}
	return true
}

// reasonOf returns what the API says of the end of the attempt that wrote a
// record.
func (l *load) reasonOf(r record.Record) string {
	l.t.Helper()
	run, _, err := l.c.Up()[0].Client().Run(l.t.Context(), r.Run, api.Read{})
	if err != nil {
		l.t.Errorf("run %s: %v", r.Run, err)
		return ""
	}
	for _, task := range run.Tasks {
		for _, shard := range task.Items {
			for _, a := range attemptsOf(shard) {
				if task.Name == r.Task && shard.Index == r.Shard && a.Number == r.Attempt {
					return a.Error
				}
			}
		}
	}
	return ""
}
