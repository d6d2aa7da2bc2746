package main

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

// A packageKind says whether the race detector runs the tests of a package.
type packageKind string

const (
	concurrent packageKind = "concurrent" // the code or the tests use goroutines
	sequential packageKind = "sequential"
)

// goroutineSigns match source code that starts a goroutine, directly or through a library, or that makes a channel to
// communicate with one. Each begins with literal text, which is much faster to search for than alternatives.
var goroutineSigns = []*regexp.Regexp{
	regexp.MustCompile(`go [\w.]+\(`), regexp.MustCompile(`\.Go\(`), regexp.MustCompile(`\.Parallel\(\)`),
	regexp.MustCompile(`AfterFunc\(`), regexp.MustCompile(`httptest\.New\w*Server\(`), regexp.MustCompile(`make\(chan `),
}

func usesGoroutines(source string) bool {
	return slices.ContainsFunc(goroutineSigns, func(sign *regexp.Regexp) bool { return sign.MatchString(source) })
}

// resolve returns the directories of a stage's packages.
func (s stage) resolve(ctx context.Context) ([]string, error) {
	all, err := listPackages(ctx, s.packages)
	if err != nil {
		return nil, err
	}
	excluded, err := listPackages(ctx, s.except)
	if err != nil {
		return nil, err
	}
	all = slices.DeleteFunc(all, func(dir string) bool { return slices.Contains(excluded, dir) })
	if s.kind == "" {
		return all, nil
	}
	var selected []string
	for _, dir := range all {
		kind, err := kindOf(dir)
		if err != nil {
			return nil, err
		}
		if kind == s.kind {
			selected = append(selected, dir)
		}
	}
	return selected, nil
}

// listPackages returns the directories of the packages that match the patterns and have tests.
func listPackages(ctx context.Context, patterns []string) ([]string, error) {
	if len(patterns) == 0 {
		return nil, nil
	}
	const withTests = "{{if or .TestGoFiles .XTestGoFiles}}{{.Dir}}{{end}}"
	cmd := exec.CommandContext(ctx, "go", append([]string{"list", "-find", "-f", withTests}, patterns...)...)
	cmd.Stderr = os.Stderr
	out, err := cmd.Output()
	if err != nil {
		return nil, fmt.Errorf("go list %s: %w", strings.Join(patterns, " "), err)
	}
	return strings.FieldsFunc(string(out), func(r rune) bool { return r == '\n' }), nil
}

// kindOf classifies the package in a directory. The working directory must be the root of the module.
func kindOf(dir string) (packageKind, error) {
	root, err := os.Getwd()
	if err != nil {
		return "", err
	}
	if slices.ContainsFunc(mostlySequential, func(pkg string) bool { return filepath.Join(root, pkg) == dir }) {
		return sequential, nil
	}
	sources, err := readSources(dir)
	if slices.ContainsFunc(sources, usesGoroutines) {
		return concurrent, nil
	}
	return sequential, err
}

// readSources returns the contents of the Go files in a directory.
func readSources(dir string) (sources []string, err error) {
	files, err := os.ReadDir(dir)
	if err != nil {
		return nil, err
	}
	for _, file := range files {
		if filepath.Ext(file.Name()) != ".go" || !file.Type().IsRegular() {
			continue
		}
		text, err := os.ReadFile(filepath.Join(dir, file.Name()))
		if err != nil {
			return nil, err
		}
		sources = append(sources, string(text))
	}
	return sources, nil
}
