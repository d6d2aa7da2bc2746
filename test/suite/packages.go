package main

import (
	"context"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
)

// A batch is what one go command runs. That command selects tests by name in all its packages, so a stage needs a second
// batch if two packages have a test of the same name, and it runs only one of them.
type batch struct {
	// packages have at least one selected test. They are relative to the root of the module, such as "./fsm".
	packages []string
	// selected says for the name of each test in those packages whether it runs.
	selected map[string]bool
}

// resolve returns the packages and tests of a stage. A stage without packages has one empty batch.
func (s stage) resolve(ctx context.Context) (batches []*batch, err error) {
	if len(s.packages) == 0 {
		return []*batch{{}}, nil
	}
	packages, err := listPackages(ctx, s.packages)
	if err != nil {
		return nil, err
	}
	for _, pkg := range packages {
		if slices.Contains(s.except, pkg) {
			continue
		}
		tests, err := testsOf(pkg)
		if err != nil {
			return nil, err
		}
		if !slices.ContainsFunc(tests, s.takes) {
			continue
		}
		i := slices.IndexFunc(batches, func(b *batch) bool { return s.agrees(b, tests) })
		if i < 0 {
			i, batches = len(batches), append(batches, &batch{selected: map[string]bool{}})
		}
		batches[i].packages = append(batches[i].packages, pkg)
		for _, t := range tests {
			batches[i].selected[t.name] = s.takes(t)
		}
	}
	return batches, nil
}

// agrees reports whether a batch treats the name of each test as the stage treats that test.
func (s stage) agrees(b *batch, tests []test) bool {
	return !slices.ContainsFunc(tests, func(t test) bool {
		runs, named := b.selected[t.name]
		return named && runs != s.takes(t)
	})
}

// takes reports whether the stage runs a test of one of its packages.
func (s stage) takes(t test) bool {
	return (s.suite == "" || t.suite == s.suite) && (!s.race || t.race)
}

// args returns the arguments of go test, with the shorter of the two lists of names.
func (b *batch) args() []string {
	var run, skip []string
	for _, name := range slices.Sorted(maps.Keys(b.selected)) {
		if b.selected[name] {
			run = append(run, name)
		} else {
			skip = append(skip, name)
		}
	}
	switch {
	case len(skip) == 0:
		return b.packages
	case len(skip) < len(run):
		return append([]string{"-skip=^(" + strings.Join(skip, "|") + ")$"}, b.packages...)
	}
	return append([]string{"-run=^(" + strings.Join(run, "|") + ")$"}, b.packages...)
}

// listPackages returns the packages that match the patterns and have tests, in the form "./fsm".
func listPackages(ctx context.Context, patterns []string) (packages []string, err error) {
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
