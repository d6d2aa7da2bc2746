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

// readableTask returns a task whose output a reference reads, or an error if that output is unavailable.
func (v *View) readableTask(run, task string) (*model.RunTask, error) {
	switch rt := v.Task(run, task); {
	case rt == nil:
		return nil, fmt.Errorf("${tasks.%s.output}: the run has no such task", task)
	case rt.Unread != "":
		return nil, fmt.Errorf("${tasks.%s.output}: task %[1]s has an output that cannot be handed over: %s", task, rt.Unread)
	default:
		return rt, nil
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
	if err != nil {
		return v.failedStart(err)
	}
	return start
}

// failedStart returns a start whose values are unavailable.
func (v *View) failedStart(err error) *model.JobStart {
	if errors.Is(err, model.ErrTextTooLong) {
		err = fmt.Errorf("its params take more than %d bytes: write them to a file, and hand over its name", v.maxStartBytes())
	}
	return &model.JobStart{Problem: model.ClipWhole(err.Error(), model.MaxErrorText)}
}

// maxSealedStartBytes bounds the sealed outputs of one start. Each also holds the secrets in it, so it can be several
// times as large as the output.
const maxSealedStartBytes = 8 * model.MaxRunParamBytes

// valuesFor expands the parameters of a notify block. If some values are sealed, it returns the inputs for that instead.
func (v *View) valuesFor(n *model.Notify, run *model.Run) (*model.JobStart, error) {
	secrets, sealedBytes := slices.Clone(run.ParamSecrets()), 0
	in := &model.StartInputs{Values: map[string]string{}, Outputs: map[string][]byte{}}
	start, err := v.expandStart(n, func(reference string) (string, error) {
		task, isOutput := model.OutputReference(reference)
		if !isOutput {
			in.Values[reference], _ = run.Value(reference) // it was checked
			return in.Values[reference], nil
		}
		rt, err := v.readableTask(run.ID, task)
		if err != nil {
			return "", err
		}
		if rt.Masked != nil {
			secrets = append(secrets, rt.Masked.OutputSecrets...)
		}
		if rt.Masked.HasSealedOutput() && in.Outputs[reference] == nil {
			in.Outputs[reference] = rt.Masked.SealedOutput
			sealedBytes += len(rt.Masked.SealedOutput)
		}
		in.Values[reference] = model.LastLine(rt.Output)
		return in.Values[reference], nil
	})
	if err != nil {
		return nil, err
	}
	if sealedBytes > maxSealedStartBytes {
		return nil, model.ErrTextTooLong
	}
	if run.Masked.IsSealed() && len(in.Values) > 0 {
		in.Params = run.Masked
	}
	if in.Params != nil || sealedBytes > 0 {
		start = &model.JobStart{Inputs: in}
	}
	slices.Sort(secrets)
	start.For, start.Secrets, start.Nodes = run.WorkTime(), slices.Compact(secrets), run.Selection.Chosen()
	return start, nil
}

// expandStart returns the parameters of a notify block with their references replaced, and the output for params_from.
func (v *View) expandStart(n *model.Notify, value func(reference string) (string, error)) (_ *model.JobStart, err error) {
	start := &model.JobStart{Params: maps.Clone(n.Params)}
	if n.ParamsFrom != "" {
		start.Output, err = model.ExpandText("${tasks."+n.ParamsFrom+".output}", value, v.maxStartBytes())
		if err != nil {
			return nil, err
		}
	}
	left := v.maxStartBytes() - len(start.Output)
	for _, name := range slices.Sorted(maps.Keys(n.Params)) {
		start.Params[name], err = model.ExpandText(n.Params[name], value, left)
		if err != nil {
			return nil, err
		}
		left -= len(start.Params[name])
	}
	return start, nil
}

// maxStartBytes returns how many bytes a notify block can pass to the job that it starts.
func (v *View) maxStartBytes() int {
	if v.supports(model.FeatureLongParams) {
		return model.MaxRunParamBytes
	}
	return model.MaxStartBytes
}
