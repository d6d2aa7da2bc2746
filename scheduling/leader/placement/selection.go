package placement

import (
	"cmp"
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

// narrow returns rules that also require a selected node.
func (b *RuleBook) narrow(rules *Rules, selection *model.RunSelection) *Rules {
	b.mu.Lock()
	defer b.mu.Unlock()
	key := narrowedKey{rules, selection}
	if b.narrowed[key] == nil {
		if len(b.narrowed) >= maxCompiled {
			clear(b.narrowed)
		}
		b.narrowed[key] = b.share(rules.within(selection.Chosen()))
	}
	return b.narrowed[key]
}

func (r *Rules) within(selection *model.NodeSelection) *Rules {
	narrowed := *r
	narrowed.plain, narrowed.named, narrowed.constraints = false, selection.Names, slices.Clip(r.constraints)
	for _, c := range selection.Constraints() {
		narrowed.constraints = append(narrowed.constraints, narrowed.compile(&c))
	}
	if r.plain || r.terms != "" {
		narrowed.terms += "selection " + string(model.Marshal(selection))
	}
	return &narrowed
}

// IsSelected returns a function that reports whether a node belongs to a selection, which may be nil.
func IsSelected(selection *model.NodeSelection) func(*model.Node) bool {
	rules := new(Rules).within(cmp.Or(selection, &model.NodeSelection{}))
	return func(n *model.Node) bool { return rules.unmet(&candidate{node: n}) == "" }
}

// missingNames returns the names of a selection that no member of the cluster has any more. rules may be nil.
func missingNames(v *fsm.View, rules *Rules) []string {
	if rules == nil {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(rules.named), func(name string) bool { return member(v, name) != nil })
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

func (s *step) suits(n *model.Node) bool { return mayEverTake(n, s.rules, s.task.Load()) }

func (s *step) String() string { return fmt.Sprintf("task %s of job %s", s.task.Name, s.job) }

// stepsOf returns the steps of a job and of the current versions of all jobs that it calls. The steps that a per_node call
// binds to its node are left out, because the call stands for them.
func stepsOf(v *fsm.View, root *model.JobSpec) (steps []step) {
	type call struct {
		job   string
		bound bool
	}
	book, seen := NewRuleBook(), map[call]bool{}
	var visit func(spec *model.JobSpec, bound bool)
	visit = func(spec *model.JobSpec, bound bool) {
		kind, needs := kindOf(spec), workspaceNeedsOf(spec)
		for i := range spec.Tasks {
			t := &spec.Tasks[i]
			staysAtOrigin := bound && t.FollowsCall() && spec.NodeOfCalledStep(t) == ""
			if (!t.OnlyWaits() || t.CallsPerNode()) && !t.Shards.Empty() && !staysAtOrigin {
				steps = append(steps, step{spec.Name, t, book.share(rulesOfTask(kind, spec, t, needs))})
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
	hasPerNode := slices.ContainsFunc(steps, func(s step) bool { return s.task.Shards.ForEachNode() })
	isSupport := func(s step) bool { return hasPerNode && !s.task.Shards.ForEachNode() }
	work := distinctSteps(slices.DeleteFunc(slices.Clone(steps), isSupport))
	selected := selectedNodes(v, selection)
	usable := slices.DeleteFunc(slices.Clone(selected), func(n *model.Node) bool {
		return !slices.ContainsFunc(work, func(s step) bool { return s.suits(n) })
	})
	if selection.IsEmpty() {
		return nil, usable, nil
	}
	if err := checkSelected(v, selection, work, selected, usable); err != nil {
		return nil, nil, fmt.Errorf("%w: %w", model.ErrInvalid, err)
	}
	result := &model.RunSelection{NodeSelection: *selection}
	isFeasible := map[fitKey]bool{}
	for _, s := range steps {
		key := fitKey{s.rules, s.task.Load()}
		if _, known := isFeasible[key]; !known {
			isFeasible[key] = slices.ContainsFunc(selected, s.suits)
		}
		switch {
		case isFeasible[key]:
		case !isSupport(s) || len(result.Elsewhere) == model.MaxStepsElsewhere:
			return nil, nil, fmt.Errorf("%w: none of the selected nodes can run %s (node %s: %s): also select a node that can",
				model.ErrInvalid, &s, selected[0].Name, whyNever(selected[0], s.rules, s.task.Load()))
		default:
			result.Elsewhere = append(result.Elsewhere, model.StepName(s.job, s.task.Name))
		}
	}
	return result, usable, nil
}

// distinctSteps returns one of the steps that ask the same of their nodes.
func distinctSteps(steps []step) []step {
	seen := map[fitKey]bool{}
	return slices.DeleteFunc(steps, func(s step) bool {
		key := fitKey{s.rules, s.task.Load()}
		known := seen[key]
		seen[key] = true
		return known
	})
}

// selectedNodes returns the nodes of a selection that are in service, sorted by name.
func selectedNodes(v *fsm.View, selection *model.NodeSelection) (nodes []*model.Node) {
	isSelected := IsSelected(selection)
	for n := range v.Nodes() {
		if isSelected(n) && !OutOfService(n) {
			nodes = append(nodes, n)
		}
	}
	slices.SortFunc(nodes, func(a, b *model.Node) int { return cmp.Compare(a.Name, b.Name) })
	return nodes
}

// checkSelected refuses a selection if it names a node that would get no work, or if none of its nodes would get any.
func checkSelected(v *fsm.View, selection *model.NodeSelection, work []step, selected, usable []*model.Node) error {
	if len(work) == 0 {
		return fmt.Errorf("the job has no task that runs on a node, so %s cannot be selected", selection)
	}
	whyNot := func(n *model.Node) string {
		return fmt.Sprintf("node %s cannot run %s: %s", n.Name, &work[0], whyNever(n, work[0].rules, work[0].task.Load()))
	}
	for _, name := range selection.Names {
		switch n := member(v, name); {
		case n == nil:
			return fmt.Errorf("the cluster has no node %q", name)
		case OutOfService(n):
			return fmt.Errorf("node %s is set to %s, so it takes no work: select other nodes", name, n.Status)
		case !slices.Contains(selected, n):
			return fmt.Errorf("node %s lacks one of the selected labels: select nodes either by name or by label", name)
		case !slices.Contains(usable, n):
			return fmt.Errorf("%s", whyNot(n))
		}
	}
	switch {
	case len(selected) == 0:
		return fmt.Errorf("the cluster has no %s that are in service", selection)
	case len(usable) == 0:
		return fmt.Errorf("the job cannot use any of the %s (%s)", selection, whyNot(selected[0]))
	}
	return nil
}
