// Package clients checks that the command line compiles for macOS and Windows.
package clients

import (
	"os"
	"strings"
	"testing"

	"golang.org/x/tools/go/analysis/checker"
	"golang.org/x/tools/go/analysis/suite/vet"
	loader "golang.org/x/tools/go/packages"
)

// TestClientsPassVet type-checks the clients for macOS and Windows with all their dependencies, and runs
// the analyzers of go vet on rota's packages. It works from the sources, because go vet would first
// compile every dependency for each system, which takes minutes with an empty build cache.
func TestClientsPassVet(t *testing.T) {
	for _, target := range []string{"darwin/arm64", "windows/amd64"} {
		t.Run(target, func(t *testing.T) {
			graph, err := checker.Analyze(vet.Suite, loadClient(t, target), nil)
			if err != nil {
				t.Fatal(err)
			}
			for _, action := range graph.Roots {
				if action.Err != nil {
					t.Errorf("%s: %v", action, action.Err)
				}
				for _, d := range action.Diagnostics {
					t.Errorf("%s: %s", action.Package.Fset.Position(d.Pos), d.Message)
				}
			}
		})
	}
}

// loadClient returns rota's packages that the program for an OS/ARCH consists of. It ends the test if
// any package of the program has an error.
func loadClient(t *testing.T, target string) (ours []*loader.Package) {
	t.Helper()
	goos, goarch, _ := strings.Cut(target, "/")
	program, err := loader.Load(&loader.Config{
		Context: t.Context(), Dir: "../..", Mode: loader.LoadAllSyntax | loader.NeedModule,
		Env: append(os.Environ(), "GOOS="+goos, "GOARCH="+goarch, "CGO_ENABLED=0"),
	}, "./cmd/rota")
	if err != nil {
		t.Fatal(err)
	}
	for p := range loader.Postorder(program) {
		for _, err := range p.Errors {
			t.Error(err)
		}
		if p.Module != nil && p.Module.Main {
			ours = append(ours, p)
		}
	}
	if t.Failed() || len(ours) < 10 {
		t.Fatalf("the client does not compile; %d of rota's packages were loaded", len(ours))
	}
	return ours
}
