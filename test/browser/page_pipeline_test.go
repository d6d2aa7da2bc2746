package browser

import (
	"fmt"
	"testing"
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
