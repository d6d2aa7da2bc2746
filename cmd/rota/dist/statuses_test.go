package main

import (
	"go/ast"
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

// TestManualListsNodeStatuses checks that each status, role and warning that "rota nodes" can print for a node has a row
// in the manual's section on node statuses.
func TestManualListsNodeStatuses(t *testing.T) {
	_, section, _ := strings.Cut(readPage(t, "cluster/nodes.md"), "\n## Node statuses\n")
	section, _, _ = strings.Cut(section, "\n## ")
	listed := map[string][]string{} // by the first heading of the table
	for table := range strings.SplitSeq(section, "\n\n") {
		heading := strings.TrimSpace(firstCell(strings.TrimSpace(table)))
		for row := range strings.Lines(table) {
			for _, code := range codeIn(firstCell(row)) {
				listed[heading] = append(listed[heading], strings.Trim(code, "… "))
			}
		}
	}
	for heading, printed := range printedAboutNodes(t) {
		if len(printed) < 3 {
			t.Errorf("found only %q for the table %q: the test overlooks most of the code", printed, heading)
		}
		for _, text := range printed {
			if !slices.Contains(listed[heading], text) {
				t.Errorf(`"rota nodes" prints %q, but the table %q in docs/cluster/nodes.md has no row for it`, text, heading)
			}
		}
	}
}

// capitals matches a phrase such as "NO BACKUP".
var capitals = regexp.MustCompile(`\b[A-Z]{2,}(?: [A-Z]{2,})*\b`)

// printedAboutNodes returns the fixed texts in the cells of "rota nodes", by the heading of their table in the manual.
func printedAboutNodes(t *testing.T) map[string][]string {
	t.Helper()
	printed := map[string][]string{"gossip": constantsOfType(t, "fsm/model", "Gossip")}
	for _, status := range model.NodeStatuses() {
		printed["status"] = append(printed["status"], string(status))
	}
	functions := declarations(t, "cmd/rota/cli/internal/operations", "cmd/rota/cli/internal/describe")
	if functions["NodeRole"] == nil || functions["nodesTable"] == nil {
		t.Fatal(`cannot find the functions that print the table of "rota nodes"`)
	}
	printed["role"] = stringsIn(functions["NodeRole"])
	for _, declaration := range reachableFrom(functions, "nodesTable") {
		for _, text := range stringsIn(declaration) {
			printed["warning"] = append(printed["warning"], capitals.FindAllString(text, -1)...)
		}
	}
	return printed
}

// reachableFrom returns a declaration and all those to which it refers, directly or indirectly.
func reachableFrom(declared map[string]ast.Node, name string) []ast.Node {
	reached := map[string]ast.Node{}
	var visit func(name string)
	visit = func(name string) {
		if declared[name] == nil || reached[name] != nil {
			return
		}
		reached[name] = declared[name]
		for node := range ast.Preorder(declared[name]) {
			identifier, ok := node.(*ast.Ident)
			if ok {
				visit(identifier.Name)
			}
		}
	}
	visit(name)
	return slices.Collect(maps.Values(reached))
}

// stringsIn returns the string literals in a declaration, except the titles of columns.
func stringsIn(declaration ast.Node) (texts []string) {
	ast.Inspect(declaration, func(node ast.Node) bool {
		text := stringOf(node)
		if text != "" {
			texts = append(texts, text)
		}
		field, ok := node.(*ast.KeyValueExpr)
		if !ok {
			return true
		}
		key, ok := field.Key.(*ast.Ident)
		return !ok || key.Name != "Title"
	})
	return texts
}
