package fsm

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"github.com/rota-scheduler/rota/fsm/model"
)

// quota sets the limits of the default namespace.
func (l *lab) quota(limits model.QuotaLimits) {
	l.t.Helper()
	for complete := false; !complete; {
		complete = l.must(model.OpPutQuota, PutQuota{l.now, model.DefaultNamespace, limits}).(bool)
	}
}

func (l *lab) wantRefused(what string, err, want error, text string) {
	l.t.Helper()
	if !errors.Is(err, want) || !strings.Contains(err.Error(), text) {
		l.t.Errorf("%s: got %v, want %v with %q", what, err, want, text)
	}
}

func withOverlap(name string, schedules int, policy string) model.JobSpec {
	s := spec(name, schedules)
	for i := range s.Schedules {
		s.Schedules[i].Overlap = policy
	}
	return s
}

func TestWeightQuotaIsNeverExceeded(t *testing.T) {
	rapid.Check(t, func(rt *rapid.T) {
		l := newLab(t)
		l.node("n1", 1)
		l.quota(model.QuotaLimits{MaxWeight: new(3)})
		for i := range 3 {
			s := spec(fmt.Sprint("j", i), 0)
			s.Tasks[0].Shards, s.Tasks[0].Weight = &model.Shards{Count: 4}, 1+i%2
			l.put(s)
			l.took(l.start(s.Name, fmt.Sprint("r", i)))
		}
		for range 40 {
			used := l.view().HeldWeight(model.DefaultNamespace)
			s := l.view().Shard(fmt.Sprint("r", rapid.IntRange(0, 2).Draw(rt, "run")), "main", rapid.IntRange(0, 3).Draw(rt, "shard"))
			switch rapid.IntRange(0, 7).Draw(rt, "event") {
			case 0:
				_ = l.report(s, ReportStarted, "")
			case 1:
				_ = l.report(s, ReportEnded, model.AttemptSucceeded)
			case 2:
				_ = l.displace(s, DisplaceLose)
			case 3:
				_ = l.report(s, ReportNever, "")
			default:
				if err := l.arm(s, "n1"); s.State == model.ShardPending && (err == nil) != (used+s.Weight <= 3) {
					rt.Fatalf("%d of 3 in use, arming %d more: %v", used, s.Weight, err)
				}
			}
			held := 0
			for s := range l.view().Held() {
				held += s.Weight
			}
			if counted := l.view().HeldWeight(model.DefaultNamespace); counted != held || held > 3 {
				rt.Fatalf("held %d, counted %d, limit 3", held, counted)
			}
		}
	})
}

// A run that waited on its node for the run before it would hold the weight that this run needs for its second task.
func TestWeightQuotaTakesBackBlockedGates(t *testing.T) {
	l := newLab(t)
	l.node("n1", 1)
	s := withOverlap("a", 1, model.OverlapQueue)
	s.Tasks = []model.Task{task("first"), task("second", "first")}
	l.put(s)
	earlier, later := l.fired("a", on("n1")), l.fired("a", on("n1"))
	l.took(l.report(l.gate(earlier), ReportStarted, ""))
	l.quota(model.QuotaLimits{MaxWeight: new(1)})
	l.took(l.report(l.gate(later), ReportNever, ""))
	l.took(l.report(l.gate(earlier), ReportEnded, model.AttemptSucceeded))
	if err := l.arm(l.gate(later), "n1"); !errors.Is(err, model.ErrStale) {
		t.Fatalf("arming the later run: %v", err)
	}
	if state := l.view().Shard(later.ID, "first", 0).State; state != model.ShardPending {
		t.Errorf("the later run is %s", state)
	}
	l.took(l.arm(l.view().Shard(earlier.ID, "second", 0), "n1"))
}

func TestJobQuota(t *testing.T) {
	l := newLab(t)
	l.put(spec("a", 0))
	l.put(spec("b", 0))
	l.quota(model.QuotaLimits{MaxJobs: new(1)})
	changed := spec("a", 0)
	changed.Description = "changes are allowed above the limit"
	l.put(changed)
	put := func(names ...string) error {
		cmd := model.PutJobs{At: l.now}
		for _, name := range names {
			cmd.Jobs = append(cmd.Jobs, model.PutJob{Spec: spec(name, 0)})
		}
		return l.apply(model.OpPutJobs, cmd).Err
	}
	l.quota(model.QuotaLimits{MaxJobs: new(3)})
	l.wantRefused("two more jobs", put("c", "d"), model.ErrQuota, "would have 4 jobs, but max_jobs is 3")
	l.took(put("c"))
	l.must(model.OpDeleteJob, DeleteJob{l.now, key("b")})
	l.took(put("d"))
	elsewhere := spec("e", 0)
	elsewhere.Namespace = "other"
	l.put(elsewhere)
}

func TestWaitingQuota(t *testing.T) {
	l := newLab(t)
	l.node("n1", 1)
	l.put(withOverlap("stuck", 1, model.OverlapAllow))
	l.put(withOverlap("healthy", 1, model.OverlapAllow))
	l.quota(model.QuotaLimits{MaxWaiting: new(2)})
	for range 3 { // runs that are committed ahead of their time do not wait
		l.fired("healthy", nil)
	}
	l.took(l.start("stuck", "r1"))
	l.took(l.start("stuck", "r2"))
	l.took(l.start("stuck", "r2")) // a repeated request is not a new run
	l.wantRefused("a third run", l.start("healthy", "r3"), model.ErrQuota, "has 2 waiting runs, and max_waiting is 2")

	next := l.view().cursor(key("stuck"), 0).Next
	if run, err := l.decide("stuck", nil); run != nil || err != nil {
		t.Fatalf("the job that waits got run %v, %v", run, err)
	}
	if f := l.view().Fire(key("stuck"), next); f.Outcome != model.OutcomeSkipped || !f.Cause.Is(model.CauseQuota) {
		t.Errorf("its fire is %s: %v", f.Outcome, f.Cause)
	}
	if l.fired("healthy", nil) == nil {
		t.Error("the schedule of a job without waiting runs was skipped")
	}
	l.must(model.OpCancelRun, CancelRun{l.now, "r1"})
	l.took(l.start("healthy", "r3"))
	l.wantRefused("a retry", l.apply(model.OpRetryRun, RetryRun{At: l.now, ID: "r1", Number: 1}).Err, model.ErrQuota, "max_waiting")
}

// The manual states this bound: runs that were created ahead of their time are kept, and no others are added.
func TestWaitingQuotaKeepsRunsThatWereCreatedAhead(t *testing.T) {
	l := newLab(t)
	l.put(withOverlap("a", 1, model.OverlapQueue))
	l.quota(model.QuotaLimits{MaxWaiting: new(1)})
	first := l.fired("a", nil)
	l.fired("a", nil)
	l.must(model.OpNoteWaits, NoteWaits{Waits: []Wait{{first.ID, model.Cause{Kind: model.CauseQuota, Text: "full"}}}})
	if run, err := l.decide("a", nil); run != nil || err != nil || count(l.view().ActiveRuns(key("a"))) != 2 {
		t.Errorf("want the two earlier runs and no new run, got %v, %v", run, err)
	}
}

func TestPriorityQuota(t *testing.T) {
	l := newLab(t)
	urgent := spec("urgent", 0)
	urgent.Priority = new(100)
	l.put(urgent)
	l.quota(model.QuotaLimits{MaxPriority: new(20)})
	l.took(l.start("urgent", "r1"))
	if got, want := l.view().Shard("r1", "main", 0).Line, model.PlaceInLine(l.now, 20); got != want {
		t.Errorf("its place in the queue is %s, want %s", got, want)
	}
}

func TestQuotaRefusals(t *testing.T) {
	l := newLab(t)
	for text, cmd := range map[string]PutQuota{
		"at least one of":    {Namespace: "a"},
		"max_weight is 0":    {Namespace: "a", Limits: model.QuotaLimits{MaxWeight: new(0)}},
		"max_priority is 10": {Namespace: "a", Limits: model.QuotaLimits{MaxPriority: new(101)}},
		"namespace a b":      {Namespace: "a b", Limits: model.QuotaLimits{MaxJobs: new(1)}},
	} {
		l.wantRefused(text, l.apply(model.OpPutQuota, cmd).Err, model.ErrInvalid, text)
	}
	l.wantRefused("deleting", l.apply(model.OpDeleteQuota, DeleteQuota{"a"}).Err, model.ErrNotFound, "quota of namespace a")
}

// A restore brings the quotas of the backup, and nothing counts as running after it.
func TestQuotaAfterRestore(t *testing.T) {
	l := newLab(t)
	l.node("n1", 1)
	l.put(spec("a", 0))
	l.quota(model.QuotaLimits{MaxWeight: new(1), MaxJobs: new(1)})
	l.took(l.start("a", "r1"))
	l.armed("r1", "main", "n1")
	other := newLab(t)
	other.mustRestore(l.backedUp(), model.RestoreOptions{})
	if v := other.view(); !v.Quota(model.DefaultNamespace).LimitsWeight() || v.QuotaUsage(model.DefaultNamespace) != (model.QuotaUsage{Jobs: 1}) {
		t.Errorf("quota %+v, usage %+v", v.Quota(model.DefaultNamespace), v.QuotaUsage(model.DefaultNamespace))
	}
}

func TestWaitingQuotaRefusesRetriesOfShards(t *testing.T) {
	l := newLab(t)
	l.node("n1", 1)
	l.put(spec("a", 0))
	l.put(spec("b", 0))
	l.took(l.start("a", "failed"))
	l.took(l.report(l.armed("failed", "main", "n1"), ReportEnded, model.AttemptFailed))
	l.took(l.start("b", "waiting"))
	l.quota(model.QuotaLimits{MaxWaiting: new(1)})
	l.wantRefused("a retry", l.apply(model.OpRetryShards, RetryShards{At: l.now, ID: "failed", Task: "main", Seen: l.index}).Err, model.ErrQuota, "max_waiting")
}

func TestACallIsNotHeldUpByTheRunsBehindItsCaller(t *testing.T) {
	job := spec("j", 0, calling("call", "child"))
	job.RunOverlap, job.Tasks[0].Retry.Attempts = model.OverlapQueue, 2
	l := pipelineLab(t, job, spec("child", 0, process("t")))
	l.open("r")
	l.took(l.start("j", "queued"))
	l.took(l.start("child", "waiting"))
	l.quota(model.QuotaLimits{MaxWaiting: new(1)})
	l.exit(l.call(), "t", "n1", 1)
	l.took(l.decideWait("r", "call", WaitCollect))
	l.expire("r", "call")
	l.exit(l.call(), "t", "n1", 0) // this call resumes the run
	l.took(l.decideWait("r", "call", WaitCollect))
	l.wantStates("r", "succeeded: call=succeeded")
	l.wantRefused("a run by hand", l.start("child", "more"), model.ErrQuota, "max_waiting")
}
