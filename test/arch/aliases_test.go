package arch

import (
	"go/ast"
	"go/importer"
	"go/parser"
	"go/token"
	"go/types"
	"path/filepath"
	"testing"
)

// TestProductCodeUsesNoAliases checks that each replicated type has one spelling, model.X. The aliases in
// fsm/alias.go are only for callers outside this module.
func TestProductCodeUsesNoAliases(t *testing.T) {
	fset := token.NewFileSet()
	var inside, outside []*ast.File
	for _, name := range programFiles(t) {
		file, err := parser.ParseFile(fset, name, nil, parser.SkipObjectResolution)
		if err != nil {
			t.Fatal(err)
		}
		if filepath.Dir(name) == filepath.Join(root, "fsm") {
			inside = append(inside, file)
		} else {
			outside = append(outside, file)
		}
	}

	// Within package fsm an alias is a bare identifier, which only the type checker can tell from a field.
	info := &types.Info{Uses: map[*ast.Ident]types.Object{}}
	conf := types.Config{Importer: importer.ForCompiler(fset, "gc", exports(t, "./fsm"))}
	pkg, err := conf.Check("fsm", fset, inside, info)
	if err != nil {
		t.Fatal(err)
	}
	inAliasFile := func(pos token.Pos) bool { return fset.Position(pos).Filename == filepath.Join(root, "fsm/alias.go") }
	isAlias := func(obj types.Object) bool { return obj != nil && inAliasFile(obj.Pos()) }
	if !isAlias(pkg.Scope().Lookup("Job")) {
		t.Fatal("fsm.Job is not recognized as an alias")
	}
	for id, obj := range info.Uses {
		if isAlias(obj) && !inAliasFile(id.Pos()) {
			t.Errorf("%s: use model.%s instead of the alias", fset.Position(id.Pos()), id.Name)
		}
	}

	for _, file := range outside {
		for node := range ast.Preorder(file) {
			selector, ok := node.(*ast.SelectorExpr)
			if !ok {
				continue
			}
			if x, ok := selector.X.(*ast.Ident); ok && x.Name == "fsm" && isAlias(pkg.Scope().Lookup(selector.Sel.Name)) {
				t.Errorf("%s: use model.%s instead of the alias", fset.Position(selector.Pos()), selector.Sel.Name)
			}
		}
	}
}
