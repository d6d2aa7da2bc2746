package browser

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/rota-scheduler/rota/test/cluster"
)

// TestSettings uses the pages of secrets, tokens, receivers and silences in one secured cluster, as each role.
//
//rota:suite long
func TestSettings(t *testing.T) {
	s := startSite(t, cluster.Options{Nodes: 1, KeyFile: cluster.NewKeyFile(t)})
	s.browser = Start(t, Options{Authorities: [][]byte{s.awaitSessions()}})
	s.base = strings.Replace(s.base, "http:", "https:", 1)
	tab := s.browser.NewTab(t)
	signIn := func(token string) {
		tab.Open(s.base + "/healthz") // an open web UI would go to the login page by itself, and abort the next navigation
		tab.ClearCookies()
		tab.Open(s.base + "/ui/tokens")
		enterToken(tab, token)
		tab.Text(".account")
	}
	signIn(s.token("ada", "--role", "admin"))
	s.useSecrets(tab)
	s.useReceivers(tab)
	s.useSilences(tab)
	isolated := s.useTokens(tab)

	for _, role := range []struct {
		token                        string
		secrets, receivers, silences []string
	}{
		{s.token("vera", "--role", "viewer"), nil, nil, nil},
		{s.token("otto", "--role", "operator", "--namespace", "default"), nil, []string{"Test"}, []string{"Create a silence", "Expire silence"}},
		{isolated, []string{"Set a secret"}, []string{"Add a receiver"}, []string{"Create a silence"}},
	} {
		signIn(role.token)
		tab.WaitText(".notice", "Only an admin can see")
		for page, buttons := range map[string][]string{"Secrets": role.secrets, "Receivers": role.receivers, "Silences": role.silences} {
			goTo(tab, page)
			expectButtons(tab, buttons...)
			expectEval(t, tab, `document.querySelectorAll(".notice.bad, nav a[href$=tokens]").length`, 0)
		}
	}
	goTo(tab, "Secrets")
	openAction(tab, "Set a secret", "name", "own", "value", "x")
	submit(tab)
	tab.WaitText(`tbody [title="web/own"]`, "own")
}

// goTo opens a page from the navigation, which is faster than loading it.
func goTo(tab *Tab, page string) {
	tab.t.Helper()
	tab.Run(`document.querySelector('nav .more[aria-expanded="false"]')?.click()`)
	tab.ClickText("nav a", page)
	tab.WaitText("h1", page)
}

// expectForgotten checks that a text is not in the document, the address or the browser's storage.
func expectForgotten(tab *Tab, text string) {
	tab.t.Helper()
	tab.WaitFor("the browser has forgotten the value", fmt.Sprintf(
		`!JSON.stringify([document.body.outerHTML, location.href, history.state, {...localStorage}, {...sessionStorage}]).includes(%q)`, text))
}

func (s *site) useSecrets(tab *Tab) {
	const value = "first line\n第二行 <b>"
	goTo(tab, "Secrets")
	openAction(tab, "Set a secret", "name", "password", "value", "outdated")
	expectEval(s.t, tab, `getComputedStyle(document.querySelector("dialog textarea")).webkitTextSecurity`, "disc")
	keepPictures(tab, "set-secret")
	submit(tab)
	openAction(tab, "Replace", "value", value)
	submit(tab)
	expectForgotten(tab, "first line")
	keepPictures(tab, "secrets")

	received := s.t.TempDir() + "/received"
	s.apply(fmt.Sprintf(`job "reads" {
		task "main" {
			driver  = "shell"
			command = "printf %%s \"$VALUE\" > %s"
			env     = { VALUE = secret("password") }
		}
	}`, received))
	s.rota("run", "reads", "--wait")
	if got, err := os.ReadFile(received); string(got) != value {
		s.t.Errorf("the job has received %q, want %q: %v", got, value, err)
	}

	openAction(tab, "Delete")
	expectRefusal(tab, "is used by")
	tab.Click("dialog [name=force]")
	submit(tab)
	tab.WaitText(".empty", "There are no secrets")
	openAction(tab, "Set a secret", "name", "kept", "value", "x")
	submit(tab)
}

func (s *site) useReceivers(tab *Tab) {
	var broken atomic.Bool
	service := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		if broken.Load() {
			w.WriteHeader(http.StatusServiceUnavailable)
		}
	}))
	s.t.Cleanup(service.Close)
	receiver := func(name string) string {
		return fmt.Sprintf("receiver \"webhook\" %q { url = %q }\n", name, service.URL)
	}
	s.apply(receiver("obsolete"))
	goTo(tab, "Receivers")
	confirm(tab, "Test")
	confirm(tab, "Delete")
	tab.WaitText(".empty", "There are no receivers")

	broken.Store(true)
	s.apply(receiver("ops") + `job "fails" {
		task "main" { command = "false" }
	}`)
	s.start("fails")
	tab.WaitText("tbody [data-state=failing]", "failing")
	tab.WaitText(".card tbody", "fails")
	keepPictures(tab, "receivers")
	openAction(tab, "Test")
	expectRefusal(tab, "503")
	tab.Press("Escape")
}

func (s *site) useSilences(tab *Tab) {
	goTo(tab, "Silences")
	openAction(tab, "Create a silence", "kind", "node", "node", "n1", "for", "soon")
	expectRefusal(tab, "soon")
	setFields(tab, "for", "1d", "reason", markup)
	submit(tab)
	tab.WaitText("tbody", markup)
	s.await("n1", "silence", "list")
	confirm(tab, "Expire silence")
	tab.WaitText(".empty", "There are no silences")

	openAction(tab, "Create a silence", "kind", "labels", "labels", "tier=batch, team=data", "reason", "migration")
	keepPictures(tab, "create-silence")
	submit(tab)
	s.await("team=data.*tier=batch", "silence", "list")
	tab.ClickText("label", "Show expired silences")
	tab.WaitText("tbody", "node n1")
	keepPictures(tab, "silences")
}

// useTokens returns a token that it has created for an isolated operator of the namespace web.
func (s *site) useTokens(tab *Tab) string {
	s.token("aaa", "--role", "viewer")
	goTo(tab, "Tokens")
	tab.WaitText("tbody tr", "aaa")
	confirm(tab, "Revoke")
	tab.WaitText("tbody [data-state=revoked]", "revoked")

	openAction(tab, "Create a token", "name", "web-team", "role", "operator", "namespaces", "web", "as", "www-data", "expires", "90")
	expectRefusal(tab, "such as 90d")
	setFields(tab, "expires", "90d")
	tab.Click("dialog [name=isolated]")
	keepPictures(tab, "create-token")
	submit(tab)
	token := tab.Text(".new-token")
	tab.WaitText("tbody", "operator · isolated · web · as www-data")
	s.await(`(?s)"web-team".*"expires_at"`, "token", "list", "-o", "json")
	keepPictures(tab, "tokens")
	goTo(tab, "Secrets")
	tab.Back()
	tab.WaitText("tbody", "web-team")
	expectForgotten(tab, token[len(token)-20:])
	return token
}

// testOpenCluster: without a key file and TLS, the web UI explains why it offers no way to send a secret or a token.
func testOpenCluster(t *testing.T, s *site) {
	tab := s.tab(t, "/ui/secrets")
	tab.WaitText(".notice", "rota secret put")
	expectButtons(tab)
	goTo(tab, "Tokens")
	tab.WaitText(".notice", "This cluster is open")
	expectButtons(tab)
	goTo(tab, "Silences")
	expectButtons(tab, "Create a silence")
}
