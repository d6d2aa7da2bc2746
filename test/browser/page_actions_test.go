package browser

import (
	"encoding/csv"
	"fmt"
	"net/http"
	"net/url"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/test/cluster"
	"github.com/rota-scheduler/rota/transport/api"
)

// confirm presses a button, and the same in its dialog.
func confirm(tab *Tab, button string) {
	tab.ClickText("main button:not([aria-disabled=true])", button) // buttons are off while the node does not respond
	tab.Click("dialog button[type=submit]:not([aria-disabled=true])")
	tab.WaitText(".toast", button+": done")
}

// TestActions makes each change that the page offers, and asks the commands whether it was made.
//
//rota:suite long
func TestActions(t *testing.T) {
	s := startSite(t, cluster.Options{})
	for name, test := range map[string]func(*testing.T, *site){
		"stuck": testStuck, "retry": testRetry, "bulk": testBulk, "pause": testTimedPause, "drain": testDrain, "rollback": testRollback, "apply": testApply, "text": testTextStaysText,
		"last words": testLastWords, "slow": testSlow, "moving in": testMovingIn, "pipeline": testPipeline, "mark done": testMarkDone, "run controls": testRunControls,
		"run options": testRunOptions, "backfill": testBackfill, "ledger": testLedger, "task retries": testTaskRetries, "open cluster": testOpenCluster,
		"mark unstarted": testMarkUnstarted, "task successes": testTaskSuccesses,
		"cancelled retry": testCancelledRetry, "make up": testMakeUp, "idle and side": testIdleAndSideRuns, "follower": testFollower,
	} {
		t.Run(name, func(t *testing.T) {
			own := *s
			own.t = t
			test(t, &own)
		})
	}
}

func testRetry(t *testing.T, s *site) {
	cure := t.TempDir() + "/cured"
	s.apply(fmt.Sprintf(`job "flaky" {
		param "who" { required = true }
		task "main" {
			driver  = "shell"
			command = "test -e %[1]s && exit; touch %[1]s; echo no luck for $ROTA_PARAM_WHO; exit 7"
		}
	}`, cure))
	tab := s.tab(t, "/ui/jobs/default/flaky")
	tab.Press("r")
	tab.Click(`dialog input`)
	tab.Type("张三")
	tab.Press("Enter")
	tab.WaitText(".lines", "no luck for 张三")

	// From the overview the output is one click away.
	tab.ClickText("nav a", "Overview")
	tab.WaitText(".case", "exit code 7")
	tab.ClickText(".case button", "Last lines")
	tab.WaitText(".last-lines", "no luck for 张三")
	tab.ClickText(".case button", "Silence")
	tab.Click(`dialog input[name=reason]`)
	tab.Type("<b>known</b>")
	tab.Press("Enter")
	s.await("<b>known</b>", "silence", "list")
	tab.ClickText("button", "Show 1 silenced")
	tab.WaitText(".attention", "Hide silenced")
	tab.WaitText(".case", "<b>known</b>")
	confirm(tab, "Expire silence")
	s.await("ended", "silence", "list", "--ended")
	tab.ClickText(".case a", "Log")
	tab.WaitText(".lines", "no luck for 张三")
	confirm(tab, "Retry")
	tab.WaitText(".heading .badge", "succeeded")
	s.await("succeeded", "runs", "flaky")
}

// testMovingIn imports a crontab, applies it in shadow mode, and releases its job.
func testMovingIn(t *testing.T, s *site) {
	tab := s.tab(t, "/ui/apply")
	tab.ClickText("button", "Import")
	tab.Click("dialog textarea")
	tab.Type("0 3 * * * /opt/moved\n<b>no line</b>\n")
	tab.Click("dialog [name=user]")
	tab.Type("root")
	tab.Click("dialog button[type=submit]")
	tab.WaitText(".cm-content", "/opt/moved")
	tab.WaitText(".notes", "crontab:2")
	tab.ClickText("label", "Shadow mode")
	tab.WaitText(".plan[aria-busy=false] [data-state=shadow]", "shadow")
	tab.Click(".save")
	tab.Click(".saved a")
	tab.WaitText(".heading .badge", "shadow")
	s.await("moved", "jobs", "--state", "shadow")
	confirm(tab, "Release")
	tab.WaitText(".heading .badge", "active")
	s.await("moved", "jobs", "--state", "active")
}

// testLastWords: what a task writes to one stream is not lost while the other is read from its start.
func testLastWords(t *testing.T, s *site) {
	end := t.TempDir() + "/end"
	s.apply(fmt.Sprintf(`job "talks" {
		task "main" {
			driver  = "shell"
			command = "seq -f '%%099.0f' 3000; for i in $(seq 600); do test -e %s && break; sleep 0.1; done; echo last words >&2; exit 1"
		}
	}`, end))
	tab := s.tab(t, "/ui/runs/"+s.start("talks"))
	tab.WaitText(".lines", "003000")
	tab.ClickText(".log button", "Start")
	tab.WaitFor("it shows the first line", `document.querySelector(".lines bdi").textContent == 1`)
	if err := os.WriteFile(end, nil, 0o600); err != nil {
		t.Fatal(err)
	}
	tab.WaitText(".heading .badge", "failed")
	tab.WaitFor("scrolling reaches the error", `(log => (log.scrollBy(0, 1e6), log.textContent.includes("last words")))(document.querySelector(".lines"))`)
}

// testSlow: a run that took too long is not said to have started late.
func testSlow(t *testing.T, s *site) {
	s.apply(`job "slow" {
		expected_duration = "1s"
		task "main" {
			command = "/bin/sleep"
			args    = ["1.5"]
		}
	}`)
	run := s.start("slow")
	s.awaitRun(run, model.RunSucceeded)
	if said := s.tab(t, "/ui/runs/"+run).Text(".notice summary"); !strings.HasPrefix(said, "its expected_duration is 1s") {
		t.Errorf("the page says %q", said)
	}
}

// testStuck: a run that cannot start shows everywhere, however long ago it was due.
func testStuck(t *testing.T, s *site) {
	s.apply(`job "stuck" {
		constraint {
			attribute = "label.gpu"
			value     = "yes"
		}
		task "main" { command = "/bin/true" }
	}`)
	run := s.start("stuck")
	tab := s.tab(t, "/ui/")
	tab.WaitText(".work tbody", "has the label gpu=")
	s.await("stuck", "jobs", "--state", "late")
	s.show(tab, "/ui/jobs?q=stuck")
	tab.WaitText("tbody .badge", "waiting")
	s.show(tab, "/ui/timeline?q=stuck&table=1&from=-1s&to=10s")
	tab.WaitText(".board tbody", "pending")
	s.rota("cancel", run)
}

func testBulk(t *testing.T, s *site) {
	var file strings.Builder
	for i := range 5 {
		fmt.Fprintf(&file, "job \"bulk%d\" {\noverlap = \"forbid\"\ntask \"main\" {\ncommand = \"/bin/sleep\"\nargs = [\"600\"]\n}\n}\n", i)
	}
	s.apply(file.String())
	s.start("bulk0")
	tab := s.tab(t, "/ui/jobs?q=bulk")

	// One of five is refused. The dialog names it, and the others are started once.
	tab.Click("th.select input")
	tab.ClickText("main button", "Run now")
	tab.Click("dialog button[type=submit]")
	tab.WaitText("dialog .notice", "bulk0: ")
	tab.WaitText("dialog .target-count", "Done for 4 of 5")
	tab.Press("Escape")
	tab.WaitFor("a second press cannot start them again", `!document.querySelector(":checked[type=checkbox]")`)
	tab.Click("th.select input")
	confirm(tab, "Pause")
	s.await(`(?s)(bulk\d.*){5}`, "jobs", "--state", "paused")
	tab.WaitFor("all are shown paused", `document.querySelectorAll("tbody [data-state=paused]").length == 5`)
	tab.Click("th.select input")
	confirm(tab, "Resume")
	s.await(`(?s)(bulk\d.*){5}`, "jobs", "--state", "active")

	// Selecting all before a new filter has loaded takes the rows of that filter.
	tab.Run(fill("[name=q]", "bulk3") + `; queueMicrotask(() => document.querySelector("th.select input").click())`)
	tab.WaitFor("only the remaining row is selected", `document.querySelectorAll("tbody tr").length == 1 && document.querySelector(".heading").textContent.includes("1 selected")`)

	s.show(tab, "/ui/runs?q=bulk")
	tab.WaitFor("five run", `document.querySelectorAll("tbody tr").length == 5 && document.querySelectorAll("tbody [data-state=running]").length == 5`)
	tab.Click("th.select input")
	confirm(tab, "Cancel run")
	s.await(`(?s)(bulk\d.*){5}`, "runs", "--state", "cancelled")
}

func testTimedPause(t *testing.T, s *site) {
	const reason = "<b>database</b> upgrade"
	s.apply("job \"timed\" {\ntask \"main\" {\ncommand = \"/bin/true\"\n}\n}\n")
	tab := s.tab(t, "/ui/jobs?q=timed")
	tab.Click("th.select input")
	tab.ClickText("main button:not([aria-disabled=true])", "Pause")
	tab.WaitText("dialog", "Reason")
	tab.Run(fill("dialog [name=for]", "2h"))
	tab.Run(fill("dialog [name=reason]", reason))
	keepPicture(tab, "pause-dialog")
	tab.Click("dialog button[type=submit]:not([aria-disabled=true])")
	tab.WaitText("tbody", reason)
	keepPicture(tab, "pause-list")
	s.await(`paused since .* until .* by .*: `+reason, "jobs")
	s.await(`(?s)Reason for the pause: `+reason+`.*resumed automatically`, "why", "timed")
	s.show(tab, "/ui/jobs?q=timed&state=paused")
	tab.WaitText("thead", "Paused until")
	tab.WaitText("tbody", reason)
	keepPictures(tab, "pause-columns")
	tab.ClickText("tbody a", "timed")
	tab.WaitText("main dl", reason)
	keepPicture(tab, "pause-job")
	s.await(`Paused timed`, "pause", "timed", "--for", "1s")
	s.await(`State +active`, "job", "timed")
}

func testDrain(t *testing.T, s *site) {
	tab := s.tab(t, "/ui/nodes")
	tab.Click("th.select input")
	tab.ClickText("main button", "Drain")
	tab.WaitText("dialog .notice", "No node would be left")
	tab.Press("Escape")
	tab.ClickText("tbody a", "n2")
	tab.ClickText("main button", "Drain")
	tab.Click("dialog input")
	tab.Type("soon")
	tab.Press("Enter")
	tab.WaitText("dialog .notice", "soon")
	tab.Press("Ctrl+a")
	tab.Type("45m")
	tab.Press("Enter")
	tab.WaitText(".heading .badge", "draining")
	for _, n := range decoded[api.List[api.Node]](t, s.rota("nodes", "-o", "json")).Items {
		if deadline := time.Duration(n.EvictAt - n.StatusSetAt); (n.Name == "n2") != (deadline == 45*time.Minute) {
			t.Errorf("%s has the deadline %s", n.Name, deadline)
		}
	}
	confirm(tab, "Return to service")
	s.await(`n2\s+ready`, "nodes")
	tab.ClickText("nav a", "Events")
	tab.WaitText("tbody", "draining")
	tab.ClickText("nav a", "Audit")
	tab.WaitText("tbody", "drained")
}

const nightly = `job "%s" {
  schedule {
    cron     = "30 %d * * *"
    timezone = "Europe/Berlin"
  }
  task "main" { command = "/bin/true" }
}
`

func testRollback(t *testing.T, s *site) {
	s.apply(fmt.Sprintf(nightly, "back", 2))
	tab := s.tab(t, "/ui/jobs/default/back/versions")
	s.apply(fmt.Sprintf(nightly, "back", 5))
	tab.WaitText(".diff .removed", `"30 2 * * *"`)
	tab.WaitText(".diff .added", `"30 5 * * *"`)
	confirm(tab, "Roll back to version 1")
	tab.WaitText("tbody", "rollback to version 1")
	s.await(`"30 2 \* \* \*"`, "history", "back", "3")

	s.rota("delete", "back")
	tab.WaitText(".heading .badge", "deleted")
	confirm(tab, "Roll back to version 3")
	tab.WaitText(".heading .badge", "active")
}

func testApply(t *testing.T, s *site) {
	s.apply(fmt.Sprintf(nightly, "edited", 2))
	tab := s.tab(t, "/ui/jobs/default/edited")
	tab.ClickText("a", "Edit")
	tab.ClickText("a", "Edit as HCL")
	tab.WaitText(".workbench .plan", "Nothing would change")
	write := func(text string) {
		tab.Click(".cm-content")
		tab.Press("Ctrl+a")
		tab.Type(text)
	}

	// The editor follows the job until something is typed, and then reports a later version. No key is lost.
	tab.Back()
	s.apply(fmt.Sprintf(nightly, "edited", 3))
	tab.ClickText("a", "Edit as HCL")
	tab.WaitText(".cm-content", "30 3")
	write("#")
	tab.Press(strings.Split("abcdefghijklmnopqrstuvwxyz", "")...)
	tab.WaitText(".cm-content", "#abcdefghijklmnopqrstuvwxyz")
	s.apply(fmt.Sprintf(nightly, "edited", 4))
	tab.ClickText("button", reapply)
	tab.WaitText(".plan", "Your changes could not be applied")
	tab.WaitText(".cm-content", "#abcdefghijklmnopqrstuvwxyz")
	tab.ClickText("button", "Discard changes")
	tab.WaitText(".cm-content", "30 4")

	// The column counts characters as people see them, where the editor counts halves of them.
	wrong := `job "edited" {` + "\n" + `  task "main" { /* 👨‍👩‍👧 */ comand = "x" }` + "\n}\n"
	write(wrong)
	tab.WaitText(".plan", "comand")
	place := tab.Text(".plan[aria-busy=false] .place")
	if r := s.CLI(s.node, "validate", s.file(wrong)); !strings.HasPrefix(place, "edited.hcl:2:") || !strings.Contains(r.Stderr, strings.TrimPrefix(place, "edited")) {
		t.Errorf("the page has the error at %s, rota validate says %s", place, r.Stderr)
	}
	tab.WaitText(".cm-lintRange-error", "comand")
	tab.WaitFor("Save is off", `document.querySelector(".save").ariaDisabled == "true"`)

	// A range that a float cannot hold goes through the page unharmed.
	changed := strings.Replace(fmt.Sprintf(nightly, "edited", 5), `{ command = "/bin/true" }`,
		"{\ncommand = \"/bin/true\"\nshards {\ncount = 2\nrange = [0, 9007199254740993]\n}\n}", 1)
	write(changed)
	tab.WaitText(".plan .changes", "30 5")
	tab.Reload()
	tab.WaitText(".plan .changes", "30 5")
	plan := decoded[api.Plan](t, s.CLI(s.node, "plan", s.file(changed), "-o", "json").Stdout).Jobs[0]
	var want []string
	for _, change := range plan.Changes {
		want = append(want, change.Path)
	}
	keepPictures(tab, "plan")
	for _, at := range append([]time.Time{plan.TimeChange.OldNext.Time(), plan.TimeChange.NewNext.Time()}, plan.Next...) {
		want = append(want, at.UTC().Format(time.RFC3339))
	}
	if got := Eval[[]string](tab, `[...document.querySelectorAll(".plan :is(.changes code, time)")].map(e => e.dateTime ?? e.textContent)`); len(plan.Next) != 5 || !slices.Equal(got, want) {
		t.Errorf("the page plans %q, rota plan %q", got, want)
	}
	if versions := decoded[api.List[api.JobVersion]](t, s.rota("history", "edited", "-o", "json")).Items; len(versions) != 3 {
		t.Errorf("%d versions before Save", len(versions))
	}
	tab.Click(".save")
	tab.WaitText(".toast", "Saved")
	if r := s.CLI(s.node, "plan", s.file(changed)); r.Code != 0 {
		t.Errorf("after Save the file still differs: %s", r.Stdout)
	}
	s.show(tab, "/ui/apply")
	write(changed)
	tab.WaitText(".plan[aria-busy=false]", "Nothing would change")
	tab.Click(".workbench input:not([type=file])")
	tab.Type("elsewhere")
	tab.WaitText(".plan .planned", "create")
	testFailedSave(tab)
}

// testFailedSave: the failure shows although the text has changed since Save was pressed.
func testFailedSave(tab *Tab) {
	const canSave = `document.querySelector(".save").ariaDisabled == "false"`
	tab.WaitFor("Save is on", canSave)
	tab.Run(`const real = fetch;
		window.fetch = (path, init) => init?.method != "PUT" ? real(path, init) : new Promise(answer => {
			window.refuse = () => answer(new Response(JSON.stringify({error: {message: "no room"}}), {status: 507}));
		}); 0`)
	tab.Click(".save")
	tab.Click(".cm-content")
	tab.Type(" ")
	tab.WaitFor("the new text is planned, and Save waits for its answer", `document.querySelector(".plan[aria-busy=false]") && !(`+canSave+`)`)
	tab.Run(`refuse()`)
	tab.WaitText(".plan .notice", "no room")
	tab.WaitFor("Save is on again", canSave)
}

// markup would run, or at least make an element, wherever it were taken for HTML. Names of jobs cannot hold it.
const markup = `=<script>alert(1)</script><img id=planted src=x onerror=alert(1)>`

func testTextStaysText(t *testing.T, s *site) {
	file := func(description string) string {
		return fmt.Sprintf(`job "markup" {
			description = %[2]q
			labels      = { note = %[1]q }
			schedule { every = "1s" }
			param "p" {
				default     = %[1]q
				description = %[1]q
			}
			task "prints" {
				driver  = "shell"
				command = "echo \"$ROTA_PARAM_P\"; printf '\\033[31m%%s\\033]8;;javascript:alert(1)\\033\\\\link\\n' \"$ROTA_PARAM_P\""
			}
			task "fails" {
				depends_on = ["prints"]
				command    = literal(%[1]q)
			}
		}`, markup, description)
	}
	s.apply(file("plain"))
	s.await("failed", "fires", "markup")
	s.apply(strings.Replace(file(markup), "schedule {", "# schedule {", 1))
	run := decoded[api.List[model.Run]](t, s.rota("runs", "markup", "--failed", "-o", "json")).Items[0].ID
	s.rota("pause", "markup")
	req, _ := http.NewRequestWithContext(t.Context(), http.MethodPost, s.base+"/v1/jobs/markup/resume", nil)
	req.Header.Set(api.HeaderUser, url.PathEscape(markup[:26]))
	answer, err := http.DefaultClient.Do(req)
	if err != nil {
		t.Fatal(err)
	}
	answer.Body.Close()

	tab := s.browser.NewTab(t)
	tab.SetViewport(1920, 1080, false)
	for _, path := range []string{
		"/", "/jobs?q=markup", "/jobs?job=" + url.QueryEscape(markup), "/jobs/default/markup/history", "/jobs/default/markup/versions", "/runs?q=markup", "/runs/" + run + "?task=prints",
		"/ledger?q=markup", "/timeline?group=label:note", "/audit", "/nodes/" + url.PathEscape(markup), "/edit?job=markup&view=hcl", "/edit?job=markup", "/tables",
	} {
		tab.Open(s.base + "/ui" + path)
		if strings.HasSuffix(path, "view=hcl") { // selectors do not reach into the editor's shadow root
			tab.WaitFor("the editor shows the text", editorRoot+" && "+editorText+`.includes("<script>alert(1)</script>")`)
		} else {
			tab.WaitText("main :is(td, p, div, a)", "<script>alert(1)</script>")
		}
		if strings.HasPrefix(path, "/runs/") {
			tab.WaitText(".lines [data-colour=red]", markup)
		}
		if Eval[bool](tab, `!!document.querySelector("#planted, body script, a[href^=javascript]")`) {
			t.Errorf("%s has made an element of a user's text", path)
		}
	}

	s.await(`"items": \[\]`, "runs", "markup", "--state", "running", "-o", "json")
	s.show(tab, "/ui/ledger?q=markup&outcome=failed")
	tab.ClickText("button", "CSV")
	_, content := tab.WaitDownload()
	rows, err := csv.NewReader(strings.NewReader(strings.TrimPrefix(string(content), "\ufeff"))).ReadAll()
	if err != nil || len(rows) < 2 || !strings.Contains(string(content), run) || !strings.Contains(rows[1][len(rows[1])-1], markup) {
		t.Errorf("the CSV file: %v: %s", err, content)
	}
}
