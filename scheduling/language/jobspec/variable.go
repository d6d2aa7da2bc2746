package jobspec

import (
	"fmt"
	"maps"
	"slices"
	"unicode/utf8"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/ext/typeexpr"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"
	"github.com/zclconf/go-cty/cty/convert"

	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/scheduling/language/joblang"
)

// maxDeclared bounds the variables, and the local values, of one call.
const maxDeclared = 1000

// Input sets the values of variables. If several inputs set the same variable, the last one wins.
type Input struct {
	// Source holds the text, and the name that identifies it in diagnostics.
	Source Source
	// Variable is the name of the variable whose value the text is. A string is taken literally, and other types use
	// the syntax of job files. If Variable is empty, the text is a file with one attribute for each variable.
	Variable string
	// Optional allows the input to set a variable that no file declares.
	Optional bool
}

// variable is a variable block while it is read.
type variable struct {
	*fields
	name string
	kind cty.Type // cty.DynamicPseudoType where the block names none
}

// given is a value for a variable from outside, not read yet.
type given struct {
	text *Source        // for a single value
	expr hcl.Expression // for one of a file
	at   hcl.Range
}

// variables reads the variable blocks and gives them their values.
func (d *decoder) variables(inputs []Input) {
	declared := map[string]*variable{}
	for _, file := range d.files {
		for _, block := range blocksOf(file.body, "variable") {
			d.guard(file.src, func() { d.declare(declared, file.src, block) })
		}
	}
	values := map[string]given{}
	unread := false // a file that may have had any of the values
	for _, in := range inputs {
		d.guard(in.Source, func() { unread = !d.collect(values, declared, in) || unread })
	}
	for _, name := range sortedKeys(declared) {
		v := declared[name]
		if _, found := values[name]; !found && unread && !v.has("default") {
			d.env.failedVars[name] = true
			continue
		}
		d.guard(Source{Name: v.header.Filename}, func() {
			value, ok := v.resolve(values[name])
			if !ok {
				d.env.failedVars[name] = true
				return
			}
			d.env.vars[name] = value
		})
	}
	for name := range d.env.failedVars {
		d.env.vars[name] = cty.DynamicVal
	}
	d.env.publish()
	for _, name := range sortedKeys(declared) {
		if v := declared[name]; !d.env.failedVars[name] {
			d.guard(Source{Name: v.header.Filename}, v.validate)
		}
	}
}

// declare reads one variable block, all but its value.
func (d *decoder) declare(declared map[string]*variable, src Source, block *hclsyntax.Block) {
	if len(block.Labels) != 1 {
		return // reported with the file's other blocks
	}
	name := block.Labels[0]
	first, twice := declared[name]
	switch {
	case twice:
		d.report.errorf(block.DefRange(), "Duplicate variable", "There is already a variable %q, at %s. The files of one command share their variables.",
			name, place(first.header))
		return
	case !hclsyntax.ValidIdentifier(name):
		d.report.errorf(block.LabelRanges[0], "Invalid name", "The name of a variable must begin with a letter, and contain only letters, digits, '_' and '-'.")
		return
	case len(declared) >= maxDeclared:
		d.report.errorf(block.DefRange(), "Too many variables", "Use at most %d variables in one call.", maxDeclared)
		return
	}
	v := &variable{
		fields: openBody(d.env, d.env.constants(), src.Bytes, joblang.Find("variable"), block.Body, block.DefRange()),
		name:   name, kind: cty.DynamicPseudoType,
	}
	declared[name] = v
	_ = v.text("description") // for people; it only has to be right
	if attr := v.attrs["type"]; attr != nil {
		kind, diags := typeexpr.Type(attr.Expr)
		if diags.HasErrors() {
			v.errorf("type", "Unknown type", "The supported types are string, number, bool, list(…), map(…), set(…) and object({ … }).")
			return
		}
		v.kind = kind
	}
}

// collect files the values of one input under the variables they are for. It returns
// false for a file whose syntax is wrong.
func (d *decoder) collect(values map[string]given, declared map[string]*variable, in Input) bool {
	start := fileStart(in.Source)
	if in.Variable != "" {
		name := cty.NormalizeString(in.Variable)
		switch {
		case declared[name] != nil:
			values[name] = given{text: &in.Source, at: start}
		case !in.Optional:
			d.unknownVariable(name, start, declared)
		}
		return true
	}
	if !d.env.stringsFit(in.Source) {
		return false
	}
	file, diags := Parse(in.Source)
	d.report.add(diags...)
	if diags.HasErrors() {
		return false
	}
	if body, ok := file.Body.(*hclsyntax.Body); ok {
		d.report.add(d.env.written.read(body, wholeOf(in.Source))...)
	}
	attrs, diags := file.Body.JustAttributes()
	d.report.add(diags...)
	for _, name := range sortedKeys(attrs) {
		attr := attrs[name]
		if declared[name] == nil {
			if !in.Optional {
				d.unknownVariable(name, attr.NameRange, declared)
			}
			continue
		}
		values[name] = given{expr: attr.Expr, at: attr.Expr.Range()}
	}
	return true
}

func (d *decoder) unknownVariable(name string, at hcl.Range, declared map[string]*variable) {
	d.report.errorf(at, "Unknown variable", "No file declares a variable %q.%s", name, input.Suggest(name, sortedKeys(declared)))
}

const missingValue = "Missing value"

// resolve returns the variable's value: the one given, or else the default.
func (v *variable) resolve(g given) (cty.Value, bool) {
	fallback, hasDefault := v.defaultValue()
	if !v.ok() {
		return cty.NilVal, false
	}
	switch {
	case g.text == nil && g.expr == nil && !hasDefault && v.env.noInputs:
		v.errorAt("", v.header, missingValue, "The variable %q has no default, and a request cannot give it a value. "+
			`Give it a default, or send the jobs as JSON, as "rota validate -o json --var %s=VALUE FILE" prints them.`, v.name, v.name)
		return cty.NilVal, false
	case g.text == nil && g.expr == nil && !hasDefault:
		v.errorAt("", v.header, missingValue, "The variable %q has no default, and no value is given. Give one with --var %s=VALUE, in a file with --var-file FILE, or in the environment as ROTA_VAR_%s.",
			v.name, v.name, v.name)
		return cty.NilVal, false
	case g.text == nil && g.expr == nil:
		return fallback, true
	}
	kind := v.kind
	if kind == cty.DynamicPseudoType && !hasDefault {
		kind = cty.String
	} else if kind == cty.DynamicPseudoType && fallback.Type().IsPrimitiveType() {
		kind = fallback.Type()
	}
	value, ok := v.read(g, kind)
	if !ok {
		return cty.NilVal, false
	}
	return v.convert(value, kind, g.at)
}

// defaultValue reads the default; null is a default too.
func (v *variable) defaultValue() (cty.Value, bool) {
	attr := v.attrs["default"]
	if attr == nil {
		return cty.NilVal, false
	}
	value, ok := v.env.evaluate(attr.Expr, v.scope, nil)
	if !ok {
		v.fail("default")
		return cty.NilVal, true
	}
	converted, ok := v.convert(value, v.kind, attr.Expr.Range())
	if !ok {
		v.fail("default")
	}
	return converted, true
}

// read evaluates what was given.
func (v *variable) read(g given, kind cty.Type) (cty.Value, bool) {
	expr := g.expr
	if g.text != nil {
		if !utf8.Valid(g.text.Bytes) {
			v.report.errorf(g.at, invalidValue, "The value for the variable %q is not valid UTF-8.", v.name)
			return cty.NilVal, false
		}
		if kind == cty.String {
			return cty.StringVal(string(g.text.Bytes)), true
		}
		if !v.env.stringsFit(*g.text) {
			return cty.NilVal, false
		}
		parsed, problem := parseExpression(*g.text)
		if problem != nil {
			v.report.add(problem)
			return cty.NilVal, false
		}
		v.report.add(v.env.written.read(parsed, wholeOf(*g.text))...)
		expr = parsed
	}
	return v.env.evaluate(expr, v.env.constants(), nil)
}

// parseExpression reads a value as it would stand in a file.
func parseExpression(src Source) (hclsyntax.Expression, *hcl.Diagnostic) {
	if problem := checkShape(src); problem != nil {
		return nil, problem
	}
	text, taken := wholeOf(src).withoutLongStrings(longStringPieces)
	expr, diags := hclsyntax.ParseExpression(text, src.Name, hcl.InitialPos)
	if !diags.HasErrors() {
		diags = taken.putBack(expr)
	}
	if diags.HasErrors() {
		return nil, &hcl.Diagnostic{
			Severity: hcl.DiagError, Summary: invalidValue, Subject: diags[0].Subject,
			Detail: `This value cannot be parsed. Write a value that is not a string as in a job file, such as 5, true, ["a", "b"] or { key = "value" }.`,
		}
	}
	return expr, nil
}

// convert gives a value the variable's type.
func (v *variable) convert(value cty.Value, kind cty.Type, at hcl.Range) (converted cty.Value, ok bool) {
	defer func() {
		if fault := recover(); fault != nil {
			converted, ok = cty.NilVal, false
			v.env.recovered(fault)
		}
	}()
	if kind == cty.DynamicPseudoType {
		return value, true
	}
	if kind == cty.Number {
		value = (&metered{Expression: &hclsyntax.LiteralValueExpr{SrcRange: at}, meter: v.env.meter}).asNumber(value)
	}
	defer v.env.meter.stopwatch()()
	converted, err := convert.Convert(collect(v.env.written.fit(value, kind), kind), kind)
	if err != nil {
		v.report.errorf(at, wrongType, "The variable %q must be a %s, but this is %s: %s.", v.name, kind.FriendlyName(), typeName(value), err)
		return cty.NilVal, false
	}
	v.env.meter.weigh(converted, 1, at)
	return converted, true
}

// validate checks the variable's value as its validation blocks say.
func (v *variable) validate() {
	for _, block := range v.blocks {
		f := v.child(block)
		f.scope = &scope{ctx: v.env.root.ctx, only: v.name}
		if !f.ok() {
			continue
		}
		good, given := f.value("condition")
		message := f.text("error_message")
		switch {
		case !f.ok():
		case !given || good.Type() != cty.Bool:
			f.errorf("condition", wrongType, "A condition must be true or false, but this is %s.", typeName(good))
		case good.False():
			v.env.failedVars[v.name] = true
			f.errorf("condition", "Invalid value for a variable", "%s: %s", fmt.Sprintf("var.%s", v.name), message)
		}
	}
}

// blocksOf returns the blocks of one type.
func blocksOf(body *hclsyntax.Body, kind string) []*hclsyntax.Block {
	var blocks []*hclsyntax.Block
	for _, b := range body.Blocks {
		if b.Type == kind {
			blocks = append(blocks, b)
		}
	}
	return blocks
}

func sortedKeys[V any](m map[string]V) []string {
	return slices.Sorted(maps.Keys(m))
}
