package redo

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/fsmtest"
	"github.com/rota-scheduler/rota/fsm/model"
)

const (
	second   = model.Time(time.Second)
	day      = 24 * 3600 * second
	skipCode = 3
)

var job = fsmtest.Key("a")

// lab runs the nights of the job a, as backfills of the days before now.
type lab struct {
	*fsmtest.State
	t      *testing.T
	spec   model.JobSpec
	now    model.Time
	nights int
}

func newLab(t *testing.T, tasks ...model.Task) *lab {
	l := &lab{State: fsmtest.New(t), t: t, now: 20_000 * day, spec: fsmtest.Spec("a", model.Schedule{Every: model.Day})}
	l.Register(l.now, "n1", 1, 100)
	l.change(func(s *model.JobSpec) { s.Tasks = tasks })
	return l
}

func (l *lab) change(edit func(*model.JobSpec)) {
	l.spec.Tasks = slices.Clone(l.spec.Tasks)
	edit(&l.spec)
	l.Put(l.now, l.spec)
}

func (l *lab) planner() *Planner { return &Planner{View: l.Store.Read(), Now: l.now} }

func task(name string, after ...string) model.Task {
	return model.Task{Name: name, Driver: model.DriverExec, Command: "true", DependsOn: after, ExitCodes: &model.ExitCodes{Skip: []int{skipCode}}}
}

func with(t model.Task, edit func(*model.Task)) model.Task {
	edit(&t)
	return t
}

// night runs the next time. codes has the exit codes of tasks or shards.
func (l *lab) night(codes map[string]int) *model.Run {
	l.t.Helper()
	l.nights++
	l.now += second
	at := 19_900*day + model.Time(l.nights)*day
	l.Do(model.OpQueueBackfills, fsm.QueueBackfills{At: l.now, Trigger: model.TriggerBackfill, Jobs: []fsm.BackfillJob{{Job: job, Times: []fsm.BackfillTime{{Time: at}}}}})
	l.play(codes)
	return l.Store.Read().Run(l.Store.Read().Backfill(job, at).RunID)
}

// play does what the leader and a node would do until nothing is left, and returns the names of the shards that ran.
func (l *lab) play(codes map[string]int) string {
	l.t.Helper()
	var ran []string
	for range 100 {
		l.now += second
		v := l.Store.Read()
		if b := l.timeToPlan(); b != nil {
			l.Do(model.OpDecideQueuedTime, l.planner().Queued(b))
		} else if s := fsm.First(v.FollowingWaits()); s != nil && (!s.Wait.HasChild() || v.MustCollect(s)) {
			l.decideCall(s)
		} else if s := firstToPlace(v); s != nil {
			ran = append(ran, l.end(s, codes))
		} else {
			return strings.Join(ran, " ")
		}
	}
	l.t.Fatal("the work does not end")
	return ""
}

// timeToPlan returns a queued time that the leader would decide about, or nil.
func (l *lab) timeToPlan() *model.Backfill {
	v := l.Store.Read()
	for key := range v.JobsWithQueuedBackfills() {
		if b := fsm.TimeToPlan(v, key); b != nil && l.planner().WhyQueuedTimeWaits(b) == "" {
			return b
		}
	}
	return nil
}

// firstToPlace returns the first pending shard that no pause holds, or nil.
func firstToPlace(v *fsm.View) *model.Shard {
	for s := range v.Pending() {
		if !v.Run(s.RunID).Held {
			return s
		}
	}
	return nil
}

func (l *lab) decideCall(s *model.Shard) {
	d := fsm.DecisionOn(s, fsm.WaitCollect, "")
	if !s.Wait.HasChild() {
		d.Action, d.Version = fsm.WaitCall, l.Store.Read().Job(fsmtest.Key(s.Wait.Job)).Version
	}
	l.Do(model.OpDecideWaits, fsm.DecideWaits{At: l.now, Decisions: []fsm.WaitDecision{d}})
}

func (l *lab) end(s *model.Shard, codes map[string]int) (name string) {
	if name = s.Task; s.Count > 1 {
		name += fmt.Sprint("/", s.Index)
	}
	l.Do(model.OpArmShards, fsm.ArmShards{At: l.now, Placements: []fsm.Placement{{AttemptRef: s.Ref(), Node: "n1", Incarnation: 1}}})
	report := fsm.AttemptReport{AttemptRef: l.Store.Read().Shard(s.RunID, s.Task, s.Index).Ref(), Kind: fsm.ReportEnded, StartedAt: l.now, EndedAt: l.now + 1}
	report.Output, report.Items, report.Listed = "output of "+s.RunID, []string{"item"}, true
	if report.Outcome, report.ExitCode = model.AttemptSucceeded, codes[name]; report.ExitCode != 0 {
		report.Outcome = model.AttemptFailed
	}
	l.Do(model.OpReportAttempts, fsm.ReportAttempts{At: l.now + 1, Node: "n1", Incarnation: 1, Reports: []fsm.AttemptReport{report}})
	return name
}

func (l *lab) timeOf(run *model.Run) Time {
	v, key, at := l.Store.Read(), run.JobKey(), run.FireTime()
	return Time{Job: key, Due: fsm.BackfillTime{Time: at}, Row: v.Fire(key, at), Requested: v.Backfill(key, at)}
}

// heal queues the times of some runs with an answer, and returns the shards that then ran.
func (l *lab) heal(answer model.Answer, codes map[string]int, runs ...*model.Run) string {
	l.t.Helper()
	l.now += second
	request := fsm.BackfillJob{Job: job}
	for _, run := range runs {
		request.Times = append(request.Times, fsm.BackfillTime{Time: run.For})
	}
	l.Do(model.OpQueueBackfills, fsm.QueueBackfills{At: l.now, Trigger: model.TriggerHeal, Again: true, Undone: true, Answer: &answer, Jobs: []fsm.BackfillJob{request}})
	return l.play(codes)
}

// ask returns the question for some plans. Its commands consist of their answers.
func (l *lab) ask(plans ...*Plan) *model.Question {
	return l.planner().AskAboutTimes(plans, func(_ model.Range, flags ...string) string { return strings.Join(flags, " ") })
}

// askAbout returns the question that a heal of some runs' times would ask, or nil.
func (l *lab) askAbout(runs ...*model.Run) *model.Question {
	var plans []*Plan
	for _, run := range runs {
		plans = append(plans, l.planner().MakeUp(l.timeOf(run), Request{}))
	}
	return l.ask(plans...)
}

// choiceOf returns the choice of a question that has the given answer, or nil.
func choiceOf(q *model.Question, answer string) *model.Choice {
	for i := 0; q != nil && i < len(q.Choices); i++ {
		if q.Choices[i].Answer == answer {
			return &q.Choices[i]
		}
	}
	return nil
}

// runSide starts the side run of a rebuild, and returns the shards that ran.
func (l *lab) runSide(step model.Rebuild, tasks []string, codes map[string]int) string {
	l.t.Helper()
	key := fsmtest.Key(step.Job)
	part, err := l.planner().SidePart(key, nil, step.Time, Part{RunPart: model.RunPart{Tasks: tasks, Only: true}})
	if err != nil {
		l.t.Fatal(err)
	}
	l.Do(model.OpStartRun, fsm.StartRun{At: l.now, ID: fmt.Sprint("rebuild", int64(l.now)), Job: key, Time: step.Time, Part: part})
	return l.play(codes)
}

// planRetry returns the plan for a retry that must be possible.
func (l *lab) planRetry(id string, r Retry) *Plan {
	l.t.Helper()
	plan, err := l.planner().Run(l.Store.Read().Run(id), r)
	if err != nil {
		l.t.Fatal(err)
	}
	return plan
}

// rebuild does what the command of such a choice does, and returns the shards that ran.
func (l *lab) rebuild(choice model.Choice) string {
	l.t.Helper()
	var ran []string
	for _, step := range choice.Rebuilds {
		ran = append(ran, l.runSide(step, choice.Tasks, nil))
		plan := l.planRetry(step.RunID, Retry{Rebuilt: true})
		if len(plan.Doubts) > 0 {
			l.t.Fatalf("after the side run, the doubts are %+v", plan.Doubts)
		}
		l.Do(model.OpRetryRunWithOptions, plan.Resume)
		ran = append(ran, l.play(nil))
	}
	return strings.Join(ran, " ")
}

// summary describes a plan as the kinds of its doubts, or else as its action.
func summary(plan *Plan) string {
	var kinds []string
	for _, d := range plan.Doubts {
		kinds = append(kinds, d.Kind)
	}
	switch {
	case len(kinds) > 0:
		return strings.Join(slices.Compact(kinds), " ")
	case plan.Covered:
		return "covered"
	case plan.Resume != nil:
		return "resume"
	}
	return "new"
}
