package main

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
)

// A selection is what a stage passes to the go command.
type selection struct {
	// packages have at least one selected test. They are relative to the root of the module, such as "./fsm".
	packages []string
	// run and skip are the names of the tests in those packages that are selected, and of those that are not.
	run, skip []string
}

// resolve returns the packages and tests of a stage.
func (s stage) resolve(ctx context.Context) (selected selection, err error) {
	packages, err := listPackages(ctx, s.packages)
	if err != nil {
		return selected, err
	}
	for _, pkg := range packages {
		if slices.Contains(s.except, pkg) {
			continue
		}
		tests, err := testsOf(pkg)
		if err != nil {
			return selected, err
		}
		if !slices.ContainsFunc(tests, s.takes) {
			continue
		}
		selected.packages = append(selected.packages, pkg)
		for _, t := range tests {
			if s.takes(t) {
				selected.run = append(selected.run, t.name)
			} else {
				selected.skip = append(selected.skip, t.name)
			}
		}
	}
	slices.Sort(selected.run)
	slices.Sort(selected.skip)
	for _, name := range selected.skip {
		if _, both := slices.BinarySearch(selected.run, name); both {
			return selected, fmt.Errorf("two packages have a %s, but the stage runs only one, and go test selects tests by name: rename one", name)
		}
	}
	return selected, nil
}

// takes reports whether the stage runs a test of one of its packages.
func (s stage) takes(t test) bool {
	return (s.suite == "" || t.suite == s.suite) && (!s.race || t.race)
}

// args returns the arguments of go test, with the shorter of the two lists of names.
func (s selection) args() []string {
	pattern := func(names []string) string { return "^(" + strings.Join(names, "|") + ")$" }
	switch {
	case len(s.skip) == 0:
		return s.packages
	case len(s.skip) < len(s.run):
		return append([]string{"-skip=" + pattern(s.skip)}, s.packages...)
	}
	return append([]string{"-run=" + pattern(s.run)}, s.packages...)
}

// listPackages returns the packages that match the patterns and have tests, in the form "./fsm".
func listPackages(ctx context.Context, patterns []string) (packages []string, err error) {
	if len(patterns) == 0 {
		return nil, nil
	}
	const withTests = "{{if or .TestGoFiles .XTestGoFiles}}{{.Module.Dir}}\t{{.Dir}}{{end}}"
	cmd := exec.CommandContext(ctx, "go", append([]string{"list", "-find", "-f", withTests}, patterns...)...)
	cmd.Stderr = os.Stderr
	out, err := cmd.Output()
	if err != nil {
		return nil, fmt.Errorf("go list %s: %w", strings.Join(patterns, " "), err)
	}
	for line := range strings.Lines(string(out)) {
		root, dir, _ := strings.Cut(strings.TrimSuffix(line, "\n"), "\t")
		relative, err := filepath.Rel(root, dir)
		if err != nil {
			return nil, err
		}
		packages = append(packages, "./"+relative)
	}
	return packages, nil
}
