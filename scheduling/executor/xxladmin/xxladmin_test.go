package xxladmin

import (
	"context"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"reflect"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/fsmtest"
	"github.com/rota-scheduler/rota/fsm/mask"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/tick"
)

// admin is a listener and a leader with the apps billing (token "b") and mail (token "m"), both for 10.0.0.0/16.
type admin struct {
	t        testing.TB
	state    *fsmtest.State
	registry *Registry
	listener *Listener
	noLeader atomic.Bool
	// params are those of the handler. They may refer to the param p, which holds a secret.
	params string
}

func newAdmin(t testing.TB) *admin {
	a, logger := &admin{t: t, state: fsmtest.New(t)}, slog.New(slog.DiscardHandler)
	a.declare(model.DefaultNamespace, "billing", "b")
	a.declare(model.DefaultNamespace, "mail", "m")
	a.registry = NewRegistry(RegistryConfig{
		Store: a.state.Store, Now: func() model.Time { return model.At(time.Now()) }, Logger: logger,
		Barrier: func(context.Context) error { return nil },
		Propose: func(_ context.Context, op model.Opcode, command any) (any, uint64, error) {
			result, index := a.state.Entry(op, command)
			return result.Value, index, result.Err
		},
	})
	a.listener = NewListener(ListenerConfig{
		Store: a.state.Store, Logger: logger, Ready: func() bool { return true },
		Token: func(_ *fsm.View, app *model.ExecutorApp) (string, error) { return app.TokenSecret, nil },
		ToLeader: func(ctx context.Context, req *Request) (Response, error) {
			if a.noLeader.Load() {
				return Response{}, errors.New("no leader")
			}
			return a.registry.Take(ctx, req)
		},
	})
	return a
}

func (a *admin) declare(namespace, name, token string) {
	a.state.Do(model.OpApplyDeclared, model.ApplyDeclared{Apps: []model.ExecutorApp{{Namespace: namespace, Name: name, TokenSecret: token, Networks: []string{"10.0.0.0/16", "169.254.0.0/16"}}}})
}

type request struct{ route, token, from, header, body string }

// send returns the code and the message of the response.
func (a *admin) send(req request) string {
	a.t.Helper()
	r := httptest.NewRequestWithContext(a.t.Context(), http.MethodPost, "/xxl-job-admin/api/"+req.route, strings.NewReader(req.body))
	if r.RemoteAddr = "10.0.0.7:4000"; req.from != "" {
		r.RemoteAddr = req.from
	}
	if r.Header.Set("XXL-JOB-ACCESS-TOKEN", req.token); req.header != "" {
		r.Header.Set(req.header, "x")
	}
	w := httptest.NewRecorder()
	a.listener.ServeHTTP(w, r)
	var resp struct {
		Code int
		Msg  string
	}
	if err := json.Unmarshal(w.Body.Bytes(), &resp); err != nil || w.Code != http.StatusOK {
		a.t.Fatalf("status %d: %s", w.Code, w.Body)
	}
	return strings.TrimSpace(fmt.Sprint(resp.Code, " ", resp.Msg))
}

func (a *admin) succeed(route, body string) {
	a.t.Helper()
	if got := a.send(request{route: route, token: "b", body: body}); got != "200" {
		a.t.Fatalf("%s %s: %s", route, body, got)
	}
}

func registrationOf(app, address string) string {
	return fmt.Sprintf(`{"registryGroup":"EXECUTOR","registryKey":%q,"registryValue":%q}`, app, address)
}

func (a *admin) executors() []string {
	return a.state.Store.Read().ExecutorAddresses(fsmtest.Key("billing"))
}

// arm arms a call of the app billing, and returns its logId.
func (a *admin) arm(run string) int64 {
	job := fsmtest.Spec("a")
	job.Tasks = []model.Task{{Name: "main", Driver: model.DriverXXLJob, Handler: &model.Handler{App: "billing", Name: "h", Params: a.params}}}
	job.Params = []model.Param{{Name: "p", Default: new("")}}
	a.state.Register(1, "n1", 1, 100)
	a.state.Put(1, job)
	a.succeed("registry", registrationOf("billing", "http://10.0.0.7:9999/"))
	params := map[string]string{"p": "hunter2"}
	a.state.Do(model.OpStartRun, fsm.StartRun{At: 1, ID: run, Job: job.Key(), Params: params, Masked: model.MaskParams(params, mask.New([]string{"hunter2"}))})
	a.state.Do(model.OpArmShards, fsm.ArmShards{At: 1, Placements: []fsm.Placement{{AttemptRef: model.AttemptRef{RunID: run, Task: "main"}, Node: "n1", Incarnation: 1}}})
	return a.call(run).LogID
}

func (a *admin) call(run string) *model.HandlerCall {
	return a.state.Store.Read().Shard(run, "main", 0).Current.Call
}

// hexSealer hides values from a search.
type hexSealer struct{ fsm.Sealer }

func (hexSealer) Seals() bool { return true }

func (hexSealer) Seal(_ []model.ValueKey, value []byte) ([]byte, error) {
	return hex.AppendEncode(nil, value), nil
}

func (hexSealer) Open(_ []model.ValueKey, sealed []byte) ([]byte, error) {
	return hex.AppendDecode(nil, sealed)
}

func TestAMessageThatMayRepeatASecretIsSealed(t *testing.T) {
	a := newAdmin(t)
	a.params = "${params.p}"
	a.state.Store.SetSealer(hexSealer{})
	a.succeed("callback", fmt.Sprintf(`[{"logId":%d,"handleCode":200,"handleMsg":"got hunter2"}]`, a.arm("r")))
	stored := a.call("r").Result
	if opened, err := a.state.Store.Read().OpenResult(stored); err != nil || opened.Message != "got hunter2" || stored.Message != "" {
		t.Errorf("the result is %+v, and opened %+v, %v", stored, opened, err)
	}
}

func TestBadRequestsChangeNothing(t *testing.T) {
	a := newAdmin(t)
	a.declare("x", "twin", "t")
	a.declare("y", "twin", "t")
	done, open := a.arm("done"), a.arm("open")
	result := func(id int64) string { return fmt.Sprintf(`{"logId":%d,"handleCode":200}`, id) }
	a.succeed("callback", "["+result(done)+"]")
	good, callback := registrationOf("billing", "http://10.0.0.8:9999"), "["+result(open)+"]"
	register := func(address string) request {
		return request{route: "registry", token: "b", body: registrationOf("billing", address)}
	}
	before := a.state.Store.Index()
	for name, c := range map[string]struct {
		request
		want string
	}{
		"wrong token":          {request{route: "registry", token: "x", body: good}, "500 rota: the access token is wrong"},
		"no token":             {request{route: "callback", body: callback}, "500 rota: the access token is wrong"},
		"other network":        {request{route: "callback", token: "b", from: "10.1.0.7:4000", body: callback}, "allows the address 10.1.0.7"},
		"token of another app": {request{route: "registry", token: "m", body: good}, `does not belong to an app named "billing"`},
		"removal by another":   {request{route: "registryRemove", token: "m", body: registrationOf("billing", "http://10.0.0.7:9999")}, "does not belong"},
		"ambiguous token":      {request{route: "registry", token: "t", body: registrationOf("twin", "http://10.0.0.8")}, "several namespaces"},
		"address outside":      {register("http://10.1.0.8:9999"), "10.1.0.8 is outside the networks of app billing"},
		"name outside":         {register("http://localhost:9999"), "localhost is outside the networks"},
		"link-local address":   {register("http://169.254.1.1"), "is outside the networks"},
		"user in the address":  {register("http://10.0.0.8@10.1.0.8"), "is not a URL of the form"},
		"query in the address": {register("http://10.0.0.8/admin?x="), "is not a URL of the form"},
		"other scheme":         {register("file:///etc"), "is not a URL of the form"},
		"version 3.5":          {request{route: "registry", token: "b", header: "XXL-JOB-APPNAME", body: good}, "XXL-JOB 3.5"},
		"version 2.1":          {request{route: "registry", header: "XXL-RPC-ACCESS-TOKEN", body: good}, "XXL-JOB 2.1"},
		"other route":          {request{route: "triggerJob", token: "b", body: good}, "serves only POST /api/registry"},
		"not JSON":             {request{route: "callback", token: "b", body: "[{"}, "is not in the form"},
		"oversized":            {request{route: "callback", token: "b", body: callback + strings.Repeat(" ", maxCallbackBytes)}, "500 rota: the request is larger than"},
		"too many":             {request{route: "callback", token: "b", body: "[" + strings.Repeat("{},", maxCallbacks) + result(open) + "]"}, "at most 10000"},
		"no code":              {request{route: "callback", token: "b", body: "[" + result(open) + `,{"logId":1}]`}, "callback 2 of the request needs"},
		"unknown attempt":      {request{route: "callback", token: "b", body: "[" + result(7) + "]"}, "200 rota: ignored 1 of 1 callbacks, such as logId 7"},
		"repeated callback":    {request{route: "callback", token: "b", body: "[" + result(done) + "]"}, "200 rota: ignored 1 of 1"},
		"attempt of another":   {request{route: "callback", token: "m", body: callback}, "200 rota: ignored 1 of 1"},
	} {
		if got := a.send(c.request); !strings.Contains(got, c.want) || a.state.Store.Index() != before {
			t.Errorf("%s: %q at index %d; want %q at %d", name, got, a.state.Store.Index(), c.want, before)
		}
	}
}

func TestCallbacksOfEachVersion(t *testing.T) {
	long := strings.Repeat("长", model.MaxHandlerMessage)
	const wrapper = "java.lang.reflect.InvocationTargetException"
	for form, want := range map[string]model.HandlerResult{
		`"handleCode":500,"handleMsg":"` + wrapper + `\r\n\tat ` + long + `\r\nCaused by: a.B: down\nCaused by: c.D"`: {Code: 500, Message: "a.B: down\nCaused by: c.D"},
		`"handleCode":500,"handleMsg":"` + wrapper + `"`:                                                              {Code: 500, Message: wrapper},

		`"executeResult":{"code":500,"msg":"2.2"}`:                  {Code: 500, Message: "2.2"},
		`"logDateTim":1,"handleCode":502,"handleMsg":"2.3"`:         {Code: 502, Message: "2.3"},
		`"handleCode":200,"handleMsg":null`:                         {Code: 200},
		`"handleCode":0,"executeResult":{"code":200,"msg":{"n":1}}`: {Code: 200, Message: `{"n":1}`},
		`"handleCode":200,"handleMsg":"` + long + `"`:               {Code: 200, Message: long[:model.MaxHandlerMessage/3*3], Clipped: true},
	} {
		a := newAdmin(t)
		a.succeed("callback", fmt.Sprintf(`[{"logId":%d,%s}]`, a.arm("r"), form))
		if got := a.call("r").Result; !reflect.DeepEqual(*got, want) {
			t.Errorf("%.60s: %.80v", form, *got)
		}
	}
}

func TestRenewalsWriteNothing(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const executors = 1000
		a := newAdmin(t)
		go func() { _ = a.registry.Run(t.Context()) }()
		renew := func(from int) {
			for i := from; i < executors; i++ {
				a.succeed("registry", registrationOf("billing", fmt.Sprintf("10.0.%d.%d:9999/", i/250, i%250)))
			}
			tick.Sleep(t.Context(), 30*time.Second)
		}
		renew(0)
		before := a.state.Store.Index()
		for range 4 {
			renew(0)
		}
		renew(1)
		if index := a.state.Store.Index(); index != before || len(a.executors()) != executors {
			t.Fatalf("%d entries, and %d executors", index-before, len(a.executors()))
		}
		renew(1)
		renew(1)
		if got := a.executors(); a.state.Store.Index() != before+1 || len(got) != executors-1 || got[0] != "http://10.0.0.100:9999" {
			t.Errorf("after one has stopped renewing: %d entries, and %d executors", a.state.Store.Index()-before, len(got))
		}
		if a.succeed("registryRemove", registrationOf("billing", "http://10.0.0.1:9999")); len(a.executors()) != executors-2 {
			t.Error("an executor that has unregistered remains")
		}
	})
}

func TestRequestsWithoutALeader(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		a := newAdmin(t)
		id := a.arm("r")
		a.noLeader.Store(true)
		a.succeed("registry", registrationOf("billing", "http://10.0.0.7:9999"))
		if got := a.send(request{route: "registry", token: "b", body: registrationOf("billing", "http://10.0.0.8")}); !strings.HasPrefix(got, "500 rota: the cluster has no leader") {
			t.Errorf("a new executor: %s", got)
		}
		time.AfterFunc(time.Minute, func() { a.noLeader.Store(false) })
		if a.succeed("callback", fmt.Sprintf(`[{"logId":%d,"handleCode":200}]`, id)); !a.call("r").HasResult() {
			t.Error("a callback was acknowledged before it was committed")
		}
	})
}

func FuzzParseAddress(f *testing.F) {
	for _, seed := range []string{"http://10.0.0.1:9999/", "10.0.0.1:80/job", "https://[::1]/a//", "http://a@b", "//"} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, text string) {
		address, host, err := parseAddress(text)
		if err != nil {
			return
		}
		req, err := http.NewRequestWithContext(t.Context(), http.MethodPost, address+"/run", http.NoBody)
		if err != nil || req.URL.Hostname() != host || !strings.HasSuffix(req.URL.Path, "/run") {
			t.Errorf("%q is accepted with the host %q, but is called as %v: %v", text, host, req, err)
		}
	})
}
