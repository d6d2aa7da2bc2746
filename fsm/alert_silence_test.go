package fsm

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

const failed, succeeded = model.AttemptFailed, model.AttemptSucceeded

func jobScope(name string) model.SilenceScope {
	return model.SilenceScope{Namespace: model.DefaultNamespace, Job: name}
}

func (l *lab) silence(scope model.SilenceScope, lasts model.Time) *model.Silence {
	l.t.Helper()
	return l.must(model.OpPutSilence, PutSilence{At: l.now, ID: fmt.Sprint("s", l.index), Scope: scope, For: model.Duration(lasts)}).(*model.Silence)
}

// passWithLeader lets time pass, and then proposes what the leader would for silences and reminders.
func (l *lab) passWithLeader(d model.Time) {
	l.t.Helper()
	l.now += d
	for s := range l.view().Silences() {
		if l.view().SilenceDueAt(s) <= l.now {
			l.must(model.OpAdvanceSilence, AdvanceSilence{l.now, s.ID})
		}
	}
	for r := range l.view().Receivers() {
		if due := l.view().NextReminder(&r.Spec); due != 0 && due <= l.now {
			l.must(model.OpRepeatAlerts, RepeatAlerts{l.now, r.Spec.Key()})
		}
	}
}

func TestProblemThatOutlastsItsSilenceIsReported(t *testing.T) {
	l := alertLab(t, receiver("chat", model.ReceiverSlack), receiver("pager", model.ReceiverPagerDuty))
	for _, job := range []string{"broken", "fixed"} {
		l.put(spec(job, 0))
		l.silence(jobScope(job), 60*minute)
	}
	l.runTo("broken", failed, failed, failed)
	l.runTo("fixed", failed, succeeded)
	l.runTo("other", failed)
	l.passWithLeader(59 * minute)
	l.wantEvents("chat", "failure other")
	l.wantEvents("pager", "failure other")
	if s := l.view().SilenceOfJob(key("broken"), l.now); s.Suppressed != 6 {
		t.Errorf("the silence counts %d notifications, want 6", s.Suppressed)
	}

	l.passWithLeader(minute)
	if n := l.wantEvents("chat", "failure broken")[0]; !n.Reminder || n.Repeats != 2 {
		t.Errorf("the reminder is %+v", n)
	}
	incident := l.wantEvents("pager", "failure broken")[0].Incident
	l.runTo("broken", succeeded)
	if got := l.wantEvents("pager", "recovered broken")[0].Resolves[0].Incident; got == "" || got != incident {
		t.Errorf("the recovery resolves %q, want %q", got, incident)
	}
	if l.passWithLeader(24 * 60 * minute); count(l.view().Silences()) > 0 {
		t.Error("ended silences are kept for more than a day")
	}
}

func TestSilenceLetsEarlierIncidentsEnd(t *testing.T) {
	l := alertLab(t, receiver("pager", model.ReceiverPagerDuty))
	l.runTo("a", failed)
	l.runTo("deleted", failed)
	l.wantEvents("pager", "failure a", "failure deleted")
	l.silence(jobScope("a"), 60*minute)
	l.silence(jobScope("deleted"), 60*minute)
	l.runTo("a", failed, succeeded, failed, succeeded)
	l.must(model.OpDeleteJob, DeleteJob{l.now, key("deleted")})
	for _, n := range l.wantEvents("pager", "recovered a", "recovered deleted") {
		if !n.EndsIncident() {
			t.Errorf("the incident of %s stays open", n.Job)
		}
	}
	l.runTo("deleted", failed, succeeded) // the silence belongs to the name
	l.passWithLeader(60 * minute)
	l.wantEvents("pager")
}

func TestSilenceHoldsOnlyProblems(t *testing.T) {
	l := alertLab(t, receiver("chat", model.ReceiverSlack, model.EventFailure, model.EventSuccess), receiver("pings", model.ReceiverHealthchecks))
	l.put(spec("cleanup", 0))
	s := spec("a", 0)
	on := []string{model.EventFailure, model.EventSuccess}
	s.Notify = []model.Notify{{Kind: model.NotifyWebhook, On: on, URL: "https://hooks.example"}, {Kind: model.NotifyJob, On: on[:1], Job: "cleanup"}}
	l.put(s)
	l.silence(jobScope("a"), minute)
	l.runTo("a", failed, succeeded)
	l.wantEvents("chat", "success a")
	l.wantEvents("pings", "start a", "failure a", "start a", "success a")
	var blocks []string
	for n := range l.view().notificationsOf(key("a")) {
		blocks = append(blocks, n.Kind+" "+n.Name)
	}
	if want := []string{"job failure", "webhook success"}; !slices.Equal(blocks, want) {
		t.Errorf("notify blocks get %q, want %q", blocks, want)
	}
	if isSilenceable(model.ReceiverSlack, &model.Event{Name: model.EventApproval}) {
		t.Error("a request for approval would be held back")
	}
}

func TestSilenceWithdrawsQueuedProblems(t *testing.T) {
	l := alertLab(t, receiver("chat", model.ReceiverSlack))
	l.runTo("a", failed)
	l.runTo("b", failed)
	s := l.silence(jobScope("a"), 60*minute)
	l.wantEvents("chat", "failure b")
	l.must(model.OpExpireSilence, ExpireSilence{l.now, s.ID})
	l.passWithLeader(0)
	l.wantEvents("chat", "failure a")

	l.must(model.OpPutSilence, PutSilence{At: s.CreatedAt, ID: s.ID, Scope: s.SilenceScope, For: model.Day})
	if l.view().SilenceOfJob(key("a"), l.now) != nil {
		t.Error("a repeated command revives an expired silence")
	}
}

func TestOverlappingSilences(t *testing.T) {
	l := alertLab(t, receiver("chat", model.ReceiverSlack))
	s := spec("a", 0)
	s.Labels = map[string]string{"team": "data"}
	l.put(s)
	first := l.silence(jobScope("a"), 90*minute)
	l.runTo("a", failed)
	l.silence(model.SilenceScope{Namespace: "other", Labels: []string{"team"}}, 99*minute)
	l.silence(model.SilenceScope{Namespace: model.AllNamespaces, Labels: []string{"team=data"}}, 20*minute)
	if l.silence(jobScope("a"), 10*minute); !l.view().Silence(first.ID).Ended {
		t.Error("a silence does not replace the one with the same scope")
	}
	l.runTo("unlabelled", failed)
	l.passWithLeader(15 * minute)
	l.wantEvents("chat", "failure unlabelled")
	l.passWithLeader(5 * minute)
	l.wantEvents("chat", "failure a")
}

func TestSilenceOfNode(t *testing.T) {
	l := alertLab(t, receiver("chat", model.ReceiverSlack))
	l.silence(model.SilenceScope{Node: "n1"}, 60*minute)
	disk := []model.Condition{{Event: model.EventDiskFull, Subject: "n1"}}
	l.must(model.OpNoteConditions, NoteConditions{At: l.now, Raised: append([]model.Condition{{Event: model.EventNodeLost, Subject: "n1"}, {Event: model.EventNodeLost, Subject: "n2"}}, disk...)})
	l.must(model.OpNoteConditions, NoteConditions{At: l.now, Cleared: disk})
	l.runTo("a", failed)
	l.wantEvents("chat", "node_lost n2", "failure a")
	l.passWithLeader(60 * minute)
	l.wantEvents("chat", "node_lost n1")
}

func TestSilenceLimits(t *testing.T) {
	l := alertLab(t)
	l.put(spec("a", 0))
	for want, cmd := range map[string]PutSilence{
		"exactly one of":     {Scope: model.SilenceScope{Namespace: "default", Job: "a", Node: "n1"}, For: 1},
		"name the namespace": {Scope: model.SilenceScope{Namespace: "*", Job: "a"}, For: 1},
		"up to 30 days":      {Scope: jobScope("a"), For: 31 * model.Day},
		"cannot last 31d":    {Scope: jobScope("a"), For: 31 * model.Day},
		"cannot last":        {Scope: jobScope("a")},
		"shorten it":         {Scope: jobScope("a"), For: 1, Reason: strings.Repeat("x", 257)},
		"rota jobs":          {Scope: jobScope("typo"), For: 1},
		"rota nodes":         {Scope: model.SilenceScope{Node: "typo"}, For: 1},
	} {
		cmd.At, cmd.ID = l.now, "s"
		if err := l.apply(model.OpPutSilence, cmd).Err; err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want an error with %q", err, want)
		}
	}
	byLabel := func(namespace string, i int) model.SilenceScope {
		return model.SilenceScope{Namespace: namespace, Labels: []string{fmt.Sprint("l", i)}}
	}
	for i := range model.MaxLabelSilences {
		l.silence(byLabel("default", i), minute)
	}
	if err := l.apply(model.OpPutSilence, PutSilence{At: l.now, ID: "s", Scope: byLabel("default", 99), For: 1}).Err; !errors.Is(err, model.ErrConflict) {
		t.Errorf("one silence too many: %v", err)
	}
	l.silence(byLabel("default", 0), minute) // a replacement needs no room
	l.silence(byLabel("other", 0), minute)
}

func TestRepeatInterval(t *testing.T) {
	chat := receiver("chat", model.ReceiverSlack)
	chat.RepeatInterval = model.Duration(60 * minute)
	l := alertLab(t, chat)
	l.runTo("a", failed, failed, failed)
	first := l.wantEvents("chat", "failure a")[0]
	l.passWithLeader(59 * minute)
	l.wantEvents("chat")
	l.passWithLeader(minute)
	second := l.wantEvents("chat", "failure a")[0]
	l.passWithLeader(60 * minute)
	l.passWithLeader(60 * minute) // reminders do not pile up
	third := l.wantEvents("chat", "failure a")[0]
	if second.Repeats != 1 || third.Repeats != 0 || !third.Reminder || second.ID == third.ID || third.Since != first.Since {
		t.Errorf("the reminders are %+v and %+v", second, third)
	}

	l.silence(jobScope("a"), 90*minute)
	l.passWithLeader(60 * minute)
	l.wantEvents("chat")
	l.passWithLeader(30 * minute)
	l.wantEvents("chat", "failure a")

	l.must(model.OpSetPaused, SetPaused{At: l.now, Job: key("a"), Paused: true})
	l.passWithLeader(60 * minute)
	l.runTo("a", succeeded, failed)
	l.wantEvents("chat", "recovered a", "failure a")

	if err := (&model.Settings{Format: model.FeatureNodeFaults.Format()}).CheckReceiver(&chat); !errors.Is(err, model.ErrFormat) {
		t.Errorf("an older cluster accepts repeat_interval: %v", err)
	}
}

func TestSilenceKeepsItsDurationWhenTimeIsSet(t *testing.T) {
	for _, by := range []model.Duration{400 * model.Day, -model.Duration(10 * minute)} {
		l := alertLab(t, receiver("chat", model.ReceiverSlack))
		l.put(spec("a", 0))
		l.silence(jobScope("a"), 60*minute)
		l.runTo("a", failed)
		l.setClock(by, false)
		l.passWithLeader(59 * minute)
		l.wantEvents("chat")
		l.passWithLeader(minute)
		l.wantEvents("chat", "failure a")
	}
}

func TestSilenceSurvivesRestore(t *testing.T) {
	old := alertLab(t, receiver("chat", model.ReceiverSlack))
	old.put(spec("a", 0))
	old.silence(jobScope("a"), 60*minute)
	old.runTo("a", failed)
	l := founded(t)
	l.now = old.now + minute
	l.mustRestore(old.backedUp(), model.RestoreOptions{})
	l.passWithLeader(minute)
	l.wantEvents("chat")
	l.passWithLeader(58 * minute)
	l.wantEvents("chat", "failure a")
}

func TestReminderIsDueAfterTimeIsSetBack(t *testing.T) {
	l := alertLab(t, receiver("chat", model.ReceiverSlack))
	l.put(spec("a", 0))
	l.setClock(30*model.Day, false)
	l.silence(jobScope("a"), 60*minute)
	l.runTo("a", failed)
	l.setClock(-30*model.Day, false)
	l.passWithLeader(60 * minute)
	if n := l.wantEvents("chat", "failure a")[0]; n.NextAt > l.now {
		t.Errorf("the reminder is due in %s", n.NextAt.Sub(l.now))
	}
}

func TestRestoreFromTheFutureShiftsAlerts(t *testing.T) {
	chat := receiver("chat", model.ReceiverSlack)
	chat.RepeatInterval = model.Duration(60 * minute)
	old, l := alertLab(t, chat), founded(t)
	l.now = old.now
	old.now += 30 * 24 * 60 * minute
	old.runTo("a", failed)
	old.wantEvents("chat", "failure a")
	l.mustRestore(old.backedUp(), model.RestoreOptions{})
	if r := l.view().Receiver(chat.Key()); r.WindowFrom > l.now {
		t.Errorf("the receiver's last message was sent %s from now", r.WindowFrom.Sub(l.now))
	}
	l.passWithLeader(60 * minute)
	l.wantEvents("chat", "failure a")
}

func TestPausedJobCausesNoReminder(t *testing.T) {
	chat := receiver("chat", model.ReceiverSlack)
	chat.RepeatInterval = model.Duration(60 * minute)
	l := alertLab(t, chat)
	l.runTo("a", failed, failed)
	l.wantEvents("chat", "failure a")
	l.must(model.OpSetPaused, SetPaused{At: l.now, Job: key("a"), Paused: true})
	l.passWithLeader(60 * minute)
	l.wantEvents("chat")
}

func TestRunWarningThatOutlastsItsSilenceIsReported(t *testing.T) {
	for _, c := range []struct {
		name           string
		queued, ending bool
		want           []string
	}{
		{name: "during the silence", want: []string{"late a", "slow a"}},
		{name: "withdrawn from the queue", queued: true, want: []string{"late a", "slow a"}},
		{name: "the run has ended", ending: true},
	} {
		t.Run(c.name, func(t *testing.T) {
			l := alertLab(t, receiver("chat", model.ReceiverSlack, model.EventLate, model.EventSlow, model.EventRecovered))
			s := spec("a", 0)
			s.ExpectedDuration = model.Duration(minute)
			l.put(s)
			if !c.queued {
				l.silence(jobScope("a"), 60*minute)
			}
			l.must(model.OpStartRun, StartRun{At: l.now, ID: "r", Job: key("a")})
			run := l.view().Run("r")
			l.now += 5 * minute
			l.must(model.OpNoteLateRuns, NoteLateRuns{At: l.now, IDs: []string{"r"}})
			l.took(l.arm(l.gate(run), "n1"))
			l.took(l.report(l.gate(run), ReportStarted, ""))
			l.now += 5 * minute
			l.took(l.must(model.OpNoteSlowRuns, NoteSlowRuns{At: l.now, IDs: []string{"r"}}).([]error)[0])
			if c.queued {
				l.silence(jobScope("a"), 60*minute)
			}
			if l.wantEvents("chat"); c.ending {
				l.took(l.report(l.gate(run), ReportEnded, failed))
			}
			l.passWithLeader(60 * minute)
			l.wantEvents("chat", c.want...)
			if open := l.view().Receiver(key("chat")).Open; open > 0 {
				t.Errorf("%d alerts stay open", open)
			}
		})
	}
}

func TestWithdrawnProblemHasNoRecovery(t *testing.T) {
	l := alertLab(t, receiver("chat", model.ReceiverSlack), receiver("pager", model.ReceiverPagerDuty))
	l.runTo("known", failed)
	l.wantEvents("chat", "failure known")
	l.wantEvents("pager", "failure known")
	l.runTo("known", failed)
	l.runTo("open", failed)
	l.runTo("over", failed, succeeded)
	for _, job := range []string{"known", "open", "over"} {
		l.silence(jobScope(job), 60*minute)
		l.runTo(job, succeeded)
	}
	l.wantEvents("chat", "recovered known")
	l.wantEvents("pager", "recovered over", "recovered known", "recovered open")
}
