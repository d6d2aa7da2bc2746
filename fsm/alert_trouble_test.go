package fsm

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

// troubles: the fields for a job as a whole follow from its troubles, and every alert of a group has a trouble that can end it.
func (a *audit) troubles() {
	for stats := range a.v.AllStats() {
		if len(stats.Troubled) == 0 {
			continue
		}
		derived := *stats
		derived.SetTroubles(slices.Clone(stats.Troubled))
		same := derived.FailedInRow == stats.FailedInRow && derived.MissedAt == stats.MissedAt && len(derived.Troubled) == len(stats.Troubled)
		a.require(same, "job %s has the counts %+v, but its troubles give %+v", stats.JobKey(), stats, derived)
	}
	for alert := range scan[model.Alert](a.v, tableAlerts, indexID, nil) {
		if alert.Group != nil {
			t := a.v.Stats(alert.JobKey()).TroubleOf(*alert.Group)
			a.require(!t.IsOver(), "the alert %s of job %s (%s) has no trouble", alert.Name, alert.JobKey(), alert.Group)
		}
	}
}

func pager() model.ReceiverSpec {
	r := model.ReceiverSpec{Name: "pager", Kind: model.ReceiverPagerDuty, RoutingKey: "key"}
	r.Complete(model.DefaultNamespace)
	return r
}

// customerLab has the receivers hook and pager, and the job a with overlap_by and no schedule.
func customerLab(t *testing.T) *lab {
	l := alertLab(t, receiver("hook", model.ReceiverWebhook), pager())
	s := byCustomer(model.OverlapForbid, "customer")
	s.Schedules = nil
	l.put(s)
	return l
}

// runWith starts a run of job a a second later, and ends it.
func (l *lab) runWith(outcome string, params ...string) *model.Run {
	l.t.Helper()
	l.now += second
	cmd := StartRun{At: l.now, ID: fmt.Sprint("r", l.index), Job: key("a"), Params: map[string]string{}}
	for _, pair := range params {
		name, value, _ := strings.Cut(pair, "=")
		cmd.Params[name] = value
	}
	l.must(model.OpStartRun, cmd)
	run := l.view().Run(cmd.ID)
	l.took(l.report(l.armed(run.ID, run.Gate, "n1"), ReportEnded, outcome))
	return run
}

// wantGroups delivers what waits for a receiver, which must be these "event params".
func (l *lab) wantGroups(receiver string, want ...string) []*model.Notification {
	l.t.Helper()
	var got, events []string
	for _, n := range l.waitingFor(receiver) {
		text := n.Name
		if n.Closed {
			text = "closed"
		}
		if n.Group != nil {
			text += " " + n.Group.String()
		}
		got, events = append(got, text), append(events, n.Name+" "+n.Job)
	}
	if !slices.Equal(got, want) {
		l.t.Fatalf("%s gets %q, want %q", receiver, got, want)
	}
	return l.wantEvents(receiver, events...)
}

func TestOnlyTheSameGroupRecovers(t *testing.T) {
	l := customerLab(t)
	acme := l.runWith(model.AttemptFailed, "customer=acme")
	l.runWith(model.AttemptFailed, "customer=beta")
	l.runWith(model.AttemptSucceeded, "customer=zeta")
	l.wantFailing("a", true)
	pages := l.wantGroups("pager", "failure customer=acme", "failure customer=beta")
	if pages[0].Incident == pages[1].Incident {
		t.Errorf("both customers have the incident %s", pages[0].Incident)
	}
	l.restart()
	l.took(l.retry(acme.ID, 1)) // it is older than the failure of beta
	l.endOldest(model.AttemptSucceeded)
	if got := l.wantGroups("pager", "recovered customer=acme"); got[0].Resolves[0].Incident != pages[0].Incident {
		t.Errorf("the recovery resolves %+v, want %s", got[0].Resolves, pages[0].Incident)
	}
	l.wantFailing("a", true)
	l.runWith(model.AttemptSucceeded, "customer=beta", "mode=other")
	l.wantGroups("pager", "recovered customer=beta")
	l.wantFailing("a", false)
}

// twoModesLab has the job a, whose first schedule has the default mode and whose second schedule sets mode=full.
func twoModesLab(t *testing.T, receivers ...model.ReceiverSpec) *lab {
	l := alertLab(t, receivers...)
	s := byCustomer(model.OverlapForbid)
	s.Schedules = append(s.Schedules, s.Schedules[0])
	s.Schedules[0].Params, s.Schedules[1].Params = nil, map[string]string{"mode": "full"}
	l.must(model.OpPutJobs, model.PutJobs{At: l.now, Jobs: []model.PutJob{{Spec: s, Next: []model.Time{l.now + 10*second, l.now + 15*second}}}})
	return l
}

// decideSchedule decides the next time of one schedule of job a, and lets that time come.
func (l *lab) decideSchedule(schedule int, skip string) *model.Fire {
	l.t.Helper()
	cur := l.view().cursor(key("a"), schedule)
	d := FireDecision{Job: key("a"), Version: cur.Version, Schedule: schedule, Instant: cur.Next, Next: cur.Next + 10*second, Skip: skip}
	d.Schedules, l.now = d.Schedules.With(schedule), cur.Next
	l.took(l.one(model.OpDecideFires, DecideFires{l.now, []FireDecision{d}}))
	return l.view().Fire(key("a"), cur.Next)
}

func TestSchedulesWithParamsFailSeparately(t *testing.T) {
	twice := receiver("second", model.ReceiverWebhook)
	twice.AfterFailures = 2
	l := twoModesLab(t, twice, receiver("pings", model.ReceiverHealthchecks, model.EventSuccess, model.EventFailure))
	for range 2 {
		l.decideSchedule(0, "")
		l.endOldest(model.AttemptSucceeded)
		l.decideSchedule(1, "")
		l.endOldest(model.AttemptFailed)
	}
	if got := l.wantGroups("second", "failure mode=full"); got[0].FailedInRow != 2 || got[0].UndoneFrom != start+15*second {
		t.Errorf("the failure is %+v", got[0].Event)
	}
	l.wantGroups("pings", "success mode=quick", "failure mode=full", "failure mode=full") // the check stays down
	l.runWith(model.AttemptSucceeded, "mode=experiment")
	l.wantGroups("second")
	l.runWith(model.AttemptSucceeded, "mode=full")
	l.wantGroups("second", "recovered mode=full")
	l.runWith(model.AttemptFailed, "mode=experiment") // no schedule would repeat it, so any success recovers
	l.runWith(model.AttemptSucceeded)
	l.wantFailing("a", false)
}

func TestAMissedScheduleRecoversOnlyWithItsParams(t *testing.T) {
	l := twoModesLab(t, receiver("hook", model.ReceiverWebhook))
	l.decideSchedule(1, model.ReasonMissed)
	for range 2 {
		l.decideSchedule(0, "")
		l.endOldest(model.AttemptSucceeded)
	}
	l.wantGroups("hook", "missed mode=full")
	l.runWith(model.AttemptSucceeded, "mode=full")
	l.wantGroups("hook", "recovered mode=full")
}

func TestAGroupThatTheJobNoLongerHasIsClosed(t *testing.T) {
	l := twoModesLab(t, receiver("hook", model.ReceiverWebhook))
	l.runWith(model.AttemptFailed, "mode=full")
	s := byCustomer(model.OverlapForbid)
	s.Schedules[0].Params = map[string]string{"mode": "quick"}
	l.put(s)
	l.wantGroups("hook", "failure mode=full") // applying sends nothing
	l.runWith(model.AttemptSucceeded)
	l.wantGroups("hook", "closed mode=full")
	l.wantFailing("a", false)
}

func TestAnAlertFromBeforeTheUpgradeRecovers(t *testing.T) {
	l := emptyLab(t)
	l.must(model.OpRaiseFormat, RaiseFormat{Format: model.FeatureTroubles.Format() - 1})
	l.node("n1", 1)
	l.putReceivers(pager())
	l.put(byCustomer(model.OverlapForbid, "customer"))
	l.runWith(model.AttemptFailed, "customer=acme")
	incident := l.wantGroups("pager", "failure")[0].Incident
	l.must(model.OpRaiseFormat, RaiseFormat{Format: model.Format})
	l.runWith(model.AttemptFailed, "customer=beta")
	l.runWith(model.AttemptSucceeded, "customer=acme")
	if got := l.wantGroups("pager", "failure customer=beta", "recovered"); got[1].Resolves[0].Incident != incident || incident != "failure/a" {
		t.Errorf("the recovery resolves %+v, want %s", got[1].Resolves, incident)
	}
	l.wantFailing("a", true)
}

func TestGroupsUnderRestoreClockChangeAndDeletion(t *testing.T) {
	l := customerLab(t)
	l.runWith(model.AttemptFailed, "customer=acme")
	l.runWith(model.AttemptFailed, "customer=beta")
	l.wantGroups("pager", "failure customer=acme", "failure customer=beta")
	l.wantGroups("hook", "failure customer=acme", "failure customer=beta")
	l.mustRestore(l.backedUp(), model.RestoreOptions{Force: true})
	l.setClock(model.Duration(-5*minute), false)
	l.runWith(model.AttemptSucceeded, "customer=acme")
	l.must(model.OpDeleteJob, DeleteJob{At: l.now, Job: key("a")})
	l.wantGroups("pager", "recovered customer=acme", "closed customer=beta")
	l.wantGroups("hook", "recovered customer=acme")
}

func TestDismissal(t *testing.T) {
	l := customerLab(t)
	long := "customer=" + strings.Repeat("x", 100)
	for _, customer := range []string{"customer=acme", long + "1", long + "2"} {
		l.runWith(model.AttemptFailed, customer)
	}
	l.must(model.OpDismissFailures, DismissFailures{At: l.now, Job: key("a"), Params: map[string]string{"customer": long[9:] + "1"}})
	l.must(model.OpDismissFailures, DismissFailures{At: l.now, Job: key("a"), Params: map[string]string{"mode": "quick"}})
	if open := l.view().Receiver(key("pager")).Open; open != 2 {
		t.Errorf("%d alerts are open, want 2", open)
	}
	l.must(model.OpDismissFailures, DismissFailures{At: l.now, Job: key("a")})
	l.wantFailing("a", false)
	if open := l.view().Receiver(key("pager")).Open; open != 0 {
		t.Errorf("%d alerts are open after the dismissal of all", open)
	}
}

func TestFailuresBeyondTheLimitOfGroupsStayReported(t *testing.T) {
	l := alertLab(t, receiver("hook", model.ReceiverWebhook))
	l.put(byCustomer(model.OverlapForbid, "customer"))
	stats := &model.JobStats{Namespace: model.DefaultNamespace, Job: "a"}
	stats.SetTroubles(listOf(model.MaxTroubledGroups, func(i int) *model.Trouble {
		return &model.Trouble{Group: model.ParamGroup{ID: fmt.Sprintf("%04d", i), Params: map[string]string{"customer": fmt.Sprint(i)}}, FailedInRow: 1}
	}))
	l.putRow(tableStats, stats)
	l.runWith(model.AttemptFailed, "customer=x")
	l.runWith(model.AttemptFailed, "customer=y")
	l.runWith(model.AttemptSucceeded, "customer=x")
	l.wantGroups("hook", "failure further params", "failure further params")
	if n := len(l.view().Stats(key("a")).Troubles()); n != model.MaxTroubledGroups+1 {
		t.Errorf("the job has %d troubles", n)
	}
}

func TestOnlyTheCancellationOfAHungRunIsReported(t *testing.T) {
	for _, hung := range []bool{false, true} {
		l := healthLab(t, model.OverlapForbid)
		run := l.fireNow()
		l.took(l.report(l.gate(run), ReportStarted, ""))
		if hung {
			l.hang()
			l.wantEvents("chat", "missed a")
		}
		l.must(model.OpCancelRun, CancelRun{At: l.now, ID: run.ID})
		l.took(l.report(l.gate(run), ReportEnded, model.AttemptCancelled))
		if way := UndoneAs(l.view(), l.view().Fire(key("a"), run.ScheduledAt), nil); way != model.UndoneCancelled {
			t.Errorf("the time is undone as %q", way)
		}
		if !hung {
			l.wantEvents("chat")
		} else if got := l.wantEvents("chat", "missed a")[0]; got.Reason != model.UndoneCancelled || got.UndoneFrom != run.ScheduledAt {
			t.Errorf("the event is %+v", got.Event)
		}
	}
}

func TestRepeatsBecomeRarerOnlyForPeople(t *testing.T) {
	l := alertLab(t, receiver("chat", model.ReceiverSlack), receiver("hook", model.ReceiverWebhook))
	var minutes []int
	for i := range 12 * 60 {
		l.runTo("a", model.AttemptFailed)
		l.wantEvents("hook", "failure a")
		if len(l.waitingFor("chat")) > 0 {
			l.wantEvents("chat", "failure a")
			minutes = append(minutes, i)
		}
		l.now += minute
	}
	if want := []int{0, 1, 2, 4, 8, 16, 32, 64, 128, 256, 496}; !slices.Equal(minutes, want) {
		t.Errorf("the chat gets messages in the minutes %v, want %v", minutes, want)
	}
	l.runTo("a", model.AttemptSucceeded, model.AttemptFailed)
	l.wantEvents("chat", "recovered a", "failure a")
}

func TestOnlyReceiversThatAskGetDeleted(t *testing.T) {
	l := alertLab(t, receiver("default", model.ReceiverSlack), receiver("asks", model.ReceiverSlack, model.EventDeleted))
	l.put(spec("a", 1))
	for range 2 {
		l.apply(model.OpDeleteJob, DeleteJob{At: l.now, Job: key("a")})
	}
	l.wantEvents("default")
	if got := l.wantEvents("asks", "deleted a")[0]; !strings.Contains(got.Reason, "scheduled times") {
		t.Errorf("the reason is %q", got.Reason)
	}
}

func TestASharedTimeIsMissedWithTheParamsOfBothSchedules(t *testing.T) {
	l := twoModesLab(t, receiver("hook", model.ReceiverWebhook))
	at := l.view().cursor(key("a"), 0).Next
	d := FireDecision{Job: key("a"), Version: 1, Instant: at, Next: at + 10*second, Skip: model.ReasonMissed, Schedules: model.ScheduleSet(0).With(0).With(1)}
	l.took(l.one(model.OpDecideFires, DecideFires{at, []FireDecision{d}}))
	l.wantGroups("hook", "missed mode=full")
}

func TestALateSuccessDoesNotEndLaterMisses(t *testing.T) {
	l := newLossLab(t, onLoss(model.OnLossFail, task("a")), true)
	for range 30 {
		cur := l.view().cursor(key("j"), 0)
		l.now = max(l.now, cur.Next)
		d := FireDecision{Job: key("j"), Version: cur.Version, Instant: cur.Next, Next: cur.Next + 10*second, Skip: model.ReasonMissed}
		l.took(l.one(model.OpDecideFires, DecideFires{l.now, []FireDecision{d}}))
	}
	l.took(l.returns(model.AttemptSucceeded))
	if stats := l.view().Stats(key("j")); stats.MissedAt == 0 || stats.FailedInRow != 0 {
		t.Errorf("the counts are %+v", stats)
	}
}

func TestAMissedTimeRecoversAfterTheClockIsSetBack(t *testing.T) {
	l := twoModesLab(t, receiver("hook", model.ReceiverWebhook))
	l.decideSchedule(1, model.ReasonMissed)
	l.setClock(model.Duration(-5*minute), false)
	l.runWith(model.AttemptSucceeded, "mode=full")
	l.wantGroups("hook", "missed mode=full", "recovered mode=full")
}

func TestALateFailureCountsDespiteTheRunsOfOtherGroups(t *testing.T) {
	s := byCustomer(model.OverlapForbid, "customer")
	s.Name = "j"
	l := newLossLab(t, s, true)
	l.now += second
	l.must(model.OpStartRun, StartRun{At: l.now, ID: "zeta", Job: key("j"), Params: map[string]string{"customer": "zeta"}})
	l.took(l.report(l.armed("zeta", "main", "n2"), ReportEnded, model.AttemptSucceeded))
	l.took(l.returns(model.AttemptFailed))
	l.wantFailing("j", true)
}

func TestAFailureDuringTheDeletionLeavesNoAlert(t *testing.T) {
	l := alertLab(t, pager())
	s := byCustomer(model.OverlapForbid, "customer")
	s.Timeout = model.Duration(5 * second)
	l.put(s)
	run := l.fireNow()
	l.took(l.report(l.gate(run), ReportStarted, ""))
	l.now += 6 * second
	l.must(model.OpTimeoutRuns, TimeoutRuns{At: l.now, IDs: []string{run.ID}})
	l.must(model.OpDeleteJob, DeleteJob{At: l.now, Job: key("a")})
	l.took(l.report(l.gate(run), ReportEnded, model.AttemptCancelled))
	l.wantGroups("pager", "failure", "closed")
}

func TestAChatLearnsThatWorkOfALostNodeMayHaveRunTwice(t *testing.T) {
	l := newLossLab(t, onLoss(model.OnLossRestart, task("a")), true)
	l.putReceivers(receiver("slack", model.ReceiverSlack))
	l.must(model.OpNoteConditions, NoteConditions{At: l.now, Raised: []model.Condition{{Event: model.EventNodeLost, Subject: "n1"}}})
	l.took(l.report(l.armed(l.run.ID, "a", "n2"), ReportStarted, ""))
	l.took(l.returns(model.AttemptSucceeded))
	l.wantEvents("slack", "node_lost n1", "lost j")
}
