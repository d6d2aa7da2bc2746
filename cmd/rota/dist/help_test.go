package main

import (
	"slices"
	"strings"
	"testing"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/cli"
)

func TestEveryCommandHasAGroup(t *testing.T) {
	for _, group := range cli.Groups(commands()) {
		if group.Title != "Additional commands" {
			continue
		}
		for _, cmd := range group.Commands {
			t.Errorf("%s has no group: add it to commandGroups in cmd/rota/cli/groups.go", cmd.CommandPath())
		}
	}
}

// TestExamples checks that every command has an example that calls it, and that all examples parse.
func TestExamples(t *testing.T) {
	var check func(cmd *cobra.Command)
	check = func(cmd *cobra.Command) {
		path, called := strings.Fields(cmd.CommandPath())[1:], false
		for line := range strings.Lines(strings.ReplaceAll(cmd.Example, "\\\n", " ")) {
			for _, args := range rotaCalls(line) {
				called = called || len(args) >= len(path) && slices.Equal(args[:len(path)], path)
				if err := parses(args); err != nil {
					t.Errorf("%s: the example %q is invalid: %v", cmd.CommandPath(), strings.TrimSpace(line), err)
				}
			}
		}
		if !called {
			t.Errorf("%s has no example that calls it", cmd.CommandPath())
		}
		for _, sub := range cmd.Commands() {
			check(sub)
		}
	}
	check(commands())
}
