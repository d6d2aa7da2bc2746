package browser

import (
	"fmt"
	"os"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/test/cluster"
	"github.com/rota-scheduler/rota/transport/api"
)

// company is a site with more jobs than one window of a list holds, after a bad night.
type company struct {
	*site
	// sharded is a failed run with 500 shards.
	sharded string
	// ran is a file to which the job data/load appends the name of its version.
	ran string
}

const (
	jobsPerNamespace = 120
	sharedError      = "connection to db-2 failed: too many clients"
)

var companyNamespaces = []string{"marketing-analytics", "customer-support"}

// longName returns the name of a job. The names differ only in their last characters.
func longName(i int) string {
	return fmt.Sprintf("reconcile-settlement-reports-from-acquirer-eu-west-%03d", i)
}

func shellJob(namespace, name, attributes, script, taskAttributes string) string {
	return fmt.Sprintf("job %q {\nnamespace = %q\n%s\ntask \"main\" {\ndriver = \"shell\"\ncommand = %q\n%s\n}\n}\n", name, namespace, attributes, script, taskAttributes)
}

func (c *company) loadJob(version, end string) string {
	return shellJob("data", "load", "", "echo "+version+" >> "+c.ran+"; "+end, "")
}

func (c *company) jobFile() string {
	var file strings.Builder
	for _, namespace := range companyNamespaces {
		for i := range jobsPerNamespace {
			script := "true"
			if i < 2 { // the time differs in every line, and stdout follows the error
				script = `echo "$(date +%T.%N) ` + sharedError + `" >&2; sleep 0.05; echo giving up; exit 1`
			}
			file.WriteString(shellJob(namespace, longName(i), `schedule { cron = "0 3 29 2 *" }`, script, ""))
		}
	}
	return file.String() + c.loadJob("old", "echo no such table >&2; exit 1") +
		shellJob("data", "orders", "", "true", `pool = "warehouse"`) + "pool \"warehouse\" { limit = 2 }\n" +
		shellJob("data", "balance", `after = ["orders"]`, "echo does not add up >&2; exit 1", "") +
		shellJob("data", "reindex", "", "case $ROTA_SHARD_INDEX in 17|230|488) echo tenant $ROTA_SHARD_INDEX is locked >&2; exit 1;; esac", "shards { count = 500 }") +
		shellJob("data", "stream", "", "sleep 600", "shards { count = 2 }") + `
job "payouts" {
  namespace = "data"
  task "confirm" {
    driver  = "approval"
    timeout = "12h"
    message = "Pay out <b>48,210</b>?"
  }
}
`
}

func startCompany(t *testing.T) *company {
	c := &company{site: startSite(t, cluster.Options{Nodes: 1}), ran: t.TempDir() + "/ran"}
	c.await(`"format": \d\d`, "settings", "-o", "json")
	c.apply(c.jobFile() + shellJob("data", "tick", `schedule { every = "1s" }`, "sleep 2", ""))
	failing := []string{"data/load", "data/reindex"}
	for _, namespace := range companyNamespaces {
		failing = append(failing, namespace+"/"+longName(0), namespace+"/"+longName(1))
	}
	for _, job := range append(failing, failing[2]) {
		id := c.start(job)
		c.awaitRun(id, model.RunFailed)
		if job == "data/reindex" {
			c.sharded = id
		}
	}
	c.start("data/orders")
	c.await("failed", "runs", "data/balance")
	c.await("overlap", "fires", "data/tick")
	c.apply(shellJob("data", "tick", `schedule { cron = "0 3 29 2 *" }`, "true", ""))
	c.await(`"items": \[\]`, "runs", "data/tick", "--state", "running", "-o", "json")
	c.start("data/payouts")
	c.start("data/stream")
	c.await(`(?s)"running_total": 2,.*"waiting_total": 1\b`, "top", "-o", "json")
	return c
}

// TestCompany uses the web UI with hundreds of jobs. The later subtests change the cluster.
//
//rota:suite long
func TestCompany(t *testing.T) {
	c := startCompany(t)
	for _, test := range []struct {
		name string
		run  func(*testing.T, *company)
	}{
		{"morning check", testMorningCheck}, {"number links", testNumberLinks}, {"names", testLongNames}, {"namespaces", testNamespacePicker},
		{"corrected job", testRetryOfACorrectedJob}, {"bulk actions", testBulkActionsReportCounts},
	} {
		t.Run(test.name, func(t *testing.T) {
			own, ownSite := *c, *c.site
			own.site, ownSite.t = &ownSite, t
			test.run(t, &own)
		})
	}
}

func testMorningCheck(t *testing.T, c *company) {
	tab := c.tab(t, "/ui/")
	for _, text := range []string{"4 jobs with the same cause", sharedError, "no such table", "Pay out <b>48,210</b>?"} {
		tab.WaitText(".attention", text)
	}
	tab.ClickText(".case button", "Show the jobs")
	tab.WaitFor("the four jobs are listed", `document.querySelectorAll(".case tr[data-row]").length == 4`)
	expectAccessible(t, tab, "the overview")

	// One click leads to all failures and their causes.
	tab.ClickText("nav a", "Failures")
	tab.WaitText(".heading", "8 failed runs")
	causes := `[...document.querySelectorAll(".failure h2")].map(cause => cause.textContent.replace(/^… /, ""))`
	expectEval(t, tab, causes, []string{sharedError, "does not add up", "no such table", "tenant 17 is locked"})
	expectAccessible(t, tab, "the failures")

	// So does the log of a failed shard.
	c.show(tab, "/ui/")
	tab.Click(`.case a.button[href$="` + c.sharded + `"]`)
	tab.WaitText(".lines", "tenant 17 is locked")

	c.show(tab, "/ui/runs?job=balance&ns=data")
	tab.WaitText("tr[data-row]", "job orders")
	tab.WaitText("tr[data-row]", "does not add up")
	expectEval(t, tab, `getComputedStyle(document.querySelector("td .error-line")).display`, "inline") // a block would leave its row
	c.show(tab, "/ui/jobs?ns=marketing-analytics&q=000+settlement")
	tab.WaitText("tr[data-row]", "at 03:00, on day 29 of the month, in February (UTC)")
	expectEval(t, tab, `[document.querySelectorAll("tr[data-row]").length, document.querySelectorAll(".strip a.bad").length]`, []int{1, 2})
}

// numberLinks is a script that returns the number and the address of each link whose text is a count. The count of a tile
// follows its title, and a ratio counts with its total.
const numberLinks = `[...document.querySelectorAll("main a[href]")].flatMap(link => {
	const text = (link.querySelector(".tile strong") ?? link).textContent.trim();
	const [, n] = /^(?:\d+\/)?([\d,]+)(?: [a-z ]+)?$/.exec(text) ?? [];
	return n && !link.matches(".mono, .version") && !link.closest(".facts") ? [[n.replaceAll(",", ""), link.getAttribute("href")]] : [];
})`

// testNumberLinks opens every link whose text is a count, and counts the rows that it leads to.
func testNumberLinks(t *testing.T, c *company) {
	tab := c.tab(t, "/ui/")
	for _, page := range []struct {
		path string
		// least is the number of links with a count above zero that the page is known to have.
		least int
	}{
		{"/ui/", 7}, {"/ui/?ns=customer-support&window=12h", 3}, {"/ui/failures", 11}, {"/ui/failures?ns=data&q=load", 3},
		{"/ui/pools", 1},
	} {
		c.show(tab, page.path)
		links, aboveZero := Eval[[][2]string](tab, numberLinks), 0
		for _, link := range links {
			c.show(tab, link[1])
			if rows := Eval[int](tab, `document.querySelector("main table").ariaRowCount - 1`); strconv.Itoa(rows) != link[0] {
				t.Errorf("%s: the number %s opens %d rows at %s", page.path, link[0], rows, link[1])
			}
			if link[0] != "0" {
				aboveZero++
			}
		}
		if aboveZero < page.least {
			t.Errorf("%s has %d links with a count, want at least %d: %q", page.path, aboveZero, page.least, links)
		}
	}
}

// testLongNames checks that a wide screen shows whole names, and that any screen shows the ends in which they differ.
func testLongNames(t *testing.T, c *company) {
	tab := c.tab(t, "/ui/")
	const names = `[...document.querySelectorAll("main a.name")].filter(name => name.title.includes("settlement"))`
	for _, path := range []string{"/ui/jobs", "/ui/runs", "/ui/timeline", "/ui/failures"} {
		tab.SetViewport(1920, 1080, false)
		c.show(tab, path)
		tab.WaitFor(path+" has whole names", names+`.length > 0 && `+names+`.every(name => [...name.querySelectorAll("span")].every(part => part.scrollWidth <= part.clientWidth))`)
		tab.SetViewport(1280, 720, false)
		tab.WaitFor(path+" has whole namespaces", names+`.every(name => name.firstElementChild.scrollWidth <= name.firstElementChild.clientWidth)`)
		tab.SetViewport(390, 844, true)
		tab.WaitFor(path+" has the ends of the names", names+`.every(name =>
			/\d{3}$/.test(name.lastElementChild.textContent) && name.lastElementChild.getBoundingClientRect().right <= name.parentElement.getBoundingClientRect().right + 1)`)
	}
	for path, selector := range map[string]string{"/ui/ledger": "td .badge", "/ui/audit": "td .namespace, td:last-child > span"} {
		c.show(tab, path)
		tab.WaitFor(path+" can be read on a phone", fmt.Sprintf(`(parts => parts.length > 0 && parts.every(part => {
			const box = part.getBoundingClientRect(), cell = part.closest("td").getBoundingClientRect(), row = part.closest("tr").getBoundingClientRect();
			return part.scrollWidth <= part.clientWidth && box.left + Math.min(box.width, 250) <= cell.right + 1 && box.bottom <= row.bottom;
		}))([...document.querySelectorAll(%q)])`, selector))
	}
}

func testNamespacePicker(t *testing.T, c *company) {
	tab := c.tab(t, "/ui/jobs")
	expectEval(t, tab, `[...document.querySelector("[name=ns]").options].map(option => option.value)`, []string{"", "customer-support", "data", "marketing-analytics"})
	tab.Run(fill("[name=ns]", "customer-support"))
	tab.WaitText(".total", strconv.Itoa(jobsPerNamespace))
	tab.ClickText("nav a", "Runs")
	tab.WaitText(".pager", "2 rows")
	c.show(tab, "/ui/jobs")
	tab.WaitText(".total", strconv.Itoa(jobsPerNamespace))
	c.show(tab, "/ui/jobs?state=failing") // a link states its own namespace
	tab.WaitText(".total", "7")
	tab.Run(fill("[name=ns]", ""))

	const optionalPages = `[...document.querySelectorAll("nav a")].map(link => link.textContent).filter(page => /Pools|Calendars|Executors/.test(page)).join()`
	tab.WaitFor("the navigation has only the features in use", optionalPages+` == "Pools"`)
	c.apply("calendar \"office\" {\nnamespace = \"data\"\ncountry = \"DE\"\n}")
	tab.WaitFor("the navigation has the calendars", optionalPages+`.includes("Calendars")`)
}

func testRetryOfACorrectedJob(t *testing.T, c *company) {
	c.apply(c.loadJob("corrected", "true"))
	retryAndExpect := func(tab *Tab, state, want string) {
		t.Helper()
		submit(tab)
		c.await(`(?s)"state": "`+state+`".*"retries": `+strconv.Itoa(strings.Count(want, " ")), "runs", "data/load", "-o", "json")
		if ran, _ := os.ReadFile(c.ran); strings.Join(strings.Fields(string(ran)), " ") != want {
			t.Errorf("these versions have run: %q, want %q", ran, want)
		}
	}
	tab := c.tab(t, "/ui/runs?ns=data&job=load")
	tab.Click("th.select input")
	tab.ClickText("main button", "Retry")
	tab.ClickText("dialog label", "Use the version that the run has used")
	retryAndExpect(tab, "failed", "old old")

	c.show(tab, "/ui/")
	tab.ClickText(`.case:has(a[title="data/load"]) button`, "Retry")
	tab.WaitText("dialog", "Job load has changed from version 1 to 2.")
	expectAccessible(t, tab, "the dialog")
	retryAndExpect(tab, "succeeded", "old old corrected")

	// The same holds if only a called job was corrected.
	const caller = "job \"caller\" {\nnamespace = \"data\"\ntask \"call\" {\ndriver = \"job\"\njob = \"called\"\n}\n}\n"
	c.apply(caller + shellJob("data", "called", "", "false", ""))
	run := c.start("data/caller")
	c.awaitRun(run, model.RunFailed)
	c.apply(shellJob("data", "called", "", "true", ""))
	if note := c.CLI(c.node, "retry", run, "--wait").Stderr; !strings.Contains(note, "The called job called continues with version 1") {
		t.Errorf("a retry without --update says %q", note)
	}
	c.show(tab, "/ui/runs/"+run)
	tab.WaitText(".heading button.primary", "Retry with the current version")
	c.show(tab, "/ui/failures?q=caller")
	tab.ClickText("main button", "Retry")
	tab.WaitText("dialog", "Job called has changed from version 1 to 2.")
	submit(tab)
	c.awaitRun(run, model.RunSucceeded)
}

// testBulkActionsReportCounts selects all rows of each list, and compares the report of each action with the cluster.
func testBulkActionsReportCounts(t *testing.T, c *company) {
	const all = 2 * jobsPerNamespace
	c.rota("pause", "customer-support/"+longName(jobsPerNamespace-1))
	skipped := len(decoded[api.List[model.Fire]](t, c.rota("fires", "data/tick", "--outcome", "skipped", "-o", "json")).Items)
	tab := c.tab(t, "/ui/")
	for _, test := range []struct {
		path, button      string
		changed, selected int
		// afterwards is a command that lists this many objects once the action is done.
		afterwards string
		listed     int
	}{
		{"/ui/jobs?q=settlement", "Pause", all - 1, all, "jobs -A --state paused --limit 0", all},
		{"/ui/jobs?state=paused", "Resume", all, all, "jobs -A --state paused", 0},
		{"/ui/ledger?outcome=skipped", "Make up times", skipped, skipped, "runs data/tick --trigger heal --state succeeded", skipped},
		{"/ui/runs?ns=customer-support", "Retry", 2, 2, "runs --namespace customer-support --state failed", 2},
		{"/ui/jobs?ns=customer-support&q=west-11", "Run now", 10, 10, "runs --namespace customer-support --state succeeded", 10},
		{"/ui/runs?state=running", "Cancel run", 2, 2, "runs -A --state cancelled", 2},
		{"/ui/jobs?ns=customer-support", "Delete", jobsPerNamespace, jobsPerNamespace, "jobs --namespace customer-support", 0},
		{"/ui/nodes", "Drain", 1, 1, "nodes --status draining", 1},
		{"/ui/nodes", "Return to service", 1, 1, "nodes --status ready", 1},
	} {
		c.show(tab, test.path)
		tab.Click("th.select input")
		tab.WaitText(".heading", fmt.Sprint(test.selected, " selected"))
		tab.ClickText(".heading button", test.button)
		tab.Click("dialog button[type=submit]")
		tab.Within(time.Minute).WaitText(".toast", fmt.Sprintf("%s: done for %d of %d.", test.button, test.changed, test.selected))
		cluster.Eventually(t, time.Minute, test.afterwards, func() error {
			listed := decoded[api.List[struct{}]](t, c.rota(append(strings.Fields(test.afterwards), "-o", "json")...)).Items
			if len(listed) != test.listed {
				return fmt.Errorf("it lists %d, want %d", len(listed), test.listed)
			}
			return nil
		})
	}
}
