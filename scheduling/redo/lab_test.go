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
		if b := fsm.TimeToPlan(v, job); b != nil {
			l.Do(model.OpDecideQueuedTime, l.planner().Queued(b))
		} else if s := fsm.First(v.FollowingWaits()); s != nil && (!s.Wait.HasChild() || v.MustCollect(s)) {
			l.decideCall(s)
		} else if s := fsm.First(v.Pending()); s != nil {
			ran = append(ran, l.end(s, codes))
		} else {
			return strings.Join(ran, " ")
		}
	}
	l.t.Fatal("the work does not end")
	return ""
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
	return Time{Job: job, Due: fsm.BackfillTime{Time: run.For}, Requested: l.Store.Read().Backfill(job, run.For)}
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
