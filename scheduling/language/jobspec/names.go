package jobspec

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"golang.org/x/text/unicode/norm"

	"github.com/rota-scheduler/rota/fsm/input"
)

// normaliseNames gives the labels, the names of attributes and the references of a file the
// form in which names are compared. The HCL library does so with texts alone. It refuses
// attributes that are the same in that form.
func normaliseNames(root hclsyntax.Node, src []byte) hcl.Diagnostics {
	if norm.NFC.IsNormal(src) {
		return nil
	}
	return hclsyntax.VisitAll(root, func(node hclsyntax.Node) hcl.Diagnostics {
		switch n := node.(type) {
		case *hclsyntax.Body:
			return normaliseAttributes(n)
		case *hclsyntax.Block:
			for i := range n.Labels {
				n.Labels[i] = input.Name(n.Labels[i])
			}
		case *hclsyntax.ForExpr:
			n.KeyVar, n.ValVar = input.Name(n.KeyVar), input.Name(n.ValVar)
		case *hclsyntax.ScopeTraversalExpr:
			normaliseSteps(n.Traversal)
		case *hclsyntax.RelativeTraversalExpr:
			normaliseSteps(n.Traversal)
		}
		return nil
	})
}

func normaliseAttributes(body *hclsyntax.Body) hcl.Diagnostics {
	var diags hcl.Diagnostics
	attributes := make(hclsyntax.Attributes, len(body.Attributes))
	inOrder := slices.SortedFunc(maps.Values(body.Attributes), func(a, b *hclsyntax.Attribute) int {
		return cmp.Compare(a.NameRange.Start.Byte, b.NameRange.Start.Byte)
	})
	for _, attr := range inOrder {
		attr.Name = input.Name(attr.Name)
		if first := attributes[attr.Name]; first != nil {
			diags = append(diags, errorAt(attr.NameRange, "Attribute redefined",
				fmt.Sprintf("%s was already set at %s, in another form of Unicode that looks the same. Set it once.", attr.Name, place(first.NameRange))))
			continue
		}
		attributes[attr.Name] = attr
	}
	body.Attributes = attributes
	return diags
}

func normaliseSteps(t hcl.Traversal) {
	for i := range t {
		switch step := t[i].(type) {
		case hcl.TraverseRoot:
			step.Name = input.Name(step.Name)
			t[i] = step
		case hcl.TraverseAttr:
			step.Name = input.Name(step.Name)
			t[i] = step
		}
	}
}
