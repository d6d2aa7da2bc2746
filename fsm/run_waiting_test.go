package fsm

import (
	"errors"
	"fmt"
	"slices"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

// waitingUpdates returns the command of a leader that finds no reason to refuse an update.
func waitingUpdates(v *View, at model.Time) UpdateWaitingRuns {
	cmd := UpdateWaitingRuns{At: at}
	for _, r := range slices.AppendSeq(slices.Collect(v.AllActiveRuns()), v.AllDelayedRuns()) {
		if v.AwaitsUpdate(r) {
			cmd.Updates = append(cmd.Updates, RunUpdate{
				ID: r.ID, Seen: r.ModifyIndex, Version: v.Job(r.JobKey()).Version, Params: r.GivenParams(), Masked: r.Masked, Selection: r.Selection, Side: r.Side,
			})
		}
	}
	return cmd
}

func (l *lab) updateWaiting() { l.must(model.OpUpdateWaitingRuns, waitingUpdates(l.view(), l.now)) }

func queued(s model.JobSpec) model.JobSpec {
	s.RunOverlap = model.OverlapQueue
	return s
}

// armedBehindAnother returns a lab with the armed run r, whose job has since renamed its only task.
func armedBehindAnother(t *testing.T) *lab {
	l := newLab(t)
	l.node("n1", 1)
	l.put(queued(spec("a", 0)))
	l.took(l.start("a", "first"))
	l.took(l.start("a", "r"))
	l.armAll("n1")
	l.took(l.report(l.gate(l.view().Run("first")), ReportStarted, ""))
	l.put(queued(spec("a", 0, task("fixed"))))
	l.updateWaiting()
	l.updateWaiting()
	if run := l.view().Run("r"); run.Version != 1 || l.gate(run).State != model.ShardRetracting {
		t.Fatalf("before its node has responded, the run has version %d, and its gate is %s", run.Version, l.gate(run).State)
	}
	return l
}

func TestAnArmedRunIsUpdatedOnlyAfterNever(t *testing.T) {
	l := armedBehindAnother(t)
	l.took(l.report(l.gate(l.view().Run("r")), ReportNever, ""))
	cmd := waitingUpdates(l.view(), l.now)
	l.took(l.one(model.OpUpdateWaitingRuns, cmd))
	if err := l.one(model.OpUpdateWaitingRuns, cmd); !errors.Is(err, model.ErrStale) {
		t.Errorf("a repeat: %v", err)
	}
	run := l.view().Run("r")
	if run.Version != 2 || run.Gate != "fixed" || !slices.Equal(run.Condition, []string{"first"}) || l.view().Run("first").Version != 1 {
		t.Fatalf("the run is %+v", run)
	}
	l.took(l.arm(l.gate(run), "n1"))
}

func TestARunThatMayHaveStartedKeepsItsVersion(t *testing.T) {
	l := armedBehindAnother(t)
	l.took(l.displace(l.gate(l.view().Run("r")), DisplaceLose))
	l.updateWaiting()
	if run := l.view().Run("r"); run.Version != 1 || l.view().AwaitsUpdate(run) {
		t.Errorf("the run has version %d, or still awaits an update", run.Version)
	}
}

func TestARetryKeepsItsVersion(t *testing.T) {
	l := newLab(t)
	l.node("n1", 1)
	l.put(spec("a", 0))
	l.succeed("a", "r", true)
	l.took(l.retry("r", 1))
	l.put(spec("a", 0, task("fixed")))
	l.updateWaiting()
	if run := l.view().Run("r"); run.Version != 1 || l.view().AwaitsUpdate(run) {
		t.Errorf("the retry has version %d, or still awaits an update", run.Version)
	}
}

func TestWaitingRunsQueueIfTheNewVersionDoes(t *testing.T) {
	l := newLab(t)
	l.put(spec("a", 0))
	l.took(l.start("a", "one"))
	l.took(l.start("a", "two"))
	l.put(queued(spec("a", 0)))
	l.updateWaiting()
	if one, two := l.view().Run("one"), l.view().Run("two"); len(one.Condition) > 0 || two.Opened || !slices.Equal(two.Condition, []string{"one"}) {
		t.Errorf("the conditions are %v and %v", one.Condition, two.Condition)
	}
}

// followedTimes pauses a follower, lets its upstream job succeed for the given seconds, resumes the follower, and returns the
// seconds in the order of its runs.
func followedTimes(t *testing.T, seconds []int) (ran []int) {
	l := newLab(t)
	l.node("n1", 1)
	l.put(spec("up", 0))
	l.put(queued(follower("f", "up")))
	l.pause("f", true)
	upstream := func(n int) {
		id := fmt.Sprint("u", n)
		l.must(model.OpStartRun, StartRun{At: l.now, ID: id, Job: key("up"), Time: model.Time(n) * second})
		work(l, id, nil)
	}
	for _, n := range seconds[:len(seconds)-1] {
		upstream(n)
	}
	l.pause("f", false)
	for v := l.view(); v.hasActiveRuns(key("f")); v = l.view() {
		free := slices.DeleteFunc(slices.Collect(v.ActiveRuns(key("f"))), func(r *model.Run) bool { return !v.ConditionMet(r) })
		if len(free) != 1 {
			t.Fatalf("%d runs can start after %v", len(free), ran)
		}
		work(l, free[0].ID, nil)
		ran = append(ran, int(free[0].RunTime()/second))
		if len(ran) == 3 {
			upstream(seconds[len(seconds)-1])
		}
	}
	return ran
}

func TestAResumedFollowerRunsItsOldestTimeFirst(t *testing.T) {
	if ran := followedTimes(t, []int{3, 1, 2, 4}); !slices.Equal(ran, []int{1, 2, 3, 4}) {
		t.Errorf("the follower ran for %v", ran)
	}
}

func TestAFollowerRunsMoreTimesThanItCanQueue(t *testing.T) {
	want := listOf(MaxQueuedRuns+5, func(i int) int { return i + 1 })
	if ran := followedTimes(t, want); !slices.Equal(ran, want) {
		t.Errorf("the follower ran for %v", ran)
	}
}
