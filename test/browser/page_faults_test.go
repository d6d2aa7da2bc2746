package browser

import (
	"fmt"
	"regexp"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/test/cluster"
)

const everySecond = `job "tick" {
  schedule {
    every   = "1s"
    overlap = "allow"
  }
  task "main" { command = "/bin/true" }
}`

// awaitLive waits for a list of runs to show a success that is due after now.
func awaitLive(tab *Tab) {
	tab.Within(30*time.Second).WaitFor("a later run has succeeded", fmt.Sprintf(
		`Date.parse(document.querySelector("tr:has([data-state=succeeded]) time").dateTime) > %d`, time.Now().UnixMilli()))
}

// watchBanners notes when a banner first shows, and when the last one goes.
const watchBanners = `window.banners = {};
new MutationObserver(() => {
	if (document.querySelector(".banner")) banners.shown ??= Date.now();
	else if (banners.shown) banners.gone = Date.now();
}).observe(document.querySelector(".banners"), {childList: true, subtree: true}); 0`

func bannerTime(tab *Tab, event string) time.Time {
	tab.WaitFor("the banner is "+event, "banners."+event)
	return time.UnixMilli(Eval[int64](tab, "banners."+event))
}

// TestLostNodes keeps one page open while the leader, the majority, and the page's own node are lost.
//
//rota:suite long
func TestLostNodes(t *testing.T) {
	s := startSite(t, cluster.Options{})
	s.apply(everySecond)
	tab := s.tab(t, "/ui/runs?q=tick")
	awaitLive(tab)

	tab.Run(watchBanners)
	first, killed := s.Leader(), time.Now()
	first.Kill()
	second, elected := s.Leader(), time.Now()
	atMost(t, "from the kill of the leader to the banner", bannerTime(tab, "shown").Sub(killed), 2*time.Second)
	tab.WaitText(".connection", "leader "+second.Name)
	atMost(t, "from the election to the end of the banner", bannerTime(tab, "gone").Sub(elected), 3*time.Second)
	awaitLive(tab)

	// Without a majority there is no election: reads go on, and writes say why they do not.
	var other *cluster.Node
	for _, n := range s.Up() {
		if n != s.node {
			other = n
		}
	}
	other.Kill()
	tab.WaitText("[data-banner=no-leader]", "no leader")
	tab.ClickText("tbody a", "tick")
	tab.WaitText(".facts", "every 1s")
	tab.WaitFor("Pause is off", `[...document.querySelectorAll(".heading button")].every(b => b.ariaDisabled == "true" && b.title.includes("no leader"))`)
	tab.Press("r")
	tab.WaitText(".toast", "no leader")
	tab.Back()
	first.Start()
	other.Start()
	s.WaitReady()
	tab.WaitFor("the banner is gone", `!document.querySelector(".banner")`)
	awaitLive(tab)

	// A node that is frozen closes no connection.
	for _, fault := range []struct {
		name       string
		begin, end func()
	}{{"freeze", s.node.Pause, s.node.Continue}, {"kill", s.node.Kill, s.node.Start}} {
		began := time.Now()
		fault.begin()
		tab.WaitText("[data-banner=node-lost]", " old.")
		atMost(t, "from the "+fault.name+" of the page's node to the banner", time.Since(began), 5*time.Second)
		tab.WaitText("tbody", "succeeded")
		tab.WaitFor("it links to the same view elsewhere", fmt.Sprintf(`[...document.querySelectorAll(".banner a")].some(a => a.href == %q)`,
			other.Addr(s.Cluster)+"/ui/runs?q=tick"))
		fault.end()
		tab.Within(30*time.Second).WaitFor("the banner is gone", `!document.querySelector(".banner")`)
		awaitLive(tab)
	}
	tab.ClickText("nav a", "Events")
	tab.WaitText("tbody", "elected")
	killed = time.Now()
	other.Kill()
	tab.Within(time.Minute).WaitFor("a node that is out of touch is noted", fmt.Sprintf(`[...document.querySelectorAll("tr:has([data-state=node_lost])")]
		.some(row => row.cells[3].textContent == %q && Date.parse(row.querySelector("time").dateTime) >= %d)`, other.Name, killed.UnixMilli()))
}

// TestMissedTimes: a row that stands for many missed times opens, and they are made up for.
//
//rota:suite long
func TestMissedTimes(t *testing.T) {
	s := startSite(t, cluster.Options{Nodes: 1})
	s.apply(strings.Replace(everySecond, `every   = "1s"`, `every = "1h"`+"\n"+`misfire = "skip"`, 1))
	s.rota("clock", "set", time.Now().Add(30*24*time.Hour).UTC().Format(time.RFC3339), "--yes")
	tab := s.tab(t, "/ui/ledger?reason=missed")
	tab.WaitFor("the oldest row stands for many", `(document.querySelector(".table").scrollTop = 1e6, document.querySelector("tbody .badge + a"))`)
	many := strings.TrimPrefix(tab.Text("tbody .badge + a"), "×")
	tab.Click("tbody .badge + a")
	tab.WaitFor("the dialog has each time", `document.querySelector("dialog table").ariaRowCount - 1 == `+many)
	tab.ClickText("dialog button", "Make up times")
	tab.WaitText("dialog form", many+" runs")
	tab.Click("dialog button[type=submit]")
	s.await(`heal`, "runs", "tick", "--trigger", "heal")

	// The axis has its present where the cluster has it, a month from the browser's.
	s.show(tab, "/ui/timeline")
	tab.WaitFor("now is cluster time", `document.querySelector(".lanes canvas").dataset.from > Date.now() + 28 * 86400e3`)
}

// TestEightTabs: a browser has six connections to a host, so the tabs share one stream.
//
//rota:suite long
func TestEightTabs(t *testing.T) {
	s := startSite(t, cluster.Options{Nodes: 1})
	var tabs []*Tab
	for range 8 {
		tabs = append(tabs, s.tab(t, "/ui/runs"))
	}
	s.apply(everySecond)
	for _, tab := range tabs {
		tab.Within(10*time.Second).WaitText("tbody", "succeeded") // sooner than a list asks again by itself
	}
	tabs[0].Close() // the one that began the stream
	awaitLive(tabs[7])
}

// TestPlainHTTP: at a name and without TLS a page is no secure context, and browsers withhold some functions.
//
//rota:suite long
func TestPlainHTTP(t *testing.T) {
	c := cluster.Start(t, cluster.Options{Nodes: 1, Args: []string{"--origin", "rota.test"}})
	n := c.Nodes[0]
	s := &site{Cluster: c, t: t, node: n, base: strings.Replace(n.Addr(c), n.IP, "rota.test", 1), browser: Start(t, Options{Hosts: map[string]string{"rota.test": n.IP}})}
	tab := s.tab(t, "/ui/")
	tab.WaitFor("it is no secure context", "!isSecureContext")
	tab.ClickText("a", "Create the first job")
	fillIn(tab, "[name=name]", "hello")
	fillIn(tab, "[name=command]", "echo hello from $ROTA_NODE")
	saveForm(tab)
	confirm(tab, "Run now")
	tab.WaitText(".lines", "hello from n1")
}

// TestFirstCommand opens the address that the README's first command prints.
//
//rota:suite long
func TestFirstCommand(t *testing.T) {
	tab := Start(t, Options{}).NewTab(t)
	dev := cluster.StartProgram(t, nil, "dev", "--demo")
	var address string
	cluster.Eventually(t, time.Minute, "rota dev prints the address, and a run", func() error {
		if address = regexp.MustCompile(`http://\S+/ui/`).FindString(dev.Stdout()); address == "" || !strings.Contains(dev.Stdout(), "succeeded") {
			return fmt.Errorf("it has printed %q", dev.Stdout())
		}
		return nil
	})
	tab.Open(address)
	tab.WaitText(".next", "send-emails")
	transferred := 0
	for _, r := range tab.Requests() {
		if strings.Contains(r.URL, "/ui/") {
			transferred += r.Bytes
		}
	}
	if t.Logf("the first load: %d bytes with headers", transferred); transferred > 75_000 {
		t.Error("that is over the budget")
	}
	tab.Reload()
	load := milliseconds(Eval[float64](tab, `performance.getEntriesByType("navigation")[0].loadEventStart`))
	atMost(t, "the load event of a second visit", load, 200*time.Millisecond)
	if err := syscall.Kill(dev.PID(), syscall.SIGINT); err != nil {
		t.Fatal(err)
	}
	dev.Wait()
}
