package executor

import (
	"errors"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/executor/outputfs"
	"github.com/rota-scheduler/rota/scheduling/executor/proc"
	"github.com/rota-scheduler/rota/scheduling/executor/xxljob/xxljobtest"
)

const standInAddress = "http://10.0.0.1:9999"

var testApp = model.JobKey{Namespace: model.DefaultNamespace, Name: "app"}

// handlerRig is a node with one registered executor.
type handlerRig struct {
	*rig
	executor *xxljobtest.FakeExecutor
}

func withExecutor(t *testing.T, test func(r *handlerRig)) {
	synctest.Test(t, func(t *testing.T) {
		r := &handlerRig{newRig(t), &xxljobtest.FakeExecutor{}}
		r.cfg.Handlers = &Handlers{
			Store: r.store, transport: xxljobtest.Network{standInAddress: r.executor},
			Token: func(*fsm.View, *model.ExecutorApp) (string, error) { return xxljobtest.Token, nil },
		}
		r.apply(model.OpApplyDeclared, model.ApplyDeclared{Apps: []model.ExecutorApp{{Namespace: testApp.Namespace, Name: testApp.Name, TokenSecret: "t", Networks: []string{"10.0.0.1"}}}})
		r.setRegistered(true)
		r.grant()
		r.run()
		defer func() { r.end() }()
		test(r)
		if r.pass(time.Second); r.Load() != 0 {
			t.Errorf("the load is %d at the end", r.Load())
		}
	})
}

func (r *handlerRig) setRegistered(registered bool) {
	r.apply(model.OpChangeExecutors, fsm.ChangeExecutors{At: r.clock.Now(), Changes: []fsm.ExecutorRegistration{{App: testApp, Address: standInAddress, Remove: !registered}}})
}

// pass lets time go by while the leader renews the lease.
func (r *handlerRig) pass(d time.Duration) {
	for ; d > 0; d -= time.Second {
		r.grant()
		r.after(min(d, time.Second))
	}
}

func handlerJob(task model.Task) job {
	if task.Handler == nil {
		task.Handler = &model.Handler{App: testApp.Name, Name: "h", Params: "job=${run.job}"}
	}
	return job{name: "a", driver: model.DriverXXLJob, task: task, overlap: model.OverlapAllow}
}

// call starts an attempt, and waits until its handler runs.
func (r *handlerRig) call(task model.Task) model.AttemptRef {
	r.t.Helper()
	ref := r.fire(handlerJob(task))
	r.pass(time.Second + step)
	r.want(ref, model.ShardRunning, "", 1)
	return ref
}

// callBack ends the handler of an attempt, as its executor would.
func (r *handlerRig) callBack(ref model.AttemptRef, code int, message string) {
	s := r.shard(ref.RunID)
	r.executor.SetBusy(model.JobIDOf(model.HandlerJobID(s), s.LastAttempt().Call.Generation), false)
	r.apply(model.OpRecordCallbacks, fsm.RecordCallbacks{At: r.clock.Now(), Callbacks: []fsm.Callback{{App: testApp, LogID: s.LastAttempt().Call.LogID, Code: code, Message: message}}})
	r.pass(time.Second)
}

// want checks the state of a shard, the outcome of its last attempt, and how many handlers have been started in all.
func (r *handlerRig) want(ref model.AttemptRef, state model.ShardState, outcome string, started int) *model.Attempt {
	r.t.Helper()
	s := r.shard(ref.RunID)
	if runs, _ := r.executor.Runs(); s.State != state || s.LastAttempt().Outcome != outcome || len(runs) != started {
		r.t.Fatalf("the shard is %s, its attempt %+v, and %d handlers have started; want %s, %q and %d", s.State, s.LastAttempt(), len(runs), state, outcome, started)
	}
	return s.LastAttempt()
}

func (r *handlerRig) wantKills(want int) {
	r.t.Helper()
	if _, kills := r.executor.Runs(); kills != want {
		r.t.Errorf("%d kills, want %d", kills, want)
	}
}

func (r *handlerRig) wantOutput(ref model.AttemptRef, want string) {
	r.t.Helper()
	reader, err := r.readOutput(ref, proc.Stdout, proc.Stderr)
	if err != nil {
		r.t.Fatal(err)
	}
	defer reader.Close()
	if got, _ := io.ReadAll(reader); string(got) != want {
		r.t.Errorf("the output is %q, want %q", got, want)
	}
}

// restartAgent replaces the executor, and keeps the process manager.
func (r *handlerRig) restartAgent() {
	r.end()
	r.Engine = New(r.cfg)
	r.procs.ended = r.Ended
	r.run()
}

func (r *handlerRig) cancel(ref model.AttemptRef) {
	r.apply(model.OpCancelRun, fsm.CancelRun{At: r.clock.Now(), ID: ref.RunID})
}

func (r *handlerRig) handOver(ref model.AttemptRef, from, to string) {
	placement := fsm.Placement{AttemptRef: ref, Node: to, Incarnation: r.store.Read().Node(to).Incarnation}
	r.apply(model.OpHandOverCalls, fsm.HandOverCalls{At: r.clock.Now(), From: from, Items: []fsm.Placement{placement}})
}

func TestHandlerRunsAndItsLogIsCopied(t *testing.T) {
	withExecutor(t, func(r *handlerRig) {
		ref := r.call(model.Task{})
		runs, _ := r.executor.Runs()
		if got := runs[0]; got.Params != "job=a" || got.GlueType != "BEAN" || got.Block != "DISCARD_LATER" || got.Timeout != 0 || got.Total != 1 {
			t.Errorf("the request is %+v", got)
		}
		r.executor.Print("one")
		r.pass(time.Hour / 10) // a long handler is not lost
		r.wantOutput(ref, "one\n")
		r.executor.Print("two")
		r.callBack(ref, 500, "no funds\nat line 3")
		a := r.want(ref, model.ShardFailed, model.AttemptFailed, 1)
		if a.Error != "the handler failed: no funds" || a.Call.Executor != standInAddress || string(a.Tail) != "one\ntwo\nno funds\nat line 3\n" {
			t.Errorf("the attempt is %+v", a)
		}
	})
}

func TestHandlerCallIsNeverSentTwice(t *testing.T) {
	for name, disturb := range map[string]func(*handlerRig){
		"the response is lost": func(r *handlerRig) { r.pass(time.Minute) },
		"the agent restarts before it has reported the call": func(r *handlerRig) {
			r.pass(2 * time.Second)
			r.restartAgent()
			r.pass(time.Minute)
		},
	} {
		t.Run(name, func(t *testing.T) {
			withExecutor(t, func(r *handlerRig) {
				r.executor.Behave(xxljobtest.Behavior{LosesResponse: true})
				r.listen(true, false)
				ref := r.fire(handlerJob(model.Task{Idempotent: true}))
				r.pass(time.Second + step)
				r.executor.SetBusy(model.HandlerJobID(r.shard(ref.RunID)), false) // it would accept the call again
				disturb(r)
				r.listen(false, false)
				r.callBack(ref, 200, "")
				r.pass(time.Second)
				r.want(ref, model.ShardSucceeded, model.AttemptSucceeded, 1)
			})
		})
	}
}

func TestHandlerCallIsAdopted(t *testing.T) {
	for name, interrupt := range map[string]func(*handlerRig, model.AttemptRef){
		"by the next agent": func(r *handlerRig, _ model.AttemptRef) { r.restartAgent() },
		"after a reboot": func(r *handlerRig, ref model.AttemptRef) {
			_ = r.procs.Forget(t.Context(), ref.String())
			r.restartAgent()
		},
		"from another server": func(r *handlerRig, ref model.AttemptRef) {
			r.handOver(ref, self, elsewhere)
			if r.pass(time.Second); r.Load() != 0 {
				t.Error("the node still follows the call")
			}
			r.handOver(ref, elsewhere, self)
		},
	} {
		t.Run(name, func(t *testing.T) {
			withExecutor(t, func(r *handlerRig) {
				ref := r.call(model.Task{Timeout: model.Duration(time.Minute)})
				r.executor.Print("before")
				r.pass(30 * time.Second)
				interrupt(r, ref)
				r.executor.Print("after")
				r.pass(25 * time.Second)
				r.wantKills(0)
				r.wantOutput(ref, "before\nafter\n")
				r.pass(6 * time.Second) // the timeout counts from the call
				r.wantKills(1)
				r.callBack(ref, 200, "")
				r.want(ref, model.ShardFailed, model.AttemptTimeout, 1)
			})
		})
	}
}

func TestKilledHandlerIsCancelledWhateverItReports(t *testing.T) {
	withExecutor(t, func(r *handlerRig) {
		ref := r.call(model.Task{})
		r.cancel(ref)
		r.pass(time.Second)
		r.want(ref, model.ShardRunning, "", 1) // its callback is awaited
		r.callBack(ref, 200, "killed")
		r.want(ref, model.ShardCancelled, model.AttemptCancelled, 1)
		r.wantKills(1)
	})
}

func TestHandlerThatIgnoresTheKill(t *testing.T) {
	withExecutor(t, func(r *handlerRig) {
		r.executor.Behave(xxljobtest.Behavior{IgnoresKill: true})
		ref := r.call(model.Task{Timeout: model.Duration(5 * time.Second)})
		r.pass(16 * time.Second)
		if a := r.want(ref, model.ShardFailed, model.AttemptTimeout, 1); !strings.Contains(a.Note, "may still be running") {
			t.Errorf("the note is %q", a.Note)
		}
		next := r.arm(handlerJob(model.Task{}), self, incarnation)
		r.pass(5 * time.Second)
		if a := r.want(next, model.ShardFailed, model.AttemptStartFailed, 1); !strings.Contains(a.Error, "may still be running there") {
			t.Errorf("the next attempt has the error %q", a.Error)
		}
	})
}

func TestNodeWithoutALeaseKillsNoHandler(t *testing.T) {
	withExecutor(t, func(r *handlerRig) {
		ref := r.call(model.Task{Timeout: model.Duration(10 * time.Second)})
		r.after(5 * time.Minute)
		r.wantKills(0)
		r.pass(12 * time.Second)
		r.wantKills(1)
		r.want(ref, model.ShardFailed, model.AttemptTimeout, 1)
	})
}

func TestHandlerThatEndedInTimeDoesNotTimeOut(t *testing.T) {
	withExecutor(t, func(r *handlerRig) {
		ref := r.call(model.Task{Timeout: model.Duration(10 * time.Second)})
		r.executor.SetBusy(model.HandlerJobID(r.shard(ref.RunID)), false)
		r.pass(30 * time.Second) // the first callback has failed
		r.callBack(ref, 200, "")
		r.want(ref, model.ShardSucceeded, model.AttemptSucceeded, 1)
	})
}

func TestResultOfAHandlerIsLost(t *testing.T) {
	for want, lose := range map[string]func(*handlerRig, model.AttemptRef){
		"is not running the handler": func(r *handlerRig, ref model.AttemptRef) {
			r.executor.SetBusy(model.HandlerJobID(r.shard(ref.RunID)), false)
		},
		"is unreachable and no longer registered": func(r *handlerRig, ref model.AttemptRef) {
			r.executor.Behave(xxljobtest.Behavior{Down: true})
			r.pass(3 * time.Minute)
			r.want(ref, model.ShardRunning, "", 1) // it still renews its registration
			r.setRegistered(false)
		},
	} {
		withExecutor(t, func(r *handlerRig) {
			ref := r.call(model.Task{Retry: model.Retry{Attempts: 3}})
			lose(r, ref)
			r.pass(lostAfter - time.Second)
			r.want(ref, model.ShardRunning, "", 1)
			r.pass(3 * maxLogPoll)
			if a := r.want(ref, model.ShardFailed, model.AttemptLost, 1); !strings.Contains(a.Error, want) {
				t.Errorf("the error is %q, want %q", a.Error, want)
			} else if strings.Contains(string(a.Tail), "could not fetch the rest") != strings.Contains(want, "unreachable") {
				t.Errorf("the executor %s, and the log is %q", want, a.Tail)
			}
			r.callBack(ref, 200, "")
			r.want(ref, model.ShardSucceeded, model.AttemptSucceeded, 1)
		})
	}
}

func TestSecondRunWaitsForABusyExecutor(t *testing.T) {
	withExecutor(t, func(r *handlerRig) {
		first := r.call(model.Task{})
		second, third := r.arm(handlerJob(model.Task{}), self, incarnation), r.arm(handlerJob(model.Task{}), self, incarnation)
		r.pass(time.Minute)
		r.want(second, model.ShardArmed, "", 1)
		r.cancel(third)
		r.pass(time.Second)
		r.want(third, model.ShardCancelled, model.AttemptNever, 1)
		r.callBack(first, 200, "")
		r.want(second, model.ShardRunning, "", 2)
		r.callBack(second, 200, "")
	})
}

func TestHandlerIsNotStarted(t *testing.T) {
	for name, c := range map[string]struct {
		prepare       func(*handlerRig)
		handler       string
		state         model.ShardState
		outcome, text string
	}{
		"unknown handler":    {func(*handlerRig) {}, "other", model.ShardFailed, model.AttemptStartFailed, "the executor responded: no handler other"},
		"executor is down":   {func(r *handlerRig) { r.executor.Behave(xxljobtest.Behavior{Down: true}) }, "h", model.ShardFailed, model.AttemptStartFailed, "cannot connect"},
		"executor has left":  {func(r *handlerRig) { r.setRegistered(false) }, "h", model.ShardPending, model.AttemptNever, ""},
		"note cannot be put": {func(r *handlerRig) { r.procs.fail(true) }, "h", model.ShardPending, model.AttemptStartFailed, "cannot write the journal"},
	} {
		t.Run(name, func(t *testing.T) {
			withExecutor(t, func(r *handlerRig) {
				ref := r.fire(handlerJob(model.Task{Handler: &model.Handler{App: testApp.Name, Name: c.handler}}))
				c.prepare(r)
				r.pass(3 * time.Second)
				if a := r.want(ref, c.state, c.outcome, 0); !strings.Contains(a.Error, c.text) {
					t.Errorf("the error is %q", a.Error)
				}
			})
		})
	}
}

func TestExecutorThatIsNeverIdleIsCalled(t *testing.T) {
	withExecutor(t, func(r *handlerRig) {
		r.executor.Behave(xxljobtest.Behavior{NeverIdle: true})
		ref := r.fire(handlerJob(model.Task{}))
		r.pass(3 * time.Second)
		r.callBack(ref, 200, "")
		r.want(ref, model.ShardSucceeded, model.AttemptSucceeded, 1)
	})
}

func TestLaterRunIsNotTakenForALostOne(t *testing.T) {
	withExecutor(t, func(r *handlerRig) {
		first := r.call(model.Task{Timeout: model.Duration(10 * time.Second)})
		r.executor.SetBusy(model.HandlerJobID(r.shard(first.RunID)), false) // its callback never arrives
		r.put(handlerJob(model.Task{}))
		second := r.arm(handlerJob(model.Task{}), self, incarnation)
		r.pass(2 * lostAfter)
		r.wantKills(0)
		r.want(first, model.ShardFailed, model.AttemptLost, 2)
		r.callBack(second, 200, "")
	})
}

func TestAdoptedHandlerThatEndedInTimeSucceeds(t *testing.T) {
	withExecutor(t, func(r *handlerRig) {
		ref := r.call(model.Task{Timeout: model.Duration(10 * time.Second)})
		r.restartAgent()
		r.executor.SetBusy(model.HandlerJobID(r.shard(ref.RunID)), false)
		r.pass(30 * time.Second)
		r.callBack(ref, 200, "")
		r.want(ref, model.ShardSucceeded, model.AttemptSucceeded, 1)
	})
}

func TestCallThatIsCancelledDuringRoutingIsNotSent(t *testing.T) {
	withExecutor(t, func(r *handlerRig) {
		r.executor.Behave(xxljobtest.Behavior{NeverIdle: true})
		ref := r.fire(handlerJob(model.Task{}))
		r.pass(time.Second + busyPoll)
		r.cancel(ref)
		r.pass(3 * time.Second)
		if runs, _ := r.executor.Runs(); len(runs) > 0 {
			t.Error("the call was sent")
		}
	})
}

func TestAllPagesOfAHandlersLogAreCopied(t *testing.T) {
	withExecutor(t, func(r *handlerRig) {
		r.executor.Behave(xxljobtest.Behavior{PageSize: 10})
		ref := r.call(model.Task{})
		r.executor.Print(slices.Repeat([]string{"line"}, 100)...)
		r.callBack(ref, 200, "")
		r.wantOutput(ref, strings.Repeat("line\n", 100))
	})
}

func TestRunWaitsForACallThatIsNotInTheLogYet(t *testing.T) {
	withExecutor(t, func(r *handlerRig) {
		r.listen(true, false)
		first := r.fire(handlerJob(model.Task{}))
		second := r.arm(handlerJob(model.Task{}), self, incarnation)
		r.pass(10 * time.Second)
		r.listen(false, false)
		r.pass(2 * time.Second)
		r.want(second, model.ShardArmed, "", 1)
		r.callBack(first, 200, "")
		r.callBack(second, 200, "")
		r.want(second, model.ShardSucceeded, model.AttemptSucceeded, 2)
	})
}

func TestUnconfirmedCallThatStartsLateTimesOut(t *testing.T) {
	withExecutor(t, func(r *handlerRig) {
		r.executor.Behave(xxljobtest.Behavior{LosesResponse: true})
		ref := r.fire(handlerJob(model.Task{Timeout: model.Duration(time.Minute)}))
		r.pass(2 * time.Second)
		jobID := model.HandlerJobID(r.shard(ref.RunID))
		r.executor.SetBusy(jobID, false)
		r.pass(20 * time.Second)
		r.executor.SetBusy(jobID, true)
		r.pass(time.Minute)
		r.wantKills(1)
		r.want(ref, model.ShardFailed, model.AttemptTimeout, 1)
	})
}

func TestCallThatLosesARaceIsGivenBack(t *testing.T) {
	withExecutor(t, func(r *handlerRig) {
		ref := r.fire(handlerJob(model.Task{}))
		r.arm(handlerJob(model.Task{}), elsewhere, 1)
		r.executor.SetBusy(model.HandlerJobID(r.shard(ref.RunID)), true) // the other server has sent its call
		r.pass(4 * time.Second)
		r.want(ref, model.ShardPending, model.AttemptNever, 0)
	})
}

func TestAdoptedCallIsNotTakenForOlderThanItsRival(t *testing.T) {
	withExecutor(t, func(r *handlerRig) {
		ref := r.fire(handlerJob(model.Task{}))
		rival := r.arm(handlerJob(model.Task{}), elsewhere, 1)
		r.listen(true, false)
		r.pass(3 * time.Second)
		// The rival has a later start than the earliest one of this attempt, and has yet to call back.
		r.apply(model.OpReportAttempts, fsm.ReportAttempts{At: r.clock.Now(), Node: elsewhere, Incarnation: 1, Reports: []fsm.AttemptReport{
			{AttemptRef: rival, Kind: fsm.ReportStarted, StartedAt: r.clock.Now(), Executor: standInAddress},
		}})
		r.restartAgent()
		r.listen(false, false)
		r.pass(2 * lostAfter)
		r.want(ref, model.ShardRunning, "", 1)
		r.callBack(ref, 200, "")
	})
}

func TestAdoptedCallDoesNotKillALaterRun(t *testing.T) {
	withExecutor(t, func(r *handlerRig) {
		ref := r.fire(handlerJob(model.Task{}))
		r.listen(true, false)
		r.pass(3 * time.Second)
		r.restartAgent() // the start was never reported
		r.listen(false, false)
		r.pass(3 * time.Second)
		rival := r.arm(handlerJob(model.Task{}), elsewhere, 1)
		r.apply(model.OpReportAttempts, fsm.ReportAttempts{At: r.clock.Now(), Node: elsewhere, Incarnation: 1, Reports: []fsm.AttemptReport{
			{AttemptRef: rival, Kind: fsm.ReportStarted, StartedAt: r.clock.Now(), Executor: standInAddress},
		}})
		r.cancel(ref)
		r.pass(time.Minute)
		r.wantKills(0)
		r.want(ref, model.ShardCancelled, model.AttemptCancelled, 1)
	})
}

func TestShortLogOfAHandlerTakesOneFile(t *testing.T) {
	withExecutor(t, func(r *handlerRig) {
		ref := r.call(model.Task{})
		r.executor.Print("one")
		r.pass(2 * maxLogPoll)
		r.callBack(ref, 200, "done")
		r.pass(2 * settleEvery)
		files, _ := filepath.Glob(filepath.Join(r.cfg.OutputDir, "*", "*"))
		if got := r.read(ref); got != "one\ndone\n" || len(files) != 1 || !strings.HasSuffix(files[0], outputfs.PackSuffix) {
			t.Errorf("the output is %q, in %q", got, files)
		}
	})
}

func TestMissingLogOfARunningHandlerIsExplained(t *testing.T) {
	withExecutor(t, func(r *handlerRig) {
		ref := r.call(model.Task{})
		wantReason := func(want string) {
			t.Helper()
			r.pass(2 * maxLogPoll)
			if got := r.MissingOutputReason(t.Context(), ref); !strings.Contains(got, want) || want == "" && got != "" {
				t.Errorf("the reason is %q, want %q", got, want)
			}
		}
		r.executor.Behave(xxljobtest.Behavior{Down: true})
		wantReason("the log cannot be fetched from executor " + standInAddress)
		r.executor.Behave(xxljobtest.Behavior{})
		wantReason("")

		dir := r.outputDir(ref)
		if err := errors.Join(os.MkdirAll(filepath.Dir(dir), 0o700), os.WriteFile(dir, nil, 0o600)); err != nil {
			t.Fatal(err)
		}
		r.executor.Print("one")
		wantReason("not a directory")
		r.callBack(ref, 200, "")
	})
}

func TestLogOfAnEndedHandlerSaysThatItsEndIsMissing(t *testing.T) {
	withExecutor(t, func(r *handlerRig) {
		ref := r.call(model.Task{})
		r.executor.Behave(xxljobtest.Behavior{Down: true})
		r.callBack(ref, 200, "done")
		tail := string(r.want(ref, model.ShardSucceeded, model.AttemptSucceeded, 1).Tail)
		if !strings.HasPrefix(tail, "[rota could not fetch the rest of the log: cannot connect") || !strings.HasSuffix(tail, "]\ndone\n") {
			t.Errorf("the output is %q", tail)
		}
	})
}

// wantJobIDs checks the generations of all calls so far.
func (r *handlerRig) wantJobIDs(generations ...int) {
	r.t.Helper()
	runs, _ := r.executor.Runs()
	if !slices.EqualFunc(runs, generations, func(run xxljobtest.Request, g int) bool { return run.JobID == model.JobIDOf(runs[0].JobID, g) }) {
		r.t.Errorf("the calls are %+v, want the generations %v", runs, generations)
	}
}

func TestCallAfterAKillHasANewJobID(t *testing.T) {
	withExecutor(t, func(r *handlerRig) {
		next := func() model.AttemptRef {
			ref := r.arm(handlerJob(model.Task{}), self, incarnation)
			r.pass(4 * time.Second)
			return ref
		}
		first := r.call(model.Task{})
		r.cancel(first)
		second := next() // while the callback of the first is awaited
		r.callBack(first, 200, "killed")
		r.callBack(second, 200, "")

		r.listen(true, false)
		third := next()
		r.restartAgent() // only the note has the jobId
		r.listen(false, false)
		r.pass(2 * lostAfter)
		r.restartAgent()
		r.cancel(third)
		r.pass(2 * time.Second)
		r.wantKills(2)
		r.pass(time.Minute)
		r.callBack(next(), 200, "")
		r.wantJobIDs(0, 1, 1, 2)
	})
}

func TestEvictedHandlerIsKilled(t *testing.T) {
	for idempotent, want := range map[bool]model.ShardState{false: model.ShardFailed, true: model.ShardPending} {
		withExecutor(t, func(r *handlerRig) {
			ref := r.call(model.Task{Idempotent: idempotent})
			r.apply(model.OpEvictShards, fsm.EvictShards{At: r.clock.Now(), Items: []model.AttemptRef{ref}})
			r.pass(time.Second)
			r.wantKills(1)
			r.listen(true, false)
			r.callBack(ref, 200, "killed")
			if idempotent {
				r.restartAgent()
			}
			r.listen(false, false)
			r.pass(2 * time.Second)
			if a := r.want(ref, want, model.AttemptKilled, 1); !strings.Contains(a.Error, "no other server could take over") {
				t.Errorf("the error is %q", a.Error)
			}
		})
	}
}

func TestCopiedLogSurvivesItsAgentAndItsExecutor(t *testing.T) {
	withExecutor(t, func(r *handlerRig) {
		ref := r.call(model.Task{})
		r.executor.Print("half done")
		r.pass(2 * maxLogPoll)
		r.executor.Behave(xxljobtest.Behavior{Down: true})
		r.restartAgent()
		r.listen(true, false)
		r.callBack(ref, 200, "done")
		r.restartAgent() // the first agent has finished the copy, but not reported it
		r.listen(false, false)
		r.pass(2 * time.Second)
		r.wantOutput(ref, "half done\n[rota could not fetch the rest of the log: cannot connect: connection refused]\ndone\n")
	})
}

func TestEarlierCopyStaysTruncated(t *testing.T) {
	withExecutor(t, func(r *handlerRig) {
		ref := r.call(model.Task{OutputLimit: proc.MinOutputLimit})
		r.executor.Print(strings.Repeat("x", proc.MinOutputLimit*3/2))
		r.pass(2 * maxLogPoll)
		r.executor.Behave(xxljobtest.Behavior{Down: true})
		r.restartAgent()
		r.callBack(ref, 200, "")
		if !r.want(ref, model.ShardSucceeded, model.AttemptSucceeded, 1).Truncated {
			t.Error("the output counts as complete")
		}
	})
}

func TestHandlerThatEndedBeforeItsEvictionSucceeds(t *testing.T) {
	withExecutor(t, func(r *handlerRig) {
		ref := r.call(model.Task{})
		r.executor.SetBusy(model.HandlerJobID(r.shard(ref.RunID)), false)
		r.apply(model.OpEvictShards, fsm.EvictShards{At: r.clock.Now(), Items: []model.AttemptRef{ref}})
		r.pass(2 * time.Second)
		r.callBack(ref, 200, "")
		r.want(ref, model.ShardSucceeded, model.AttemptSucceeded, 1)
	})
}

func TestRivalWithAnotherJobIDDoesNotPreventAKill(t *testing.T) {
	withExecutor(t, func(r *handlerRig) {
		ref := r.call(model.Task{})
		rival := r.arm(handlerJob(model.Task{}), elsewhere, 1)
		r.apply(model.OpReportAttempts, fsm.ReportAttempts{At: r.clock.Now(), Node: elsewhere, Incarnation: 1, Reports: []fsm.AttemptReport{
			{AttemptRef: rival, Kind: fsm.ReportStarted, StartedAt: r.clock.Now(), Executor: standInAddress, Generation: 1},
		}})
		r.cancel(ref)
		r.pass(time.Minute)
		r.wantKills(1)
	})
}

func TestCallStartsBeforeItsResponse(t *testing.T) {
	withExecutor(t, func(r *handlerRig) {
		r.executor.Behave(xxljobtest.Behavior{LosesResponse: true})
		ref := r.fire(handlerJob(model.Task{}))
		sent := r.clock.Now().Add(model.Duration(time.Second))
		r.pass(15 * time.Second)
		if late := r.want(ref, model.ShardRunning, "", 1).StartedAt.Sub(sent); late > time.Second {
			t.Errorf("the start is recorded %s after the call", late)
		}
		r.callBack(ref, 200, "")
	})
}

func TestUnconfirmedKillOfAnEvictedHandlerCounts(t *testing.T) {
	withExecutor(t, func(r *handlerRig) {
		r.executor.Behave(xxljobtest.Behavior{LosesKillResponse: true})
		ref := r.call(model.Task{})
		r.apply(model.OpEvictShards, fsm.EvictShards{At: r.clock.Now(), Items: []model.AttemptRef{ref}})
		r.pass(5 * time.Second)
		r.callBack(ref, 200, "killed")
		r.want(ref, model.ShardFailed, model.AttemptKilled, 1)
	})
}
