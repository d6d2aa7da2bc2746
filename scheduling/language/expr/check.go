package expr

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/zclconf/go-cty/cty"

	"github.com/rota-scheduler/rota/fsm/model"
)

// Problem is an expression that would fail whatever values its run has.
type Problem struct {
	// Field is the field of the task, and Index the index of the expression in its Exprs, or -1.
	Field string
	Index int
	// Detail consists of complete sentences.
	Detail string
}

// Checker compiles and checks expressions. It handles each source once, because many tasks may have the same
// expression. Its zero value is ready for use.
type Checker struct {
	compiled map[string]model.Expr
	// checked has the results for each source together with the types of its references.
	checked map[string]checked
}

type checked struct {
	value   cty.Value
	problem string
}

// Knows reports whether Compile would return at once for a source.
func (c *Checker) Knows(source string) bool {
	_, known := c.compiled[source]
	return known
}

// Compile is like the function Compile.
func (c *Checker) Compile(source string) (model.Expr, error) {
	if c.Knows(source) {
		return c.compiled[source], nil
	}
	compiled, err := Compile(source)
	if err != nil {
		return compiled, err
	}
	if c.compiled == nil {
		c.compiled = map[string]model.Expr{}
	}
	c.compiled[source] = compiled
	return compiled, nil
}

// check evaluates the expression that a reference names.
func (c *Checker) check(e *Evaluator, name string) checked {
	expression := e.task.Expr(name)
	var key strings.Builder
	for _, reference := range expression.Reads {
		key.WriteString(e.typeOf(reference).FriendlyName() + " ")
	}
	key.WriteString("\n" + expression.Source)
	result, known := c.checked[key.String()]
	if known {
		return result
	}
	e.work = 0 // the result must not depend on the other expressions of the task
	r, err := e.evaluate(name)
	if failed, ok := errors.AsType[*Error](err); ok {
		result.problem = failed.Detail
	} else {
		result.value = r.value
	}
	if c.checked == nil {
		c.checked = map[string]checked{}
	}
	c.checked[key.String()] = result
	return result
}

// CheckTypes evaluates the expressions of a valid task with unknown values of the right types. That finds wrong
// arguments, formats and units, and results that do not fit their field.
func (c *Checker) CheckTypes(t *model.Task, params []model.Param) (problems []Problem) {
	if len(t.Exprs) == 0 && t.When == "" && t.Other == nil {
		return nil
	}
	e := NewEvaluator(t, Scope{Zone: time.UTC, Params: params})
	e.checking = true
	for field, text := range t.Texts() {
		names, _ := model.References(text) // the task is valid
		_, alone := model.OnlyReference(text)
		for _, name := range names {
			if detail := c.checkReference(e, field, name, alone); detail != "" {
				index, isExpr := model.ExprReference(name)
				if !isExpr {
					index = -1
				}
				problems = append(problems, Problem{field, index, detail})
			}
		}
		if field == "time" && len(names) == 0 {
			if _, err := ParseTime(text, time.UTC); err != nil {
				problems = append(problems, Problem{field, -1, fmt.Sprintf("The time %.64q cannot be used: %s.", text, err)})
			}
		}
	}
	return problems
}

// checkReference returns the problem with a reference in a field, or "" if there is none. alone is set if the reference is
// the whole text.
func (c *Checker) checkReference(e *Evaluator, field, name string, alone bool) string {
	v := cty.UnknownVal(e.typeOf(name))
	if e.task.Expr(name) != nil {
		result := c.check(e, name)
		if result.problem != "" {
			return result.problem
		}
		v = result.value
	}
	switch t := v.Type(); {
	case t == cty.DynamicPseudoType, field == "args" && alone && IsList(v):
	case field == "when" && t != cty.Bool && t != cty.String:
		return "A condition must be true or false, but this is " + TypeName(v) + "."
	case field == "time" && alone && t != cty.String:
		return "A time must be a string such as run.time, but this is " + TypeName(v) + "."
	case !t.IsPrimitiveType():
		return notText(v)
	}
	return ""
}

// CheckJob checks the expressions of a job that did not come from HCL, which [model.JobSpec.Validate] does not do.
// Above all it verifies their lists of references, on which Apply and the rules for operators rely.
func CheckJob(spec *model.JobSpec) (broken []*model.FieldError) {
	var c Checker
	for i := range spec.Tasks {
		t := &spec.Tasks[i]
		add := func(field, detail string) {
			broken = append(broken, &model.FieldError{Path: fmt.Sprintf("task %q %s", t.Name, field), Message: strings.TrimSuffix(detail, ".")})
		}
		before := len(broken)
		for n, stored := range t.Exprs[:min(len(t.Exprs), model.MaxTaskExprs)] {
			if actual, err := c.Compile(stored.Source); err != nil {
				add("exprs", fmt.Sprintf("expression %d: %s", n, err))
			} else if !slices.Equal(actual.Reads, stored.Reads) || !slices.Equal(actual.Copies, stored.Copies) {
				add("exprs", fmt.Sprintf("expression %d must have reads = %q and copies = %q", n, actual.Reads, actual.Copies))
			} else if actual.Format != stored.Format {
				add("exprs", fmt.Sprintf("expression %d must have format = %d", n, actual.Format))
			}
		}
		if len(broken) == before {
			for _, p := range c.CheckTypes(t, spec.Params) {
				add(p.Field, p.Detail)
			}
		}
	}
	return broken
}
