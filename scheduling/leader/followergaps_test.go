package leader

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

// TestAFollowerGetsAnOutcomeForEachTimeOfAGap interrupts a follower from noon of its first day until the fourth day, when only
// the first of the two upstream jobs has succeeded.
func TestAFollowerGetsAnOutcomeForEachTimeOfAGap(t *testing.T) {
	for _, c := range []struct {
		when  string
		after []string
		want  string
	}{
		{"", []string{"shop/a"}, "01T01 02T01:missed 03T01:missed 04T01:missed 05T01"},
		{model.AfterSameDay, []string{"shop/a", "b"}, "01T03 02T03:missed 03T03:missed 04T03 05T03"},
		{model.AfterAll, []string{"shop/a", "b"}, "01T03 02T03:missed 03T03:missed 04T03 05T03"},
	} {
		for _, gap := range []string{"unshared", "deleted"} {
			t.Run(c.when+"/"+gap, func(t *testing.T) {
				bubble(t, func(w *world) {
					defer w.pipelines()()
					l := w.leader()
					defer w.lead(l.assignSuccessDates, l.closeFollowerGaps)()
					a, follower := specOf("a", model.Schedule{Cron: "0 1 * * *"}), specOf("follower")
					a.Namespace, a.SharedWith = "shop", []string{model.DefaultNamespace}
					follower.After, follower.AfterWhen = c.after, c.when
					w.put(a, specOf("b", model.Schedule{Cron: "0 3 * * *"}), follower)
					w.after(12 * time.Hour)
					if unshared := a; gap == "unshared" {
						unshared.SharedWith = nil
						w.put(unshared)
					} else {
						w.apply(model.OpDeleteJob, fsm.DeleteJob{At: w.now(), Job: follower.Key()})
					}
					w.after(2*day + 14*time.Hour)
					if n := w.store.Read().Stats(follower.Key()).Fires; n != 1 {
						t.Errorf("during the gap, the follower has %d times", n)
					}
					w.put(a, follower)
					w.after(day + 10*time.Hour)

					v, got := w.store.Read(), ""
					for f := range v.Fires(follower.Key()) {
						got += strings.TrimSuffix(fmt.Sprintf(" %s:%s", f.ScheduledAt.Time().Format("02T15"), fsm.UndoneAs(v, f, nil)), ":")
					}
					if got != " "+c.want || fsm.First(v.FollowerGaps()) != nil {
						t.Errorf("the follower has the times%s, want %s", got, c.want)
					}
				})
			})
		}
	}
}

func TestATimeThatIsMarkedAsDoneIsMissedByItsFollower(t *testing.T) {
	bubble(t, func(w *world) {
		defer w.pipelines()()
		l := w.leader()
		defer w.lead(l.closeFollowerGaps, l.decideQueuedTimes)()
		a, follower := specOf("a", model.Schedule{Cron: "0 1 1 6 *"}), specOf("follower")
		follower.After = []string{"a"}
		w.put(a, follower)
		times := []fsm.BackfillTime{{Time: w.now().Add(-2 * model.Day)}, {Time: w.now().Add(-model.Day)}}
		w.apply(model.OpQueueBackfills, fsm.QueueBackfills{
			At: w.now(), Trigger: model.TriggerBackfill, Answer: &model.Answer{Done: true}, Jobs: []fsm.BackfillJob{{Job: a.Key(), Times: times}},
		})
		w.after(time.Minute)
		v := w.store.Read()
		for _, marked := range times {
			row := v.Fire(follower.Key(), marked.Time)
			if fsm.UndoneAs(v, row, nil) != model.UndoneMissed || !strings.Contains(row.Cause.Text, "marked as done") {
				t.Errorf("the follower has the outcome %+v", row)
			}
		}
		if run := fsm.First(v.Runs(follower.Key())); run != nil {
			t.Errorf("the follower has the run %+v", run)
		}
	})
}

func TestAMarkDoesNotStartAFollowerWithAnOldSuccessOfAnotherJob(t *testing.T) {
	for _, when := range []string{model.AfterAll, model.AfterSameDay} {
		bubble(t, func(w *world) {
			defer w.pipelines()()
			l := w.leader()
			defer w.lead(l.assignSuccessDates, l.closeFollowerGaps, l.decideQueuedTimes)()
			a, b, follower := specOf("a", model.Schedule{Cron: "0 1 1 6 *"}), specOf("b", model.Schedule{Cron: "0 1 1 6 *"}), specOf("follower")
			follower.After, follower.AfterWhen = []string{"a", "b"}, when
			w.put(a, b, follower)
			at := w.now().Add(-model.Day)
			queue := func(job model.JobKey, answer model.Answer) {
				w.apply(model.OpQueueBackfills, fsm.QueueBackfills{
					At: w.now(), Trigger: model.TriggerBackfill, Answer: &answer, Jobs: []fsm.BackfillJob{{Job: job, Times: []fsm.BackfillTime{{Time: at}}}},
				})
				w.after(3 * day)
			}
			queue(b.Key(), model.Answer{})
			queue(a.Key(), model.Answer{Done: true})
			v := w.store.Read()
			if row := v.Fire(follower.Key(), at); fsm.UndoneAs(v, row, nil) != model.UndoneMissed || len(notedRuns(v.Follow(follower.Key(), "b"))) > 0 {
				t.Errorf("with %s, the follower has the outcome %+v", when, row)
			}
		})
	}
}

func TestAFollowerWaitsForItsPreviousDayAcrossDaylightSavingTime(t *testing.T) {
	bubble(t, func(w *world) {
		defer w.pipelines()()
		load, balance := specOf("load", model.Schedule{Cron: "30 2 25-27 3 *", Timezone: "Europe/Berlin"}), specOf("balance")
		balance.After, balance.Timezone = []string{"load"}, "Europe/Berlin"
		balance.Tasks[0] = model.Task{Name: "main", Driver: model.DriverWait, Other: &model.OtherJob{Job: "balance", Time: "2000-03-25T03:00:00+01:00"}, Timeout: model.Duration(day)}
		w.put(load, balance)
		w.apply(model.OpStartRun, fsm.StartRun{At: w.now(), ID: "r", Job: balance.Key(), Time: model.At(time.Date(2000, 3, 26, 1, 0, 0, 0, time.UTC))})
		w.after(time.Minute)
		if got := w.store.Read().Shard("r", "main", 0).Wait.Time.Seconds(); got != "2000-03-25T01:30:00Z" {
			t.Errorf("the run waits for %s, want 02:30 in Berlin", got)
		}
	})
}
