package browser

import (
	"fmt"
	"os"
	"regexp"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

func testCancelledRetry(t *testing.T, s *site) {
	dir := t.TempDir()
	s.apply(fmt.Sprintf(`job "given-up" {
		task "main" {
			driver  = "shell"
			command = "if mkdir %s/once; then exit 1; fi; %s"
		}
	}`, dir, gated(dir+"/gate")))
	run := s.start("given-up")
	s.awaitRun(run, model.RunFailed)
	s.rota("retry", run)
	s.rota("cancel", run)
	s.awaitRun(run, model.RunCancelled)

	tab := s.tab(t, "/ui/failures?q=given-up")
	tab.WaitText(".failure", "its retry was cancelled")
	tab.WaitText(".failure tbody", "failing")
	keepPictures(tab, "cancelled-retry")
	tab.ClickText(".heading a", "1 failed run")
	tab.WaitText("tbody", "cancelled")
	tab.Back()
	writeFile(t, dir+"/gate", nil)
	confirm(tab, "Retry")
	s.awaitRun(run, model.RunSucceeded)
	tab.WaitText("main", "No run has failed")
}

// testMakeUp makes up a skipped time. That fails, is resumed and fails again, and then needs a decision.
func testMakeUp(t *testing.T, s *site) {
	dir := t.TempDir()
	job := func(schedule, charge, send string) string {
		return fmt.Sprintf(`job "owed" {
			schedule { %s }
			task "charge" {
				driver  = "shell"
				command = "echo %s >> %s/charged"
			}
			task "send" {
				depends_on = ["charge"]
				command    = %q
			}
		}`, schedule, charge, dir, send)
	}
	const never = `cron = "0 0 29 2 *"`
	s.apply(job(never, "a", "false"))
	s.rota("pause", "owed")
	s.apply(job(`every = "1s"`, "a", "false"))
	s.await(`paused`, "fires", "owed")
	s.apply(job(never, "a", "false"))
	s.rota("resume", "owed")
	fires := decoded[api.List[model.Fire]](t, s.rota("fires", "owed", "--reason", "paused", "-o", "json")).Items
	at := fires[len(fires)-1].ScheduledAt
	period := fmt.Sprintf("q=owed&from=%s&to=%s", at.Seconds(), at.Add(model.Duration(1e9)).Seconds())
	tab := s.tab(t, "/ui/ledger?"+period)
	makeUp := func(preview string) {
		t.Helper()
		tab.Click("tbody input[type=checkbox]")
		tab.WaitText("main", "1 selected")
		openAction(tab, "Make up times")
		tab.WaitText(".preview", preview)
	}
	makeUp("1 run will be queued")
	submit(tab)
	tab.WaitText("tbody", "heal failed")
	keepPictures(tab, "make-up-failed")

	makeUp("Its run is resumed")
	submit(tab)
	s.await(`"retries": 1`, "runs", "owed", "--state", "failed", "-o", "json")
	tab.WaitText("tbody", "heal failed")

	s.apply(job(never, "b", "true"))
	makeUp("needs your decision for 1 time")
	keepPictures(tab, "undecided")
	tab.Press("Escape")
	for _, language := range [][3]string{{"zh", "补跑", "任务 charge 在成功之后已被修改"}, {"en", "Make up times", "task charge has changed"}} {
		tab.Click("header button[value=" + language[0] + "]")
		openAction(tab, language[1])
		tab.WaitText(".preview", language[2])
		tab.Press("Escape")
	}
	openAction(tab, "Make up times")
	expectRefusal(tab, "Choose an answer")
	answer(tab, "again", "It gets a new run")
	submit(tab)
	tab.WaitText("tbody", "healed")
	if charged, err := os.ReadFile(dir + "/charged"); string(charged) != "a\nb\n" {
		t.Errorf("charged %q, want once before and once after the decision: %v", charged, err)
	}

	tab.ClickText("button", "CSV")
	if _, content := tab.WaitDownload(); !regexp.MustCompile(`,skipped,paused,.*,1,\w{26},succeeded,,`).Match(content) {
		t.Errorf("the CSV file does not show the make-up: %s", content)
	}
	s.show(tab, "/ui/jobs/default/owed")
	tab.Text(".outcomes [data-state=healed]")
	s.show(tab, "/ui/timeline?table=1&"+period)
	tab.WaitText("tbody", "healed")
}

func testIdleAndSideRuns(t *testing.T, s *site) {
	s.apply(`job "optional" {
		schedule { cron = "0 0 29 2 *" }
		param "mode" { default = "off" }
		task "main" {
			when    = params.mode == "on"
			command = "true"
		}
	}`)
	s.awaitRun(s.start("optional"), model.OutcomeSkipped)
	tab := s.tab(t, "/ui/jobs?q=optional")
	tab.Text(".strip [data-state=skipped]")
	s.show(tab, "/ui/jobs/default/optional")
	tab.Text(".outcomes [data-state=skipped_as_planned]")
	openAction(tab, "Run now", "param mode", "on")
	submit(tab)
	tab.WaitText("main .notice", "This is a side run")
	s.show(tab, "/ui/runs?q=optional")
	tab.WaitText("tbody", "side run")
	tab.WaitText("tbody", "skipped")
	keepPictures(tab, "idle-and-side")
}

func testFollower(t *testing.T, s *site) {
	s.apply(`job "lead" {
		task "main" { command = "true" }
		notify "job" {
			on     = ["success"]
			job    = "told"
			params = { file = "x" }
		}
	}
	job "told" {
		param "file" { default = "" }
		task "main" { command = "false" }
	}
	job "trail" {
		after = ["lead"]
		task "main" { command = "false" }
	}`)
	s.start("lead")
	for job, preview := range map[string]string{"told": "which keeps its params", "trail": "It gets a new run"} {
		tab := s.tab(t, "/ui/ledger?q="+job)
		tab.WaitText("tbody", "failed")
		tab.Click("tbody a[href*=open]")
		tab.WaitText("dialog .facts", "Upstream run")
		tab.ClickText("dialog button", "Make up times")
		if awaitPreview(tab, preview); job == "told" {
			answer(tab, "retry", "This run is retried")
			tab.Click("dialog button[type=submit]")
			s.await(`"retries": 1`, "runs", job, "-o", "json")
		}
	}
	if account := s.rota("account", "trail", "-o", "json"); !regexp.MustCompile(`"due": 1`).MatchString(account) || regexp.MustCompile(`other_runs`).MatchString(account) {
		t.Errorf("the follower's run is not counted once: %s", account)
	}

	tab := s.tab(t, "/ui/edit?job=default/trail")
	tab.WaitFor("the zone is inherited", `document.querySelector("[name=job-timezone]")?.placeholder.startsWith("Inherited")`)
	tab.ClickText("button", "Add a schedule")
	tab.WaitText("main", "Choose which successes")
	keepPictures(tab, "follower-form")
	tab.Run(fill("[name=after_when]", "any"))
	tab.ClickText("button:not([aria-disabled=true])", "Save")
	s.await(`"after_when": "any"`, "job", "trail", "-o", "json")
}
