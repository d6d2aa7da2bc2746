package e2e

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/test/cluster"
)

// TestReleasedCommands: every command and flag of the released program is there, with the
// same short form and type.
func TestReleasedCommands(t *testing.T) {
	t.Parallel()
	r := latest
	released, now := r.Program(t), cluster.Binary(t)
	commands := 0
	var walk func(path ...string)
	walk = func(path ...string) {
		old, text := helpOf(t, released, path), helpOf(t, now, path)
		flags := flagsIn(text)
		for name, was := range flagsIn(old) {
			if is, ok := flags[name]; !ok || !is.replaces(was) {
				t.Errorf("rota %s no longer has the flag %s as %+v", strings.Join(path, " "), name, was)
			}
		}
		for _, sub := range commandsIn(old) {
			commands++
			if !slices.Contains(commandsIn(text), sub) {
				t.Errorf("there is no command %q any more", strings.Join(append(path, sub), " "))
				continue
			}
			walk(append(slices.Clone(path), sub)...)
		}
	}
	walk()
	if commands < 30 {
		t.Errorf("only %d commands were found in the help of the released program", commands)
	}
}

// flagForm is how cobra lists a flag: its short form, its name, and its type or a placeholder for its value.
var flagForm = regexp.MustCompile(`(?m)^ +(-\w, )?(--[\w-]+)(?: (\S+))?`)

// typeName matches the names of types, as opposed to placeholders such as FILE or k=v.
var typeName = regexp.MustCompile(`^[a-z]\w+$`)

type listedFlag struct{ short, value string }

// replaces reports whether f accepts the arguments that an earlier flag accepted, as far as the help shows that.
func (f listedFlag) replaces(was listedFlag) bool {
	bothTyped := typeName.MatchString(f.value) && typeName.MatchString(was.value)
	return (was.short == "" || f.short == was.short) && (f.value == "") == (was.value == "") && (!bothTyped || f.value == was.value)
}

func helpOf(t *testing.T, program string, path []string) string {
	t.Helper()
	out, err := exec.Command(program, append(slices.Clone(path), "--help")...).Output()
	if err != nil {
		t.Fatalf("%s %s --help: %v", filepath.Base(program), strings.Join(path, " "), err)
	}
	return string(out)
}

func flagsIn(help string) map[string]listedFlag {
	_, list, _ := strings.Cut(help, "Flags:\n")
	flags := map[string]listedFlag{}
	for _, match := range flagForm.FindAllStringSubmatch(list, -1) {
		flags[match[2]] = listedFlag{short: match[1], value: match[3]}
	}
	return flags
}

// commandsIn returns the commands that a help text lists, in one section or in a section for each task.
func commandsIn(help string) (names []string) {
	_, sections, _ := strings.Cut(help, "Usage:\n")
	for section := range strings.SplitSeq(sections, "\n\n") {
		title, list, _ := strings.Cut(section, "\n")
		if strings.HasPrefix(title, " ") || strings.HasSuffix(title, "Flags:") || title == "Examples:" || title == "Aliases:" || !strings.HasSuffix(title, ":") {
			continue
		}
		for line := range strings.Lines(list) {
			names = append(names, strings.Fields(line)[0])
		}
	}
	return names
}

// TestReleasedAPI: every path of the released program takes the methods that it took, and
// every metric has its name and type.
func TestReleasedAPI(t *testing.T) {
	t.Parallel()
	r := latest
	old := cluster.New(t, cluster.Options{Nodes: 1, Program: r.Program(t)})
	old.Nodes[0].Start()
	now := cluster.Start(t, cluster.Options{Nodes: 1})
	old.WaitReady()

	runSampleJob(t, old, r.Program(t))
	runSampleJob(t, now, cluster.Binary(t))
	kinds := metricTypes(t, old)
	cluster.Eventually(t, settleWithin, "the released metrics", func() error {
		var err error
		kindsNow := metricTypes(t, now)
		for name, kind := range kinds {
			if kindsNow[name] != kind {
				err = errors.Join(err, fmt.Errorf("the metric %s was a %s and is %q", name, kind, kindsNow[name]))
			}
		}
		return err
	})

	addr := now.Nodes[0].Addr(now)
	if unknownRoute(t, http.MethodGet, addr+"/v1/none") == "" || unknownRoute(t, http.MethodPatch, addr+"/v1/jobs") == "" {
		t.Error("the test does not recognize the response to an unknown path or method")
	}
	routes := routesInOpenAPI(t, old.Nodes[0])
	if len(routes) < 25 {
		t.Errorf("only %d paths were found in the release", len(routes))
	}
	for path, methods := range routes {
		for _, method := range methods {
			if problem := unknownRoute(t, method, addr+placeholder.ReplaceAllString(strings.TrimSuffix(path, "{$}"), "none")); problem != "" {
				t.Errorf("%s %s: %s", method, path, problem)
			}
		}
	}
	t.Logf("checked %d metrics and %d paths", len(kinds), len(routes))
}

var placeholder = regexp.MustCompile(`\{[a-z]+\}`)

// routesInOpenAPI reads paths and their methods from the OpenAPI description that a node serves.
func routesInOpenAPI(t *testing.T, n *cluster.Node) map[string][]string {
	t.Helper()
	text, err := n.Get(t.Context(), "/v1/openapi.json")
	if err != nil {
		t.Fatal(err)
	}
	var description struct{ Paths map[string]map[string]any }
	if err := json.Unmarshal(text, &description); err != nil {
		t.Fatal(err)
	}
	routes := map[string][]string{}
	for path, operations := range description.Paths {
		for method := range operations {
			routes[path] = append(routes[path], strings.ToUpper(method))
		}
	}
	return routes
}

// unknownRoute makes a request about nothing that there is, and returns what is wrong if
// it is the path or the method.
func unknownRoute(t *testing.T, method, url string) string {
	t.Helper()
	req, err := http.NewRequestWithContext(t.Context(), method, url, strings.NewReader("{"))
	if err != nil {
		t.Fatal(err)
	}
	req.Header.Set("Content-Type", "application/json")
	resp, err := http.DefaultClient.Do(req)
	if err != nil {
		t.Fatal(err)
	}
	defer resp.Body.Close()
	if resp.StatusCode < http.StatusBadRequest {
		return "" // the body may be a stream that never ends
	}
	body, _ := io.ReadAll(resp.Body)
	if resp.StatusCode == http.StatusMethodNotAllowed || strings.Contains(string(body), "there is no path") {
		return string(body)
	}
	return ""
}

// runSampleJob applies a job file and runs one of its jobs, because many metrics are exported
// only when there are jobs and finished runs.
func runSampleJob(t *testing.T, c *cluster.Cluster, program string) {
	t.Helper()
	for _, args := range [][]string{
		{"apply", "--var", "hook=" + newHookServer(t, 0).URL, "--var", "secret=" + hookSecret, "testdata/everything.hcl"},
		{"run", "slices", "--wait"},
	} {
		if r := c.CLIOf(program, c.Nodes[0], args...); r.Code != 0 {
			t.Fatalf("%s %s: exit code %d\n%s%s", filepath.Base(program), args[0], r.Code, r.Stdout, r.Stderr)
		}
	}
}

// metricTypes returns the types of a cluster's metrics by their names.
func metricTypes(t *testing.T, c *cluster.Cluster) map[string]string {
	t.Helper()
	page, err := get(c.Nodes[0].Addr(c) + "/metrics")
	if err != nil {
		t.Fatal(err)
	}
	kinds := map[string]string{}
	for line := range strings.Lines(string(page)) {
		if fields := strings.Fields(line); len(fields) == 4 && fields[1] == "TYPE" {
			kinds[fields[2]] = fields[3]
		}
	}
	if len(kinds) == 0 {
		t.Error("a page of metrics has none")
	}
	return kinds
}

// TestReleasedFiles: job files that the released program reads mean the same, and its
// settings are known.
func TestReleasedFiles(t *testing.T) {
	t.Parallel()
	r := latest
	released, sources := r.Program(t), r.Sources(t)
	var files []string
	for _, pattern := range []string{"scheduling/language/jobspec/testdata/good/*.hcl", "docs/examples/*.hcl"} {
		found, err := filepath.Glob(filepath.Join(sources, pattern))
		if err != nil || len(found) == 0 {
			t.Fatalf("%s: %d files, %v", pattern, len(found), err)
		}
		files = append(files, found...)
	}
	for _, file := range files {
		before, err := exec.Command(released, "validate", "-o", "json", file).Output()
		if err != nil {
			t.Fatalf("the released program and %s: %v", filepath.Base(file), err)
		}
		after, err := exec.Command(cluster.Binary(t), "validate", "-o", "json", withoutBareNumbers(t, file)).Output()
		if err == nil {
			err = kept(question{}, decoded(before), decoded(after))
		}
		if err != nil {
			t.Errorf("%s: %v", filepath.Base(file), err)
		}
	}
	config, err := os.ReadFile(filepath.Join(sources, "cmd/rota/agent/config/file.go"))
	if err != nil {
		t.Fatal(err)
	}
	var text strings.Builder
	names := regexp.MustCompile(`hcl:"(\w+)(,block)?`).FindAllStringSubmatch(string(config), -1)
	for _, name := range names {
		if name[2] == "" {
			fmt.Fprintf(&text, "%s = null\n", name[1])
		} else if !strings.Contains(configBlocks, name[1]+" {") {
			t.Errorf("configBlocks has no example of the block %q", name[1])
		}
	}
	text.WriteString(configBlocks)
	path := filepath.Join(t.TempDir(), "agent.hcl")
	if err := os.WriteFile(path, []byte(text.String()), 0o600); err != nil {
		t.Fatal(err)
	}
	// The flag is wrong, so that no agent starts.
	out, err := exec.Command(cluster.Binary(t), "agent", "--config", path, "--capacity", "none").CombinedOutput()
	if err == nil || len(names) < 15 || strings.Contains(string(out), path) || !strings.Contains(string(out), "capacity") {
		t.Errorf("%d settings of the released program: %v\n%s", len(names), err, out)
	}
}

// withoutBareNumbers returns the path of a job file, or of a copy that has spaces in ${1}. Since 0.7.0, that form is refused
// because it is usually meant for a shell.
func withoutBareNumbers(t *testing.T, file string) string {
	t.Helper()
	text, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	if !strings.Contains(string(text), "_${1}") {
		return file
	}
	path := filepath.Join(t.TempDir(), filepath.Base(file))
	if err := os.WriteFile(path, []byte(strings.ReplaceAll(string(text), "_${1}", "_${ 1 }")), 0o600); err != nil {
		t.Fatal(err)
	}
	return path
}

// configBlocks uses every block of the release's configuration file.
const configBlocks = `
backup {
  every = "1h"
  keep  = 3
  dir   = "/var/backups/rota"
}
fence {
  command = ["/bin/true"]
  timeout = "30s"
}
oidc {
  issuer       = "https://127.0.0.1:1"
  client_id    = "rota"
  redirect_url = "https://127.0.0.1:1/login-callback"
  group "platform" { role = "admin" }
}
output_store {
  url              = "https://127.0.0.1:1/bucket/rota"
  credentials_file = "/etc/rota/output-store.credentials"
}
`
