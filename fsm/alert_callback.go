package fsm

import (
	"errors"
	"fmt"
	"maps"
	"slices"

	"github.com/rota-scheduler/rota/fsm/internal/rowkey"
	"github.com/rota-scheduler/rota/fsm/model"
)

// notifyTask notifies the blocks of a task that has succeeded or failed. The event has the task's times, and the
// first attempt that came to the same end.
func notifyTask(c *change, r *model.Run, rt *model.RunTask) {
	name, state := model.EventSuccess, model.ShardSucceeded
	if rt.State == model.TaskFailed {
		name, state = model.EventFailure, model.ShardFailed
	} else if rt.State != model.TaskSucceeded {
		return
	}
	spec := c.Spec(r)
	if !slices.ContainsFunc(spec.Notify, func(n model.Notify) bool { return n.Task == rt.Name }) {
		return
	}
	e := &model.Event{Name: name, OccurredAt: rt.EndedAt, EventAttempt: &model.EventAttempt{Task: rt.Name, ExitResult: model.ExitResult{ExitCode: -1}}}
	describeRun(e, r)
	e.StartedAt, e.EndedAt, e.Reason = rt.StartedAt, rt.EndedAt, rt.Reason
	if s := c.firstShard(rt, state); s != nil && s.Index < rt.Made {
		c.describeAttempt(e, s, s.LastAttempt())
	}
	// A task may end several times in one run, and then the notifications before have other numbers.
	identifyEvent(e, r.ID+"/"+rt.Name, rowkey.Number(r.CreateIndex), rowkey.Number(c.notifyStats().Seq))
	enqueueFor(c, spec, rt.Name, e)
}

// Output returns the last line that a task of a run has printed, for those that read it; "" if it has not ended. The
// error says why it cannot be had.
func (v *View) Output(run, task string) (string, error) {
	whole, err := v.WholeOutput(run, task)
	return model.LastLine(whole), err
}

// WholeOutput is like Output, but it returns the whole response of a task that is read as tasks.NAME.body.
func (v *View) WholeOutput(run, task string) (string, error) {
	switch rt := v.Task(run, task); {
	case rt == nil:
		return "", fmt.Errorf("${tasks.%s.output}: the run has no such task", task)
	case rt.Unread != "":
		return "", fmt.Errorf("${tasks.%s.output}: task %[1]s has an output that cannot be handed over: %s", task, rt.Unread)
	default:
		return rt.Output, nil
	}
}

// startOf returns what a notify block hands to the job that it starts; nil for other kinds.
func (v *View) startOf(n *model.Notify, runID string) *model.JobStart {
	if n.Kind != model.NotifyJob {
		return nil
	}
	run := v.Run(runID)
	if run == nil { // the time was missed: the block refers to nothing
		run = &model.Run{}
	}
	start, err := v.valuesFor(n, run)
	if errors.Is(err, model.ErrTextTooLong) {
		err = fmt.Errorf("its params take more than %d bytes: write them to a file, and hand over its name", v.maxStartBytes())
	}
	if err != nil {
		return &model.JobStart{Problem: model.ClipWhole(err.Error(), model.MaxErrorText)}
	}
	return start
}

func (v *View) valuesFor(n *model.Notify, run *model.Run) (_ *model.JobStart, err error) {
	secrets := slices.Clone(run.ParamSecrets())
	value := func(name string) (string, error) {
		if task, ok := model.OutputReference(name); ok {
			if rt := v.Task(run.ID, task); rt != nil && rt.Masked != nil {
				secrets = append(secrets, rt.Masked.OutputSecrets...)
			}
			return v.Output(run.ID, task)
		}
		text, _ := run.Value(name) // it was checked
		return text, nil
	}
	start := &model.JobStart{For: run.WorkTime()}
	if n.ParamsFrom != "" {
		if start.Output, err = model.ExpandText("${tasks."+n.ParamsFrom+".output}", value, v.maxStartBytes()); err != nil {
			return nil, err
		}
	}
	left := v.maxStartBytes() - len(start.Output)
	start.Params = maps.Clone(n.Params)
	for _, name := range slices.Sorted(maps.Keys(n.Params)) {
		if start.Params[name], err = model.ExpandText(n.Params[name], value, left); err != nil {
			return nil, err
		}
		left -= len(start.Params[name])
	}
	slices.Sort(secrets)
	start.Secrets = slices.Compact(secrets)
	return start, nil
}

// maxStartBytes returns how many bytes a notify block can pass to the job that it starts.
func (v *View) maxStartBytes() int {
	if v.supports(model.FeatureLongParams) {
		return model.MaxRunParamBytes
	}
	return model.MaxStartBytes
}
