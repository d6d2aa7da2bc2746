package fsm

import (
	"errors"
	"slices"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

func TestAReceiverForAllNamespaces(t *testing.T) {
	all, own := receiver("ops", model.ReceiverPagerDuty), receiver("ops", model.ReceiverWebhook)
	all.AllNamespaces, own.Namespace = true, "billing"
	l := alertLab(t, all, own, receiver("local", model.ReceiverWebhook))
	finish := func(namespace, outcome string) {
		t.Helper()
		id := namespace + "-" + outcome
		l.must(model.OpStartRun, StartRun{At: l.now, ID: id, Job: model.JobKey{Namespace: namespace, Name: "load"}})
		l.took(l.arm(l.gate(l.view().Run(id)), "n1"))
		l.took(l.report(l.gate(l.view().Run(id)), ReportEnded, outcome))
	}
	for _, namespace := range []string{"billing", "web"} {
		s := spec("load", 0)
		s.Namespace = namespace
		if namespace == "billing" { // this names the team's own receiver
			s.Receivers = []model.Subscription{{Name: "ops", Mute: []string{model.MuteAll}}}
		}
		l.put(s)
		finish(namespace, model.AttemptFailed)
	}
	problem := model.Condition{
		Event: model.EventProblem, Subject: "db", Namespace: "web", Job: "load", Problem: &model.ProblemDetails{Kind: model.ProblemNoSecret, Namespace: "web"},
	}
	for range 2 {
		l.must(model.OpNoteConditions, NoteConditions{At: l.now, Raised: []model.Condition{problem}})
	}
	finish("web", model.AttemptSucceeded)
	l.must(model.OpNoteConditions, NoteConditions{At: l.now, Cleared: []model.Condition{problem}})

	var got []string
	sent := slices.Collect(l.view().NotificationsFor(all.Key()))
	for _, n := range sent {
		got = append(got, n.Name+" "+n.JobKey().String())
	}
	want := []string{"failure billing/load", "failure web/load", "problem web/load", "recovered web/load", "recovered web/load"}
	if !slices.Equal(got, want) || sent[0].Incident == sent[1].Incident || l.view().Receiver(all.Key()).Open != 1 {
		t.Fatalf("got %q, want %q, with an incident for each job and one open alert", got, want)
	}
	l.wantEvents("local")
	for _, scope := range []model.Scope{{"web"}, {model.DefaultNamespace}} {
		if n := First(l.view().Within(scope).Notifications(0)); n != nil {
			t.Errorf("%v shows %+v", scope, n)
		}
	}
	l.must(model.OpDeleteReceiver, DeleteReceiver{At: l.now, Receiver: all.Key()})
	finish("billing", model.AttemptSucceeded)

	own.AllNamespaces = true
	if err := l.apply(model.OpApplyReceivers, model.ApplyReceivers{Receivers: []model.ReceiverSpec{own}}).Err; !errors.Is(err, model.ErrInvalid) {
		t.Errorf("outside the default namespace: %v", err)
	}
}
