package e2e

import (
	"bytes"
	"cmp"
	"fmt"
	"io"
	"maps"
	"math/rand/v2"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/test/cluster"
)

const (
	// refusalMemory and refusalTime are the most that refusing an input may cost. Files that generate blocks are refused only
	// when the decoder has done as much work as for the largest valid files, so they get generatedTime.
	refusalMemory = 256 * mib
	refusalTime   = 5 * time.Second
	generatedTime = 20 * time.Second
	// acceptanceMemory is the documented memory of the largest request.
	acceptanceMemory = 512 * mib
)

// multiplied is a set of job files in which something is copied into each task of each job.
type multiplied struct {
	jobs, tasks int
	// dynamic is true if dynamic blocks generate the jobs and their tasks.
	dynamic bool
	// The payload has this many pieces of this many bytes.
	pieces, bytes int
	// within is the time for a refusal. The default is generatedTime.
	within time.Duration

	// These texts are placed in a file of their own, before the jobs, and in each job, task, defaults block and template.
	shared, top, job, task, defaults, template string
	files                                      map[string]string
}

func (m *multiplied) text() string { return strings.Repeat("x", m.pieces*m.bytes) }

func (m *multiplied) each(format string) string {
	var b strings.Builder
	for i := range m.pieces {
		fmt.Fprintf(&b, format, i, strings.Repeat("x", m.bytes))
	}
	return b.String()
}

func (m *multiplied) env() string { return "env = {\n" + m.each("V%d = %q\n") + "}\n" }

func (m *multiplied) holidays() string {
	text := "BEGIN:VCALENDAR\n"
	for i := range min(m.pieces*10, 900) {
		text += "BEGIN:VEVENT\nDTSTART;VALUE=DATE:" + time.Date(2030, 1, 1+2*i, 0, 0, 0, 0, time.UTC).Format("20060102") + "\nEND:VEVENT\n"
	}
	return text + "END:VCALENDAR\n"
}

// local declares the payload as a local value in a file of its own.
func (m *multiplied) local(name, value string) string {
	m.files[name+".hcl"] = fmt.Sprintf("locals {\n%s = %s\n}\n", name, value)
	return "local." + name
}

// multipliers has each way in which a job file makes copies.
var multipliers = map[string]func(m *multiplied){
	"env of the file's defaults": func(m *multiplied) { m.defaults += "env = " + m.local("a", m.env()[len("env = "):]) + "\n" },
	"env of the namespace":       func(m *multiplied) { m.shared += "namespace \"default\" {\ndefaults {\n" + m.env() + "}\n}\n" },
	"env of the job":             func(m *multiplied) { m.job += "env = " + m.local("b", m.env()[len("env = "):]) + "\n" },
	"env of the task":            func(m *multiplied) { m.task += "env = { OWN = \"1\" }\n" },
	"env of the template":        func(m *multiplied) { m.template += m.env() },
	"notify of the defaults": func(m *multiplied) {
		m.defaults += "notify \"exec\" {\non = [\"failure\"]\ncommand = \"/bin/true\"\nargs = [" + m.local("c", strconv.Quote(m.text())) + "]\n}\n"
	},
	"comment in the defaults":    func(m *multiplied) { m.defaults += "#" + m.text()[:min(m.pieces*m.bytes, 60_000)] + "\n" },
	"comment above the template": func(m *multiplied) { m.template, m.shared = m.template+"\n", m.shared+m.each("# %d %s\n") },
	"shell of the job": func(m *multiplied) {
		m.job, m.task = m.job+"shell = "+m.local("d", strconv.Quote("/bin/sh "+m.text()))+"\n", m.task+"driver = \"shell\"\n"
	},
	"local value": func(m *multiplied) { m.task += "dir = " + m.local("e", strconv.Quote("/"+m.text())) + "\n" },
	"joined text": func(m *multiplied) { m.job += "description = \"${" + m.local("f", strconv.Quote(m.text())) + "}.\"\n" },
	"list of arguments": func(m *multiplied) {
		m.task += "args = [for a in " + m.local("g", "[\n"+m.each("\"%d%s\",\n")+"]") + " : \"-${a}\"]\n"
	},
	"run-time expressions": func(m *multiplied) {
		m.template += "when = contains([for a in " + m.local("h", "[\n"+m.each("\"%d%s\",\n")+"]") + " : \"${run.id}${a}\"], run.id)\n"
	},
	"included file": func(m *multiplied) {
		m.files["data.txt"], m.task = m.text(), m.task+"file \"data\" { content = file(\"data.txt\") }\n"
	},
	"dynamic files": func(m *multiplied) {
		m.files["data.txt"] = m.text()
		m.job += "dynamic \"file\" {\nfor_each = range(1000)\nlabels = [\"f${file.key}\"]\ncontent { content = file(\"data.txt\") }\n}\n"
	},
	"dynamic blocks in each task": func(m *multiplied) {
		m.template += fmt.Sprintf("dynamic \"spread\" {\nfor_each = range(%d)\ncontent { attribute = \"name\" }\n}\n", min(m.pieces, 32))
	},
	"copies of a calendar": func(m *multiplied) {
		m.files["days.ics"] = m.holidays()
		m.top += "calendar \"c\" { files = [\"days.ics\"] }\n"
		m.job += "dynamic \"schedule\" {\nfor_each = range(10)\ncontent {\ncron = \"${schedule.key} 3 * * *\"\nonly_on = \"c.workdays\"\n}\n}\n"
	},
	"files of calendars": func(m *multiplied) {
		m.files["long.ics"] = m.holidays()
		m.top += "dynamic \"calendar\" {\nfor_each = range(500)\nlabels = [\"d${calendar.key}\"]\ncontent { files = [for i in range(90) : \"long.ics\"] }\n}\n"
	},
	"generated namespaces": func(m *multiplied) {
		m.top += "dynamic \"namespace\" {\nfor_each = range(900)\nlabels = [\"n${namespace.key}\"]\ncontent {\ndefaults { env = " + m.local("i", m.env()[len("env = "):]) + " }\n}\n}\n"
	},
	"growing texts": func(m *multiplied) {
		text := m.local("j", strconv.Quote(m.text()))
		m.files["texts.hcl"] = filled(30_000, "locals {\n", "j%d = \"${"+text+"}${"+text+"}\"\n", "}\n")
	},
	"growing lists": func(m *multiplied) {
		m.files["lists.hcl"] = filled(min(m.pieces*60, 20_000), "locals {\n", "k%d = [for a in range(40) : [for b in range(1000) : { n = b }]]\n", "}\n")
	},
}

// repeated returns n blocks, whose names begin with the first letter of their type.
func (m *multiplied) repeated(kind string, n int, body string) string {
	if m.dynamic {
		return fmt.Sprintf("dynamic %q {\nfor_each = flatten([for a in range(%d) : range(%d)])\nlabels = [\"%c${%s.key}\"]\ncontent {\n%s}\n}\n", kind, max(n/100, 1), min(n, 100), kind[0], kind, body)
	}
	var b strings.Builder
	for i := 0; i < n && b.Len()+len(body) < 900_000; i++ {
		fmt.Fprintf(&b, "%s \"%c%d\" {\n%s}\n", kind, kind[0], i, body)
	}
	return b.String()
}

// write adds the named multipliers, and writes the files into a new directory.
func (m multiplied) write(t *testing.T, names []string) (dir string, files map[string]string) {
	t.Helper()
	m.files = map[string]string{}
	for _, name := range names {
		multipliers[name](&m)
	}
	if m.template != "" {
		m.shared, m.task = m.shared+"task_template \"all\" {\n"+m.template+"}\n", m.task+"use = \"all\"\n"
	}
	if m.defaults != "" {
		m.top += "defaults {\n" + m.defaults + "}\n"
	}
	if m.shared != "" {
		m.files["shared.hcl"] = m.shared
	}
	m.files["jobs.hcl"] = m.top + m.repeated("job", m.jobs, m.job+m.repeated("task", m.tasks, "command = \"true\"\n"+m.task))
	dir = t.TempDir()
	for name, text := range m.files {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	return dir, m.files
}

// verdict is the result of giving files to a program.
type verdict struct {
	accepted bool
	text     string
	memory   int
	took     time.Duration
}

// namesLimit matches an error that states a limit, or that a server cannot read the client's files.
var namesLimit = regexp.MustCompile(`(?i)at most \d|more than \d|limit is \d|which is the limit|limit was reached|cannot read (local )?files`)

func (v verdict) check(t *testing.T, who string, within time.Duration) {
	t.Helper()
	t.Logf("%s: accepted %t, %d MiB, %.1f s: %.150s", who, v.accepted, v.memory/mib, v.took.Seconds(), strings.Join(strings.Fields(v.text), " "))
	limit := refusalMemory + 16*mib // the collector's limit is soft
	if testing.Short() {            // other tests then compete for the processors, and the collector falls behind
		limit += refusalMemory / 4
	}
	switch {
	case v.accepted && v.memory > acceptanceMemory, !v.accepted && v.memory > limit:
		t.Errorf("%s took %d MiB", who, v.memory/mib)
	case !v.accepted && !namesLimit.MatchString(v.text):
		t.Errorf("%s names no limit: %.1000s", who, v.text)
	case !v.accepted && v.took > cmp.Or(within, generatedTime) && !testing.Short():
		t.Errorf("%s took %s to refuse the files", who, v.took)
	}
}

// planInClient runs "rota plan" and watches its memory. The kernel's own count would include the memory of this test.
func planInClient(t *testing.T, addr, dir string) (v verdict) {
	t.Helper()
	var out bytes.Buffer
	cmd := exec.CommandContext(t.Context(), "sh", "-c", `ulimit -d 2000000 && ulimit -t 120 && exec "$0" plan "$1"`, cluster.Binary(t), dir)
	cmd.Env, cmd.Stderr = append(os.Environ(), "ROTA_KEY_FILE=none", "ROTA_ADDR="+addr, "GOGC="), &out
	start, ended := time.Now(), make(chan error)
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	go func() { ended <- cmd.Wait() }()
	peak := regexp.MustCompile(`VmHWM:\s*(\d+)`)
	for ticks := time.Tick(5 * time.Millisecond); ; {
		select {
		case <-ended:
			const hasChanges = 3
			return verdict{cmd.ProcessState.ExitCode() == hasChanges, out.String(), v.memory, time.Since(start)}
		case <-ticks:
			status, _ := os.ReadFile(fmt.Sprintf("/proc/%d/status", cmd.Process.Pid))
			if found := peak.FindSubmatch(status); found != nil {
				kb, _ := strconv.Atoi(string(found[1]))
				v.memory = kb << 10
			}
		}
	}
}

func planInServer(t *testing.T, addr string, files map[string]string) verdict {
	t.Helper()
	var sent []map[string]string
	for _, name := range slices.Sorted(maps.Keys(files)) {
		if strings.HasSuffix(name, ".hcl") {
			sent = append(sent, map[string]string{"name": name, "text": files[name]})
		}
	}
	start := time.Now()
	resp, err := (&http.Client{Timeout: 5 * time.Minute}).Post(addr+"/v1/plan", "application/json", strings.NewReader(asJSON(map[string]any{"files": sent})))
	if err != nil {
		t.Fatal(err)
	}
	defer resp.Body.Close()
	text, _ := io.ReadAll(io.LimitReader(resp.Body, mib))
	return verdict{accepted: resp.StatusCode == http.StatusOK, text: string(text), took: time.Since(start)}
}

// checkMultiplied plans the files with the CLI, which parses them itself, and with the API. Each uses a new server.
func checkMultiplied(t *testing.T, m multiplied, names ...string) {
	t.Helper()
	t.Run(fmt.Sprintf("%d jobs of %d tasks, dynamic %t, %d times %d bytes, %s", m.jobs, m.tasks, m.dynamic, m.pieces, m.bytes, strings.Join(names, ", ")), func(t *testing.T) {
		dir, files := m.write(t, names)
		withServer := func(plan func(addr string) verdict) (client, server verdict) {
			c := cluster.Start(t, cluster.Options{Nodes: 1})
			pid := c.Nodes[0].AgentPID()
			before := memoryOf(t, pid, "VmRSS")
			client = plan(c.Nodes[0].Addr(c))
			server = client
			server.memory = memoryOf(t, pid, "VmHWM") - before
			return client, server
		}
		client, server := withServer(func(addr string) verdict { return planInClient(t, addr, dir) })
		client.check(t, "the client", m.within)
		server.check(t, "its server", m.within)
		_, server = withServer(func(addr string) verdict { return planInServer(t, addr, files) })
		server.check(t, "the parsing server", m.within)
	})
}

func multipliedShapes() []multiplied {
	return []multiplied{
		{jobs: 9000, tasks: 1, pieces: 200, bytes: 2000},
		{jobs: 1, tasks: 9000, pieces: 20_000, bytes: 1},
		{jobs: 10_000, tasks: 10_000, dynamic: true, pieces: 1, bytes: 50},
	}
}

// TestDefaultsDoNotExhaustMemory has the two small inputs that made a client and a server run out of memory.
func TestDefaultsDoNotExhaustMemory(t *testing.T) {
	t.Parallel()
	checkMultiplied(t, multiplied{jobs: 9000, tasks: 1, pieces: 200, bytes: 2000, within: refusalTime}, "env of the namespace")
	checkMultiplied(t, multiplied{jobs: 1, tasks: 9000, pieces: 200, bytes: 2000, within: refusalTime}, "env of the file's defaults")
}

//rota:suite long
func TestEachMultiplierIsBounded(t *testing.T) {
	for _, name := range slices.Sorted(maps.Keys(multipliers)) {
		for _, m := range multipliedShapes() {
			checkMultiplied(t, m, name)
		}
	}
}

// TestCombinedMultipliersAreBounded combines multipliers at random sizes. ROTA_MULTIPLY_SEED chooses other combinations.
func TestCombinedMultipliersAreBounded(t *testing.T) {
	seed, _ := strconv.ParseUint(os.Getenv("ROTA_MULTIPLY_SEED"), 10, 64)
	random, rounds := rand.New(rand.NewPCG(seed, 1)), 60
	if testing.Short() {
		t.Parallel()
		rounds = 2
	}
	sizes := []int{1, 10, 100, 1000, 9000}
	size := func() int { return sizes[random.IntN(len(sizes))] }
	for range rounds {
		m := multiplied{jobs: size(), tasks: size(), dynamic: random.IntN(2) == 0, pieces: size()}
		m.bytes = min(size(), 300_000/m.pieces)
		names := slices.Sorted(maps.Keys(multipliers))
		random.Shuffle(len(names), func(a, b int) { names[a], names[b] = names[b], names[a] })
		checkMultiplied(t, m, names[:2+random.IntN(5)]...)
	}
}
