package fsm

import (
	"errors"
	"slices"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

// PlanQueuedTime is the leader's planner. planner_test.go sets it.
var PlanQueuedTime func(*View, model.Time, *model.Backfill) *DecideQueuedTime

// queueDecision returns the command that the leader would propose for a job's queue now, or nil.
func queueDecision(v *View, job model.JobKey, now model.Time) *DecideQueuedTime {
	if b := TimeToPlan(v, job); b != nil {
		if cmd := PlanQueuedTime(v, now, b); !cmd.MustWait(v) {
			return cmd
		}
	}
	return nil
}

// leadQueues decides about the heads of all queues, as the leader does.
func (l *lab) leadQueues() {
	l.t.Helper()
	for _, job := range slices.Collect(l.view().JobsWithQueuedBackfills()) {
		for cmd := queueDecision(l.view(), job, l.now); cmd != nil; cmd = queueDecision(l.view(), job, l.now) {
			l.must(model.OpDecideQueuedTime, cmd)
		}
	}
}

// queueHeal queues a time without deciding about it.
func (l *lab) queueHeal(job string, answer *model.Answer, times ...model.Time) int {
	l.t.Helper()
	l.now += second
	request := BackfillJob{Job: key(job), Times: listOf(len(times), func(i int) BackfillTime { return BackfillTime{Time: times[i], Row: times[i]} })}
	cmd := QueueBackfills{At: l.now, Trigger: model.TriggerHeal, Again: true, Undone: true, Jobs: []BackfillJob{request}, Answer: answer}
	return l.must(model.OpQueueBackfills, cmd).([]int)[0]
}

func TestAnOutdatedPlanForAQueuedTimeIsRefused(t *testing.T) {
	for name, change := range map[string]func(*lab, *model.Run){
		"a new version": func(l *lab, _ *model.Run) {
			s := doneSpec(billing()...)
			s.Timeout = model.Day
			l.put(s)
		},
		"another run":     func(l *lab, _ *model.Run) { l.night(nil) },
		"an active run":   func(l *lab, _ *model.Run) { l.fired("a", nil) },
		"a pause":         func(l *lab, _ *model.Run) { l.pause("a", true) },
		"an empty queue":  func(l *lab, _ *model.Run) { l.must(model.OpCancelBackfills, CancelBackfills{At: l.now, Job: key("a")}) },
		"a retry by hand": func(l *lab, failed *model.Run) { l.took(l.retry(failed.ID, 1)) },
	} {
		t.Run(name, func(t *testing.T) {
			l := doneLab(t, billing()...)
			failed := l.night(map[string]int{"mail": 1})
			l.queueHeal("a", &model.Answer{}, failed.ScheduledAt)
			cmd := queueDecision(l.view(), key("a"), l.now)
			l.unled = true
			change(l, failed)
			if err := l.apply(model.OpDecideQueuedTime, cmd).Err; !errors.Is(err, model.ErrStale) {
				t.Errorf("the command returns %v", err)
			}
		})
	}
}

func TestAPlanForAQueuedTimeIsSafeToRepeat(t *testing.T) {
	l := doneLab(t, billing()...)
	failed := l.night(map[string]int{"mail": 1})
	l.queueHeal("a", &model.Answer{Keep: true}, failed.ScheduledAt)
	cmd := queueDecision(l.view(), key("a"), l.now)
	l.must(model.OpDecideQueuedTime, cmd)
	l.play(failed.ID, map[string]int{"mail": 1})
	l.queueHeal("a", &model.Answer{Keep: true}, failed.ScheduledAt)
	if err := l.apply(model.OpDecideQueuedTime, cmd).Err; !errors.Is(err, model.ErrStale) {
		t.Errorf("the old command returns %v", err)
	}
}

func TestARetryIsRefusedIfAnotherRunHasOvertakenItsPlan(t *testing.T) {
	l := doneLab(t, billing()...)
	failed := l.night(map[string]int{"mail": 1})
	cmd := RetryRun{At: l.now, ID: failed.ID, Number: 1, Basis: BasisOf(l.view(), key("a"), "")}
	l.night(nil)
	l.wantRefusal(l.apply(model.OpRetryRun, cmd).Err, "repeat the request")
}

func TestATimeThatWasQueuedInTheOlderFormatIsResumed(t *testing.T) {
	l := olderDoneLab(t, billing()...)
	times := l.failedNights(2, "mail")
	l.pause("a", true)
	l.healUndone("a", times...)
	l.must(model.OpRaiseFormat, RaiseFormat{Format: model.Format})
	l.pause("a", false)
	var ran []string
	l.drainJob("a", func(_ *model.Run, shards string) { ran = append(ran, shards) })
	if !slices.Equal(ran, []string{"mail", "mail"}) {
		t.Errorf("the heal runs %q", ran)
	}
}

// olderDoneLab has the job a in the log format before FeaturePlannedRedo.
func olderDoneLab(t *testing.T, tasks ...model.Task) *lab {
	l := emptyLab(t)
	l.must(model.OpRaiseFormat, RaiseFormat{Format: model.FeaturePlannedRedo.Format() - 1})
	l.node("n1", 1)
	l.put(doneSpec(tasks...))
	t.Cleanup(func() { checkInvariants(t, l.view()) })
	return l
}
