package main

import (
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

// plannedStages returns the stages of all suites, with directories in place of package patterns.
func plannedStages(t *testing.T) (stages []stage) {
	t.Helper()
	t.Chdir("../..")
	lanes := slices.Concat(slices.Collect(maps.Values(suites))...)
	for _, s := range slices.Concat(lanes...) {
		dirs, err := s.resolve(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		s.packages = dirs
		stages = append(stages, s)
	}
	return stages
}

// TestPlan resolves the stages once for all checks, because that takes many go commands.
func TestPlan(t *testing.T) {
	stages := plannedStages(t)
	t.Run("every package is in a suite", func(t *testing.T) { checkPackages(t, stages) })
	t.Run("named tests exist", func(t *testing.T) { checkNamedTests(t, stages) })
	t.Run("tests run at full size", func(t *testing.T) { checkFullSize(t, stages) })
}

// checkPackages guards against a package that is excluded from one stage and never added to another.
func checkPackages(t *testing.T, stages []stage) {
	var got []string
	for _, s := range stages {
		if len(s.run) == 0 {
			got = append(got, s.packages...)
		}
	}
	want, err := listPackages(t.Context(), []string{"./..."})
	if err != nil {
		t.Fatal(err)
	}
	slices.Sort(got)
	slices.Sort(want)
	if diff := cmp.Diff(want, slices.Compact(got)); diff != "" {
		t.Errorf("packages with tests (-in the module +in a suite):\n%s", diff)
	}
}

// checkNamedTests guards against a test that is renamed or moved while plan.go names it. A stage
// would then run nothing, or skip a test that no other stage runs.
func checkNamedTests(t *testing.T, stages []stage) {
	for _, s := range stages {
		if len(s.run)+len(s.skip) == 0 {
			continue
		}
		declared := map[string][]string{} // directories by test name
		for _, dir := range s.packages {
			for name := range testsOf(t, dir) {
				declared[name] = append(declared[name], dir)
			}
		}
		for _, name := range slices.Concat(s.run, s.skip) {
			dirs := declared[name]
			if len(dirs) == 0 {
				t.Errorf("stage %s names %s, which none of its packages has", s.name, name)
			}
			for _, dir := range dirs {
				if !slices.ContainsFunc(stages, func(other stage) bool { return other.runs(dir, name) }) {
					t.Errorf("stage %s skips %s in %s, which no other stage runs", s.name, name, dir)
				}
			}
		}
	}
}

// checkFullSize lets any test outside the system packages use a smaller size with -short: CI also runs it without.
func checkFullSize(t *testing.T, stages []stage) {
	dirs, err := stage{packages: allPackages, except: system}.resolve(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	for _, dir := range dirs {
		for name := range testsOf(t, dir) {
			runsFullSize := func(s stage) bool { return !slices.Contains(s.flags, "-short") && s.runs(dir, name) }
			if !slices.ContainsFunc(stages, runsFullSize) {
				t.Errorf("no stage of CI runs %s in %s without -short", name, dir)
			}
		}
	}
}

func (s stage) runs(dir, test string) bool {
	selected := len(s.run) == 0 || slices.Contains(s.run, test)
	return selected && slices.Contains(s.packages, dir) && !slices.Contains(s.skip, test)
}

var testName = regexp.MustCompile(`^Test\w+`)

// testsOf returns the source code of each test in a directory, by name.
func testsOf(t *testing.T, dir string) map[string]string {
	t.Helper()
	sources, err := readSources(dir)
	if err != nil {
		t.Fatal(err)
	}
	tests := map[string]string{}
	for _, text := range sources {
		for function := range strings.SplitSeq(text, "\nfunc ") {
			if name := testName.FindString(function); name != "" {
				tests[name] = function
			}
		}
	}
	return tests
}

// TestConcurrentStateTestsAreListed guards against a new test of fsm that the race detector would not see.
func TestConcurrentStateTestsAreListed(t *testing.T) {
	var found []string
	for name, source := range testsOf(t, "../../fsm") {
		if usesGoroutines(source) {
			found = append(found, name)
		}
	}
	slices.Sort(found)
	if diff := cmp.Diff(found, concurrentStateTests); diff != "" {
		t.Errorf("concurrent tests of fsm (-in the package +in plan.go):\n%s", diff)
	}
}

func TestConcurrencyIsRecognized(t *testing.T) {
	for source, want := range map[string]bool{
		"\tgo s.loop(ctx)":                  true,
		"func start() { go func() {}() }":   true,
		"t.Parallel()":                      true,
		"group.Go(work)":                    true,
		"context.AfterFunc(ctx, stop)":      true,
		"httptest.NewTLSServer(handler)":    true,
		"done := make(chan struct{})":       true,
		"// Jobs go on (unless they fail).": false,
		"httptest.NewRecorder()":            false,
	} {
		if got := usesGoroutines(source); got != want {
			t.Errorf("%q: got %t, want %t", source, got, want)
		}
	}
}
