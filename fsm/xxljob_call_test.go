package fsm

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/rota-scheduler/rota/fsm/model"
)

func executorAddress(i int) string { return fmt.Sprintf("http://10.0.%d.%d:9999", i/100, 100+i%100) }

func handlerTask(name string) model.Task {
	return model.Task{Name: name, Driver: model.DriverXXLJob, Handler: &model.Handler{App: "app", Name: "h"}}
}

func broadcastTask(name string) model.Task {
	t := handlerTask(name)
	t.Shards = &model.Shards{PerExecutor: true}
	return t
}

func executorApp(name string) model.ExecutorApp {
	return model.ExecutorApp{Namespace: model.DefaultNamespace, Name: name, TokenSecret: "token", Networks: []string{"10.0.0.0/8"}}
}

// declareApp applies an app, and registers that many executors.
func (l *lab) declareApp(name string, executors int) {
	l.t.Helper()
	l.must(model.OpApplyDeclared, model.ApplyDeclared{Apps: []model.ExecutorApp{executorApp(name)}})
	for i := range executors {
		l.took(l.one(model.OpChangeExecutors, ChangeExecutors{At: l.now, Changes: []ExecutorRegistration{{App: key(name), Address: executorAddress(i)}}}))
	}
}

// sent reports that the call of an armed shard has been sent.
func (l *lab) sent(s *model.Shard, executor string) {
	l.t.Helper()
	l.took(l.one(model.OpReportAttempts, ReportAttempts{
		At: l.now, Node: s.Current.Node, Incarnation: 1, Reports: []AttemptReport{{AttemptRef: s.Ref(), Kind: ReportStarted, StartedAt: l.now, Executor: executor}},
	}))
}

func (l *lab) callBack(app string, logID int64, code int, message string) error {
	l.t.Helper()
	return l.one(model.OpRecordCallbacks, RecordCallbacks{At: l.now, Callbacks: []Callback{{App: key(app), LogID: logID, Code: code, Message: message}}})
}

func (l *lab) handOver(s *model.Shard, to string) error {
	l.t.Helper()
	return l.one(model.OpHandOverCalls, HandOverCalls{At: l.now, From: s.Current.Node, Items: []Placement{{AttemptRef: s.Ref(), Node: to, Incarnation: 1}}})
}

// armedCall returns a lab with the run r, whose only task is armed on n1, and a function that reads its shard.
func armedCall(t *testing.T, edit func(*model.Task)) (*lab, func() *model.Shard) {
	l, main := newLab(t), handlerTask("main")
	if edit != nil {
		edit(&main)
	}
	l.node("n1", 1)
	l.node("n2", 1)
	l.declareApp("app", 1)
	job := spec("a", 0, main)
	job.Params = []model.Param{{Name: "p", Default: new("x")}}
	l.put(job)
	l.took(l.start("a", "r"))
	shard := func() *model.Shard { return l.view().Shard("r", "main", 0) }
	l.took(l.arm(shard(), "n1"))
	t.Cleanup(func() { checkInvariants(t, l.view()) })
	return l, shard
}

func TestCallbackCountsOnce(t *testing.T) {
	l, shard := armedCall(t, nil)
	l.declareApp("other", 0)
	id := shard().Current.Call.LogID
	if id < 1<<52 || id >= 1<<53 {
		t.Errorf("the logId %d is outside the range that JavaScript reads exactly and XXL-JOB does not use", id)
	}
	ignored := func(when, app string, id int64) {
		t.Helper()
		before := shard()
		if err := l.callBack(app, id, 500, "no"); !errors.Is(err, model.ErrStale) || shard() != before {
			t.Errorf("a callback %s: error %v, shard %+v", when, err, shard())
		}
	}
	ignored("of another app", "other", id)
	ignored("for an unknown attempt", "app", id+1)
	l.took(l.callBack("app", id, 200, "done")) // it overtakes the report of the start
	ignored("that is repeated", "app", id)
	l.sent(shard(), executorAddress(0))
	if call := shard().Current.Call; call.Executor != executorAddress(0) || call.Result.Message != "done" {
		t.Errorf("the call is %+v", call)
	}
	l.took(l.report(shard(), ReportEnded, model.AttemptSucceeded))
	ignored("after the end", "app", id)
	if shard().Current.Call.HasResult() {
		t.Error("the ended attempt keeps the unmasked message")
	}
}

func TestAcknowledgedResultSurvivesItsNode(t *testing.T) {
	for name, lose := range map[string]func(*lab, *model.Shard) error{
		"lost":        func(l *lab, s *model.Shard) error { return l.displace(s, DisplaceLose) },
		"killed":      func(l *lab, s *model.Shard) error { return l.report(s, ReportKilled, "") },
		"result lost": func(l *lab, s *model.Shard) error { return l.report(s, ReportLost, model.AttemptLost) },
	} {
		t.Run(name, func(t *testing.T) {
			l, shard := armedCall(t, func(task *model.Task) { task.Idempotent, task.Handler.Params = true, "${shard.index} ${params.p}" })
			l.took(l.callBack("app", shard().Current.Call.LogID, 200, "42 rows"))
			l.took(lose(l, shard()))
			if s := shard(); s.State != model.ShardSucceeded || string(s.Current.Tail) != "42 rows" || s.Current.Number != 1 {
				t.Errorf("the shard is %+v", s)
			}
		})
	}
}

func TestUnmaskedMessageIsNotKept(t *testing.T) {
	l, shard := armedCall(t, func(task *model.Task) { task.Handler.Params = "${params.p}" })
	run := *l.view().Run("r")
	run.Masked = &model.MaskedParams{Secrets: []string{"hunter2"}}
	l.putRow(tableRuns, &run)
	l.took(l.callBack("app", shard().Current.Call.LogID, 500, "hunter2"))
	l.took(l.displace(shard(), DisplaceLose))
	if s := shard(); s.State != model.ShardFailed || strings.Contains(string(model.Marshal(s)), "hunter2") {
		t.Errorf("the shard is %+v", s)
	}
}

func TestLostCall(t *testing.T) {
	for _, idempotent := range []bool{false, true} {
		l, shard := armedCall(t, func(task *model.Task) { task.Idempotent, task.Retry.Attempts = idempotent, 3 })
		id := shard().Current.Call.LogID
		l.sent(shard(), executorAddress(0))
		l.took(l.one(model.OpReportAttempts, ReportAttempts{
			At: l.now, Node: "n1", Incarnation: 1, Reports: []AttemptReport{{AttemptRef: shard().Ref(), Kind: ReportLost, Error: "it is idle"}},
		}))
		if repeated := shard().State == model.ShardPending; repeated != idempotent {
			t.Errorf("idempotent %v: the shard is %s", idempotent, shard().State)
		}
		if cause := l.view().Run("r").Failure; !idempotent && (cause.Kind != model.CauseResultLost || cause.App != "app") {
			t.Errorf("the cause is %+v", cause)
		}
		l.took(l.callBack("app", id, 200, ""))
		if run := l.view().Run("r"); run.State != model.RunSucceeded {
			t.Errorf("idempotent %v: after a late callback the run is %s", idempotent, run.State)
		}
	}
}

func TestCallbackCountsAfterAReboot(t *testing.T) {
	l, shard := armedCall(t, nil)
	id := shard().Current.Call.LogID
	l.took(l.report(shard(), ReportKilled, "")) // the machine has lost its note
	if l.took(l.callBack("app", id, 200, "")); shard() == nil || shard().State != model.ShardSucceeded {
		t.Errorf("the shard is %+v", shard())
	}
}

func TestOpenerOfACallRunsOnAServerWithoutJobs(t *testing.T) {
	l, main := newLab(t), handlerTask("main")
	l.must(model.OpRegisterNode, RegisterNode{At: l.now, Node: model.Node{ID: "n1", Name: "n1", Incarnation: 1, Capacity: 1, NoJobs: true}})
	main.When = "false"
	l.put(spec("a", 0, main))
	l.took(l.start("a", "r"))
	l.took(l.decideWait("r", "main", WaitSkip))
	l.took(l.arm(l.view().Shard("r", "main", 0), "n1"))
}

func TestCallbackOfKilledHandlerIsNoSuccess(t *testing.T) {
	for want, stop := range map[string]func(*lab){
		model.AttemptCancelled: func(l *lab) { l.must(model.OpCancelRun, CancelRun{At: l.now, ID: "r"}) },
		model.AttemptTimeout:   func(l *lab) { l.now += minute },
	} {
		l, shard := armedCall(t, func(task *model.Task) { task.Timeout = model.Duration(minute) })
		l.sent(shard(), executorAddress(0))
		stop(l)
		l.took(l.callBack("app", shard().Current.Call.LogID, 200, "killed"))
		l.took(l.displace(shard(), DisplaceLose))
		if got := shard().Current.Outcome; got != want {
			t.Errorf("the outcome is %s, want %s", got, want)
		}
	}
}

func TestJobIDChangesOnlyIfTheHandlerMayStillRun(t *testing.T) {
	for name, c := range map[string]struct {
		kind    ReportKind
		outcome string
		want    int
	}{
		"succeeded": {ReportEnded, model.AttemptSucceeded, 0},
		"failed":    {ReportEnded, model.AttemptFailed, 0},
		"cancelled": {ReportEnded, model.AttemptCancelled, 1},
		"timeout":   {ReportEnded, model.AttemptTimeout, 1},
		"evicted":   {ReportKilled, model.AttemptKilled, 1},
		"lost":      {ReportLost, model.AttemptLost, 1},
	} {
		l, shard := armedCall(t, nil)
		s := shard()
		l.sent(s, executorAddress(0))
		l.took(l.one(model.OpChangeExecutors, ChangeExecutors{At: l.now, Changes: []ExecutorRegistration{{App: key("app"), Address: executorAddress(0), Remove: true}}}))
		l.took(l.report(shard(), c.kind, c.outcome))
		if here, other := l.view().NextGeneration(s, executorAddress(0), l.now), l.view().NextGeneration(s, executorAddress(1), l.now); here != c.want || other != 0 {
			t.Errorf("%s: the generation is %d on its executor and %d on another, want %d and 0", name, here, other, c.want)
		}
	}
}

func TestGenerationsOfAnAppAreBounded(t *testing.T) {
	l, shard := armedCall(t, nil)
	s, full := shard(), &model.JobGenerations{App: key("app")}
	for key := range uint64(model.MaxJobGenerations) {
		full.Changed = append(full.Changed, model.JobGeneration{Key: key, Generation: 7})
	}
	l.putRow(tableJobGenerations, full)
	l.sent(s, executorAddress(0))
	l.took(l.report(shard(), ReportEnded, model.AttemptTimeout))
	g := l.view().jobGenerations(key("app"))
	if got := []int{g.Of(0), g.Of(1), g.Of(model.GenerationKey(s, executorAddress(0)))}; !slices.Equal(got, []int{0, 7, 1}) {
		t.Errorf("the generations of the oldest, the next and the newest shard are %v", got)
	}
}

func TestRestoreKeepsOnlyTheClustersOwnExecutors(t *testing.T) {
	l, shard := armedCall(t, nil)
	s, backup := shard(), l.backedUp()
	l.sent(s, executorAddress(0))
	l.took(l.report(shard(), ReportEnded, model.AttemptTimeout))

	other := founded(t)
	other.mustRestore(backup, model.RestoreOptions{})
	if v := other.view(); v.ExecutorApp(key("app")) == nil || v.CountExecutors(key("app")) != 0 {
		t.Errorf("another cluster has the app %v with %d executors", v.ExecutorApp(key("app")), v.CountExecutors(key("app")))
	}
	l.mustRestore(backup, model.RestoreOptions{Force: true})
	if v := l.view(); v.CountExecutors(key("app")) != 1 || v.NextGeneration(s, executorAddress(0), l.now) != 1 {
		t.Errorf("the same cluster has %d executors and the generations %+v", v.CountExecutors(key("app")), v.jobGenerations(key("app")))
	}
}

func TestEvictedCallIsRepeatedWhateverItReports(t *testing.T) {
	for _, callbackFirst := range []bool{true, false} {
		l, shard := armedCall(t, func(task *model.Task) { task.Idempotent = true })
		id := shard().Current.Call.LogID
		l.sent(shard(), executorAddress(0))
		l.took(l.one(model.OpEvictShards, EvictShards{At: l.now, Items: []model.AttemptRef{shard().Ref()}}))
		if callbackFirst {
			l.took(l.callBack("app", id, 200, "killed"))
		}
		l.took(l.displace(shard(), DisplaceLose))
		if err := l.callBack("app", id, 200, "killed"); !errors.Is(err, model.ErrStale) || shard().State != model.ShardPending || shard().LastAttempt().Call.HasResult() {
			t.Errorf("callback first %t: the error is %v, and the shard %+v", callbackFirst, err, shard())
		}
	}
}

func TestOnlySentCallsAreHandedOver(t *testing.T) {
	l, shard := armedCall(t, nil)
	if err := l.handOver(shard(), "n2"); !errors.Is(err, model.ErrStale) {
		t.Fatalf("handing over a call that n1 may still send: %v", err)
	}
	l.sent(shard(), executorAddress(0))
	before := shard()
	l.took(l.handOver(before, "n2"))
	if s := shard(); s.State != model.ShardRunning || s.Current.Node != "n2" || s.Ref() != before.Ref() || s.Current.Call != before.Current.Call {
		t.Errorf("the shard is %+v", s)
	}
	for name, err := range map[string]error{"the command": l.handOver(before, "n2"), "a report of n1": l.report(before, ReportEnded, model.AttemptFailed)} {
		if !errors.Is(err, model.ErrStale) {
			t.Errorf("%s afterwards: %v", name, err)
		}
	}
}

func TestBroadcastHasAShardForEachExecutor(t *testing.T) {
	l := newLab(t)
	l.node("n1", 1)
	l.declareApp("app", 0)
	l.put(spec("a", 0, broadcastTask("all")))
	l.took(l.start("a", "early"))
	if err := l.arm(l.view().Shard("early", "all", 0), "n1"); !errors.Is(err, model.ErrStale) {
		t.Errorf("arming a call without an executor: %v", err)
	}
	l.must(model.OpCancelRun, CancelRun{At: l.now, ID: "early"})
	l.declareApp("app", 3)
	l.took(l.start("a", "r"))
	l.armAll("n1")
	l.sent(l.view().Shard("r", "all", 0), executorAddress(0))
	l.armAll("n1")
	var got []string
	for s := range l.view().Shards("r") {
		got = append(got, fmt.Sprint(s.Index, "/", s.Count, " ", s.Executor, " ", "http://"+s.Label == s.Executor, " turn ", s.Current.Call.Turn))
	}
	want := listOf(3, func(i int) string { return fmt.Sprint(i, "/3 ", executorAddress(i), " true turn ", i) })
	if diff := cmp.Diff(want, got); diff != "" {
		t.Error(diff)
	}
	for s := range l.view().Shards("r") {
		l.took(l.report(s, ReportEnded, []string{model.AttemptSucceeded, model.AttemptSucceeded, model.AttemptFailed}[s.Index]))
	}
	l.must(model.OpRetryRun, RetryRun{At: l.now, ID: "r", Number: 1})
	if s := l.view().Shard("r", "all", 2); s.State != model.ShardPending || s.Executor != executorAddress(2) {
		t.Errorf("after a retry the shard is %s, for executor %q", s.State, s.Executor)
	}
}

func TestAppInUseIsNotDeleted(t *testing.T) {
	l, shard := armedCall(t, nil)
	l.sent(shard(), executorAddress(0))
	remove := func() error { return l.apply(model.OpDeleteExecutorApp, DeleteExecutorApp{l.now, key("app")}).Err }
	if err := remove(); !errors.Is(err, model.ErrConflict) || !strings.Contains(err.Error(), "jobs a") {
		t.Errorf("with a job: %v", err)
	}
	l.put(spec("a", 0))
	if err := remove(); !errors.Is(err, model.ErrConflict) || !strings.Contains(err.Error(), "run r") {
		t.Errorf("with a run: %v", err)
	}
	l.took(l.report(shard(), ReportEnded, model.AttemptSucceeded))
	l.put(spec("b", 0, task("first"), handlerTask("second")))
	l.took(l.start("b", "waiting"))
	l.put(spec("b", 0))
	if err := remove(); !errors.Is(err, model.ErrConflict) || !strings.Contains(err.Error(), "run waiting") {
		t.Errorf("with a run that has yet to call it: %v", err)
	}
	l.must(model.OpCancelRun, CancelRun{At: l.now, ID: "waiting"})
	if l.took(remove()); count(l.view().Executors()) != 0 {
		t.Error("its executors remain")
	}
}

// handlerCommand draws a command for apps, executors or calls.
func (a *author) handlerCommand(v *View) (model.Opcode, any) {
	calls := slices.Collect(v.Calls(key("app")))
	switch n := a.rng.IntN(24); {
	case n == 0 || v.ExecutorApp(key("app")) == nil:
		t := []model.Task{handlerTask("a"), broadcastTask("a")}[a.rng.IntN(2)]
		t.Idempotent = a.rng.IntN(2) == 0
		cmd := model.ApplyDeclared{Apps: []model.ExecutorApp{executorApp("app"), executorApp("spare")}}
		cmd.Rest.File.PutJobs = model.PutJobs{At: a.now, Jobs: []model.PutJob{{Spec: spec("calling", 0, t, task("b", "a"))}}}
		return model.OpApplyDeclared, cmd
	case n == 1:
		return model.OpDeleteExecutorApp, DeleteExecutorApp{a.now, key([]string{"app", "spare"}[a.rng.IntN(2)])}
	case n < 4:
		return model.OpChangeExecutors, ChangeExecutors{a.now, []ExecutorRegistration{{key("app"), executorAddress(a.rng.IntN(3)), a.rng.IntN(4) == 0}}}
	case n < 6:
		return a.startRun(key("calling"))
	case n < 16:
		if run := First(v.ActiveRuns(key("calling"))); run != nil {
			shards, event := slices.Collect(v.Shards(run.ID)), allEvents[a.rng.IntN(len(allEvents))]
			s := shards[a.rng.IntN(len(shards))]
			if s.State == model.ShardPending {
				event = "arm"
			}
			return a.command(v, s, event)
		}
		return a.startRun(key("calling"))
	case len(calls) == 0:
		calls = []*model.Shard{{Current: model.Attempt{Call: &model.HandlerCall{}}}}
	}
	s := calls[a.rng.IntN(len(calls))]
	switch a.rng.IntN(4) {
	case 0:
		to := v.Node(authorNodes[a.rng.IntN(3)])
		if to == nil {
			to = &model.Node{}
		}
		return model.OpHandOverCalls, HandOverCalls{a.now, s.Current.Node, []Placement{{AttemptRef: s.Ref(), Node: to.ID, Incarnation: to.Incarnation}}}
	case 1:
		report := AttemptReport{AttemptRef: s.Ref(), Kind: []ReportKind{ReportStarted, ReportLost}[a.rng.IntN(2)], Executor: executorAddress(0)}
		return model.OpReportAttempts, ReportAttempts{At: a.now, Node: s.Current.Node, Incarnation: s.Current.Incarnation, Reports: []AttemptReport{report}}
	}
	id := s.Current.Call.LogID
	if lost := First(scan[model.Shard](v, tableShards, byLostCall, nil)); lost != nil && a.rng.IntN(2) == 0 {
		id = lostCall(lost).Call.LogID
	}
	return model.OpRecordCallbacks, RecordCallbacks{a.now, []Callback{{App: key("app"), LogID: id, Code: []int{200, 500}[a.rng.IntN(2)]}}}
}

var handlerOpcodes = []model.Opcode{model.OpDeleteExecutorApp, model.OpChangeExecutors, model.OpRecordCallbacks, model.OpHandOverCalls}

// TestCallsAtRandom mixes those commands with every event of a shard. A second store, which is restored from a snapshot
// now and then, must stay equal.
func TestCallsAtRandom(t *testing.T) {
	took := map[model.Opcode]int{}
	for seed := range uint64(4) {
		a := newAuthor(newLab(t), seed)
		var resumed *lab
		for i := range 400 {
			if i%100 == 0 {
				snap, err := a.store.Snapshot()
				a.took(err)
				resumed = restored(t, snapshotBytes(t, snap))
				resumed.index = a.index
			}
			a.now += second / 10
			op, command := a.handlerCommand(a.view())
			result := a.apply(op, command)
			if errs, _ := result.Value.([]error); result.Err == nil && errors.Join(errs...) == nil {
				took[op]++
			}
			resumed.apply(op, command)
			if checkInvariants(t, a.view()); t.Failed() || i%100 == 99 && resumed.hash() != a.hash() {
				t.Fatalf("seed %d, index %d: the state is invalid, or the restored store differs: %+v", seed, a.index, command)
			}
		}
	}
	for _, op := range handlerOpcodes {
		if took[op] < 5 {
			t.Errorf("opcode %d has taken effect only %d times", op, took[op])
		}
	}
}
