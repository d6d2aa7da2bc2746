package sim

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/fsm/query"
	"github.com/rota-scheduler/rota/scheduling/executor/proc"
	"github.com/rota-scheduler/rota/transport/api"
)

// endlessWork runs until it is killed, and ignores TERM so that it lives for as long as the protocol allows.
func endlessWork(proc.StartRequest) Outcome { return Outcome{After: 24 * time.Hour, Linger: time.Hour} }

// startEndless starts one run of a job, and returns the start of its process.
func (c *Cluster) startEndless(spec model.JobSpec) Start {
	c.t.Helper()
	c.Apply(spec)
	c.startManual(spec.Name, spec.Name)
	c.Wait("the run has started", 5*time.Second, func() bool { return c.runOf(spec.Name).State == model.RunRunning })
	return c.startsOf(spec.Name)[""][0]
}

func plainJob(name string) model.JobSpec { return manualJob(name, func(*model.Task) {}) }

func pinnedJob(name, node string) model.JobSpec {
	spec := plainJob(name)
	spec.Constraints = []model.Constraint{{Attribute: "name", Value: node}}
	return spec
}

func (c *Cluster) cutAllLinks() {
	for _, n := range c.hosts() {
		c.isolate(n)
	}
}

// wantUndisturbed checks that every process that has started is still running, and that the log agrees.
func (c *Cluster) wantUndisturbed(processes int) {
	c.t.Helper()
	c.Wait("the cluster has recovered", time.Minute, c.settled)
	c.Run(15 * time.Second)
	starts := c.Record.Starts()
	if len(starts) != processes {
		c.t.Errorf("%d processes have started, want %d", len(starts), processes)
	}
	for _, s := range starts {
		shard := c.freshest().Read().Shard(s.Ref.RunID, s.Ref.Task, s.Ref.Shard)
		if !s.End.IsZero() || shard.State != model.ShardRunning || shard.Ref() != s.Ref {
			c.t.Errorf("%s was disturbed: its shard is %s with attempt %d", s, shard.State, shard.Current.Number)
		}
	}
}

// awaitReplacement waits until a process is replaced, and checks that it had ended by then. It returns how long after
// the given time the process ended and the replacement began.
func (c *Cluster) awaitReplacement(first Start, since time.Time) (ended, replaced time.Duration) {
	c.t.Helper()
	for range 15 * 60 {
		if len(c.attemptsOf(first)) > 1 {
			break
		}
		c.Run(time.Second)
	}
	attempts := c.attemptsOf(first)
	if len(attempts) != 2 || attempts[0].End.IsZero() || attempts[0].End.After(attempts[1].Begin) {
		c.t.Fatalf("want one replacement, after the end of the first attempt: %v", attempts)
	}
	return attempts[0].End.Sub(since), attempts[1].Begin.Sub(since)
}

func wantAbout(t *testing.T, what string, got, want time.Duration) {
	t.Helper()
	if got < want-2*time.Second || got > want+4*time.Second {
		t.Errorf("%s after %s, want about %s", what, got, want)
	}
}

// TestOldTasksSurviveAnOutage checks that tasks keep running if they are 15 s older than the outage is long.
func TestOldTasksSurviveAnOutage(t *testing.T) {
	faults := map[string]func(*Cluster){
		"all links down": (*Cluster).cutAllLinks,
		"quorum lost": func(c *Cluster) {
			for _, n := range c.followers() {
				c.isolate(n)
			}
		},
		"one node cut off": func(c *Cluster) { c.isolate(c.node(c.Record.Starts()[0].Node)) },
	}
	cases := []struct {
		workers int
		outage  time.Duration
	}{{0, time.Minute}, {2, time.Minute}, {0, 5*time.Minute + 5*time.Second}, {2, 5*time.Minute + 5*time.Second}}
	for name, fault := range sampled(t, faults, "all links down") {
		for _, tt := range sized(cases[:2], cases) {
			t.Run(fmt.Sprintf("%s for %s with %d workers", name, tt.outage, tt.workers), func(t *testing.T) {
				synctest.Test(t, func(t *testing.T) {
					c := NewCluster(t, Options{Workers: tt.workers, Work: endlessWork})
					c.startEndless(plainJob("plain"))
					c.startEndless(manualJob("each", func(task *model.Task) { task.Shards = &model.Shards{PerNode: true} }))
					c.Run(tt.outage + 15*time.Second)
					processes := len(c.Record.Starts())
					fault(c)
					c.Run(tt.outage)
					c.Net.Heal()
					c.wantUndisturbed(processes)
				})
			})
		}
	}
}

// TestYoungTasksOfLongJobsSurviveAnOutage checks that an outage kills none of nine tasks that are 10 s old and took five
// minutes last time.
//
//rota:suite long
func TestYoungTasksOfLongJobsSurviveAnOutage(t *testing.T) {
	for _, workers := range []int{0, 2} {
		synctest.Test(t, func(t *testing.T) {
			const jobs, usual = 9, 5 * time.Minute
			c := NewCluster(t, Options{Workers: workers, Work: func(proc.StartRequest) Outcome { return Outcome{After: usual} }})
			for i := range jobs {
				c.startEndless(plainJob(fmt.Sprint("job", i)))
			}
			c.Run(usual + 5*time.Second)
			for i := range jobs {
				c.startManual(fmt.Sprint("job", i), fmt.Sprint("again", i))
			}
			c.Run(10 * time.Second)
			c.cutAllLinks()
			c.Run(time.Minute)
			c.Net.Heal()
			c.Run(usual - time.Minute)
			for i := range jobs {
				if run := c.runOf(fmt.Sprint("again", i)); run.State != model.RunSucceeded {
					t.Errorf("with %d workers, run %s is %s", workers, run.ID, run.State)
				}
			}
			if got := len(c.Record.Starts()); got != 2*jobs {
				t.Errorf("with %d workers, %d processes have started, want %d", workers, got, 2*jobs)
			}
		})
	}
}

// TestTheWaitFollowsTheAge checks when a worker that is cut off kills a task, and when the leader replaces it.
//
//rota:suite long
func TestTheWaitFollowsTheAge(t *testing.T) {
	const grace = proc.DefaultGrace
	cases := map[string]struct {
		opts            Options
		own, expected   time.Duration
		age, stopsAfter time.Duration
	}{
		"young":          {age: 5 * time.Second, stopsAfter: 30 * time.Second},
		"short job":      {expected: 20 * time.Second, age: 5 * time.Second, stopsAfter: 30 * time.Second},
		"long job":       {expected: time.Hour, age: 5 * time.Second, stopsAfter: 2 * time.Minute},
		"old":            {age: 90 * time.Second, stopsAfter: 90 * time.Second},
		"very old":       {age: 11 * time.Minute, stopsAfter: 10 * time.Minute},
		"own stop_after": {own: 30 * time.Second, age: 90 * time.Second, stopsAfter: 30 * time.Second},
	}
	for name, tt := range sampled(t, cases, "young", "old", "short job", "long job") {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				tt.opts.Workers, tt.opts.Work = 2, endlessWork
				c := NewCluster(t, tt.opts)
				spec := manualJob("long", func(task *model.Task) { task.StopAfter = model.Duration(tt.own) })
				spec.ExpectedDuration = model.Duration(tt.expected)
				first := c.startEndless(spec)
				c.Run(tt.age)
				c.isolate(c.node(first.Node))
				cut := time.Now()
				c.Run(5 * time.Second)
				announced := query.WorkReplacedBy(c.freshest().Read(), first.Node).Time().Sub(cut)
				if f := c.finding(c.Leader(), "nodes"); !strings.Contains(fmt.Sprint(f.Problems), "confirm-dead "+first.Node) {
					t.Errorf("health does not name the command that ends the wait: %+v", f)
				}
				ended, replaced := c.awaitReplacement(first, cut)
				wantAbout(t, "the task ended", ended, tt.stopsAfter+grace)
				wantAbout(t, "the task was replaced", replaced, tt.stopsAfter+grace)
				wantAbout(t, "the task was replaced, compared with the announcement,", replaced, announced)
			})
		})
	}
}

// TestAReplacementWaitsThroughChanges changes what the leader's wait could depend on while an old task is cut off.
func TestAReplacementWaitsThroughChanges(t *testing.T) {
	setClock := func(by time.Duration) func(*Cluster) {
		return func(c *Cluster) {
			for _, n := range c.hosts() {
				n.StepClock(by)
			}
			c.Run(3 * time.Second)
			if _, _, err := c.Leader().agent.SetClock(context.Background(), api.SetClock{By: "ann"}); err != nil {
				c.t.Fatal(err)
			}
		}
	}
	const age = 90 * time.Second
	cases := map[string]struct {
		change func(*Cluster)
		wait   time.Duration
	}{
		"a new leader":            {func(c *Cluster) { c.Leader().Kill() }, age},
		"the clock is set back":   {setClock(-time.Hour), age},
		"the clock is set onward": {setClock(time.Hour), age},
		"all servers reboot with clocks that are behind": {func(c *Cluster) {
			for _, n := range c.Nodes() {
				n.LosePower(0)
			}
			for _, n := range c.Nodes() {
				bootWithClock(n, -2*age)
			}
			for _, n := range c.workers {
				n.StepClock(-2 * age)
			}
		}, time.Duration(model.LongestDefaultStopAfter)},
	}
	for name, tt := range sampled(t, cases, "a new leader") {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				c := NewCluster(t, Options{Workers: 2, Work: endlessWork})
				first := c.startEndless(plainJob("long"))
				c.Run(age)
				c.isolate(c.node(first.Node))
				cut := time.Now()
				c.Run(5 * time.Second)
				tt.change(c)
				_, replaced := c.awaitReplacement(first, cut)
				if least := tt.wait + proc.DefaultGrace - time.Second; replaced < least || replaced > least+tt.wait/10 {
					t.Errorf("the task was replaced after %s, want a little more than %s", replaced, least)
				}
			})
		})
	}
}

// TestAnUpdateKeepsTheWaitOfAPinnedTask removes the constraint of a young task, which its node may still run for ten
// minutes.
//
//rota:suite long
func TestAnUpdateKeepsTheWaitOfAPinnedTask(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := NewCluster(t, Options{Workers: 2, Work: endlessWork})
		first := c.startEndless(pinnedJob("backup", "w1"))
		c.Apply(plainJob("backup"))
		c.Propose(model.OpUpdateRun, func(now model.Time) any { return fsm.UpdateRun{At: now, ID: "backup", Version: 2} })
		c.isolate(c.node("w1"))
		cut := time.Now()
		ended, _ := c.awaitReplacement(first, cut)
		wantAbout(t, "the task ended", ended, time.Duration(model.LongestDefaultStopAfter)+proc.DefaultGrace)
	})
}

// TestTheAlertSaysWhenWorkIsReplaced covers the alert of one worker, and that of a group of workers.
func TestTheAlertSaysWhenWorkIsReplaced(t *testing.T) {
	commands := map[int]string{1: "rota node confirm-dead w1", 6: "rota node confirm-dead NODE"}
	for workers, command := range sampled(t, commands, 1) {
		synctest.Test(t, func(t *testing.T) {
			a := newAlerted(t, Options{Workers: workers, Work: endlessWork})
			a.startEndless(manualJob("each", func(task *model.Task) { task.Shards = &model.Shards{PerNode: true} }))
			a.Run(time.Minute)
			for _, n := range a.workers {
				a.isolate(n)
			}
			a.expect(45*time.Second, 1, "running work will be replaced by ", command)
		})
	}
}
