package jobspec

import (
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2"

	"github.com/rota-scheduler/rota/fsm/model"
)

// While a job is read, ${expr.N} in its texts refers to the deferred value with the index N. Each task then gets a list
// of only its own expressions.

const (
	invalidExpression = "Invalid expression"
	// parseCost is the work for each byte of a new expression, and reuseCost that for each further task that has it.
	parseCost, reuseCost = 20, 2
)

// deferredBy returns the expression that a reference in a text of the current job names, or nil.
func (e *env) deferredBy(name string) *deferred {
	if index, ok := model.ExprReference(name); ok {
		return e.marks.values[index]
	}
	return nil
}

// refersToShard reports whether a text of the current job depends on its shard.
func (e *env) refersToShard(text string) bool {
	isOfShard := func(ref runRef) bool { return strings.HasPrefix(ref.name, "shard.") }
	names, _ := model.References(text) // it was made here
	return slices.ContainsFunc(names, func(name string) bool {
		d := e.deferredBy(name)
		return isOfShard(runRef{name: name}) || d != nil && slices.ContainsFunc(d.refs, isOfShard)
	})
}

// numberExpressions compiles the expressions of a task, and makes its texts refer to them.
func (f *taskBlock) numberExpressions(task *model.Task) {
	if !slices.ContainsFunc(task.References(), func(name string) bool { return f.env.deferredBy(name) != nil }) {
		return
	}
	var exprs []model.Expr
	numbers := map[string]int{}
	numbered, _ := task.MapTexts(func(field, text string) (string, error) { // the function returns no error
		spans, _ := model.ScanText(text) // it was made here
		var b strings.Builder
		for _, span := range spans {
			if !span.Ref {
				b.WriteString(model.EscapeText(span.Text))
				continue
			}
			if d := f.env.deferredBy(span.Text); d != nil {
				if _, seen := numbers[d.source]; !seen {
					numbers[d.source], exprs, f.exprs = len(exprs), append(exprs, f.compile(field, d)), append(f.exprs, d.at)
				}
				span.Text = model.ExprName(numbers[d.source])
			}
			b.WriteString("${" + span.Text + "}")
		}
		return b.String(), nil
	})
	numbered.Exprs = exprs
	if len(numbered.Args) == 0 {
		numbered.Args = nil
	}
	*task = *numbered
}

// compile returns the stored form of an expression in a field. It reports any problem with the expression.
func (f *taskBlock) compile(field string, d *deferred) model.Expr {
	standIn := model.Expr{Source: "null"}
	unknown := slices.ContainsFunc(d.refs, func(ref runRef) bool { return model.CheckReference(ref.name) != nil })
	cost := parseCost
	if f.env.checker.Knows(d.source) {
		cost = reuseCost
	}
	if f.failed[field] || unknown || !f.env.charge(cost*len(d.source), d.at) { // those are reported elsewhere
		f.fail(field)
		return standIn
	}
	compiled, err := f.env.checker.Compile(d.source)
	if err != nil {
		f.errorAt(field, d.at, invalidExpression, "%s", err)
		return standIn
	}
	return compiled
}

// checkTypes reports the expressions of a job that would fail in every run.
func (j *jobBlock) checkTypes() {
	reported := map[hcl.Range]bool{} // an expression in a local value or in the job's env belongs to many tasks
	for i, f := range j.tasks {
		if !f.ok() || !j.ok() {
			continue
		}
		for _, p := range j.env.checker.CheckTypes(&j.spec.Tasks[i], j.spec.Params) {
			at := f.at(p.Field)
			if p.Index >= 0 {
				at = f.exprs[p.Index]
			}
			if f.fail(p.Field); !reported[at] {
				reported[at] = true
				f.report.errorf(at, invalidExpression, "%s", p.Detail)
			}
		}
	}
}
