package main

import (
	"go/ast"
	"go/parser"
	"go/token"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
)

// This file reads lists from the source code, so that packages need not export them for the tests of the manual.

// declarations returns the top-level functions, variables and constants of packages, by name. It omits methods and tests.
func declarations(t *testing.T, dirs ...string) map[string]ast.Node {
	t.Helper()
	byName := map[string]ast.Node{}
	for _, dir := range dirs {
		paths, err := filepath.Glob(filepath.Join(repository, dir, "*.go"))
		if err != nil || len(paths) == 0 {
			t.Fatalf("found no Go files in %s: %v", dir, err)
		}
		for _, path := range paths {
			if !strings.HasSuffix(path, "_test.go") {
				ast.Inspect(parseFile(t, path), func(node ast.Node) bool { return addDeclaration(byName, node) })
			}
		}
	}
	return byName
}

// addDeclaration records a node if it is a declaration, and reports whether its children can be top-level declarations.
func addDeclaration(byName map[string]ast.Node, node ast.Node) bool {
	switch n := node.(type) {
	case *ast.FuncDecl:
		if n.Recv == nil {
			byName[n.Name.Name] = n
		}
		return false
	case *ast.ValueSpec:
		byName[n.Names[0].Name] = n
		return false
	}
	return true
}

func parseFile(t *testing.T, path string) *ast.File {
	t.Helper()
	file, err := parser.ParseFile(token.NewFileSet(), path, nil, parser.SkipObjectResolution)
	if err != nil {
		t.Fatal(err)
	}
	return file
}

// stringOf returns the value of a string literal, or "" for any other node.
func stringOf(node ast.Node) string {
	literal, ok := node.(*ast.BasicLit)
	if !ok || literal.Kind != token.STRING {
		return ""
	}
	text, _ := strconv.Unquote(literal.Value) // The parser has checked the literal.
	return text
}

// declaredList returns the strings in the slice literals, and the keys of the map literals, of a variable or a function.
func declaredList(t *testing.T, dir, name string) (list []string) {
	t.Helper()
	declaration := declarations(t, dir)[name]
	if declaration == nil {
		t.Fatalf("%s does not declare %s", dir, name)
	}
	for node := range ast.Preorder(declaration) {
		literal, ok := node.(*ast.CompositeLit)
		if !ok {
			continue
		}
		for _, element := range literal.Elts {
			pair, ok := element.(*ast.KeyValueExpr)
			if ok {
				element = pair.Key
			}
			text := stringOf(element)
			if text != "" {
				list = append(list, text)
			}
		}
	}
	return list
}

// constantsOfType returns the values of a package's string constants of one type.
func constantsOfType(t *testing.T, dir, typeName string) (values []string) {
	t.Helper()
	for _, declaration := range declarations(t, dir) {
		spec, ok := declaration.(*ast.ValueSpec)
		if !ok || len(spec.Values) != 1 {
			continue
		}
		name, ok := spec.Type.(*ast.Ident)
		if ok && name.Name == typeName {
			values = append(values, stringOf(spec.Values[0]))
		}
	}
	return values
}
