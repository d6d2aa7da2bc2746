package fsm

import (
	"errors"
	"fmt"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/rota-scheduler/rota/fsm/model"
)

func TestManyEventsOfAJobAreMerged(t *testing.T) {
	l := alertLab(t, receiver("chat", model.ReceiverSlack), receiver("hook", model.ReceiverWebhook))
	for range 100 {
		l.runTo("flaps", model.AttemptFailed, model.AttemptSucceeded)
	}
	events, waiting := map[string]int{}, l.waitingFor("chat")
	for _, n := range waiting {
		events[n.Name] += 1 + n.Repeats
	}
	if len(waiting) > mergeAfter || events[model.EventFailure] != 100 || events[model.EventRecovered] != 100 || waiting[len(waiting)-1].Name != model.EventRecovered {
		t.Errorf("%d rows stand for %v", len(waiting), events)
	}
	if n := len(l.waitingFor("hook")); n != 200 {
		t.Errorf("a receiver that does not group has %d of 200", n)
	}
}

func TestFullQueueOfAReceiver(t *testing.T) {
	l := alertLab(t, receiver("pager", model.ReceiverPagerDuty))
	hooked := spec("hooked", 0)
	hooked.Notify = []model.Notify{{Kind: model.NotifyWebhook, On: []string{model.EventFailure}, URL: "http://127.0.0.1/"}}
	l.put(hooked)
	l.runTo("hooked", model.AttemptFailed)
	l.wantEvents("pager", "failure hooked")
	l.runTo("hooked", model.AttemptSucceeded)
	flood := NoteConditions{At: l.now}
	for i := range MaxReceiverNotifications + 5 {
		flood.Raised = append(flood.Raised, model.Condition{Event: model.EventNodeLost, Subject: fmt.Sprint("n", i)})
	}
	for some := range slices.Chunk(flood.Raised, 100) {
		l.must(model.OpNoteConditions, NoteConditions{At: l.now, Raised: some})
	}
	r, first := l.view().Receiver(key("pager")), l.waitingFor("pager")[0]
	if r.Pending != MaxReceiverNotifications || r.Omitted != 6 || first.Name != model.EventRecovered {
		t.Errorf("%d wait, %d are omitted, the first is %s: want the end of the incident kept", r.Pending, r.Omitted, first.Name)
	}
	if n := First(l.view().DueNotifications()); n == nil || n.FailedInRow != 0 {
		t.Errorf("the notify block has %+v, want its notification as it always was", n)
	}
}

//rota:suite long
func TestFullQueuesSilenceNoOtherReceiver(t *testing.T) {
	rs := []model.ReceiverSpec{receiver("pager", model.ReceiverPagerDuty, model.EventFailure)}
	for i := range 10 {
		r := receiver(fmt.Sprint("dead", i), model.ReceiverWebhook, model.EventFailure)
		r.Namespace = "other"
		rs = append(rs, r)
	}
	l := alertLab(t, rs...)
	s := spec("noisy", 0)
	s.Namespace = "other"
	l.put(s)
	for i := range MaxReceiverNotifications {
		id := fmt.Sprint("r", i)
		l.must(model.OpStartRun, StartRun{At: l.now, ID: id, Job: s.Key()})
		run := l.view().Run(id)
		l.took(l.arm(l.gate(run), "n1"))
		l.took(l.report(l.gate(run), ReportEnded, model.AttemptFailed))
	}
	l.runTo("payroll", model.AttemptFailed)
	if len(l.waitingFor("pager")) != 1 {
		t.Errorf("the pager gets nothing: %+v", l.view().Receiver(key("pager")).ReceiverStatus)
	}
}

func TestFailedMessages(t *testing.T) {
	ops := receiver("ops", model.ReceiverSlack)
	l := alertLab(t, ops)
	l.runTo("a", model.AttemptFailed)
	failed := Message{Receiver: key("ops"), Seqs: []uint64{l.waitingFor("ops")[0].Seq}, Try: 1, Error: "refused", Pause: model.Duration(minute), Rest: model.Duration(second)}
	if errs := l.must(model.OpRecordMessages, RecordMessages{l.now, []Message{failed, failed}}).([]error); errs[0] != nil || !errors.Is(errs[1], model.ErrStale) {
		t.Errorf("a try that is recorded twice: %v", errs)
	}
	if r, n := l.view().Receiver(key("ops")), l.waitingFor("ops")[0]; r.Failures != 1 || r.RestsUntil != l.now+second || n.NextAt != l.now+minute {
		t.Errorf("after a failure: %+v, next at %s", r.ReceiverStatus, n.NextAt)
	}
	ops.URL = "https://right.example/token"
	want := []model.ReceiverResult{{Namespace: model.DefaultNamespace, Name: "ops", Kind: ops.Kind, Changed: true, Attributes: []string{"url"}}}
	if diff := cmp.Diff(want, l.putReceivers(ops)); diff != "" || l.putReceivers(ops)[0].Changed {
		t.Errorf("correcting it, twice:\n%s", diff)
	}
	if r, n := l.view().Receiver(key("ops")), l.waitingFor("ops")[0]; r.Failures != 0 || r.RestsUntil != 0 || n.NextAt != l.now || n.To != "https://right.example" {
		t.Errorf("after the correction: %+v, next at %s to %s", r.ReceiverStatus, n.NextAt, n.To)
	}
	l.now = l.now.Add(model.GiveUpAfter)
	l.runTo("b", model.AttemptFailed)
	failed.Try, failed.Seqs = 2, append(failed.Seqs, l.waitingFor("ops")[1].Seq)
	l.took(l.one(model.OpRecordMessages, RecordMessages{l.now, []Message{failed}}))
	if left := l.waitingFor("ops"); len(left) != 1 || left[0].Job != "b" || l.view().NotifyStats().Failed != 1 {
		t.Errorf("after a day %d wait, want the new one alone", len(left))
	}
}
