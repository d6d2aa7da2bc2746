package scheduling

import (
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/mask"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/cronspec"
	"github.com/rota-scheduler/rota/scheduling/expr"
)

// taskInputs evaluates the texts of a task that has no node, and keeps track of the secrets that they may contain.
type taskInputs struct {
	*expr.Evaluator
	scope   expr.Scope
	view    *fsm.View
	task    *model.Task
	secrets []string
}

// newTaskInputs returns the inputs of a task of an active run.
func newTaskInputs(v *fsm.View, run *model.Run, task string) (*taskInputs, error) {
	spec := v.Spec(run)
	in := &taskInputs{view: v, task: v.TaskSpec(run, task), secrets: slices.Clone(run.ParamSecrets())}
	name, _ := spec.Zone()
	zone, err := expr.Zone(name)
	if err != nil {
		return nil, fmt.Errorf("the leader lacks the job's time zone: %w", err)
	}
	in.scope = expr.Scope{Run: run, Zone: zone, Params: spec.Params, Value: in.output, Mask: in.mask}
	in.Evaluator = expr.NewEvaluator(in.task, in.scope)
	return in, nil
}

// output returns the value of a reference to another task. Validation allows no other references here.
func (in *taskInputs) output(name string) (string, error) {
	task, ok := model.TaskReference(name)
	if !ok {
		return "", fmt.Errorf("${%s} has no value before the task has a node", name)
	}
	if rt := in.view.Task(in.scope.Run.ID, task); rt != nil && rt.Masked != nil {
		in.secrets = append(in.secrets, rt.Masked.OutputSecrets...)
	}
	if _, whole := model.BodyReference(name); whole {
		return in.view.WholeOutput(in.scope.Run.ID, task)
	}
	return in.view.Output(in.scope.Run.ID, task)
}

func (in *taskInputs) secretSet() *mask.Set {
	return mask.New(slices.Concat(in.secrets, in.DerivedSecrets(in.secrets)))
}

func (in *taskInputs) mask(text string) string { return in.secretSet().Message(text) }

func decision(s *model.Shard, action fsm.WaitAction, format string, args ...any) *fsm.WaitDecision {
	return new(fsm.DecisionOn(s, action, fmt.Sprintf(format, args...)))
}

// evaluate returns the decision about a shard whose wait needs an evaluation; nil if its run is being stopped.
func evaluate(v *fsm.View, compiled *schedules, s *model.Shard) *fsm.WaitDecision {
	run := v.Run(s.RunID)
	if run.Cancelling {
		return nil
	}
	in, err := newTaskInputs(v, run, s.Task)
	if err != nil {
		return decision(s, fsm.WaitFail, "%s", err)
	}
	d := decision(s, fsm.WaitEvaluated, "")
	switch s.Wait.Kind {
	case model.WaitCondition:
		var met bool
		if met, err = in.Condition(); met {
			d.Action = fsm.WaitRelease
		} else {
			d.Action = fsm.WaitSkip
		}
	case model.WaitRun:
		d.Time, err = in.awaitedTime(compiled)
	default:
		d.Text, err = in.Text("message", in.task.Message)
		d.Text = model.ClipWhole(in.mask(d.Text), model.MaxErrorText)
	}
	if err != nil {
		d = decision(s, fsm.WaitFail, "%s", in.mask(err.Error()))
	}
	if d.Action != fsm.WaitRelease && fsm.IsUnstartedGate(run, s) && run.Origin == "" {
		d.Gate = otherGate(v, run)
	}
	return d
}

// maxGateSearch bounds the time for which the conditions of one run delay those of the others.
const maxGateSearch = 2 * time.Second

// otherGate returns the task by which a run starts if its gate does not run, or "" if no first task runs.
func otherGate(v *fsm.View, run *model.Run) string {
	began := time.Now()
	for _, t := range v.Spec(run).Tasks {
		if len(t.DependsOn) > 0 {
			continue
		}
		in, err := newTaskInputs(v, run, t.Name)
		if err != nil || time.Since(began) > maxGateSearch {
			break
		}
		if met, _ := in.Condition(); met && !v.Task(run.ID, t.Name).State.Ended() { // an error fails that task later
			return t.Name
		}
	}
	return ""
}

// awaitedTime returns the run.time of the run that a task of the wait driver waits for.
func (in *taskInputs) awaitedTime(compiled *schedules) (model.Time, error) {
	if in.task.Other.Time == "" {
		return in.scope.Run.RunTime(), nil
	}
	text, err := in.Text("time", in.task.Other.Time)
	if err != nil {
		return 0, err
	}
	t, err := expr.ParseTime(text, in.scope.Zone)
	if err == nil && (t.Unix() <= 0 || t.UTC().Year() > 2199) {
		err = errors.New("it is outside the years 1970 to 2199")
	}
	if err != nil {
		return 0, fmt.Errorf("time %.64q: %w", in.mask(text), err)
	}
	return model.At(in.undoClockShift(t, compiled)).WholeSeconds(), nil
}

// undoClockShift corrects an awaited time in a run that daylight saving time has moved. If the clock skips 02:30, the
// run.time of that day is 03:00, and so is the result of dateadd. The run that is meant is still the one of 02:30.
func (in *taskInputs) undoClockShift(awaited time.Time, compiled *schedules) time.Time {
	own := in.scope.Run.RunTime().Time().In(in.scope.Zone)
	_, offset := own.Zone()
	_, earlierOffset := own.Add(-time.Second).Zone()
	gap := time.Duration(offset-earlierOffset) * time.Second
	job := in.view.Job(model.JobKey{Namespace: in.scope.Run.Namespace, Name: in.task.Other.Job})
	if gap <= 0 || job == nil || awaited.In(in.scope.Zone).Format(time.TimeOnly) != own.Format(time.TimeOnly) {
		return awaited
	}
	spec, meant := in.view.Version(job.Key(), job.Version).Spec(), awaited
	for i := range spec.Schedules {
		schedule, err := compiled.get(job.Key(), job.Version, i, spec)
		if err != nil {
			continue // the firing loop reports it
		}
		jitter := cronspec.Offset(job.Key(), spec.Schedules[i].Jitter)
		firstFrom := func(t time.Time) time.Time {
			next, _, _ := schedule.Next(t.Add(jitter - time.Nanosecond))
			return next.Add(-jitter)
		}
		if firstFrom(awaited).Equal(awaited) {
			return awaited
		}
		if first := firstFrom(awaited.Add(-gap)); first.Before(awaited) && !first.Before(awaited.Add(-gap)) {
			meant = first
		}
	}
	return meant
}
