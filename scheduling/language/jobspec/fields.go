package jobspec

import (
	"cmp"
	"slices"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"

	"github.com/rota-scheduler/rota/scheduling/language/joblang"
)

// fields is the content of one block. Its methods read one attribute each; an
// attribute that is absent or null reads as zero, and so does one that is wrong,
// after it has been reported. It keeps where everything stands, so that
// validation can still point at it.
type fields struct {
	env    *env
	report *reporter
	scope  *scope
	scopes map[*hclsyntax.Body]*scope // of what dynamic blocks made
	src    []byte
	lang   *joblang.Entry
	kind   string // the type of the block, or "" for a file
	header hcl.Range
	labels []hcl.Range
	refs   *runRefs // of a task or a notify block; else nil
	attrs  hcl.Attributes
	blocks hcl.Blocks
	// template is the content of the template that a task uses, or nil. Its header spans the whole template.
	template *fields
	// isElsewhere is true for content that was written in another block, and is only checked.
	isElsewhere bool
	// failed names the attributes that were reported; "" is the block itself.
	// What is derived from them must not be reported again.
	failed map[string]bool
}

// openBody checks a body against the description of its block.
func openBody(e *env, s *scope, src []byte, lang *joblang.Entry, body *hclsyntax.Body, header hcl.Range) *fields {
	f := &fields{env: e, report: e.report, scope: s, src: src, lang: lang, kind: lang.Name, header: header}
	content, diags := f.expand(f.asIntended(body)).Content(lang.Schema())
	for _, d := range diags {
		f.fail("")
		f.report.add(explainLabels(d, lang))
	}
	f.attrs, f.blocks = content.Attributes, content.Blocks
	if f.kind != "" {
		f.limitBlocks()
	}
	return f
}

// child opens a block within the block.
func (f *fields) child(block *hcl.Block) *fields {
	if f.inTemplate(block.DefRange) {
		return f.template.child(block)
	}
	body, ok := block.Body.(*hclsyntax.Body)
	if !ok { // only HCL's JSON syntax has other bodies, and it is not read here
		body = &hclsyntax.Body{SrcRange: block.DefRange}
	}
	s := cmp.Or(f.scopes[body], f.scope)
	child := openBody(f.env, s, f.src, f.lang.Child(block.Type), body, block.DefRange)
	child.labels = block.LabelRanges
	return child
}

// once opens a block of which a job or a task has at most one. It reports any further block, and returns nil for it.
func (f *fields) once(block *hcl.Block, first *fields) *fields {
	if first != nil {
		f.errorAt("", block.DefRange, "Duplicate "+block.Type+" block", "A %s has at most one %s block. The first is at %s.", f.kind, block.Type, place(first.header))
		return nil
	}
	return f.child(block)
}

func (f *fields) has(name string) bool { return f.attrs[name] != nil }

func (f *fields) fail(names ...string) {
	if f.failed == nil {
		f.failed = make(map[string]bool)
	}
	for _, name := range names {
		f.failed[name] = true
	}
}

// failIfIncomplete keeps attributes from being reported as missing if HCL has refused a part of the block.
func (f *fields) failIfIncomplete(names ...string) {
	if f.failed[""] {
		f.fail(names...)
	}
}

// ok reports whether nothing of the block was reported so far.
func (f *fields) ok() bool { return len(f.failed) == 0 }

// at returns where an attribute's value stands, or the block's header when it
// has no such attribute.
func (f *fields) at(name string) hcl.Range {
	if attr := f.attrs[name]; attr != nil {
		return attr.Expr.Range()
	}
	return f.header
}

// element returns where an element of a list stands.
func (f *fields) element(name string, i int) hcl.Range {
	if attr := f.attrs[name]; attr != nil {
		if list, ok := attr.Expr.(*hclsyntax.TupleConsExpr); ok && i < len(list.Exprs) {
			return list.Exprs[i].Range()
		}
	}
	return f.at(name)
}

// inside returns where a part of an attribute's text stands, if the attribute is
// a plain literal that spells its value byte for byte.
func (f *fields) inside(name string, offset, length int) (hcl.Range, bool) {
	attr := f.attrs[name]
	if attr == nil {
		return hcl.Range{}, false
	}
	template, ok := attr.Expr.(*hclsyntax.TemplateExpr)
	if !ok || !template.IsStringLiteral() {
		return hcl.Range{}, false
	}
	literal := template.Parts[0].Range()
	value, diags := template.Value(nil)
	if diags.HasErrors() || !literal.CanSliceBytes(f.src) {
		return hcl.Range{}, false
	}
	raw := literal.SliceBytes(f.src)
	if string(raw) != value.AsString() || !isPlain(raw) || offset+length > len(raw) {
		return hcl.Range{}, false
	}
	return part(literal, offset, length), true
}

// part cuts a range out of one whose characters are one byte each, on one line.
func part(whole hcl.Range, offset, length int) hcl.Range {
	move := func(p hcl.Pos, n int) hcl.Pos {
		return hcl.Pos{Line: p.Line, Column: p.Column + n, Byte: p.Byte + n}
	}
	start := move(whole.Start, offset)
	return hcl.Range{Filename: whole.Filename, Start: start, End: move(start, length)}
}

// isPlain reports whether a text is printable ASCII.
func isPlain(text []byte) bool {
	for _, c := range text {
		if c < ' ' || c > '~' {
			return false
		}
	}
	return true
}

// errorf reports an attribute, at its value.
func (f *fields) errorf(name, summary, format string, args ...any) {
	f.errorAt(name, f.at(name), summary, format, args...)
}

func (f *fields) errorAt(name string, at hcl.Range, summary, format string, args ...any) {
	defer f.nameTask(len(f.report.diags))
	f.fail(name)
	f.report.errorf(at, summary, format, args...)
}

// value evaluates an attribute. It returns false if it is absent, null or wrong.
func (f *fields) value(name string) (cty.Value, bool) {
	attr := f.attrs[name]
	if attr == nil || f.misusedReference(attr) {
		return cty.NilVal, false
	}
	var v cty.Value
	var ok bool
	switch {
	case f.refs != nil && slices.Contains(f.refs.texts, name):
		v, ok = f.runValue(name, attr.Expr)
	case f.kind == dynamicType && name == "for_each": // its elements are checked where they are used
		v, ok = f.env.evaluate(attr.Expr, f.scope, &runRefs{anywhere: true})
	default:
		v, ok = f.env.evaluate(attr.Expr, f.scope, nil)
	}
	if !ok {
		f.reportFurtherErrors(attr.Expr)
		f.fail(name)
		return cty.NilVal, false
	}
	return v, !v.IsNull()
}
