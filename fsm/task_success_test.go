package fsm

import (
	"errors"
	"strconv"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

func loader(name string, deps ...string) model.Task {
	t := process(name, deps...)
	t.Args = []string{"${run.task_last_success}"}
	return t
}

// loaderJob returns the job "a", which has the param "table" and keeps one run.
func loaderJob(tasks ...model.Task) model.JobSpec {
	s := spec("a", 1, tasks...)
	s.Params, s.RunOverlap, s.History.Runs = []model.Param{{Name: "table", Default: new("orders")}}, model.OverlapQueue, 1
	return s
}

func loaderLab(t *testing.T, tasks ...model.Task) *lab {
	l := labWithNodes(t)
	l.put(loaderJob(tasks...))
	t.Cleanup(func() { checkInvariants(t, l.view()) })
	return l
}

// startLoad starts a run of the job "a" a minute later, and returns its time. table may be empty.
func (l *lab) startLoad(id, table string) model.Time {
	l.t.Helper()
	l.now += minute
	cmd := StartRun{At: l.now, ID: id, Job: key("a")}
	if table != "" {
		cmd.Params = map[string]string{"table": table}
	}
	l.must(model.OpStartRun, cmd)
	return l.now
}

// load is like startLoad, and also does the work of the run. The given shard fails.
func (l *lab) load(id, table, failing string) model.Time {
	l.t.Helper()
	at := l.startLoad(id, table)
	work(l, id, map[string]bool{failing: true})
	return at
}

func (l *lab) wantTaskSuccess(id, task string, want model.Time) {
	l.t.Helper()
	if got, ok := l.view().Run(id).TaskLastSuccess[task]; !ok || got != want {
		l.t.Errorf("run.task_last_success of task %s in run %s is %q (set: %v), want %q", task, id, got, ok, want)
	}
}

// wantNextLoad checks the value that a further run gets for the task "main". That run fails.
func (l *lab) wantNextLoad(want model.Time) {
	l.t.Helper()
	id := "probe" + strconv.FormatInt(int64(l.now), 10)
	l.load(id, "", "main/0")
	l.wantTaskSuccess(id, "main", want)
}

func TestTaskSuccessesAreKeptForEachSetOfParams(t *testing.T) {
	l := loaderLab(t, loader("main"))
	orders := l.load("r1", "orders", "")
	l.wantTaskSuccess("r1", "main", 0)
	customers := l.load("r2", "customers", "")
	l.wantTaskSuccess("r2", "main", 0)
	l.wantNextLoad(orders) // the default is the same value
	l.load("r3", "orders", "")
	l.load("r4", "customers", "")
	l.wantTaskSuccess("r4", "main", customers)
}

func TestTaskSuccessesAreKeptForEachTask(t *testing.T) {
	l := loaderLab(t, loader("main"), loader("second", "main"))
	first := l.load("r1", "", "")
	partial := l.load("r2", "", "second/0")
	l.startLoad("r3", "")
	l.wantTaskSuccess("r3", "main", partial)
	l.wantTaskSuccess("r3", "second", first)
}

// skipShard ends a shard of a run with the exit code that skips it.
func (l *lab) skipShard(id, task string, index int) {
	l.t.Helper()
	l.took(l.arm(l.view().Shard(id, task, index), "n1"))
	l.exitArmed(l.view().Shard(id, task, index), model.ExitResult{Outcome: model.AttemptFailed, ExitCode: 2})
}

func (l *lab) exitArmed(s *model.Shard, result model.ExitResult) {
	l.t.Helper()
	report := AttemptReport{AttemptRef: s.Ref(), Kind: ReportEnded, StartedAt: l.now, EndedAt: l.now, ExitResult: result}
	l.took(l.one(model.OpReportAttempts, ReportAttempts{At: l.now, Node: "n1", Incarnation: 1, Reports: []AttemptReport{report}}))
}

func TestSkippedWorkIsNoTaskSuccess(t *testing.T) {
	check, main := process("check"), loader("main", "check")
	check.ExitCodes = &model.ExitCodes{Skip: []int{2}}
	main.ExitCodes, main.Shards = check.ExitCodes, &model.Shards{Count: 2}
	l := loaderLab(t, check, main)
	first := l.load("first", "", "")
	l.startLoad("task", "")
	l.skipShard("task", "check", 0)
	l.wantStates("task", "succeeded: check=skipped main=skipped")
	l.startLoad("shard", "")
	l.open("shard")
	l.skipShard("shard", "main", 0)
	work(l, "shard", nil)
	l.wantStates("shard", "succeeded: check=succeeded main=succeeded")
	l.wantNextLoad(first)
}

func TestAListOfItemsHasTheLastSuccessOfItsTask(t *testing.T) {
	main := process("main", "main.items")
	main.Shards = &model.Shards{ItemsFrom: "main.items"}
	l := loaderLab(t, loader("main.items"), main)
	var first model.Time
	for i, failing := range []string{"", "main/0"} {
		id := "r" + strconv.Itoa(i)
		if at := l.startLoad(id, ""); i == 0 {
			first = at
		}
		report := AttemptReport{AttemptRef: l.armed(id, "main.items", "n1").Ref(), Kind: ReportEnded, StartedAt: l.now, EndedAt: l.now, Items: []string{"x"}, Listed: true}
		report.Outcome = model.AttemptSucceeded
		l.took(l.one(model.OpReportAttempts, ReportAttempts{At: l.now, Node: "n1", Incarnation: 1, Reports: []AttemptReport{report}}))
		work(l, id, map[string]bool{failing: true})
	}
	l.startLoad("next", "")
	l.wantTaskSuccess("next", "main.items", first)
}

func TestAQueuedRunGetsTheTaskSuccessOfTheRunBeforeIt(t *testing.T) {
	l := loaderLab(t, loader("main"))
	first := l.startLoad("first", "")
	l.startLoad("next", "")
	if err := l.arm(l.view().Shard("next", "main", 0), "n1"); !errors.Is(err, model.ErrStale) {
		t.Errorf("arming the queued run returns %v", err)
	}
	work(l, "first", nil)
	work(l, "next", nil)
	l.wantTaskSuccess("next", "main", first)
}

func TestAFireThatWasArmedAheadGetsTheNewTaskSuccess(t *testing.T) {
	l := incrementalLab(t, model.OverlapAllow, loader("main"))
	first := l.fired("a", on("n1"))
	l.now = first.ScheduledAt + 7*second
	next := l.fired("a", on("n1"))
	l.took(l.report(l.gate(first), ReportEnded, model.AttemptSucceeded))
	if state := l.gate(next).State; state != model.ShardRetracting {
		t.Fatalf("the next fire is %s, so it would start with the old value", state)
	}
	l.took(l.report(l.gate(next), ReportNever, ""))
	l.took(l.arm(l.gate(next), "n1"))
	l.wantTaskSuccess(next.ID, "main", first.ScheduledAt)
}

func TestRetriesAndMarksCountAsTaskSuccesses(t *testing.T) {
	for name, repair := range map[string]func(l *lab) error{
		"retry": func(l *lab) error { return l.retry("failed", 1) },
		"update": func(l *lab) error {
			l.put(loaderJob(loader("main"), process("new")))
			return l.resumeWith("failed", true)
		},
		"mark done": func(l *lab) error { return l.markDone("failed", "main") },
	} {
		t.Run(name, func(t *testing.T) {
			l := loaderLab(t, loader("main"))
			first := l.load("first", "", "")
			failed := l.load("failed", "", "main/0")
			l.now += minute
			l.took(repair(l))
			work(l, "failed", nil)
			l.wantTaskSuccess("failed", "main", first)
			l.wantNextLoad(failed)
		})
	}
}

func TestAnUpdatedRunRepeatsATaskWithItsValueUnlessTheParamsChange(t *testing.T) {
	for _, value := range []string{"", "eu"} {
		l := loaderLab(t, loader("main"), process("after", "main"))
		want := l.load("first", "", "")
		l.load("failed", "", "after/0")
		job := loaderJob(loader("main"), process("after", "main"))
		job.Params = append(job.Params, model.Param{Name: "region", Default: &value})
		l.put(job)
		l.took(l.resumeWith("failed", true, "main"))
		if value != "" {
			want = 0
		}
		l.wantTaskSuccess("failed", "main", want)
	}
}

func TestARunWhoseParamsHaveChangedIsNoTaskSuccess(t *testing.T) {
	for name, c := range map[string]struct {
		failing string
		marks   []string
	}{
		"the task has succeeded before the update": {failing: "after/0"},
		"a shard has succeeded before the update":  {failing: "main/1"},
		"the update marks the task as done":        {failing: "main/1", marks: []string{"main"}},
	} {
		t.Run(name, func(t *testing.T) {
			main := loader("main")
			main.Shards = &model.Shards{Count: 2}
			l := loaderLab(t, main, process("after", "main"))
			l.load("updated", "", c.failing)
			job := loaderJob(main, process("after", "main"))
			job.Params = append(job.Params, model.Param{Name: "region", Default: new("eu")})
			retry := RetryRun{At: l.now, ID: "updated", Number: 1}
			l.must(model.OpRetryRunWithOptions, RetryRunWithOptions{RetryRun: retry, Version: l.put(job).Version, MarkDone: c.marks})
			work(l, "updated", nil)
			l.wantStates("updated", "succeeded: after=succeeded main=succeeded")
			l.wantNextLoad(0)
			if c.failing != "after/0" { // the task has not succeeded with the old params either
				l.put(loaderJob(main))
				l.wantNextLoad(0)
			}
		})
	}
}

func TestALostAttemptIsNoTaskSuccess(t *testing.T) {
	l := loaderLab(t, loader("main"))
	first := l.load("first", "", "")
	l.startLoad("lost", "")
	l.exitArmed(l.armed("lost", "main", "n1"), model.ExitResult{Outcome: model.AttemptLost})
	l.wantStates("lost", "failed: main=failed")
	l.wantNextLoad(first)
}

func TestRunsForOtherTimesGetAnEarlierTaskSuccess(t *testing.T) {
	l, job := labWithNodes(t), loaderJob(loader("main"))
	job.History.Runs = 100
	l.put(job)
	var times []model.Time
	for i, failing := range []string{"", "main/0", "", "", ""} {
		times = append(times, l.load("r"+strconv.Itoa(i), "", failing))
	}
	for i, c := range [][2]model.Time{{times[0], 0}, {times[2], times[0]}, {times[4], times[3]}, {l.now + 30*second, times[4]}} {
		id := "again" + strconv.Itoa(i)
		l.must(model.OpStartRun, StartRun{At: l.now, ID: id, Job: key("a"), Time: c[0], Again: c[1] == 0})
		work(l, id, nil)
		l.wantTaskSuccess(id, "main", c[1])
	}
	l.backfill(QueueBackfills{Trigger: model.TriggerBackfill}, times[1]+10*second)
	l.wantTaskSuccess(l.endOldest(model.AttemptSucceeded).ID, "main", times[0])
	l.wantNextLoad(times[4]) // neither a past nor a future time has moved it
}

func TestATaskThatBeginsToReadItsLastSuccessFindsItInTheHistory(t *testing.T) {
	l := loaderLab(t, process("main"))
	before := l.load("before", "", "")
	l.put(loaderJob(loader("main")))
	l.startLoad("other", "customers")
	l.wantTaskSuccess("other", "main", 0)
	l.startLoad("same", "")
	l.wantTaskSuccess("same", "main", before)
}

func TestTaskSuccessesSurvive(t *testing.T) {
	for name, event := range map[string]func(l *lab) *lab{
		"a pause": func(l *lab) *lab { l.pause("a", true); l.now += minute; l.pause("a", false); return l },
		"a snapshot": func(l *lab) *lab {
			snap, err := l.store.Snapshot()
			l.took(err)
			loaded := restored(l.t, snapshotBytes(l.t, snap))
			loaded.now, loaded.index = l.now, l.index
			return loaded
		},
		"a restore without history": func(l *lab) *lab {
			data := l.backedUp()
			l.load("undone", "", "")
			l.mustRestore(data, model.RestoreOptions{Force: true, NoHistory: true})
			return l
		},
		"a deletion": func(l *lab) *lab {
			l.must(model.OpDeleteJob, DeleteJob{At: l.now, Job: key("a")})
			l.put(loaderJob(loader("main")))
			return l
		},
		"a clock that was ahead": func(l *lab) *lab {
			l.setClock(model.Day, false)
			l.load("ahead", "", "")
			l.setClock(-model.Day, false)
			l.now += 2 * model.Time(model.Day)
			return l
		},
	} {
		t.Run(name, func(t *testing.T) {
			l := loaderLab(t, loader("main"))
			first := l.load("first", "", "")
			l.load("failed", "", "main/0") // the first run leaves the history
			event(l).wantNextLoad(first)
		})
	}
}

func TestTaskSuccessesAreForgottenWithTheirJob(t *testing.T) {
	l := loaderLab(t, loader("main"))
	l.load("first", "", "")
	l.must(model.OpDeleteJob, DeleteJob{At: l.now, Job: key("a")})
	l.must(model.OpPruneHistory, PruneHistory{At: l.now, Forget: []model.JobKey{key("a")}})
	l.put(loaderJob(loader("main")))
	l.wantNextLoad(0)
}

func TestTheOldestTaskSuccessIsDroppedAtTheLimit(t *testing.T) {
	l := loaderLab(t, loader("main"))
	l.load("oldest", "", "")
	for i := range model.MaxTaskSuccesses - 2 {
		l.putRow(tableTaskSuccesses, &taskSuccess{Namespace: key("a").Namespace, Job: "a", Task: "main", Params: []byte(strconv.Itoa(i)), For: l.now + second})
	}
	kept := l.load("fits", "customers", "")
	if at := l.view().Stats(key("a")).SuccessDroppedAt; at != 0 {
		t.Errorf("a success was dropped at %s, within the limit", at)
	}
	dropped := l.load("exceeds", "invoices", "")
	if stats := First(l.view().TroubledJobs()); stats == nil || stats.SuccessDroppedAt != dropped {
		t.Errorf("the drop is not noted: %+v", stats)
	}
	l.wantNextLoad(0)
	l.startLoad("next", "customers")
	l.wantTaskSuccess("next", "main", kept)
}

func TestTaskLastSuccessNeedsItsLogFormat(t *testing.T) {
	job := loaderJob(loader("main"))
	settings := model.Settings{Format: model.FeatureTaskLastSuccess.Format() - 1}
	if err := settings.CheckSpec(&job); err == nil || !strings.Contains(err.Error(), model.TaskLastSuccessReference) {
		t.Errorf("an older format accepts the job: %v", err)
	}
}

func TestTimesInShadowModeAreNoTaskSuccesses(t *testing.T) {
	l := labWithNodes(t)
	l.putShadow(loaderJob(loader("main")))
	cur := l.view().cursor(key("a"), 0)
	skipped := FireDecision{Job: key("a"), Version: cur.Version, Instant: cur.Next, Next: cur.Next + 10*second}
	l.took(l.one(model.OpDecideFires, DecideFires{At: l.now, Decisions: []FireDecision{skipped}}))
	l.must(model.OpReleaseJob, ReleaseJob{At: l.now, Job: key("a")})
	l.wantNextLoad(0)
}

func TestEachCallGetsTheTaskSuccessOfItsParams(t *testing.T) {
	l := loaderLab(t, loader("main"))
	l.put(spec("caller", 0, calling("orders", "a"), calling("customers", "a", "orders")))
	callAll := func(id, failing string) (children map[string]string) {
		l.now += minute
		l.took(l.start("caller", id))
		l.open(id)
		children = map[string]string{}
		for _, table := range []string{"orders", "customers"} {
			decision := l.view().decisionOn(l.view().Shard(id, table, 0), WaitCall)
			decision.Params = map[string]string{"table": table}
			l.took(l.one(model.OpDecideWaits, DecideWaits{l.now, []WaitDecision{decision}}))
			children[table] = l.view().Task(id, table).Child
			work(l, children[table], map[string]bool{"main/0": table == failing})
			l.took(l.decideWait(id, table, WaitCollect))
		}
		return children
	}
	callAll("r1", "")
	first := l.now
	callAll("r2", "customers")
	l.wantTaskSuccess(callAll("r3", "")["customers"], "main", first)
}
