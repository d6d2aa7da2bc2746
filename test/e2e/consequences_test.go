package e2e

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/test/cluster"
)

const editedJobs = `
job "load" {
  schedule {
    cron     = "0 16 * * *"
    timezone = %q
  }
  task "t" { driver = "noop" }
}
job "old-dump" {
  task "t" {
    command = "sleep"
    args    = ["300"]
  }
}
job "old-mail" {
  task "t" { driver = "noop" }
}
job "moved" {
  namespace = "first"
  task "t" { driver = "noop" }
}
`

// One edit moves today's run into the past, renames a running and a paused job, and moves a job to another namespace.
func TestPlanShowsTheConsequencesOfAnEdit(t *testing.T) {
	t.Parallel()
	c := cluster.Start(t, cluster.Options{KeyFile: cluster.NewKeyFile(t)})
	node := c.Followers()[0]
	awaitFormat(t, node)
	var env []string
	rota := func(stdin, command string, code int, texts ...string) cluster.Result {
		t.Helper()
		r := c.StartCLIWith(node, env, stdin, strings.Fields(command)...).Wait()
		if r.Code != code || slices.ContainsFunc(texts, func(text string) bool { return !strings.Contains(r.Stdout+r.Stderr, text) }) {
			t.Fatalf("rota %s: want exit code %d and %q, got %+v", command, code, texts, r)
		}
		return r
	}
	before := fmt.Sprintf(editedJobs, fmt.Sprintf("Etc/GMT%+d", time.Now().UTC().Hour()-12)) // it is noon there
	after := strings.NewReplacer("0 16", "0 8", "old-", "new-", "first", "second").Replace(before)
	rota(before, "apply --fail-on-warning -", 0)
	rota("", "pause old-mail", 0)
	active := strings.TrimSpace(rota("", "run -q old-dump", 0).Stdout)
	delayed := strings.TrimSpace(rota("", "run -q old-dump --in 2h", 0).Stdout)

	env = []string{"ROTA_TOKEN=" + strings.TrimSpace(rota("", "token create other --role viewer --namespace first --isolated", 0).Stdout)}
	if r := rota("", "delete --dry-run default/old-dump", 1); strings.Contains(r.Stderr, active) {
		t.Errorf("an isolated token sees a run of another namespace: %+v", r)
	}
	env = nil

	const prune = " --prune --all-namespaces -"
	warnings := []string{"active run " + active, "delayed run " + delayed, "old-mail: deleting it ends its pause", "first/moved (second/moved"}
	rota("", "delete --dry-run old-dump", 0, warnings[:2]...)
	rota(after, "apply --fail-on-warning"+prune, 1, warnings...)
	rota(after, "plan"+prune, 3, warnings...)
	rota(after, "plan --markdown --fail-on-warning"+prune, 1, "it has passed", "# warning: job old-dump", "last run none", "old next ", "new next ")
	rota(after, "apply"+prune, 0, warnings...)
	rota("", "why load", 0, "skipped (missed)", "rota heal load")
	rota(strings.Replace(after, "0 8", "0 16", 1), "apply -", 0) // the day has its run again
	rota("", "heal load --undone --since 1d", 0, "Would queue 0 times")
	rota(after, "apply -", 0)
	rota("", "heal load --undone --since 1d --yes --wait", 0, "Queued 1 time")

	rota(after, "plan --fail-on-warning"+prune, 0, "keep all their jobs") // it may be another team's namespace
}
