package browser

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/test/cluster"
)

const definitions = `pool "db" { limit = 2 }
calendar "de" {
  namespace = "web"
  holidays  = ["2030-10-03"]
}
`

const userOfDefinitions = `job "load-%02d" {
  namespace = "web"
  schedule {
    cron      = "0 0 29 2 *"
    only_on   = "de.workdays"
    otherwise = "skip"
  }
  task "main" {
    command = "/bin/true"
    pool    = "db"
  }
}
`

// TestDefinitions uses a follower, because the leader serves the edits of receivers.
func TestDefinitions(t *testing.T) {
	t.Parallel()
	s := startSite(t, cluster.Options{KeyFile: cluster.NewKeyFile(t)})
	s.awaitSessions()
	var file strings.Builder
	for i := range 60 {
		fmt.Fprintf(&file, userOfDefinitions, i)
	}
	s.apply(definitions + file.String() + "job \"other\" {\ntask \"main\" { command = \"/bin/true\" }\n}")
	s.base = strings.Replace(s.base, "http:", "https:", 1)
	s.browser.Allow(s.base)
	tab := s.browser.NewTab(t)
	tab.OpenDespiteWarning(s.base + "/ui/jobs")
	enterToken(tab, s.token("ada", "--role", "admin"))
	tab.WaitText("main table", "load-00")
	s.editDefinition(tab, "de", `calendar "de" {`+"\n"+`holidays = ["2030-10-04"]`+"\n}", "2030-10-04", "calendars", "--namespace", "web")
	s.editDefinition(tab, "db", `pool "db" { limit = 7 }`, `"limit": 7`, "pools")
	s.editReceiver(tab)
	s.setSecretWithLineBreak(tab)
	s.followAudit(tab)
}

// editDefinition goes from a job to a pool or a calendar, to its jobs, and to its editor.
func (s *site) editDefinition(tab *Tab, name, edited, listed string, list ...string) {
	s.show(tab, "/ui/jobs/web/load-00")
	tab.ClickText(".facts a[href*="+list[0]+"]", name)
	tab.WaitText(".users", "Only the first 50")
	keepPictures(tab, list[0])
	tab.ClickText(".users a", "60 jobs")
	tab.WaitText(".total", "60")
	tab.Back()
	tab.ClickText(".heading a", "Edit")
	tab.WaitText(".plan[aria-busy=false]", "Nothing would change")
	tab.ClickText("a", "Edit as HCL")
	fillIn(tab, ".cm-content", edited)
	saveForm(tab)
	s.await(listed, append(list, "-o", "json")...)
}

func (s *site) editReceiver(tab *Tab) {
	requests := make(chan string, 8)
	hook := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		select {
		case requests <- r.URL.Path + " " + r.Header.Get("X-Key"):
		default:
		}
	}))
	defer hook.Close()
	define := func(key string) {
		s.apply(fmt.Sprintf("receiver \"webhook\" \"ops\" {\nurl = %q\nheaders = { X-Key = %q }\non = [\"late\"]\ntimeout = \"7s\"\n}", hook.URL+"/old", key))
	}
	open := func() {
		tab.ClickText(".row-actions a", "Edit")
		tab.WaitText(".plan[aria-busy=false]", "Nothing would change")
	}
	expect := func(want string) {
		saveForm(tab)
		tab.WaitText("main h1", "Receivers")
		s.rota("notify", "test", "ops")
		if got := <-requests; got != want {
			s.t.Errorf("the receiver has sent %q, want %q", got, want)
		}
	}
	define("first")
	s.show(tab, "/ui/receivers")
	open()
	tab.ClickText("label", "A run is late")
	tab.WaitText(".plan", "Choose at least one event")
	tab.ClickText("label", "A run is missed")
	tab.ClickText("label", "A run is slow")
	checkAppearance(s.t, tab, "edit-receiver")
	define("second")
	tab.ClickText("button", reapply)
	expect("/old second")
	s.await(`(?s)"missed",\s+"slow".*"timeout": "7s"`, "receivers", "-o", "json")
	open()
	fillIn(tab, "[name=url]", hook.URL+"/new ")
	tab.WaitText(".plan[aria-busy=false] .changes", "url has a new secret value")
	define("third")
	tab.ClickText("button", reapply)
	tab.WaitText(".plan .notice", "may have other secrets, and saving replaces these with yours: url.")
	expectEval(s.t, tab, `JSON.stringify([sessionStorage, localStorage]).includes("/new")`, false)
	expect("/new third")
}

func (s *site) setSecretWithLineBreak(tab *Tab) {
	s.show(tab, "/ui/secrets")
	tab.ClickText("button", "Set a secret")
	fillIn(tab, "dialog [name=name]", "key")
	fillIn(tab, "dialog [name=value]", "first\nsecond")
	tab.Press("Enter")
	tab.Click("dialog [type=submit]")
	tab.WaitText("main table", "key")
	s.apply(`job "length" {
		task "main" {
			driver  = "shell"
			env     = { A = secret("key") }
			command = "echo $${#A} bytes"
		}
	}`)
	s.await(`\b12 bytes`, "logs", s.start("length"))
}

func (s *site) followAudit(tab *Tab) {
	s.rota("pause", "other")
	s.rota("resume", "other")
	s.rota("silence", "other", "--for", "1h", "--reason", "moving")
	s.apply(`pool "gone" { limit = 1 }`)
	s.rota("pools", "delete", "gone")
	s.show(tab, "/ui/audit")
	for _, verb := range []string{"paused", "resumed", "applied", "deleted", "started", "silenced"} {
		tab.WaitText("main table", verb)
	}
	keepPictures(tab, "audit-links")
	for _, c := range []struct{ subject, link, shows string }{
		{"other", "jobs/default/other", "Last success"}, {"length", "runs/", "length"}, {"pool", "pools/db", "60 jobs"},
		{"pool", "pools/gone", "does not exist"}, {"calendar", "calendars/web/de", "60 jobs"}, {"receiver", "receivers?", "webhook"},
		{"secret", "secrets?", "Replace"}, {"token", "tokens?", "Revoke"}, {"silence", "silences?", "moving"},
	} {
		s.show(tab, "/ui/audit?subject="+c.subject)
		tab.Click(`main table a[href^="/ui/` + c.link + `"]`)
		tab.WaitFor("the audit log has been left", `document.querySelector("main h1")?.textContent != "Audit"`)
		tab.WaitText("main", c.shows)
	}
}
