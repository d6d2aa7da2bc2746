package notifier

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/notifier/send/sendtest"
)

func (r *rig) silence(scope model.SilenceScope, lasts time.Duration) {
	r.t.Helper()
	r.apply(model.OpPutSilence, fsm.PutSilence{At: r.now(), ID: scope.String(), Scope: scope, For: model.Duration(lasts)})
}

func TestSilenceEndsUnderAnotherLeader(t *testing.T) {
	bubble(t, func(r *rig) {
		chat, manager := r.service("chat", model.ReceiverSlack, nil), r.service("manager", model.ReceiverAlertmanager, nil)
		stop := r.lead()
		r.job("before")
		r.job("during")
		r.end("before")
		r.after(time.Second)
		for _, job := range []string{"before", "during"} {
			r.silence(model.SilenceScope{Namespace: model.DefaultNamespace, Job: job}, time.Hour)
			r.end(job)
		}
		r.after(30 * time.Minute)
		stop()
		defer r.lead()()
		if open := manager.Open(); len(open) != 1 || !strings.Contains(open[0], "before") {
			t.Errorf("during the silence Alertmanager has %q, want only the earlier alert", open)
		}
		r.finish("before", model.AttemptSucceeded)
		r.after(29 * time.Minute)
		r.wantTexts(chat, "before failed", "before recovered")
		r.after(time.Minute + 15*time.Second)
		r.wantTexts(chat, "before failed", "before recovered", "during failed on n1 (still unresolved)")
		if open := manager.Open(); len(open) != 1 || !strings.Contains(open[0], "during") {
			t.Errorf("after the silence Alertmanager has %q, want only the later alert", open)
		}
	})
}

func TestRemindersOfLostNode(t *testing.T) {
	bubble(t, func(r *rig) {
		chat := r.service("chat", model.ReceiverSlack, func(spec *model.ReceiverSpec) { spec.RepeatInterval = model.Duration(time.Hour) })
		r.conditions = []model.Condition{{Event: model.EventNodeLost, Subject: "n1"}}
		r.silence(model.SilenceScope{Node: "n1"}, time.Hour)
		defer r.lead()()
		r.after(59 * time.Minute)
		r.wantTexts(chat)
		r.after(2*time.Hour + 2*time.Minute)
		r.wantTexts(chat, "node n1 is lost", "node n1 is lost (still unresolved)", "Problem since")
	})
}

// refusingService is a service that rejects every message with a word.
func (r *rig) refusingService(kind, word string) *service {
	s := r.service("ops", kind, nil)
	s.Service = sendtest.New(kind, sendtest.Options{Forbidden: word})
	return s
}

func TestRefusedOutputIsLeftOut(t *testing.T) {
	bubble(t, func(r *rig) {
		s := r.refusingService(model.ReceiverDingTalk, "full")
		defer r.lead()()
		r.job("a")
		r.end("a")
		r.after(5 * time.Second)
		if r.wantTexts(s, "exit code 7"); len(s.Refused()) != 1 || r.status(s).Failures > 0 {
			t.Errorf("refused %q; status %+v", s.Refused(), r.status(s))
		}
	})
}

func TestRefusedMessageBlocksNoOthers(t *testing.T) {
	for _, kind := range []string{model.ReceiverSlack, model.ReceiverDingTalk, model.ReceiverFeishu, model.ReceiverWeCom, model.ReceiverPagerDuty, model.ReceiverAlertmanager, model.ReceiverWebhook} {
		bubble(t, func(r *rig) {
			s := r.refusingService(kind, "poison")
			jobs := []string{"first", "poison", "third", "fourth", "fifth"}
			for _, job := range jobs {
				r.job(job)
				r.end(job)
			}
			defer r.lead()()
			r.after(time.Second)
			r.job("later")
			r.end("later")
			r.after(2 * time.Minute)
			texts := strings.Join(s.Texts(), "\n")
			for _, job := range append(jobs, "later") {
				if strings.Contains(texts, job) == (job == "poison") {
					t.Errorf("%s: wrong outcome for %s:\n%s", kind, job, texts)
				}
			}
			if stats := r.stats(); stats.Failed != 1 || stats.Pending > 0 {
				t.Errorf("%s: %+v", kind, stats)
			}
		})
	}
}

func TestTriesAreBoundedIfEverythingIsRefused(t *testing.T) {
	jobs := 200
	if testing.Short() {
		jobs = 40
	}
	bubble(t, func(r *rig) {
		s := r.refusingService(model.ReceiverDingTalk, "rota")
		for i := range jobs {
			r.job(fmt.Sprint("j", i))
			r.end(fmt.Sprint("j", i))
		}
		defer r.lead()()
		r.after(time.Hour)
		if tries := len(s.Refused()); tries > 2*jobs+1 || r.stats().Failed != uint64(jobs) {
			t.Errorf("%d tries; %+v", tries, r.stats())
		}
	})
}

func TestWithdrawnAlertIsNotRepeatedToAlertmanager(t *testing.T) {
	bubble(t, func(r *rig) {
		manager := r.service("manager", model.ReceiverAlertmanager, nil)
		defer r.lead()()
		r.job("first")
		r.end("first")
		r.after(time.Second)
		r.job("quiet")
		r.end("quiet")
		r.silence(model.SilenceScope{Namespace: model.DefaultNamespace, Job: "quiet"}, time.Hour)
		if r.after(2 * time.Minute); len(manager.Open()) != 1 {
			t.Errorf("during the silence Alertmanager has %q", manager.Open())
		}
		if r.after(time.Hour); len(manager.Open()) != 2 {
			t.Errorf("after the silence Alertmanager has %q", manager.Open())
		}
	})
}

func TestWorkersAreGroupedWhenTheirSilencesEnd(t *testing.T) {
	withWorkers(t, 8, 1, func(r *rig) {
		lost := ofWorkers(model.EventNodeLost, 0, 8)
		for _, cond := range lost[1:] {
			r.silence(model.SilenceScope{Node: cond.Subject}, 10*time.Minute)
		}
		r.hold(time.Minute, lost...)
		r.wantAlerts(model.EventNodeLost, "w0000")
		r.hold(15*time.Minute, lost...)
		r.wantAlerts(model.EventNodeLost, "w0000 workers/r0")
	})
}

func TestReceiverThatDropsMessagesIsReported(t *testing.T) {
	bubble(t, func(r *rig) {
		r.refusingService(model.ReceiverWebhook, "poison")
		chat := r.service("chat", model.ReceiverSlack, func(s *model.ReceiverSpec) {
			s.On = []string{model.EventReceiverFailing, model.EventRecovered}
		})
		defer r.lead()()
		r.job("poison")
		r.end("poison")
		r.after(time.Hour)
		r.wantTexts(chat, "receiver ops is failing")
		r.job("fine")
		r.end("fine")
		r.after(2 * time.Minute)
		r.wantTexts(chat, "receiver ops is failing", "no longer fails")
	})
}

func TestOnlyTheRefusedNotificationIsDropped(t *testing.T) {
	bubble(t, func(r *rig) {
		r.refusingService(model.ReceiverAlertmanager, "poison")
		r.job("poison")
		r.end("poison")
		for i := range 64 {
			r.job(fmt.Sprint("j", i))
			r.end(fmt.Sprint("j", i))
		}
		defer r.lead()()
		if r.after(5 * time.Minute); r.stats().Failed != 1 || r.stats().Delivered != 64 {
			t.Errorf("%+v", r.stats())
		}
	})
}
