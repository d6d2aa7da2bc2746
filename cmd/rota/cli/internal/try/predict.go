package try

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/language/expr"
	"github.com/rota-scheduler/rota/scheduling/language/script"
)

// Limits of a prediction.
const (
	// maxShards is the number of shards that are shown for each task.
	maxShards = 10
	// maxSteps is the number of steps after which calls are no longer followed.
	maxSteps = 10_000
)

// Step is the predicted work of a task or a shard.
type Step struct {
	// Task is TASK, or JOB/TASK in a called job.
	Task  string `json:"task"`
	Shard string `json:"shard,omitempty"`
	// Notes describe the conditions of the task, or why it does no work.
	Notes []string `json:"notes,omitempty"`
	// Expanded is the task with its references replaced. Secrets and unknown values are named in angle brackets.
	Expanded *model.Task `json:"expanded,omitempty"`
	// Error is the reason why the task could not start.
	Error string `json:"error,omitempty"`
}

// Predict returns the work of each task, in an order in which the tasks can run. The tasks of a called job follow their
// call. It reads no secrets.
func (t *Trial) Predict() []Step {
	return t.predictRun(nil, t.jobs[0], &model.Run{Trigger: model.TriggerManual, Params: t.params})
}

// prediction holds the values that are known before a run starts.
type prediction struct {
	*Trial
	// applied is job with the defaults that a cluster would fill in.
	job, applied *model.JobSpec
	run          *model.Run
	zone         *time.Location
	steps        []Step
	// states and outputs have an entry for each task whose result is known.
	states  map[string]model.TaskState
	outputs map[string]string
	// slice and shardName belong to the current shard. slice is nil if the shards are unknown.
	slice     *model.Slice
	shardName string
}

// predictRun appends the steps of a run, which needs only its origin and the parameters that are known.
func (t *Trial) predictRun(steps []Step, job *model.JobSpec, run *model.Run) []Step {
	run.Namespace, run.Job, run.Version, run.CreatedAt = job.Namespace, job.Name, 1, t.time
	run.Moved = t.due.Moved()
	zoneName, _ := job.Zone()
	zone, err := expr.Zone(zoneName)
	if err != nil {
		return append(steps, Step{Task: job.Name, Error: err.Error()})
	}
	p := &prediction{Trial: t, job: job, applied: job.WithDefaults(), run: run, zone: zone, steps: steps, states: map[string]model.TaskState{}, outputs: map[string]string{}}
	for _, task := range model.InOrder(job) {
		step := Step{Task: t.nameOf(job, task)}
		if err := p.addTask(task, step); err != nil {
			step.Error = err.Error()
			p.steps = append(p.steps, step)
		}
	}
	return p.steps
}

func (p *prediction) addTask(task *model.Task, step Step) error {
	endAs := func(state model.TaskState, output, note string) {
		p.states[task.Name], p.outputs[task.Name] = state, output
		step.Notes = append(step.Notes, note)
		p.steps = append(p.steps, step)
	}
	for _, name := range task.DependsOn {
		if state := p.states[name]; task.BlockedBy(state) {
			endAs(state, "", "does not run, because "+name+" does not succeed")
			return nil
		}
	}
	if task.Condition() != model.RunIfAllSuccess {
		step.Notes = append(step.Notes, "run_if = "+task.RunIf)
	}
	met, err := p.evaluator(task).Condition()
	switch {
	case !p.knows(task, task.When):
		step.Notes = append(step.Notes, "only if "+task.ShownCondition())
	case err != nil:
		return err
	case !met:
		endAs(model.TaskSkipped, "", "skipped, because its condition is false")
		return nil
	}
	switch s := p.stubs[task]; {
	case s == nil:
		return p.addShards(task, step)
	case s.fails:
		endAs(model.TaskFailed, s.output, "fails because of --fail")
	default:
		endAs(model.TaskSucceeded, s.output, "stubbed")
	}
	return nil
}

func (p *prediction) addShards(task *model.Task, step Step) (err error) {
	shards := *cmp.Or(task.Shards, &model.Shards{Count: 1})
	if list, known := p.output(shards.ItemsFrom); known && p.states[shards.ItemsFrom] == model.TaskSucceeded {
		shards.Items, err = expr.ParseList([]byte(list), shards.ItemsFormat)
		if err != nil {
			return fmt.Errorf("the stub of task %s: %w", shards.ItemsFrom, err)
		}
		shards.ItemsFrom, shards.NoItems = "", len(shards.Items) == 0
	}
	if shards.Empty() {
		step.Notes = append(step.Notes, "has no shards")
		p.steps = append(p.steps, step)
		return nil
	}
	if shards.ItemsFrom != "" || shards.PerNode || shards.PerExecutor {
		p.slice, step.Notes = nil, append(step.Notes, "for each shard")
		return p.addWork(task, step)
	}
	count := shards.KnownCount()
	for i := range min(count, maxShards) {
		p.slice = new(shards.Slice(i, count, nil))
		p.shardName = cmp.Or(shards.LabelOf(*p.slice), strconv.Itoa(i))
		if task.Shards != nil {
			step.Shard = p.shardName
		}
		if err := p.addWork(task, step); err != nil {
			return err
		}
	}
	if count > maxShards {
		p.steps = append(p.steps, Step{Task: step.Task, Notes: []string{fmt.Sprintf("only %d of its %d shards are shown", maxShards, count)}})
	}
	return nil
}

// addWork adds the step of the current shard, and the steps of the job that it calls.
func (p *prediction) addWork(task *model.Task, step Step) error {
	bound, err := script.Bind(p.applied.Task(task.Name))
	if err != nil {
		return err
	}
	marked, err := bound.MapTexts(func(_, text string) (string, error) { return p.markUnknown(task, text) })
	if err != nil {
		return err
	}
	step.Expanded, err = p.evaluator(marked).Expand()
	if err != nil {
		return err
	}
	step.Expanded.Exprs = nil
	p.steps = append(p.steps, step)
	if !task.CallsJob() || p.supplied[task.Other.Job] == nil {
		return nil
	}
	if p.run.CallDepth() == model.MaxCallDepth || len(p.steps) > maxSteps {
		return fmt.Errorf("job %s is not shown: the calls are too many or too deep; use --stub %s", task.Other.Job, step.Task)
	}
	called, params := p.supplied[task.Other.Job], map[string]string{}
	if err := p.job.LinkOf(task).Predict(called, model.Reads{}); err != nil {
		return err
	}
	for _, param := range called.Params {
		if param.Default != nil {
			params[param.Name] = *param.Default
		}
	}
	maps.Copy(params, step.Expanded.Other.Params)
	maps.DeleteFunc(params, func(name, _ string) bool { return !p.knows(task, task.Other.Params[name]) })
	p.steps = p.predictRun(p.steps, called, &model.Run{Trigger: model.TriggerJob, Params: params, Caller: &model.Caller{Depth: p.run.CallDepth() + 1}})
	return nil
}

func (p *prediction) evaluator(task *model.Task) *expr.Evaluator {
	return expr.NewEvaluator(task, expr.Scope{Run: p.run, Zone: p.zone, Params: p.job.Params, Value: func(name string) (string, error) {
		value, _ := p.value(name)
		return value, nil
	}})
}

// markUnknown replaces each reference or expression that cannot be evaluated yet by its source in angle brackets.
func (p *prediction) markUnknown(task *model.Task, text string) (string, error) {
	spans, err := model.ScanText(text)
	var b strings.Builder
	for _, span := range spans {
		switch reference := "${" + span.Text + "}"; {
		case !span.Ref:
			b.WriteString(model.EscapeText(span.Text))
		case p.knows(task, reference):
			b.WriteString(reference)
		default:
			source := cmp.Or(task.Expr(span.Text), &model.Expr{Source: span.Text}).Source
			b.WriteString("<" + model.EscapeText(source) + ">")
		}
	}
	return b.String(), err
}

// knows reports whether all references in one of a task's texts have a value.
func (p *prediction) knows(task *model.Task, text string) bool {
	return !slices.ContainsFunc(task.ReferencesIn(text), func(name string) bool {
		_, known := p.value(name)
		return !known
	})
}

func (p *prediction) value(name string) (value string, known bool) {
	if task, ok := model.OutputReference(name); ok {
		value, known = p.output(task)
		return model.LastLine(value + "\n"), known
	}
	if task, ok := model.BodyReference(name); ok {
		return p.output(task)
	}
	switch _, isSecret := model.SecretReference(name); {
	case isSecret: // expressions can only copy a secret, so its name can take its place
		return "<" + name + ">", true
	case model.IsTimeReference(name): // the evaluator takes it from the run
		return "", true
	case name == "run.id", name == "run.upstream_id":
		return "", false
	case name == "run.attempt":
		return "1", true
	case name == "shard.name":
		return p.shardName, p.slice != nil
	case strings.HasPrefix(name, "shard.") && p.slice != nil:
		return p.slice.Value(name)
	}
	return p.run.Value(name)
}

// output returns the whole output of a task, unless it is unknown or must be hidden.
func (p *prediction) output(task string) (string, bool) {
	output, known := p.outputs[task]
	return output, known && !p.job.Task(task).Sensitive
}
