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
	warnings := []string{"loses a run", "active run " + active, "delayed run " + delayed, "old-mail: deleting it ends its pause", "first/moved (second/moved"}
	rota("", "delete --dry-run old-dump", 0, warnings[1:3]...)
	rota(after, "apply --fail-on-warning"+prune, 1, warnings...)
	rota(after, "plan"+prune, 3, warnings...)
	rota(after, "plan --markdown --fail-on-warning"+prune, 1, "# warning: job load", "# warning: job old-dump", "last run none", "old next ", "new next ")
	_, advice, _ := strings.Cut(rota(after, "apply"+prune, 0, warnings...).Stderr, `start that run with "rota `)
	advice, _, _ = strings.Cut(advice, `"`)
	rota("", advice+" --wait", 0)
	rota("", "runs load", 0, "backfill")

	rota(after, "plan --fail-on-warning"+prune, 1, "run twice")
	rota("", "delete first/moved", 0)
	rota(after, "plan --fail-on-warning"+prune, 0)
}
