package describe

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/rota-scheduler/rota/cmd/rota/internal/render"
	"github.com/rota-scheduler/rota/fsm/errorline"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// Cause returns why a run failed, or else why it did not start in time.
func Cause(failure, wait *model.Cause, started model.Time) string {
	if failure == nil && wait != nil && started != 0 {
		return "late: " + wait.Text
	}
	return cmp.Or(failure, wait).String()
}

// Failure returns why a run did not succeed, with the error line of each failed task. For any other run, it
// returns the run's reason.
func Failure(r *model.Run) string {
	text := errorline.Join(cmp.Or(r.Failure.String(), r.Reason), r.ErrorLine)
	for _, other := range r.OtherFailures {
		text += "; " + errorline.Join(other.Failure.String(), other.ErrorLine)
	}
	if r.OmittedFailures > 0 {
		text += fmt.Sprintf("; further failed tasks: %d", r.OmittedFailures)
	}
	return text
}

// WithErrorLine appends to a reason the line that explains an attempt, unless that attempt has succeeded.
func WithErrorLine(reason string, a *model.Attempt) string {
	if a.Outcome == model.AttemptSucceeded { // it has a line if exit_codes made it a success
		return reason
	}
	return errorline.Join(reason, errorline.Of(a))
}

// paramWidth is how much of a parameter's value a table shows, in columns. JSON output has the whole value.
const paramWidth = 200

// Param returns the value of a parameter on one line. A long value is cut, and followed by its size.
func Param(value string) string {
	text := render.Clean(value)
	if render.Width(text) <= paramWidth {
		return text
	}
	return fmt.Sprintf("%s (%d bytes)", render.Cut(text, paramWidth), len(value))
}

// RunningShards returns the table of the running shards.
func RunningShards(top *api.Top) *render.Table {
	t := &render.Table{Columns: []render.Column{
		{Title: "RUNNING", Right: true}, {Title: "JOB", Name: true}, {Title: "TASK", Name: true}, {Title: "NODE", Name: true},
		{Title: "ATTEMPT", Right: true, Optional: 2}, {Title: "WEIGHT", Right: true, Optional: 1}, {Title: "RUN"},
	}}
	if slices.ContainsFunc(top.Running, func(s api.TopShard) bool { return s.Progress != nil }) {
		t.Columns = append(t.Columns, render.Column{Title: "PROGRESS", Flexible: true})
	}
	for i := range top.Running {
		s := &top.Running[i]
		node := render.Text(s.Node)
		if s.Waiting != "" { // its node is out of reach
			node = render.Cell{Text: s.Node + "?", Style: render.Bad}
		}
		cells := append(ShardCells(s, top.Time.Time()), node, render.Text(fmt.Sprint(s.Attempt)), render.Text(fmt.Sprint(s.Weight)), render.RunID(s.RunID))
		if s.Progress != nil {
			cells = append(cells, render.Text(s.Progress.String()))
		}
		t.Add(cells...)
	}
	return t
}

// ShardCells returns the age, the job and the task of a shard.
func ShardCells(s *api.TopShard, now time.Time) []render.Cell {
	task := s.Task
	if s.Shards > 1 {
		task += fmt.Sprintf("/%d", s.Shard)
	}
	return []render.Cell{render.Text(render.Took(s.Since, 0, now)), render.Text(model.JobKey{Namespace: s.Namespace, Name: s.Job}.String()), render.Text(task)}
}
