package runs

import (
	"fmt"
	"slices"
	"strconv"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/describe"
	"github.com/rota-scheduler/rota/cmd/rota/internal/render"
	"github.com/rota-scheduler/rota/fsm/model"
)

// failedStart is a group of earlier attempts of one task that could not be started on a node for the same reason.
type failedStart struct {
	task, node, why string
	attempts        []int
}

// noteFailedStart moves an attempt from the table of attempts to the list of failed starts.
func (s *runStatus) noteFailedStart(task string, a *model.Attempt) {
	group := failedStart{task: task, node: s.nodeName(a.Node), why: a.Error}
	i := slices.IndexFunc(s.failedStarts, func(f failedStart) bool { return f.task == task && f.node == group.node && f.why == group.why })
	if i < 0 {
		i, s.failedStarts = len(s.failedStarts), append(s.failedStarts, group)
	}
	s.failedStarts[i].attempts = append(s.failedStarts[i].attempts, a.Number)
}

func (s *runStatus) writeFailedStarts(w *app.Output) {
	if len(s.failedStarts) == 0 {
		return
	}
	t := &render.Table{Columns: []render.Column{{Title: "TASK", Name: true}, {Title: "NODE", Name: true}, {Title: "ATTEMPTS"}, {Title: "ERROR", Flexible: true}}}
	for _, f := range s.failedStarts {
		var numbers []string
		for _, n := range slices.Compact(slices.Sorted(slices.Values(f.attempts))) {
			numbers = append(numbers, strconv.Itoa(n))
		}
		t.Add(render.Text(f.task), render.Text(f.node), render.Text(describe.Few(numbers)), render.Text(f.why))
	}
	fmt.Fprint(w, "\nFailed starts (these count against retry attempts only when no other node is left to try):\n")
	w.Table(t)
}
