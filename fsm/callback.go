package fsm

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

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
		err = fmt.Errorf("its params take more than %d bytes: write them to a file, and hand over its name", model.MaxStartBytes)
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
		if start.Output, err = model.ExpandText("${tasks."+n.ParamsFrom+".output}", value, model.MaxStartBytes); err != nil {
			return nil, err
		}
	}
	left := model.MaxStartBytes - len(start.Output)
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

// checkStarts refuses jobs that have just been put if a notify block of theirs could never start its job, or if they close
// a circle of jobs that start each other.
func (v *View) checkStarts(jobs []model.PutJob) error {
	if !v.supports(model.FeatureCallbacks) {
		return nil
	}
	search := startSearch{View: v, seen: map[model.JobKey]bool{}}
	for i := range jobs {
		spec := &jobs[i].Spec
		starts := false
		for j := range spec.Notify {
			if spec.Notify[j].Kind != model.NotifyJob {
				continue
			}
			if why := v.whyNotStart(spec, &spec.Notify[j]); why != "" {
				return fmt.Errorf("job %s: %w", spec.Key(), &model.FieldError{Path: `notify "job"`, Message: why})
			}
			starts = true
		}
		if !starts && len(spec.After) == 0 {
			continue // it adds no way from one job to another
		}
		if circle := search.circleFrom(spec.Key()); circle != nil {
			return fmt.Errorf("job %s: %w", spec.Key(), &model.FieldError{Path: "notify", Message: "the jobs would start each other for ever: " + strings.Join(circle, " -> ")})
		}
	}
	return nil
}

// whyNotStart returns why the job of a block cannot be started with the block's params; "" if nothing is known against it.
func (v *View) whyNotStart(spec *model.JobSpec, n *model.Notify) string {
	target := v.currentSpec(model.JobKey{Namespace: spec.Namespace, Name: n.Job})
	if target == nil {
		return fmt.Sprintf("there is no job %q, neither in the cluster nor in this request", n.Job)
	}
	for _, name := range slices.Sorted(maps.Keys(n.Params)) {
		if target.Param(name) == nil {
			return fmt.Sprintf("job %s has no param %q", n.Job, name)
		}
	}
	for i := range target.Params {
		p := &target.Params[i]
		if _, given := n.Params[p.Name]; !given && p.Default == nil && n.ParamsFrom == "" {
			return fmt.Sprintf("param %q of job %s has no default: give it in params", p.Name, n.Job)
		}
	}
	return ""
}

// startSearch walks from jobs to those that they start, by notify blocks and by after lists. It looks at each job once.
type startSearch struct {
	*View
	// seen is true for the jobs on the way, and false for those that lead into no circle.
	seen map[model.JobKey]bool
	way  []string
}

// circleFrom returns the names on a circle that can be reached from a job, or nil.
func (s *startSearch) circleFrom(key model.JobKey) []string {
	if onWay, known := s.seen[key]; onWay {
		return append(s.way[slices.Index(s.way, key.Name):], key.Name)
	} else if known {
		return nil
	}
	s.seen[key], s.way = true, append(s.way, key.Name)
	var next []string
	for f := range s.Followers(key) {
		next = append(next, f.Job)
	}
	if spec := s.currentSpec(key); spec != nil {
		for i := range spec.Notify {
			if spec.Notify[i].Kind == model.NotifyJob {
				next = append(next, spec.Notify[i].Job)
			}
		}
	}
	for _, name := range next {
		if circle := s.circleFrom(model.JobKey{Namespace: key.Namespace, Name: name}); circle != nil {
			return circle
		}
	}
	s.seen[key], s.way = false, s.way[:len(s.way)-1]
	return nil
}
