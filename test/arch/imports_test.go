// Package arch tests the rules of the repository: which imports are allowed, that the state machine is deterministic,
// which files may be at the top level, and that the documents agree with the code and with each other.
package arch

import (
	"encoding/json"
	"os/exec"
	"path"
	"slices"
	"strings"
	"testing"
)

const (
	module = "github.com/rota-scheduler/rota"
	root   = "../.."
)

// allowed maps a directory to the others that its packages may import, from the lowest layer to the highest. A
// package belongs to the longest directory in this table that contains it, and may import the packages that belong to
// the same one. Tests may import every package outside test/.
var allowed = map[string][]string{
	"fsm":        {},
	"transport":  {"fsm"},
	"membership": {"fsm", "transport"},

	"scheduling/clustertime":   {"fsm"},
	"scheduling/timetable":     {"fsm"},
	"scheduling/notifier/send": {"fsm", "scheduling/timetable"},
	"scheduling/language":      {"fsm", "scheduling/timetable", "scheduling/notifier/send"},
	"scheduling/importer":      {"fsm", "scheduling/timetable", "scheduling/language"},
	"scheduling/archive":       {"fsm", "transport"},
	"scheduling/redo":          {"fsm"},
	"scheduling/executor":      {"fsm", "transport", "membership", "scheduling/language"},
	"scheduling/leader":        {"fsm", "transport", "membership", "scheduling/clustertime", "scheduling/timetable", "scheduling/language", "scheduling/redo"},
	"scheduling/report":        {"fsm", "transport", "scheduling/timetable", "scheduling/language", "scheduling/archive", "scheduling/executor", "scheduling/leader", "scheduling/redo"},
	"scheduling/notifier":      {"fsm", "transport", "scheduling/timetable", "scheduling/notifier/send", "scheduling/report", "scheduling/leader"},

	"transport/httpapi": {"fsm", "transport", "scheduling/..."},

	// The command line reaches a cluster only through its API. "rota dev" needs the executor's cgroups.
	"cmd/rota/cli":      {"fsm", "transport", "scheduling/timetable", "scheduling/language", "scheduling/importer", "scheduling/executor", "cmd/rota/internal"},
	"cmd/rota/internal": {"fsm"},
	"cmd":               {"fsm", "transport/...", "membership", "scheduling/...", "cmd/..."},
}

// directoryOf returns the directory in allowed that a package belongs to, or "" if there is none.
func directoryOf(pkg string) string {
	for ; pkg != "."; pkg = path.Dir(pkg) {
		if _, ok := allowed[pkg]; ok {
			return pkg
		}
	}
	return ""
}

// groups lists, for a parent directory, the groups of commands or handlers in it. No group imports another.
var groups = map[string][]string{
	"cmd/rota/cli/internal":      {"access", "alerts", "clustersetup", "jobfiles", "jobs", "operations", "resources", "runs", "troubleshoot"},
	"transport/httpapi/internal": {"alerts", "apply", "cluster", "events", "executors", "history", "jobs", "logs", "nodes", "overview", "runs", "schedule", "security", "signin"},
}

func isGroup(pkg string) bool { return slices.Contains(groups[path.Dir(pkg)], path.Base(pkg)) }

// mayImport reports whether one of our packages may import another.
func mayImport(from, to string) bool {
	if isGroup(to) && path.Dir(from) == path.Dir(to) {
		return false
	}
	source, target := directoryOf(from), directoryOf(to)
	return target != "" && (source == target || matches(allowed[source], target))
}

// kept maps a library to the only packages that may import it.
var kept = map[string][]string{
	"github.com/hashicorp/raft":              {"fsm/...", "transport", "membership/...", "cmd/rota/agent/..."},
	"github.com/adhocore/gronx":              {"scheduling/..."},
	"github.com/hashicorp/hcl/v2":            {"scheduling/language/jobspec", "scheduling/language/joblang", "scheduling/language/jobedit", "scheduling/language/expr", "scheduling/importer/nomad", "cmd/rota/agent/config", "cmd/rota/cli/...", "cmd/rota/setup"},
	"github.com/getkin/kin-openapi":          {"transport/openapitest"},
	"github.com/evanw/esbuild":               {"transport/httpapi/ui/build"},
	"github.com/prometheus":                  {"cmd/rota/agent/metrics", "cmd/rota/agent/ports", "cmd/rota/agent/preflight"},
	"github.com/coreos/go-oidc/v3":           {"transport/httpapi/internal/oidc"},
	"golang.org/x/oauth2":                    {"transport/httpapi/internal/oidc"},
	"github.com/minio/minio-go/v7":           {"scheduling/executor/objectstore"},
	"github.com/google/go-containerregistry": {"cmd/rota/dist/pack"},
	"github.com/chromedp":                    {"test/browser"},
}

// goPackage is what `go list -json` says of a package.
type goPackage struct {
	Doc                                string
	ImportPath, Name                   string
	Imports, TestImports, XTestImports []string
}

// path is the package's path within the module.
func (p *goPackage) path() string { return within(p.ImportPath) }

// within returns the path of one of our packages within the module, or "".
func within(importPath string) string {
	rest, ours := strings.CutPrefix(importPath, module+"/")
	if !ours {
		return ""
	}
	return rest
}

func isTest(path string) bool { return path == "test" || strings.HasPrefix(path, "test/") }

// matches reports whether a path is named by one of the patterns.
func matches(patterns []string, path string) bool {
	return slices.ContainsFunc(patterns, func(pattern string) bool {
		tree, below := strings.CutSuffix(pattern, "/...")
		return path == tree || below && strings.HasPrefix(path, tree+"/")
	})
}

// packages lists the module's packages. Ones that do not compile are listed too.
func packages(t *testing.T) []goPackage {
	t.Helper()
	cmd := exec.CommandContext(t.Context(), "go", "list", "-e", "-json=ImportPath,Name,Doc,Imports,TestImports,XTestImports", "./...")
	cmd.Dir = root
	out, err := cmd.Output()
	if err != nil {
		t.Fatalf("go list: %v", err)
	}
	var list []goPackage
	for dec := json.NewDecoder(strings.NewReader(string(out))); dec.More(); {
		var p goPackage
		if err := dec.Decode(&p); err != nil {
			t.Fatal(err)
		}
		list = append(list, p)
	}
	if len(list) < 10 {
		t.Fatalf("go list found only %d packages", len(list))
	}
	return list
}

// wrongImports returns the edges of one package that no rule allows.
func wrongImports(p *goPackage) []string {
	if isTest(p.path()) {
		return nil // tests may import everything
	}
	var wrong []string
	if directoryOf(p.path()) == "" && len(p.Imports) > 0 { // a package without imports may describe a parent directory
		wrong = append(wrong, "package "+p.path()+" is outside the directories of this test")
	}
	for _, i := range p.Imports {
		if to := within(i); to != "" && !mayImport(p.path(), to) {
			wrong = append(wrong, p.path()+" imports "+to)
		}
		for library, owners := range kept {
			if (i == library || strings.HasPrefix(i, library+"/")) && !matches(owners, p.path()) {
				wrong = append(wrong, p.path()+" imports "+i+", which is kept to "+strings.Join(owners, ", "))
			}
		}
	}
	for _, i := range slices.Concat(p.TestImports, p.XTestImports) {
		if isTest(within(i)) {
			wrong = append(wrong, "a test of "+p.path()+" imports "+within(i))
		}
	}
	return wrong
}

func TestImports(t *testing.T) {
	seen := map[string]bool{}
	for _, p := range packages(t) {
		seen[directoryOf(p.path())] = true
		for _, wrong := range wrongImports(&p) {
			t.Error(wrong)
		}
	}
	for p := range allowed {
		if !seen[p] {
			t.Errorf("%s is listed in this test but has no packages", p)
		}
	}
}

// TestClientsLinkNoRaft: a Go program that talks to a cluster, or reads job files, links nothing
// of what replicates the state.
func TestClientsLinkNoRaft(t *testing.T) {
	for _, dependency := range dependencies(t, "./transport/api", "./scheduling/language/jobspec", "./scheduling/timetable/cron") {
		if strings.HasPrefix(dependency, "github.com/hashicorp/raft") || dependency == path.Join(module, "fsm") {
			t.Errorf("a client links %s", dependency)
		}
	}
}

// The notifier and the metrics must work without an HTTP server.
func TestSchedulingAndMetricsLinkNoHTTPAPI(t *testing.T) {
	for _, dependency := range dependencies(t, "./scheduling/...", "./cmd/rota/agent/metrics") {
		if matches([]string{"transport/httpapi/..."}, within(dependency)) {
			t.Errorf("scheduling or the metrics link %s", within(dependency))
		}
	}
}

// dependencies lists the packages that the given ones link, including themselves.
func dependencies(t *testing.T, patterns ...string) []string {
	t.Helper()
	cmd := exec.CommandContext(t.Context(), "go", append([]string{"list", "-deps"}, patterns...)...)
	cmd.Dir = root
	out, err := cmd.Output()
	if err != nil {
		t.Fatalf("go list: %v", err)
	}
	return strings.Fields(string(out))
}

// TestImportsAreFound: the rules notice what they are for.
func TestImportsAreFound(t *testing.T) {
	ours := func(paths ...string) []string {
		for i := range paths {
			paths[i] = path.Join(module, paths[i])
		}
		return paths
	}
	for name, c := range map[string]struct {
		p     goPackage
		wrong int
	}{
		"down":                   {goPackage{ImportPath: module + "/scheduling/leader", Imports: ours("fsm", "scheduling/timetable/cron")}, 0},
		"up":                     {goPackage{ImportPath: module + "/fsm", Imports: ours("scheduling/leader")}, 1},
		"sideways":               {goPackage{ImportPath: module + "/scheduling/leader/placement", Imports: ours("scheduling/executor", "scheduling/notifier")}, 2},
		"up within a tree":       {goPackage{ImportPath: module + "/transport/api", Imports: ours("transport/httpapi")}, 1},
		"between groups":         {goPackage{ImportPath: module + "/cmd/rota/cli/internal/jobs", Imports: ours("cmd/rota/cli/internal/runs", "cmd/rota/cli/internal/app")}, 1},
		"test from product":      {goPackage{Name: "agent", ImportPath: module + "/cmd/rota/agent", Imports: ours("test/cluster")}, 1},
		"test from a unit test":  {goPackage{Name: "fsm", ImportPath: module + "/fsm", TestImports: ours("test/cluster")}, 1},
		"unit test, else":        {goPackage{Name: "fsm", ImportPath: module + "/fsm", TestImports: ours("scheduling/leader")}, 0},
		"below a tree":           {goPackage{Name: "agent", ImportPath: module + "/cmd/rota/agent", Imports: ours("scheduling/executor/proc")}, 0},
		"a name that only looks": {goPackage{ImportPath: module + "/scheduling/leader", Imports: ours("fsmx")}, 1},
		"kept library":           {goPackage{Name: "cron", ImportPath: module + "/scheduling/timetable/cron", Imports: []string{"github.com/hashicorp/raft"}}, 1},
		"part of a kept library": {goPackage{Name: "fsm", ImportPath: module + "/fsm", Imports: []string{"github.com/hashicorp/hcl/v2/hclsyntax"}}, 1},
		"its neighbour":          {goPackage{Name: "transport", ImportPath: module + "/transport", Imports: []string{"github.com/hashicorp/raft-autopilot"}}, 0},
		"no place":               {goPackage{Name: "util", ImportPath: module + "/scheduling/util", Imports: []string{"fmt"}}, 1},
	} {
		t.Run(name, func(t *testing.T) {
			if wrong := wrongImports(&c.p); len(wrong) != c.wrong {
				t.Errorf("found %q, want %d", wrong, c.wrong)
			}
		})
	}
}
