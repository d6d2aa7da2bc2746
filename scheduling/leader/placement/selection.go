package placement

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

// This file limits a run to the nodes that a person has selected. The selection is added to the constraints of each task,
// so it can never allow a node that the job does not allow.

type narrowedKey struct {
	rules     *Rules
	selection *model.RunSelection
}

// isLimited reports whether the selection of a run, which may be nil, applies to a shard. It always applies to a per_node task,
// even if the task had another form before an update of the run.
func isLimited(v *fsm.View, run *model.Run, s *model.Shard) bool {
	if run == nil || run.Selection == nil {
		return false
	}
	return run.Selection.Limits(s.Job, s.Task) || v.Version(s.JobKey(), s.Version).Task(s.Task).Shards.ForEachNode()
}

// narrow returns rules that also require a selected node.
func (b *RuleBook) narrow(rules *Rules, selection *model.RunSelection) *Rules {
	b.mu.Lock()
	defer b.mu.Unlock()
	key := narrowedKey{rules, selection}
	if b.narrowed[key] == nil {
		evictOne(b.narrowed, maxCompiled)
		b.narrowed[key] = rules.within(selection)
	}
	return b.narrowed[key]
}

func (r *Rules) within(selection *model.RunSelection) *Rules {
	narrowed := *r
	narrowed.plain, narrowed.selection, narrowed.constraints = false, selection, slices.Clip(r.constraints)
	for _, c := range selection.Constraints() {
		narrowed.constraints = append(narrowed.constraints, narrowed.compile(&c))
	}
	narrowed.terms += "selection " + string(model.Marshal(selection))
	return &narrowed
}

// IsSelected returns a function that reports whether a node belongs to a selection, which may be nil.
func IsSelected(selection *model.NodeSelection) func(*model.Node) bool {
	rules := new(Rules).within(&model.RunSelection{NodeSelection: *cmp.Or(selection, &model.NodeSelection{})})
	return func(n *model.Node) bool { return rules.unmet(&candidate{node: n}) == "" }
}

// whyNamedIsLost returns why a node that was named for the per_node task of a shard can no longer get its shard, or "". Other
// nodes do all the work of a range or a list.
func (c *Cluster) whyNamedIsLost(s *model.Shard, rules *Rules) string {
	if rule, _ := c.shardsOf(s); rules == nil || rules.selection == nil || rule.Divides() {
		return ""
	}
	for _, name := range rules.selection.Names {
		switch n := member(c.view, name); {
		case !rules.selection.Requires(s.Job, s.Task, name):
		case n == nil:
			return "node " + name + " was selected for this run, but has left the cluster"
		case !mayEverTake(n, rules, s.Weight):
			return "node " + name + " was selected for this run, but no longer meets the task's requirements (" + whyNever(n, rules, s.Weight) + ")"
		}
	}
	return ""
}

func member(v *fsm.View, name string) *model.Node {
	if n := v.NodeByName(name); n != nil && n.Status != model.NodeLeft {
		return n
	}
	return nil
}

// step is a task that needs a node, in a job or in one of the jobs that it calls.
type step struct {
	job   string
	task  *model.Task
	rules *Rules
}

func (s step) isPerNode() bool { return s.task.Shards.ForEachNode() }

func (s step) whyNot(n *model.Node) string { return whyNever(n, s.rules, s.task.Load()) }

func (s step) suits(n *model.Node) bool { return mayEverTake(n, s.rules, s.task.Load()) }

func (s step) fit() fitKey { return fitKey{s.rules.class(), s.task.Load()} }

func (s step) String() string { return fmt.Sprintf("task %s of job %s", s.task.Name, s.job) }

// stepsOf returns the steps of a job and of the current versions of all jobs that it calls. The steps that a per_node call
// binds to its node are left out, because the call stands for them.
func stepsOf(v *fsm.View, root *model.JobSpec) []step {
	return stepsOfTasks(v, root, func(*model.Task) bool { return true })
}

// stepsOfTasks is stepsOf for some tasks of the job.
func stepsOfTasks(v *fsm.View, root *model.JobSpec, includes func(*model.Task) bool) (steps []step) {
	type call struct {
		job   string
		bound bool
	}
	seen := map[call]bool{}
	var visit func(spec *model.JobSpec, bound bool)
	visit = func(spec *model.JobSpec, bound bool) {
		kind, needs := kindOf(spec), workspaceNeedsOf(spec)
		for i := range spec.Tasks {
			t := &spec.Tasks[i]
			if spec == root && !includes(t) {
				continue
			}
			staysAtOrigin := bound && t.FollowsCall() && spec.NodeOfCalledStep(t) == ""
			if (!t.OnlyWaits() || t.CallsPerNode()) && !t.Shards.Empty() && !staysAtOrigin {
				steps = append(steps, step{spec.Name, t, rulesOfTask(kind, spec, t, needs)})
			}
			if !t.CallsJob() {
				continue
			}
			next, key := call{t.Other.Job, bound || t.CallsPerNode()}, model.JobKey{Namespace: spec.Namespace, Name: t.Other.Job}
			if !seen[next] && v.Job(key) != nil {
				seen[next] = true
				visit(v.LatestVersion(key).Spec(), next.bound)
			}
		}
	}
	visit(root, false)
	return steps
}

// Select checks a selection of nodes for a run of a job. It returns the selection for the run, and the selected nodes that
// can run its work, sorted by name. A nil selection stands for all nodes, and is returned as nil. The error is an
// ErrInvalid.
//
// If the job has per_node tasks, they are its work, and its other tasks support them, for example on a load balancer.
// Such a task runs elsewhere if no selected node can run it. Every other task must suit one of the selected nodes.
func Select(v *fsm.View, spec *model.JobSpec, selection *model.NodeSelection) (*model.RunSelection, []*model.Node, error) {
	steps := stepsOf(v, spec)
	work := distinctSteps(slices.DeleteFunc(slices.Clone(steps), supportIn(steps)))
	selected := slices.DeleteFunc(selectedMembers(v, selection), OutOfService)
	usable := slices.DeleteFunc(slices.Clone(selected), func(n *model.Node) bool { return !suitsAny(work, n) })
	if selection.IsEmpty() {
		return nil, usable, nil
	}
	if err := checkSelected(v, selection, work, usable); err != nil {
		return nil, nil, fmt.Errorf("%w: %w", model.ErrInvalid, err)
	}
	result, err := limitSteps(steps, selection, selected)
	return result, usable, err
}

// Inherit returns the selection for a job that a run on selected nodes has notified, or that follows it. It is nil if the job
// has no per_node task, because its work is then not about particular nodes. The error is an ErrInvalid.
func Inherit(v *fsm.View, spec *model.JobSpec, selection *model.NodeSelection) (*model.RunSelection, error) {
	steps, selected := stepsOf(v, spec), selectedMembers(v, selection)
	switch {
	case !slices.ContainsFunc(steps, step.isPerNode):
		return nil, nil
	case len(selected) == 0:
		return nil, fmt.Errorf("%w: the cluster no longer has any of these nodes", model.ErrInvalid)
	}
	return limitSteps(steps, selection, selected)
}

// Reselect returns the selection of a run that has not started for another version of its job. It fails if the run would then
// work on other nodes.
func Reselect(v *fsm.View, old, now *model.JobSpec, was *model.RunSelection) (*model.RunSelection, error) {
	before, steps, selected := stepsOf(v, old), stepsOf(v, now), selectedMembers(v, was.Chosen())
	if len(selected) == 0 {
		return nil, errors.New("the cluster no longer has any of these nodes")
	}
	is, err := limitSteps(steps, was.Chosen(), selected)
	if err != nil {
		return nil, err
	}
	if len(was.Elsewhere) == 0 && len(is.Elsewhere) > 0 {
		return nil, fmt.Errorf("task %s would run on another node", is.Elsewhere[0])
	}
	worked, works := slices.DeleteFunc(before, supportIn(before)), slices.DeleteFunc(slices.Clone(steps), supportIn(steps))
	for _, n := range selected {
		if suitsAny(worked, n) != suitsAny(works, n) {
			return nil, fmt.Errorf("the change decides whether node %s takes part", n.Name)
		}
	}
	for _, s := range worked { // a node that no longer suits a task must not be excused from it
		if unsuited := is.Unsuited[model.StepName(s.job, s.task.Name)]; s.isPerNode() {
			if i := slices.IndexFunc(unsuited, func(node string) bool { return was.Requires(s.job, s.task.Name, node) }); i >= 0 {
				return nil, fmt.Errorf("node %s can no longer run %s", unsuited[i], s)
			}
		}
	}
	return is, nil
}

// supportIn returns the test of whether one of the given steps only supports the per_node tasks among them.
func supportIn(steps []step) func(step) bool {
	hasPerNode := slices.ContainsFunc(steps, step.isPerNode)
	return func(s step) bool { return hasPerNode && !s.isPerNode() }
}

func suitsAny(steps []step, n *model.Node) bool {
	return slices.ContainsFunc(steps, func(s step) bool { return s.suits(n) })
}

// limitSteps returns the selection for a run of the given steps. selected must not be empty.
func limitSteps(steps []step, selection *model.NodeSelection, selected []*model.Node) (*model.RunSelection, error) {
	result, isSupport, isFeasible := &model.RunSelection{NodeSelection: *selection}, supportIn(steps), map[fitKey]bool{}
	for _, s := range steps {
		key := s.fit()
		if _, known := isFeasible[key]; !known {
			isFeasible[key] = slices.ContainsFunc(selected, s.suits)
		}
		switch {
		case isFeasible[key] && s.isPerNode():
			if err := noteUnsuited(result, s, selected); err != nil {
				return nil, err
			}
		case isFeasible[key]:
		case !isSupport(s) || len(result.Elsewhere) == model.MaxStepsElsewhere:
			return nil, fmt.Errorf("%w: none of the selected nodes can run %s (node %s: %s)", model.ErrInvalid, s, selected[0].Name, s.whyNot(selected[0]))
		default:
			result.Elsewhere = append(result.Elsewhere, model.StepName(s.job, s.task.Name))
		}
	}
	return result, nil
}

// noteUnsuited records the named nodes that do not suit a per_node step.
func noteUnsuited(result *model.RunSelection, s step, selected []*model.Node) error {
	var names []string
	for i := 0; len(result.Names) > 0 && i < len(selected); i++ {
		if !s.suits(selected[i]) {
			names = append(names, selected[i].Name)
		}
	}
	switch {
	case names == nil:
		return nil
	case len(result.Unsuited) == model.MaxStepsElsewhere:
		return fmt.Errorf("%w: more than %d per_node tasks suit only some of the named nodes: select the nodes by a label", model.ErrInvalid, model.MaxStepsElsewhere)
	case result.Unsuited == nil:
		result.Unsuited = map[string][]string{}
	}
	result.Unsuited[model.StepName(s.job, s.task.Name)] = names
	return nil
}

// distinctSteps returns one of the steps that ask the same of their nodes.
func distinctSteps(steps []step) []step {
	seen := map[fitKey]bool{}
	return slices.DeleteFunc(steps, func(s step) bool {
		key := s.fit()
		known := seen[key]
		seen[key] = true
		return known
	})
}

// selectedMembers returns the members of the cluster that belong to a selection, sorted by name.
func selectedMembers(v *fsm.View, selection *model.NodeSelection) (nodes []*model.Node) {
	isSelected := IsSelected(selection)
	for n := range v.Nodes() {
		if isSelected(n) && n.Status != model.NodeLeft {
			nodes = append(nodes, n)
		}
	}
	slices.SortFunc(nodes, func(a, b *model.Node) int { return cmp.Compare(a.Name, b.Name) })
	return nodes
}

// checkSelected refuses a selection if it names a node that would get no work, or if none of its nodes would get any.
func checkSelected(v *fsm.View, selection *model.NodeSelection, work []step, usable []*model.Node) error {
	if len(work) == 0 {
		return fmt.Errorf("the job has no task that runs on a node, so %s cannot be selected", selection)
	}
	whyNot := func(n *model.Node) error {
		return fmt.Errorf("node %s cannot run %s: %s", n.Name, work[0], work[0].whyNot(n))
	}
	isSelected := IsSelected(selection)
	for _, name := range selection.Names {
		switch n := member(v, name); {
		case n == nil:
			return fmt.Errorf("the cluster has no node %q", name)
		case OutOfService(n):
			return fmt.Errorf("node %s is set to %s, so it takes no work", name, n.Status)
		case !isSelected(n):
			return fmt.Errorf("node %s lacks one of the selected labels: select nodes either by name or by label", name)
		case !suitsAny(work, n):
			return whyNot(n)
		}
	}
	if len(usable) > 0 {
		return nil
	}
	if selected := slices.DeleteFunc(selectedMembers(v, selection), OutOfService); len(selected) > 0 {
		return fmt.Errorf("the job cannot use any of the %s (%w)", selection, whyNot(selected[0]))
	}
	return fmt.Errorf("the cluster has no %s that are in service", selection)
}
