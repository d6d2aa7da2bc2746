package setup

import (
	"errors"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

// tokenOf returns a well-formed token that consists of one letter.
func tokenOf(letter string) string {
	return "rota_" + strings.Repeat(letter, 26) + "_" + strings.Repeat(letter, 16) + "_" + strings.Repeat(letter, 52)
}

func initIn(t *testing.T, dir, stdin, args string) (string, error) {
	t.Helper()
	var out strings.Builder
	cmd := Command()
	cmd.SilenceUsage, cmd.SilenceErrors = true, true
	cmd.SetArgs(append(strings.Fields(args), "--name", "w1", "--job-user", strconv.Itoa(os.Geteuid()), "--config", filepath.Join(dir, "agent.hcl")))
	cmd.SetIn(strings.NewReader(stdin))
	cmd.SetOut(&out)
	err := cmd.ExecuteContext(t.Context())
	return out.String(), err
}

func TestInitWorker(t *testing.T) {
	const args = "--worker --join 192.0.2.11,rota.example.com:8800"
	dir, token := t.TempDir(), tokenOf("a")
	if _, err := model.ParseToken(token); err != nil {
		t.Fatal(err)
	}
	out, err := initIn(t, dir, token+"\r\n", args+" --token-file -")
	if err != nil || strings.Contains(out, token) {
		t.Fatalf("error %v, output %s", err, out)
	}
	stored := filepath.Join(dir, "token")
	settings, _ := os.ReadFile(filepath.Join(dir, "agent.hcl"))
	for _, line := range []string{"worker = true", `token_file = "` + stored + `"`, `join = ["192.0.2.11", "rota.example.com:8800"]`, `# key_file = "/etc/rota/cluster.key"`} {
		if !strings.Contains(string(settings), "\n"+line+"\n") {
			t.Errorf("the settings lack the line %s", line)
		}
	}
	if info, err := os.Stat(stored); err != nil || info.Mode().Perm() != 0o600 {
		t.Errorf("the token file is %v, error %v", info, err)
	}
	if out, err := initIn(t, dir, "", args); err != nil || !strings.Contains(out, "unchanged") {
		t.Errorf("a second time: error %v, output %s", err, out)
	}
	if _, err := initIn(t, dir, tokenOf("b"), args+" --token-file -"); !errors.Is(err, ErrUsage) {
		t.Errorf("another token without --force: %v", err)
	}
	_, err = initIn(t, dir, tokenOf("b"), args+" --token-file - --force")
	if got, _ := os.ReadFile(stored); err != nil || string(got) != tokenOf("b")+"\n" {
		t.Errorf("another token with --force: %q, error %v", got, err)
	}
}

func TestInitWorkerRefusals(t *testing.T) {
	const worker = "--worker --join 192.0.2.11 "
	for args, want := range map[string]string{
		"--worker":                              "--join is missing",
		"--worker --machines 192.0.2.11":        "--machines creates a new cluster",
		"--worker --join http://192.0.2.11":     "it is a URL",
		"--join 192.0.2.11 --token-file -":      "add --worker",
		worker:                                  "--token-file is missing",
		worker + "--open":                       "--open is only for servers",
		worker + "--no-jobs":                    "--no-jobs is only for servers",
		worker + "--region eu":                  "comes from its join token",
		worker + "--token-file -":               "use a token",
		worker + "--token-file " + tokenOf("a"): "not the token itself",
	} {
		dir := t.TempDir()
		_, err := initIn(t, dir, "no token", args)
		if !errors.Is(err, ErrUsage) || !strings.Contains(err.Error(), want) || strings.Contains(err.Error(), tokenOf("a")) {
			t.Errorf("%s: error %v, want %q", args, err, want)
		}
		if files, _ := os.ReadDir(dir); len(files) > 0 {
			t.Errorf("%s has written %v", args, files)
		}
	}
}

func TestInitServerWithoutJobs(t *testing.T) {
	o := options{machines: []string{"192.0.2.11"}, noJobs: true}
	p, err := o.plan(t.Context(), machineAt("192.0.2.11"))
	if err != nil || !strings.Contains(string(p.settings().text), "\nno_jobs = true\n") || !strings.Contains(p.flags(), "--no-jobs") {
		t.Errorf("plan %+v, error %v", p, err)
	}
}
