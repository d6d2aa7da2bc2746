package try

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"

	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/language/expr"
)

// setLastSuccess replaces run.last_success and run.task_last_success in all tasks by a time, because the temporary node
// has no earlier runs.
func (t *Trial) setLastSuccess(text string, now model.Time) error {
	at, err := expr.TimeInJob(t.jobs[0], text, now, input.Past)
	if err != nil || at == 0 {
		return err
	}
	if at > t.time {
		return fmt.Errorf("%s is after run.time, which is %s: give an earlier time, or a later --time", at.Seconds(), t.time.Seconds())
	}
	for job, task := range t.tasks {
		if !slices.ContainsFunc(task.References(), model.IsSuccessReference) {
			continue
		}
		name, _ := job.Zone()
		zone, err := expr.Zone(name)
		if err == nil {
			err = replaceSuccesses(task, expr.FormatTime(at.WholeSeconds(), zone))
		}
		if err != nil {
			return fmt.Errorf("task %s: %w", t.nameOf(job, task), err)
		}
	}
	return nil
}

// replaceSuccesses replaces the references to a last success in a task's texts and expressions by a formatted time.
func replaceSuccesses(task *model.Task, value string) error {
	replaced, err := task.MapTexts(func(_, text string) (string, error) {
		spans, err := model.ScanText(text)
		var b strings.Builder
		for _, span := range spans {
			switch {
			case !span.Ref:
				b.WriteString(model.EscapeText(span.Text))
			case model.IsSuccessReference(span.Text):
				b.WriteString(value)
			default:
				b.WriteString("${" + span.Text + "}")
			}
		}
		return b.String(), err
	})
	if err != nil {
		return err
	}
	replaced.Exprs = make([]model.Expr, len(task.Exprs))
	for i, e := range task.Exprs {
		replaced.Exprs[i], err = replaceInExpression(e.Source, value)
		if err != nil {
			return err
		}
	}
	*task = *replaced
	return nil
}

func replaceInExpression(source, value string) (model.Expr, error) {
	parsed, diags := hclsyntax.ParseExpression([]byte(source), "", hcl.InitialPos)
	if diags.HasErrors() {
		return model.Expr{}, diags
	}
	// Replace from the end, so that the positions of the remaining references stay valid.
	references := parsed.Variables()
	slices.SortFunc(references, func(a, b hcl.Traversal) int { return b.SourceRange().Start.Byte - a.SourceRange().Start.Byte })
	for _, reference := range references {
		if name, _ := expr.ReferenceName(reference); model.IsSuccessReference(name) {
			place := reference.SourceRange()
			source = source[:place.Start.Byte] + strconv.Quote(value) + source[place.End.Byte:]
		}
	}
	return expr.Compile(source)
}
