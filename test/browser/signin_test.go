package browser

import (
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/test/cluster"
)

// awaitSessions waits until a secured cluster issues sessions, and returns its certificate authority.
func (s *site) awaitSessions() []byte {
	s.t.Helper()
	for _, n := range s.Nodes {
		cluster.Eventually(s.t, startWithin, "the newest log format", func() error {
			body, err := n.Get(s.t.Context(), "/v1/settings")
			if err != nil {
				return err
			}
			if settings := decoded[model.Settings](s.t, string(body)); settings.Pin == "" || settings.Cluster == "" {
				return errors.New(string(body))
			}
			return nil
		})
	}
	return []byte(s.rota("key", "cert"))
}

func (s *site) token(name string, args ...string) string {
	s.t.Helper()
	return regexp.MustCompile(`rota_\S+`).FindString(s.rota(append([]string{"token", "create", name}, args...)...))
}

func enterToken(tab *Tab, token string) {
	tab.t.Helper()
	tab.Click("#token")
	tab.Type(token)
	tab.Press("Enter")
}

func signOut(tab *Tab) {
	tab.t.Helper()
	tab.Click(".account")
	tab.ClickText("dialog button", "Sign out")
}

// expectButtons waits until the page has loaded, and has exactly these buttons in its heading and its tables.
func expectButtons(tab *Tab, labels ...string) {
	tab.t.Helper()
	tab.WaitFor(fmt.Sprintf("the buttons are %q", labels), fmt.Sprintf(`%s &&
		[...new Set([...document.querySelectorAll("main :is(.heading, td) button")].map((b) => b.textContent))].join() === %q`, settled, strings.Join(labels, ",")))
}

// keepPicture saves a screenshot if $ROTA_PICTURES names a directory.
func keepPicture(tab *Tab, name string) {
	if dir := os.Getenv("ROTA_PICTURES"); dir != "" {
		tab.Screenshot(filepath.Join(dir, name+".png"), false)
	}
}

// keepPictures saves screenshots of the present state, such as an open dialog, if $ROTA_PICTURES names a directory. They
// cover both languages, both themes and two widths.
func keepPictures(tab *Tab, name string) {
	if os.Getenv("ROTA_PICTURES") == "" {
		return
	}
	for _, language := range []string{"zh", "en"} {
		tab.Run(`document.querySelector("header button[value=` + language + `]").click()`)
		for _, size := range [][2]int{{390, 844}, {1280, 800}} {
			tab.SetViewport(size[0], size[1], size[0] < 500)
			for _, theme := range []string{"dark", "light"} {
				tab.SetDark(theme == "dark")
				tab.WaitFor("the colours change", fmt.Sprintf(`document.documentElement.dataset.theme == %q && %s`, theme, settled))
				keepPicture(tab, fmt.Sprintf("%s-%s-%d-%s", language, theme, size[0], name))
			}
		}
	}
}

// TestAccess uses a node directly, with a browser that does not trust its certificate.
func TestAccess(t *testing.T) {
	s := startSite(t, cluster.Options{Nodes: 1, KeyFile: cluster.NewKeyFile(t)})
	s.awaitSessions()
	plain := s.base
	s.base = strings.Replace(plain, "http:", "https:", 1)
	s.browser.Allow(s.base)
	s.apply(everySecond)
	tab := s.browser.NewTab(t)
	tab.OpenDespiteWarning(plain + "/ui/runs")
	enterToken(tab, "rota_wrong")
	tab.WaitText(".notice", "does not know the credential")
	if found := tab.Axe(); len(found) > 0 {
		t.Errorf("the login page: %q", found)
	}
	enterToken(tab, s.token("vera", "--role", "viewer"))
	awaitLive(tab)
	tab.WaitText(".account", "vera")
	// People who control the browser by voice say the visible text, so the accessible name must contain it.
	expectEval(t, tab, `[document.querySelector(".account")].flatMap((b) => [b.textContent, b.ariaLabel])`, []string{"vera viewer", "Account: vera viewer"})
	expectEval(t, tab, "location.pathname + document.cookie", "/ui/runs")
	tab.ClickText("tbody a", "tick")
	tab.WaitText(".facts", "Version")
	expectButtons(tab)

	s.rota("token", "revoke", "vera")
	tab.WaitText(".notice", "Your session has ended")
	enterToken(tab, s.token("ada", "--role", "admin"))
	tab.WaitText("h1", "tick")
	s.expectOtherSiteRefused(tab)
	s.show(tab, "/ui/jobs/default/tick")
	confirm(tab, "Pause")
	signOut(tab)
	tab.WaitText(".notice", "You are signed out")
	s.expectDraftsBelongToTheirUser(t, tab)
	if tab.Challenges() != 0 {
		t.Error("the browser has prompted for a password")
	}

	// A browser sends Basic credentials along with the forms of other sites.
	tab.Login(s.token("basil", "--role", "admin"))
	tab.Open(s.base + "/login?basic")
	tab.WaitText(".account", "basil")
	s.expectOtherSiteRefused(tab)
}

func (s *site) expectOtherSiteRefused(tab *Tab) {
	foreign := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		fmt.Fprintf(w, `<!doctype html><form method="post" action="%s/v1/jobs/tick/pause"><button>Win</button></form>`, s.base)
	}))
	defer foreign.Close()
	tab.Open(strings.Replace(foreign.URL, "127.0.0.1", "other.test", 1))
	tab.Click("button")
	tab.WaitText("body", "a page of another site")
}

// proxiedSite is three nodes behind nginx under the prefix /rota, with an OIDC provider, configured as in the manual.
type proxiedSite struct {
	*site
	proxy    *proxy
	provider *server
	// home is the configuration directory of the command line.
	home string
}

func startProxiedSite(t *testing.T) *proxiedSite {
	const secret = "client secret"
	p := &proxiedSite{proxy: newProxy(t), home: t.TempDir()}
	var issuer string
	p.provider, issuer = startProvider(t, p.proxy.url+"/login-callback", secret, `{"wendy": ["staff", "web-team"], "sue": ["web-team", "support"], "stranger": ["sales"]}`)
	keyFile := cluster.NewKeyFile(t)
	c := cluster.New(t, cluster.Options{KeyFile: keyFile})
	settings := strings.NewReplacer("https://id.example.com", issuer, "https://ops.example.com/rota", p.proxy.url, "web/restart", "shop/restart",
		"/etc/rota/oidc-secret", writeFile(t, filepath.Join(t.TempDir(), "secret"), []byte(secret+"\n"))).Replace(example(t, "hcl agent"))
	for _, n := range c.Nodes {
		n.Set(fmt.Sprintf("key_file = %q\n%s", keyFile, settings))
		n.Start()
	}
	c.WaitReady()
	p.site = &site{t: t, Cluster: c, node: c.Followers()[0], base: p.proxy.url}
	authority := p.awaitSessions()
	p.proxy.start(t, c, authority)
	p.browser = Start(t, Options{Authorities: [][]byte{p.proxy.authority, authority}})
	p.browser.Allow(issuer)
	return p
}

// start starts a command of a user who has neither the key file nor a token.
func (p *proxiedSite) start(env []string, args ...string) *cluster.Command {
	env = append(env, "XDG_CONFIG_HOME="+p.home, "ROTA_KEY_FILE=none", "BROWSER=true")
	return cluster.StartProgram(p.t, env, args...)
}

func (p *proxiedSite) expect(env []string, want string, args ...string) {
	p.t.Helper()
	if r := p.start(env, args...).Wait(); !strings.Contains(r.Stdout+r.Stderr, want) {
		p.t.Errorf("rota %s: want %q, got exit code %d: %s%s", strings.Join(args, " "), want, r.Code, r.Stdout, r.Stderr)
	}
}

//rota:suite long
func TestSignInBehindProxy(t *testing.T) {
	p := startProxiedSite(t)
	p.rota("apply", "--namespace", "web", p.file(everySecond))
	tab := p.browser.NewTab(t)
	tab.Open(p.base + "/ui/jobs?ns=web")
	keepPicture(tab, "login")
	tab.ClickText("a", "Sign in with Example SSO")
	tab.Click("input[name=login]")
	tab.Type("wendy")
	tab.Press("Enter")
	awaitLive(tab)
	tab.WaitText(".account", "wendy@example.com")
	expectEval(t, tab, "location.pathname + location.search", "/rota/ui/jobs?ns=web")
	tab.ClickText("tbody a", "tick")
	confirm(tab, "Run now")
	tab.WaitText("main", "succeeded")
	tab.Reload()
	tab.WaitText("main", "succeeded")
	tab.ClickText("nav a", "Nodes")
	tab.ClickText("tbody a", "n1")
	tab.WaitText("h1", "n1")
	expectButtons(tab)
	tab.Click(".account")
	tab.WaitText("dialog", "www-data")
	keepPicture(tab, "account")
	tab.Press("Escape")
	tab.ClickText("nav a", "Apply")
	tab.WaitFor("a new job goes into the person's namespace", `document.querySelector("input[placeholder=web]") !== null`)
	typeDraft(tab, "# by wendy")
	p.rota("logout", "--user", "oidc:wendy@example.com")
	tab.ClickText("a", "Sign in with Example SSO")
	tab.WaitText(editor, "# by wendy")
	for _, width := range []int{1360, 1200, 1160, 880, 760} {
		tab.SetViewport(width, 800, false)
		keepPicture(tab, fmt.Sprint("header", width))
		if Eval[bool](tab, `[...document.querySelectorAll(".header, .connection, .connection span")].some((e) => e.scrollWidth > e.clientWidth)`) {
			t.Errorf("the header is clipped at a width of %d", width)
		}
	}
	tab.SetViewport(360, 700, true)
	keepPicture(tab, "phone")
	expectEval(t, tab, `document.querySelector(".account").getBoundingClientRect().right <= 360`, true)
	tab.SetViewport(1280, 800, false)
	if audit := p.rota("audit"); !strings.Contains(audit, "oidc:wendy@example.com") {
		t.Errorf("the audit log does not name the person:\n%s", audit)
	}
	for _, r := range tab.Requests() {
		if path, atProxy := strings.CutPrefix(r.URL, originOf(p.base)); atProxy && !strings.HasPrefix(path, "/rota/") && path != "/favicon.ico" {
			t.Errorf("a request leaves the prefix: %s", r.URL)
		}
	}

	p.loginOnCommandLine()
	signOut(tab)
	tab.WaitText(".notice", "You are signed out")
	p.denyLoginOnCommandLine()
	p.loseProviderAndLeader(tab)
}

func (p *proxiedSite) loginOnCommandLine() {
	p.expect(nil, "ROTA_CA_FILE", "login", "--addr", p.base)
	login := p.start(nil, "login", "prod", "--addr", p.base, "--ca-file", p.proxy.caFile)
	tab := p.browser.NewTab(p.t)
	tab.Open(awaitMatch(p.t, login.Stderr, `(https://\S+)\n`))
	keepPicture(tab, "cli")
	p.browser.Allow(Eval[string](tab, `document.querySelector("a").href`))
	tab.ClickText("a", "Continue")
	tab.WaitText("body", "The rota command is signed in")
	tab.Close()
	if r := login.Wait(); r.Code != 0 {
		p.t.Fatalf("rota login: exit code %d: %s", r.Code, r.Stderr)
	}
	p.expect(nil, "isolated operator", "whoami")
	p.expect(nil, "aused", "pause", "web/tick")

	stored, err := os.ReadFile(filepath.Join(p.home, "rota", "contexts.json"))
	if err != nil {
		p.t.Fatal(err)
	}
	copied := []string{"ROTA_TOKEN=" + regexp.MustCompile(`rotasession_[\w-]+`).FindString(string(stored))}
	p.expect(copied, "oidc:wendy@example.com", "whoami", "--addr", p.node.Addr(p.Cluster))
	p.expect(nil, "Signed out", "logout")
	for _, n := range p.Nodes {
		cluster.Eventually(p.t, stepWithin, n.Name+" refuses the session", func() error {
			if r := p.start(copied, "whoami", "--addr", n.Addr(p.Cluster)).Wait(); !strings.Contains(r.Stderr, "was signed out") {
				return errors.New(r.Stdout + r.Stderr)
			}
			return nil
		})
	}
}

// denyLoginOnCommandLine signs in as a person who is in no group. It deletes the browser's cookies.
func (p *proxiedSite) denyLoginOnCommandLine() {
	login := p.start(nil, "login")
	address := awaitMatch(p.t, login.Stderr, `(https://\S+)\n`)
	p.browser.Allow("http://127.0.0.1:" + regexp.MustCompile(`port=(\d+)`).FindStringSubmatch(address)[1])
	tab := p.browser.NewTab(p.t)
	tab.ClearCookies()
	tab.Open(address)
	tab.Click("input[name=login]")
	tab.Type("stranger")
	tab.Press("Enter")
	tab.WaitText("body", "The rota command has stopped")
	tab.Close()
	if r := login.Wait(); r.Code != 1 || !strings.Contains(r.Stderr, "groups_claim") {
		p.t.Errorf("rota login: exit code %d: %s", r.Code, r.Stderr)
	}
	if !slices.ContainsFunc(p.Nodes, func(n *cluster.Node) bool { return strings.Contains(n.Log(), "groups=sales") }) {
		p.t.Error("no agent has logged the person's groups")
	}
}

// loseProviderAndLeader checks that tokens need neither.
func (p *proxiedSite) loseProviderAndLeader(tab *Tab) {
	p.provider.stop()
	token := p.token("oncall", "--role", "admin")
	env := []string{"ROTA_ADDR=" + p.base, "ROTA_TOKEN=" + token}
	p.expect(env, "certificate is not trusted", "whoami")
	p.expect(env, "must begin with https://", "whoami", "--addr", strings.TrimPrefix(originOf(p.base), "https://"))
	p.expect(append(env, "ROTA_CA_FILE="+p.proxy.caFile), "probably came from a proxy", "whoami", "--addr", originOf(p.base)+"/other")
	p.expect(append(env, "ROTA_CA_FILE="+p.proxy.caFile), "oncall", "whoami")

	for _, n := range p.Nodes {
		if n != p.node {
			n.Kill()
		}
	}
	tab.Open(strings.Replace(p.node.Addr(p.Cluster), "http:", "https:", 1)) // with the cluster's own certificate
	enterToken(tab, token)
	tab.WaitText(".account", "oncall")
	if long() {
		tab.WaitText(".banner", "no leader")
		signOut(tab)
		tab.WaitText(".notice", "could not record")
	}
}
