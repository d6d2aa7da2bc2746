package fsm

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

const minute = 60 * second

// receiver makes one of the default namespace that gets the default events of its kind, or those given.
func receiver(name, kind string, on ...string) model.ReceiverSpec {
	r := model.ReceiverSpec{Name: name, Kind: kind, URL: "https://hooks.example/token", On: on}
	r.Complete(model.DefaultNamespace)
	return r
}

// alertLab has a node, and the receivers.
func alertLab(t *testing.T, receivers ...model.ReceiverSpec) *lab {
	l := newLab(t)
	l.node("n1", 1)
	l.putReceivers(receivers...)
	t.Cleanup(func() { checkInvariants(t, l.view()) })
	return l
}

func (l *lab) putReceivers(receivers ...model.ReceiverSpec) []model.ReceiverResult {
	l.t.Helper()
	return l.must(model.OpApplyReceivers, model.ApplyReceivers{Receivers: receivers, File: model.ApplyFile{PutJobs: model.PutJobs{At: l.now}}}).(model.ApplyResult).Receivers
}

// runTo runs a job, which is applied if it is new, once for each outcome.
func (l *lab) runTo(job string, outcomes ...string) {
	l.t.Helper()
	if l.view().Job(key(job)) == nil {
		l.put(spec(job, 0))
	}
	for _, outcome := range outcomes {
		id := fmt.Sprint("run", l.index)
		l.must(model.OpStartRun, StartRun{At: l.now, ID: id, Job: key(job)})
		run := l.view().Run(id)
		l.took(l.arm(l.gate(run), "n1"))
		l.took(l.report(l.gate(run), ReportEnded, outcome))
	}
}

func (l *lab) waitingFor(receiver string) []*model.Notification {
	return slices.Collect(l.view().NotificationsFor(key(receiver)))
}

// wantEvents delivers what waits for a receiver, which has to be these "event job".
func (l *lab) wantEvents(receiver string, want ...string) []*model.Notification {
	l.t.Helper()
	waiting := l.waitingFor(receiver)
	var got []string
	m := Message{Receiver: key(receiver), Try: 1}
	for _, n := range waiting {
		got, m.Seqs = append(got, strings.TrimSpace(n.Name+" "+n.Job+n.Subject)), append(m.Seqs, n.Seq)
	}
	if !slices.Equal(got, want) {
		l.t.Fatalf("%s gets %q, want %q", receiver, got, want)
	}
	l.must(model.OpRecordMessages, RecordMessages{l.now, []Message{m}})
	return waiting
}

func TestFailuresInARowAndRecovery(t *testing.T) {
	third := receiver("third", model.ReceiverSlack)
	third.AfterFailures = 3
	l := alertLab(t, receiver("each", model.ReceiverSlack), third, receiver("bad-news", model.ReceiverSlack, model.EventFailure))
	l.runTo("a", model.AttemptSucceeded, model.AttemptFailed, model.AttemptFailed, model.AttemptSucceeded, model.AttemptSucceeded)
	got := l.wantEvents("each", "failure a", "failure a", "recovered a")
	if got[1].FailedInRow != 2 || got[2].FailedInRow != 2 || got[2].Resolves[0].Event != model.EventFailure {
		t.Errorf("the second failure is %+v, the recovery %+v", got[1].Event, got[2].Event)
	}
	l.wantEvents("bad-news", "failure a", "failure a")
	l.wantEvents("third") // and no recovery from what it has not heard of
	l.runTo("a", model.AttemptFailed, model.AttemptFailed, model.AttemptFailed, model.AttemptFailed, model.AttemptSucceeded)
	l.wantEvents("third", "failure a", "failure a", "recovered a")
}

func TestJobsAddAndMute(t *testing.T) {
	elsewhere := receiver("ops", model.ReceiverSlack)
	elsewhere.Namespace = "other"
	l := alertLab(t, receiver("ops", model.ReceiverSlack), elsewhere)
	for name, sub := range map[string]model.Subscription{
		"adds": {Add: []string{model.EventSuccess, model.EventStart}}, "muted": {Mute: []string{model.MuteAll}}, "tolerant": {AfterFailures: 2},
		"only": {Mute: []string{model.MuteAll}, Add: []string{model.EventSuccess}}, "no-end": {Mute: []string{model.EventRecovered}},
	} {
		s := spec(name, 0)
		sub.Name = "ops"
		s.Receivers = []model.Subscription{sub}
		l.put(s)
	}
	for job, want := range map[string][]string{
		"adds": {"start adds", "failure adds", "start adds", "recovered adds", "success adds"}, "muted": nil, "tolerant": nil,
		"only": {"success only"}, "no-end": {"failure no-end"},
	} {
		l.runTo(job, model.AttemptFailed, model.AttemptSucceeded)
		l.wantEvents("ops", want...)
	}
	if r := l.view().Receiver(elsewhere.Key()); r.Pending > 0 {
		t.Error("a receiver of another namespace gets the events")
	}
	if err := l.apply(model.OpDeleteReceiver, DeleteReceiver{l.now, key("ops")}).Err; !errors.Is(err, model.ErrConflict) {
		t.Errorf("deleting a receiver that jobs name: %v", err)
	}
}

func TestApplyingReceiversIsAllOrNothing(t *testing.T) {
	l := alertLab(t)
	for want, sub := range map[string]model.Subscription{
		`no receiver "typo"`: {Name: "typo", AfterFailures: 2}, `does not accept "success"`: {Name: "pager", Add: []string{model.EventSuccess}},
	} {
		s := spec("a", 0)
		s.Receivers = []model.Subscription{sub}
		err := l.apply(model.OpApplyReceivers, model.ApplyReceivers{
			Receivers: []model.ReceiverSpec{receiver("pager", model.ReceiverPagerDuty)}, File: model.ApplyFile{PutJobs: model.PutJobs{At: l.now, Jobs: []model.PutJob{{Spec: s}}}},
		}).Err
		if !errors.Is(err, model.ErrInvalid) || !strings.Contains(err.Error(), want) || l.view().Receiver(key("pager")) != nil {
			t.Errorf("got %v, want a refusal with %q and no receiver", err, want)
		}
	}
	var many []model.ReceiverSpec
	for i := range model.MaxNamespaceReceivers + 1 {
		many = append(many, receiver(fmt.Sprint("r", i), model.ReceiverSlack))
	}
	if err := l.apply(model.OpApplyReceivers, model.ApplyReceivers{Receivers: many}).Err; !errors.Is(err, model.ErrInvalid) {
		t.Errorf("one receiver too many: %v", err)
	}
}

func TestBurstSharesAnIncident(t *testing.T) {
	l := alertLab(t, receiver("pager", model.ReceiverPagerDuty, model.EventFailure)) // it gets the ends all the same
	incidents := map[string]int{}
	for i := range 20 {
		l.runTo(fmt.Sprint("j", i), model.AttemptFailed, model.AttemptFailed)
	}
	l.now += minute
	l.runTo("later", model.AttemptFailed)
	for _, n := range l.waitingFor("pager") {
		incidents[n.Incident]++
	}
	if len(incidents) != model.BurstIncidents+2 || incidents["failure/later"] != 1 || incidents["failure/j0"] != 2 {
		t.Fatalf("incidents %v, want one for each of the first three, one for the rest, one for the later job", incidents)
	}
	l.must(model.OpDeleteJob, DeleteJob{l.now, key("later")})
	for i := range 20 {
		l.runTo(fmt.Sprint("j", i), model.AttemptSucceeded)
	}
	var ended []string
	for _, n := range l.waitingFor("pager") {
		if len(n.Resolves) > 0 && n.Resolves[0].Incident != "" {
			ended = append(ended, n.Job)
			delete(incidents, n.Resolves[0].Incident)
		}
	}
	if want := []string{"later", "j0", "j1", "j2", "j19"}; !slices.Equal(ended, want) || len(incidents) > 0 {
		t.Errorf("incidents end with %v, want %v; %v stay open", ended, want, incidents)
	}
}

func TestLateRuns(t *testing.T) {
	l := alertLab(t, receiver("ops", model.ReceiverSlack))
	hurried := spec("hurried", 1)
	hurried.LateAfter = model.Duration(5 * second)
	l.put(hurried)
	l.put(spec("usual", 1))
	l.put(spec("in-time", 1))
	runs := []*model.Run{l.fired("hurried", on("n1")), l.fired("usual", on("n1")), l.fired("in-time", on("n1"))}
	note := func() {
		l.must(model.OpNoteLateRuns, NoteLateRuns{l.now, []string{runs[0].ID, runs[1].ID, runs[2].ID}})
	}
	l.now = runs[0].ScheduledAt + 5*second - 1
	note()
	l.wantEvents("ops")
	l.now++
	l.took(l.report(l.gate(runs[2]), ReportStarted, ""))
	note()
	note()
	l.wantEvents("ops", "late hurried")
	l.now += minute
	l.took(l.report(l.gate(runs[0]), ReportStarted, ""))
	l.took(l.report(l.gate(runs[1]), ReportStarted, "")) // no leader has looked meanwhile
	note()
	if got := l.wantEvents("ops", "late usual"); got[0].Reason != "started 1m5s after its time" {
		t.Errorf("the reason is %q", got[0].Reason)
	}
}

func TestMissedForEveryReasonAgainstTheOwnersWill(t *testing.T) {
	for reason, missed := range map[string]bool{
		model.ReasonMissed: true, model.ReasonOverlap: true, model.ReasonSuperseded: true, model.ReasonRestored: true, model.ReasonPaused: false, model.ReasonBlackout: false,
	} {
		l := alertLab(t, receiver("ops", model.ReceiverSlack))
		l.put(spec("a", 1))
		next := l.view().cursor(key("a"), 0).Next
		l.took(l.one(model.OpDecideFires, DecideFires{l.now, []FireDecision{{Job: key("a"), Version: 1, Instant: next, Next: next + second, Skip: reason}}}))
		l.now = next
		if got := l.view().Stats(key("a")).MissedAt != 0; got != missed {
			t.Errorf("%s: the job counts as having missed a time: %v", reason, got)
		}
		l.runTo("a", model.AttemptSucceeded)
		if !missed {
			l.wantEvents("ops")
		} else if got := l.wantEvents("ops", "missed a", "recovered a"); got[0].Reason != reason || got[0].Cause == "" {
			t.Errorf("%s: the event is %+v", reason, got[0].Event)
		}
	}
}

func TestConditionsOfTheCluster(t *testing.T) {
	team := receiver("team", model.ReceiverSlack)
	team.Namespace = "other"
	l := alertLab(t, receiver("ops", model.ReceiverSlack), receiver("broken", model.ReceiverSlack), receiver("jobs-only", model.ReceiverSlack, model.EventFailure), team)
	conditions := []model.Condition{{Event: model.EventNodeLost, Subject: "n2"}, {Event: model.EventReceiverFailing, Subject: "broken", Namespace: model.DefaultNamespace}}
	for range 2 {
		l.must(model.OpNoteConditions, NoteConditions{At: l.now, Raised: conditions})
	}
	l.wantEvents("ops", "node_lost n2", "receiver_failing broken")
	l.wantEvents("broken", "node_lost n2")
	if n := l.view().Receiver(team.Key()).Pending; n != 1 {
		t.Errorf("another namespace gets %d, want the node alone", n)
	}
	for range 2 {
		l.must(model.OpNoteConditions, NoteConditions{At: l.now, Cleared: conditions[:1]})
	}
	l.must(model.OpNoteOutage, NoteOutage{model.Outage{From: l.now - 29*second, Until: l.now}})
	l.wantEvents("ops", "recovered n2")
	l.must(model.OpNoteOutage, NoteOutage{model.Outage{From: l.now - minute, Until: l.now}})
	if got := l.wantEvents("ops", "recovered"); got[0].Resolves[0].Event != model.EventNoLeader {
		t.Errorf("the end of a time without a leader is %+v", got[0].Event)
	}
	l.wantEvents("jobs-only")
}

func TestDeletingAJobIsNotMissed(t *testing.T) {
	l := alertLab(t, receiver("ops", model.ReceiverSlack))
	l.put(spec("a", 1))
	l.put(spec("b", 1))
	l.fired("b", on("n1"))
	l.now += 11 * second
	l.must(model.OpDeleteJob, DeleteJob{l.now, key("a")})
	l.must(model.OpDeleteJob, DeleteJob{l.now, key("b")})
	l.wantEvents("ops")
}

func TestRestoreKeepsEndsAndItsOwnEvents(t *testing.T) {
	l := alertLab(t, receiver("pager", model.ReceiverPagerDuty))
	l.runTo("a", model.AttemptFailed)
	l.wantEvents("pager", "failure a")
	l.runTo("a", model.AttemptSucceeded, model.AttemptFailed) // its end waits, and its new beginning
	l.put(spec("b", 1))
	l.fired("b", nil)
	n := founded(t)
	n.mustRestore(l.backedUp(), model.RestoreOptions{})
	checkInvariants(t, n.view())
	n.wantEvents("pager", "recovered a", "failure a", "missed b")
}
