package browser

import (
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/test/cluster"
	"github.com/rota-scheduler/rota/transport/api"
)

//rota:suite long
func TestReferencesInTheForm(t *testing.T) {
	t.Parallel()
	s := startSite(t, cluster.Options{Nodes: 1})
	s.await(`"format": (8|9|\d\d)`, "settings", "-o", "json")
	tab := s.tab(t, "/ui/edit")
	s.typeReferences(tab)
	s.keepTextsInTheForm(tab)
}

func (s *site) typeReferences(tab *Tab) {
	fillIn(tab, "[name=name]", "report")
	tab.ClickText("button", "Add a parameter")
	fillIn(tab, "[name=param]", "day")
	fillIn(tab, "[name=default]", "monday")
	fillIn(tab, "[name=command]", `x=shell; echo ${x} '$${params.day}' ${run.job}`)
	tab.ClickText("button", "Add a task")
	pickOption(tab, `[aria-label="Task 2"] [name=driver]`, "exec")
	fillIn(tab, `[aria-label="Task 2"] [name=command]`, "/bin/echo")
	tab.ClickText("button", "Add an argument")
	fillIn(tab, "[name=arg]", "${params.dya}")
	tab.WaitText(`[aria-label="Task 2"] .notice`, `no param "dya"`)
	fillIn(tab, "[name=arg]", "${params.day")
	tab.WaitText(".plan", "Correct the marked fields")
	fillIn(tab, "[name=arg]", "--day=${params.day} ${upper(params.day)} ${tasks.main.output}")

	tab.ClickText("a", "Edit as HCL")
	tab.WaitText(".cm-content", `--day=${params.day}`)
	saveForm(tab)
	run := s.start("report")
	s.awaitRun(run, "succeeded")
	if got, want := s.rota("logs", run, "task2"), "--day=monday MONDAY shell ${params.day} report"; !strings.Contains(got, want) {
		s.t.Errorf("the task has printed %q, want %q", got, want)
	}
}

const mixedTexts = `job "mixed" {
  param "day" { default = "monday" }
  task "script" {
    driver  = "shell"
    when    = params.day != "sunday"
    command = "echo $${HOME} '$${run.id}' ${run.id} $$\u007bA} $${A:-${shard.index}} ${run.attempt + 1} %%{x}"
    env     = { A = "$${OTHER}", B = "a ${secret("key")}", C = secret("key"), D = { monday = "}" }[params.day] }
  }
  task "call" {
    driver = "http"
    url    = "http://127.0.0.1:1/${run.id}"
    body   = jsonencode({ day = params.day, text = "$${x}" })
  }
}`

func (s *site) keepTextsInTheForm(tab *Tab) {
	s.apply(mixedTexts)
	s.show(tab, "/ui/edit?job=default/mixed")
	tab.WaitText(".plan[aria-busy=false]", "Nothing would change")
	keepPictures(tab, "form-references")
	fillIn(tab, "[name=description]", "edited")
	tab.ClickText("a", "Edit as HCL")
	tab.WaitText(".cm-content", `"edited"`)
	tab.Back()
	tab.WaitText(".review .plan[aria-busy=false] .changes", "edited")
	saveForm(tab)
	if diff := decoded[api.JobDiff](s.t, s.rota("diff", "mixed", "-o", "json")); len(diff.Changes) != 1 {
		s.t.Errorf("the form has changed %+v", diff.Changes)
	}
}
