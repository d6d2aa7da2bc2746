package setup

import (
	"bytes"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"

	"github.com/rota-scheduler/rota/scheduling/language/jobspec"
)

// document is a configuration file that can be edited without changing its other settings or its comments.
type document struct {
	text []byte
	body *hclsyntax.Body
}

// parseDocument returns the document of a file, and false if the file is not valid HCL. The document is then empty.
func parseDocument(text []byte) (document, bool) {
	file, diags := jobspec.Parse(jobspec.NewSource("agent.hcl", text))
	if !diags.HasErrors() {
		if body, ok := file.Body.(*hclsyntax.Body); ok {
			return document{file.Bytes, body}, true
		}
	}
	return document{body: &hclsyntax.Body{}}, false
}

// value returns the value of an attribute, or a null value if it is not set or not a constant.
func (d document) value(name string) cty.Value {
	if attr := d.body.Attributes[name]; attr != nil {
		if value, diags := attr.Expr.Value(nil); !diags.HasErrors() {
			return value
		}
	}
	return cty.NullVal(cty.DynamicPseudoType)
}

// textOf returns the value of an attribute if it is a string, and otherwise "".
func (d document) textOf(name string) string {
	if value := d.value(name); value.Type() == cty.String && !value.IsNull() {
		return value.AsString()
	}
	return ""
}

// isTrue reports whether an attribute is set to true.
func (d document) isTrue(name string) bool {
	return d.value(name).RawEquals(cty.True) || d.textOf(name) == "true"
}

// with returns the document with an attribute set to an HCL expression. The line replaces the commented-out example of
// the attribute, if there is one.
func (d document) with(name, expression string) document {
	line := name + " = " + expression
	if attr := d.body.Attributes[name]; attr != nil {
		if edited := d.replace(attr.SrcRange, line); !edited.value(name).RawEquals(d.value(name)) {
			return edited
		}
		return d
	}
	for _, at := range regexp.MustCompile(`(?m)^# `+name+` *=[^\r\n]*`).FindAllIndex(d.text, -1) {
		edited := d.replace(hcl.Range{Start: hcl.Pos{Byte: at[0]}, End: hcl.Pos{Byte: at[1]}}, line)
		if edited.body.Attributes[name] != nil { // otherwise the example is inside a block or a comment
			return edited
		}
	}
	edited, _ := parseDocument(fmt.Appendf(nil, "%s\n%s\n", bytes.TrimRight(d.text, "\r\n"), line)) // both parts are valid
	return edited
}

// withText is like with for a string. An empty string changes nothing.
func (d document) withText(name, value string) document {
	if value == "" {
		return d
	}
	return d.with(name, quote(value))
}

// without returns the document with an attribute commented out.
func (d document) without(name string) document {
	attr := d.body.Attributes[name]
	if attr == nil {
		return d
	}
	return d.replace(attr.SrcRange, "# "+strings.ReplaceAll(string(attr.SrcRange.SliceBytes(d.text)), "\n", "\n# "))
}

func (d document) replace(r hcl.Range, text string) document {
	edited, _ := parseDocument(slices.Concat(d.text[:r.Start.Byte], []byte(text), d.text[r.End.Byte:])) // callers replace whole attributes
	return edited
}

// quote returns a string as an HCL expression.
func quote(text string) string {
	return strings.NewReplacer("${", "$${", "%{", "%%{").Replace(strconv.Quote(text))
}

// changesTo describes how the settings of another document differ. It shows only the new values, because an old one may
// contain a password.
func (d document) changesTo(next document) (changes []string) {
	for _, name := range slices.Sorted(maps.Keys(next.body.Attributes)) {
		if d.body.Attributes[name] == nil || !d.value(name).RawEquals(next.value(name)) {
			changes = append(changes, fmt.Sprintf("sets %s = %s", name, next.body.Attributes[name].Expr.Range().SliceBytes(next.text)))
		}
	}
	dropped := slices.DeleteFunc(slices.Sorted(maps.Keys(d.body.Attributes)), func(name string) bool { return next.body.Attributes[name] != nil })
	for _, block := range d.body.Blocks {
		if !slices.ContainsFunc(next.body.Blocks, func(b *hclsyntax.Block) bool { return b.Type == block.Type }) {
			dropped = append(dropped, block.Type)
		}
	}
	if len(dropped) > 0 {
		changes = append(changes, "removes "+strings.Join(dropped, ", "))
	}
	return changes
}
