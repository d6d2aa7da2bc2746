package e2e

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"go.yaml.in/yaml/v3"

	"github.com/rota-scheduler/rota/test/cluster"
)

// workflowBench runs the jobs of the workflow in docs/jobs/deploy-from-git.md, as a runner of GitHub Actions would.
type workflowBench struct {
	t    *testing.T
	dir  string
	env  []string
	jobs map[string]workflowJob
	// admin is the environment of a person who has the key file.
	admin []string
	// expressions replaces the expressions of the workflow.
	expressions *strings.Replacer
}

type workflowJob struct {
	Steps []struct {
		Run  string
		With map[string]int
		Env  map[string]string
	}
}

func newWorkflowBench(t *testing.T) *workflowBench {
	needPrograms(t, "git")
	keyFile := cluster.NewKeyFile(t)
	c := cluster.Start(t, cluster.Options{KeyFile: keyFile})
	awaitFormat(t, c.Nodes[0])
	var workflow struct{ Jobs map[string]workflowJob }
	if err := yaml.Unmarshal([]byte(example(t, "jobs/deploy-from-git.md", "name: rota")), &workflow); err != nil {
		t.Fatal(err)
	}
	b := &workflowBench{t: t, dir: t.TempDir(), jobs: workflow.Jobs, admin: []string{"ROTA_KEY_FILE=" + keyFile}}
	b.env = []string{
		"rota=" + cluster.Binary(t), "ROTA_ADDR=" + c.Followers()[0].Addr(c), "no_proxy=*", "HOME=" + b.dir, "ROTA_KEY_FILE=" + filepath.Join(b.dir, "none"),
		"GIT_AUTHOR_NAME=a", "GIT_AUTHOR_EMAIL=a@example.com", "GIT_COMMITTER_NAME=a", "GIT_COMMITTER_EMAIL=a@example.com",
	}
	create := strings.Replace(example(t, "jobs/deploy-from-git.md", "token create"), "--namespace billing", "--namespace billing --namespace shop", 1)
	tokens := strings.Fields(b.must(".", "{\n"+create+"} 2>/dev/null"))
	b.expressions = strings.NewReplacer("${{ secrets.ROTA_PLAN_TOKEN }}", tokens[0], "${{ secrets.ROTA_APPLY_TOKEN }}", tokens[1], "${{ github.event.number }}", "4")
	return b
}

// shell runs a script in a directory, and returns its output and its exit code. gh prints the comment that it would post.
func (b *workflowBench) shell(dir, script string, env ...string) (string, int) {
	b.t.Helper()
	cmd := exec.CommandContext(b.t.Context(), "sh", "-ec", `rota() { "$rota" "$@"; }; gh() { cat "$5"; }; `+script)
	cmd.Dir, cmd.Env = filepath.Join(b.dir, dir), append(append(os.Environ(), b.env...), env...)
	out, err := cmd.CombinedOutput()
	if _, exited := errors.AsType[*exec.ExitError](err); err != nil && !exited {
		b.t.Fatal(err)
	}
	return string(out), cmd.ProcessState.ExitCode()
}

// must runs a script as an admin.
func (b *workflowBench) must(dir, script string) string {
	b.t.Helper()
	out, code := b.shell(dir, script, b.admin...)
	if code != 0 {
		b.t.Fatalf("%s: exit code %d\n%s", script, code, out)
	}
	return out
}

// commit writes a file of a repository, which it creates if necessary.
func (b *workflowBench) commit(repo, file, text string) {
	b.t.Helper()
	b.must(".", fmt.Sprintf("git init -q %s; cd %[1]s; mkdir -p %s; cat > %s <<'EOF'\n%s\nEOF\ngit add .; git commit -qm %[1]s", repo, filepath.Dir(file), file, text))
}

// want runs a job of the workflow on a new clone of the repository "ours", and checks its result and its output.
func (b *workflowBench) want(job string, passes bool, texts ...string) {
	b.t.Helper()
	output, passed := "", true
	for _, step := range b.jobs[job].Steps {
		if step.Run == "" {
			depth := "--depth 1"
			if n, set := step.With["fetch-depth"]; set && n == 0 {
				depth = ""
			}
			b.must(".", `rm -rf clone; git clone -q `+depth+` "file://$PWD/ours" clone`)
			continue
		}
		out, code := b.shell("clone", b.expressions.Replace(step.Run), "ROTA_TOKEN="+b.expressions.Replace(step.Env["ROTA_TOKEN"]))
		output, passed = output+out, passed && code == 0
	}
	for _, text := range texts {
		if !strings.Contains(output, text) {
			b.t.Errorf("%s: want %q in:\n%s", job, text, output)
		}
	}
	if passed != passes {
		b.t.Fatalf("%s: passed is %t, want %t:\n%s", job, passed, passes, output)
	}
}

// jobIn returns a job that is the same for all teams. An empty namespace is left to the command.
func jobIn(namespace, name, user string) string {
	if namespace != "" {
		namespace = fmt.Sprintf("namespace = %q", namespace)
	}
	return fmt.Sprintf("job %q {\n %s\n task \"t\" {\n  command = \"true\"\n  user = %q\n }\n}", name, namespace, user)
}

func TestTheWorkflowForDeployingFromGit(t *testing.T) {
	t.Parallel()
	b := newWorkflowBench(t)
	const prune = "rota apply --recursive --prune --all-namespaces "

	// Other teams have a job with the same name, tasks and file name: in their own repository, and in ours.
	b.commit("theirs", "jobs/invoice.hcl", jobIn("team", "invoice", "billing"))
	b.must("theirs", prune+"jobs")
	b.commit("ours", "neighbours/invoice.hcl", jobIn("neighbours", "invoice", "billing"))
	b.must("ours", prune+"neighbours")

	b.commit("ours", "jobs/invoice.hcl", jobIn("billing", "invoice", "billing"))
	b.commit("ours", "jobs/alerts.hcl", "receiver \"webhook\" \"ops\" {\n namespace = \"billing\"\n url = \"http://127.0.0.1:1/alerts\"\n}\n"+
		"receiver \"webhook\" \"ops\" {\n namespace = \"shop\"\n url = \"http://127.0.0.1:1/alerts\"\n}")
	b.want("drift", false)
	b.want("plan", true, "3 to create", "# note: ")
	b.want("apply", true)
	b.want("drift", true)

	b.commit("ours", "jobs/root.hcl", jobIn("billing", "cleanup", "root"))
	b.want("plan", false, `token "ci-apply" could not apply job billing/cleanup`)
	b.want("apply", false, "may apply only jobs that run as billing")
	b.must("ours", "git rm -q jobs/root.hcl")

	b.commit("ours", "jobs/invoice.hcl", jobIn("shop", "invoice", "billing"))
	for _, job := range []string{"plan", "apply", "drift"} {
		b.want(job, false, "does not cover: billing/invoice (shop/invoice in the files);")
	}
	b.must("ours", "rota apply jobs")
	b.want("drift", false, "billing/invoice")
	b.must(".", `git clone -q --depth 1 "file://$PWD/ours" shallow`)
	for script, says := range map[string]string{"cd shallow; " + prune + "jobs": "fetch-depth: 0", "cd ours; rota apply --prune --namespace shop jobs": "rota delete"} {
		if out, code := b.shell(".", script, b.admin...); code == 0 || !strings.Contains(out, says) {
			t.Errorf("%s: exit code %d, want a refusal with %q:\n%s", script, code, says, out)
		}
	}
	b.must(".", "rota delete --namespace billing invoice")
	b.want("apply", true)
	b.want("drift", true)
	b.must(".", "rota job --namespace team invoice; rota job --namespace neighbours invoice")

	b.commit("ours", "jobs/invoice.hcl", jobIn("billing", "bill", "billing"))
	b.want("drift", false, "does not cover: shop/invoice (billing/bill in the files);")

	// One file may be applied to several namespaces.
	b.commit("stages", "jobs/report.hcl", jobIn("", "report", "billing"))
	b.must("stages", "for stage in test prod test; do rota apply --prune --namespace $stage jobs; done")
}

func TestPruningWithABranchForEachEnvironment(t *testing.T) {
	t.Parallel()
	b := newWorkflowBench(t)
	const prune = "rota apply --prune --all-namespaces jobs"
	// edit commits a change of the job's text.
	edit := func(from, to string) string {
		return fmt.Sprintf("sed -i s/%s/%s/ jobs/*; git commit -qam %[2]s; ", from, to)
	}
	bothPass := func() {
		t.Helper()
		b.must("ours", "for branch in staging main; do git checkout -q $branch; "+prune+"; done")
	}
	wantRefusal := func(script, other string) {
		t.Helper()
		out, code := b.shell("ours", script+prune, b.admin...)
		if code != 2 || !strings.Contains(out, other+"/report (") || !strings.Contains(out, "--allow-copies-in") {
			t.Fatalf("%s: exit code %d, want a refusal because of %s:\n%s", script, code, other, out)
		}
	}
	b.commit("ours", "jobs/report.hcl", jobIn("prod", "report", "billing"))
	b.must("ours", "git branch -M main; "+prune+"; git checkout -qb staging; "+edit("prod", "staging"))
	bothPass()

	// A change and a new job are promoted to production, and a fix is merged back.
	b.must("ours", "git checkout -q staging; "+edit("true", "date"))
	b.commit("ours", "jobs/new.hcl", jobIn("staging", "new", "billing"))
	b.must("ours", prune+"; git checkout -q main; git merge -q --no-ff -m promote staging; "+edit("staging", "prod"))
	bothPass()
	b.must("ours", edit("date", "id")+prune+"; git checkout -q staging; git merge -q --no-ff -m fix main; "+edit("prod", "staging"))
	bothPass()
	b.must("ours", "git rm -q jobs/new.hcl; git commit -qm remove; "+prune)

	// CI has only remote branches, and checks a pull request in a merge commit.
	b.must(".", "git init -q ci; cd ci; git remote add origin ../ours; git fetch -q origin; git checkout -q origin/staging; "+prune)
	b.must("ours", "git checkout -qb move; "+edit("prod", "shop")+"git checkout -q --detach main; git merge -q --no-ff -m request move")
	wantRefusal("", "prod")

	// Old feature branches do not hide a move, even if the job was last applied from one of them.
	b.must("ours", "git checkout -q main; git branch stale; git checkout -qb feature; "+edit("billing", "www")+prune)
	wantRefusal("git checkout -q main; git merge -q --no-ff -m feature feature; sed -i s/prod/shop/ jobs/*; ", "prod")
	wantRefusal("git commit -qam move; ", "prod")
	wantRefusal("rota apply jobs; ", "prod")
	b.must("ours", prune+" --allow-copies-in prod; rota delete --namespace prod report")
	bothPass()
	wantRefusal("git checkout -q staging; git branch stale-staging; "+edit("staging", "test"), "staging")

	// The default branch does not own a job that is deployed from a branch ahead of it.
	b.must("ours", "rota delete --namespace staging report; git checkout -q main; git checkout -qb develop; "+edit("www", "deploy")+prune)
	wantRefusal(edit("shop", "store"), "shop")
}
