package jobspec

import (
	"maps"
	"slices"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"

	"github.com/rota-scheduler/rota/scheduling/language/expr"
)

// env is what all expressions of one call share.
type env struct {
	// checker has the run-time expressions that have been compiled so far.
	checker expr.Checker
	report  *reporter
	// noInputs is that of Options.
	noInputs bool
	meter    *meter
	memory   memory
	root     *scope
	vars     map[string]cty.Value
	locals   map[string]cty.Value
	// failedVars and failedLocals have no value, which was reported.
	failedVars, failedLocals map[string]bool
	// localBlocks are the declared local values, those without a value yet too.
	localBlocks map[string]*hclsyntax.Attribute
	// deferredLocals are the local values that contain deferred values.
	deferredLocals map[string]bool
	// templates are the shared task templates, and those of the current job.
	templates map[string]*taskTemplate
	marks     marks
	written   *written
	// include is that of Options, and lastIncluded the exact text that the function file has returned last.
	include      func(source, path string) ([]byte, error)
	lastIncluded string
}

func newEnv(report *reporter, work int) *env {
	e := &env{
		report: report, meter: newMeter(work), templates: map[string]*taskTemplate{},
		vars: map[string]cty.Value{}, locals: map[string]cty.Value{},
		failedVars: map[string]bool{}, failedLocals: map[string]bool{}, deferredLocals: map[string]bool{},
		localBlocks: map[string]*hclsyntax.Attribute{}, written: &written{forms: map[string][]string{}},
	}
	e.root = &scope{ctx: &hcl.EvalContext{Functions: guardedFunctions(e.written)}}
	return e
}

// scope is what may be named at a place.
type scope struct {
	ctx *hcl.EvalContext
	// iterators are the names of the dynamic blocks around.
	iterators []string
	constant  bool   // no variables and no local values
	deferred  bool   // an iterator may hold deferred values
	only      string // no variable but this one, and no local values
}

// binds reports whether a dynamic block around has that name.
func (s *scope) binds(name string) bool { return slices.Contains(s.iterators, name) }

// with returns the scope within one turn of a dynamic block.
func (s *scope) with(name string, key, value cty.Value) *scope {
	inner := *s
	inner.ctx = s.ctx.NewChild()
	inner.ctx.Variables = map[string]cty.Value{name: cty.ObjectVal(map[string]cty.Value{"key": key, "value": value})}
	inner.iterators = append(slices.Clip(s.iterators), name)
	return &inner
}

// constants returns the scope of what refers to nothing but functions.
func (e *env) constants() *scope { return &scope{ctx: e.root.ctx, constant: true} }

// publish lets expressions refer to what is known so far.
func (e *env) publish() {
	e.root.ctx.Variables = map[string]cty.Value{"var": cty.ObjectVal(e.vars), "local": cty.ObjectVal(e.locals)}
}

func (e *env) localNames() []string { return slices.Sorted(maps.Keys(e.localBlocks)) }

// evaluate returns the value of an expression, which may contain marks unless refs is nil. It returns false after it
// has reported why there is no value.
func (e *env) evaluate(source hcl.Expression, s *scope, refs *runRefs) (v cty.Value, ok bool) {
	node, native := source.(hclsyntax.Expression)
	if !native {
		e.report.errorf(source.Range(), "Unsupported syntax", "Job files are written in HCL's native syntax.")
		return cty.NilVal, false
	}
	if expr.IsConstant(node) {
		v, diags := node.Value(nil)
		e.report.add(diags...)
		return v, !diags.HasErrors()
	}
	defer func() {
		if fault := recover(); fault != nil {
			v, ok = cty.NilVal, false
			e.recovered(fault)
		}
	}()
	defer e.meter.stopwatch()()
	p := &preparer{env: e, scope: s, hint: quotesHint, refs: refs}
	v, diags := p.made(p.expr(node)).Value(s.ctx)
	if !diags.HasErrors() && !v.IsWhollyKnown() {
		stop(source.Range(), "Unknown value", "This expression has no value when the file is applied.")
	}
	if refs == nil && p.mayDefer {
		e.refuseDeferred(v, source.Range(), whereReferencesStand)
	}
	return v, true
}

// charge counts work outside an evaluation. It returns false, after it has reported that, if there has been too much.
func (e *env) charge(units int, at hcl.Range) (ok bool) {
	defer func() {
		if fault := recover(); fault != nil {
			e.recovered(fault)
		}
	}()
	e.meter.spend(units, at)
	return true
}

// recovered reports what ended an evaluation. A panic that is none of ours goes
// on, and makes the whole file unreadable.
func (e *env) recovered(fault any) {
	a, ours := fault.(*abort)
	if !ours {
		panic(fault)
	}
	for _, d := range a.diags {
		if d.Severity == hcl.DiagError {
			// The values behind an expression may be large, or secret.
			e.report.add(&hcl.Diagnostic{Severity: d.Severity, Summary: d.Summary, Detail: d.Detail, Subject: d.Subject})
			return
		}
	}
}
