package browser

import (
	"encoding/json"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"path"
	"strings"
	"sync"
	"testing"

	"github.com/rota-scheduler/rota/test/cluster"
	"github.com/rota-scheduler/rota/transport/api"
)

const executorToken = "0123456789abcdef0123456789abcdef"

const executorApps = `executor_app "billing" {
  token    = secret("xxl-billing")
  networks = ["127.0.0.0/8"]
}
executor_app "archive" {
  token    = secret("xxl-archive")
  networks = ["127.0.0.1"]
}`

const handlerJob = `job "settle" {
  task "main" {
    driver  = "xxl-job"
    app     = "billing"
    handler = "settleHandler"
    params  = "time=${run.time}"
    routing = "broadcast"
    shards { max_parallel = 2 }
  }
}`

// standIn is an XXL-JOB executor on loopback whose handler prints one line and succeeds.
type standIn struct {
	t *testing.T
	// admin is the URL of the agent's port for executors, and address is the executor's own URL.
	admin, address string
	callbacks      sync.WaitGroup
}

func startStandIn(t *testing.T, admin string) *standIn {
	e := &standIn{t: t, admin: admin}
	server := httptest.NewServer(e)
	t.Cleanup(func() { server.Close(); e.callbacks.Wait() })
	e.address = server.URL
	return e
}

func (e *standIn) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	var call struct{ LogID, FromLineNum int64 }
	_ = json.NewDecoder(r.Body).Decode(&call) // a beat has no body
	response := `{"code": 200}`
	switch route := path.Base(r.URL.Path); {
	case route == "run":
		e.callbacks.Go(func() { e.post("callback", fmt.Sprintf(`[{"logId": %d, "handleCode": 200}]`, call.LogID)) })
	case route == "log" && call.FromLineNum == 1:
		response = `{"code": 200, "content": {"fromLineNum": 1, "toLineNum": 1, "logContent": "settled 12 invoices\n", "isEnd": true}}`
	}
	_, _ = io.WriteString(w, response)
}

// post sends a request to the agent, which must accept it.
func (e *standIn) post(route, body string) {
	request, _ := http.NewRequest(http.MethodPost, e.admin+"/api/"+route, strings.NewReader(body)) //nolint:noctx // a callback may outlive the test's context
	request.Header.Set("Content-Type", "application/json")
	request.Header.Set("XXL-JOB-ACCESS-TOKEN", executorToken)
	response, err := (&http.Client{Timeout: stepWithin}).Do(request)
	if err != nil {
		e.t.Error(err)
		return
	}
	defer response.Body.Close()
	var result struct {
		Code int
		Msg  string
	}
	if err := json.NewDecoder(response.Body).Decode(&result); err != nil || result.Code != http.StatusOK {
		e.t.Errorf("%s: %+v, %v", route, result, err)
	}
}

// registration is the body that registers or removes an executor. A suffix gives the stand-in a further address.
func (e *standIn) registration(suffix string) string {
	return fmt.Sprintf(`{"registryGroup": "EXECUTOR", "registryKey": "billing", "registryValue": %q}`, e.address+suffix)
}

func freeAddress(t *testing.T) string {
	l, err := new(net.ListenConfig).Listen(t.Context(), "tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer l.Close()
	return l.Addr().String()
}

// TestExecutors follows an app from its declaration to a long list of executors. It cannot use the scene of TestViews,
// because an open cluster cannot store the app's token.
//
//rota:suite long
func TestExecutors(t *testing.T) {
	listen := freeAddress(t)
	s := startSite(t, cluster.Options{Nodes: 1, KeyFile: cluster.NewKeyFile(t), Args: []string{"--xxl-job-listen", listen}})
	s.awaitSessions()
	s.base = strings.Replace(s.base, "http:", "https:", 1)
	s.browser.Allow(s.base)
	tab := s.browser.NewTab(t)
	tab.OpenDespiteWarning(s.base + "/ui/executors")
	enterToken(tab, s.token("ada", "--role", "admin"))
	tab.WaitText(".empty", "xxl_job_listen")
	keepPictures(tab, "executors-none")

	executor := startStandIn(t, "http://"+listen)
	s.declareApps(tab)
	executor.post("registry", executor.registration(""))
	tab.WaitText(".card tbody", executor.address)
	checkAppearance(t, tab, "executors")
	confirm(tab, "Delete")
	tab.WaitFor("the first app is deleted", `!document.querySelector("main tbody").textContent.includes("archive")`)

	s.runHandler(tab, executor.address)
	s.editHandler(tab)
	executor.post("registryRemove", executor.registration(""))
	goTo(tab, "Executors")
	tab.WaitText("tbody .badge", "no executor")
	scrollManyExecutors(tab, executor)
}

// checkAppearance applies the checks of TestViews for accessibility, translations and narrow screens to the open page.
func checkAppearance(t *testing.T, tab *Tab, name string) {
	t.Helper()
	keepPictures(tab, name)
	faults := tab.Axe()
	for _, language := range []string{"zh", "en"} {
		tab.Click(`header button[value=` + language + `]`)
		tab.WaitFor("the labels are whole and translated", fmt.Sprintf(
			`(bad => { if (bad.length) throw new Error(bad.join()); return true })(%s(%t))`, badLabels, language == "zh"))
	}
	tab.SetViewport(375, 740, false)
	tab.WaitFor(name+" fits the width", fitsTelephone)
	tab.SetViewport(1280, 800, false)
	if len(faults) > 0 {
		t.Errorf("%s: violations of accessibility: %q", name, faults)
	}
}

func (s *site) declareApps(tab *Tab) {
	goTo(tab, "Apply")
	fillIn(tab, ".cm-content", executorApps)
	tab.WaitText(".plan", "Executor app default/billing")
	s.apply(executorApps)
	goTo(tab, "Secrets")
	openAction(tab, "Set a secret", "name", "xxl-billing", "value", executorToken)
	submit(tab)
	goTo(tab, "Executors")
	tab.WaitText("tbody .badge", "token missing")
	tab.WaitText("tbody .badge", "no executor")
}

func (s *site) runHandler(tab *Tab, address string) {
	s.apply(handlerJob)
	s.show(tab, "/ui/jobs/default/settle")
	for _, text := range []string{"billing", "settleHandler", "time=${run.time}", "Broadcast"} {
		tab.WaitText("main tbody", text)
	}
	checkAppearance(s.t, tab, "handler-job")
	confirm(tab, "Run now")
	tab.WaitText(".heading .badge", "succeeded")
	tab.WaitText(".lines", "settled 12 invoices")
	tab.WaitText(".facts", address)
	run := decoded[api.Run](s.t, s.rota("status", Eval[string](tab, `location.pathname.split("/").pop()`), "-o", "json"))
	tab.WaitText(".facts", fmt.Sprint(run.Tasks[0].Items[0].Current.Call.LogID))
	checkAppearance(s.t, tab, "handler-run")
}

// editHandler checks that the form keeps a broadcast task as it is, and can change its routing.
func (s *site) editHandler(tab *Tab) {
	s.show(tab, "/ui/edit?job=default/settle")
	tab.WaitText(".plan[aria-busy=false]", "Nothing would change")
	fillIn(tab, "[name=handler]", "closeHandler")
	tab.WaitText(".plan[aria-busy=false] .changes", "closeHandler")
	keepPictures(tab, "handler-form")
	saveForm(tab)
	if diff := decoded[api.JobDiff](s.t, s.rota("diff", "settle", "-o", "json")); len(diff.Changes) != 1 {
		s.t.Errorf("the form has changed %+v", diff.Changes)
	}

	s.show(tab, "/ui/edit?job=default/settle")
	tab.WaitText(".review pre", "closeHandler")
	pickOption(tab, "[name=routing]", "failover")
	tab.WaitText(".plan[aria-busy=false] .changes", "failover")
	pickOption(tab, "[name=driver]", "shell")
	fillIn(tab, "[name=command]", "echo moved")
	tab.WaitText(".plan[aria-busy=false] .changes", "echo moved")
	pickOption(tab, "[name=driver]", "xxl-job")
	fillIn(tab, "[name=app]", "billing")
	fillIn(tab, "[name=handler]", "newHandler")
	tab.WaitText(".plan[aria-busy=false] .changes", "newHandler")
	saveForm(tab)
}

func scrollManyExecutors(tab *Tab, executor *standIn) {
	const senders = 20
	executors := size(1000, 250) // the list loads 200 rows at a time
	var sending sync.WaitGroup
	for first := range senders {
		sending.Go(func() {
			for i := first; i < executors; i += senders {
				executor.post("registry", executor.registration(fmt.Sprintf("/%04d", i)))
			}
		})
	}
	sending.Wait()
	tab.WaitFor("scrolling reaches the last executor", fmt.Sprintf(
		`(table => (table.scrollTop = 1e6, table.textContent.includes("/%04d")))(document.querySelector(".card .table"))`, executors-1))
	tab.WaitFor("only some rows are rendered", `document.querySelectorAll(".card tr").length < 100`)
	keepPicture(tab, "executors-many")
}
