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
