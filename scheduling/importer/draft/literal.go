package draft

import (
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm/lazyregexp"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/language/jobspec"
	"github.com/rota-scheduler/rota/scheduling/language/lint"
	"github.com/rota-scheduler/rota/scheduling/language/script"
)

// rota refuses some texts as mistakes, such as $HOME in an argument. The old scheduler has used them as they are, so this
// file writes them in a form that says so.

// asStored returns what the task runs as a job would store it, if all of it were written as plain text.
func (t *Task) asStored() *model.Task {
	task := &model.Task{Driver: t.Driver, Command: model.EscapeText(t.Command), Dir: model.EscapeText(t.Dir), Env: map[string]string{}}
	for _, arg := range t.Args {
		task.Args = append(task.Args, arg.stored())
	}
	for name, value := range t.Env {
		task.Env[name] = value.stored()
	}
	return task
}

// mayBeRefused reports whether a rule objects to the texts of the task.
func (t *Task) mayBeRefused() bool {
	task := t.asStored()
	return len(lint.CommandRefusals(task)) > 0 || len(script.Refusals(&model.JobSpec{Tasks: []model.Task{*task}})) > 0
}

// refusedAttributes returns the attributes of the task that would be refused if they were written as plain text.
func (t *Task) refusedAttributes() map[string]bool {
	refused := map[string]bool{}
	for _, finding := range lint.CommandRefusals(t.asStored()) {
		refused[finding.Attribute] = true
	}
	return refused
}

// stored returns the text as a job stores it, with an arbitrary reference for each expression.
func (t Text) stored() string {
	var b strings.Builder
	for i, part := range t {
		if i%2 == 0 {
			b.WriteString(model.EscapeText(part))
		} else {
			b.WriteString("${run.id}")
		}
	}
	return b.String()
}

func literal(text string) string { return jobspec.LiteralFunction + "(" + quote(text) + ")" }

// textWriter returns the function that writes the elements of an attribute in HCL.
func textWriter(isRefused bool) func(Text) string {
	if !isRefused {
		return Text.expression
	}
	return func(t Text) string {
		var marked Text
		for part := range slices.Chunk(t, 2) {
			if strings.ContainsAny(part[0], "|;&<>'\"~*$`{") || strings.Contains(part[0], `\%`) {
				if len(t) == 1 {
					return literal(part[0])
				}
				marked = append(marked, "", literal(part[0]))
				part = append(Text{""}, part[1:]...)
			}
			marked = append(marked, part...)
		}
		return marked.expression()
	}
}

// unambiguous returns a cron expression with the same times that is not taken for a mistake.
func unambiguous(cron string) string {
	fields := strings.Fields(cron)
	weekday := min(len(fields), 6) - 1
	switch {
	case len(fields) < 5:
		return cron
	case len(fields) > 5 && fields[0] == "*" && fields[1] != "*":
		fields[0] = "0-59"
	case steppedWeekday().MatchString(fields[weekday]):
		fields[weekday] = fields[weekday][:3] + "," + fields[weekday]
	default:
		return cron
	}
	return unambiguous(strings.Join(fields, " "))
}

var steppedWeekday = lazyregexp.New(`^[A-Za-z]{3}/\d+$`)
