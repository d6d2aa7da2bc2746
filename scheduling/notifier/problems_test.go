package notifier

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

func missingSecret(name string, jobs ...string) model.Condition {
	return model.Condition{
		Event: model.EventProblem, Namespace: "default", Subject: name, Job: jobs[0], Text: "secret " + name + " does not exist",
		Problem: &model.ProblemDetails{
			Kind: model.ProblemNoSecret, Namespace: "default", Severity: model.SeverityWarning, Fix: "store it",
			Affected: &model.AffectedJobs{Count: len(jobs), Names: jobs},
		},
	}
}

func TestAProblemAlertsOnceAndRecoversOnce(t *testing.T) {
	bubble(t, func(r *rig) {
		chat, pager := r.service("chat", model.ReceiverSlack, nil), r.service("pager", model.ReceiverPagerDuty, nil)
		explicit := r.service("explicit", model.ReceiverSlack, func(s *model.ReceiverSpec) {
			s.On = append([]string{model.EventRetry}, model.ReceiverKindOf(s.Kind).Default...)
		})
		foreign := r.service("foreign", model.ReceiverSlack, func(s *model.ReceiverSpec) { s.Namespace = "team" })
		r.job("a")
		r.job("b")
		stop := r.lead()
		r.hold(25*time.Second, missingSecret("pw", "a"))
		r.wantTexts(chat)
		r.hold(10*time.Second, missingSecret("pw", "a"))
		stop()
		defer r.lead()()
		r.finish("a", model.AttemptSucceeded) // neither its success nor its deletion ends the problem of job b
		r.apply(model.OpDeleteJob, fsm.DeleteJob{At: r.now(), Job: model.JobKey{Namespace: "default", Name: "a"}})
		index := r.store.Index()
		r.hold(10*time.Minute, missingSecret("pw", "b"))
		r.wantTexts(chat, "a needs attention: secret pw does not exist")
		if len(pager.Open()) != 1 || r.store.Index() != index {
			t.Errorf("incidents %q and %d new log entries, want one incident and no entry", pager.Open(), r.store.Index()-index)
		}
		r.hold(10 * time.Minute)
		r.wantTexts(chat, "Next: store it", "this no longer applies: secret pw does not exist")
		r.wantTexts(explicit)
		r.wantTexts(foreign)
		if len(pager.Open()) != 0 {
			t.Errorf("open incidents: %q", pager.Open())
		}
	})
}

func TestTheSilenceOfOneJobDoesNotHideOtherJobs(t *testing.T) {
	bubble(t, func(r *rig) {
		chat := r.service("chat", model.ReceiverSlack, nil)
		r.job("a")
		r.job("b")
		defer r.lead()()
		r.silence(model.SilenceScope{Namespace: "default", Job: "a"}, 10*time.Minute)
		both := []model.Condition{missingSecret("own", "a"), missingSecret("shared", "a", "b")}
		r.hold(time.Minute, missingSecret("shared", "a"))
		r.wantTexts(chat)
		r.hold(8*time.Minute, both...)
		r.wantTexts(chat, "a group of 2 jobs needs attention")
		r.hold(2*time.Minute, both...)
		r.wantTexts(chat, "secret shared", "secret own")
	})
}

func TestManyProblemsShareOneAlert(t *testing.T) {
	bubble(t, func(r *rig) {
		chat := r.service("chat", model.ReceiverSlack, func(s *model.ReceiverSpec) { s.GroupFor = model.Duration(time.Second) })
		var all []model.Condition
		for i := range 1001 {
			all = append(all, missingSecret(fmt.Sprint("s", i), fmt.Sprint("j", i)))
		}
		stop := r.lead()
		r.hold(10*time.Second, all[:2]...)
		r.hold(40*time.Second, all[:900]...)
		stop()
		defer r.lead()()
		r.hold(40*time.Second, all[:1000]...)
		r.hold(time.Minute, all[999])
		r.wantTexts(chat, "a group of 900 jobs")
		r.hold(time.Minute, all[999:]...) // the old group must not hide a new problem
		r.hold(time.Minute, all[1000])
		r.wantTexts(chat, "900 jobs", "secret s1000", "a group of 900 jobs no longer has")
		if left := slices.Collect(r.store.Read().Problems()); len(left) != 1 {
			t.Errorf("%d problems are recorded, want 1", len(left))
		}
	})
}

func TestAGroupOfBlockedRunsAcceptsMembersOnlyForAWhile(t *testing.T) {
	bubble(t, func(r *rig) {
		chat := r.service("chat", model.ReceiverSlack, nil)
		var all []model.Condition
		for i := range 8 {
			job, details := fmt.Sprint("j", i), &model.ProblemDetails{Kind: model.ProblemRunBlocked, Namespace: "default"}
			all = append(all, model.Condition{Event: model.EventProblem, Namespace: "default", Subject: job, Job: job, Problem: details})
		}
		defer r.lead()()
		r.hold(9*time.Minute, all[:6]...)
		r.hold(11*time.Minute, all[:7]...)
		r.hold(time.Minute, all...)
		r.wantTexts(chat, "a group of 6 jobs", "j7 needs attention")
	})
}

func TestTheEndOfAProblemIsNotTheRecoveryOfAJob(t *testing.T) {
	bubble(t, func(r *rig) {
		cond := missingSecret("pw", "a")
		ended := &model.Notification{Event: fsm.ConditionEvent("default", &cond, r.now(), model.Resolved{Event: cond.Event})}
		for kind, job := range map[string]string{model.ReceiverWebhook: "", model.ReceiverCommand: "", model.ReceiverAlertmanager: "a"} {
			if got := r.notifier().shown(&model.ReceiverSpec{Kind: kind}, []*model.Notification{ended})[0].Job; got != job {
				t.Errorf("%s gets the job %q, want %q", kind, got, job)
			}
		}
	})
}

func TestAGroupStaysOpenWhileItsNodeIsLost(t *testing.T) {
	bubble(t, func(r *rig) {
		chat := r.service("chat", model.ReceiverSlack, nil)
		var all []model.Condition
		for i := range maxSeparate + 1 {
			all = append(all, missingSecret(fmt.Sprint("s", i), fmt.Sprint("j", i)))
			all[i].Problem.Node = "n1"
		}
		defer r.lead()()
		r.hold(3*time.Minute, all...)
		r.hold(3*time.Minute, model.Condition{Event: model.EventNodeLost, Subject: "n1"})
		r.hold(3*time.Minute, all...)
		r.wantTexts(chat, "6 jobs needs attention", "rota: node n1 is lost", "rota: node n1 recovered")
	})
}
