package expr

import (
	"cmp"
	"crypto/rand"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"
	"github.com/zclconf/go-cty/cty/convert"
	"github.com/zclconf/go-cty/cty/function"

	"github.com/rota-scheduler/rota/fsm/lazyregexp"
	"github.com/rota-scheduler/rota/fsm/model"
)

const (
	// MaxExpanded bounds all texts of an attempt together, after expansion.
	MaxExpanded = 1 << 20
	// maxWork bounds the values that all expressions of an evaluator handle. A unit is an element or bytesPerUnit bytes
	// of text. The limit is reached within about a tenth of a second.
	maxWork      = 300_000
	bytesPerUnit = 32
	// maxShown bounds each source, value and detail in an error.
	maxShown = 240
)

// runLimits bound each value at run time.
var runLimits = Limits{Bytes: model.MaxOutput + 1, Nodes: 20_000}

var utcFunctions = sync.OnceValue(func() map[string]function.Function {
	all := Functions(runLimits)
	maps.Copy(all, dates{time.UTC}.functions())
	return all
})

// ParameterType returns the type to which a function converts the argument at an index.
func ParameterType(name string, f function.Function, i int) cty.Type {
	switch params := f.Params(); {
	case name == "tostring":
		return cty.String
	case name == "toset":
		return cty.Set(cty.String)
	case i < len(params):
		return params[i].Type
	case f.VarParam() != nil:
		return f.VarParam().Type
	}
	return cty.DynamicPseudoType
}

// Scope gives an evaluator the values of one run or attempt.
type Scope struct {
	Run  *model.Run
	Zone *time.Location
	// Params are the parameters of the run's job, for their types.
	Params []model.Param
	// Value returns the text of any reference that is not a value of the whole run.
	Value func(name string) (string, error)
	// Mask hides the secrets in a text that an error shows.
	Mask func(text string) string
	// Encoded, if set, is called for each value that was changed to fit into a URL, so that it can be masked in that form.
	Encoded func(value, encoded string)
}

// Error is the failure of an expression. Another attempt would fail in the same way.
type Error struct{ Source, Detail, Values string }

func (e *Error) Error() string {
	return "cannot evaluate " + e.Source + ": " + strings.TrimSuffix(e.Detail, ".") + e.Values
}

// Evaluator expands the texts of one task. All texts share its limits.
type Evaluator struct {
	task  *model.Task
	scope Scope
	ctx   *hcl.EvalContext
	// checking is set if the values of the run are unknown, and only their types are known.
	checking bool
	work     int
	left     int
	// token surrounds the name of a secret within a result.
	token string
	// results caches the expressions that have been evaluated, and current is the one that is being evaluated.
	results map[string]*result
	current *result
}

// result is the value of an expression, with the texts that went into it.
type result struct {
	root      hclsyntax.Expression
	value     cty.Value
	pieces    []model.Piece
	inputs    map[string]string
	spellings spellings
	// required are the references that must have a value.
	required []string
	// numbers are the numbers that were copied into the result.
	numbers []cty.Value
}

// NewEvaluator returns an evaluator for a task.
func NewEvaluator(task *model.Task, scope Scope) *Evaluator {
	return &Evaluator{task: task, scope: scope, left: MaxExpanded}
}

// Expand returns the task with every reference replaced, except for those of its condition. An argument that consists
// of an expression may become any number of arguments. An error names the field.
func (e *Evaluator) Expand() (_ *model.Task, err error) {
	args := make([]string, 0, len(e.task.Args))
	for _, arg := range e.task.Args {
		if args, err = e.appendArgs(args, arg); err != nil {
			return nil, err
		}
	}
	rest := *e.task
	rest.Args, rest.When = nil, ""
	expanded, err := rest.MapTexts(e.Text)
	if err != nil {
		return nil, err
	}
	expanded.Args = args
	return expanded, nil
}

// Text replaces the references in the text of a field.
func (e *Evaluator) Text(field, text string) (string, error) {
	out, err := e.expandText(field, text)
	if errors.Is(err, model.ErrTextTooLong) {
		err = errTooLong
	}
	if err != nil {
		return "", fmt.Errorf("%s: %w", field, err)
	}
	e.left -= len(out)
	return out, nil
}

func (e *Evaluator) expandText(field, text string) (string, error) {
	if field == "url" {
		return e.expandURL(text)
	}
	return model.ExpandText(text, func(name string) (string, error) { return e.Reference(name, e.scope.Value) }, e.left)
}

var errTooLong = fmt.Errorf("after its references are replaced, this value and the values before it exceed %d bytes", MaxExpanded)

// Condition evaluates the task's when.
func (e *Evaluator) Condition() (bool, error) {
	if e.task.When == "" {
		return true, nil
	}
	text, err := e.Text("when", e.task.When)
	if err == nil && text != "true" && text != "false" {
		err = fmt.Errorf("when: %w", &Error{Source: e.shown(e.task.ShownCondition()), Detail: fmt.Sprintf("It must be true or false, and it is %q.", e.shown(text))})
	}
	return text == "true", err
}

// Reference returns the text of a reference or an expression. secret supplies the secrets.
func (e *Evaluator) Reference(name string, secret func(name string) (string, error)) (string, error) {
	segments, err := e.segments(name, secret)
	return joined(segments), err
}

// plain returns the text of a reference that is no expression.
func (e *Evaluator) plain(name string) (string, error) {
	if model.IsTimeReference(name) {
		t, _ := e.scope.Run.TimeValue(name)
		if name == model.TaskLastSuccessReference {
			t = e.scope.Run.TaskLastSuccess[e.task.Name]
		}
		if t == 0 && model.IsSuccessReference(name) {
			return "", e.scope.Run.UnknownSuccessError()
		}
		return FormatTime(t, e.scope.Zone), nil
	}
	if text, ok := e.scope.Run.Value(name); ok {
		return text, nil
	}
	return e.scope.Value(name)
}

// Pieces returns the parts that a reference has contributed to the expanded texts, for [model.Task.CheckComputed].
func (e *Evaluator) Pieces(name string) []model.Piece {
	if r := e.results[name]; r != nil {
		return r.pieces
	}
	_, param := model.ParamReference(name)
	if _, output := model.TaskReference(name); !param && !output {
		return nil
	}
	text, _ := e.plain(name) // Expand has already read it
	return []model.Piece{{Text: text, From: []string{name}}}
}

func (e *Evaluator) appendArgs(args []string, arg string) ([]string, error) {
	name, _ := model.OnlyReference(arg)
	if len(e.task.Exprs) == 0 || e.task.Expr(name) == nil {
		text, err := e.Text("args", arg)
		return append(args, text), err
	}
	r, err := e.evaluate(name)
	if err == nil {
		args, err = e.appendValue(args, name, r.value)
	}
	if err != nil {
		return nil, fmt.Errorf("args: %w", err)
	}
	return args, nil
}

// appendValue appends a value, or the elements of a list at any depth. It leaves out null.
func (e *Evaluator) appendValue(args []string, name string, v cty.Value) (_ []string, err error) {
	if v.IsNull() {
		return args, nil
	}
	if IsList(v) {
		for it := v.ElementIterator(); it.Next() && err == nil; {
			_, element := it.Element()
			args, err = e.appendValue(args, name, element)
		}
		return args, err
	}
	text, err := e.textOf(name, v, false)
	if e.left -= len(text) + 1; err == nil && e.left < 0 {
		err = e.errorIn(name, "The arguments are too long.")
	}
	return append(args, text), err
}

// textOf converts a part of an expression's result to text. constant is set if the author wrote that part.
func (e *Evaluator) textOf(name string, v cty.Value, constant bool) (_ string, err error) {
	defer e.catch(name, &err)
	if v.IsNull() || !v.Type().IsPrimitiveType() {
		return "", e.errorIn(name, notText(v))
	}
	if !e.afford(sizeOf(v).formatting()) {
		return "", e.errorIn(name, tooMuchWork)
	}
	text, err := convert.Convert(v, cty.String)
	if err != nil {
		return "", e.errorIn(name, err.Error())
	}
	if constant {
		return text.AsString(), nil
	}
	original, exact := e.results[name].spellings.restore(text.AsString(), &e.work)
	if !exact {
		return "", e.errorIn(name, inexact)
	}
	return original, nil
}

// afford charges work to the budget, and reports whether the budget allows it.
func (e *Evaluator) afford(work int) bool {
	e.work += work
	return e.work <= maxWork
}

func notText(v cty.Value) string {
	if v.IsNull() {
		return `The result is null, and a string is needed. Give it a default, as in coalesce(VALUE, "none").`
	}
	return "The result is " + TypeName(v) + ", and a string is needed. Use join or jsonencode."
}

// withSecrets replaces the tokens in a result.
func (e *Evaluator) withSecrets(text string, secret func(name string) (string, error)) (_ string, err error) {
	if e.token == "" {
		return text, nil
	}
	parts, size := strings.Split(text, e.token), len(text)
	for i := 1; i < len(parts) && err == nil; i += 2 {
		if parts[i], err = secret(parts[i]); err == nil {
			if size += len(parts[i]); size > MaxExpanded {
				err = errTooLong
			}
		}
	}
	return strings.Join(parts, ""), err
}

// evaluate returns the result of the expression that a reference names.
func (e *Evaluator) evaluate(name string) (r *result, err error) {
	if r := e.results[name]; r != nil {
		return r, nil
	}
	if e.ctx == nil {
		e.ctx, e.results = (&hcl.EvalContext{Functions: utcFunctions()}).NewChild(), map[string]*result{}
		if e.scope.Zone != time.UTC {
			e.ctx.Functions = dates{e.scope.Zone}.functions()
		}
	}
	e.current = &result{inputs: map[string]string{}}
	defer e.catch(name, &err)
	p, err := compile(e.task.Expr(name).Source, e)
	if err != nil {
		return nil, e.errorIn(name, err.Error())
	}
	e.current.root, e.current.required = p.root, p.required
	var diags hcl.Diagnostics
	if e.current.value, diags = p.root.Value(e.ctx); diags.HasErrors() {
		return nil, e.errorIn(name, errorOf(diags).Error())
	}
	e.results[name] = e.current
	return e.current, nil
}

// catch turns a panic of HCL or cty into the error of an expression. An output must not be able to stop an agent.
func (e *Evaluator) catch(name string, err *error) {
	if fault := recover(); fault != nil {
		*err = e.errorIn(name, fmt.Sprintf("The evaluation failed inside the HCL library: %v.", fault))
	}
}

// valueOf returns the value of a reference within an expression.
func (e *Evaluator) valueOf(name string) (cty.Value, error) {
	want := e.typeOf(name)
	if e.checking {
		return cty.UnknownVal(want), nil
	}
	if _, isSecret := model.SecretReference(name); isSecret {
		if e.token == "" {
			e.token = "\x00" + rand.Text() + "\x00"
		}
		e.current.spellings.addValue(e.token + name + e.token)
		return cty.StringVal(e.token + name + e.token), nil
	}
	text, err := e.plain(name)
	if err != nil {
		return cty.NilVal, err
	}
	if err := e.checkPresent(name, text); err != nil {
		return cty.NilVal, err
	}
	e.current.inputs[name] = text
	e.current.spellings.addValue(text)
	v, err := convert.Convert(cty.StringVal(text), want)
	if err != nil {
		return cty.NilVal, fmt.Errorf("the value of %s is not a %s", name, want.FriendlyName())
	}
	return v, nil
}

func (e *Evaluator) typeOf(name string) cty.Type {
	switch name {
	case "run.version", "run.attempt", "shard.index", "shard.count", "shard.start", "shard.end":
		return cty.Number
	}
	for i := range e.scope.Params {
		switch p := &e.scope.Params[i]; {
		case name != "params."+p.Name:
		case p.Type == model.ParamNumber:
			return cty.Number
		case p.Type == model.ParamBool:
			return cty.Bool
		}
	}
	return cty.String
}

// record notes the strings of a value as pieces of the current result.
func (e *Evaluator) record(v cty.Value, from []string, inList bool) {
	switch {
	case !v.IsKnown() || v.IsNull():
	case v.Type() == cty.String:
		text, _ := e.current.spellings.restore(v.AsString(), &e.work) // textOf refuses a result that is not exact
		e.current.pieces = append(e.current.pieces, model.Piece{Text: text, From: from, InList: inList})
	case v.Type() == cty.Number:
		e.current.numbers = append(e.current.numbers, v)
	case IsList(v):
		for _, element := range v.AsValueSlice() {
			e.record(element, from, true)
		}
	}
}

// errorIn returns the error of an expression, with the values that it has read.
func (e *Evaluator) errorIn(name, detail string) error {
	r := cmp.Or(e.results[name], e.current)
	var values []string
	source := e.task.Expr(name).Source
	for _, input := range slices.Sorted(maps.Keys(r.inputs)) {
		text := r.inputs[input]
		values = append(values, fmt.Sprintf("%s is %#q", input, e.shown(text)))
		switch {
		case text == "}" || text == "]":
			detail += " An output is only the last line: print JSON on one line, or use body instead of output for an http task."
		case e.scope.Mask != nil && e.scope.Mask(text) != text:
			detail = withoutComputedText(detail, source)
		}
	}
	err := &Error{Source: e.shown(source), Detail: e.shown(detail)}
	if len(values) > 0 {
		err.Values = " (" + strings.Join(values[:min(len(values), 3)], "; ") + ")"
	}
	return err
}

var quotation = lazyregexp.New(`"(?:[^"\\]|\\.)*"`)

// withoutComputedText removes the quotations of a message that are not in the source. They may be computed from a secret
// in a way that masking does not recognize.
func withoutComputedText(message, source string) string {
	return quotation().ReplaceAllStringFunc(message, func(quoted string) string {
		if strings.Contains(source, quoted[1:len(quoted)-1]) {
			return quoted
		}
		return `"…"`
	})
}

// shown masks a text before it shortens it, so that no part of a secret remains.
func (e *Evaluator) shown(text string) string {
	if e.scope.Mask != nil {
		text = e.scope.Mask(text)
	}
	if len(text) > maxShown {
		return model.ClipWhole(text, maxShown) + "…"
	}
	return text
}
