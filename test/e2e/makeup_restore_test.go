package e2e

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/test/cluster"
)

// After a restore, memory has a failed run whose work only the archive shows as done. No command may do that work again.
func TestWorkThatWasDoneAfterABackupIsNotRepeated(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	f := followerCLI{t, cluster.Start(t, cluster.Options{Nodes: 1})}
	job := `job "bill" {
  schedule { cron = "0 2 1 1 *" }
  task "first" { command = "true" }
  task "second" {
    depends_on = ["first"]
    command    = "test"
    args       = ["-e", "DIR/fixed"]
  }
}`
	backup, node := filepath.Join(dir, "backup"), f.c.Nodes[0].Name
	f.run(strings.ReplaceAll(job, "DIR", dir), "apply -", 0)
	id := strings.TrimSpace(f.run("", "run bill --time 2020-01-01 --wait --quiet", 1))[:26]
	f.run("", "backup save "+backup, 0)
	if err := os.WriteFile(filepath.Join(dir, "fixed"), nil, 0o600); err != nil {
		t.Fatal(err)
	}
	f.run("", "heal --undone --from 2019-12-01 --yes --wait", 0, "Queued 1 time")
	f.run("", "node drain "+node+" --force --wait", 0)
	f.run("", "backup restore "+backup+" --force", 0)

	f.run("", "heal --undone --from 2019-12-01", 0, "Would queue 0 times")
	if out := f.run("", "why bill", 0, "Its work was done by run "+id); strings.Contains(out, "rota retry") || strings.Contains(out, "rota heal") {
		t.Errorf("the explanation recommends a repeat:\n%s", out)
	}
	f.run("", "retry "+id, 1, "was done by run")
}
