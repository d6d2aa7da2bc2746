package browser

import (
	"encoding/pem"
	"fmt"
	"image/png"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/rota-scheduler/rota/test/cluster"
)

// samplePage is served at every path that sampleSite does not know.
const samplePage = `<!doctype html><html lang="en"><title>sample</title><link rel="icon" href="/icon.svg">
<meta name="viewport" content="width=device-width"><main><h1>Sample</h1><noscript><p>No scripts</p></noscript>
<a href="/next">Next page</a> <a href="/other">Next</a> <a href="/file">File</a>
<input aria-label="field" id="field"><div id="host"></div></main>`

const sampleWorker = `onconnect = ({ ports: [port] }) => port.onmessage = async ({ data }) => {
	if (data === "throw") { setTimeout(() => { throw new Error("in the worker") }); setTimeout(() => port.postMessage("thrown"), 50) }
	else port.postMessage(await (await fetch(data)).text())
}`

// askSampleWorker is the script that sends the worker a message, and gives its answer.
func askSampleWorker(message string) string {
	return fmt.Sprintf(`new Promise((resolve) => {
		const { port } = window.worker ??= new SharedWorker("/worker.js"); port.onmessage = (e) => resolve(e.data); port.postMessage(%q) })`, message)
}

// sampleSite demands a password, if it has one. Its path /strict has a Content-Security-Policy.
func sampleSite(password string) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if _, given, _ := r.BasicAuth(); given != password {
			w.Header().Set("WWW-Authenticate", `Basic realm="sample"`)
			http.Error(w, "who are you?", http.StatusUnauthorized)
			return
		}
		body := samplePage
		switch r.URL.Path {
		case "/strict":
			w.Header().Set("Content-Security-Policy", "default-src 'self'")
			body = strings.Replace(body, "<div", `<input aria-label="time" type="datetime-local"><div`, 1) // its icon is a data: URL
		case "/worker.js":
			w.Header().Set("Content-Type", "text/javascript")
			body = sampleWorker
		case "/file":
			w.Header().Set("Content-Disposition", `attachment; filename="a.txt"`)
			body = "content"
		case "/v1/data":
			body = "data"
		case "/missing":
			w.WriteHeader(http.StatusNotFound)
		}
		io.WriteString(w, body)
	})
}

func serveSample(t *testing.T) string {
	server := httptest.NewServer(sampleSite(""))
	t.Cleanup(server.Close)
	return server.URL
}

// spyTB is a test that may fail.
type spyTB struct {
	testing.TB
	reports  []string
	cleanups []func()
}

func (s *spyTB) Cleanup(f func()) { s.cleanups = append(s.cleanups, f) }

func (s *spyTB) Errorf(format string, args ...any) {
	s.reports = append(s.reports, fmt.Sprintf(format, args...))
}

func (s *spyTB) Fatalf(format string, args ...any) {
	s.Errorf(format, args...)
	runtime.Goexit()
}

// failureOf runs a test with its cleanups, and returns what it reports.
func failureOf(t *testing.T, test func(testing.TB)) string {
	spy := &spyTB{TB: t}
	var done sync.WaitGroup
	done.Go(func() { test(spy) })
	done.Wait()
	for _, cleanup := range slices.Backward(spy.cleanups) {
		cleanup()
	}
	return strings.Join(spy.reports, "\n")
}

func expectEval[T any](t *testing.T, tab *Tab, script string, want T) {
	t.Helper()
	if diff := cmp.Diff(want, Eval[T](tab, script)); diff != "" {
		t.Errorf("%s:\n%s", script, diff)
	}
}

//rota:suite long
func TestHarnessNoticesProblems(t *testing.T) {
	site, other := serveSample(t), serveSample(t)
	b := Start(t, Options{})
	const image = `const i = new Image(); i.src = %s; i.decode().catch(() => {})`
	for name, c := range map[string]struct{ path, script, want string }{
		"nothing":         {"/strict", `console.warn("w"); fetch("/missing")`, ""},
		"exception":       {"/", `setTimeout(() => { throw new Error("boom") })`, "exception: Error: boom"},
		"rejection":       {"/", `setTimeout(() => Promise.reject(new Error("late")))`, "exception: Error: late"},
		"console":         {"/", `console.error("bad", 7)`, `console: "bad" 7`},
		"alert":           {"/", `alert("hello")`, "alert: hello"},
		"inline style":    {"/strict", `document.body.setAttribute("style", "color: red")`, "CSP violation: style-src"},
		"caught eval":     {"/strict", `setTimeout(() => { try { eval("1") } catch {} })`, "CSP violation: script-src"},
		"another origin":  {"/", `fetch("` + other + `/x", { mode: "no-cors" })`, "leaves the origin: " + other + "/x"},
		"data":            {"/", fmt.Sprintf(image, `"data:image/svg+xml,<svg xmlns='http://www.w3.org/2000/svg'/>"`), "leaves the origin: data:"},
		"data, fetched":   {"/", `fetch("data:,x")`, "leaves the origin: data:,x"},
		"data, forbidden": {"/strict", fmt.Sprintf(image, `"data:image/png;base64,AAAA"`), "CSP violation: img-src"},
		"blob":            {"/", fmt.Sprintf(image, `URL.createObjectURL(new Blob(["x"]))`), "leaves the origin: blob:"},
	} {
		t.Run(name, func(t *testing.T) {
			got := failureOf(t, func(t testing.TB) {
				tab := b.NewTab(t)
				tab.Open(site + c.path)
				tab.Run(c.script)
				tab.Run(`new Promise((resolve) => setTimeout(() => requestAnimationFrame(() => setTimeout(resolve))))`)
			})
			if !strings.Contains(got, c.want) || c.want == "" && got != "" {
				t.Errorf("want %q, got %q", c.want, got)
			}
		})
	}
}

//rota:suite long
func TestHarnessNoticesProblemsOfWorkers(t *testing.T) {
	site := serveSample(t)
	got := failureOf(t, func(t testing.TB) {
		b := Start(t, Options{})
		tab := b.NewTab(t)
		tab.Open(site)
		for range 3 { // each ends the worker
			tab.Run(askSampleWorker("/v1/data"))
			tab.Reload()
		}
		tab.Run(askSampleWorker("/v1/data"))
		tab.Open(site + "/next")
		tab.Run(askSampleWorker("throw"))
		tab.Run(askSampleWorker("data:,x"))
		cluster.Eventually(t, stepWithin, "two problems", func() error {
			if problems := b.workers.problems(b); len(problems) < 2 {
				return fmt.Errorf("%q", problems)
			}
			return nil
		})
	})
	for _, want := range []string{"problems of shared workers", "Error: in the worker", "leaves the origin: data:,x"} {
		if !strings.Contains(got, want) {
			t.Errorf("no %q in %q", want, got)
		}
	}
}

//rota:suite long
func TestHarnessExplainsATimeout(t *testing.T) {
	site := serveSample(t)
	b := Start(t, Options{})
	got := failureOf(t, func(t testing.TB) {
		tab := b.NewTab(t)
		tab.Open(site + "/here")
		tab.Run(`console.error("bad")`)
		tab.Within(100*time.Millisecond).WaitFor("a miracle", "1 > 2")
	})
	for _, want := range []string{"not within 100ms: a miracle", site + "/here", "Sample", `console: "bad"`} {
		if !strings.Contains(got, want) {
			t.Errorf("no %q in %q", want, got)
		}
	}
	_, path, _ := strings.Cut(got, "screenshot: ")
	path, _, _ = strings.Cut(path, "\n")
	if err := os.Remove(path); err != nil {
		t.Errorf("the screenshot: %v", err)
	}
}

//rota:suite long
func TestHarnessLogsIn(t *testing.T) {
	server := httptest.NewTLSServer(sampleSite("secret"))
	t.Cleanup(server.Close)
	b := Start(t, Options{Authorities: [][]byte{pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: server.Certificate().Raw})}})
	tab := b.NewTab(t)
	for _, c := range []struct {
		password           string
		status, challenges int
	}{{"", 401, 1}, {"wrong", 401, 2}, {"secret", 200, 1}} {
		before := tab.Challenges()
		tab.Login(c.password)
		// The icon of a refused page may add a challenge.
		if status, asked := tab.Open(server.URL+"/ui/"), tab.Challenges()-before; status != c.status || asked < c.challenges {
			t.Errorf("%q: status %d after %d challenges", c.password, status, asked)
		}
	}
	second := b.NewTab(t)
	second.Open(server.URL + "/ui/")
	expectEval(t, second, askSampleWorker("/v1/data"), "data")
	if n := second.Challenges(); n != 0 {
		t.Errorf("the second tab was asked %d times", n)
	}
}

//rota:suite long
func TestHarnessResolvesOnlyItsHosts(t *testing.T) {
	c := cluster.Start(t, cluster.Options{Nodes: 1})
	site := serveSample(t)
	b := Start(t, Options{Hosts: map[string]string{"rota.test": c.Nodes[0].IP}})
	tab := b.NewTab(t)
	tab.Open(c.Nodes[0].Addr(c) + "/v1/version")
	tab.WaitText("body", "version")
	tab.Open(strings.Replace(c.Nodes[0].Addr(c), c.Nodes[0].IP, "rota.test", 1) + "/v1/version")
	tab.Open(strings.Replace(site, "127.0.0.1", "other.test", 1))
	expectEval(t, tab, "isSecureContext", false)
	// Without the rule this name would reach the site.
	unmapped := strings.Replace(site, "127.0.0.1", "localhost", 1)
	b.Allow(unmapped)
	tab.Open(site)
	expectEval(t, tab, `fetch("`+unmapped+`", { mode: "no-cors" }).then(() => "reached", () => "failed")`, "failed")
}

//rota:suite long
func TestHarnessDrivesAPage(t *testing.T) {
	site := serveSample(t)
	b := Start(t, Options{})
	for name, test := range map[string]func(*testing.T, *Tab){
		"navigation": sampleNavigation, "clicks": sampleClicks, "keys": sampleKeys, "emulation": sampleEmulation,
		"downloads": sampleDownloads, "measures": sampleMeasures, "axe": sampleAxe, "no scripts": sampleWithoutScripts,
		"behind another": func(t *testing.T, tab *Tab) {
			front := b.NewTab(t)
			front.Open(site)
			front.Run(`localStorage.shared = "yes"`)
			tab.WaitFor("the shared profile", `localStorage.shared === "yes"`)
			tab.Run(`(async () => { for (let i = 0; i < 30; i++) await new Promise((r) => requestAnimationFrame(() => setTimeout(r))) })()`)
		},
	} {
		t.Run(name, func(t *testing.T) {
			tab := b.NewTab(t)
			tab.Open(site + "/strict")
			test(t, tab)
		})
	}
}

func sampleNavigation(t *testing.T, tab *Tab) {
	first := tab.URL()
	tab.ClickText("a", "Next")
	tab.WaitFor("the link with exactly that text", `location.pathname === "/other" && document.readyState === "complete"`)
	tab.Run(`history.pushState(null, "", "/pushed"); window.mark = 1`)
	tab.Back()
	expectEval(t, tab, "location.pathname + window.mark", "/other1")
	tab.Reload()
	expectEval(t, tab, "location.pathname + window.mark", "/otherundefined")
	if tab.Back(); tab.URL() != first || tab.Text("h1") != "Sample" {
		t.Errorf("back at %s", tab.URL())
	}
}

func sampleClicks(t *testing.T, tab *Tab) {
	// The button comes late, lies far below, and is replaced at the first press.
	tab.Run(`window.clicks = 0; host.style.marginTop = "3000px"
		const button = () => Object.assign(document.createElement("button"), { textContent: "Go", onclick: (e) => { clicks += e.isTrusted } })
		setTimeout(() => host.append(button()), 100)
		host.addEventListener("mousedown", () => host.replaceChildren(button()), { once: true })`)
	tab.Click("button")
	expectEval(t, tab, "clicks", 1)
	tab.Run(`host.onpointerdown = (e) => host.setPointerCapture(e.pointerId); host.onclick = () => clicks++`)
	tab.Click("button")
	expectEval(t, tab, "clicks", 2)
	tab.Run(`window.seen = []
		for (const type of ["click", "wheel"]) addEventListener(type, (e) => seen.push([type, e.x, e.y, e.deltaY, e.ctrlKey].join()))
		addEventListener("mousemove", (e) => { window.x = e.x })`)
	tab.ClickAt(600, 20)
	tab.Wheel(30, 40, 0, 120, true)
	tab.MoveTo(77, 5)
	tab.WaitFor("the mouse", "x === 77 && seen.length === 2")
	expectEval(t, tab, "seen", []string{"click,600,20,,false", "wheel,30,40,120,true"})
}

func sampleKeys(t *testing.T, tab *Tab) {
	tab.Run(`window.keys = []
		addEventListener("keydown", (e) => { keys.push((e.ctrlKey ? "^" : "") + e.key); if (e.key === "/") e.preventDefault() })
		host.attachShadow({ mode: "open" }).innerHTML = "<p class=editor contenteditable>old</p>"`)
	tab.Click("#field")
	tab.Press("g", "?", "+", "/", "Ctrl+k", "Enter", "Escape", "ArrowDown", "Tab")
	expectEval(t, tab, `[keys.join(" "), field.value, document.activeElement.type]`, []string{"g ? + / ^k Enter Escape ArrowDown Tab", "g?+", "datetime-local"})
	tab.Click(".editor")
	tab.Press("Ctrl+a")
	if tab.Type("任务 a"); tab.Text(".editor") != "任务 a" {
		t.Errorf("typed %q", tab.Text(".editor"))
	}
}

func sampleEmulation(t *testing.T, tab *Tab) {
	const state = `[innerWidth, matchMedia("(prefers-color-scheme: dark)").matches, new Date(0).getHours()].join()`
	expectEval(t, tab, state, "1280,false,0")
	tab.SetViewport(390, 700, true)
	tab.SetDark(true)
	tab.SetTimezone("Asia/Shanghai")
	tab.Reload()
	expectEval(t, tab, state, "390,true,8")
	tab.Click("#field")
	expectEval(t, tab, "document.activeElement.id", "field")
}

func sampleDownloads(t *testing.T, tab *Tab) {
	tab.ClickText("a", "File")
	if name, content := tab.WaitDownload(); name != "a.txt" || string(content) != "content" {
		t.Errorf("%s: %q", name, content)
	}
	tab.Run(`Object.assign(document.createElement("a"), { href: URL.createObjectURL(new Blob(["a,b"])), download: "b.csv" }).click()`)
	if name, content := tab.WaitDownload(); name != "b.csv" || string(content) != "a,b" {
		t.Errorf("%s: %q", name, content)
	}
}

func sampleMeasures(t *testing.T, tab *Tab) {
	if r := tab.Requests()[0]; r.URL != tab.URL() || r.Status != 200 || r.Bytes < len(samplePage) {
		t.Errorf("the first request: %+v", r)
	}
	before := tab.HeapBytes()
	tab.Run(`window.held = new Uint8Array(20e6); new Uint8Array(50e6); host.style.height = "3000px"`)
	if grown := tab.HeapBytes() - before; grown < 15e6 || grown > 25e6 {
		t.Errorf("the heap grew by %d bytes, want 20 MB", grown)
	}
	for _, fullPage := range []bool{false, true} {
		path := filepath.Join(t.TempDir(), "page.png")
		tab.Screenshot(path, fullPage)
		file, err := os.Open(path)
		if err != nil {
			t.Fatal(err)
		}
		defer file.Close()
		if size, err := png.DecodeConfig(file); err != nil || size.Height > 3000 != fullPage {
			t.Errorf("full page %t: %+v, %v", fullPage, size, err)
		}
	}
}

func sampleAxe(t *testing.T, tab *Tab) {
	if found := tab.Axe(); len(found) > 0 {
		t.Errorf("found %q", found)
	}
	tab.Run(`host.append(document.createElement("button"))`)
	if found := tab.Axe(); len(found) != 1 || !strings.HasPrefix(found[0], "button-name (critical)") {
		t.Errorf("found %q", found)
	}
}

func sampleWithoutScripts(_ *testing.T, tab *Tab) {
	tab.DisableScripts()
	tab.Reload()
	tab.WaitText("p", "No scripts")
	tab.ClickText("a", "page")
	tab.WaitFor("the next page", `location.pathname === "/next"`)
}
