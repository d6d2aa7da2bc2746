package lint

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm/model"
)

// maxPairedTasks is the size of the largest job in which checkSkippedCounterpart looks for pairs. Each pair costs time
// linear in the size of the job.
const maxPairedTasks = 500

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
	if c.task.When != "" || len(c.task.DependsOn) == 0 || len(c.spec.Tasks) > maxPairedTasks {
		return
	}
	first := c.spec.Task(reversedName(c.task.Name))
	if first == nil {
		return
	}
	optional := optionalTasksAfter(c.spec, first)[c.task.Name]
	if optional == "" {
		return
	}
	fix := fmt.Sprintf("set run_if = %q", model.RunIfSuccessOrSkipped)
	if first.When != "" { // the task should still be skipped if first is
		fix = fmt.Sprintf("list %q in depends_on, and set run_if = %q", first.Name, model.RunIfNoneFailed)
	}
	c.reportf("depends_on", "if the condition of task %q is false, this task is skipped too although %q has run, and the run succeeds: %s",
		optional, first.Name, fix)
}

// optionalTasksAfter maps each descendant of a task to a descendant whose false condition skips it, or to "".
func optionalTasksAfter(spec *model.JobSpec, first *model.Task) map[string]string {
	skippedWith := map[string]string{first.Name: ""}
	for _, t := range model.InOrder(spec) {
		for _, name := range t.DependsOn {
			optional, follows := skippedWith[name]
			switch {
			case !follows:
			case t.When != "" && t.When != first.When:
				skippedWith[t.Name] = t.Name
			case t.BlockedBy(model.TaskSkipped):
				skippedWith[t.Name] = cmp.Or(skippedWith[t.Name], optional)
			default:
				skippedWith[t.Name] = ""
			}
		}
	}
	return skippedWith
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
