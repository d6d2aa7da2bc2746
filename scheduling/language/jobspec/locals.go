package jobspec

import (
	"cmp"
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"
)

// localValues reads the locals blocks and evaluates them in the order in which
// they need each other.
func (d *decoder) localValues() {
	for _, file := range d.files {
		for _, block := range blocksOf(file.body, "locals") {
			d.guard(file.src, func() { d.declareLocals(block) })
		}
	}
	for _, name := range d.env.localNames() {
		attr := d.env.localBlocks[name]
		d.guard(Source{Name: attr.SrcRange.Filename}, func() { d.evaluateLocal(name, d.env.root, nil) })
	}
	d.env.publish()
}

// enterJob declares the local values and the templates of a job, until forget is called. It returns a copy of the file
// from which the job can be opened with those values. They cannot hide shared names, so the same tables hold both.
func (d *decoder) enterJob(file *fields, job *hcl.Block) (_ *fields, forget func()) {
	body, native := job.Body.(*hclsyntax.Body)
	if !native {
		return file, func() {}
	}
	var locals []string
	for _, block := range blocksOf(body, "locals") {
		locals = append(locals, d.declareLocals(block)...)
	}
	outer := cmp.Or(file.scopes[body], file.scope)
	for _, name := range locals {
		d.guard(Source{Name: job.DefRange.Filename}, func() { d.evaluateLocal(name, outer, nil) })
	}
	if len(locals) > 0 && d.env.charge(len(d.env.locals), job.DefRange) {
		file = new(*file)
		file.scope, file.scopes = outer.withLocals(d.env.locals), nil
	}
	templates := d.env.declareTemplates(file.src, body, false)
	return file, func() {
		for _, name := range locals {
			delete(d.env.localBlocks, name)
			delete(d.env.locals, name)
			delete(d.env.failedLocals, name)
			delete(d.env.deferredLocals, name)
		}
		for _, name := range templates {
			delete(d.env.templates, name)
		}
	}
}

// withLocals returns a scope that has exactly the given local values.
func (s *scope) withLocals(values map[string]cty.Value) *scope {
	inner := *s
	inner.ctx = s.ctx.NewChild()
	inner.ctx.Variables = map[string]cty.Value{"local": cty.ObjectVal(values)}
	return &inner
}

// declareLocals returns the names that it has declared.
func (d *decoder) declareLocals(block *hclsyntax.Block) (names []string) {
	attrs, diags := block.Body.JustAttributes()
	d.report.add(diags...)
	for _, name := range sortedKeys(attrs) {
		attr := block.Body.Attributes[name]
		first, twice := d.env.localBlocks[name]
		switch {
		case twice:
			d.report.errorf(attr.NameRange, "Duplicate local value", "There is already a local value %q, at %s. Rename one of them."+
				" The files of one command share the local values outside their jobs.",
				name, place(first.SrcRange))
		case len(d.env.localBlocks) >= maxDeclared:
			d.report.errorf(attr.NameRange, "Too many local values", "Use at most %d local values in one call.", maxDeclared)
			return names
		default:
			d.env.localBlocks[name], names = attr, append(names, name)
		}
	}
	return names
}

// evaluateLocal evaluates a local value after those that it refers to. waiting
// are the names that need it.
func (d *decoder) evaluateLocal(name string, outer *scope, waiting []string) {
	attr := d.env.localBlocks[name]
	if _, done := d.env.locals[name]; done {
		return
	}
	if i := slices.Index(waiting, name); i >= 0 {
		d.reportCycle(append(waiting[i:], name))
		return
	}
	waiting = append(waiting, name)
	needs := map[string]cty.Value{}
	for _, need := range localsIn(attr.Expr) {
		if d.env.localBlocks[need] != nil {
			d.evaluateLocal(need, outer, waiting)
			needs[need] = d.env.locals[need]
		}
	}
	if d.env.failedLocals[name] { // as part of a circle
		return
	}
	v, ok := d.env.evaluate(attr.Expr, outer.withLocals(needs), &runRefs{anywhere: true})
	if ok && outer == d.env.root {
		size, _ := valueLimits.Measure(v) // the evaluation has checked it
		ok = d.env.charge(localFactor*costOf(size), attr.SrcRange)
	}
	if !ok {
		d.failLocal(name)
		return
	}
	d.env.locals[name], d.env.deferredLocals[name] = v, d.env.marks.first(v) != nil
}

// failLocal gives a local value the place of one whose absence was reported.
func (d *decoder) failLocal(name string) {
	d.env.failedLocals[name] = true
	d.env.locals[name] = cty.DynamicVal
}

func (d *decoder) reportCycle(names []string) {
	attr := d.env.localBlocks[names[0]]
	d.report.errorf(attr.SrcRange, "Cycle of local values", "These local values depend on each other: %s.", "local."+strings.Join(names, " -> local."))
	for _, name := range names {
		d.failLocal(name)
	}
}

// localsIn returns the names of the local values that an expression refers to.
func localsIn(expr hclsyntax.Expression) []string {
	var names []string
	for _, t := range hclsyntax.Variables(expr) {
		if t.RootName() != "local" {
			continue
		}
		if name, ok := secondName(t); ok && !slices.Contains(names, name) {
			names = append(names, name)
		}
	}
	return names
}
