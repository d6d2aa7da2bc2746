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

// allowed maps a package to those of ours that it may import. "x/..." stands for
// x and all below it. A package that is not listed may not exist: give it a place
// here first. What tests import is free, except for the packages in test/.
var allowed = map[string][]string{
	"cmd/rota":           {"cmd/rota/cli", "cmd/rota/agent", "cmd/rota/setup", "cmd/rota/doctor", "cmd/rota/internal/platform"},
	"cmd/rota/dist":      {"cmd/rota/cli", "cmd/rota/agent", "cmd/rota/setup", "cmd/rota/doctor", "transport/api"},
	"cmd/rota/dist/pack": {},
	"cmd/rota/setup":     {"cmd/rota/internal/clustermark", "scheduling/jobspec", "transport/clusterkey", "membership", "fsm/input", "fsm/model", "transport/atomicfile"},
	"cmd/rota/doctor": { // it looks at a machine with the eyes of the agent
		"cmd/rota/agent/...", "cmd/rota/setup", "cmd/rota/formathold", "cmd/rota/cli/render", "transport/...", "scheduling/...", "membership", "fsm", "fsm/input", "fsm/model",
		"cmd/rota/internal/clustermark",
	},
	"cmd/rota/cli":                       append([]string{"cmd/rota/cli/..."}, cli...),
	"cmd/rota/cli/internal/app":          append([]string{"cmd/rota/cli/internal/describe"}, cli...),
	"cmd/rota/cli/internal/cliflag":      {"cmd/rota/cli/internal/app", "fsm/input", "transport/api"},
	"cmd/rota/cli/internal/describe":     cli,
	"cmd/rota/cli/internal/access":       append([]string{"cmd/rota/cli/internal/browserlogin"}, cliGroup...),
	"cmd/rota/cli/internal/alerts":       cliGroup,
	"cmd/rota/cli/internal/clustersetup": append([]string{"cmd/rota/cli/dev"}, cliGroup...),
	"cmd/rota/cli/internal/jobfiles":     append([]string{"cmd/rota/cli/internal/export", "cmd/rota/cli/internal/lsp", "cmd/rota/cli/shadow", "scheduling/joblang"}, cliGroup...),
	"cmd/rota/cli/internal/jobs":         cliGroup,
	"cmd/rota/cli/internal/operations":   cliGroup,
	"cmd/rota/cli/internal/resources":    cliGroup,
	"cmd/rota/cli/internal/runs":         append([]string{"cmd/rota/cli/internal/try"}, cliGroup...),
	"cmd/rota/cli/internal/try":          append([]string{"cmd/rota/cli/dev", "scheduling/expr"}, cliGroup...),
	"cmd/rota/cli/internal/troubleshoot": cliGroup,
	"cmd/rota/cli/dev":                   append([]string{"transport/dirtree", "scheduling/executor/proc/cgroup"}, cli...),
	"cmd/rota/cli/jobfile":               cli,
	"cmd/rota/cli/shadow":                {"fsm/model", "scheduling/cronspec", "scheduling/importer/..."},
	"cmd/rota/cli/contexts":              {"cmd/rota/internal/platform", "fsm/input", "transport/atomicfile", "transport/tick"},
	"cmd/rota/cli/internal/export":       {"fsm/model", "scheduling/jobprint", "scheduling/jobspec", "transport/api"},
	"cmd/rota/cli/internal/lsp":          {"cmd/rota/cli/jobfile", "scheduling/jobedit", "scheduling/joblang", "scheduling/jobspec", "scheduling/lint", "transport/tick"},
	"cmd/rota/cli/internal/browserlogin": {"transport/api"},
	"cmd/rota/cli/render":                {"cmd/rota/internal/platform", "fsm/model"},
	"cmd/rota/internal/clustermark":      {"transport/atomicfile"},
	"cmd/rota/internal/platform":         {},
	"cmd/rota/formathold":                {"transport/atomicfile", "fsm/input"},
	"cmd/rota/backupfile":                {"fsm", "transport/atomicfile"},
	"cmd/rota/agent": {
		"cmd/rota/agent/...", "transport/...", "scheduling/...", "membership/...", "fsm", "fsm/model", "fsm/nodestate", "fsm/input", "fsm/mask", "cmd/rota/backupfile", "cmd/rota/internal/clustermark",
	},
	"cmd/rota/agent/metrics":  {"scheduling/notifier", "transport/api", "scheduling/report/health", "scheduling/cron", "scheduling/cronspec", "fsm", "fsm/model", "fsm/catalog", "transport/tick"},
	"cmd/rota/agent/raftnode": {"transport/...", "fsm", "fsm/model"},

	"cmd/rota/agent/internal/auditlog":       {"fsm", "fsm/model", "transport/atomicfile", "transport/tick"},
	"cmd/rota/agent/internal/xxladmin":       {"fsm", "fsm/model", "scheduling/executor/xxljob", "transport", "transport/tick"},
	"cmd/rota/agent/internal/tokenuse":       {"cmd/rota/agent/internal/wire", "scheduling/nodeerrors", "fsm", "fsm/model", "transport/tick"},
	"cmd/rota/agent/internal/autobackup":     {"cmd/rota/agent/internal/config", "cmd/rota/agent/metrics", "cmd/rota/backupfile", "fsm", "fsm/model", "scheduling/report/health", "transport/tick"},
	"cmd/rota/agent/internal/bootstrapclock": {"cmd/rota/agent/internal/fanout", "fsm/model", "membership", "scheduling", "transport/tick"},
	"cmd/rota/agent/internal/clockfile":      {"scheduling", "scheduling/executor/proc", "transport/atomicfile"},
	"cmd/rota/agent/internal/config":         {"scheduling/archive", "cmd/rota/agent/internal/meminfo", "cmd/rota/agent/internal/objectstore", "cmd/rota/agent/metrics", "fsm", "fsm/input", "fsm/model", "membership", "scheduling/executor/proc", "scheduling/jobspec", "transport/api", "transport/clusterkey", "transport/httpapi", "transport/atomicfile"},
	"cmd/rota/agent/internal/datadir":        {"transport/atomicfile", "transport/clusterkey", "transport/tick"},
	"cmd/rota/agent/internal/disk":           {"cmd/rota/agent/metrics", "fsm/model", "scheduling/executor/proc", "scheduling/executor/supervisor", "transport/tick", "transport/dirtree"},
	"cmd/rota/agent/internal/fanout":         {"membership"},
	"cmd/rota/agent/internal/gctuner":        {},
	"cmd/rota/agent/internal/handover":       {"fsm", "fsm/model", "membership", "transport/tick"},
	"cmd/rota/agent/internal/identity":       {"cmd/rota/agent/internal/peers", "cmd/rota/agent/raftnode", "fsm", "membership", "transport"},
	"cmd/rota/agent/internal/load":           {"scheduling/cron", "cmd/rota/agent/internal/meminfo", "fsm/model"},
	"cmd/rota/agent/internal/logformat":      {"cmd/rota/backupfile", "cmd/rota/formathold", "fsm", "fsm/model", "membership", "transport/tick"},
	"cmd/rota/agent/internal/logging":        {"cmd/rota/agent/raftnode", "membership", "transport"},
	"cmd/rota/agent/internal/meminfo":        {},
	"cmd/rota/agent/internal/metricstest":    {"cmd/rota/agent/metrics"},
	"cmd/rota/agent/internal/objectstore":    {},
	"cmd/rota/agent/internal/outputcopy":     {"fsm", "fsm/model", "scheduling/executor", "scheduling/executor/proc", "transport/atomicfile", "transport/tick", "transport/dirtree"},
	"cmd/rota/agent/internal/peers":          {"membership", "scheduling", "transport"},
	"cmd/rota/agent/internal/ports":          {},
	"cmd/rota/agent/internal/preflight":      {"cmd/rota/agent/internal/keyrecord", "cmd/rota/agent/internal/roster", "cmd/rota/agent/internal/config", "cmd/rota/agent/internal/datadir", "cmd/rota/agent/internal/logging", "cmd/rota/agent/internal/ports", "cmd/rota/agent/internal/supervision", "cmd/rota/formathold", "transport/clusterkey"},
	"cmd/rota/agent/internal/proposer":       {"cmd/rota/agent/raftnode", "fsm", "fsm/model", "transport", "transport/httpapi"},
	"cmd/rota/agent/internal/rafttuner":      {"fsm", "fsm/model", "transport/tick"},
	"cmd/rota/agent/internal/recovery":       {"scheduling/archive", "cmd/rota/agent/internal/config", "cmd/rota/agent/internal/datadir", "cmd/rota/agent/internal/logging", "cmd/rota/agent/raftnode", "cmd/rota/cli/render", "fsm", "fsm/model", "membership", "scheduling", "scheduling/executor/proc", "transport", "transport/clusterkey", "transport/tick"},
	"cmd/rota/agent/internal/registrar":      {"fsm", "fsm/model"},
	"cmd/rota/agent/internal/replicas":       {"cmd/rota/agent/internal/fanout", "cmd/rota/agent/internal/recovery", "fsm", "fsm/model", "membership", "transport"},
	"cmd/rota/agent/internal/restore":        {"cmd/rota/agent/internal/proposer", "fsm", "fsm/model", "scheduling", "transport", "transport/httpapi", "transport/tick"},
	"cmd/rota/agent/internal/keyrecord":      {"cmd/rota/agent/internal/datadir", "cmd/rota/agent/internal/roster", "transport/atomicfile", "transport/clusterkey"},
	"cmd/rota/agent/internal/roster":         {"membership", "transport/atomicfile", "transport/tick"},
	"cmd/rota/agent/internal/security":       {"cmd/rota/agent/internal/keyrecord", "transport/api", "cmd/rota/agent/internal/datadir", "fsm", "fsm/model", "membership", "transport", "transport/clusterkey", "transport/tick"},
	"cmd/rota/agent/internal/startcheck":     {"cmd/rota/agent/internal/datadir", "transport/tick"},
	"cmd/rota/agent/internal/supervision":    {"cmd/rota/agent/internal/config", "cmd/rota/agent/internal/datadir", "cmd/rota/agent/internal/logging", "cmd/rota/agent/internal/systemd", "scheduling", "scheduling/executor/proc", "scheduling/executor/supervisor", "transport/dirtree"},
	"cmd/rota/agent/internal/leadercall":     {"fsm/model", "transport", "transport/api"},
	"cmd/rota/agent/internal/relay":          {"scheduling/nodeerrors", "cmd/rota/agent/internal/wire", "fsm", "fsm/input", "fsm/memstore", "fsm/model", "fsm/nodestate", "transport", "transport/clusterkey", "transport/tick"},
	"cmd/rota/agent/internal/uplink":         {"cmd/rota/agent/internal/datadir", "cmd/rota/agent/internal/wire", "fsm/model", "fsm/nodestate", "transport", "transport/atomicfile", "transport/clusterkey", "transport/tick"},
	"cmd/rota/agent/internal/wire":           {"fsm/model", "fsm/nodestate", "transport/tick"},
	"cmd/rota/agent/internal/systemd":        {"scheduling/executor/supervisor"},

	"transport/httpapi":             {"scheduling", "scheduling/archive", "transport", "transport/api", "transport/httpapi/internal/...", "scheduling/report", "scheduling/report/health", "transport/httpapi/ui", "transport/clusterkey", "fsm", "fsm/model", "fsm/input"},
	"transport":                     {"transport/api", "transport/clusterkey", "transport/tick", "fsm/model"},
	"transport/api":                 {"fsm/model", "transport/clusterkey", "transport/dnsname", "transport/tick", "fsm/input"}, // so that a client links no Raft
	"transport/api/glossary":        {},
	"transport/boltfile":            {},
	"transport/api/jobdiff":         {"transport/api", "fsm/model"},
	"transport/atomicfile":          {},
	"transport/clusterkey":          {"fsm/input"},
	"transport/dirtree":             {},
	"transport/dnsname":             {},
	"transport/tick":                {},
	"transport/httpapi/query":       {"scheduling/report/...", "transport/api", "fsm", "fsm/catalog", "fsm/model"},
	"transport/httpapi/ui":          {"transport/httpapi/internal/respond"},
	"transport/httpapi/ui/glossary": {"transport/api/glossary"},
	"transport/httpapi/ui/build":    {"transport/httpapi"},
	// For tests of several packages.
	"transport/dirtree/mounttest": {},
	"transport/pipetest":          {},
	"transport/dnsname/dnstest":   {"transport/dnsname"},
	"transport/openapitest":       {},

	"transport/httpapi/internal/limits":    {},
	"transport/httpapi/internal/respond":   {"fsm/input", "transport/httpapi/internal/limits", "transport", "transport/api", "fsm/model"},
	"transport/httpapi/internal/decode":    {"scheduling/report", "scheduling/cron", "transport/httpapi/internal/respond", "transport/api", "fsm/model", "fsm/input", "fsm/catalog"},
	"transport/httpapi/internal/lookup":    {"scheduling/archive", "transport/httpapi/internal/decode", "transport/httpapi/internal/respond", "transport/api/...", "scheduling/report", "scheduling/report/health", "fsm", "fsm/model", "fsm/input", "fsm/catalog"},
	"transport/httpapi/internal/auth":      {"fsm/input", "transport/httpapi/internal/decode", "transport/httpapi/internal/limits", "transport/httpapi/internal/lookup", "transport/httpapi/internal/respond", "transport", "transport/api", "transport/clusterkey", "fsm", "fsm/model"},
	"transport/httpapi/internal/oidc":      {"transport/httpapi/internal/limits", "transport/api", "fsm/model"},
	"transport/httpapi/internal/signin":    append([]string{"transport/httpapi/internal/oidc"}, httpHandlers...),
	"transport/httpapi/internal/pipeline":  httpHandlers,
	"transport/httpapi/internal/alerts":    httpHandlers,
	"transport/httpapi/internal/apply":     append([]string{"scheduling", "scheduling/cronspec", "scheduling/importer", "scheduling/importer/draft", "scheduling/jobedit", "scheduling/joblang", "scheduling/jobprint", "scheduling/jobspec", "scheduling/lint"}, httpHandlers...),
	"transport/httpapi/internal/cluster":   append([]string{"scheduling/cron"}, httpHandlers...),
	"transport/httpapi/internal/executors": httpHandlers,
	"transport/httpapi/internal/events":    httpHandlers,
	"transport/httpapi/internal/overview":  httpHandlers,
	"transport/httpapi/internal/history":   httpHandlers,
	"transport/httpapi/internal/jobs":      append([]string{"scheduling/jobspec"}, httpHandlers...),
	"transport/httpapi/internal/logs":      append([]string{"transport/httpapi/internal/linematch"}, httpHandlers...),
	"transport/httpapi/internal/linematch": {},
	"transport/httpapi/internal/nodes":     httpHandlers,
	"transport/httpapi/internal/runs":      append([]string{"scheduling/cron", "scheduling/expr"}, httpHandlers...),
	"transport/httpapi/internal/schedule":  append([]string{"scheduling/cron", "scheduling/cronspec", "scheduling/forecast"}, httpHandlers...),
	"transport/httpapi/internal/security":  httpHandlers,

	"scheduling":                                 {"scheduling/nodeerrors", "scheduling/internal/...", "scheduling/trigger", "scheduling/expr", "fsm", "fsm/model", "fsm/mask", "fsm/catalog", "scheduling/cron", "scheduling/cronspec", "scheduling/placement", "transport/tick"},
	"scheduling/internal/awaited":                {"fsm/model", "scheduling/cronspec", "scheduling/expr"},
	"scheduling/internal/warn":                   {"fsm", "fsm/catalog", "fsm/input", "fsm/model", "scheduling/cron", "scheduling/cronspec", "scheduling/expr", "scheduling/internal/awaited", "scheduling/lint", "scheduling/placement", "scheduling/trigger"},
	"scheduling/lint":                            {"fsm/model", "fsm/input"},
	"scheduling/placement":                       {"fsm", "fsm/model", "scheduling/match"},
	"scheduling/executor":                        {"fsm", "fsm/nodestate", "fsm/model", "fsm/input", "fsm/mask", "scheduling/executor/proc", "scheduling/executor/httpcall", "scheduling/executor/xxljob", "scheduling/expr", "transport/tick", "transport/dirtree", "scheduling/executor/internal/outputfs", "scheduling/executor/internal/workdir"},
	"scheduling/executor/internal/outputfs":      {"fsm/model", "transport/dirtree"},
	"scheduling/executor/internal/workdir":       {"fsm/model", "transport/dirtree"},
	"scheduling/executor/xxljob/xxljobtest":      {"scheduling/executor/xxljob"},
	"scheduling/executor/xxljob":                 {"fsm/input", "fsm/model"},
	"scheduling/executor/httpcall":               {"fsm/input"},
	"scheduling/executor/proc":                   {"fsm/model", "fsm/mask", "scheduling/executor/internal/outputfs", "scheduling/executor/proc/cgroup", "scheduling/executor/proc/pidns", "scheduling/executor/proc/podman"},
	"scheduling/executor/proc/podman":            {"scheduling/executor/proc/cgroup", "scheduling/executor/proc/pidns"},
	"scheduling/executor/proc/podman/podmantest": {},
	"scheduling/executor/proc/pidns":             {"scheduling/executor/proc/cgroup"},
	"scheduling/executor/proc/cgroup":            {"transport/atomicfile"},
	"scheduling/executor/proc/sysmon":            {},
	"scheduling/executor/supervisor":             {"scheduling/executor/proc", "scheduling/executor/failpoint"},
	"scheduling/executor/failpoint":              {},
	"scheduling/forecast":                        {"scheduling/internal/warn", "fsm", "fsm/model", "fsm/catalog", "fsm/ledger", "scheduling/cron", "scheduling/cronspec", "scheduling/placement"},
	"scheduling/nodeerrors":                      {"fsm", "fsm/model", "transport/tick"},
	"scheduling/trigger":                         {"scheduling/nodeerrors", "fsm", "fsm/nodestate", "fsm/model", "scheduling/match", "transport/tick"},
	"scheduling/provider":                        {"fsm/model"},
	"scheduling/jobspec":                         {"fsm/model", "fsm/input", "scheduling/cron", "scheduling/cronspec", "scheduling/workdays", "scheduling/match", "scheduling/notifier/send", "scheduling/expr", "scheduling/joblang", "scheduling/lint"},
	"scheduling/jobedit":                         {"scheduling/joblang"},
	"scheduling/joblang":                         {"fsm/model", "scheduling/cron"},
	"scheduling/expr":                            {"fsm/model", "fsm/input", "fsm/mask", "scheduling/cron"},
	"scheduling/cronspec":                        {"fsm/model", "scheduling/cron", "scheduling/workdays"},
	"scheduling/workdays":                        {"fsm/model", "fsm/input"},
	"scheduling/cron/zonetest":                   {"scheduling/cron"}, // for tests of several packages
	"scheduling/cron":                            {"fsm/input"},
	"scheduling/match":                           {"fsm/model"},
	"scheduling/notifier":                        {"fsm", "fsm/model", "fsm/catalog", "fsm/mask", "scheduling/cron", "scheduling/notifier/send", "scheduling/report/health", "transport/tick"},
	"scheduling/notifier/send":                   {"fsm/model", "fsm/mask", "scheduling/cron", "fsm/input"},
	"scheduling/notifier/send/sendtest":          {"fsm/model"},

	"scheduling/archive": {"fsm", "fsm/model", "fsm/catalog", "transport/atomicfile", "transport/boltfile", "transport/tick"},

	"scheduling/report":                      {"scheduling/archive", "scheduling/report/internal/...", "scheduling/cron", "scheduling/cronspec", "transport/api", "fsm", "fsm/model", "fsm/input", "fsm/catalog", "fsm/ledger"},
	"scheduling/report/health":               {"scheduling/report/internal/...", "scheduling/cronspec", "transport/api", "fsm", "fsm/model", "fsm/catalog"},
	"scheduling/report/internal/scan":        {"transport/api", "fsm", "fsm/model"},
	"scheduling/report/internal/translation": {"transport/api/glossary", "fsm/model"},
	"scheduling/report/internal/undone":      {"fsm", "fsm/model"},
	"scheduling/report/internal/suspects":    {"fsm", "fsm/catalog", "fsm/model"},
	"scheduling/report/internal/waits":       {"fsm", "fsm/model"},
	"scheduling/report/internal/needs":       {"scheduling/cronspec", "scheduling/forecast", "fsm", "fsm/catalog", "fsm/model", "scheduling/match", "scheduling/placement", "scheduling/trigger"},

	"scheduling/internal/autoscale": {"fsm", "fsm/model", "scheduling/cron", "scheduling/placement", "transport/tick"},

	"scheduling/importer":            importers,
	"scheduling/importer/draft":      {"fsm/model", "fsm/input", "scheduling/cron", "scheduling/jobspec", "scheduling/internal/hclwriter"},
	"scheduling/jobprint":            {"fsm/input", "fsm/model", "scheduling/expr", "scheduling/jobspec", "scheduling/internal/hclwriter"},
	"scheduling/internal/hclwriter":  {},
	"scheduling/importer/dialect":    {"scheduling/importer/draft", "scheduling/cron"},
	"scheduling/importer/tree":       {"scheduling/importer/draft"},
	"scheduling/importer/machine":    importers,
	"scheduling/importer/crontab":    importers,
	"scheduling/importer/systemd":    importers,
	"scheduling/importer/dkron":      importers,
	"scheduling/importer/nomad":      importers,
	"scheduling/importer/xxljob":     importers,
	"scheduling/importer/cronicle":   importers,
	"scheduling/importer/kubernetes": importers,

	"membership":        {"transport/dnsname", "transport/tick", "transport/atomicfile"},
	"membership/memnet": {},
	"fsm":               {"fsm/model", "fsm/input", "fsm/catalog", "fsm/ledger", "fsm/memstore", "fsm/internal/..."},
	"fsm/catalog":       {"fsm/model", "fsm/ledger", "fsm/memstore"},
	"fsm/ledger":        {"fsm/model"},
	"fsm/memstore":      {},
	"fsm/nodestate":     {"fsm", "fsm/model"},
	"fsm/model":         {"fsm/input"},
	"fsm/fsmtest":       {"fsm", "fsm/model"}, // for tests of several packages
	"fsm/input":         {},
	"fsm/mask":          {},
	anywhere:            {},

	"fsm/internal/rowkey":  {"fsm/model"},
	"fsm/internal/storage": {"fsm/internal/rowkey", "fsm/ledger", "fsm/memstore", "fsm/model"},
}

// anywhere is a package that all others may import.
const anywhere = "fsm/lazyregexp"

// cli is what the command line may use. It talks HTTP to the cluster; of the rest
// it needs what checks job files before they are sent.
var cli = []string{"cmd/rota/cli/contexts", "cmd/rota/cli/jobfile", "cmd/rota/cli/render", "cmd/rota/internal/platform", "cmd/rota/backupfile", "cmd/rota/formathold", "scheduling/importer/...", "scheduling/jobspec", "scheduling/lint", "scheduling/jobprint", "scheduling/cron", "scheduling/cronspec", "scheduling/workdays", "transport/api/...", "transport/clusterkey", "fsm", "fsm/model", "fsm/input", "fsm/mask", "transport/tick", "transport/atomicfile"}

// cliGroup lists the packages that a group of commands may import. No group imports another.
var cliGroup = append([]string{"cmd/rota/cli/internal/app", "cmd/rota/cli/internal/cliflag", "cmd/rota/cli/internal/describe"}, cli...)

// httpHandlers lists the packages that a group of API handlers may import. The groups themselves
// are not in the list, so one group cannot import another.
var httpHandlers = []string{
	"transport/tick", "transport/httpapi/internal/limits", "transport/httpapi/internal/respond", "transport/httpapi/internal/decode",
	"transport/httpapi/internal/lookup", "transport/httpapi/internal/auth", "transport/httpapi/internal/pipeline",
	"transport", "transport/api/...", "transport/clusterkey", "scheduling/report", "scheduling/report/health", "fsm", "fsm/model", "fsm/input", "fsm/catalog", "fsm/mask",
}

// importers is what the readers of other schedulers' files may use.
var importers = []string{"scheduling/importer/...", "scheduling/jobspec", "scheduling/cron", "fsm/model", "fsm/input"}

// kept maps a library to the only packages that may import it.
var kept = map[string][]string{
	"github.com/hashicorp/raft":              {"fsm/...", "transport", "membership", "cmd/rota/agent/..."},
	"github.com/adhocore/gronx":              {"scheduling/..."},
	"github.com/hashicorp/hcl/v2":            {"scheduling/jobspec", "scheduling/joblang", "scheduling/jobedit", "scheduling/expr", "scheduling/importer/nomad", "cmd/rota/agent/internal/config", "cmd/rota/cli/...", "cmd/rota/setup"},
	"github.com/getkin/kin-openapi":          {"transport/openapitest"},
	"github.com/evanw/esbuild":               {"transport/httpapi/ui/build"},
	"github.com/prometheus":                  {"cmd/rota/agent/metrics", "cmd/rota/agent/internal/ports", "cmd/rota/agent/internal/preflight"},
	"github.com/coreos/go-oidc/v3":           {"transport/httpapi/internal/oidc"},
	"golang.org/x/oauth2":                    {"transport/httpapi/internal/oidc"},
	"github.com/minio/minio-go/v7":           {"cmd/rota/agent/internal/objectstore"},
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
	targets, known := allowed[p.path()]
	if !known && p.Name != "" {
		wrong = append(wrong, "package "+p.path()+" has no place in the list of this test")
	}
	for _, i := range p.Imports {
		if to := within(i); to != "" && to != anywhere && (isTest(to) || !matches(targets, to)) {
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
		seen[p.path()] = true
		for _, wrong := range wrongImports(&p) {
			t.Error(wrong)
		}
	}
	for p := range allowed {
		if !seen[p] {
			t.Errorf("%s is listed in this test but is not there", p)
		}
	}
}

// TestClientsLinkNoRaft: a Go program that talks to a cluster, or reads job files, links nothing
// of what replicates the state.
func TestClientsLinkNoRaft(t *testing.T) {
	for _, dependency := range dependencies(t, "./transport/api", "./scheduling/jobspec", "./scheduling/cron") {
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
		"down":                   {goPackage{Name: "scheduling", ImportPath: module + "/scheduling", Imports: ours("fsm", "scheduling/cron")}, 0},
		"up":                     {goPackage{Name: "fsm", ImportPath: module + "/fsm", Imports: ours("scheduling")}, 1},
		"sideways":               {goPackage{Name: "scheduling", ImportPath: module + "/scheduling", Imports: ours("transport", "membership")}, 2},
		"test from product":      {goPackage{Name: "agent", ImportPath: module + "/cmd/rota/agent", Imports: ours("test/cluster")}, 1},
		"test from a unit test":  {goPackage{Name: "fsm", ImportPath: module + "/fsm", TestImports: ours("test/cluster")}, 1},
		"unit test, else":        {goPackage{Name: "fsm", ImportPath: module + "/fsm", TestImports: ours("scheduling")}, 0},
		"below a tree":           {goPackage{Name: "agent", ImportPath: module + "/cmd/rota/agent", Imports: ours("scheduling/executor/proc")}, 0},
		"a name that only looks": {goPackage{Name: "scheduling", ImportPath: module + "/scheduling", Imports: ours("fsmx")}, 1},
		"kept library":           {goPackage{Name: "cron", ImportPath: module + "/scheduling/cron", Imports: []string{"github.com/hashicorp/raft"}}, 1},
		"part of a kept library": {goPackage{Name: "fsm", ImportPath: module + "/fsm", Imports: []string{"github.com/hashicorp/hcl/v2/hclsyntax"}}, 1},
		"its neighbour":          {goPackage{Name: "transport", ImportPath: module + "/transport", Imports: []string{"github.com/hashicorp/raft-autopilot"}}, 0},
		"no place":               {goPackage{Name: "util", ImportPath: module + "/util"}, 1},
	} {
		t.Run(name, func(t *testing.T) {
			if wrong := wrongImports(&c.p); len(wrong) != c.wrong {
				t.Errorf("found %q, want %d", wrong, c.wrong)
			}
		})
	}
}
