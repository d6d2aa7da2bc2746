package main

import (
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

// packagesByStage returns the packages that each stage of the named plans runs.
func packagesByStage(t *testing.T, names ...string) map[*stage][]string {
	t.Helper()
	all := map[*stage][]string{}
	for _, name := range names {
		for _, s := range slices.Concat(plans[name]...) {
			batches, err := s.resolve(t.Context())
			if err != nil {
				t.Fatalf("stage %s of the plan %s: %v", s.name, name, err)
			}
			for _, b := range batches {
				all[&s] = append(all[&s], b.packages...)
			}
		}
	}
	return all
}

// TestEveryTestRuns guards against a package or a suite that the plans have forgotten.
//
//rota:suite system
func TestEveryTestRuns(t *testing.T) {
	t.Chdir("../..")
	packages, err := listPackages(t.Context(), []string{"./..."})
	if err != nil {
		t.Fatal(err)
	}
	gate, nightly := packagesByStage(t, "quick", "system"), packagesByStage(t, "long")
	for _, pkg := range packages {
		tests, err := testsOf(pkg)
		if err != nil {
			t.Fatal(err)
		}
		for _, one := range tests {
			runs := func(stages map[*stage][]string, matches func(*stage) bool) bool {
				for s, packages := range stages {
					if matches(s) && s.takes(one) && slices.Contains(packages, pkg) {
						return true
					}
				}
				return false
			}
			if inGate := runs(gate, func(*stage) bool { return true }); inGate != (one.suite != long) {
				t.Errorf("%s %s belongs to the suite %s; CI runs it: %t", pkg, one.name, one.suite, inGate)
			}
			hasClusters := slices.Contains(slices.Concat(e2e, scenarios), pkg)
			if !runs(nightly, func(s *stage) bool { return hasClusters || !slices.Contains(s.flags, "-short") }) {
				t.Errorf("make test-long does not run %s %s at its full size", pkg, one.name)
			}
			if pkg == "./fsm" && one.usesGoroutines && (!one.race || one.suite != quick) {
				t.Errorf("%s %s starts goroutines, so it needs //rota:race, and must be in the quick suite", pkg, one.name)
			}
		}
	}
}

func TestDirectives(t *testing.T) {
	const source = `package p
func TestMain(m *testing.M) {}
func TestPlain(t *testing.T) { go work() }
// FuzzSlow has a comment.
//
//rota:suite long
//rota:norace
func FuzzSlow(f *testing.F) {}
func helper() {}`
	got, err := parseTests("p_test.go", source, test{suite: quick, race: true})
	want := []test{{name: "TestPlain", suite: quick, race: true, usesGoroutines: true}, {name: "FuzzSlow", suite: long}}
	if diff := cmp.Diff(want, got, cmp.AllowUnexported(test{})); err != nil || diff != "" {
		t.Errorf("error %v, tests (-want +got):\n%s", err, diff)
	}
	for _, invalid := range []string{
		"//rota:suite lang\nfunc TestA(t *testing.T) {}",
		"//rota:suite long\n\nfunc TestA(t *testing.T) {}",
		"//rota:suite long\nfunc helper() {}",
	} {
		if _, err := parseTests("p_test.go", "package p\n"+invalid, test{}); err == nil || !strings.Contains(err.Error(), "p_test.go:2") {
			t.Errorf("%q: %v", invalid, err)
		}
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
