package setup

import (
	"bufio"
	"errors"
	"io"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/transport/clusterkey"
)

const usedServer = `# Rack A4
name      = "n3"
data_dir  = "/data/rota" # the large disk
bind      = "0.0.0.0"
advertise = "192.0.2.13"
join = [
  "192.0.2.11",
  "192.0.2.13",
]
bootstrap_expect = 3
no_jobs          = true
region           = "eu"
job_user         = "batch"
labels           = { db = "yes" }
proxy            = "http://user:hunter2@proxy.example.com"
key_file         = "KEY"
backup {
# zone = "in a block"
  dir = "/backups"
}`

// initOver runs the command on a machine that has the given settings, and returns its output and the new settings.
func initOver(t *testing.T, old string, o options, h host) (string, document, error) {
	t.Helper()
	t.Setenv(clusterkey.PathVariable, "")
	dir := t.TempDir()
	key := filepath.Join(dir, "key")
	o.file = filepath.Join(dir, "agent.hcl")
	old = strings.NewReplacer("KEY", key, "TOKEN", filepath.Join(dir, tokenName)).Replace(old)
	if err := errors.Join(clusterkey.Create(key), os.WriteFile(o.file, []byte(old), 0o600), writeToken(filepath.Join(dir, tokenName), []byte(tokenOf("a")))); err != nil {
		t.Fatal(err)
	}
	var out strings.Builder
	err := o.setUp(t.Context(), nil, &out, h)
	text, readErr := os.ReadFile(o.file)
	d, valid := parseDocument(text)
	if readErr != nil || !valid || strings.Contains(out.String(), "hunter2") {
		t.Fatalf("%v\n%s\n%s", readErr, text, &out)
	}
	return out.String(), d, err
}

func TestInitKeepsOtherSettings(t *testing.T) {
	machine := machineAt("192.0.2.13", "10.0.0.5")
	for name, old := range map[string]string{"plain": usedServer, "from Windows": "\ufeff" + strings.ReplaceAll(usedServer, "\n", "\r\n")} {
		t.Run(name, func(t *testing.T) {
			o := options{join: []string{"192.0.2.12"}, zone: "a"}
			const changes = `sets join = ["192.0.2.12"]; sets zone = "a"; removes bootstrap_expect`
			if _, _, err := initOver(t, old, o, machine); !errors.Is(err, ErrUsage) || !strings.HasSuffix(err.Error(), "which "+changes) {
				t.Errorf("without --force: %v", err)
			}
			o.force = true
			out, d, err := initOver(t, old, o, machine)
			if err != nil || !strings.Contains(out, ":\n  "+strings.ReplaceAll(changes, "; ", "\n  ")+"\n") {
				t.Errorf("%v\n%s", err, out)
			}
			if d.textOf("zone") != "a" || d.textOf("name") != "n3" || len(d.body.Blocks) != 1 || !strings.Contains(string(d.text), `data_dir  = "/data/rota" # the large disk`) {
				t.Errorf("the new settings:\n%s", d.text)
			}
		})
	}
}

func TestInitNamesWhatItChanges(t *testing.T) {
	join := []string{"192.0.2.11", "192.0.2.13"}
	for name, tc := range map[string]struct {
		old  string
		o    options
		at   string
		want string
	}{
		"a new cluster":      {usedServer, options{machines: []string{"192.0.2.11", "192.0.2.13"}}, "192.0.2.13", "sets bootstrap_expect = 2\n"},
		"jobs again":         {usedServer, options{join: join, noJobsGiven: true}, "192.0.2.13", "removes bootstrap_expect, no_jobs\n"},
		"a copied machine":   {usedServer, options{join: join}, "192.0.2.14", "sets bind = \"192.0.2.14\"\n  sets name = \"box\"\n  removes advertise, bootstrap_expect\n"},
		"server to worker":   {usedServer, options{join: join, worker: true}, "192.0.2.13", "removes advertise, bind, bootstrap_expect, key_file, labels, name, no_jobs, proxy, region, backup\n"},
		"a file with a typo": {usedServer + "}", options{join: join, open: true}, "192.0.2.13", "replaces all settings"},
	} {
		t.Run(name, func(t *testing.T) {
			tc.o.force = true
			if out, _, err := initOver(t, tc.old, tc.o, machineAt(tc.at)); err != nil || !strings.Contains(out, tc.want) {
				t.Errorf("%v, want %q in\n%s", err, tc.want, out)
			}
		})
	}
}

func TestInitAlwaysWritesTheJobUser(t *testing.T) {
	own, bare := strconv.Itoa(os.Geteuid()), machineAt("192.0.2.13")
	bare.jobUser = ""
	for name, c := range map[string]struct {
		old, flag string
		h         host
		want      string
	}{
		"the default":          {string(Settings), "", machineAt("192.0.2.13"), "rota"},
		"a file without it":    {"name = \"n3\"\n", "", machineAt("192.0.2.13"), "rota"},
		"the existing setting": {usedServer, "", bare, "batch"},
		"the flag":             {usedServer, own, bare, own},
		"no default":           {string(Settings), "", bare, ""},
		"an unknown user":      {string(Settings), "no-such-user", bare, ""},
	} {
		_, d, err := initOver(t, c.old, options{worker: true, join: []string{"192.0.2.11"}, force: true, jobUser: c.flag}, c.h)
		if c.want == "" && (!errors.Is(err, ErrUsage) || d.isTrue("worker")) || c.want != "" && (err != nil || d.textOf("job_user") != c.want) {
			t.Errorf("%s: %v\n%s", name, err, d.text)
		}
	}
	var o options
	if err := o.chooseJobUser(&questions{t.Context(), bufio.NewReader(strings.NewReader(own + "\n")), io.Discard}, bare); err != nil || o.jobUser != own {
		t.Errorf("after a question: %q, %v", o.jobUser, err)
	}
}

func TestWorkerSettingsFitAnImage(t *testing.T) {
	o := options{worker: true, join: []string{"192.0.2.11"}}
	if _, d, err := initOver(t, string(Settings), o, machineAt()); err != nil || d.body.Attributes["name"] != nil {
		t.Errorf("%v\n%s", err, d.text)
	}
	const older = "name = \"box\"\nworker = true\njoin = [\"192.0.2.11\"]\ntoken_file = \"TOKEN\"\njob_user = \"rota\"\n"
	if out, _, err := initOver(t, older, o, machineAt()); err != nil || !strings.Contains(out, "unchanged") {
		t.Errorf("over the settings of an older version: %v\n%s", err, out)
	}
}

func TestIPv6TargetsOfScp(t *testing.T) {
	dir := t.TempDir()
	o := options{machines: []string{"2001:db8::1", "2001:db8::2"}, file: filepath.Join(dir, "agent.hcl"), keyFile: filepath.Join(dir, "key")}
	want := " 'root@[2001:db8::2]:" + o.keyFile + "'"
	var out strings.Builder
	if err := o.run(t.Context(), &out, machineAt("2001:db8::2")); err == nil || !strings.Contains(err.Error(), want) {
		t.Errorf("on the second machine: %v", err)
	}
	if err := o.run(t.Context(), &out, machineAt("2001:db8::1")); err != nil || !strings.Contains(out.String(), want) {
		t.Errorf("on the first machine: %v\n%s", err, &out)
	}
}
