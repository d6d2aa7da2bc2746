package arch

import (
	"go/ast"
	"go/parser"
	"go/token"
	"slices"
	"testing"
)

// TestNoRemoveAll forbids os.RemoveAll and os.Root.RemoveAll in product code, because both cross mount points.
func TestNoRemoveAll(t *testing.T) {
	for _, name := range programFiles(t) {
		fset := token.NewFileSet()
		file, err := parser.ParseFile(fset, name, read(t, name), parser.SkipObjectResolution)
		if err != nil {
			t.Fatal(err)
		}
		if slices.ContainsFunc(file.Imports, func(i *ast.ImportSpec) bool { return i.Path.Value == `"testing"` }) {
			continue // support code for tests
		}
		for node := range ast.Preorder(file) {
			if selector, ok := node.(*ast.SelectorExpr); ok && selector.Sel.Name == "RemoveAll" {
				t.Errorf("%s: RemoveAll deletes the data of mounted file systems; use fsm/disk/dirtree", fset.Position(node.Pos()))
			}
		}
	}
}
