package redo

import (
	"testing"

	"github.com/rota-scheduler/rota/fsm/fsmtest"
	"github.com/rota-scheduler/rota/fsm/model"
)

// newCallingLab returns a lab whose job calls a job with one task, and then runs the task report.
func newCallingLab(t *testing.T, called model.Task) (*lab, model.JobSpec) {
	l, child := newLab(t, task("report")), fsmtest.Spec("child")
	child.Tasks = []model.Task{called}
	l.Put(l.now, child)
	l.change(func(s *model.JobSpec) {
		s.Tasks = []model.Task{{Name: "call", Driver: model.DriverJob, Other: &model.OtherJob{Job: "child"}}, task("report", "call")}
	})
	return l, child
}

func TestACalledLoadContinuesFromTheTimeBefore(t *testing.T) {
	l, _ := newCallingLab(t, reader("load"))
	l.night(nil)
	first, second := l.night(loadFails), l.night(loadFails)
	for _, run := range []*model.Run{first, second} {
		l.Do(model.OpRetryRunWithOptions, new(Retry).Command(l.Store.Read(), run, l.now))
		l.play(nil)
	}
	v := l.Store.Read()
	if since := v.Run(v.Task(second.ID, "call").Child).TaskLastSuccess["load"]; since != first.For {
		t.Errorf("the second run loads since %s, want %s", since, first.For)
	}
}

func TestOnlyANewRunIsOfferedForACalledLoadWithoutALastSuccess(t *testing.T) {
	l, _ := newCallingLab(t, reader("load"))
	failed := l.night(loadFails)
	l.night(nil)
	l.heal(model.Answer{Keep: true}, loadFails, failed) // a node refuses to start the load
	plan := l.planner().MakeUp(l.timeOf(failed), Request{Answer: model.Answer{Keep: true}})
	if got := summary(plan); got != model.DoubtFullLoad {
		t.Errorf("the plan is %s", got)
	}
}

func TestACallWithExpressionsIsAskedAboutBeforeItLoadsAgain(t *testing.T) {
	l, child := newCallingLab(t, reader("load"))
	child.Params = []model.Param{{Name: "table", Default: new("")}}
	l.Put(l.now, child)
	l.change(func(s *model.JobSpec) {
		s.Params = []model.Param{{Name: "table", Default: new("orders")}}
		other := &model.OtherJob{Job: "child", Params: map[string]string{"table": "${params.table}"}}
		s.Tasks = []model.Task{task("check"), {Name: "call", Driver: model.DriverJob, Other: other, DependsOn: []string{"check"}}}
	})
	l.night(nil)
	failed := l.night(map[string]int{"check": 1})
	l.night(nil)
	if got := summary(l.planner().MakeUp(l.timeOf(failed), Request{})); got != model.DoubtLoaded {
		t.Errorf("the plan is %s", got)
	}
}

func TestAKeptCallIsAsOutdatedAsItsTasks(t *testing.T) {
	for name, want := range map[string]string{"plain": "resume", "sensitive": model.DoubtOutdated, "changed": model.DoubtOutdated} {
		l, child := newCallingLab(t, with(task("extract"), func(t *model.Task) { t.Sensitive = name == "sensitive" }))
		failed := l.night(map[string]int{"report": 1})
		if name == "changed" {
			child.Tasks = []model.Task{with(task("extract"), func(t *model.Task) { t.Args = []string{"x"} })}
			l.Put(l.now, child)
		}
		if got := summary(l.planner().MakeUp(l.timeOf(failed), Request{})); got != want {
			t.Errorf("%s: the plan is %s, want %s", name, got, want)
		}
	}
}

func TestKeepIsNotOfferedForACalledRunThatCannotResume(t *testing.T) {
	l, child := newCallingLab(t, task("extract"))
	child.Tasks = append(child.Tasks, task("load", "extract"))
	l.Put(l.now, child)
	failed := l.night(loadFails)
	child.Tasks[1].Args = []string{"${tasks.extract.output}"} // the failed run has not collected that output
	l.Put(l.now, child)
	plan := l.planner().MakeUp(l.timeOf(failed), Request{})
	q := l.ask(plan)
	if summary(plan) != model.DoubtNoResume || q.Choices[0].Command != "--from-task call" {
		t.Errorf("the plan is %s, and the question is %q", summary(plan), q.Lines())
	}
}
