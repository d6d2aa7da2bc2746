package e2e

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/test/cluster"
)

// handMade is applied without Git, and then exported.
const handMade = `
pool "db" { limit = 2 }
pool "spare" { limit = 1 }
pool "shared" { limit = 1 }
namespace "web" {
  defaults { timezone = "Europe/Berlin" }
}
calendar "office" { holidays = ["12-25"] }
receiver "slack" "ops" { url = "http://127.0.0.1:1/hunter2" }
job "report" {
  schedule {
    cron    = "0 2 * * *"
    only_on = "office.workdays"
  }
  receiver "ops" { after_failures = 2 }
  task "build" {
    driver  = "shell"
    pool    = "db"
    command = "echo one\necho two\necho $${HOME} ${run.id}\n"
  }
}
job "keep" {
  task "t" { driver = "noop" }
}
job "deploy" {
  namespace = "web"
  schedule { cron = "0 3 * * *" }
  task "t" { driver = "noop" }
}
job "old" {
  namespace = "web"
  task "t" { driver = "noop" }
}
`

// TestJobsFromGit exports a cluster into a repository, and then follows the recipe of docs/jobs/deploy-from-git.md.
func TestJobsFromGit(t *testing.T) {
	t.Parallel()
	c := cluster.Start(t, cluster.Options{KeyFile: cluster.NewKeyFile(t)})
	node, dir := c.Followers()[0], t.TempDir()
	awaitFormat(t, node)
	want := func(r cluster.Result, code int, texts ...string) string {
		t.Helper()
		for _, text := range texts {
			if !strings.Contains(r.Stdout+r.Stderr, text) {
				t.Errorf("want %q in %+v", text, r)
			}
		}
		if r.Code != code || strings.Contains(r.Stdout+r.Stderr, "hunter2") {
			t.Fatalf("want exit code %d and no secret: %+v", code, r)
		}
		return strings.TrimSpace(r.Stdout)
	}
	git := func(args ...string) string {
		t.Helper()
		out, err := exec.CommandContext(t.Context(), "git", append([]string{"-C", dir, "-c", "user.name=a", "-c", "user.email=a@example.com"}, args...)...).CombinedOutput()
		if err != nil {
			t.Fatalf("git %v: %v\n%s", args, err, out)
		}
		return strings.TrimSpace(string(out))
	}
	edit := func(name, from, to string) {
		t.Helper()
		text, err := os.ReadFile(filepath.Join(dir, name))
		if err == nil {
			err = os.WriteFile(filepath.Join(dir, name), []byte(strings.Replace(string(text), from, to, 1)), 0o600)
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	token := want(c.CLI(node, "token", "create", "ci", "--role", "viewer"), 0)
	viewer := func(args ...string) cluster.Result {
		return c.StartCLIWith(node, []string{"ROTA_TOKEN=" + token}, "", args...).Wait()
	}
	everything := func(command string, more ...string) []string {
		return append([]string{command, dir, "--recursive", "--prune", "--all-namespaces", "--prune-kinds", "all"}, more...)
	}

	want(c.StartCLI(node, handMade, "apply", "-").Wait(), 0)
	git("init", "-q")
	want(viewer("export", "--dir", dir), 0, "Wrote 10 files", "secrets are masked in receiver ops")
	want(viewer("export", "--dir", dir), 1, "is not empty")
	want(c.CLI(node, "fmt", "--check", "--recursive", dir), 0)
	want(viewer(everything("plan", "--changes-only")...), 0, "0 to create, 0 to change, 0 to delete, 10 unchanged.")
	want(c.CLI(node, everything("plan")...), 0)
	want(c.StartCLI(node, want(viewer("export"), 0), "plan", "-").Wait(), 0)
	want(viewer(everything("apply")...), 1, "requires an operator or an admin")

	git("add", ".")
	edit("default.report.hcl", "echo two", "echo '```2' @all")
	want(viewer("plan", dir, "--markdown"), 3, "! report\n", "\n-     echo two\n+     echo '```2' @all\n", "1 to change")
	git("commit", "-qam", "first")
	want(c.CLI(node, everything("apply")...), 0)
	edit("default.report.hcl", "echo one", "echo 1")
	want(c.CLI(node, everything("apply")...), 0)
	commit := git("rev-parse", "HEAD")[:12]
	want(viewer("history", "report"), 0, commit+"-dirty ", commit+" ")

	// Objects that jobs of the files or of other namespaces still use are not deleted.
	want(c.StartCLI(node, "job \"x\" {\n task \"t\" {\n command = \"true\"\n pool = \"shared\"\n }\n}", "apply", "-", "--namespace", "other").Wait(), 0)
	want(c.StartCLI(node, `receiver "slack" "pager" { url = "http://127.0.0.1:1/" }`, "apply", "-", "--namespace", "other").Wait(), 0)
	edit("default.keep.hcl", "job", "calendar \"c\" { namespace = \"other\" }\njob")
	git("rm", "-qf", "web.old.hcl", "web._defaults.hcl", "_pools.spare.hcl", "_pools.shared.hcl", "_pools.db.hcl", "default._calendars.office.hcl", "default._receivers.ops.hcl")
	want(viewer(everything("plan")...), 2, "pool db (job report uses it)", "calendar office", "receiver ops")
	git("rm", "-qf", "default.report.hcl")
	want(viewer(everything("plan")...), 3, "- report\n", "- web/old\n", "- receiver ops\n", "- calendar office\n", "- defaults of namespace web\n", "- pool spare\n",
		"pool shared is in no file, but is kept because job other/x uses it", "have no job in them: other", "receiver other/pager is in no file, but is kept", "0 to change, 7 to delete")
	want(c.CLI(node, everything("apply")...), 0)
	want(viewer(everything("plan")...), 0)
	if left := want(viewer("export"), 0, `job "keep"`, `job "deploy"`, `job "x"`, `pool "shared"`); strings.Count("\n"+left, "\n}") != 6 {
		t.Errorf("want three jobs, a pool, a calendar and a receiver:\n%s", left)
	}

	// The jobs of another team, even with the same name, do not fail the check for drift. A moved job does.
	checkDrift := func() cluster.Result { return viewer("plan", dir, "--fail-on-warning", "--prune", "--all-namespaces") }
	want(c.StartCLI(node, `job "keep" {`+"\n"+`task "t" { command = "true" }`+"\n}", "apply", "-", "--namespace", "team").Wait(), 0)
	want(checkDrift(), 0, "have no job in them: other, team")
	edit("web.deploy.hcl", `"web"`, `"shop"`)
	want(checkDrift(), 2, "web/deploy (shop/deploy in the files)", "came from this repository")

	// JSON is held to the same rules as HCL.
	for text, refusal := range map[string]string{
		`{"jobs": [{"name": "r", "tasks": [{"name": "t", "command": "false", "retry": {"backoff": "1s"}}]}]}`: "r: tasks[0].retry: a retry block must",
		`{"defaults": [{"namespace": "lax", "retry": {"backoff": "1s"}}]}`:                                    "lax: retry: a retry block must",
	} {
		for _, command := range []string{"validate", "apply"} {
			want(c.StartCLI(node, text, command, "-").Wait(), 2, refusal)
		}
	}
}
