package e2e

import (
	"encoding/json"
	"errors"
	"fmt"
	"reflect"
	"strings"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/test/cluster"
	"github.com/rota-scheduler/rota/transport/api"
)

// reportFile is a job that people change.
const reportFile = `# Ask Ann before you move this.
job "report" {
  schedule { cron = "0 2 1 1 *" }
  task "main" { command = "/bin/true" }
  notify "webhook" {
    on     = ["failure"]
    url    = "http://127.0.0.1:1/"
    secret = "hunter2"
  }
}
`

// desk is a person at a node.
type desk struct {
	*testing.T
	c   *cluster.Cluster
	env []string
}

func newDesk(t *testing.T, c *cluster.Cluster, token ...string) desk {
	d := desk{T: t, c: c}
	d.env = []string{"ROTA_TOKEN=" + strings.TrimSpace(d.must("token create "+strings.Join(token, " ")))}
	return d
}

func (d desk) try(command string) cluster.Result {
	return d.c.StartCLIWith(d.c.Nodes[0], d.env, "", strings.Fields(command)...).Wait()
}

func (d desk) must(command string) string {
	d.Helper()
	r := d.try(command)
	if r.Code != 0 || strings.Contains(r.Stdout, "hunter") {
		d.Fatalf("rota %s: %+v", command, r)
	}
	return r.Stdout
}

// answers wants the texts in the first three lines.
func (d desk) answers(command string, texts ...string) {
	d.Helper()
	out := d.must(command)
	d.Logf("rota %s\n%s", command, out)
	head := strings.Join(strings.Split(out+"\n\n", "\n")[:3], "\n")
	for _, text := range texts {
		if !strings.Contains(head, text) {
			d.Errorf("rota %s: no %q in the first three lines", command, text)
		}
	}
}

func (d desk) refuses(command, text string) {
	d.Helper()
	if r := d.try(command); r.Code == 0 || !strings.Contains(r.Stderr, text) {
		d.Errorf("rota %s: want a refusal with %q: %+v", command, text, r)
	}
}

// TestHistoryAndNext stages incidents that history, diff, rollback and next answer.
//
//rota:suite long
func TestHistoryAndNext(t *testing.T) {
	t.Parallel()
	c := cluster.Start(t, cluster.Options{KeyFile: cluster.NewKeyFile(t)})
	t.Run("changed and deleted", func(t *testing.T) { stageChanges(t, c) })
	t.Run("plan", func(t *testing.T) { comparePlans(desk{T: t, c: c}) })
	t.Run("next", func(t *testing.T) { stageNext(desk{T: t, c: c}) })
}

func stageChanges(t *testing.T, c *cluster.Cluster) {
	ann, bob, viewer := newDesk(t, c, "ann --role admin"), newDesk(t, c, "bob --role admin"), newDesk(t, c, "eve --role viewer")
	ann.must("apply " + writeFile(t, reportFile))
	ann.answers("apply "+writeFile(t, "# a comment\n"+reportFile), "unchanged")
	bob.must("apply " + writeFile(t, strings.NewReplacer("0 2", "0 14", "hunter2", "hunter3").Replace(reportFile)))
	viewer.answers("history report", "bob", "127.", "good.hcl", "schedule[0] cron")
	viewer.answers("diff report", "by bob", `"0 2 1 1 *" -> "0 14 1 1 *"`, "notify[0] secret")
	viewer.answers("diff report 1 2 --source", "+++ version 2")
	viewer.answers("history report --spec", `"jobs"`)
	if got := viewer.must("history report 1"); got != strings.Replace(reportFile, "hunter2", "(redacted)", 1) {
		t.Errorf("the source:\n%s", got)
	}

	viewer.refuses("rollback report", "403")
	newDesk(t, c, "ci --role operator --namespace default --as nobody").refuses("rollback report", "names no user")
	ann.refuses("rollback report 9", "no version 9")
	ann.answers("rollback report --dry-run", "would be rolled back to version 1, as version 3")
	ann.answers("rollback report", "is rolled back to version 1, as version 3")
	ann.answers("apply "+writeFile(t, reportFile), "unchanged") // so the secret is back, too

	bob.must("delete report")
	viewer.answers("history report", "deleted", "bob", "rollback to 1")
	viewer.refuses("next report", "deleted by bob")
	ann.answers("rollback report", "brought back from version 3, as version 4")
	viewer.answers("history report", "created again", "deleted", "bob")
}

// comparePlans: the route and the command agree.
func comparePlans(d desk) {
	d.must("apply " + writeFile(d.T, reportFile))
	d.must("pause report")
	file := "variable \"hour\" {}\n" + strings.Replace(reportFile, "0 2", "0 ${var.hour}", 1)
	request, client := api.PlanRequest{Files: []api.JobFile{{Name: "a.hcl", Text: file}}}, d.c.Client(0)
	_, err := client.Plan(d.Context(), request, "")
	if bad, ok := errors.AsType[*api.StatusError](err); !ok || len(bad.Diagnostics) == 0 || bad.Diagnostics[0].Line != 1 {
		d.Errorf("without the variable: %v", err)
	}
	request.Variables = map[string]string{"hour": "5"}
	got, err := client.Plan(d.Context(), request, "")
	var want api.Plan
	if err := errors.Join(err, json.Unmarshal([]byte(d.try("plan -o json --var hour=5 "+writeFile(d.T, file)).Stdout), &want)); err != nil {
		d.Fatal(err)
	}
	if j := got.Jobs[0]; !reflect.DeepEqual(got.Jobs, want.Jobs) || !j.Paused || len(j.Changes) != 1 || len(j.Next) != 5 {
		d.Errorf("the route: %+v\nthe command: %+v", got, want)
	}
	got.Apply.Sources[0].Text = reportFile // not what the spec was made of
	if _, err := client.Put(d.Context(), *got.Apply, false); err != nil {
		d.Fatal(err)
	}
	if source := d.must("history report --source"); !strings.Contains(source, "0 5 1 1 *") {
		d.Errorf("a false source is shown:\n%s", source)
	}
	d.answers("next report", "skipped", "paused")
	d.must("delete report")

	times, err := client.Cron(d.Context(), api.CronQuery{Expr: "30 2 * * *", Timezone: "Europe/Berlin", Language: "zh", After: time.Date(2026, 3, 29, 0, 0, 0, 0, time.UTC)})
	if err != nil || times.Words != "每天，02:30" || times.Times[0].DST != "gap" || times.Times[0].Offset != "+02:00" {
		d.Errorf("cron: %+v, %v", times, err)
	}
}

const dueFile = `
job "frequent" {
  schedule { every = "1s" }
  task "main" { driver = "noop" }
}
job "frozen" {
  schedule {
    every = "1s"
    blackout {
      from = "2020-01-01T00:00:00Z"
      to   = "2100-01-01T00:00:00Z"
    }
  }
  task "main" { driver = "noop" }
}
job "tape" {
  schedule { cron = "@hourly" }
  constraint {
    attribute = "name"
    value     = %q
  }
  task "main" { driver = "noop" }
}
job "broken" {
  schedule { every = "1s" }
  task "main" {
    driver  = "shell"
    command = "exit 7"
  }
}
`

func stageNext(d desk) {
	needed, other := d.c.Nodes[1].Name, d.c.Nodes[2].Name
	d.must("apply " + writeFile(d.T, fmt.Sprintf(dueFile, needed)))
	d.answers("next --without "+needed, "tape", "waits", "needs "+needed)
	d.answers("next tape --without "+other, "runs")
	d.answers("next --without "+needed+" --without "+other, "no quorum")
	d.refuses("next --without nowhere", "rota nodes")
	d.answers("next frozen", "skipped", "blackout until 2100")
	cluster.Eventually(d.T, settleWithin, "a run that has failed", func() error {
		if r := d.try("next broken --since 1h"); !strings.Contains(r.Stdout, "failed") {
			return errOf(r)
		}
		return nil
	})
	d.answers("next --since 1h", "broken", "failed", "code 7")
}
