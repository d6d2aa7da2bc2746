package e2e

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"os"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/test/cluster"
)

const (
	mib       = 1 << 20
	bodyLimit = 16 * mib
	fileLimit = 4 * mib
	// tokenLimit is the size of the largest import, blockLimit that of the largest block, and heldLimit that of all
	// local values, if each byte is a word or symbol.
	tokenLimit = 600_000 - 20
	blockLimit = mib - 20
	heldLimit  = 1_200_000 - 40
)

// filled returns head, as many units as fit into size bytes, and tail. A %d in the unit is replaced by its number.
func filled(size int, head, unit, tail string) string {
	b := bytes.NewBufferString(head)
	before, after, numbered := strings.Cut(unit, "%d")
	for i := 0; b.Len()+len(unit)+len(tail)+8 <= size; i++ {
		b.WriteString(before)
		if numbered {
			b.WriteString(strconv.Itoa(i) + after)
		}
	}
	return b.String() + tail
}

func asJSON(v any) string {
	b, _ := json.Marshal(v)
	return string(b)
}

// filesOf returns the body of a plan or an import with n copies of a file.
func filesOf(fields map[string]any, n int, text string) string {
	var files []map[string]string
	for i := range n {
		files = append(files, map[string]string{"name": fmt.Sprint("f", i), "text": strings.ReplaceAll(text, "@@", strconv.Itoa(i))})
	}
	fields["files"] = files
	return asJSON(fields)
}

func importOf(format, head, unit, tail string, size int) func() string {
	return func() string {
		return filesOf(map[string]any{"format": format, "anywhere": format == "crontab" || format == "systemd"}, 1, filled(size, head, unit, tail))
	}
}

func bodyOf(size int, head, unit, tail string) func() string {
	return func() string { return filled(size, head, unit, tail) }
}

type largeRequest struct {
	// route is a method and a path. A third word means that the body is not JSON.
	name, route string
	status      int
	body        func() string
}

// oversizedRequests fill the body with the smallest elements that each decoder accepts.
var oversizedRequests = []largeRequest{
	{"empty jobs", "PUT /v1/jobs", 413, bodyOf(bodyLimit, `{"jobs":[`, `{},`, `{}]}`)},
	{"keys of a call", "POST /v1/jobs/hook/call", 413, bodyOf(bodyLimit, `{`, `"%d":0,`, `"a":0}`)},
	{"fields of a form", "POST /v1/jobs/hook/call", 400, bodyOf(bodyLimit, ``, `%d&`, `a`)},
	{"lines of HCL", "PUT /v1/jobs hcl", 422, bodyOf(mib, ``, "a\n", ``)},
	{"files of a plan", "POST /v1/plan", 422, func() string { return filesOf(map[string]any{}, 5, filled(mib-9, `locals { a@@ = [`, `1,`, `1] }`)) }},
	{"lines of a heredoc", "POST /v1/import", 400, importOf("nomad", "a = <<EOT\r", "\r", "EOT\r", 250_000)},
	{"values of YAML", "POST /v1/import", 400, importOf("kubernetes", "a: [", "1,", "1]", fileLimit)},
}

var (
	realJob  = `{"name":"j%d","schedules":[{"cron":"0 3 * * *"}],"tasks":[{"name":"t","command":"` + strings.Repeat("x", 700) + `"}]},`
	lastJob  = `{"name":"a","tasks":[{"name":"t","command":"x"}]}]}`
	tenTasks = `{"name":"j%d","tasks":[` + filled(320, "", `{"name":"t%d","command":"x"},`, "") + `{"name":"t","command":"x"}]},`
	hclTasks = "job \"j%d\" {\n" + filled(2500, "", "task \"t%d\" {command=\"x\"}\n", "") + "}\n"
	padding  = strings.Repeat(" ", bodyLimit-mib)
)

func dynamicTasks(thousands int) string {
	return fmt.Sprintf("job \"a\" {\n dynamic \"task\" {\n for_each = flatten([for a in range(%d) : range(1000)])\n"+
		" labels = [\"t${task.key}\"]\n content { command = \"x\" }\n }\n}\n", thousands)
}

// requestsAtTheLimits are as expensive as the limits allow.
var requestsAtTheLimits = []largeRequest{
	{"long jobs", "PUT /v1/jobs", 200, bodyOf(7*mib, `{"jobs":[`, realJob, lastJob)},
	{"many tasks", "PUT /v1/jobs", 200, bodyOf(3*mib, `{"jobs":[`, tenTasks, lastJob)},
	{"empty tasks", "PUT /v1/jobs", 422, bodyOf(len(padding)+360_000, padding+`{"jobs":[{"name":"a","tasks":[`, `{},`, `{}]}]}`)},
	{"empty args", "PUT /v1/jobs", 422, bodyOf(5*mib, `{"jobs":[{"name":"a","tasks":[{"name":"t","command":"x","args":[`, `"",`, `""]}]}]}`)},
	{"params", "POST /v1/jobs/hook/run", 422, bodyOf(4*mib, `{"params":{`, `"%d":0,`, `"a":0}}`)},
	{"nested param", "POST /v1/jobs/hook/run", 400, bodyOf(bodyLimit, `{"params":{"p":[`, `{},`, `0]}}`)},
	{"long field", "POST /v1/jobs/hook/call", 201, bodyOf(bodyLimit, `p=1&a=`, `<`, `a`)},
	{"HCL list", "PUT /v1/jobs hcl", 422, bodyOf(blockLimit, `locals { a = [`, `1,`, `1] }`)},
	{"HCL errors", "PUT /v1/jobs hcl", 422, bodyOf(blockLimit, ``, "a\n", ``)},
	{"HCL jobs", "PUT /v1/jobs hcl", 200, bodyOf(fileLimit, ``, "job \"j%d\" {\n  schedule { cron = \"0 3 * * *\" }\n  task \"t\" { command = \""+strings.Repeat("x", 360)+"\" }\n}\n", ``)},
	{"HCL tasks", "PUT /v1/jobs hcl", 200, bodyOf(11*mib/4, ``, hclTasks, ``)},
	{"HCL most tasks", "PUT /v1/jobs hcl", 200, bodyOf(fileLimit, ``, hclTasks, ``)},
	{"HCL tasks and a list", "PUT /v1/jobs hcl", 422, bodyOf(fileLimit, ``, hclTasks, filled(500_000, `job "a" { a = [`, `1,`, `1] }`))},
	{"HCL tasks and empty blocks", "PUT /v1/jobs hcl", 422, bodyOf(fileLimit, ``, hclTasks, filled(1_400_000, "job \"a\" {\n", "spread{}\n", "}"))},
	{"HCL tasks and dynamic", "PUT /v1/jobs hcl", 422, bodyOf(fileLimit, ``, hclTasks, dynamicTasks(19))},
	{"HCL dynamic", "PUT /v1/jobs hcl", 422, func() string { return dynamicTasks(99) }},
	{"HCL heredoc", "PUT /v1/jobs hcl", 422, bodyOf(blockLimit, "a = <<EOT\n", "$a", "\nEOT\n")},
	{"HCL empty blocks", "PUT /v1/jobs hcl", 422, bodyOf(2_340_000, "job \"a\" {\n", "spread{}\n", "}")},
	{"HCL empty blocks in tasks", "PUT /v1/jobs hcl", 422, bodyOf(2_340_000, "job \"a\" {\n", filled(9000, "task \"t%d\" {\n", "spread{}\n", "}\n"), "}")},
	{"HCL dynamic blocks in tasks", "PUT /v1/jobs hcl", 422, func() string {
		return strings.Replace(dynamicTasks(19), `content { command = "x" }`, "content {\n command = \"x\"\n retry {}\n }", 1)
	}},
	{"HCL large job", "PUT /v1/jobs hcl", 200, bodyOf(mib, "job \"a\" {\n", "task \"t%d\" {\n command = \"/bin/echo\"\n args = [\"a\", \"b\", \"c\", \"d\"]\n timeout = \"10m\"\n dir = \"/var/lib/example\"\n}\n", "}")},
	{"HCL comment", "PUT /v1/jobs hcl", 422, bodyOf(fileLimit, "/*", "a ", "*/\n")},
	{"HCL carriage returns", "PUT /v1/jobs hcl", 422, bodyOf(3*mib, "", "\r", "")},
	{"HCL blank lines", "PUT /v1/jobs hcl", 422, bodyOf(3*mib, filled(blockLimit-20_000, `locals { a = [`, `1,`, "1] }\n"), "\n", "")},
	{"HCL values", "PUT /v1/jobs hcl", 422, bodyOf(8000, ``, "locals { a%d = [for a in range(90) : range(1000)] }\n", ``)},
	{"HCL texts", "PUT /v1/jobs hcl", 422, bodyOf(80_000, "locals { s = format(\"%100000s\", \"\") }\n", "locals { a%d = \"${local.s}${local.s}\" }\n", ``)},
	{"plan of long lists", "POST /v1/plan", 422, func() string {
		return filesOf(map[string]any{}, 4, filled(990_000, ``, filled(99_000, `job "j@@-%d" { a = [`, `1,`, "1] }\n"), ``))
	}},
	{"plan", "POST /v1/plan", 422, func() string {
		return filesOf(map[string]any{}, 4, filled(heldLimit/4, `locals { a@@ = [`, `1,`, `1] }`))
	}},
	{"plan of too many locals", "POST /v1/plan", 422, func() string {
		return filesOf(map[string]any{}, 3, filled(mib/2, `locals { a@@ = [`, `1,`, `1] }`))
	}},
	{"crontab", "POST /v1/import", 400, importOf("crontab", "", "x\n", "", tokenLimit)},
	{"systemd", "POST /v1/import", 200, importOf("systemd", "[Timer]\n", "a=b\n", "", tokenLimit)},
	{"dkron", "POST /v1/import", 400, importOf("dkron", "[", "{},", "{}]", tokenLimit)},
	{"kubernetes", "POST /v1/import", 400, importOf("kubernetes", "a: [", "1,", "1]", tokenLimit)},
	{"nomad", "POST /v1/import", 200, importOf("nomad", `job "a" { a = [`, "1,", "1] }", tokenLimit)},
	{"nomad errors", "POST /v1/import", 400, importOf("nomad", "", "\r", "", tokenLimit)},
	{"xxl-job", "POST /v1/import", 400, importOf("xxl-job", "INSERT INTO xxl_job_info (id) VALUES ", "(1),", "(1);", tokenLimit)},
}

// memoryOf returns a size from the status file of a process, in bytes.
func memoryOf(t *testing.T, pid int, field string) int {
	t.Helper()
	status, err := os.ReadFile(fmt.Sprintf("/proc/%d/status", pid))
	found := regexp.MustCompile(field + `:\s*(\d+) kB`).FindSubmatch(status)
	if found == nil {
		t.Fatalf("no %s: %v", field, err)
	}
	kb, _ := strconv.Atoi(string(found[1]))
	return kb << 10
}

func (r largeRequest) send(t *testing.T, addr string) {
	t.Helper()
	parts := strings.Fields(r.route)
	req, err := http.NewRequestWithContext(t.Context(), parts[0], addr+parts[1], strings.NewReader(r.body()))
	if err != nil {
		t.Fatal(err)
	}
	if len(parts) == 2 {
		req.Header.Set("Content-Type", "application/json")
	}
	resp, err := http.DefaultClient.Do(req)
	if err != nil {
		t.Fatal(err)
	}
	defer resp.Body.Close()
	if text, err := io.ReadAll(resp.Body); err != nil || resp.StatusCode != r.status {
		t.Errorf("%s: status %d, want %d: %.200s %v", r.name, resp.StatusCode, r.status, text, err)
	}
}

// checkMemory sends requests to a new node, and compares the peak of its memory with the limit.
func checkMemory(t *testing.T, requests ...largeRequest) {
	t.Helper()
	c := cluster.Start(t, cluster.Options{Nodes: 1})
	n := c.Nodes[0]
	const hook = "job \"hook\" {\n param \"p\" { default = \"\" }\n trigger \"call\" { params = [\"p\"] }\n task \"t\" { driver = \"noop\" }\n}"
	if r := c.StartCLI(n, hook, "apply", "-").Wait(); r.Code != 0 {
		t.Fatalf("%+v", r)
	}
	before := memoryOf(t, n.AgentPID(), "VmRSS")
	for _, r := range requests {
		r.send(t, n.Addr(c))
		took := memoryOf(t, n.AgentPID(), "VmHWM") - before
		if t.Logf("%s: %d MiB", r.name, took/mib); took > 32*bodyLimit {
			t.Fatalf("%s took more than 32 times the size of the largest body", r.name)
		}
	}
}

//rota:suite long
func TestOversizedRequestsAreRefusedCheaply(t *testing.T) {
	t.Parallel()
	checkMemory(t, oversizedRequests...)
}

//rota:suite long
func TestMemoryOfRequestsAtTheLimits(t *testing.T) {
	if !long() {
		t.Skip("it takes minutes; make e2e runs it")
	}
	for _, r := range requestsAtTheLimits {
		t.Run(r.name, func(t *testing.T) { checkMemory(t, r) })
	}
}
