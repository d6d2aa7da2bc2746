package browser

import (
	"fmt"
	"net/http"
	"path"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/test/cluster"
)

const selfServiceJobs = `
job "restart" {
  namespace   = "web"
  description = "Restarts the <b>shop</b>"
  shared_with = ["qa"]
  param "password" {
    required  = true
    sensitive = true
  }
  param "mode" {
    description = "How to stop the service"
    one_of      = ["graceful", "forced"]
    default     = "graceful"
  }
  trigger "call" {
    params = ["password"]
    secret = secret("hook")
  }
  task "confirm" {
    driver          = "approval"
    timeout         = "1h"
    approvers       = ["group:support"]
    exclude_starter = true
  }
  task "hosts" {
    depends_on = ["confirm"]
    driver     = "job"
    job        = "host"
    params     = { password = params.password }
    shards { per_node = true }
    constraint {
      attribute = "label.role"
      value     = "web"
    }
  }
}

job "host" {
  namespace = "web"
  param "password" { required = true }
  task "restart" {
    driver  = "shell"
    command = "echo restarted $ROTA_NODE with $${#ROTA_PARAM_PASSWORD} bytes"
  }
}

job "smoke-test" {
  namespace = "qa"
  after     = ["web/restart"]
  task "main" { command = "true" }
}
`

const submitButton = "dialog button[type=submit]:not([aria-disabled=true])"

// TestSelfService uses a secured cluster with three workers that have the label role=web.
//
//rota:suite long
func TestSelfService(t *testing.T) {
	s := startSite(t, cluster.Options{Nodes: 1, KeyFile: cluster.NewKeyFile(t)})
	join := s.JoinToken("farm", "--namespace", "*", "--label", "role=web")
	s.WaitWorkers(s.StartWorker("web1", join), s.StartWorker("web2", join), s.StartWorker("web3", join))
	s.awaitSessions()
	s.base = strings.Replace(s.base, "http:", "https:", 1)
	s.browser.Allow(s.base)
	if r := s.StartCLIWith(s.node, nil, "a key that signs the calls", "secret", "put", "hook", "--namespace", "web").Wait(); r.Code != 0 {
		t.Fatalf("rota secret put: %s", r.Stderr)
	}
	s.apply(selfServiceJobs)
	sam := s.token("sam", "--role", "runner", "--job", "web/restart", "--group", "support")
	kim := s.token("kim", "--role", "runner", "--job", "web/restart", "--group", "support")
	ada := s.token("ada", "--role", "admin")
	tab := s.browser.NewTab(t)
	tab.OpenDespiteWarning(s.base + "/ui/")
	enterToken(tab, sam)
	keepPicturesOf := func(name string) { tab.WaitFor("the page has loaded", settled); keepPictures(tab, name) }

	// A runner starts a run, cannot approve it, and cancels it.
	tab.WaitText(".own-jobs", "Restarts the <b>shop</b>")
	expectEval(t, tab, `[...document.querySelectorAll("a")].map((a) => a.getAttribute("href"))`, []string{"/ui/"})
	startRestart(tab)
	confirm(tab, "Cancel run")
	tab.WaitText(".heading", "cancelled")
	tab.ClickText("header a", "My jobs")
	id := startRestart(tab)
	expectButtons(tab, "Cancel run")
	keepPicturesOf("runner-waits")
	expectNoRefusal(t, tab)

	// An admin who is not an approver cannot decide.
	s.signInAgain(tab, ada, "/ui/runs/"+id)
	tab.WaitText(".wait", "You cannot approve this")
	expectEval(t, tab, `document.querySelectorAll(".wait button").length`, 0)

	// A second runner finds the request and approves it.
	s.signInAgain(tab, kim, "/ui/")
	tab.WaitText(".approval", "sam")
	keepPicturesOf("runner-home")
	tab.ClickText(".approval a", "web/restart")
	tab.WaitText("h1", "Run")
	expectButtons(tab)
	tab.ClickText(".wait button", "Approve")
	for _, text := range []string{"sam", "mode=forced", "password=(redacted)", "web1, web3", "group:support"} {
		tab.WaitText("dialog .facts", text)
	}
	keepPicturesOf("runner-approves")
	tab.Click(submitButton)
	tab.WaitText(".heading", "succeeded")
	tab.WaitFor("the page has loaded", settled)

	// The first runner opens a link to the run, and reads the output of the called runs.
	s.signInAgain(tab, sam, "/ui/runs/"+id)
	for _, host := range []string{"web1", "web3"} {
		tab.ClickText(".attempts tbody a", "hosts/"+host)
		tab.WaitText(".log", "restarted "+host+" with 13 bytes")
	}
	expectEval(t, tab, `document.body.textContent.includes("web2")`, false)
	keepPicturesOf("runner-output")
	if found := tab.Axe(); len(found) > 0 {
		t.Errorf("a runner's run page: %q", found)
	}
	expectNoRefusal(t, tab)

	s.signInAgain(tab, ada, "/ui/jobs/qa/smoke-test")
	tab.Click(`.facts a[href^="/ui/jobs/web/restart/"]`)
	s.editSelfServiceJob(tab)
	s.labelWorker(tab)
	s.runCommand(tab)
}

// signInAgain signs out, opens a page, and signs in there with another token.
func (s *site) signInAgain(tab *Tab, token, page string) {
	signOut(tab)
	tab.WaitText(".notice", "You are signed out")
	tab.Open(s.base + page)
	enterToken(tab, token)
	tab.WaitFor(page+" has loaded", settled+` && document.querySelector(".account")`)
}

func expectNoRefusal(t *testing.T, tab *Tab) {
	t.Helper()
	for _, r := range tab.Requests() {
		if r.Status == http.StatusForbidden {
			t.Errorf("%s %s was refused", r.Method, r.URL)
		}
	}
}

// startRestart starts web/restart on web1 and web3, and returns the ID of the run once it waits for approval.
func startRestart(tab *Tab) string {
	const password = "correct-horse"
	tab.ClickText(".own-jobs button", "Run now")
	fillIn(tab, `dialog input[type=password][name="param password"]`, password)
	pickOption(tab, `dialog [name="param mode"]`, "forced")
	pickOption(tab, "dialog [name=nodes]", "some")
	tab.WaitText(".node-choices", "web3")
	tab.Click(submitButton)
	tab.WaitText("dialog .notice.bad", "Choose at least one node")
	tab.WaitFor("the error is not scrolled out of sight", `[document.querySelector("dialog .notice.bad")].every((notice) => {
		const { x, y } = notice.getBoundingClientRect()
		return notice.contains(document.elementFromPoint(x + 10, y + 10))
	})`)
	tab.Click("dialog [name=node][value=web1]")
	fillIn(tab, "dialog [name=node-filter]", "3")
	tab.WaitFor("the filter keeps the chosen node", `document.querySelector(".node-choices").textContent === "web1web3"`)
	tab.Click("dialog [name=node][value=web3]")
	tab.WaitText("dialog .preview", "2 nodes")
	keepPictures(tab, "runner-starts")
	tab.Click(submitButton)
	tab.WaitText(".wait", "You cannot approve this")
	tab.WaitFor("the password is not kept, and the starter cannot approve", fmt.Sprintf(
		`!JSON.stringify([location.href, localStorage, sessionStorage, document.body.innerHTML]).includes(%q) &&
		![...document.querySelectorAll(".wait button")].some((b) => b.textContent === "Approve")`, password))
	return path.Base(tab.URL())
}

// editSelfServiceJob checks that the job form keeps the attributes that it was not asked to change.
func (s *site) editSelfServiceJob(tab *Tab) {
	tab.WaitText("h1", "restart")
	tab.ClickText(".heading a", "Edit")
	fillIn(tab, "[name=approvers]", "group:support, ada")
	tab.WaitText("main", `"group:support", "ada"`)
	keepPicture(tab, "approvers-form")
	saveForm(tab)
	job, err := s.node.Get(s.t.Context(), "/v1/jobs/restart?namespace=web")
	for _, want := range []string{
		`"sensitive":true`, `"exclude_starter":true`, `"shared_with":["qa"]`, `"approvers":["group:support","ada"]`, `"secret":"${secrets.hook}"`,
	} {
		if !strings.Contains(strings.Join(strings.Fields(string(job)), ""), want) {
			s.t.Errorf("the job lacks %s: %s (%v)", want, job, err)
		}
	}
}

func (s *site) labelWorker(tab *Tab) {
	s.show(tab, "/ui/nodes/web3")
	tab.ClickText("main button", "Edit labels")
	fillIn(tab, "dialog textarea", "tier")
	tab.Click(submitButton)
	tab.WaitText("dialog .notice", "write key=value")
	fillIn(tab, "dialog textarea", "tier=db")
	keepPicture(tab, "labels")
	tab.Click(submitButton)
	tab.WaitFor("the labels are replaced", `[...document.querySelectorAll("main .facts .tag")].map((e) => e.textContent).join() === "tier=db"`)
}

// runCommand runs a command on the two workers that still have the label role=web.
func (s *site) runCommand(tab *Tab) {
	const command = `echo "<i>$ROTA_NODE</i>"; test $ROTA_NODE != web2`
	s.show(tab, "/ui/nodes")
	tab.ClickText(".heading button", "Run a command")
	fillIn(tab, "dialog [name=command]", command)
	tab.WaitText("dialog .preview", "Choose at least one node")
	fillIn(tab, "dialog [name=node-labels]", "role=web")
	tab.WaitText("dialog .preview", "2 nodes")
	keepPictures(tab, "command")
	tab.Click(submitButton)
	tab.WaitText(".facts", "The run can be read, but not retried.")
	tab.WaitText("h1", "Run of a command")
	tab.WaitText(".facts", command)
	tab.WaitText(".log", "<i>web2</i>")
	expectButtons(tab)
	tab.WaitFor("no error, and no link to the job", `!document.querySelector('main :is(.notice.bad, a[href^="/ui/jobs"])')`)
	keepPictures(tab, "command-run")
	s.show(tab, "/ui/runs")
	tab.WaitText("tbody", command)
	s.show(tab, "/ui/audit")
	tab.WaitText("tbody", "labels tier=db role-")
	tab.WaitFor("each command has a verb", `!/run.command|set.node.labels/.test(document.querySelector("tbody").textContent)`)
	keepPicture(tab, "command-audit")
}

// TestOwnJobOfAnotherNamespace signs in a person who is isolated to one namespace, and may start one job of another.
//
//rota:suite long
func TestOwnJobOfAnotherNamespace(t *testing.T) {
	p := startProxiedSite(t)
	p.apply(`job "restart" {
  namespace = "shop"
  task "main" {
    driver  = "shell"
    command = "echo restarting; sleep 600"
  }
}`)
	tab := p.browser.NewTab(t)
	tab.Open(p.base + "/ui/")
	tab.ClickText("a", "Sign in with Example SSO")
	fillIn(tab, "input[name=login]", "sue")
	tab.Press("Enter")
	tab.ClickText("nav a", "My jobs")
	confirm(tab, "Run now")
	tab.WaitText(".log", "restarting")
	confirm(tab, "Cancel run")
	tab.WaitText(".heading", "cancelled")
	tab.WaitFor("no error, and no link to the job", settled+` && !document.querySelector('main :is(.notice.bad, a[href*="/ui/jobs"])')`)
	tab.ClickText("nav a", "My jobs")
	tab.WaitText("main tbody", "cancelled")
	keepPicture(tab, "isolated-jobs")
	expectNoRefusal(t, tab)
}
