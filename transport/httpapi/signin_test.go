package httpapi

import (
	"net/http"
	"net/http/httptest"
	"net/netip"
	"net/url"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/clusterkey"
)

const testCluster = "8a402c17-718a-8ab5-840c-0b0a0a084c0b"

func newKeys(t *testing.T) *clusterkey.Ring {
	t.Helper()
	keys, err := clusterkey.Parse([]byte(clusterkey.NewLine()))
	if err != nil {
		t.Fatal(err)
	}
	return keys
}

// withSessions returns a secured node of the given cluster that issues sessions.
func withSessions(t *testing.T, cluster string, settings SignIn) *world {
	w, _ := secured(t)
	w.lenient = true
	w.must(model.OpNameCluster, &fsm.NameCluster{Cluster: cluster})
	w.pin(strings.Repeat("p", 26))
	if settings.Keys == nil {
		settings.Keys = newKeys(t)
	}
	w.api.cfg.SignIn = settings
	w.api.rewire()
	return w
}

// advance moves the node's clock to a time after start.
func (w *world) advance(by time.Duration) {
	w.api.cfg.Clock = func() model.Time { return start.Add(model.Duration(by)) }
	w.api.rewire()
}

func (w *world) postLogin(token, next string, header ...string) *httptest.ResponseRecorder {
	form := url.Values{"token": {token}, "next": {next}}.Encode()
	return w.call("POST", "/login", form, append(header, "Content-Type", "application/x-www-form-urlencoded")...)
}

// cookieOf returns the Cookie header that a browser sends after a response.
func cookieOf(rec *httptest.ResponseRecorder) string {
	var pairs []string
	for _, c := range rec.Result().Cookies() {
		if c.MaxAge > 0 {
			pairs = append(pairs, c.Name+"="+c.Value)
		}
	}
	return strings.Join(pairs, "; ")
}

func (w *world) signIn(name string) string { return cookieOf(w.postLogin(tokenText(name), "")) }

// browse sends a request as a script of the web UI would.
func (w *world) browse(cookie, method, path string, body any) *httptest.ResponseRecorder {
	w.t.Helper()
	return w.call(method, path, body, "Cookie", cookie, "Sec-Fetch-Site", "same-origin", "Sec-Fetch-Mode", "cors")
}

func TestLoginWithToken(t *testing.T) {
	w := withSessions(t, testCluster, SignIn{SessionLifetime: time.Hour})
	w.leader.Store(false)
	w.leaderless.Store(true)
	rec := w.postLogin(" "+tokenText("applier")+"\n", "ui/jobs?q=a")
	if rec.Code != http.StatusSeeOther || rec.Header().Get("Location") != "./ui/jobs?q=a" || w.proposed.Load() != 0 {
		t.Fatalf("without a leader: %d %v", rec.Code, rec.Header())
	}
	if c := rec.Result().Cookies()[0]; !c.Secure || !c.HttpOnly || c.SameSite != http.SameSiteLaxMode || c.Path != "" || c.MaxAge != 3600 {
		t.Errorf("the cookie is %+v", c)
	}
	want := api.Identity{
		Kind: model.ActorToken, Name: "applier", Role: model.RoleOperator, Namespaces: []string{"default"}, Users: []string{"www"},
		Session: true, ExpiresAt: start.Add(model.Duration(time.Hour)),
	}
	if diff := cmp.Diff(want, answer[api.Identity](t, w.browse(cookieOf(rec), "GET", "/v1/whoami", nil), 200)); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
	wantError(t, w.browse(cookieOf(rec), "GET", "/v1/tokens", nil), 403, api.CodeForbidden)
}

func TestLoginIsRefusedInChinese(t *testing.T) {
	w := withSessions(t, testCluster, SignIn{})
	w.must(model.OpDeleteToken, &fsm.DeleteToken{At: start, Name: "operator"})
	for token, says := range map[string]string{"wrong": "此集群无法识别该令牌", tokenText("operator"): "令牌 operator 已于 2026-03-01 被吊销"} {
		if page := w.postLogin(token, "", "Accept-Language", "zh-CN").Body.String(); !strings.Contains(page, says) {
			t.Errorf("the page does not say %q: %s", says, page)
		}
	}
}

func TestLoginIsRefused(t *testing.T) {
	w := withSessions(t, testCluster, SignIn{})
	w.must(model.OpDeleteToken, &fsm.DeleteToken{At: start, Name: "operator"})
	viewer := tokenText("viewer")
	for says, rec := range map[string]*httptest.ResponseRecorder{
		"does not know the credential": w.postLogin(viewer[:len(viewer)-4]+"aaaa", ""),
		"was revoked":                  w.postLogin(tokenText("operator"), ""),
		"cannot be read":               w.postLogin(viewer, strings.Repeat("x", 20_000)),
		"another site":                 w.postLogin(viewer, "", "Sec-Fetch-Site", "cross-site"),
	} {
		if rec.Code/100 != 4 || cookieOf(rec) != "" || rec.Header().Get("WWW-Authenticate") != "" || !strings.Contains(rec.Body.String(), says) {
			t.Errorf("want %q, got %d %v %s", says, rec.Code, rec.Header(), rec.Body)
		}
	}
}

func TestLoginRedirectsOnlyWithinTheCluster(t *testing.T) {
	w := withSessions(t, testCluster, SignIn{})
	for _, next := range []string{"https://other.test/", "//other.test", `ui/..\..\x`, "ui/../../x", "ui/%2e%2e/%2e%2e/x", "ui/\r\nX: y", "logout"} {
		if got := w.postLogin(tokenText("viewer"), next).Header().Get("Location"); got != "./ui/" {
			t.Errorf("next %q leads to %q", next, got)
		}
	}
	if page := w.call("GET", "/login?next="+url.QueryEscape(`ui/?"><b>`), nil).Body.String(); strings.Contains(page, "<b>") {
		t.Errorf("the page contains the parameter as markup: %s", page)
	}
}

func TestSessionEnds(t *testing.T) {
	for name, c := range map[string]struct {
		end  func(w *world, cookie string)
		says string
	}{
		"logout": {func(w *world, cookie string) { w.browse(cookie, "POST", "/logout", nil) }, "was signed out"},
		"admin":  {func(w *world, _ string) { w.as("admin", "POST", "/v1/sessions/end", api.EndSessions{Name: "viewer"}) }, "was signed out"},
		"all":    {func(w *world, _ string) { w.as("admin", "POST", "/v1/sessions/end", api.EndSessions{All: true}) }, "was signed out"},
		"revoke": {func(w *world, _ string) { w.as("admin", "DELETE", "/v1/tokens/viewer", nil) }, "was revoked"},
		"clock":  {func(w *world, _ string) { w.must(model.OpSetClock, &fsm.SetClock{At: start, Correction: -1e9}) }, "cluster time was set"},
	} {
		t.Run(name, func(t *testing.T) {
			w := withSessions(t, testCluster, SignIn{})
			cookie := w.signIn("viewer")
			blocked := w.background("GET", "/v1/jobs?index=1000000&wait=1m", "Cookie", cookie)
			w.blocked(1)
			c.end(w, cookie)
			wantError(t, within(t, "the blocked read ends", blocked), 401, api.CodeUnauthorized, c.says)
			wantError(t, w.browse(cookie, "GET", "/v1/jobs", nil), 401, api.CodeUnauthorized, c.says)
		})
	}
}

func TestSessionValidity(t *testing.T) {
	keys := newKeys(t)
	w := withSessions(t, testCluster, SignIn{Keys: keys})
	cookie, other := w.signIn("viewer"), w.signIn("viewer")
	if rec := w.browse(other, "POST", "/logout", nil); rec.Code != 200 || rec.Result().Cookies()[0].MaxAge >= 0 {
		t.Errorf("logout: %d %v", rec.Code, rec.Header())
	}
	answer[api.Identity](t, w.browse(cookie, "GET", "/v1/whoami", nil), 200)
	_, credential, _ := strings.Cut(cookie, "=")
	use := func(w *world, credential string) int {
		return w.call("GET", "/v1/whoami", nil, "Authorization", "Bearer "+credential).Code
	}
	got := []int{
		use(withSessions(t, testCluster, SignIn{Keys: keys}), credential),
		use(withSessions(t, strings.Replace(testCluster, "8", "9", 1), SignIn{Keys: keys}), credential),
		use(withSessions(t, testCluster, SignIn{}), credential),
		use(w, credential[:60]+credential[64:]),
	}
	if diff := cmp.Diff([]int{200, 401, 401, 401}, got); diff != "" {
		t.Errorf("another node, another cluster, another key, a damaged session (-want +got):\n%s", diff)
	}
	w.replaying.Store(true)
	wantError(t, w.browse(cookie, "GET", "/v1/whoami", nil), 503, api.CodeNoLeader)
	w.replaying.Store(false)
	w.advance(12 * time.Hour)
	wantError(t, w.browse(cookie, "GET", "/v1/whoami", nil), 401, api.CodeUnauthorized, "has expired")
}

func TestCookieNeedsTheSameOrigin(t *testing.T) {
	w := withSessions(t, testCluster, SignIn{})
	w.putJob(spec("a"), time.Minute)
	cookie := w.signIn("admin")
	for _, header := range [][]string{{}, {"Sec-Fetch-Site", "same-site"}, {"Origin", "https://other.test"}} {
		for _, path := range []string{"/v1/jobs/a/pause", "/logout"} {
			wantError(t, w.call("POST", path, nil, append(header, "Cookie", cookie)...), 403, api.CodeForbidden)
		}
	}
}

func TestSessionIsForwardedAsBearer(t *testing.T) {
	w := withSessions(t, testCluster, SignIn{})
	cookie := w.signIn("admin")
	var forwarded http.Header
	w.api.cfg.Forward = http.HandlerFunc(func(rw http.ResponseWriter, r *http.Request) {
		forwarded = r.Header
		rw.WriteHeader(http.StatusServiceUnavailable)
	})
	w.api.rewire()
	w.leader.Store(false)
	rec := w.browse(cookie, "POST", "/logout", nil)
	if _, credential, _ := strings.Cut(cookie, "="); forwarded.Get("Authorization") != "Bearer "+credential || forwarded.Get("Cookie") != "" {
		t.Errorf("forwarded with %v", forwarded)
	}
	if cookies := rec.Result().Cookies(); rec.Code != 503 || len(cookies) != 1 || cookies[0].MaxAge >= 0 {
		t.Errorf("a logout that fails must still delete the cookie: %d %v", rec.Code, rec.Header())
	}
}

func TestWhoIsAskedToSignIn(t *testing.T) {
	page := []string{"Sec-Fetch-Site", "none", "Sec-Fetch-Mode", "navigate"}
	w := withSessions(t, testCluster, SignIn{})
	w.must(model.OpDeleteToken, &fsm.DeleteToken{At: start, Name: "operator"})
	open := newWorld(t)
	open.api.cfg.SignIn.Keys = newKeys(t)
	open.lock(false)
	for name, c := range map[string]struct {
		rec  *httptest.ResponseRecorder
		want string
	}{
		"program":          {w.call("GET", "/ui/", nil, "Accept", "text/html"), `Basic realm="rota"`},
		"script":           {w.browse("", "GET", "/v1/jobs", nil), `Bearer realm="rota"`},
		"page":             {w.call("GET", "/ui/jobs/a?b=c", nil, page...), "../../login?next=ui%2Fjobs%2Fa%3Fb%3Dc"},
		"named prefix":     {w.call("GET", "/", nil, append(page, "X-Forwarded-Prefix", "/rota")...), "/rota/login?next="},
		"unsafe prefix":    {w.call("GET", "/", nil, append(page, "X-Forwarded-Prefix", "//other.test")...), "./login?next="},
		"page with Basic":  {w.as("operator", "GET", "/ui/", nil, page...), `Basic realm="rota"`},
		"asks for Basic":   {w.call("GET", "/login?basic", nil, page...), `Basic realm="rota"`},
		"open cluster":     {open.call("GET", "/ui/", nil, page...), ""},
		"open, login page": {open.call("GET", "/login", nil, page...), "./ui/"},
	} {
		if got := c.rec.Header().Get("WWW-Authenticate") + c.rec.Header().Get("Location"); got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}

func TestAddressBehindProxy(t *testing.T) {
	w := withSessions(t, testCluster, SignIn{TrustedProxies: []netip.Prefix{netip.MustParsePrefix("192.0.2.0/28")}})
	for _, c := range []struct{ peer, header, want string }{
		{"192.0.2.1", "198.51.100.7", "198.51.100.7"},
		{"192.0.2.1", "203.0.113.9, 198.51.100.7, 192.0.2.2", "198.51.100.7"},
		{"192.0.2.1", "nonsense", "192.0.2.1"},
		{"192.0.2.99", "198.51.100.7", "192.0.2.99"},
	} {
		r := request(t, "GET", "/", nil, "X-Forwarded-For", c.header)
		r.RemoteAddr = c.peer + ":1234"
		if got := w.api.pipeline.Guard.AddressOf(r); got != c.want {
			t.Errorf("%+v: got %s", c, got)
		}
	}
}
