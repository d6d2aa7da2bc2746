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

// concurrency matches source code that starts a goroutine, directly or through a library, or that makes a channel to
// communicate with one.
var concurrency = regexp.MustCompile(`(?m)(^|[{;:])[ \t]*go [\w.]+\(|\.Go\(|AfterFunc\(|httptest\.New\w*Server\(|make\(chan `)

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
	var selected []string
	for _, dir := range all {
		keep := !slices.Contains(excluded, dir)
		if keep && s.onlyConcurrent {
			if keep, err = isConcurrent(dir); err != nil {
				return nil, err
			}
		}
		if keep {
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

// isConcurrent reports whether the package in a directory, or one of its tests, uses goroutines.
func isConcurrent(dir string) (bool, error) {
	sources, err := readSources(dir)
	return slices.ContainsFunc(sources, concurrency.MatchString), err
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
