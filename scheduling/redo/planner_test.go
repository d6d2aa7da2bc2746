package redo

import (
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/fsmtest"
	"github.com/rota-scheduler/rota/fsm/model"
)

var loadFails = map[string]int{"load": 1}

func pipeline() []model.Task { return []model.Task{task("extract"), task("load", "extract")} }

func reader(name string, after ...string) model.Task {
	return with(task(name, after...), func(t *model.Task) { t.Args = []string{"${run.task_last_success}"} })
}

func cleanup(runIf string) model.Task {
	return with(task("cleanup", "load"), func(t *model.Task) { t.RunIf = runIf })
}

func laterNight(l *lab) { l.night(nil) }

func edit(change func(*model.JobSpec)) func(*lab) { return func(l *lab) { l.change(change) } }

// incidents fail the task load. want has the plans of a heal without make_up, and with keep, again and next_run, and then the
// plan of a retry with an update.
var incidents = map[string]struct {
	tasks []model.Task
	then  func(*lab)
	want  string
}{
	"nothing since":        {pipeline(), nil, "resume, resume, resume, resume, resume"},
	"a later run":          {pipeline(), laterNight, "other_run, resume, new, covered, other_run"},
	"a later failure":      {pipeline(), func(l *lab) { l.night(loadFails) }, "other_run, resume, new, new, other_run"},
	"one plain task":       {[]model.Task{task("load")}, laterNight, "new, new, new, covered, resume"},
	"an unrelated branch":  {[]model.Task{task("other"), task("load")}, laterNight, "resume, resume, resume, covered, resume"},
	"a cleanup":            {append(pipeline(), cleanup(model.RunIfAllDone)), nil, "cleanup, cleanup, new, new, cleanup"},
	"a rollback":           {append(pipeline(), cleanup(model.RunIfAnyFailed)), nil, "cleanup, cleanup, new, new, cleanup"},
	"a handler alone":      {[]model.Task{task("load"), cleanup(model.RunIfAnyFailed)}, nil, "new, new, new, new, resume"},
	"a task that repeats":  {[]model.Task{task("load"), cleanup(model.RunIfAllDone)}, nil, "repeats, repeats, new, new, repeats"},
	"a changed task":       {pipeline(), edit(func(s *model.JobSpec) { s.Tasks[0].Args = []string{"x"} }), "outdated, outdated, new, new, resume"},
	"a fixed task":         {pipeline(), edit(func(s *model.JobSpec) { s.Tasks[1].Args = []string{"x"} }), "resume, resume, resume, resume, resume"},
	"a renamed task":       {pipeline(), edit(func(s *model.JobSpec) { s.Tasks = []model.Task{task("get"), task("load", "get")} }), "repeats, repeats, new, new, repeats"},
	"a new default":        {pipeline(), edit(func(s *model.JobSpec) { s.Params = []model.Param{{Name: "table", Default: new("new")}} }), "outdated, outdated, new, new, resume"},
	"a sensitive ancestor": {[]model.Task{with(task("extract"), func(t *model.Task) { t.Sensitive = true }), task("load", "extract")}, nil, "outdated, outdated, new, new, resume"},
	"only loads":           {[]model.Task{reader("load")}, laterNight, "covered, covered, covered, covered, loaded"},
	"a load and a report":  {[]model.Task{reader("load"), task("report", "load")}, laterNight, "loaded, new, new, covered, loaded"},
	"a report after a load": {
		[]model.Task{reader("extract"), task("load", "extract")}, func(l *lab) { l.night(loadFails) }, "other_run, resume, new, other_run, other_run",
	},
	"a run that has left memory": {pipeline(), func(l *lab) {
		l.change(func(s *model.JobSpec) { s.History = model.History{Runs: 1, Age: model.Day, Outcomes: 400 * model.Day} })
		for range model.NewestRuns {
			l.night(loadFails)
		}
		l.now += 2 * day
		l.Do(model.OpPruneHistory, fsm.PruneHistory{At: l.now, Jobs: []model.JobKey{job}})
	}, "no_resume, no_resume, new, new"},
}

func startIncident(t *testing.T, name string) (*lab, *model.Run) {
	l := newLab(t, incidents[name].tasks...)
	l.change(func(s *model.JobSpec) { s.Params = []model.Param{{Name: "table", Default: new("old")}} })
	l.night(nil)
	failed := l.night(loadFails)
	if then := incidents[name].then; then != nil {
		then(l)
	}
	return l, failed
}

func TestDoubtsAndStoredAnswers(t *testing.T) {
	for name, c := range incidents {
		t.Run(name, func(t *testing.T) {
			l, failed := startIncident(t, name)
			var got []string
			for _, makeUp := range []string{"", model.MakeUpKeep, model.MakeUpAgain, model.MakeUpNextRun} {
				l.change(func(s *model.JobSpec) { s.MakeUp = makeUp })
				got = append(got, summary(l.planner().MakeUp(l.timeOf(failed), Request{})))
			}
			l.change(func(s *model.JobSpec) { s.MakeUp = "" })
			if run := l.Store.Read().Run(failed.ID); run != nil {
				plan, err := l.planner().Run(run, Retry{Update: true})
				if err != nil {
					t.Fatal(err)
				}
				got = append(got, summary(plan))
			}
			if strings.Join(got, ", ") != c.want {
				t.Errorf("the plans are %q, want %q", strings.Join(got, ", "), c.want)
			}
		})
	}
}

func TestEveryOfferedAnswerFinishesTheTime(t *testing.T) {
	for name := range incidents {
		l, failed := startIncident(t, name)
		plan := l.planner().MakeUp(l.timeOf(failed), Request{})
		if len(plan.Doubts) == 0 {
			continue
		}
		q := l.ask(plan)
		if len(q.Choices) == 0 || q.Choices[0].Answer != model.ChoiceKeep && !plan.Has(model.DoubtNoResume) {
			t.Errorf("%s: the question is %q", name, q.Lines())
		}
		for _, choice := range q.Choices {
			l, failed := startIncident(t, name)
			switch choice.Answer {
			case model.ChoiceAgain:
				times := []fsm.BackfillJob{{Job: job, Times: []fsm.BackfillTime{{Time: failed.For}}}}
				l.Do(model.OpQueueBackfills, fsm.QueueBackfills{At: l.now, Trigger: model.TriggerHeal, Again: true, Undone: true, Anew: true, Jobs: times})
				l.play(nil)
			case model.ChoiceRebuild:
				l.rebuild(choice)
			case model.ChoiceMarkDone:
				l.Do(model.OpRetryRunWithOptions, (&Retry{MarkDone: choice.Tasks}).Command(l.Store.Read(), failed, l.now))
				l.play(nil)
			default:
				l.heal(model.Answer{Keep: choice.Answer == model.ChoiceKeep, Done: choice.Answer == model.ChoiceDone, FromTasks: choice.Tasks}, nil, failed)
			}
			if b := l.Store.Read().Backfill(job, failed.For); b.Result != model.RunSucceeded {
				t.Errorf("%s: after %q, the time is %s", name, choice.Command, b.Result)
			}
		}
	}
}

func TestAnAnswerDecidesWhatRuns(t *testing.T) {
	for want, answer := range map[string]model.Answer{
		"": {}, "load load": {Keep: true}, "extract load extract load": {FromTasks: []string{"extract"}},
	} {
		l := newLab(t, task("charge"), task("extract", "charge"), task("load", "extract"))
		first, second := l.night(loadFails), l.night(loadFails)
		l.night(nil)
		if ran := l.heal(answer, nil, first, second); ran != want {
			t.Errorf("with %+v, the heal runs %q, want %q", answer, ran, want)
		}
	}
}

func TestAnAnswerRepeatsTheWorkAfterATaskThatWasSkipped(t *testing.T) {
	l := newLab(t, task("check"), with(task("extract", "check"), func(t *model.Task) { t.RunIf = model.RunIfSuccessOrSkipped }), task("load", "extract"))
	failed := l.night(map[string]int{"check": skipCode, "load": 1})
	l.night(nil)
	if ran := l.heal(model.Answer{FromTasks: []string{"check"}}, nil, failed); ran != "extract load" {
		t.Errorf("the heal runs %q", ran)
	}
}

func TestAnEarlierTimeOfTheSameRequestIsADoubt(t *testing.T) {
	l := newLab(t, pipeline()...)
	first, second := l.night(map[string]int{"extract": 1}), l.night(loadFails)
	if got := summary(l.planner().MakeUp(l.timeOf(second), Request{Preceded: true})); got != model.DoubtOtherRun {
		t.Errorf("the plan is %s", got)
	}
	if ran := l.heal(model.Answer{}, nil, first, second); ran != "extract load" {
		t.Errorf("the heal runs %q, although the first time has replaced the file of the second", ran)
	}
}

func TestKeptShardsAreResults(t *testing.T) {
	parts := with(task("part"), func(t *model.Task) { t.Shards = &model.Shards{Count: 2} })
	for want, tasks := range map[string][]model.Task{"resume": {parts}, model.DoubtOtherRun: {parts, task("merge", "part")}} {
		l := newLab(t, tasks...)
		failed := l.night(map[string]int{"part/1": 1})
		l.night(nil)
		if got := summary(l.planner().MakeUp(l.timeOf(failed), Request{})); got != want {
			t.Errorf("the plan is %s, want %s", got, want)
		}
	}
}

func TestARunOfAnotherOverlapGroupIsNoDoubt(t *testing.T) {
	l := newLab(t, pipeline()...)
	l.change(func(s *model.JobSpec) {
		s.Params, s.OverlapBy, s.RunOverlap = []model.Param{{Name: "table", Default: new("a")}}, []string{"table"}, model.OverlapQueue
	})
	failed := l.night(loadFails)
	for _, c := range [][2]string{{"b", "resume"}, {"a", model.DoubtOtherRun}} {
		l.Do(model.OpStartRun, fsm.StartRun{At: l.now, ID: c[0], Job: job, Params: map[string]string{"table": c[0]}})
		l.play(nil)
		if got := summary(l.planner().MakeUp(l.timeOf(failed), Request{})); got != c[1] {
			t.Errorf("after a run for table %s, the plan is %s", c[0], got)
		}
	}
}

func TestAResumeThatFailsAgainOffersTheOtherAnswersFirst(t *testing.T) {
	for _, makeUp := range []string{"", model.MakeUpKeep} {
		l := newLab(t, pipeline()...)
		l.change(func(s *model.JobSpec) { s.MakeUp = makeUp })
		failed := l.night(loadFails)
		l.heal(model.Answer{}, loadFails, failed)
		plan := l.planner().MakeUp(l.timeOf(failed), Request{})
		if summary(plan) != model.DoubtFailedAgain {
			t.Fatalf("with make_up %q, the plan is %s", makeUp, summary(plan))
		}
		if q := l.ask(plan); q.Choices[0].Command != "--from-task extract" || q.Choices[1].Command != "--again" {
			t.Errorf("the question is %q", q.Lines())
		}
	}
}

func TestThePlannerFollowsCalledRuns(t *testing.T) {
	l := newLab(t, task("first"))
	child := fsmtest.Spec("child")
	child.Tasks = pipeline()
	l.Put(l.now, child)
	l.change(func(s *model.JobSpec) {
		s.Tasks = []model.Task{{Name: "call", Driver: model.DriverJob, Other: &model.OtherJob{Job: "child"}}}
	})
	failed := l.night(loadFails)
	if got := summary(l.planner().MakeUp(l.timeOf(failed), Request{})); got != "resume" {
		t.Errorf("the plan is %s", got)
	}
	l.night(nil)
	if d := l.planner().MakeUp(l.timeOf(failed), Request{}).Doubts; len(d) != 1 || d[0].Tasks[0] != "call" || !strings.Contains(d[0].Text, "called job child") {
		t.Errorf("after a later call, the doubts are %+v", d)
	}
	child.MakeUp = model.MakeUpKeep
	l.Put(l.now, child)
	if ran := l.heal(model.Answer{}, nil, failed); ran != "load" {
		t.Errorf("with the answer of the called job, the heal runs %q", ran)
	}
}

func TestANewRunNeedsAgainIfWorkHasSucceeded(t *testing.T) {
	for want, codes := range map[string]map[string]int{
		"no_resume":  nil,
		"no_resume ": loadFails,
		"new":        {"extract": 1},
		"new ":       {"extract": skipCode},
	} {
		l := newLab(t, pipeline()...)
		run := l.night(codes)
		if got := summary(l.planner().NewRun(l.timeOf(run), nil, Request{})); got != strings.TrimSpace(want) {
			t.Errorf("with the exit codes %v, the plan is %s", codes, got)
		}
	}
}

func TestARetryKnowsWhatALaterAttemptHasDone(t *testing.T) {
	l := newLab(t, pipeline()...)
	failed := l.night(map[string]int{"extract": 1})
	l.heal(model.Answer{}, loadFails, failed)
	if plan, err := l.planner().Run(failed, Retry{}); err != nil || summary(plan) != model.DoubtRepeats {
		t.Errorf("the plan is %+v, %v", plan, err)
	}
}

func TestOnlyAPersonAnswersForARestore(t *testing.T) {
	l := newLab(t, task("load"))
	l.change(func(s *model.JobSpec) { s.MakeUp = model.MakeUpAgain })
	failed := l.night(loadFails)
	for want, keep := range map[string]bool{model.DoubtUnknown: false, "new": true} {
		if got := summary(l.planner().MakeUp(l.timeOf(failed), Request{Unknown: "a restore", Answer: model.Answer{Keep: keep}})); got != want {
			t.Errorf("with keep = %t, the plan is %s", keep, got)
		}
	}
}

func TestASkippedMakeUpIsAskedAboutAndCanBeAccepted(t *testing.T) {
	l := newLab(t, task("load"))
	failed := l.night(loadFails)
	l.heal(model.Answer{}, map[string]int{"load": skipCode}, failed)
	plan := l.planner().MakeUp(l.timeOf(failed), Request{})
	if fix := l.planner().RetryFor(plan); summary(plan) != model.DoubtSkipped || fix == nil || !strings.HasSuffix(fix.Command, "--mark-done load") {
		t.Errorf("the plan is %s, and its retry is %+v", summary(plan), fix)
	}
}

func TestARetryContinuesItsLoadFromTheTimeBefore(t *testing.T) {
	l := newLab(t, task("first"), reader("load", "first"))
	l.night(nil)
	first, second := l.night(loadFails), l.night(loadFails)
	for _, run := range []*model.Run{first, second} {
		plan, err := l.planner().Run(run, Retry{Request: Request{Answer: model.Answer{Keep: true}}})
		if err != nil {
			t.Fatal(err)
		}
		l.Do(model.OpRetryRunWithOptions, plan.Resume)
		l.play(nil)
	}
	if since := l.Store.Read().Run(second.ID).TaskLastSuccess["load"]; since != first.For {
		t.Errorf("the second run loads since %s, want %s", since, first.For)
	}
}

func TestADryRunIsNotUpdatedIntoARealOne(t *testing.T) {
	l := newLab(t, task("load"))
	l.change(func(s *model.JobSpec) { s.Params = []model.Param{{Name: "dry", Default: new("no")}} })
	l.Do(model.OpStartRun, fsm.StartRun{At: l.now, ID: "dry", Job: job, Params: map[string]string{"dry": "yes"}})
	l.play(loadFails)
	l.change(func(s *model.JobSpec) { s.Params = nil })
	for want, update := range map[string]bool{"resume": false, model.DoubtParamGone: true} {
		if plan, err := l.planner().Run(l.Store.Read().Run("dry"), Retry{Update: update}); err != nil || summary(plan) != want {
			t.Errorf("with update = %t, the plan is %+v, %v", update, plan, err)
		}
	}
	fromTask := Retry{Update: true, Request: Request{Answer: model.Answer{FromTasks: []string{"load"}}}}
	if plan, err := l.planner().Run(l.Store.Read().Run("dry"), fromTask); err != nil || summary(plan) != model.DoubtParamGone {
		t.Errorf("with a task to repeat, the plan is %+v, %v", plan, err)
	}
}

func TestARunThatLacksAResultCanBeHealedFromItsTask(t *testing.T) {
	l := newLab(t, task("charge"), task("extract", "charge"), task("load", "extract"))
	failed := l.night(loadFails)
	l.change(func(s *model.JobSpec) { s.Tasks[2].Args = []string{"${tasks.extract.output}"} })
	plan := l.planner().MakeUp(l.timeOf(failed), Request{})
	q := l.ask(plan)
	if summary(plan) != model.DoubtNoResume || q.Choices[0].Command != "--from-task extract" {
		t.Errorf("the question is %q", q.Lines())
	}
}

func TestALoadThatPassesOnAFileIsNeitherLostNorRepeatedUnasked(t *testing.T) {
	for _, c := range []struct{ value, makeUp, want string }{
		{"task_last_success", model.MakeUpNextRun, model.DoubtOtherRun}, // the later run has continued after the lost data
		{"last_success", model.MakeUpNextRun, "covered"},
		{"last_success", "", model.DoubtLoaded},
	} {
		l := newLab(t, with(task("extract"), func(t *model.Task) { t.Args = []string{"${run." + c.value + "}"} }), task("load", "extract"))
		l.change(func(s *model.JobSpec) { s.MakeUp = c.makeUp })
		l.night(nil)
		failed := l.night(loadFails)
		l.night(nil)
		if got := summary(l.planner().MakeUp(l.timeOf(failed), Request{})); !strings.Contains(got, c.want) {
			t.Errorf("%+v: the plan is %s", c, got)
		}
	}
}

func TestAQuestionSaysThatItsTimesMayNeedDifferentAnswers(t *testing.T) {
	for second, want := range map[string]bool{"load": false, "report": true} {
		l := newLab(t, task("extract"), task("load", "extract"), task("report", "load"))
		runs := []*model.Run{l.night(loadFails), l.night(map[string]int{second: 1})}
		l.night(nil)
		plans := []*Plan{l.planner().MakeUp(l.timeOf(runs[0]), Request{}), l.planner().MakeUp(l.timeOf(runs[1]), Request{})}
		q := l.ask(plans...)
		if got := strings.Contains(strings.Join(q.Advice, ""), "narrow --from"); got != want {
			t.Errorf("after a failure of %s, the advice is %q", second, q.Advice)
		}
	}
}

func TestTheOfferToMarkATaskAfterARestoreIsNotAskedAboutAgain(t *testing.T) {
	l := newLab(t, task("load"))
	failed := l.night(loadFails)
	plan := l.planner().MakeUp(l.timeOf(failed), Request{Unknown: "a restore hides the outcome"})
	if choice := l.planner().RetryFor(plan); choice == nil || !strings.HasSuffix(choice.Command, "--mark-done load --keep") {
		t.Errorf("the choice is %+v", choice)
	}
}
