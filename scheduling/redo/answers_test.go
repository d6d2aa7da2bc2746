package redo

import (
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/fsmtest"
	"github.com/rota-scheduler/rota/fsm/model"
)

// follow adds the job b with the one task load, which follows the lab's job. It returns a function that gives its run for a night.
func (l *lab) follow(makeUp string) func(night *model.Run) *model.Run {
	spec := fsmtest.Spec("b")
	spec.After, spec.Tasks, spec.MakeUp = []string{job.Name}, []model.Task{task("load")}, makeUp
	l.Put(l.now, spec)
	return func(night *model.Run) *model.Run {
		if row := l.Store.Read().Fire(spec.Key(), night.For); row != nil {
			return l.Store.Read().Run(row.RunID)
		}
		return nil
	}
}

func TestAFollowerIsAskedAboutOnceItsUpstreamJobHasRunAgain(t *testing.T) {
	for name, c := range map[string]struct {
		then                     func(*lab)
		upstream, follower, want string
	}{
		"nothing since":                 {want: "new"},
		"a later night":                 {then: laterNight, want: model.DoubtUpstream},
		"a later failure":               {then: func(l *lab) { l.night(map[string]int{"export": 1}) }, want: model.DoubtUpstream},
		"results that stay":             {then: laterNight, upstream: model.MakeUpKeep, want: "new"},
		"an upstream that may repeat":   {then: laterNight, upstream: model.MakeUpAgain, want: model.DoubtUpstream},
		"a follower that has an answer": {then: laterNight, follower: model.MakeUpKeep, want: "new"},
	} {
		l := newLab(t, task("export"))
		l.change(func(s *model.JobSpec) { s.MakeUp = c.upstream })
		runOf := l.follow(c.follower)
		failed := runOf(l.night(loadFails))
		if c.then != nil {
			c.then(l)
		}
		if got := summary(l.planner().MakeUp(l.timeOf(failed), Request{})); got != c.want {
			t.Errorf("%s: the plan of the heal is %s, want %s", name, got, c.want)
		}
		if plan, err := l.planner().Run(failed, Retry{}); err != nil || plan.Has(model.DoubtUpstream) != (c.want == model.DoubtUpstream) {
			t.Errorf("%s: the plan of the retry is %+v, %v", name, plan, err)
		}
	}
}

func TestAJobThatWaitsIsAskedAboutOnceTheOtherJobHasRunAgain(t *testing.T) {
	l := newLab(t, task("export"))
	night := l.night(nil)
	waiter := fsmtest.Spec("b")
	waiter.Tasks = []model.Task{{Name: "ready", Driver: model.DriverWait, Other: &model.OtherJob{Job: job.Name}, Timeout: model.Day}, task("load", "ready")}
	l.Put(l.now, waiter)
	l.Do(model.OpStartRun, fsm.StartRun{At: l.now, ID: "waiter", Job: waiter.Key(), Time: night.For})
	l.Do(model.OpCancelRun, fsm.CancelRun{At: l.now, ID: "waiter"})
	for _, want := range []string{"resume", model.DoubtUpstream} {
		if plan, err := l.planner().Run(l.Store.Read().Run("waiter"), Retry{}); err != nil || summary(plan) != want {
			t.Errorf("the plan is %+v, %v; want %s", plan, err, want)
		}
		l.night(nil)
	}
}

func TestAnUpstreamResultIsRebuiltWithoutStartingFollowers(t *testing.T) {
	l := newLab(t, task("export"))
	night := l.follow("")(l.night(loadFails))
	l.night(nil)
	choice := choiceOf(l.askAbout(night), model.ChoiceRebuild)
	if choice == nil || !strings.HasPrefix(choice.Command, "rota run a --time "+night.RunTime().Seconds()+" --task export --wait && rota retry ") {
		t.Fatalf("the choice is %+v", choice)
	}
	if ran := l.rebuild(*choice); ran != "export load" {
		t.Errorf("the answer runs %q", ran)
	}
}

func TestAResultIsRebuiltWithoutRepeatingTheWorkAfterIt(t *testing.T) {
	pay := with(task("pay", "extract"), func(t *model.Task) { t.Shards = &model.Shards{Count: 2} })
	call := model.Task{Name: "call", Driver: model.DriverJob, Other: &model.OtherJob{Job: "child"}, DependsOn: []string{"extract"}}
	for want, c := range map[string]struct {
		tasks  []model.Task
		failed string
	}{
		"extract pay/1":  {[]model.Task{task("extract"), pay}, "pay/1"},
		"extract report": {[]model.Task{task("extract"), task("charge", "extract"), task("report", "charge")}, "report"},
		"extract mail":   {[]model.Task{task("extract"), call}, "mail"},
		"":               {pipeline(), "load"}, // --from-task repeats nothing else
	} {
		l := newLab(t, task("extract"))
		child := fsmtest.Spec("child")
		child.Tasks = []model.Task{task("charge"), task("mail", "charge")}
		l.Put(l.now, child)
		l.change(func(s *model.JobSpec) { s.Tasks = c.tasks })
		failed := l.night(map[string]int{c.failed: 1})
		l.night(nil)
		var ran string
		if choice := choiceOf(l.askAbout(failed), model.ChoiceRebuild); choice != nil {
			ran = l.rebuild(*choice)
		}
		if ran != want {
			t.Errorf("the answer runs %q, want %q", ran, want)
		}
	}
}

func TestOneRebuildCoversEachTimeThatHasThoseResults(t *testing.T) {
	l := newLab(t, task("extract"), with(task("pay", "extract"), func(t *model.Task) { t.Shards = &model.Shards{Count: 2} }))
	runs := []*model.Run{l.night(map[string]int{"pay/0": 1, "pay/1": 1}), l.night(map[string]int{"extract": 1}), l.night(map[string]int{"pay/1": 1})}
	l.night(nil)
	if ran := l.rebuild(*choiceOf(l.askAbout(runs...), model.ChoiceRebuild)); ran != "extract pay/0 pay/1 extract pay/1" {
		t.Errorf("the answer runs %q", ran)
	}

	l = newLab(t, task("export"))
	runOf := l.follow("")
	runs = []*model.Run{runOf(l.night(loadFails)), runOf(l.night(loadFails))}
	l.night(nil)
	if ran := l.rebuild(*choiceOf(l.askAbout(runs...), model.ChoiceRebuild)); ran != "export load export load" {
		t.Errorf("the answer for a follower runs %q", ran)
	}
}

func TestAMarkedTimeIsDoneAndStartsNothing(t *testing.T) {
	l := newLab(t, pipeline()...)
	runOf := l.follow("")
	failed := l.night(loadFails)
	if ran := l.heal(model.Answer{Done: true}, nil, failed); ran != "" || runOf(failed) != nil {
		t.Errorf("the heal runs %q", ran)
	}
	v := l.Store.Read()
	if way := fsm.UndoneAs(v, nil, l.timeOf(failed).Requested); way != "" || !l.latestOf(failed).MarksDone() {
		t.Errorf("the time is %s", way)
	}
	if stats := v.Stats(job); stats.FailedInRow != 0 || stats.SucceededFor != 0 {
		t.Errorf("the job's counts are %+v", stats)
	}
	if fsm.First(v.FollowerGaps()) == nil {
		t.Error("the follower's time is not noted")
	}
	if _, err := l.planner().Run(failed, Retry{}); err == nil {
		t.Error("the failed run can still be retried")
	}
}

func TestMarkingIsOfferedOnlyIfALaterRunMayHaveDoneTheWork(t *testing.T) {
	extract := func(value string) []model.Task {
		return []model.Task{with(task("extract"), func(t *model.Task) { t.Args = []string{"${run." + value + "}"} }), task("load", "extract")}
	}
	for name, c := range map[string]struct {
		tasks        []model.Task
		fails, later map[string]int
		want         bool
	}{
		"a later success":         {pipeline(), loadFails, nil, true},
		"a later failure":         {pipeline(), loadFails, loadFails, false},
		"a load that caught up":   {extract("last_success"), loadFails, nil, true},
		"a failed extract":        {extract("last_success"), map[string]int{"extract": 1}, nil, true},
		"a load that has skipped": {extract("task_last_success"), loadFails, nil, false},
	} {
		l := newLab(t, c.tasks...)
		l.night(nil)
		failed := l.night(c.fails)
		l.night(c.later)
		q := l.askAbout(failed)
		if choice := choiceOf(q, model.ChoiceDone); q == nil || (choice != nil) != c.want || c.want && choice.MakeUp != model.MakeUpNextRun {
			t.Errorf("%s: the question is %+v", name, q)
		}
	}
}

func TestMarkingLeavesOutTheTimesAfterTheLastSuccess(t *testing.T) {
	l := newLab(t, pipeline()...)
	first, next := l.night(loadFails), l.night(loadFails)
	l.night(nil)
	last := l.night(loadFails)
	choice := choiceOf(l.askAbout(first, next, last), model.ChoiceDone)
	if want := (model.Range{From: first.For, To: next.For + second}); choice == nil || *choice.Range != want {
		t.Errorf("the choice is %+v, want the range %v", choice, want)
	}
}

func TestAfterARestoreEachAnswerSaysWhetherItStartsFollowers(t *testing.T) {
	l := newLab(t, pipeline()...)
	l.follow("")
	failed := l.night(loadFails)
	q := l.ask(l.planner().MakeUp(l.timeOf(failed), Request{Unknown: "a restore hides the outcome"}))
	if choiceOf(q, model.ChoiceDone) == nil {
		t.Fatalf("the question is %q", q.Lines())
	}
	for _, choice := range q.Choices {
		if strings.Contains(choice.Text, "starts the jobs that follow") == (choice.Answer == model.ChoiceDone) {
			t.Errorf("the answer %s says %q", choice.Answer, choice.Text)
		}
	}
}

func TestARebuildHoldsOnlyIfItHasDoneItsWorkAndNothingHasRunSince(t *testing.T) {
	for _, isUpstream := range []bool{false, true} {
		for name, c := range map[string]struct {
			codes    map[string]int
			then     func(*lab)
			rebuilt  bool
			isEnough bool
		}{
			"the answer":       {rebuilt: true, isEnough: true},
			"no answer":        {},
			"a skipped task":   {rebuilt: true, codes: map[string]int{"extract": skipCode}},
			"a failed task":    {rebuilt: true, codes: map[string]int{"extract": 1}},
			"a run in between": {rebuilt: true, then: laterNight},
		} {
			l := newLab(t, task("extract"), task("charge", "extract"), task("load", "charge"))
			runOf := func(night *model.Run) *model.Run { return night }
			if isUpstream {
				l.change(func(s *model.JobSpec) { s.Tasks = s.Tasks[:1] })
				runOf = l.follow("")
			}
			failed := runOf(l.night(loadFails))
			l.night(nil)
			choice := choiceOf(l.askAbout(failed), model.ChoiceRebuild)
			l.runSide(choice.Rebuilds[0], choice.Tasks, c.codes)
			if c.then != nil {
				c.then(l)
			}
			if plan := l.planRetry(failed.ID, Retry{Rebuilt: c.rebuilt}); (len(plan.Doubts) == 0) != c.isEnough {
				t.Errorf("%s, upstream = %t: the plan is %s", name, isUpstream, summary(plan))
			}
		}
	}
}

func TestARebuildKeepsTheMarksOfItsRetry(t *testing.T) {
	l := newLab(t, task("extract"), task("charge", "extract"), task("load", "charge"), task("report", "load"))
	failed := l.night(loadFails)
	l.night(nil)
	q := l.planner().AskAboutRun(l.planRetry(failed.ID, Retry{MarkDone: []string{"load"}}))
	if choice := choiceOf(q, model.ChoiceRebuild); choice == nil || !strings.HasSuffix(choice.Command, "--mark-done load --rebuilt --wait") {
		t.Errorf("the choice is %+v", choice)
	}
}

func TestAnUpstreamResultIsNotRebuiltWhileAFollowerWaitsForTheCurrentOne(t *testing.T) {
	l := newLab(t, task("export"))
	failed := l.follow("")(l.night(loadFails))
	l.Do(model.OpSetPaused, fsm.SetPaused{At: l.now, Job: failed.JobKey(), Paused: true})
	l.night(nil)
	if q := l.askAbout(failed); q == nil || choiceOf(q, model.ChoiceRebuild) != nil {
		t.Errorf("the question is %+v", q)
	}
}

func TestAQueuedTimeOfAFollowerIsDroppedIfItsUpstreamJobRunsFirst(t *testing.T) {
	l := newLab(t, task("export"))
	failed := l.follow("")(l.night(loadFails))
	key := failed.JobKey()
	l.Do(model.OpSetPaused, fsm.SetPaused{At: l.now, Job: key, Paused: true})
	l.Do(model.OpQueueBackfills, fsm.QueueBackfills{
		At: l.now, Trigger: model.TriggerHeal, Again: true, Undone: true, Answer: &model.Answer{}, Jobs: []fsm.BackfillJob{{Job: key, Times: []fsm.BackfillTime{{Time: failed.FollowedAt}}}},
	})
	l.night(nil)
	l.Do(model.OpSetPaused, fsm.SetPaused{At: l.now, Job: key})
	l.play(nil)
	if past := l.timeOf(failed); fsm.UndoneAs(l.Store.Read(), past.Row, past.Requested) != model.UndoneFailed {
		t.Errorf("the time has the request %+v", past.Requested)
	}
}

func TestAFollowerIsAskedAboutATimeThatWasOnlyMarkedAsDone(t *testing.T) {
	l := newLab(t, pipeline()...)
	l.follow("")
	failed := l.night(loadFails)
	l.heal(model.Answer{Done: true}, nil, failed)
	missed := &model.Fire{Namespace: job.Namespace, Job: "b", ScheduledAt: failed.For, Outcome: model.OutcomeSkipped, Reason: model.ReasonMissed, Upstream: &model.FireUpstream{}}
	if plan := l.planner().MakeUp(Time{Job: missed.JobKey(), Due: fsm.BackfillTime{Time: failed.For}, Row: missed}, Request{}); summary(plan) != model.DoubtUpstream {
		t.Errorf("the plan is %s", summary(plan))
	}
}

func TestAMarkDoesNotStandInForAnApproval(t *testing.T) {
	approval := model.Task{Name: "ok", Driver: model.DriverApproval, DependsOn: []string{"load"}, Timeout: model.Day}
	call := model.Task{Name: "ok", Driver: model.DriverJob, Other: &model.OtherJob{Job: "child"}, DependsOn: []string{"load"}}
	for _, guard := range []model.Task{approval, call} {
		l := newLab(t, task("load"))
		child := fsmtest.Spec("child")
		child.Tasks = []model.Task{task("load"), approval}
		l.Put(l.now, child)
		l.change(func(s *model.JobSpec) { s.Tasks = append(s.Tasks, guard) })
		failed := l.night(loadFails)
		if plan := l.planner().MakeUp(l.timeOf(failed), Request{Answer: model.Answer{Done: true}}); plan.MarksDone || !strings.Contains(plan.Refusal, "task ok") {
			t.Errorf("the plan is %+v", plan)
		}
		if q := l.ask(l.planner().MakeUp(l.timeOf(failed), Request{Unknown: "a restore hides the outcome"})); choiceOf(q, model.ChoiceDone) != nil {
			t.Errorf("the question is %q", q.Lines())
		}
		l.heal(model.Answer{Done: true}, nil, failed)
		if l.latestOf(failed).MarksDone() {
			t.Error("the queue has marked the time")
		}
	}
}

func TestACancelledMarkLeavesItsTimeToBeMadeUp(t *testing.T) {
	for want, hasFailed := range map[string]bool{"resume": true, "new": false} {
		l := newLab(t, pipeline()...)
		at := 19_901 * day
		var failed *model.Run
		if hasFailed {
			failed = l.night(loadFails)
		}
		// The mark must wait until the node has given back the job's next run.
		cur := fsm.First(l.Store.Read().Cursors(job))
		l.Do(model.OpDecideFires, fsm.DecideFires{At: l.now, Decisions: []fsm.FireDecision{{
			Job: job, Version: cur.Version, Instant: cur.Next, Next: cur.Next + day, Arm: &fsm.Placement{Node: "n1", Incarnation: 1},
		}}})
		l.now += second
		l.Do(model.OpQueueBackfills, fsm.QueueBackfills{
			At: l.now, Trigger: model.TriggerBackfill, Again: hasFailed, Failed: hasFailed, Answer: &model.Answer{Done: true},
			Jobs: []fsm.BackfillJob{{Job: job, Times: []fsm.BackfillTime{{Time: at}}}},
		})
		l.Do(model.OpDecideQueuedTime, l.planner().Queued(l.timeToPlan()))
		id := l.Store.Read().Backfill(job, at).RunID
		l.Do(model.OpCancelRun, fsm.CancelRun{At: l.now, ID: id})
		mark := l.Store.Read().Run(id)
		if !mark.MarksDone() || mark.State != model.RunCancelled {
			t.Fatalf("the mark is %+v", mark)
		}
		plan := l.planner().MakeUp(l.timeOf(mark), Request{})
		if summary(plan) != want || hasFailed && plan.Resume.ID != failed.ID {
			t.Errorf("the plan is %s with the retry %+v, want %s", summary(plan), plan.Resume, want)
		}
	}
}
