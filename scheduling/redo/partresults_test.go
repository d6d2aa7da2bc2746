package redo

import (
	"fmt"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

func TestAPartNeedsKeepIfEarlierResultsMayBeGone(t *testing.T) {
	const replaced = "may have removed or replaced the results of task extract"
	workspace := func(s *model.JobSpec) { s.Workspace = true }
	for name, c := range map[string]struct {
		tasks        []model.Task
		before       func(*model.JobSpec)
		then         func(*lab)
		chosen, want string
		// wantIfStored is the refusal under make_up = "keep".
		wantIfStored string
	}{
		"nothing since":       {tasks: pipeline(), chosen: "load", want: replaced},
		"a plain last task":   {tasks: append(pipeline(), cleanup("")), chosen: "load", want: replaced},
		"a later run":         {tasks: pipeline(), then: laterNight, chosen: "load", want: replaced},
		"the first task":      {tasks: pipeline(), before: workspace, then: laterNight, chosen: "extract"},
		"an unrelated branch": {tasks: []model.Task{task("other"), task("load")}, then: laterNight, chosen: "load"},
		"a workspace":         {tasks: pipeline(), before: workspace, chosen: "load", want: "empty workspace", wantIfStored: "empty workspace"},
		"a cleanup":           {tasks: append(pipeline(), cleanup(model.RunIfAllDone)), chosen: "load", want: "task cleanup has run", wantIfStored: "task cleanup has run"},
		"an idle handler":     {tasks: append(pipeline(), cleanup(model.RunIfAnyFailed)), chosen: "load", want: replaced},
	} {
		t.Run(name, func(t *testing.T) {
			l := newLab(t, c.tasks...)
			if c.before != nil {
				l.change(c.before)
			}
			night := l.night(nil)
			if c.then != nil {
				c.then(l)
			}
			check := func(keep bool, want string) {
				t.Helper()
				_, err := l.planner().PartOfTime(l.timeOf(night), model.Answer{FromTasks: []string{c.chosen}, Keep: keep})
				if (err == nil) != (want == "") || !strings.Contains(fmt.Sprint(err), want) {
					t.Errorf("with keep = %t and make_up = %q, the plan returns %v, want %q", keep, l.spec.MakeUp, err, want)
				}
			}
			check(false, c.want)
			check(true, "")
			l.change(func(s *model.JobSpec) { s.MakeUp = model.MakeUpKeep })
			check(false, c.wantIfStored)
		})
	}
}

func TestAQueuedPartWithoutAnAnswerIsDropped(t *testing.T) {
	l := newLab(t, pipeline()...)
	night := l.night(nil)
	l.now += second
	l.Do(model.OpQueueBackfills, fsm.QueueBackfills{
		At: l.now, Trigger: model.TriggerBackfill, Again: true, Anew: true, Answer: &model.Answer{FromTasks: []string{"load"}},
		Jobs: []fsm.BackfillJob{{Job: job, Times: []fsm.BackfillTime{{Time: night.For}}}},
	})
	if ran := l.play(nil); ran != "" {
		t.Errorf("the backfill runs %q", ran)
	}
}

func TestAFailedPartIsAskedAboutAfterAnotherRun(t *testing.T) {
	l := newLab(t, pipeline()...)
	night := l.night(nil)
	l.repeatFrom("load", loadFails, night)
	l.night(nil)
	q := l.askAbout(night)
	if choiceOf(q, model.ChoiceKeep) == nil || choiceOf(q, model.ChoiceAgain) == nil || choiceOf(q, model.ChoiceFromTask) != nil {
		t.Fatalf("the question of the heal is %+v", q)
	}
	plan, err := l.planner().Run(l.latestOf(night), Retry{})
	if err != nil {
		t.Fatal(err)
	}
	if q := l.planner().AskAboutRun(plan); choiceOf(q, model.ChoiceKeep) == nil || choiceOf(q, model.ChoiceAgain) != nil {
		t.Errorf("the question of the retry is %+v", q)
	}
}

func TestACleanupInAPartCountsForLaterParts(t *testing.T) {
	l := newLab(t, append(pipeline(), cleanup(model.RunIfAnyFailed))...)
	l.change(func(s *model.JobSpec) { s.MakeUp = model.MakeUpKeep })
	l.night(nil)
	part := model.RunPart{Tasks: []string{"load"}}
	id, err := l.startSide(part)
	if ran := l.play(loadFails); err != nil || ran != "load cleanup" {
		t.Fatalf("the part runs %q: %v", ran, err)
	}
	if _, err := l.planner().SidePart(job, nil, 0, Part{RunPart: part}); err == nil {
		t.Error("a further part is accepted")
	}
	if plan := l.planRetry(id, Retry{}); summary(plan) != model.DoubtCleanup {
		t.Errorf("the plan of its retry is %s", summary(plan))
	}
}

func TestAPartWithoutTheKeptTasksIsNoDoubtUnlessItCleansUp(t *testing.T) {
	for chosen, want := range map[string]string{"other": "resume", "extract": model.DoubtOtherRun, "sweep": model.DoubtOtherRun} {
		l := newLab(t, append(pipeline(), task("other"), with(task("sweep", "other"), func(t *model.Task) { t.RunIf = model.RunIfAllDone }))...)
		l.night(nil)
		failed := l.night(loadFails)
		if _, err := l.startSide(model.RunPart{Tasks: []string{chosen}, Only: true}); err != nil {
			t.Fatal(err)
		}
		l.play(nil)
		if got := summary(l.planRetry(failed.ID, Retry{})); got != want {
			t.Errorf("after a run of task %s, the plan is %s, want %s", chosen, got, want)
		}
	}
}
