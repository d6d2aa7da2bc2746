package jobspec

import (
	"maps"
	"slices"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"

	"github.com/rota-scheduler/rota/scheduling/language/joblang"
)

// After it has reported an unknown name, the decoder reads on as if the author had written the right one. One call can
// then also report the mistakes in its value or its content. The result is never used, because the file has an error.

// scriptNames are the names that other tools have for a command that a shell reads.
var scriptNames = []string{"run", "script", "bash_command", "sh", "bash", "inline"}

// asIntended reports the unknown names of a body, and returns a copy in which they are corrected or left out. It returns
// the body itself if all names are known.
func (f *fields) asIntended(body *hclsyntax.Body) *hclsyntax.Body {
	if f.knowsAll(body) {
		return body
	}
	f.fail("")
	corrected := *body
	corrected.Attributes, corrected.Blocks = hclsyntax.Attributes{}, nil
	f.correctInto(&corrected, body)
	return &corrected
}

func (f *fields) knowsAll(body *hclsyntax.Body) bool {
	for name := range body.Attributes {
		if e := f.lang.Child(name); e == nil || e.IsBlock() {
			return false
		}
	}
	return !slices.ContainsFunc(body.Blocks, func(b *hclsyntax.Block) bool {
		e := f.lang.Child(b.Type)
		return e == nil || !e.IsBlock()
	})
}

func (f *fields) correctInto(corrected, body *hclsyntax.Body) {
	for _, attr := range inOrder(body.Attributes) {
		if e := f.lang.Child(attr.Name); e != nil && !e.IsBlock() {
			corrected.Attributes[attr.Name] = attr
		} else {
			f.correctAttribute(corrected, attr)
		}
	}
	for _, block := range body.Blocks {
		if e := f.lang.Child(block.Type); e != nil && e.IsBlock() {
			corrected.Blocks = append(corrected.Blocks, block)
		} else {
			f.correctBlock(corrected, block)
		}
	}
}

func (f *fields) correctAttribute(corrected *hclsyntax.Body, attr *hclsyntax.Attribute) {
	meant := f.reportName(attr.Name, attr.NameRange, false)
	object, isObject := attr.Expr.(*hclsyntax.ObjectConsExpr)
	switch {
	case isObject && f.lang.IsWrapper(attr.Name):
		f.correctInto(corrected, bodyOfObject(object))
	case meant == nil:
	case meant.IsBlock():
		f.fail(meant.Name)
	case f.lang.Child(meant.Name) != meant:
		f.checkElsewhere(meant.Parent(), &hclsyntax.Body{Attributes: hclsyntax.Attributes{meant.Name: renamed(attr, meant.Name)}})
	case corrected.Attributes[meant.Name] == nil:
		corrected.Attributes[meant.Name] = renamed(attr, meant.Name)
		if slices.Contains(scriptNames, attr.Name) && corrected.Attributes["driver"] == nil {
			driver := renamed(attr, "driver")
			driver.Expr = &hclsyntax.LiteralValueExpr{Val: cty.StringVal("shell"), SrcRange: attr.NameRange}
			corrected.Attributes["driver"] = driver
		}
	}
}

func (f *fields) correctBlock(corrected *hclsyntax.Body, block *hclsyntax.Block) {
	meant := f.reportName(block.Type, block.TypeRange, true)
	switch {
	case f.lang.IsWrapper(block.Type):
		f.correctInto(corrected, block.Body)
	case meant == nil:
	case meant.Type == joblang.Map && f.lang.Child(meant.Name) == meant && len(block.Body.Attributes) > 0:
		corrected.Attributes[meant.Name] = attributeOfBlock(block, meant.Name)
	case !meant.IsBlock() || meant.Labels() != len(block.Labels):
		f.fail(meant.Name)
	case f.lang.Child(meant.Name) != meant:
		f.checkElsewhere(meant, block.Body)
	case f.kind != "" && !slices.Contains(declarations, meant.Name) && meant.Name != dynamicType: // Those are read in an earlier stage.
		copied := *block
		copied.Type = meant.Name
		corrected.Blocks = append(corrected.Blocks, &copied)
	}
}

func renamed(attr *hclsyntax.Attribute, name string) *hclsyntax.Attribute {
	copied := *attr
	copied.Name = name
	return &copied
}

// bodyOfObject returns the items of an object as attributes.
func bodyOfObject(object *hclsyntax.ObjectConsExpr) *hclsyntax.Body {
	body := &hclsyntax.Body{Attributes: hclsyntax.Attributes{}}
	for _, item := range object.Items {
		if name := hcl.ExprAsKeyword(item.KeyExpr); name != "" {
			body.Attributes[name] = &hclsyntax.Attribute{Name: name, Expr: item.ValueExpr, NameRange: item.KeyExpr.Range(), SrcRange: item.KeyExpr.Range()}
		}
	}
	return body
}

// attributeOfBlock returns an attribute whose value is an object with the attributes of a block.
func attributeOfBlock(block *hclsyntax.Block, name string) *hclsyntax.Attribute {
	object := &hclsyntax.ObjectConsExpr{SrcRange: block.Body.SrcRange, OpenRange: block.OpenBraceRange}
	for _, attr := range inOrder(block.Body.Attributes) {
		key := &hclsyntax.LiteralValueExpr{Val: cty.StringVal(attr.Name), SrcRange: attr.NameRange}
		object.Items = append(object.Items, hclsyntax.ObjectConsItem{KeyExpr: &hclsyntax.ObjectConsKeyExpr{Wrapped: key}, ValueExpr: attr.Expr})
	}
	return &hclsyntax.Attribute{Name: name, Expr: object, NameRange: block.TypeRange, SrcRange: block.Range()}
}

func inOrder(attributes hclsyntax.Attributes) []*hclsyntax.Attribute {
	return slices.SortedFunc(maps.Values(attributes), func(a, b *hclsyntax.Attribute) int { return a.NameRange.Start.Byte - b.NameRange.Start.Byte })
}

// checkElsewhere checks the names and the simple values of a body that belongs to another block than the one it is in.
func (f *fields) checkElsewhere(block *joblang.Entry, body *hclsyntax.Body) {
	if f.isElsewhere || len(block.Children) == 0 {
		return
	}
	other := &fields{env: f.env, report: f.report, scope: f.scope, src: f.src, lang: block, kind: block.Name, header: f.header, isElsewhere: true}
	other.attrs = hcl.Attributes{}
	for name, attr := range other.asIntended(body).Attributes {
		other.attrs[name] = attr.AsHCLAttribute()
		switch e := block.Child(name); {
		case e.Type == joblang.String && len(e.Values) > 0:
			other.word(name)
		case e.Type == joblang.Duration:
			other.duration(name)
		case e.Type == joblang.Time:
			other.instant(name)
		}
	}
}
