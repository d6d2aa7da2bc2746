package httpapi

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"flag"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"regexp"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/auth"
)

var update = flag.Bool("update", false, "write the golden files anew")

// fakeAccess is a key file whose admin credential is "key".
type fakeAccess struct{ required, keyed atomic.Bool }

func (a *fakeAccess) Required() bool                 { return a.required.Load() }
func (a *fakeAccess) Secured() bool                  { return a.required.Load() }
func (a *fakeAccess) Keyed() bool                    { return a.keyed.Load() }
func (a *fakeAccess) IsAdmin(credential string) bool { return credential == "key" }

// lock gives a world a key file, and secures it or leaves it open.
func (w *world) lock(required bool) *fakeAccess {
	access := &fakeAccess{}
	access.required.Store(required)
	access.keyed.Store(true)
	w.api.cfg.Access = access
	w.api.rewire()
	return access
}

// secured is a world that requires a credential, with tokens of each kind.
func secured(t testing.TB) (*world, *fakeAccess) {
	w := newWorld(t)
	w.must(model.OpRaiseFormat, &fsm.RaiseFormat{Format: model.Format})
	for _, tok := range []model.Token{
		{Name: "viewer", Role: model.RoleViewer},
		{Name: "operator", Role: model.RoleOperator, Namespaces: []string{"default"}},
		{Name: "applier", Role: model.RoleOperator, Namespaces: []string{"default"}, Users: []string{"www"}},
		{Name: "admin", Role: model.RoleAdmin},
	} {
		w.token(tok)
	}
	return w, w.lock(true)
}

// token puts a token into the log; text is what its owner holds.
func (w *world) token(t model.Token) {
	w.t.Helper()
	text, err := model.ParseToken(tokenText(t.Name))
	if err != nil {
		w.t.Fatal(err)
	}
	t.ID, t.Digest = text.ID, model.TokenDigest(text.Secret)
	w.must(model.OpPutToken, &fsm.PutToken{At: start, Token: t})
}

func tokenText(name string) string {
	part := func(n int) string {
		return model.TokenPart([]byte((name + strings.Repeat(".", 40))[:n]))
	}
	return model.TokenText{Pin: strings.Repeat("p", 26), ID: part(model.TokenIDBytes), Secret: part(model.TokenSecretBytes)}.String()
}

// as calls with the token of that name.
func (w *world) as(name, method, path string, body any, header ...string) *httptest.ResponseRecorder {
	w.t.Helper()
	return w.call(method, path, body, append(header, "Authorization", "Bearer "+tokenText(name))...)
}

var certified = &tls.ConnectionState{PeerCertificates: []*x509.Certificate{{}}}

// TestRoles tries every route with each role, and compares the results with a file. The requests are about a job and a run
// of the default namespace. The runner has started that run. A column with * is for another job or another namespace.
func TestRoles(t *testing.T) {
	var list strings.Builder
	w, _ := secured(t)
	fmt.Fprintf(&list, "%-6s %-56s %-8s %-8s %-8s %-8s %-8s %-8s %-8s %-8s %s\n", "", "", "nobody", "runner", "runner*", "viewer", "operator", "--as", "--as*", "admin", "node")
	rows := append(w.api.table(), route{method: "GET", path: "/x", needs: auth.Viewers}, route{method: "PUT", path: "/v1/runs", needs: auth.Viewers})
	slices.SortFunc(rows, func(a, b route) int { return strings.Compare(a.path+a.method, b.path+b.method) })
	for _, row := range rows {
		if row.needs < auth.Anybody || row.needs > auth.Nodes {
			t.Errorf("%s %s has no role", row.method, row.path)
		}
		fmt.Fprintf(&list, "%-6s %-56s", row.method, row.path)
		for _, who := range []string{"", "runner", "neighbor", "viewer", "operator", "applier", "outsider", "admin", "node"} {
			fmt.Fprintf(&list, " %-8s", tryRoute(t, row, who))
		}
		list.WriteString("\n")
	}
	got := regexp.MustCompile(` +\n`).ReplaceAllString(list.String(), "\n")
	const file = "testdata/roles.golden"
	if *update {
		if err := os.WriteFile(file, []byte(got), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	want, err := os.ReadFile(file)
	if err != nil {
		t.Fatalf("%v; run the test with -update and review the file", err)
	}
	if diff := cmp.Diff(string(want), got); diff != "" {
		t.Errorf("(-file +now):\n%s", diff)
	}
}

// tryRoute returns whether somebody may use a route.
func tryRoute(t *testing.T, row route, who string) string {
	w, _ := secured(t)
	w.runner("runner", key("x"))
	w.runner("neighbor", key("y"))
	w.token(model.Token{Name: "outsider", Role: model.RoleOperator, Namespaces: []string{"web"}, Users: []string{"www"}, Isolated: true})
	w.putJob(spec("x"), 0)
	const run = "01JN0000000000000000000001"
	if _, _, err := w.applyBy(&model.Actor{Kind: model.ActorToken, Name: "runner"}, model.OpStartRun, &fsm.StartRun{At: start, ID: run, Job: key("x")}); err != nil {
		t.Fatal(err)
	}
	method := strings.Replace(row.method, "GET", "HEAD", 1) // which ends
	if row.method == anyMethod {
		method = "POST"
	}
	path := strings.NewReplacer("{$}", "", "{name}", "x", "{id}", run, "{run}", "x", "{task}", "x", "{shard}", "0", "{attempt}", "1").Replace(row.path)
	r := request(t, method, path, nil)
	switch who {
	case "":
	case "node":
		r.TLS = certified
	default:
		r.Header.Set("Authorization", "Bearer "+tokenText(who))
	}
	rec := httptest.NewRecorder()
	body := &unread{}
	r.Body = body
	w.api.ServeHTTP(rec, r)
	switch rec.Code {
	case 401, 403:
		if body.read {
			t.Errorf("%s %s as %q: the body was read before the answer %d", method, path, who, rec.Code)
		}
		if (rec.Code == 401) != (rec.Header().Get("WWW-Authenticate") == `Basic realm="rota"`) {
			t.Errorf("%s %s: %d with WWW-Authenticate %q", method, path, rec.Code, rec.Header().Get("WWW-Authenticate"))
		}
		return fmt.Sprint(rec.Code)
	case 404:
		if who == "neighbor" || who == "outsider" {
			return "404"
		}
	}
	return "yes"
}

// unread notices whether a body is read.
type unread struct{ read bool }

func (b *unread) Read([]byte) (int, error) { b.read = true; return 0, io.EOF }
func (b *unread) Close() error             { return nil }

func TestCredentials(t *testing.T) {
	w, access := secured(t)
	basic := func(password string) string {
		r, _ := http.NewRequest("GET", "/", nil)
		r.SetBasicAuth("whoever", password)
		return r.Header.Get("Authorization")
	}
	viewer := tokenText("viewer")
	w.token(model.Token{Name: "old", Role: model.RoleViewer, ExpiresAt: start + 1})
	w.token(model.Token{Name: "gone", Role: model.RoleViewer})
	w.must(model.OpDeleteToken, &fsm.DeleteToken{At: start, Name: "gone"})
	w.api.cfg.Clock = func() model.Time { return start + 1 }
	w.api.rewire()
	for _, c := range []struct {
		name, header   string
		secured, open  int
		securedMessage string
	}{
		{"none", "", 401, 200, "requires a credential: set ROTA_TOKEN"},
		{"bearer", "Bearer " + viewer, 200, 200, ""},
		{"a browser", basic(viewer), 200, 200, ""},
		{"the key file", "bearer key", 200, 200, ""},
		{"a proxy's own", basic("x"), 401, 200, "does not know the credential"},
		{"another scheme", "Digest " + viewer, 401, 200, "requires a credential"},
		{"a wrong secret", "Bearer " + viewer[:len(viewer)-3] + "aaa", 401, 200, "does not know the credential"},
		{"expired", "Bearer " + tokenText("old"), 401, 401, "this token has expired (old, on 2026-03-01)"},
		{"revoked", "Bearer " + tokenText("gone"), 401, 401, "this token was revoked (gone, on 2026-03-01)"},
		{"a wrong secret of a revoked one", "Bearer " + tokenText("gone")[:93] + "aaa", 401, 200, "does not know the credential"},
	} {
		access.required.Store(true)
		rec := w.call("GET", "/v1/jobs", nil, "Authorization", c.header)
		if rec.Code != c.secured || !strings.Contains(rec.Body.String(), c.securedMessage) {
			t.Errorf("%s: secured: %d %s", c.name, rec.Code, rec.Body)
		}
		access.required.Store(false)
		if rec := w.call("GET", "/v1/jobs", nil, "Authorization", c.header); rec.Code != c.open {
			t.Errorf("%s: open: %d %s", c.name, rec.Code, rec.Body)
		}
	}
}

// TestOpenClusterHoldsTokens: who tries a token in an open cluster sees what it may do.
func TestOpenClusterHoldsTokens(t *testing.T) {
	w, access := secured(t)
	access.required.Store(false)
	wantError(t, w.as("viewer", "POST", "/v1/jobs/a/run", nil), 403, api.CodeForbidden, "token viewer is a viewer", "an operator or an admin")
	wantError(t, w.as("operator", "PUT", "/v1/jobs", jobFile("a")), 403, api.CodeForbidden, "--as USER")
	if rec := w.call("PUT", "/v1/jobs", jobFile("a")); rec.Code != 200 {
		t.Errorf("without a credential: %d %s", rec.Code, rec.Body)
	}
}

func TestOperatorKeepsToItsNamespaces(t *testing.T) {
	w, _ := secured(t)
	for _, ns := range []string{"default", "ops"} {
		s := spec("a")
		s.Namespace = ns
		w.putJob(s, 0)
	}
	const other, own = "01JN0000000000000000000001", "01JN0000000000000000000002"
	w.must(model.OpStartRun, &fsm.StartRun{At: start, ID: other, Job: model.JobKey{Namespace: "ops", Name: "a"}})
	w.must(model.OpStartRun, &fsm.StartRun{At: start, ID: own, Job: key("a")})
	for _, call := range []string{
		"POST /v1/jobs/a/run?namespace=ops", "POST /v1/jobs/a/pause?namespace=ops", "POST /v1/jobs/a/resume?namespace=ops",
		"DELETE /v1/jobs/a?namespace=ops", "POST /v1/runs/" + other + "/cancel", "POST /v1/runs/" + other + "/retry",
	} {
		method, path, _ := strings.Cut(call, " ")
		wantError(t, w.as("applier", method, path, nil), 403, api.CodeForbidden, "limited to the namespaces default, and cannot make changes in ops")
	}
	wantError(t, w.as("applier", "POST", "/v1/heal?namespace=*&from=1h", nil), 403, api.CodeForbidden, "cannot make changes in all namespaces: choose one")
	if rec := w.as("operator", "POST", "/v1/runs/"+own+"/cancel", nil); rec.Code != 200 {
		t.Errorf("its own run: %d %s", rec.Code, rec.Body)
	}
	if rec := w.as("admin", "POST", "/v1/runs/"+other+"/cancel", nil); rec.Code != 200 {
		t.Errorf("an admin: %d %s", rec.Code, rec.Body)
	}
}

// TestApplierKeepsToItsUsers: by whatever way it comes, no job of an operator's runs as another
// user.
func TestApplierKeepsToItsUsers(t *testing.T) {
	w, _ := secured(t)
	job := func(user string) model.JobSpec {
		s := spec("a")
		s.Tasks[0] = model.Task{Name: "main", Driver: model.DriverExec, Command: "/bin/true", User: user}
		return s
	}
	hook := job("www")
	hook.Notify = []model.Notify{{Kind: model.NotifyExec, On: []string{model.EventFailure}, Command: "/bin/true"}}
	elsewhere := job("www")
	elsewhere.Namespace = "ops"
	w.putJob(job("root"), 0)
	for name, c := range map[string]struct {
		body any
		want string
	}{
		"no user":            {api.PutJobs{Jobs: []model.JobSpec{job("")}}, `task "main" names no user`},
		"a change of root's": {api.PutJobs{Jobs: []model.JobSpec{job("root")}}, `task "main" runs as root`},
		"a hook":             {api.PutJobs{Jobs: []model.JobSpec{hook}}, "notify[0]"},
		"another namespace":  {api.PutJobs{Jobs: []model.JobSpec{elsewhere}}, "cannot make changes in ops"},
		"one of two":         {api.PutJobs{Jobs: []model.JobSpec{job("www"), elsewhere}}, "cannot make changes in ops"},
		"a pool":             {api.PutJobs{Jobs: []model.JobSpec{job("www")}, Pools: []model.PutPool{{Name: "db", Limit: 1}}}, "only an admin may change pools"},
	} {
		for _, path := range []string{"/v1/jobs", "/v1/jobs?dry_run"} {
			if rec := w.as("applier", "PUT", path, c.body); rec.Code != 403 || !strings.Contains(rec.Body.String(), strings.ReplaceAll(c.want, `"`, `\"`)) {
				t.Errorf("%s: %s: %d %s", name, path, rec.Code, rec.Body)
			}
		}
	}
	if rec := w.as("applier", "PUT", "/v1/jobs", api.PutJobs{Jobs: []model.JobSpec{job("www")}}); rec.Code != 200 {
		t.Errorf("its own user: %d %s", rec.Code, rec.Body)
	}
}

// TestParamsAreNoCommands: who may only run a job cannot have it run something else.
func TestParamsAreNoCommands(t *testing.T) {
	w, _ := secured(t)
	s := spec("a")
	s.Tasks[0] = model.Task{Name: "main", Driver: model.DriverShell, Command: "greet ${params.who}"}
	s.Params = []model.Param{{Name: "who", Default: new("ann")}}
	w.putJob(s, 0)
	given := `{"params": {"who": "x; id"}}`
	for _, who := range []string{"operator", "applier"} {
		wantError(t, w.as(who, "POST", "/v1/jobs/a/run", given), 403, api.CodeForbidden, `param "who"`, `task "main"`, "one_of", "$ROTA_PARAM_WHO")
	}
	if rec := w.as("admin", "POST", "/v1/jobs/a/run", given); rec.Code != 201 {
		t.Errorf("an admin: %d %s", rec.Code, rec.Body)
	}
}

// TestForwardedCredentials: a credential goes on over TLS alone, and the leader holds a token to
// its role all the same.
func TestForwardedCredentials(t *testing.T) {
	follower, access := secured(t)
	leader, leaderAccess := secured(t)
	leader.putJob(spec("a"), 0)
	follower.leader.Store(false)
	var sent http.Header
	follower.api.cfg.Forward = http.HandlerFunc(func(rw http.ResponseWriter, r *http.Request) {
		sent = r.Header.Clone()
		r.Header.Set("X-Forwarded-For", strings.TrimSuffix(r.RemoteAddr, ":0"))
		if access.Required() {
			r.TLS = certified
		}
		leader.api.ServeHTTP(rw, r.WithContext(context.Background()))
	})
	follower.api.rewire()
	for _, required := range []bool{true, false} {
		access.required.Store(required)
		leaderAccess.required.Store(required)
		rec := follower.as("operator", "POST", "/v1/jobs/a/pause", nil)
		if rec.Code != 200 || (sent.Get("Authorization") != "") != required {
			t.Errorf("secured %t: %d %s, sent %v", required, rec.Code, rec.Body, sent)
		}
		rec = follower.as("operator", "POST", "/v1/jobs/a/resume?namespace=ops", nil)
		wantError(t, rec, 403, api.CodeForbidden, "cannot make changes in ops")
		rows := slices.Collect(leader.store.Read().Audit())
		if len(rows) == 0 || rows[0].Name != "operator" || rows[0].Claimed == required || rows[0].Address != "192.0.2.1" {
			t.Errorf("secured %t: the audit says %+v", required, rows)
		}
		leader.must(model.OpSetPaused, &fsm.SetPaused{At: start, Job: key("a")})
	}
}

// TestForwardedForIsHearsay: only nodes are believed where a request comes from.
func TestForwardedForIsHearsay(t *testing.T) {
	w, access := secured(t)
	r := request(t, "GET", "/", nil, "X-Forwarded-For", "10.0.0.1, 10.0.0.2")
	if got := w.api.pipeline.Guard.AddressOf(r); got != "192.0.2.1" {
		t.Errorf("secured: %s", got)
	}
	r.TLS = certified
	if got := w.api.pipeline.Guard.AddressOf(r); got != "10.0.0.2" {
		t.Errorf("of a node: %s", got)
	}
	r.TLS = nil
	access.required.Store(false)
	if got := w.api.pipeline.Guard.AddressOf(r); got != "10.0.0.2" {
		t.Errorf("open: %s", got)
	}
}

// pin gives the cluster the key that people's connections see.
func (w *world) pin(pin string) {
	w.t.Helper()
	w.must(model.OpKeepPublicKey, &fsm.KeepPublicKey{Pin: pin, Sealed: []byte("sealed")})
}
