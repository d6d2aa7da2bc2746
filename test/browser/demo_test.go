package browser

import (
	"cmp"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/test/cluster"
	"github.com/rota-scheduler/rota/transport/api"
)

// demo is a running "rota dev --demo".
type demo struct {
	t    *testing.T
	addr string
}

func startDemo(t *testing.T) *demo {
	dev := cluster.StartProgram(t, []string{"TMPDIR=" + t.TempDir()}, "dev", "--demo")
	t.Cleanup(func() {
		if err := syscall.Kill(dev.PID(), syscall.SIGTERM); err != nil {
			t.Error(err)
		}
		dev.Wait()
	})
	cluster.Eventually(t, time.Minute, "the jobs of the demo are applied", func() error {
		if !strings.Contains(dev.Stdout(), "10 jobs applied") {
			return fmt.Errorf("rota dev has printed %q and %q", dev.Stdout(), dev.Stderr())
		}
		return nil
	})
	return &demo{t, regexp.MustCompile(`ROTA_ADDR=(\S+)`).FindStringSubmatch(dev.Stdout())[1]}
}

func (d *demo) rota(args ...string) cluster.Result {
	return cluster.StartProgram(d.t, []string{"ROTA_ADDR=" + d.addr}, args...).Wait()
}

// awaitRun returns the ID of the newest run of a job that has a state, as soon as there is one.
func (d *demo) awaitRun(job string, state model.RunState) (id string) {
	d.t.Helper()
	client, err := api.NewClient(d.addr)
	if err != nil {
		d.t.Fatal(err)
	}
	defer client.Close()
	cluster.Eventually(d.t, 2*time.Minute, fmt.Sprintf("a run of %s is %s", job, state), func() error {
		list, err := client.Runs(d.t.Context(), api.RunFilter{Job: job, State: state}, api.Page{PerPage: 1}, api.Read{})
		if err != nil || len(list.Items) == 0 {
			return cmp.Or(err, os.ErrNotExist)
		}
		id = list.Items[0].ID
		return nil
	})
	return id
}

// TestDemo checks that the jobs of "rota dev --demo" behave as their descriptions say, and opens the views that the
// manual shows. If ROTA_SCREENSHOTS names a directory, it lets the demo run longer and writes the pictures there.
//
//rota:suite long
func TestDemo(t *testing.T) {
	t.Parallel()
	d, dir := startDemo(t), os.Getenv("ROTA_SCREENSHOTS")
	if dir == "" {
		// Do not wait for the schedules. A run is refused if a scheduled run is active, which serves as well.
		for _, job := range []string{"sales-report", "charge-subscriptions", "rotate-logs", "backup-database"} {
			d.rota("run", job)
		}
		d.rota("pause", "import-invoices")
		cluster.Eventually(t, time.Minute, "a run for the time at which the import fails", func() error {
			if r := d.rota("run", "import-invoices", "--time", "2026-03-01T00:00:30Z"); r.Code != 0 {
				return fmt.Errorf("%+v", r)
			}
			return nil
		})
	} else {
		cluster.Until(t, time.Now().Add(2*time.Minute).Truncate(time.Minute).Add(time.Minute+36*time.Second))
	}
	for _, job := range []string{"refresh-dashboards", "charge-subscriptions", "reindex-search", "send-emails", "rotate-logs", "backup-database"} {
		d.awaitRun(job, model.RunSucceeded)
	}
	if r := d.rota("fires", "reindex-search"); !strings.Contains(r.Stdout, "overlap") {
		t.Errorf("no time of reindex-search was skipped: %+v", r)
	}
	d.awaitRun("import-invoices", model.RunFailed)
	report := d.awaitRun("sales-report", model.RunSucceeded)
	period := "from=" + time.Now().Add(-2*time.Minute).UTC().Format(time.RFC3339) + "&to=" + time.Now().Add(40*time.Second).UTC().Format(time.RFC3339)
	browser := Start(t, Options{})
	browser.Allow(d.addr)
	tab := browser.NewTab(t)
	tab.SetDark(false)
	tab.SetViewport(1280, 720, false)
	tab.Open(d.addr + "/ui/timeline")
	tab.WaitFor("the timeline opens on the short history", `(plot => plot && plot.to - plot.from < 2*3600e3)(document.querySelector(".plot canvas")?.dataset)`)
	for _, v := range []view{
		{"timeline", "/ui/timeline?" + period, "sales-report"},
		// "Due next" lists seven of the eight scheduled jobs, so it always has this job, but rarely the nightly one.
		{"overview", "/ui/?window=1h", "send-emails"},
		{"pipeline", "/ui/runs/" + report, "summarize"},
		{"job-form", "/ui/edit?job=default/backup-database", `job "backup-database"`},
	} {
		tab.Open(d.addr + v.path)
		tab.WaitText("main", v.shows)
		tab.WaitFor(v.name+" has loaded", settled)
		if dir != "" {
			tab.Screenshot(filepath.Join(dir, v.name+".png"), false)
		}
	}
}
