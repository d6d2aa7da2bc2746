package jobspec

import (
	"maps"
	"slices"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"

	"github.com/rota-scheduler/rota/fsm/input"
)

// The HCL library can expand dynamic blocks too, but hides what the expressions
// in them look like, on which the places in error messages and the references to
// a run depend.

const dynamicType = "dynamic"

// turnCost returns the work of one turn of a dynamic block, or of one use of a template, whose text has so many bytes.
func turnCost(textBytes int) int { return max(100+textBytes, 330) }

// expand puts what the dynamic blocks of a body make in their places.
func (f *fields) expand(body *hclsyntax.Body) *hclsyntax.Body {
	if !slices.ContainsFunc(body.Blocks, func(b *hclsyntax.Block) bool { return b.Type == dynamicType }) {
		return body
	}
	expanded := *body
	expanded.Blocks = make(hclsyntax.Blocks, 0, len(body.Blocks))
	for _, block := range body.Blocks {
		if block.Type != dynamicType {
			expanded.Blocks = append(expanded.Blocks, block)
			continue
		}
		blocks, ok := f.expandOne(block)
		if !ok {
			f.fail("")
		}
		expanded.Blocks = append(expanded.Blocks, blocks...)
	}
	return &expanded
}

func (f *fields) expandOne(block *hclsyntax.Block) (blocks hclsyntax.Blocks, ok bool) {
	if !f.checkDynamicType(block) {
		return nil, false
	}
	d := openBody(f.env, f.scope, f.src, f.lang.Child(dynamicType), block.Body, block.DefRange())
	if !d.ok() {
		return nil, false
	}
	if len(d.blocks) != 1 {
		d.errorAt("", d.header, "Missing content", "A dynamic block must have exactly one content block, which defines the body of each generated block.")
		return nil, false
	}
	content, native := d.blocks[0].Body.(*hclsyntax.Body)
	name, named := d.iterator(block.Labels[0])
	each, given := d.value("for_each")
	if !native || !named || !d.ok() {
		return nil, false
	}
	if given && f.env.marks.isMarked(each) {
		d.errorf("for_each", referenceNotAllowed, "%s", onlyAtRunTime(f.env.marks.first(each).describe(), noLoops))
		return nil, false
	}
	if !given || !each.CanIterateElements() {
		d.errorf("for_each", wrongType, "for_each must be a list or a map, but this is %s.", typeName(each))
		return nil, false
	}
	blocksPerTurn := 1
	if f.kind != "" { // Top-level blocks are decoded one at a time, so their contents do not add up.
		blocksPerTurn += staticBlocks(content)
	}
	if !f.env.countGenerated(blocksPerTurn*each.LengthInt(), block.DefRange()) {
		return nil, false
	}
	blocks, ok = d.turns(block, content, name, each)
	if f.scopes == nil {
		f.scopes = d.scopes
	} else {
		maps.Copy(f.scopes, d.scopes)
	}
	return blocks, ok
}

// turns makes a block for each element.
func (f *fields) turns(block *hclsyntax.Block, content *hclsyntax.Body, name string, each cty.Value) (blocks hclsyntax.Blocks, ok bool) {
	defer func() {
		if fault := recover(); fault != nil {
			blocks, ok = nil, false
			f.env.recovered(fault)
		}
	}()
	outside := f.scope
	defer func() { f.scope = outside }()
	f.scopes = map[*hclsyntax.Body]*scope{}
	for it := each.ElementIterator(); it.Next(); {
		f.env.meter.spend(turnCost(content.EndRange.End.Byte-content.SrcRange.Start.Byte), block.DefRange())
		key, value := it.Element()
		f.scope = outside.with(name, key, value)
		f.scope.deferred = outside.deferred || f.env.marks.first(value) != nil
		made := *block
		made.Type, made.TypeRange = block.Labels[0], block.LabelRanges[0]
		made.Labels = f.texts("labels", true)
		made.LabelRanges = slices.Repeat([]hcl.Range{f.at("labels")}, len(made.Labels))
		body := *content
		made.Body = &body
		f.scopes[made.Body] = f.scope
		blocks = append(blocks, &made)
		if !f.ok() {
			return nil, false
		}
	}
	return blocks, true
}

// checkDynamicType checks which blocks a dynamic block makes.
func (f *fields) checkDynamicType(block *hclsyntax.Block) bool {
	if len(block.Labels) != 1 {
		f.errorAt("", block.DefRange(), "Missing block type", `A dynamic block names the type of its blocks, as in: dynamic "schedule" {`)
		return false
	}
	var types []string
	for _, b := range f.lang.Schema().Blocks {
		if b.Type != dynamicType && !slices.Contains(declarations, b.Type) {
			types = append(types, b.Type)
		}
	}
	kind := block.Labels[0]
	if !slices.Contains(types, kind) {
		f.errorAt("", block.LabelRanges[0], "Unsupported block type", "A dynamic block cannot make blocks of type %q here.%s", kind, input.Suggest(kind, types))
		return false
	}
	return true
}

// iterator returns the name that the elements have within the content.
func (f *fields) iterator(kind string) (string, bool) {
	attr := f.attrs["iterator"]
	if attr == nil {
		return kind, true
	}
	name := hcl.ExprAsKeyword(attr.Expr)
	if name == "" || slices.Contains(reservedNames, name) {
		f.errorf("iterator", invalidValue, "iterator must be a name without quotes, and cannot be a reserved name.")
		return "", false
	}
	return name, true
}
