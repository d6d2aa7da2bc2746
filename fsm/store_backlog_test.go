package fsm

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/hashicorp/raft"

	"github.com/rota-scheduler/rota/fsm/model"
)

// smallBudget makes a few dozen rows take several entries.
const smallBudget = 10

// restart continues from a snapshot, as a new leader on another node does.
func (l *lab) restart() {
	l.t.Helper()
	snap, err := l.store.Snapshot()
	l.took(err)
	budget := l.store.state.Load().draft.budget
	l.store = restored(l.t, snapshotBytes(l.t, snap)).store
	l.setBudget(budget)
}

// startPostponing applies a command with the small budget, which must leave work in the backlog.
func (l *lab) startPostponing(op model.Opcode, command any) {
	l.t.Helper()
	l.setBudget(smallBudget)
	if l.must(op, command); First(l.view().Backlog()) == nil {
		l.t.Fatal("the command has postponed nothing")
	}
}

// interruption is a command that comes between the entries of postponed work. It may be refused.
type interruption struct {
	name  string
	apply func(l *lab)
}

// interruptions act on job "a" and its run "r0".
var interruptions = []interruption{
	{"nothing", func(*lab) {}},
	{"new leader", (*lab).restart},
	{"pause", func(l *lab) { l.apply(model.OpSetPaused, SetPaused{At: l.now, Job: key("a"), Paused: true}) }},
	{"retry", func(l *lab) { l.apply(model.OpRetryRun, RetryRun{At: l.now, ID: "r0", Number: 1}) }},
	{"update", func(l *lab) {
		if job := l.view().currentSpec(key("a")); job != nil {
			changed := *job
			changed.Description = "changed"
			l.apply(model.OpPutJobs, model.PutJobs{At: l.now, Jobs: []model.PutJob{{Spec: changed}}})
			l.apply(model.OpUpdateRun, UpdateRun{At: l.now, ID: "r0", Version: l.view().Job(key("a")).Version})
		}
	}},
	{"backfill", func(l *lab) {
		times := []BackfillJob{{Job: key("a"), Times: []BackfillTime{{Time: 500}}}}
		l.apply(model.OpQueueBackfills, QueueBackfills{At: l.now, Trigger: model.TriggerBackfill, Jobs: times})
	}},
	{"delete", func(l *lab) { l.apply(model.OpDeleteJob, DeleteJob{At: l.now, Job: key("a")}) }},
	{"clock forward", func(l *lab) { l.setClock(model.Day, false) }},
	{"clock back", func(l *lab) { l.setClock(-model.Duration(100*second), false) }},
	{"restore", func(l *lab) { l.moveToNewCluster(model.RestoreOptions{}) }},
}

// moveToNewCluster restores a backup of the lab into an empty cluster, and continues there.
func (l *lab) moveToNewCluster(opt model.RestoreOptions) {
	next := newLab(l.t)
	next.node("n1", 1)
	next.must(model.OpStageBackup, StageBackup{ID: "r", Data: l.backedUp()})
	next.must(model.OpRestoreBackup, RestoreBackup{At: l.now, ID: "r", Pieces: 1, RestoreOptions: opt})
	l.store, l.index = next.store, next.index
	l.setBudget(smallBudget)
}

const postponedRows = 30

func manyRuns(l *lab) {
	l.put(overlapping())
	for i := range postponedRows {
		l.took(l.start("a", fmt.Sprint("r", i)))
	}
}

func wideJob() model.JobSpec {
	return overlapping(listOf(postponedRows, func(i int) model.Task { return sharded(fmt.Sprint("t", i), model.Shards{Count: 3}) })...)
}

func manyFollowersOf(l *lab, upstream string) {
	for i := range postponedRows {
		follower := spec(numberedName("f", i), 0)
		follower.After, follower.RunOverlap = []string{upstream}, model.OverlapAllow
		l.put(follower)
	}
}

// postponedWork is a command that leaves work in the backlog. done describes what must hold in the end.
type postponedWork struct {
	name  string
	begin func(l *lab)
	done  func(v *View, interrupted string) bool
}

func jobIsGone(v *View, _ string) bool {
	return v.Job(key("a")) == nil && First(v.AllRuns("")) == nil
}

func postponedWorks() []postponedWork {
	return []postponedWork{
		{"delete", func(l *lab) {
			manyRuns(l)
			l.startPostponing(model.OpDeleteJob, DeleteJob{At: l.now, Job: key("a")})
		}, jobIsGone},
		{"start", func(l *lab) {
			l.put(wideJob())
			l.startPostponing(model.OpStartRun, StartRun{At: l.now, ID: "r0", Job: key("a")})
		}, func(v *View, interrupted string) bool {
			return interrupted == "restore" || count(v.Shards("r0")) == 3*postponedRows
		}},
		{"cancel", func(l *lab) {
			l.put(wideJob())
			l.took(l.start("a", "r0"))
			l.startPostponing(model.OpCancelRun, CancelRun{At: l.now, ID: "r0"})
		}, func(v *View, _ string) bool { return v.Run("r0").State == model.RunCancelled }},
		{"success", func(l *lab) {
			l.put(overlapping())
			manyFollowersOf(l, "a")
			l.took(l.start("a", "r0"))
			l.armAll("n1")
			l.startPostponing(model.OpReportAttempts, l.reportsOf("n1", 1, model.AttemptSucceeded))
		}, func(v *View, interrupted string) bool {
			started := 0
			for r := range v.AllRuns("") {
				if r.UpstreamRunID == "r0" {
					started++
				}
			}
			return (started == postponedRows) != (interrupted == "restore") // they may have run since the backup
		}},
		{"history", func(l *lab) {
			manyRuns(l)
			l.armAll("n1")
			l.must(model.OpReportAttempts, l.reportsOf("n1", postponedRows-1, model.AttemptSucceeded))
			job := overlapping()
			job.History.Runs = 2
			l.put(job)
			l.startPostponing(model.OpReportAttempts, l.reportsOf("n1", 1, model.AttemptSucceeded))
		}, func(v *View, _ string) bool { return count(v.endedRuns(key("a"))) == 2 }},
		{"cancel backfills", func(l *lab) {
			l.put(overlapping())
			l.pause("a", true)
			l.must(model.OpQueueBackfills, (&scaledLab{lab: l}).backfillTimes(0, postponedRows))
			l.startPostponing(model.OpCancelBackfills, CancelBackfills{At: l.now, Job: key("a")})
			l.pause("a", false)
		}, func(v *View, _ string) bool {
			return First(v.QueuedBackfills(key("a"))) == nil && First(v.AllRuns("")) == nil
		}},
		{"drain", func(l *lab) {
			manyRuns(l)
			l.armAll("n1")
			l.startPostponing(model.OpDrainNode, DrainNode{At: l.now, ID: "n1", Status: model.NodeDraining})
		}, func(v *View, _ string) bool {
			return !slices.ContainsFunc(slices.Collect(v.Held()), func(s *model.Shard) bool { return s.State == model.ShardArmed })
		}},
	}
}

// TestPostponedWorkSurvivesOtherCommands interrupts each kind of postponed work with each other operation.
func TestPostponedWorkSurvivesOtherCommands(t *testing.T) {
	for _, work := range postponedWorks() {
		for _, between := range interruptions {
			t.Run(work.name+"/"+between.name, func(t *testing.T) {
				l := newLab(t)
				l.node("n1", 1)
				work.begin(l)
				between.apply(l)
				l.finishBacklog()
				v := l.view()
				checkInvariants(t, v)
				if deleted := between.name == "delete" && work.name != "success" && work.name != "drain"; deleted && !jobIsGone(v, "") {
					t.Error("the job was not deleted")
				} else if !deleted && !work.done(v, between.name) {
					t.Error("the work was not finished")
				}
			})
		}
	}
}

func TestNothingOfADeletedJobIsArmed(t *testing.T) {
	l := labWithNodes(t)
	manyRuns(l)
	l.startPostponing(model.OpDeleteJob, DeleteJob{At: l.now, Job: key("a")})
	if err := l.arm(First(l.view().Pending()), "n1"); !errors.Is(err, model.ErrStale) {
		t.Errorf("arming a run that the deletion has not reached: %v", err)
	}
}

// TestFollowersGetSuccessesInOrder: a second success waits for the first, a follower that is paused meanwhile keeps its
// successes, and a follower that is created meanwhile gets none.
func TestFollowersGetSuccessesInOrder(t *testing.T) {
	l := labWithNodes(t)
	upstream := overlapping()
	upstream.History.Runs = 1 // the first run is gone before its success has reached all followers
	l.put(upstream)
	manyFollowersOf(l, "a")
	l.took(l.start("a", "r0"))
	l.took(l.start("a", "r1"))
	l.armAll("n1")
	l.startPostponing(model.OpReportAttempts, l.reportsOf("n1", 1, model.AttemptSucceeded))
	l.must(model.OpReportAttempts, l.reportsOf("n1", 1, model.AttemptSucceeded))
	last, paused, late := numberedName("f", postponedRows-1), numberedName("f", postponedRows-2), spec("late", 0)
	late.After = []string{"a"}
	l.put(late)
	l.pause(paused, true)
	l.finishBacklog()
	l.pause(paused, false)
	for job, want := range map[string][]string{last: {"r0", "r1"}, paused: {"r0", "r1"}, "late": nil} {
		var got []string
		for r := range l.view().Runs(key(job)) {
			if got = append(got, r.UpstreamRunID); r.UpstreamAt != start {
				t.Errorf("job %s follows run %s for %s, want %s", job, r.UpstreamRunID, r.UpstreamAt, start)
			}
		}
		if diff := cmp.Diff(want, got); diff != "" {
			t.Errorf("job %s follows (-want +got):\n%s", job, diff)
		}
	}
}

func TestQueuedSuccessesAreBounded(t *testing.T) {
	l := labWithNodes(t)
	l.put(overlapping())
	manyFollowersOf(l, "a")
	l.putReceivers(receiver("hook", model.ReceiverWebhook, model.EventMissed))
	for i := range maxQueuedSuccesses + 5 {
		l.took(l.start("a", numberedName("r", i)))
	}
	l.armAll("n1")
	l.setBudget(smallBudget)
	for l.view().HoldsAny("n1") {
		l.must(model.OpReportAttempts, l.reportsOf("n1", 1, model.AttemptSucceeded))
	}
	var runs []string
	for item := range l.view().Backlog() {
		if item.Success != nil {
			runs = append(runs, item.Success.RunID)
		}
	}
	if n := len(runs); n != maxQueuedSuccesses || runs[0] != numberedName("r", 0) || runs[n-1] != numberedName("r", maxQueuedSuccesses+4) {
		t.Errorf("%d successes are queued, from %s to %s", n, runs[0], runs[n-1])
	}
	l.wantEvents("hook", "missed a", "missed a", "missed a", "missed a", "missed a")
}

// TestTimeoutReachesUnreleasedTasks: a run times out while a task runs and the release of other tasks is postponed.
func TestTimeoutReachesUnreleasedTasks(t *testing.T) {
	l := labWithNodes(t)
	job := wideJob()
	job.Timeout = model.Duration(second)
	l.put(job)
	l.startPostponing(model.OpStartRun, StartRun{At: l.now, ID: "r0", Job: key("a")})
	l.must(model.OpContinueBacklog, ContinueBacklog{At: l.now})
	(&scaledLab{lab: l}).startAll()
	l.now += 2 * second
	l.took(l.one(model.OpTimeoutRuns, TimeoutRuns{At: l.now, IDs: []string{"r0"}}))
	l.finishBacklog()
	(&scaledLab{lab: l}).endAll(model.AttemptCancelled)
	if checkInvariants(t, l.view()); l.view().Run("r0").State != model.RunFailed {
		t.Errorf("the run is %s", l.view().Run("r0").State)
	}
}

// TestRowsOfARemovedRunAreInert: until the backlog has removed the shards of an old run, they take no report, and the
// run's ID is not given to a new run.
func TestRowsOfARemovedRunAreInert(t *testing.T) {
	l := labWithNodes(t)
	job := wideJob()
	for i := range job.Tasks {
		job.Tasks[i].OnNodeLoss = model.OnLossFail
	}
	l.put(job)
	l.took(l.start("a", "r0"))
	(&scaledLab{lab: l}).startAll()
	late := l.reportsOf("n1", 3*postponedRows, model.AttemptSucceeded)
	l.must(model.OpDisplaceShards, DisplaceShards{At: l.now, Kind: DisplaceLose, Items: (&scaledLab{lab: l}).heldAttempts()})
	l.put(withAgeLimit(*l.view().LatestVersion(key("a")).Spec()))
	l.startPostponing(model.OpPruneHistory, PruneHistory{At: l.now.Add(30 * model.Day), Jobs: []model.JobKey{key("a")}})
	for _, err := range l.must(model.OpReportAttempts, late).([]error) {
		if !errors.Is(err, model.ErrStale) {
			t.Fatalf("a late result of the removed run: %v", err)
		}
	}
	if err := l.start("a", "r0"); !errors.Is(err, model.ErrConflict) {
		t.Errorf("a new run with the ID of the removed run: %v", err)
	}
	l.finishBacklog()
	checkInvariants(t, l.view())
	l.took(l.start("a", "r0"))
}

func TestActiveRunsAreLimited(t *testing.T) {
	l := emptyLab(t)
	l.must(model.OpRaiseFormat, RaiseFormat{Format: model.FeatureActiveRunLimit.Format() - 1})
	l.put(overlapping())
	st := l.store.state.Load()
	c := st.change(l.index)
	for i := range MaxActiveRuns { // without tasks, which would only make the test slow
		c.putRun(&model.Run{ID: numberedName("r", i), Namespace: model.DefaultNamespace, Job: "a", Version: 1, State: model.RunPending, Trigger: model.TriggerManual, Opened: true})
	}
	st.commit(l.index)
	l.took(l.start("a", "old")) // older formats have no limit
	l.must(model.OpRaiseFormat, RaiseFormat{Format: model.Format})

	before := l.work().Reads
	if err := l.start("a", "new"); !errors.Is(err, model.ErrConflict) || !strings.Contains(err.Error(), "50001 runs") || l.work().Reads-before > 20 {
		t.Errorf("a run beyond the limit: %v, after %d reads", err, l.work().Reads-before)
	}
	l.took(l.start("a", "old")) // repeating an accepted request still succeeds
	for _, id := range []string{"old", numberedName("r", 0)} {
		l.must(model.OpCancelRun, CancelRun{At: l.now, ID: id})
	}
	l.took(l.start("a", "new"))
}

// TestOlderFormatsPostponeNothing: older programs would not know the backlog, or would apply the refused commands.
func TestOlderFormatsPostponeNothing(t *testing.T) {
	l := emptyLab(t)
	l.must(model.OpRaiseFormat, RaiseFormat{Format: model.FeatureBacklog.Format() - 1})
	l.setBudget(smallBudget)
	l.put(overlapping())
	var batch Batch
	for i := range postponedRows {
		batch.Commands = append(batch.Commands, l.encode(model.OpStartRun, StartRun{At: l.now, ID: fmt.Sprint("r", i), Job: key("a")}))
	}
	for _, result := range l.entry(Encode(model.OpBatch, batch)).(BatchResult) {
		l.took(result.Err)
	}
	if l.must(model.OpDeleteJob, DeleteJob{At: l.now, Job: key("a")}); !jobIsGone(l.view(), "") {
		t.Error("the deletion has left rows behind")
	}
}

// TestRandomLogsWithBacklog applies random logs with a budget so small that most commands postpone work, and with other
// commands between the entries that continue it. Whenever the backlog is empty, all invariants hold. A replica that
// restarts from snapshots stays equal.
func TestRandomLogsWithBacklog(t *testing.T) {
	seeds, steps := 2, 1000
	if testing.Short() || slow {
		seeds, steps = 1, 400
	}
	for seed := range seeds {
		a, replica := newAuthor(newLab(t), uint64(seed)), newAuthor(newLab(t), 0).lab
		a.setBudget(3 + seed%4)
		replica.setBudget(3 + seed%4)
		apply := func(op model.Opcode, command any) {
			data := a.encode(op, command)
			a.entry(data)
			replica.store.Apply(&raft.Log{Index: a.index, Type: raft.LogCommand, Data: data})
		}
		for i := range steps {
			apply(a.step())
			if i%100 == 0 {
				replica.restart()
			}
			for n := a.rng.IntN(2) + 1000*(i%8/7); n > 0 && First(a.view().Backlog()) != nil; n-- {
				apply(model.OpContinueBacklog, ContinueBacklog{At: a.now})
			}
			if i%8 == 7 {
				checkInvariants(t, a.view())
			}
			if t.Failed() || len(a.faults) > 0 {
				t.Fatalf("seed %d, step %d: %v", seed, i, a.faults)
			}
		}
		if a.hash() != replica.hash() {
			t.Errorf("seed %d: the replica differs", seed)
		}
	}
}
