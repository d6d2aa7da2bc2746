package browser

import (
	"fmt"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/transport/api"
)

const pipelineFile = `job "checks" {
	task "main" { command = "true" }
}
job "release" {
	timezone = "Asia/Tokyo"
	param "full" {
		type    = "bool"
		default = false
	}
	task "qa" {
		driver = "job"
		job    = "checks"
	}
	task "soak" {
		depends_on = ["qa"]
		when       = params.full
		command    = "true"
	}
	task "sign-off" {
		depends_on = ["qa"]
		driver     = "approval"
		message    = "Ship it?"
		timeout    = "1h"
	}
	task "deploy" {
		depends_on = ["sign-off"]
		command    = %q
	}
}`

// testPipeline approves a task, retries the run with a fixed job, and follows the links to the called run and back. It
// then rejects the task in a second run.
func testPipeline(t *testing.T, s *site) {
	s.await(`"format": (8|9|\d\d)`, "settings", "-o", "json")
	s.apply(fmt.Sprintf(pipelineFile, "false"))
	tab := s.tab(t, "/ui/runs/"+s.start("release")+"?view=graph")
	tab.WaitText(".wait", "Ship it?")
	tab.WaitText(`.vertex[title^="sign-off"]`, "waiting · approval")
	tab.WaitText(`.vertex[title^="soak"]`, "its condition is false")
	keepPicture(tab, "pipeline-graph")
	tab.ClickText("main button", "Attempts")
	keepPicture(tab, "pipeline-attempts")
	confirm(tab, "Approve")
	tab.WaitText(".heading .badge", "failed")

	s.apply(fmt.Sprintf(pipelineFile, "true"))
	tab.Reload()
	tab.ClickText("main button", "Retry with the current version")
	tab.WaitText("dialog .facts", "deploy")
	keepPicture(tab, "pipeline-retry")
	tab.Click("dialog button[type=submit]")
	tab.WaitText(".wait", "Ship it?") // the approval does not cover the changed task
	confirm(tab, "Approve")
	tab.WaitText(".heading .badge", "succeeded")

	tab.Click(".attempts a.mono")
	tab.WaitText(".facts", "Called by")
	tab.Click(".facts a.mono")
	tab.WaitText("main h1", "release")

	s.show(tab, "/ui/runs/"+s.start("release"))
	tab.WaitText(".wait", "Ship it?")
	keepPictures(tab, "pipeline-wait")
	confirm(tab, "Reject")
	tab.WaitText(".heading .badge", "failed")
	tab.WaitText("main summary", "rejected")
}

func testMarkDone(t *testing.T, s *site) {
	s.await(`"format": (9|\d\d)`, "settings", "-o", "json")
	s.apply(`job "schema" {
		task "migrate" { command = "false" }
		task "restart" {
			depends_on = ["migrate"]
			command    = "true"
		}
	}`)
	tab := s.tab(t, "/ui/runs/"+s.start("schema"))
	tab.WaitText(".heading .badge", "failed")
	openAction(tab, "Retry")
	tab.Click("dialog [value=restart]")
	tab.WaitText(".preview", "cannot be marked as done")
	tab.Click("dialog [value=restart]")
	tab.Click("dialog [value=migrate]")
	tab.WaitText(".preview .facts", "Marked as done")
	keepPictures(tab, "mark-done")
	submit(tab)
	tab.WaitText(".heading .badge", "succeeded")
	tab.WaitText("main .notice", "Marked as done by")
	tab.WaitText(".attempts", "Marked as done")
	keepPictures(tab, "marked")
}

const rolloutFile = `job "rollout" {
	task "hosts" {
		driver = "job"
		job    = "rollout-host"
		shards { items = ["web1", "web2"] }
	}
}
job "rollout-host" {
	overlap = "allow"
	task "upgrade" {
		command = "false"
		shards {
			count        = 3
			max_parallel = 1
			max_failures = 0
		}
	}
	task "start" {
		depends_on = ["upgrade"]
		command    = "true"
	}
}`

// testMarkUnstarted marks a call as done although steps of the called runs never ran.
func testMarkUnstarted(t *testing.T, s *site) {
	s.await(`"format": \d\d`, "settings", "-o", "json")
	s.apply(rolloutFile)
	tab := s.tab(t, "/ui/runs/"+s.start("rollout"))
	tab.WaitText(".heading .badge", "failed")
	openAction(tab, "Retry")
	tab.WaitText(".preview .facts", "Will run")
	tab.Click("dialog [value=hosts]")
	tab.WaitText(".preview .notice", "These steps never ran: start (web1), 2 shards of upgrade (web1)")
	keepPictures(tab, "unstarted-refused")
	tab.Click("dialog [name=unstarted]")
	tab.WaitText(".preview .facts", "Passed without running\nstart (web1), 2 shards of upgrade (web1)")
	keepPictures(tab, "unstarted")
	if faults := tab.Axe(); len(faults) > 0 {
		t.Errorf("violations of accessibility: %q", faults)
	}
	submit(tab)
	tab.WaitText(".heading .badge", "succeeded")
}

func testTaskSuccesses(t *testing.T, s *site) {
	s.await(`"format": \d\d`, "settings", "-o", "json")
	s.apply(`job "incremental" {
		task "orders" {
			command = "echo"
			args    = [run.task_last_success]
		}
		task "refunds" {
			depends_on = ["orders"]
			command    = "false"
			args       = [run.task_last_success]
		}
	}`)
	s.await(`State\s+failed`, "status", s.start("incremental"))
	tab := s.tab(t, "/ui/runs/"+s.start("incremental"))
	tab.WaitText(".facts .tag", "refunds: none yet")
	tab.WaitText(".facts .tag:has(time)", "orders: ")
	keepPictures(tab, "task-successes")
}

const controlsFile = `job "load" {
	overlap_by = ["mode"]
	param "mode" { default = "delta" }
	schedule {
		cron   = "0 3 * * SUN"
		params = { mode = "full" }
	}
	trigger "repeat" { delay = "10m" }
	constraint {
		attribute = "name"
		operator  = "!="
		value     = "other"
	}
	task "main" {
		command = "echo"
		args    = [params.mode == "full" ? "" : run.last_success]
	}
	task "hosts" {
		driver = "job"
		job    = "load-host"
		params = { step = "${params.mode}-${shard.item}" }
		shards {
			items        = ["a", "b", "c"]
			max_parallel = 1
			max_failures = 0
		}
	}
}
job "load-host" {
	param "step" { pattern = "[a-z-]+" }
	task "main" {
		driver  = "shell"
		command = "test $ROTA_PARAM_STEP != full-b"
	}
}
job "sweep" {
	trigger "repeat" { delay = "1m" }
	task "main" { driver = "noop" }
}`

// testRunControls checks that the pages show settings which the form cannot edit, and that the form keeps them.
func testRunControls(t *testing.T, s *site) {
	s.await(`"format": (9|\d\d)`, "settings", "-o", "json")
	s.apply(controlsFile)
	defer s.rota("pause", "load")
	defer s.rota("pause", "sweep")
	s.await("succeeded", "runs", "load")
	tab := s.tab(t, "/ui/jobs/default/load/schedule")
	for _, text := range []string{"(UTC) [mode=full]", "after each run", "Next repeat", "Overlap applies per", "Parameters", "hosts: 0"} {
		tab.WaitText("main", text)
	}
	keepPictures(tab, "controls")
	s.show(tab, "/ui/runs/"+strings.TrimSpace(s.rota("run", "load", "--param", "mode=full", "--quiet")))
	tab.WaitText(".facts", "run.last_success")
	tab.WaitText(".attempts", "not started: 1")
	tab.WaitFor("each started shard links to its own run", `new Set([...document.querySelectorAll(".attempts a.mono")].map(a => a.href)).size == 2`)
	keepPictures(tab, "halted")
	s.show(tab, "/ui/")
	tab.WaitText(".next", "after each run")
	s.show(tab, "/ui/edit?job=default/load")
	tab.WaitText(`[aria-label="Node rule 1"]`, "only be edited as HCL")
	tab.WaitText(`[aria-label="Parameter 1"]`, "only be renamed as HCL")
	tab.ClickText(".checks label", "Sat")
	tab.WaitText(".plan[aria-busy=false] .changes", "SAT")
	saveForm(tab)
	if diff := decoded[api.JobDiff](t, s.rota("diff", "load", "-o", "json")); len(diff.Changes) != 1 || !strings.HasSuffix(diff.Changes[0].Path, "cron") {
		t.Errorf("the form has changed %+v", diff.Changes)
	}
}
