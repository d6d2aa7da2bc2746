package browser

import (
	"fmt"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/test/cluster"
	"github.com/rota-scheduler/rota/transport/api"
)

// fillIn replaces the text of a field.
func fillIn(tab *Tab, selector, text string) {
	tab.t.Helper()
	tab.Click(selector)
	tab.Press("Ctrl+a")
	tab.Type(text)
}

// pickOption selects an option. Chromium's list of options is not part of the page, so it cannot be clicked.
func pickOption(tab *Tab, selector, value string) {
	tab.t.Helper()
	tab.Run(fmt.Sprintf(`{ const e = document.querySelector(%s); e.value = %s; e.dispatchEvent(new Event("change", {bubbles: true})); }`, quoted(selector), quoted(value)))
}

func saveForm(tab *Tab) {
	tab.t.Helper()
	tab.Click(".save[aria-disabled=false]")
	tab.WaitText(".toast", "Saved")
}

// TestForm uses a secured cluster, because its first user signs in.
func TestForm(t *testing.T) {
	t.Parallel()
	s := startSite(t, cluster.Options{Nodes: 1, KeyFile: cluster.NewKeyFile(t)})
	s.awaitSessions()
	s.base = strings.Replace(s.base, "http:", "https:", 1)
	s.browser.Allow(s.base)
	tab := s.browser.NewTab(t)
	tab.OpenDespiteWarning(s.base + "/ui/jobs")
	enterToken(tab, s.token("olga", "--role", "operator", "--namespace", "web", "--as", "nobody"))
	s.createByForm(tab)
	s.fixByForm(tab)
	s.editJobFromGit(tab)
	s.editJobWithVariables(tab)
	s.placeByForm(tab)
}

// awkward would end the string, the heredoc or the block if it were not escaped.
const awkward = "${run.id} %{ if } \"} <b>\\n"

func (s *site) createByForm(tab *Tab) {
	s.apply("namespace \"web\" {\n defaults { timezone = \"Europe/Berlin\" }\n}")
	tab.ClickText("a", "New job")
	tab.WaitText(".upcoming", "Europe/Berlin")
	fillIn(tab, "[name=name]", "report")
	fillIn(tab, "[name=description]", awkward)
	pickOption(tab, "[name=repeat]", "weekly")
	tab.ClickText(".checks label", "Fri")
	fillIn(tab, "[name=timezone]", "Asia/Shanghai")
	tab.WaitText(".upcoming", "Asia/Shanghai")
	tab.WaitText(".review pre", `"0 9 * * MON,TUE,WED,THU"`)
	fillIn(tab, "[name=command]", "echo '$"+awkward+"'\necho \"for ${ROTA_PARAM_WHO}\"")
	tab.ClickText("button", "Add an environment variable")
	fillIn(tab, "[name=env]", "TOKEN")
	tab.ClickText("label", "From a secret")
	tab.WaitText(".plan", "Correct the marked fields")
	fillIn(tab, "[name=env-value]", "api")
	tab.WaitText(".review pre", `TOKEN = secret("api")`)
	tab.ClickText(".row button", "Remove")
	tab.ClickText("button", "Add a task")
	fillIn(tab, `[aria-label="Task 2"] [name=task]`, "publish")
	fillIn(tab, `[aria-label="Task 2"] [name=command]`, "echo no luck; exit 7")
	fillIn(tab, `[aria-label="Task 1"] [name=task]`, "build")
	fillIn(tab, `[aria-label="Task 1"] [name=attempts]`, "3")
	tab.ClickText("button", "Add a parameter")
	fillIn(tab, "[name=param]", "who")
	fillIn(tab, "[name=default]", "张三")
	tab.ClickText("button", "Add a receiver")
	fillIn(tab, "dialog [name=name]", "ops")
	fillIn(tab, "dialog [name=url]", "http://127.0.0.1:1/hook")
	tab.Press("Enter")
	tab.ClickText(".checks label", "A run succeeds")

	// A problem is shown next to its fields.
	fillIn(tab, "[name=timezone]", "Mars/Olympus")
	tab.WaitText(`[aria-label="Schedule 1"] .notice`, "Mars/Olympus")
	fillIn(tab, "[name=timezone]", "UTC")
	tab.Reload()
	tab.WaitText(".plan[aria-busy=false]", "report")
	keepPicture(tab, "form-filled")
	pickOption(tab, "[name=repeat]", "interval")
	pickOption(tab, "[name=every-unit]", "1")
	fillIn(tab, "[name=every]", "2")
	tab.WaitText(".review pre", `"2s"`)
	saveForm(tab)
	spec := decoded[api.Job](s.t, s.rota("job", "web/report", "-o", "json")).Spec
	if got := fmt.Sprint(spec.Description, spec.Tasks[0].Retry.Attempts, spec.Tasks[1].DependsOn, spec.Receivers); got != awkward+"3 [build] [{ops [success] [] 0}]" {
		s.t.Errorf("the form has saved %s", got)
	}
}

func (s *site) fixByForm(tab *Tab) {
	tab.WaitFor("a scheduled run has failed", `document.querySelector("main [data-state=failed]")`)
	confirm(tab, "Pause")
	failed := decoded[api.List[api.Run]](s.t, s.rota("runs", "web/report", "--state", "failed", "-o", "json")).Items[0].ID
	if output := s.rota("logs", failed, "build"); !strings.Contains(output, "${run.id} %{ if } \"} <b>") || !strings.Contains(output, "for 张三") {
		s.t.Errorf("the script has printed %q", output)
	}
	s.show(tab, "/ui/runs/"+failed)
	tab.WaitText(".lines", "no luck")
	tab.ClickText("main a", "report")
	tab.ClickText("a", "Edit")
	tab.WaitText(".plan[aria-busy=false]", "Nothing would change")
	fillIn(tab, `[aria-label="Task 2"] [name=command]`, "echo published")
	tab.WaitText(".plan[aria-busy=false] .changes", "echo published")
	saveForm(tab)
	confirm(tab, "Resume")
	s.await("succeeded", "runs", "web/report")
	confirm(tab, "Pause")
	s.show(tab, "/ui/runs/"+failed)
	openAction(tab, "Retry with the current version")
	answer(tab, "keep", "Will run") // the job has run since
	submit(tab)
	tab.WaitText(".heading .badge", "succeeded")
}

const fromGit = `job "nightly" {
  namespace = "web"
  priority  = %d
  task "main" {
    driver  = "shell"
    user    = "nobody"
    command = "echo ${upper(run.id)}"
    cpu     = 2
  }
  notify "webhook" {
    on     = ["failure"]
    url    = "http://127.0.0.1:1/"
    secret = "hunter2"
  }
}`

// editJobFromGit also checks that the form keeps the attributes and secrets that it does not show.
func (s *site) editJobFromGit(tab *Tab) {
	s.rota("apply", "--commit", "0123abc", s.file(fmt.Sprintf(fromGit, 10)))
	s.show(tab, "/ui/edit?job=web/nightly")
	tab.WaitText(".notice.warn", "commit 0123abc")
	fillIn(tab, "[name=description]", "lost")
	tab.WaitText(".plan[aria-busy=false] .changes", "lost")
	s.rota("apply", s.file(fmt.Sprintf(fromGit, 20)))
	tab.WaitText(".plan .notice", "A newer version was saved")
	tab.WaitFor("Save is off", `document.querySelector(".save").ariaDisabled == "true"`)
	keepPicture(tab, "form-conflict")
	tab.ClickText("button", "Discard changes")
	tab.WaitText(".review pre", "= 20")
	fillIn(tab, "[name=description]", "edited")
	tab.WaitText(".plan[aria-busy=false] .changes", "edited")
	saveForm(tab)
	if diff := decoded[api.JobDiff](s.t, s.rota("diff", "web/nightly", "-o", "json")); len(diff.Changes) != 1 || diff.Changes[0].Path != "description" {
		s.t.Errorf("the form has changed %+v", diff.Changes)
	}
	s.show(tab, "/ui/edit")
	fillIn(tab, "[name=name]", "nightly")
	fillIn(tab, "[name=command]", "true")
	tab.WaitText(".plan", "already in use")
}

func (s *site) editJobWithVariables(tab *Tab) {
	s.rota("apply", "--namespace", "web", "--var", "word=hello", s.file(`variable "word" {}
		job "greet" {
			task "main" {
				command = "/bin/echo"
				args    = [var.word]
				user    = "nobody"
			}
		}`))
	s.show(tab, "/ui/edit?job=web/greet&view=hcl")
	tab.WaitText(".cm-content", `["hello"]`)
	tab.WaitText(".plan[aria-busy=false]", "Nothing would change")
}

func (s *site) placeByForm(tab *Tab) {
	s.show(tab, "/ui/edit?job=web/greet")
	for range 3 {
		tab.ClickText("button", "Add a node rule")
	}
	tab.WaitText(".plan", "Correct the marked fields")
	tab.WaitFor("a node is suggested", `document.querySelector("[name=node-values]").list.options.length == 1`)
	fillIn(tab, `[aria-label="Node rule 2"] [name=node-values]`, "db1, db2")
	pickOption(tab, `[aria-label="Node rule 3"] [name=node-attribute]`, "label.")
	fillIn(tab, "[name=node-label]", "disk")
	fillIn(tab, `[aria-label="Node rule 3"] [name=node-values]`, "ssd")
	tab.Click(`[aria-label="Remove Node rule 1"]`)
	tab.WaitFor("the rules have moved up", `document.querySelector("[name=node-values]").value == "db1, db2"`)
	tab.ClickText("button", "Add a task")
	pickOption(tab, `[aria-label="Task 2"] [name=driver]`, "http")
	fillIn(tab, "[name=url]", "http://127.0.0.1:1/")
	fillIn(tab, "[name=expected-body]", "(")
	tab.WaitText(`[aria-label="Task 2"] .notice`, "RE2")
	fillIn(tab, "[name=expected-body]", awkward)
	tab.ClickText("label", "Share a workspace")
	tab.WaitText(".plan[aria-busy=false] .changes", "workspace")
	keepPictures(tab, "form-nodes")
	saveForm(tab)
	spec := decoded[api.Job](s.t, s.rota("job", "web/greet", "-o", "json")).Spec
	got := fmt.Sprint(&spec.Constraints[0], &spec.Constraints[1], spec.Workspace)
	if got != "name in db1, db2 label.disk = ssd true" || spec.Tasks[1].HTTP.ExpectedBody != awkward {
		s.t.Errorf("the form has saved %s and %+v", got, spec.Tasks[1].HTTP)
	}
}
