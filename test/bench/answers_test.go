package bench

import (
	"bytes"
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm/fsmtest"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/test/cluster"
)

// questions are commands, and paths that only the page asks.
var questions = []string{
	"leader", // the floor: a process that asks for nothing of the state
	"why job-0000049", "health", "top", "next", "next --within 24h", "next --without n1", "next --from -1h --to now", "history job-0000049",
	"fires", "fires --reason missed --since 3d", "fires --label team=t7 --outcome failed", "fires --match nothing",
	"runs --failed --node n1 --since 1h", "jobs -n 100 --state failing", "jobs -n 100 --sort next", "jobs -n 100 --sort=-last_end",
	"account --since 30d", "account --label team", "heal --dry-run --from 1d",
	"/v1/summary", "/v1/timeline", "/v1/timeline?group=label:team", "/v1/timeline?group=node", "/v1/upcoming?to=24h&step=60s", "/v1/jobs/job-0000049/grid",
}

// TestAnswers: how long each question takes, as a whole command, with ten outcomes for each job.
func TestAnswers(t *testing.T) {
	skipIfShort(t)
	jobs := size(100_000, 200)
	backup := largeBackup(t, fsmtest.Size{Jobs: jobs, Days: 10, Runs: 1})
	var clusters [2]*cluster.Cluster
	for _, b := range schedule(1)[0] {
		c := b.start(t, cluster.Options{Nodes: 1})
		cluster.Eventually(t, time.Minute, "the restore", func() error {
			_, err := c.Client(0).Restore(t.Context(), bytes.NewReader(backup), model.RestoreOptions{})
			return err
		})
		c.WaitReady()
		clusters[b] = c
	}
	for _, question := range questions {
		interleaved(t, 21, func(t *testing.T, b build) func(int) {
			return func(int) {
				begin := time.Now()
				askOnce(t, b, clusters[b], question)
				b.recordTime(t, fmt.Sprintf("%d jobs: %s", jobs, question), time.Since(begin))
			}
		})
	}
}

// largeBackup returns the backup of a large state, in a format that every measured build can restore.
func largeBackup(t *testing.T, size fsmtest.Size) []byte {
	t.Helper()
	source, err := filepath.Abs("testdata/largebackup/main.go")
	if err != nil {
		t.Fatal(err)
	}
	file, oldest := filepath.Join(t.TempDir(), "backup"), slices.Max(schedule(1)[0])
	output(t, oldest.sources(t), "go", "run", source,
		fmt.Sprint("-jobs=", size.Jobs), fmt.Sprint("-days=", size.Days), fmt.Sprint("-runs=", size.Runs), file)
	backup, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	return backup
}

func askOnce(t *testing.T, b build, c *cluster.Cluster, question string) {
	t.Helper()
	if question[0] != '/' {
		if r := b.cli(t, c, c.Nodes[0], strings.Fields(question)...); r.Stdout == "" || r.Code != 0 && question != "health" {
			t.Errorf("rota %s: exit code %d: %s", question, r.Code, r.Stderr)
		}
		return
	}
	req, _ := http.NewRequestWithContext(t.Context(), http.MethodGet, c.Nodes[0].Addr(c)+question, nil)
	answer, err := http.DefaultClient.Do(req)
	if err != nil {
		t.Fatal(err)
	}
	defer answer.Body.Close()
	if body, err := io.ReadAll(answer.Body); err != nil || answer.StatusCode != http.StatusOK {
		t.Errorf("%s: %s, %v", question, body, err)
	}
}
