package e2e

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/test/cluster"
	"github.com/rota-scheduler/rota/transport/api"
)

// TestShadow moves a crontab in: its job starts nothing, agrees with cron's log, and runs once it is released.
//
//rota:suite long
func TestShadow(t *testing.T) {
	t.Parallel()
	c, mark := cluster.Start(t, cluster.Options{Nodes: 1}), filepath.Join(t.TempDir(), "ran")
	n := c.Leader()
	awaitFormat(t, n)
	rota := func(code int, stdin string, args ...string) string {
		t.Helper()
		r := c.StartCLI(n, stdin, args...).Wait()
		if r.Code != code {
			t.Fatalf("rota %q: %+v, want exit code %d", args, r, code)
		}
		return r.Stdout
	}
	file := rota(0, "* * * * * date +\\%Y > "+mark+"\n", "import", "crontab", "--node", n.Name, "--timezone", "UTC", "-")
	rota(0, strings.Replace(file, `"* * * * *"`, `"*/2 * * * * *"`, 1), "apply", "--shadow", "-") // a minute is too long
	var fires []model.Fire
	cluster.Eventually(t, settleWithin, "two rows", func() error {
		list, err := n.Client().FindFires(t.Context(), api.FireFilter{Reasons: []string{model.ReasonShadow}}, api.Page{}, api.Read{})
		if fires = list.Items; err == nil && len(fires) < 2 {
			err = errCount{len(fires), 2}
		}
		return err
	})
	if _, err := os.Stat(mark); err == nil {
		t.Fatal("the job has run in shadow mode")
	}
	job, err := n.Client().Job(t.Context(), fires[0].JobKey(), 0)
	if err != nil {
		t.Fatal(err)
	}
	var log string
	for i, f := range fires {
		log += fmt.Sprintf("%s %s.example.com CRON[%d]: (%s) CMD (date +%%Y > %s)\n", f.ScheduledAt.Time().Format(time.RFC3339), n.Name, i, job.Spec.Tasks[0].User, mark)
	}
	if out := rota(0, log, "shadow", "compare", "-"); !strings.Contains(out, "Agree: 1. Differ: 0.") {
		t.Errorf("with cron's lines:\n%s", out)
	}
	log += time.Now().Format(time.RFC3339) + " web\x1b[2J CRON[9]: (bob\x1b[2J) CMD (forgotten)\n"
	if out := rota(1, log, "shadow", "compare", "-"); !strings.Contains(out, "forgotten") || strings.Contains(out, "\x1b") {
		t.Errorf("with a command that no job has:\n%q", out)
	}
	rota(1, "", "shadow", "release", n.Name+"-*", "other-*")
	if out := rota(0, "", "shadow", "release", n.Name+"-*"); !strings.Contains(out, job.Name+" from shadow mode") {
		t.Errorf("the release prints %q", out)
	}
	cluster.Eventually(t, settleWithin, "a run", func() error { _, err := os.Stat(mark); return err })
}
