package bench

import (
	"bytes"
	"fmt"
	"io"
	"net/http"
	"runtime/debug"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm"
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
	jobs, rounds := size(100_000, 200), size(7, 1)
	backup := largeBackup(t, fsmtest.Size{Jobs: jobs, Days: 10, Runs: 1})
	c := cluster.Start(t, cluster.Options{Nodes: 1})
	cluster.Eventually(t, time.Minute, "the restore", func() error {
		_, err := c.Client(0).Restore(t.Context(), bytes.NewReader(backup), fsm.RestoreOptions{})
		return err
	})
	c.WaitReady()
	for _, question := range questions {
		before, took := cpuOf(t, c.Nodes[0]), make([]time.Duration, rounds)
		for i := range took {
			begin := time.Now()
			askOnce(t, c, question)
			took[i] = time.Since(begin).Round(time.Millisecond)
		}
		slices.Sort(took)
		cpu := (cpuOf(t, c.Nodes[0]) - before) / time.Duration(rounds)
		result(t, row{
			what: fmt.Sprintf("%s, %d jobs", question, jobs), bar: "300 ms",
			measured: fmt.Sprintf("%s, at most %s; %s of one processor in the agent", took[rounds/2], took[rounds-1], cpu.Round(time.Millisecond)),
		})
	}
}

func largeBackup(t *testing.T, size fsmtest.Size) []byte {
	t.Helper()
	var data bytes.Buffer
	now := model.At(time.Now())
	if err := fsmtest.Large(t, size, now).Read().WriteBackup(&data, fsm.BackupHeader{CreatedAt: now}); err != nil {
		t.Fatal(err)
	}
	debug.FreeOSMemory()
	return data.Bytes()
}

func askOnce(t *testing.T, c *cluster.Cluster, question string) {
	t.Helper()
	if question[0] != '/' {
		if r := c.CLI(c.Nodes[0], strings.Fields(question)...); r.Stdout == "" || r.Code != 0 && question != "health" {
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
