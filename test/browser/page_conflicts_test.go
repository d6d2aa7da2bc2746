package browser

import (
	"fmt"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/test/cluster"
)

const reapply = "Apply my changes to the new version"

// TestConcurrentEdits uses a follower, so that the leader can be replaced during a Save.
//
//rota:suite long
func TestConcurrentEdits(t *testing.T) {
	t.Parallel()
	s := startSite(t, cluster.Options{})
	s.await(`"format": 1[1-9]`, "settings", "-o", "json")
	for _, c := range []struct {
		name string
		test func(*testing.T, *site)
	}{
		{"holidays", testHolidaysOfTwoPeople}, {"unseen change", testUnseenChange}, {"hcl", testConflictInHCL}, {"deleted", testEditOfDeletedPool},
		{"invalid text", testInvalidTextIsKept}, {"lost response", testSaveWithoutResponse}, {"new leader", testSaveDuringElection},
	} {
		t.Run(c.name, func(t *testing.T) {
			own := *s
			own.t = t
			c.test(t, &own)
		})
	}
}

func testHolidaysOfTwoPeople(t *testing.T, s *site) {
	first := s.tab(t, "/ui/calendars")
	first.ClickText("a", "New calendar")
	fillIn(first, "[name=name]", "office")
	fillIn(first, "[name=holidays]", "2031-01-01\n2031-05-01 Labour Day")
	saveForm(first)
	first.ClickText(".heading a", "Edit")
	second := s.tab(t, "/ui/edit?calendar=default/office")
	fillIn(second, "[name=holidays]", "2031-05-01 Labour Day\n12-25 Christmas")
	fillIn(first, "[name=holidays]", "2031-01-01\n2031-05-01 Labour Day\n2031-10-01..2031-10-03 国庆节")
	first.WaitText(".plan[aria-busy=false] .changes", "holidays gains 2031-10-01..2031-10-03 国庆节")
	checkAppearance(t, first, "edit-calendar")
	saveForm(first)

	second.WaitText(".plan", "A newer version was saved")
	second.Reload()
	second.WaitFor("Save is off", `document.querySelector(".conflict") && document.querySelector(".save").ariaDisabled == "true"`)
	checkAppearance(t, second, "edit-conflict")
	second.ClickText("button", reapply)
	second.WaitText(".plan[aria-busy=false] .changes", "holidays loses 2031-01-01")
	saveForm(second)
	second.WaitText(editor, `["12-25 Christmas", "2031-05-01 Labour Day", "2031-10-01..2031-10-03 国庆节"]`)
	confirm(second, "Delete")
	second.WaitText("main", "There are no calendars")
}

// beforeSave makes the page's next Save wait for a call of release, before it is sent.
const beforeSave = `{
	const original = fetch, gate = new Promise(resolve => window.release = resolve)
	window.fetch = async (url, init) => {
		if (init?.method == "PUT") { window.saving = true; await gate }
		return original(url, init)
	}
}`

// testUnseenChange lets the other change arrive after the click on Save, so that only the node can refuse it.
func testUnseenChange(t *testing.T, s *site) {
	s.apply(`pool "db" { limit = 1 }`)
	tab := s.tab(t, "/ui/edit?pool=db")
	fillIn(tab, "[name=limit]", "2")
	tab.Run(beforeSave)
	tab.Click(".save[aria-disabled=false]")
	tab.WaitFor("the request is waiting", "window.saving")
	s.apply(`pool "db" { limit = 3 }`)
	tab.Run("release()")
	tab.WaitFor("the Save has been refused", `!document.querySelector("[inert]")`)
	s.await(`"limit": 3`, "pools", "-o", "json")
	tab.ClickText("button", reapply)
	tab.WaitText(".plan .notice", "replaces its values with yours: limit")
	tab.WaitText(".plan[aria-busy=false] .changes", "limit changes from 3 to 2")
	checkAppearance(t, tab, "edit-pool")
	saveForm(tab)
	s.await(`"limit": 2`, "pools", "-o", "json")
}

const contested = `job "load" {
  description = %q
  task "main" {
    command = "/bin/echo"
    args    = [%s]
    dir     = "/${lower(%s)}"
  }
}`

func testConflictInHCL(t *testing.T, s *site) {
	s.apply(fmt.Sprintf(contested, "old", "", "run.id"))
	tab := s.tab(t, "/ui/edit?job=default/load&view=hcl")
	fillIn(tab, editor, strings.Replace(fmt.Sprintf(contested, "old", "", "run.id"), "load", "renamed", 1))
	tab.WaitText(".plan[aria-busy=false]", "The name cannot be changed here")
	expectEval(t, tab, `document.querySelector(".save").ariaDisabled`, "true")
	fillIn(tab, editor, fmt.Sprintf(contested, "old", "upper(run.job)", "run.id"))
	tab.WaitText(".plan[aria-busy=false] .changes", "upper(run.job)")
	s.apply(fmt.Sprintf(contested, "theirs", "", "run.job"))
	tab.ClickText("button", reapply)
	tab.WaitText(editor, "theirs")
	checkAppearance(t, tab, "edit-hcl")
	saveForm(tab)
	s.rota("plan", s.file(fmt.Sprintf(contested, "theirs", "upper(run.job)", "run.job")))
}

func testEditOfDeletedPool(t *testing.T, s *site) {
	s.apply(`pool "taken" { limit = 1 }`)
	tab := s.tab(t, "/ui/pools")
	tab.ClickText("a", "New pool")
	fillIn(tab, "[name=name]", "taken")
	fillIn(tab, "[name=limit]", "5")
	tab.WaitText(".plan", "already in use")
	fillIn(tab, "[name=name]", "spare")
	tab.WaitText(".plan[aria-busy=false]", "Pool spare")
	saveForm(tab)
	tab.ClickText(".heading a", "Edit")
	fillIn(tab, "[name=limit]", "6")
	s.rota("pools", "delete", "spare")
	tab.ClickText("button", "Create it again with my changes")
	saveForm(tab)
	s.await(`"spare",\s+"limit": 6`, "pools", "-o", "json")
}

func testInvalidTextIsKept(t *testing.T, s *site) {
	tab := s.tab(t, "/ui/edit?new=pool&view=hcl")
	fillIn(tab, editor, `pool "typed" { limit = `)
	tab.ClickText("a", "Use the form")
	tab.WaitText("main .notice", "The form cannot show your text")
	tab.ClickText("a", "Edit as HCL")
	tab.Click(editor)
	tab.Press("Ctrl+End")
	tab.Type("9 } # nine")
	tab.ClickText("a", "Use the form")
	tab.WaitFor("the form has the text's values", `document.querySelector("[name=limit]")?.value == 9`)
	tab.WaitText(".review pre", "# nine")
}

func testSaveWithoutResponse(t *testing.T, s *site) {
	s.apply(`pool "lost" { limit = 1 }`)
	tab := s.tab(t, "/ui/edit?pool=lost")
	fillIn(tab, "[name=limit]", "2")
	tab.Run(`{
		const original = fetch
		window.fetch = (url, init) => original(url, init).then(answer => init?.method == "PUT" ? Promise.reject(new TypeError("lost")) : answer)
	}`)
	saveForm(tab)
	s.await(`"lost",\s+"limit": 2`, "pools", "-o", "json")
}

// testSaveDuringElection ends the leader between the click on Save and the request. The edit is saved at once or by a second
// click, and is not taken for a conflict.
func testSaveDuringElection(t *testing.T, s *site) {
	s.apply(`receiver "slack" "ops" { url = "http://127.0.0.1:1/hunter2" }`)
	tab := s.tab(t, "/ui/receivers")
	tab.ClickText(".row-actions a", "Edit")
	tab.ClickText("label", "A run is slow")
	tab.WaitText(".plan[aria-busy=false] .changes", "on loses slow")
	tab.Run(beforeSave)
	tab.Click(".save[aria-disabled=false]")
	tab.WaitFor("the request is waiting", "window.saving")
	s.Leader().Kill()
	tab.Run("release()")
	tab.WaitFor("the edit is saved", `(() => {
		if (document.querySelector(".conflict")) window.conflict = true
		document.querySelector(".save[aria-disabled=false]")?.click()
		return location.pathname == "/ui/receivers"
	})()`)
	expectEval(t, tab, "!!window.conflict", false)
	if listed := s.rota("receivers", "-o", "json"); strings.Contains(listed, `"slow"`) || !strings.Contains(listed, `"approval"`) || !strings.Contains(listed, `"problem"`) {
		t.Errorf("the receiver should have lost only the event slow: %s", listed)
	}
}
