package lint

import (
	"cmp"
	"fmt"
	"math/big"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm/model"
)

// undoes maps the verb in the name of a task to the verb of the task whose effect it reverses.
var undoes = map[string]string{
	"start": "stop", "enable": "disable", "resume": "pause", "unpause": "pause", "unlock": "lock",
	"unmount": "mount", "umount": "mount", "undrain": "drain", "uncordon": "cordon",
}

func (c *taskCheck) checkDependencies() {
	c.checkNoneFailed()
	c.checkSkippedCounterpart()
}

// checkNoneFailed reports none_failed with a single dependency, where it is the same as the default.
func (c *taskCheck) checkNoneFailed() {
	if c.task.RunIf != model.RunIfNoneFailed || len(c.task.DependsOn) != 1 {
		return
	}
	c.reportf("run_if", "run_if = %q has no effect with one dependency, because it needs one that has succeeded: "+
		"to run this task even if %q is skipped, use run_if = %q", model.RunIfNoneFailed, c.task.DependsOn[0], model.RunIfSuccessOrSkipped)
}

// checkSkippedCounterpart reports a task such as "start" that is skipped with an optional task, although the task that
// it reverses, such as "stop", has run. Skipping the rest of a chain is usually intended, so only the names of such a
// pair show that it is a mistake.
func (c *taskCheck) checkSkippedCounterpart() {
	if c.task.When != "" || len(c.task.DependsOn) == 0 || reversedName(c.task.Name) == "" {
		return
	}
	first, optional := c.job.pairs().optionalTaskBefore(c.task.Name)
	if optional == nil {
		return
	}
	fix := fmt.Sprintf("set run_if = %q", model.RunIfSuccessOrSkipped)
	if first.When != "" { // the task should still be skipped if first is
		fix = fmt.Sprintf("list %q in depends_on, and set run_if = %q", first.Name, model.RunIfNoneFailed)
	}
	c.reportf("depends_on", "if the condition of task %q is false, this task is skipped too although %q has run, and the run succeeds: %s",
		optional.Name, first.Name, fix)
}

// pairGraph relates the tasks of a job to its first tasks, which are those that another task reverses. It examines all
// of them in one pass, with a bit for each.
type pairGraph struct {
	bits  map[string]int
	nodes map[string]*pairNode
}

type pairNode struct {
	task *model.Task
	deps []*pairNode
	// after is the set of first tasks among the task and its ancestors. optional has those ancestors that may run while
	// the task's own condition is false, and skipped also those for which the task is skipped together with an optional one.
	after, optional, skipped big.Int
}

func newPairGraph(spec *model.JobSpec) *pairGraph {
	g := &pairGraph{bits: map[string]int{}, nodes: make(map[string]*pairNode, len(spec.Tasks))}
	for i := range spec.Tasks {
		name := reversedName(spec.Tasks[i].Name)
		if _, known := g.bits[name]; !known && name != "" {
			g.bits[name] = len(g.bits)
		}
	}
	byCondition := map[string]*big.Int{}
	for _, t := range model.InOrder(spec) {
		n := &pairNode{task: t}
		g.nodes[t.Name] = n
		for _, name := range t.DependsOn {
			dep := g.nodes[name]
			n.deps = append(n.deps, dep)
			n.after.Or(&n.after, &dep.after)
			if t.BlockedBy(model.TaskSkipped) {
				n.skipped.Or(&n.skipped, &dep.skipped)
			}
		}
		same := cmp.Or(byCondition[t.When], new(big.Int))
		if t.When != "" {
			n.optional.AndNot(&n.after, same)
			n.skipped.Or(&n.skipped, &n.optional)
		}
		if bit, isFirst := g.bits[t.Name]; isFirst {
			n.after.SetBit(&n.after, bit, 1)
			byCondition[t.When] = same.SetBit(same, bit, 1)
		}
	}
	return g
}

// optionalTaskBefore returns the task that a task reverses, and a task between them whose false condition skips only the
// later one. Both are nil if there is no such task.
func (g *pairGraph) optionalTaskBefore(name string) (first, optional *model.Task) {
	firstName := reversedName(name)
	n, bit := g.nodes[name], g.bits[firstName]
	isSkipped := func(n *pairNode) bool { return n.skipped.Bit(bit) == 1 }
	if !isSkipped(n) {
		return nil, nil
	}
	for n.optional.Bit(bit) == 0 {
		n = n.deps[slices.IndexFunc(n.deps, isSkipped)]
	}
	return g.nodes[firstName].task, n.task
}

// reversedName returns the name of the task that a task reverses, such as "stop-db" for "start-db", or "".
func reversedName(name string) string {
	words := strings.FieldsFunc(name, func(r rune) bool { return r == '-' || r == '_' || r == '.' })
	i := slices.IndexFunc(words, func(word string) bool { return undoes[word] != "" })
	if i < 0 {
		return ""
	}
	return strings.Replace(name, words[i], undoes[words[i]], 1)
}
