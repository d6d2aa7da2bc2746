package leader

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/mask"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/language/expr"
	"github.com/rota-scheduler/rota/scheduling/leader/awaited"
	"github.com/rota-scheduler/rota/scheduling/leader/placement"
	"github.com/rota-scheduler/rota/scheduling/timetable/cronspec"
)

// taskInputs evaluates the texts of a task that has no node, and keeps track of the secrets that they may contain.
type taskInputs struct {
	*expr.Evaluator
	scope   expr.Scope
	view    *fsm.View
	task    *model.Task
	secrets []string
	// shard is set for a call.
	shard *model.Shard
}

// newTaskInputs returns the inputs of a task of an active run.
func newTaskInputs(v *fsm.View, run *model.Run, task string) (*taskInputs, error) {
	run, err := v.OpenRun(run)
	if err != nil {
		return nil, err
	}
	spec := v.Spec(run)
	in := &taskInputs{view: v, task: v.TaskSpec(run, task), secrets: slices.Clone(run.ParamSecrets())}
	zone, err := expr.Zone(spec.ZoneOfRun(run))
	if err != nil {
		return nil, fmt.Errorf("the leader lacks the job's time zone: %w", err)
	}
	in.scope = expr.Scope{Run: run, Zone: zone, Params: spec.Params, Value: in.value, Mask: in.mask}
	in.Evaluator = expr.NewEvaluator(in.task, in.scope)
	return in, nil
}

// value returns the value of a reference to another task, or to the shard of a call and its node. Validation allows no
// other references here.
func (in *taskInputs) value(name string) (string, error) {
	task, ok := model.TaskReference(name)
	if !ok && in.shard != nil && in.task.CallsPerShard() {
		return in.ofShard(name)
	}
	if !ok {
		return "", fmt.Errorf("${%s} has no value before the task has a node", name)
	}
	output, secrets, err := in.view.OpenOutput(in.scope.Run.ID, task)
	in.secrets = append(in.secrets, secrets...)
	if _, whole := model.BodyReference(name); whole {
		return output, err
	}
	return model.LastLine(output), err
}

func (in *taskInputs) ofShard(name string) (string, error) {
	s := in.shard
	slice, secrets, err := in.view.OpenSlice(s)
	if err != nil {
		return "", err
	}
	in.secrets = append(in.secrets, secrets...)
	if text, ok := slice.Value(name); ok {
		return text, nil
	}
	node := in.view.Node(s.NodeID)
	switch {
	case name == "shard.name" && len(slice.Items) == 1 && !in.task.Shards.PerNode && s.Label != in.task.Shards.LabelOf(slice):
		return slice.Items[0], nil // the label masks a secret
	case name == "shard.name":
		return cmp.Or(s.Label, strconv.Itoa(s.Index)), nil
	case node == nil:
		return "", fmt.Errorf("${%s}: the node has left the cluster", name)
	}
	text, _ := node.Value(name)
	return text, nil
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
		var table cronspec.Timetable
		if other := v.UpstreamVersion(run.Namespace, in.task.Other.Job); other != nil {
			for _, spec := range awaited.WithUpstreams(other.Spec(), awaited.Stored(v)) {
				blocks, _ := compiled.get(spec) // the firing loop reports an error
				table = append(table, blocks...)
			}
		}
		d.Time, err = awaited.Time(in.task, in.Evaluator, in.scope, table)
	default:
		d.Text, err = in.Text("message", in.task.Message)
		d.Text = model.ClipWhole(in.mask(d.Text), model.MaxErrorText)
		if err == nil && v.Settings().Supports(model.FeatureApprovedHosts) {
			d.Hosts, err = placement.HostsToApprove(v, run, s.Task)
		}
		if model.SizeUpTo(d.Hosts, maxWaitBytes) > maxWaitBytes {
			err = fmt.Errorf("the hosts of the tasks after this approval take more than %d bytes: split the job, or give its tasks the same constraints", maxWaitBytes)
		}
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
