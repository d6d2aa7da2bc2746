package leader

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

// pipelines runs two nodes on which everything succeeds, and the loops of a leader that pipelines need.
func (w *world) pipelines() (stop func()) {
	stopNodes, stopFiring, l := w.nodes(), w.firing(), w.leader()
	stopWaits := w.lead(l.expireWaits, l.evaluateWaits, l.trackAwaitedRuns)
	return func() { stopWaits(); stopFiring(); stopNodes() }
}

// wantEnd checks the state of a run, and the reason of its task main.
func (w *world) wantEnd(id string, state model.RunState, reason string) {
	w.t.Helper()
	v := w.store.Read()
	got := v.Task(id, "main").Reason
	if s := v.Shard(id, "main", 0); s != nil {
		got += s.Reason
	}
	if run := v.Run(id); run.State != state || !strings.Contains(got, reason) {
		w.t.Errorf("run %s is %s (%s), want %s (%s)", id, run.State, got, state, reason)
	}
}

func TestTheWaitDriver(t *testing.T) {
	const hour = model.Time(time.Hour)
	for _, c := range []struct {
		name string
		// at is the time of the waiting run, from the start. prepare may change the hourly job that it waits for.
		at      model.Time
		prepare func(*model.JobSpec)
		state   model.RunState
		reason  string
	}{
		{"a run to come", hour, nil, model.RunSucceeded, "succeeded"},
		{"a run after the timeout", 5 * hour, nil, model.RunFailed, "timed out after 2h"},
		{"a time without a fire", hour + hour/2, nil, model.RunFailed, "is not scheduled for"},
		{"a time before the job", -hour, nil, model.RunFailed, "before the job was applied"},
		{"a time before not_before", -hour, func(s *model.JobSpec) { s.Schedules[0].NotBefore = model.At(time.Now()) }, model.RunSucceeded, "before the not_before"},
		{"a schedule with jitter", hour, func(s *model.JobSpec) { s.Schedules[0].Jitter = model.Duration(30 * time.Minute) }, model.RunSucceeded, "succeeded"},
		{"a skipped fire", hour, func(s *model.JobSpec) { s.Paused = true }, model.RunFailed, "was skipped"},
		{"a failed run", hour, func(s *model.JobSpec) {
			s.Tasks[0].Driver, s.Tasks[0].Timeout = model.DriverApproval, model.Duration(time.Minute)
		}, model.RunFailed, "did not succeed"},
	} {
		t.Run(c.name, func(t *testing.T) {
			bubble(t, func(w *world) {
				defer w.pipelines()()
				hourly, waiting := specOf("hourly", model.Schedule{Cron: "@hourly"}), specOf("waiting")
				if c.prepare != nil {
					c.prepare(&hourly)
				}
				waiting.Tasks[0] = model.Task{Name: "main", Driver: model.DriverWait, Other: &model.OtherJob{Job: "hourly"}, Timeout: model.Duration(2 * hour)}
				w.put(hourly, waiting)
				w.apply(model.OpStartRun, fsm.StartRun{At: w.now(), ID: "r", Job: key("waiting"), Time: w.now() + c.at})
				w.after(3 * time.Hour)
				w.wantEnd("r", c.state, c.reason)
			})
		})
	}
}

func TestTheLeaderEvaluatesConditions(t *testing.T) {
	bubble(t, func(w *world) {
		defer w.pipelines()()
		job := specOf("j")
		job.Params, job.Tasks[0].When = []model.Param{{Name: "go", Required: true}}, "${params.go}"
		w.put(job)
		for _, value := range []string{"true", "false", "perhaps"} {
			w.apply(model.OpStartRun, fsm.StartRun{At: w.now(), ID: value, Job: key("j"), Params: map[string]string{"go": value}})
		}
		w.after(time.Minute)
		w.wantEnd("true", model.RunSucceeded, "")
		w.wantEnd("false", model.RunSucceeded, "its condition is false: params.go")
		w.wantEnd("perhaps", model.RunFailed, `It must be true or false, and it is "perhaps"`)
	})
}

func TestACallGivesOnlyWhatAnOperatorMay(t *testing.T) {
	bubble(t, func(w *world) {
		defer w.pipelines()()
		called, caller := specOf("called"), specOf("caller")
		called.Params = []model.Param{{Name: "p", Required: true}}
		called.Tasks[0] = model.Task{Name: "main", Driver: model.DriverShell, Command: "echo ${params.p}"}
		caller.Params = called.Params
		caller.Tasks[0] = model.Task{Name: "main", Driver: model.DriverJob, Other: &model.OtherJob{Job: "called", Params: map[string]string{"p": "${params.p}"}}}
		w.put(called, caller)
		w.apply(model.OpStartRun, fsm.StartRun{At: w.now(), ID: "r", Job: key("caller"), Params: map[string]string{"p": "x; reboot"}})
		w.after(time.Minute)
		w.wantEnd("r", model.RunFailed, "a task may give only what an operator may")
	})
}

// A called run that is active may fail before the decision is applied. It would then be resumed with the new version.
func TestACallChecksTheParametersOfAnActiveRunThatItMayUpdate(t *testing.T) {
	bubble(t, func(w *world) {
		defer w.pipelines()()
		called, caller := specOf("called"), specOf("caller")
		called.Params = []model.Param{{Name: "p", Default: new("x; reboot")}}
		called.Tasks[0] = model.Task{Name: "main", Driver: model.DriverApproval, Timeout: model.Duration(time.Minute)}
		caller.Tasks[0] = model.Task{Name: "main", Driver: model.DriverJob, Other: &model.OtherJob{Job: "called"}}
		w.put(called, caller)
		w.startJob("caller", "r")
		w.after(2 * time.Minute)
		w.apply(model.OpRetryRun, fsm.RetryRun{At: w.now(), ID: w.store.Read().Task("r", "main").Child, Number: 1})

		called.Params = []model.Param{{Name: "p", Default: new("x")}}
		called.Tasks = []model.Task{{Name: "main", Driver: model.DriverShell, Command: "echo ${params.p}"}}
		w.put(called)
		w.apply(model.OpRetryRunWithOptions, fsm.RetryRunWithOptions{RetryRun: fsm.RetryRun{At: w.now(), ID: "r", Number: 1}, Version: 1})
		w.after(time.Second)
		w.wantEnd("r", model.RunFailed, "cannot be resumed with the current version")
	})
}

func TestACallWhoseProposalHasAnUnknownFateStartsOneRun(t *testing.T) {
	for _, fate := range []fault{unknownApplied, unknownDropped} {
		bubble(t, func(w *world) {
			w.fault = func(op model.Opcode) fault {
				if op == model.OpDecideWaits && w.calls[op]%2 == 1 {
					return fate
				}
				return works
			}
			defer w.pipelines()()
			caller := specOf("caller")
			caller.Tasks[0] = model.Task{Name: "main", Driver: model.DriverJob, Other: &model.OtherJob{Job: "called"}}
			w.put(specOf("called"), caller)
			w.startJob("caller", "r")
			w.after(time.Minute)
			if w.wantEnd("r", model.RunSucceeded, ""); w.store.Read().Stats(key("called")).Runs != 1 {
				t.Errorf("the called job has %+v", w.store.Read().Stats(key("called")))
			}
		})
	}
}

func TestYesterdaysRunIsFoundOnTheDayOfAClockShift(t *testing.T) {
	bubble(t, func(w *world) {
		w.after(time.Until(time.Date(2000, 3, 31, 12, 0, 0, 0, time.UTC))) // New York skips 02:30 on April 2
		defer w.pipelines()()
		job := specOf("j", model.Schedule{Cron: "30 2 * * *", Timezone: "America/New_York", NotBefore: w.now(), Jitter: model.Duration(time.Minute)})
		job.Tasks[0] = model.Task{
			Name: "main", Driver: model.DriverWait, Other: &model.OtherJob{Job: "j", Time: "${expr.0}"}, Timeout: model.Duration(time.Hour),
			Exprs: []model.Expr{{Source: `dateadd(run.time, -1, "day")`, Reads: []string{"run.time"}}},
		}
		w.put(job)
		w.after(4 * day)
		runs := slices.Collect(w.store.Read().Runs(key("j")))
		for _, run := range runs {
			w.wantEnd(run.ID, model.RunSucceeded, "")
		}
		if len(runs) != 4 {
			t.Errorf("%d runs", len(runs))
		}
	})
}

func TestAWaitThatCouldNeverEndFails(t *testing.T) {
	wait := func(job, at string) model.Task {
		return model.Task{Name: "main", Driver: model.DriverWait, Other: &model.OtherJob{Job: job, Time: at}, Timeout: model.Duration(day)}
	}
	bubble(t, func(w *world) {
		defer w.pipelines()()
		caller, called := specOf("caller"), specOf("called")
		caller.Tasks[0], called.Tasks[0] = model.Task{Name: "main", Driver: model.DriverJob, Other: &model.OtherJob{Job: "called"}}, wait("caller", "")
		caller.Tasks = append(caller.Tasks, model.Task{Name: "after", Driver: model.DriverNoop, DependsOn: []string{"main"}})
		for _, awaited := range []string{"", "after"} {
			called.Tasks[0].Other.Task = awaited
			w.put(caller, called)
			w.startJob("caller", "calls"+awaited)
			w.after(time.Minute)
			w.wantEnd("calls"+awaited, model.RunFailed, "neither would end")
		}

		newer := model.At(time.Date(1999, 12, 31, 0, 0, 0, 0, time.UTC))
		caller.RunOverlap, called.Tasks[0] = model.OverlapQueue, wait("caller", "1999-12-31")
		w.put(caller, called)
		w.startJob("caller", "first")
		w.apply(model.OpStartRun, fsm.StartRun{At: w.now(), ID: "second", Job: key("caller"), Time: newer})
		w.after(time.Minute)
		w.wantEnd("first", model.RunFailed, "is queued behind this run or its caller")

		job := specOf("j", model.Schedule{Cron: "@daily", Overlap: model.OverlapQueue})
		job.Tasks[0] = wait("j", "1999-12-31")
		w.put(job)
		w.apply(model.OpSetPaused, fsm.SetPaused{At: w.now(), Job: key("j"), Paused: true}) // it keeps the time in the queue
		w.apply(model.OpQueueBackfills, fsm.QueueBackfills{
			At: w.now(), Trigger: model.TriggerBackfill, Jobs: []fsm.BackfillJob{{Job: key("j"), Times: []fsm.BackfillTime{{Time: newer}}}},
		})
		w.startJob("j", "ahead")
		w.after(time.Minute)
		w.wantEnd("ahead", model.RunFailed, "is queued behind this run")
	})
}

// The calls of the first run come first in the queue, and have used up that run's budget.
func TestAFullShardBudgetDoesNotHoldUpTheCallsOfOtherRuns(t *testing.T) {
	bubble(t, func(w *world) {
		defer w.pipelines()()
		called, caller := specOf("called"), specOf("caller")
		called.RunOverlap, caller.RunOverlap = model.OverlapAllow, model.OverlapAllow
		called.Tasks[0].DependsOn, called.Tasks[0].Shards = []string{"ok"}, &model.Shards{Count: model.MaxShards}
		called.Tasks = append(called.Tasks, model.Task{Name: "ok", Driver: model.DriverApproval, Timeout: model.Duration(time.Hour)})
		caller.Tasks[0] = model.Task{Name: "main", Driver: model.DriverJob, Other: &model.OtherJob{Job: "called"}, Shards: &model.Shards{Count: 3}}
		w.put(called, caller)
		for _, id := range []string{"first", "second"} {
			w.apply(model.OpStartRun, fsm.StartRun{At: w.now(), ID: id, Job: key("caller")})
			w.after(time.Minute)
		}
		var callers []string
		for r := range w.store.Read().ActiveRuns(key("called")) {
			callers = append(callers, r.UpstreamRunID)
		}
		if want := []string{"first", "second"}; !slices.Equal(callers, want) {
			t.Errorf("the active runs were called by %v, want %v", callers, want)
		}
	})
}

func TestThousandsOfCallsLeaveRoomForLaterCalls(t *testing.T) {
	bubble(t, func(w *world) {
		many, one, called := specOf("many"), specOf("one"), specOf("called")
		called.RunOverlap = model.OverlapAllow
		many.Tasks[0] = model.Task{Name: "main", Driver: model.DriverJob, Other: &model.OtherJob{Job: "called"}, Shards: &model.Shards{Count: 2000, MaxParallel: 2000}}
		one.Tasks[0] = model.Task{Name: "main", Driver: model.DriverJob, Other: &model.OtherJob{Job: "other"}}
		w.put(called, specOf("other"), many, one)
		l := w.leader()
		defer w.nodes()()
		defer w.firing()()
		defer w.lead(l.evaluateWaits)()
		for _, job := range []string{"many", "one"} {
			w.apply(model.OpStartRun, fsm.StartRun{At: w.now(), ID: job, Job: key(job)})
			w.after(time.Second)
		}
		v, calls := w.store.Read(), map[string]int{}
		follower := newJobFollower(v, newSchedules(), l.rules)
		for s := range v.FollowingWaits() {
			if follower.decideFairly(s) != nil {
				calls[s.RunID]++
			}
		}
		if calls["many"] != fsm.MaxQueuedRuns || calls["one"] != 1 {
			t.Errorf("one pass proposes the calls %v", calls)
		}
	})
}
