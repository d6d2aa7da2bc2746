package e2e

import (
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm/fsmtest"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/test/cluster"
	"github.com/rota-scheduler/rota/transport/api"
)

// TestLargeHistory restores a year of outcomes and kills the server. After the restart, no outcome is missing, and the
// queries and searches that test/bench measures succeed.
//
//rota:suite long
func TestLargeHistory(t *testing.T) {
	t.Parallel()
	size, now := fsmtest.Size{Jobs: 110, Days: 365, Runs: 7}, model.At(time.Now())
	var backup strings.Builder
	if err := fsmtest.Large(t, size, now).Read().WriteBackup(&backup, model.BackupHeader{CreatedAt: now}); err != nil {
		t.Fatal(err)
	}
	c := cluster.Start(t, cluster.Options{Nodes: 1})
	n := c.Nodes[0]
	awaitFormat(t, n)
	if r := c.StartCLI(n, backup.String(), "backup", "restore", "-").Wait(); r.Code != 0 {
		t.Fatalf("restore: %+v", r)
	}
	n.Kill()
	n.Start()
	c.WaitReady()
	account, err := n.Client().Account(t.Context(), api.Selection{}, api.Period{})
	if want := size.Jobs * size.Days; err != nil || account.Due != want {
		t.Errorf("%d outcomes after the restart, want %d: %v", account.Due, want, err)
	}
	t.Run("queries", func(t *testing.T) { checkHistoryQueries(t, c, n) })
	t.Run("search", func(t *testing.T) { checkLargeSearch(t, c, n) })
}

func checkHistoryQueries(t *testing.T, c *cluster.Cluster, n *cluster.Node) {
	for _, command := range []string{
		"leader", "why job-0000049", "health", "top", "history job-0000049",
		"next", "next --within 24h", "next --without n1", "next --from -1h --to now",
		"fires", "fires --reason missed --since 3d", "fires --label team=t7 --outcome failed", "fires --match nothing",
		"runs --failed --node n1 --since 1h", "jobs -n 100 --state failing", "jobs -n 100 --sort next", "jobs -n 100 --sort=-last_end",
		"account --since 30d", "account --label team", "heal --dry-run --from 1d",
	} {
		r := c.CLI(n, strings.Fields(command)...)
		failed := r.Code != 0 && command != "health" // its exit code reports the health of the cluster
		if failed || r.Stdout == "" {
			t.Errorf("rota %s: %+v", command, r)
		}
	}
	for _, path := range []string{
		"/v1/summary", "/v1/timeline", "/v1/timeline?group=label:team", "/v1/timeline?group=node", "/v1/upcoming?to=24h&step=60s", "/v1/jobs/job-0000049/grid",
		"/v1/failures?from=-30d", "/v1/jobs?recent=10&lang=zh",
	} {
		if code, body := request(t, http.MethodGet, n.Addr(c)+path, ""); code != http.StatusOK {
			t.Errorf("%s: status %d: %s", path, code, body)
		}
	}
}

// checkLargeSearch finds five lines in 10 MB of output with each kind of pattern.
func checkLargeSearch(t *testing.T, c *cluster.Cluster, n *cluster.Node) {
	const match, matches = "connection refused by 10.1.2.3, ERROR 1234567\n", 5
	filler := strings.Repeat("2026-03-01T12:00:00.000Z INFO request finished, connection returned to the pool id=48213 took=250ms\n", 20_000)
	file := writeFile(t, strings.Repeat(filler+match, matches))
	put(t, n.Client(), oneTask("verbose", model.Task{Name: "main", Driver: model.DriverExec, Command: "cat", Args: []string{file}, OutputLimit: 1 << 30}))
	ask(t, c, n, "run", "--wait", "verbose")
	for _, search := range [][]string{{"connection refused"}, {"ERROR"}, {"error", "-i"}, {"refused|timed out|panic"}, {"refused by [0-9.]+"}, {"[0-9]{7}"}} {
		found := ask(t, c, n, append([]string{"logs", "verbose", "--grep"}, search...)...).Stdout
		if strings.Count(found, match) != matches || strings.Count(found, "\n") != matches {
			t.Errorf("--grep %q: want %d lines, got:\n%.1000s", search, matches, found)
		}
	}
}
