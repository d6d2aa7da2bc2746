package redo

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

// models has two branches, which the task report joins.
func models() []model.Task {
	return []model.Task{task("stage"), task("orders", "stage"), task("customers", "stage"), task("revenue", "orders"), task("report", "revenue", "customers")}
}

func readsOutput(t model.Task, source string) model.Task {
	t.Args = []string{"${tasks." + source + ".output}"}
	return t
}

// repeatFrom queues some times for a run from a task, and returns the shards that then ran.
func (l *lab) repeatFrom(name string, codes map[string]int, runs ...*model.Run) string {
	l.t.Helper()
	l.now += second
	request := fsm.BackfillJob{Job: job}
	for _, run := range runs {
		request.Times = append(request.Times, fsm.BackfillTime{Time: run.For})
	}
	l.Do(model.OpQueueBackfills, fsm.QueueBackfills{
		At: l.now, Trigger: model.TriggerBackfill, Again: true, Anew: true, Answer: &model.Answer{FromTasks: []string{name}, Keep: true}, Jobs: []fsm.BackfillJob{request},
	})
	return l.play(codes)
}

func (l *lab) startSide(part model.RunPart) (id string, err error) {
	planned, err := l.planner().SidePart(job, nil, 0, Part{RunPart: part, Keep: true})
	if err == nil {
		id = fmt.Sprint("side", int64(l.now))
		l.Do(model.OpStartRun, fsm.StartRun{At: l.now, ID: id, Job: job, Part: planned})
	}
	return id, err
}

func (l *lab) latestOf(run *model.Run) *model.Run {
	return l.Store.Read().Run(l.Store.Read().Backfill(job, run.For).RunID)
}

func TestAPartRepeatsATaskAndItsDependentsForEachTime(t *testing.T) {
	tasks := models()
	tasks[1] = readsOutput(tasks[1], "stage")
	l := newLab(t, tasks...)
	first, second := l.night(nil), l.night(nil)
	for range 2 { // the second time, the outputs come from a part
		if ran := l.repeatFrom("orders", nil, first, second); ran != "orders revenue report orders revenue report" {
			t.Errorf("the backfill runs %q", ran)
		}
		again := l.latestOf(first)
		if stage := l.Store.Read().Task(again.ID, "stage"); again.State != model.RunSucceeded || again.Side || stage.Output != "output of "+first.ID {
			t.Errorf("the run is %s, and its task stage is %+v", again.State, stage)
		}
	}
}

func TestAFailedPartIsResumedAndNeverReplacedByTheWholeJob(t *testing.T) {
	l := newLab(t, models()...)
	night := l.night(nil)
	l.repeatFrom("orders", map[string]int{"orders": 1}, night)
	if fsm.UndoneAs(l.Store.Read(), nil, l.timeOf(night).Requested) != model.UndoneFailed {
		t.Error("the time counts as done")
	}
	l.change(func(s *model.JobSpec) { s.Tasks[0].Args, s.Tasks[1].Args = []string{"new"}, []string{"fixed"} })
	if ran := l.heal(model.Answer{}, nil, night); ran != "orders revenue report" {
		t.Errorf("the heal runs %q", ran)
	}
}

func TestAPartDoesNotFinishATimeWhoseOtherTasksHaveFailed(t *testing.T) {
	l := newLab(t, models()...)
	night := l.night(map[string]int{"customers": 1})
	if _, err := l.planner().PartOfTime(l.timeOf(night), model.Answer{FromTasks: []string{"orders"}}); !errors.Is(err, ErrNotDone) {
		t.Errorf("the plan returns %v", err)
	}
	if ran := l.repeatFrom("orders", nil, night); ran != "" {
		t.Errorf("the backfill runs %q", ran)
	}
}

func TestChosenTasksKeepTheirOrderAcrossThoseLeftOut(t *testing.T) {
	for want, codes := range map[string]map[string]int{"orders report": nil, "orders": {"orders": 1}} {
		l := newLab(t, models()...)
		l.night(nil)
		id, err := l.startSide(model.RunPart{Tasks: []string{"orders", "report"}, Only: true})
		if ran := l.play(codes); err != nil || ran != want || !l.Store.Read().Run(id).Side {
			t.Errorf("the run runs %q, want %q: %v", ran, want, err)
		}
	}
}

func TestAPartKeepsTheDecisionsOfItsSource(t *testing.T) {
	l := newLab(t, task("monday"), task("orders"), task("weekly", "monday", "orders"))
	night := l.night(map[string]int{"monday": skipCode})
	if ran := l.repeatFrom("orders", nil, night); ran != "orders" {
		t.Errorf("the backfill runs %q", ran)
	}
}

func TestAPartAsksItsApprovalsAgain(t *testing.T) {
	spec := &model.JobSpec{Tasks: []model.Task{{Name: "ok", Driver: model.DriverApproval}, task("build", "ok"), task("ship", "build")}}
	if selected, _ := (&model.RunPart{Tasks: []string{"ship"}}).Selected(spec); !selected["ok"] || selected["build"] {
		t.Errorf("the part selects %v", selected)
	}
}

func TestAPartMovesNoLastSuccess(t *testing.T) {
	l := newLab(t, task("first"), reader("load", "first"))
	night := l.night(nil)
	if _, err := l.startSide(model.RunPart{Tasks: []string{"load"}}); err != nil || l.play(nil) != "load" {
		t.Fatal(err)
	}
	version := l.Store.Read().LatestVersion(job)
	if until := fsm.LoadedUntil(l.Store.Read(), night, version, version.Task("load")); until != night.For {
		t.Errorf("the data counts as loaded until %s", until)
	}
}

func TestAPartWithoutItsInputsIsRefused(t *testing.T) {
	sensitive := with(task("first"), func(t *model.Task) { t.Sensitive = true })
	sharded := with(task("second", "first"), func(t *model.Task) { t.Shards = &model.Shards{ItemsFrom: "first"} })
	plain := with(task("first"), func(t *model.Task) { t.ExitCodes = nil })
	for name, c := range map[string]struct {
		tasks  []model.Task
		codes  map[string]int
		chosen string
		want   string
	}{
		"an unknown task":    {pipeline(), nil, "lode", `no task "lode"`},
		"no success":         {[]model.Task{plain, readsOutput(task("second", "first"), "first")}, map[string]int{"second": 1}, "second", "task first has an output"},
		"a sensitive output": {[]model.Task{sensitive, readsOutput(task("second", "first"), "first")}, nil, "second", "task first has an output"},
		"a list":             {[]model.Task{plain, sharded}, nil, "second", "task first lists the items"},
		"an unknown check":   {pipeline(), loadFails, "load", "task extract decides"},
		"a skipped ancestor": {append(pipeline(), task("other")), map[string]int{"extract": skipCode}, "load", "task extract was skipped"},
	} {
		l := newLab(t, c.tasks...)
		l.night(c.codes)
		if _, err := l.startSide(model.RunPart{Tasks: []string{c.chosen}}); err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%s: the request returns %v", name, err)
		}
	}
}

func TestABackfillLimitsTheLastSuccessOfItsRun(t *testing.T) {
	l := newLab(t, reader("load"))
	l.night(nil)
	night := l.night(nil)
	from := night.For - 3*day
	l.Do(model.OpQueueBackfills, fsm.QueueBackfills{
		At: l.now, Trigger: model.TriggerBackfill, Again: true, Anew: true, Jobs: []fsm.BackfillJob{{Job: job, Times: []fsm.BackfillTime{{Time: night.For, LoadsFrom: from}}}},
	})
	l.play(loadFails)
	first := l.latestOf(night)
	l.heal(model.Answer{Keep: true}, nil, night)
	if healed := l.latestOf(night); first.TaskLastSuccess["load"] != from || healed.TaskLastSuccess["load"] != from || healed.State != model.RunSucceeded {
		t.Errorf("the run loads since %s, and its heal since %s; want %s", first.TaskLastSuccess["load"], healed.TaskLastSuccess["load"], from)
	}
}

// repeatPart returns the command with which a retry repeats a part of a successful run.
func (l *lab) repeatPart(run *model.Run, name string) fsm.StartRun {
	planned, err := l.planner().PartOfRun(job, run, Part{RunPart: model.RunPart{Tasks: []string{name}}, Keep: true})
	if err != nil {
		l.t.Fatal(err)
	}
	cmd := fsm.StartRun{At: l.now, ID: "part", Job: job, Time: run.RunTime(), Part: planned}
	if run.For != 0 {
		cmd.For = &fsm.BackfillTime{Time: run.For}
	}
	return cmd
}

func TestAPartDoesNotTakeThePlaceOfAQueuedTime(t *testing.T) {
	l := newLab(t, task("extract"), task("load", "extract"))
	night := l.night(nil)
	l.Do(model.OpQueueBackfills, fsm.QueueBackfills{
		At: l.now, Trigger: model.TriggerBackfill, Again: true, Anew: true, Jobs: []fsm.BackfillJob{{Job: job, Times: []fsm.BackfillTime{{Time: night.For}}}},
	})
	if result, _ := l.Entry(model.OpStartRun, l.repeatPart(night, "load")); !errors.Is(result.Err, model.ErrConflict) {
		t.Errorf("the request returns %v", result.Err)
	}
}

func TestAPartDoesNotEndTheFailureOfAnotherTask(t *testing.T) {
	l := newLab(t, task("load"), task("other"))
	l.change(func(s *model.JobSpec) { s.Schedules = nil })
	at := l.now - day
	for i, codes := range []map[string]int{nil, loadFails} {
		l.Do(model.OpStartRun, fsm.StartRun{At: l.now, ID: fmt.Sprint("whole", i), Job: job, Time: at})
		l.play(codes)
	}
	before := l.Store.Read().Stats(job).LastSuccessAt
	l.Do(model.OpStartRun, l.repeatPart(l.Store.Read().Run("whole0"), "other"))
	l.play(nil)
	if stats := l.Store.Read().Stats(job); stats.FailedInRow == 0 || stats.LastSuccessAt != before {
		t.Errorf("the job's counts are %+v", stats)
	}
}
