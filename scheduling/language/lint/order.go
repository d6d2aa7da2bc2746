package lint

import (
	"fmt"

	"github.com/rota-scheduler/rota/fsm/model"
)

// maxUnorderedTasks is the size of the largest job whose tasks may have been meant as a list of steps.
const maxUnorderedTasks = 10

// OrderHint returns a sentence for a job whose tasks all start at once, apart from those that handle failures. Otherwise
// it returns "". Users of other tools expect such tasks to run in the order of the file. It is not a finding, because
// the job is just as often right.
func OrderHint(spec *model.JobSpec) string {
	var first []string
	for i := range spec.Tasks {
		switch t := &spec.Tasks[i]; {
		case len(t.DependsOn) == 0:
			first = append(first, t.Name)
		case t.RunIf != model.RunIfAnyFailed && t.RunIf != model.RunIfAllDone:
			return ""
		}
	}
	if len(first) < 2 || len(first) > maxUnorderedTasks {
		return ""
	}
	return fmt.Sprintf("the tasks %q and %q start at the same time; if %[2]q must wait for the success of %[1]q, give it depends_on = [%[1]q]", first[0], first[1])
}
