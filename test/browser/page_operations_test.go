package browser

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// openAction presses a button, and fills in the fields of its dialog. The arguments alternate between names and values.
func openAction(tab *Tab, button string, fields ...string) {
	tab.t.Helper()
	tab.ClickText("main button", button)
	setFields(tab, fields...)
}

func setFields(tab *Tab, fields ...string) {
	tab.t.Helper()
	for i := 0; i < len(fields); i += 2 {
		selector := "dialog [name='" + fields[i] + "']"
		tab.Text(selector)
		tab.Run(fill(selector, fields[i+1]))
	}
}

// submit confirms the open dialog, and waits until it has closed.
func submit(tab *Tab) {
	tab.t.Helper()
	tab.Click("dialog button[type=submit]")
	tab.WaitFor("the dialog has closed", `!document.querySelector("dialog")`)
}

// expectRefusal confirms the open dialog, which must stay open and show the message.
func expectRefusal(tab *Tab, message string) {
	tab.t.Helper()
	tab.Click("dialog button[type=submit]")
	tab.WaitText("dialog .notice.bad", message)
}

// gated is a shell command that runs until a file exists.
func gated(file string) string {
	return fmt.Sprintf("for i in $(seq 1200); do test -e %s && break; sleep 0.05; done", file)
}

func testRunOptions(t *testing.T, s *site) {
	s.apply(fmt.Sprintf(nightly, "later", 2))
	tab := s.browser.NewTab(t)
	tab.SetTimezone("Asia/Tokyo")
	s.show(tab, "/ui/jobs/default/later")
	at := time.Now().UTC().Add(48 * time.Hour).Truncate(time.Minute)
	openAction(tab, "Run now", "at", at.Add(9*time.Hour).Format("2006-01-02T15:04"), "time", "2026-03-01")
	keepPictures(tab, "run")
	submit(tab)
	tab.WaitText(".heading .badge", "delayed")
	run := decoded[api.List[model.Run]](t, s.rota("runs", "later", "-o", "json")).Items[0]
	if !run.NotBefore.Time().Equal(at) {
		t.Errorf("the run starts at %s, want %s", run.NotBefore, at)
	}
	tab.WaitFor("run.time is the scheduled time of that day in Berlin", `document.querySelector('.facts time[datetime="2026-03-01T01:30:00Z"]')`)
}

func testBackfill(t *testing.T, s *site) {
	s.apply(fmt.Sprintf(`job "past" {
		schedule { cron = "0 3 * * *" }
		param "mode" { default = "quick" }
		task "main" {
			driver  = "shell"
			command = "echo mode $ROTA_PARAM_MODE; %s"
		}
	}`, gated(t.TempDir()+"/never")))
	tab := s.tab(t, "/ui/jobs/default/past/backfills")
	openAction(tab, "Backfill", "from", "2025-01-01T00:00", "to", "2025-01-04T00:00", "param mode", "full")
	tab.WaitText(".preview", "3 runs will be queued")
	setFields(tab, "parallel", "2")
	tab.WaitText(".preview .notice", "overlap")
	setFields(tab, "parallel", "", "to", "2025-01-05T00:00")
	tab.WaitText(".preview", "4 runs will be queued")
	keepPictures(tab, "backfill")
	s.await(`"items": \[\]`, "backfill", "past", "-o", "json")
	submit(tab)
	tab.WaitFor("one time has started, and three are queued", `[...document.querySelectorAll("tbody .badge")].map(e => e.dataset.state) == "started,queued,queued,queued"`)
	keepPictures(tab, "backfills")
	confirm(tab, "Cancel queued runs")
	tab.WaitFor("no time is queued", `!document.querySelector("[data-state=queued]")`)
	tab.Click("tbody a.mono")
	tab.WaitText(".lines", "mode full")
	confirm(tab, "Cancel run")
}

// testLedger follows one job through the ledger: it runs, skips times, is healed, and is deleted.
func testLedger(t *testing.T, s *site) {
	gate := t.TempDir() + "/gate"
	file := fmt.Sprintf("job \"busy\" {\nschedule { every = \"1s\" }\ntask \"main\" {\ndriver = \"shell\"\ncommand = %q\n}\n}", gated(gate))
	s.apply(file)
	tab := s.tab(t, "/ui/ledger?q=busy")
	tab.WaitText("tbody [data-state=running]", "running")
	tab.WaitText("tbody", "overlap")
	s.apply(strings.Replace(file, `every = "1s"`, `cron = "0 0 29 2 *"`, 1))
	writeFile(t, gate, nil)
	tab.WaitText("tbody [data-state=succeeded]", "succeeded")

	openAction(tab, "Make up times", "from", time.Now().UTC().Add(-time.Hour).Format("2006-01-02T15:04"), "reason", "blackout")
	tab.WaitText(".preview", "0 runs will be queued")
	expectRefusal(tab, "Nothing was queued")
	setFields(tab, "reason", "overlap")
	tab.WaitText(".preview", "busy: ")
	keepPictures(tab, "heal")
	submit(tab)
	tab.WaitText("tbody", "healed")

	tab.Click("tbody a.name")
	tab.WaitFor("the history runs from left to right", `(cells => cells.length > 1 && cells[0].dataset.state == "succeeded" &&
		cells.at(-1).ariaLabel > cells[0].ariaLabel)([...document.querySelectorAll(".outcomes .cell")])`)
	s.apply(`job "follower" {
		after = ["busy"]
		task "main" { command = "true" }
	}`)
	openAction(tab, "Delete")
	tab.WaitText("dialog .notice", "job follower: it runs after job busy")
	keepPictures(tab, "delete")
	submit(tab)
	s.rota("delete", "follower")
	tab.WaitText("main .notice", "This job has been deleted")
	keepPictures(tab, "deleted-job")
	tab.ClickText(".tabs a", "Ledger")
	tab.WaitText("tbody a.name", "deleted")
	keepPictures(tab, "deleted-ledger")
	s.show(tab, "/ui/runs?q=busy")
	tab.WaitText("tbody", "succeeded") // from the archive
	s.rota("erase", "--job", "busy", "--yes")
	s.show(tab, "/ui/runs?q=bus")
	tab.WaitText("main .notice", "may be missing: job busy no longer keeps them")
	tab.WaitText("main", "None of the stored records match")
}

const longTaskName = "reconcile-the-invoices-of-all-subsidiaries"

// widePipeline has twelve tasks. The task "shards" fails until the file fixed exists, and "hold" runs until gate exists.
func widePipeline(fixed, gate, last string) string {
	var file strings.Builder
	fmt.Fprintf(&file, "job \"wide\" {\ntask \"shards\" {\ndriver = \"shell\"\ncommand = \"test -e %s\"\nshards { names = [\"eu\", \"us\"] }\n}\n", fixed)
	fmt.Fprintf(&file, "task \"hold\" {\ndriver = \"shell\"\ncommand = %q\n}\n", gated(gate))
	fmt.Fprintf(&file, "task %q {\ndepends_on = [\"hold\", \"shards\"]\ncommand = %q\n}\n", longTaskName, last)
	for i := range 9 {
		fmt.Fprintf(&file, "task \"step%d\" { driver = \"noop\" }\n", i)
	}
	return file.String() + "}"
}

func testTaskRetries(t *testing.T, s *site) {
	fixed, gate := t.TempDir()+"/fixed", t.TempDir()+"/gate"
	s.apply(widePipeline(fixed, gate, "false"))
	run := s.start("wide")
	tab := s.tab(t, "/ui/runs/"+run)
	tab.WaitFor("both shards have failed", `document.querySelectorAll(".attempts [data-state=failed]").length == 2`)
	tab.WaitFor("the table shows all its rows", `(table => table.scrollHeight <= table.clientHeight)(document.querySelector(".attempts .table"))`)

	s.apply(widePipeline(fixed, gate, "true"))
	s.show(tab, "/ui/jobs/default/wide/graph")
	tab.WaitText(".vertex[data-state=running]", "hold")
	tab.WaitText(".card-head", "a run of version 1")
	tab.WaitFor("no name is cut", `[...document.querySelectorAll(".vertex strong")].every(e => e.scrollWidth <= e.clientWidth)`)
	keepPictures(tab, "older-graph")

	s.show(tab, "/ui/runs/"+run)
	writeFile(t, fixed, nil)
	openAction(tab, "Retry one task", "shards", "asia")
	expectRefusal(tab, "no shard named asia")
	setFields(tab, "shards", "us")
	keepPictures(tab, "retry-task")
	submit(tab)
	tab.WaitText(".attempts", "shards/us #2")
	confirm(tab, "Continue with the current version")
	s.await(`"version": 2`, "status", run, "-o", "json")
	writeFile(t, gate, nil)
	tab.WaitText(".heading .badge", "failed") // the shard eu has not been retried

	openAction(tab, "Retry", "from", "step3")
	tab.WaitFor("the plan repeats the task", `/Will run.*step3/.test(document.querySelector(".preview").textContent)`)
	keepPictures(tab, "retry")
	submit(tab)
	tab.WaitText(".heading .badge", "succeeded")
	tab.WaitText(".attempts", "step3 #2")
	keepPictures(tab, "many-tasks")
}
