package browser

import (
	"fmt"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/test/cluster"
)

// TestDialogs checks the actions of lists, and what their dialogs say, on one secured node with 100 jobs.
//
//rota:suite long
func TestDialogs(t *testing.T) {
	s := startSite(t, cluster.Options{Nodes: 1, KeyFile: cluster.NewKeyFile(t)})
	s.browser = Start(t, Options{Authorities: [][]byte{s.awaitSessions()}})
	s.base = strings.Replace(s.base, "http:", "https:", 1)
	var file strings.Builder
	for i := range 100 {
		fmt.Fprintf(&file, "job \"export-of-the-orders-of-region-%02d\" {\ntask \"main\" { command = \"true\" }\n}\n", i)
	}
	s.apply(file.String() + `job "greet" {
		param "who" {
			required = true
			pattern  = "[a-z]+"
		}
		task "main" { command = "false" }
	}`)
	admin := s.token("ada", "--role", "admin")
	for _, test := range []struct {
		name, token string
		run         func(*site, *Tab)
	}{
		{"bulk", admin, (*site).useBulkDialog},
		{"select all", admin, (*site).selectAllWhileLoading},
		{"params", admin, (*site).runFromTheList},
		{"silence", admin, (*site).shortenSilence},
		{"ledger", admin, (*site).makeUpFilteredTimes},
		{"deleted", admin, (*site).listDeletedJobs},
		{"chinese", admin, (*site).readErrorsInChinese},
		{"viewer", s.token("vera", "--role", "viewer"), (*site).browseAsViewer},
	} {
		t.Run(test.name, func(t *testing.T) {
			own := *s
			own.t = t
			tab := s.browser.NewTab(t)
			tab.Open(s.base + "/healthz")
			tab.ClearCookies()
			tab.Open(s.base + "/login")
			enterToken(tab, test.token)
			tab.Text(".account")
			test.run(&own, tab)
		})
	}
}

// expectInSight checks that elements of the open dialog are visible above its buttons.
func expectInSight(tab *Tab, selectors ...string) {
	tab.t.Helper()
	for _, selector := range selectors {
		tab.WaitFor(selector+" is in sight", fmt.Sprintf(`(box => box.top >= document.querySelector("dialog").getBoundingClientRect().top &&
			box.bottom <= document.querySelector("dialog form > .actions").getBoundingClientRect().top)(document.querySelector("dialog %s").getBoundingClientRect())`, selector))
	}
}

func (s *site) useBulkDialog(tab *Tab) {
	tab.SetViewport(1280, 720, false)
	s.show(tab, "/ui/jobs?q=export")
	tab.Click("th.select input")
	tab.WaitText("main", "100 selected")
	openAction(tab, "Pause", "for", "soon")
	tab.WaitText(".target-count", "100 items")
	expectInSight(tab, ".target-count", "[name=for]", "[name=reason]")
	expectRefusal(tab, "and 99 more: soon is not a duration")
	expectInSight(tab, "h2", ".target-count", "[name=for]", ".notice.bad")
	expectAccessible(s.t, tab, "bulk-dialog")
	keepPictures(tab, "bulk-pause")
	setFields(tab, "for", "2小时")
	submit(tab)
	tab.WaitText(".toast", "done for 100 of 100")
	s.await(`"resumes_at"`, "jobs", "--state", "paused", "-o", "json")
}

func (s *site) selectAllWhileLoading(tab *Tab) {
	s.show(tab, "/ui/jobs")
	tab.Click("tbody input[type=checkbox]")
	tab.WaitText("main", "1 selected")
	tab.Run(`{
		const fetch = window.fetch, released = new Promise((resolve) => (window.release = resolve));
		window.fetch = async (address, init) => (String(address).includes("q=region-1") && await released, fetch(address, init));
	}`)
	tab.Run(fill("[name=q]", "region-1"))
	tab.WaitFor("the previous selection is gone", `!document.querySelector("main").textContent.includes("selected")`)
	tab.Click("th.select input")
	tab.Run(`release()`)
	tab.WaitText("main", "10 selected")
}

func (s *site) runFromTheList(tab *Tab) {
	s.show(tab, "/ui/jobs?q=greet")
	tab.Click("tbody input[type=checkbox]")
	openAction(tab, "Run now", "param who", "ann")
	submit(tab)
	tab.WaitText(".heading .badge", "failed")
	s.await("greet", "runs", "greet", "--param", "who=ann")

	s.show(tab, "/ui/runs?state=failed")
	tab.ClickText("button", "CSV")
	name, content := tab.WaitDownload()
	if name != "runs.csv" || !regexp.MustCompile(`run,namespace,job,.*\r\n\w{26},default,greet,1,failed,manual,ada,.*ann.*exit code 1.*\r\n$`).Match(content) {
		s.t.Errorf("%s does not have just the failed run: %s", name, content)
	}
}

func (s *site) shortenSilence(tab *Tab) {
	s.show(tab, "/ui/jobs/default/greet")
	openAction(tab, "Silence", "for", "7天", "reason", "migration")
	submit(tab)
	tab.WaitText(".heading", "silenced")
	keepPictures(tab, "silenced-job")

	s.show(tab, "/ui/silences")
	openAction(tab, "Create a silence", "job", "greet")
	tab.WaitText(".preview .notice", "migration")
	expectRefusal(tab, "would shorten an existing silence")
	expectInSight(tab, ".notice.bad")
	s.await("migration", "silence", "list")
	awaitPreview(tab, "migration") // it is dimmed while it reloads
	expectAccessible(s.t, tab, "longer-silence")
	tab.ClickText("dialog label", "Replace the longer silence")
	submit(tab)
	tab.WaitFor("the silence is replaced", `!document.querySelector("tbody").textContent.includes("migration")`)

	s.show(tab, "/ui/jobs/default/greet")
	confirm(tab, "Expire silence")
	expectButtons(tab, "Run now", "Pause", "Silence", "Delete")
}

func (s *site) makeUpFilteredTimes(tab *Tab) {
	const job = `job "tick" {
		schedule { %s }
		task "main" { command = "false" }
	}`
	s.apply(fmt.Sprintf(job, `every = "1s"`))
	s.await("failed", "fires", "tick")
	s.rota("pause", "tick")
	s.await("paused", "fires", "tick")
	s.apply(fmt.Sprintf(job, `cron = "0 0 29 2 *"`))

	from := time.Now().UTC().Add(-time.Hour).Truncate(time.Minute).Add(7 * time.Second)
	s.show(tab, fmt.Sprintf("/ui/ledger?q=tick&reason=paused&from=%s&to=%s", from.Format(time.RFC3339), from.Add(time.Minute).Format(time.RFC3339)))
	openAction(tab, "Make up times")
	tab.WaitText(".preview", "0 runs will be queued")
	expectEval(s.t, tab, `[...new FormData(document.querySelector("dialog form")).values()].join()`,
		fmt.Sprintf("*,%s,%s,,paused", from.Format("2006-01-02T15:04:05"), from.Add(time.Minute).Format("2006-01-02T15:04:05")))

	// A heal cannot take only the failed times of a period.
	s.show(tab, "/ui/ledger?q=tick&outcome=failed")
	tab.ClickText("button", "Select all to make up")
	openAction(tab, "Make up times")
	tab.WaitText(".preview", "It gets a new run")
}

func (s *site) listDeletedJobs(tab *Tab) {
	s.rota("delete", "export-of-the-orders-of-region-99")
	s.await("region-99.*deleted", "jobs", "--state", "deleted", "-o", "wide")
	s.show(tab, "/ui/jobs")
	pickOption(tab, "[name=state]", "deleted")
	tab.WaitText("tbody [data-state=deleted]", "deleted")
	expectEval(s.t, tab, `document.querySelectorAll("tbody [data-row], tbody input").length`, 1)
	keepPictures(tab, "deleted-jobs")
	tab.Click("tbody a.name")
	tab.WaitText("main .notice", "Restore a version")
}

func (s *site) readErrorsInChinese(tab *Tab) {
	s.show(tab, "/ui/jobs/default/greet")
	tab.Click("header button[value=zh]")
	defer tab.Run(`document.querySelector("header button[value=en]").click()`) // the tabs share the choice
	tab.WaitText(".heading", "立即运行")
	refuse := func(button, message string, fields ...string) {
		s.t.Helper()
		openAction(tab, button, fields...)
		expectRefusal(tab, message)
		if text := tab.Text("dialog .notice.bad"); regexp.MustCompile(`[a-z]+ [a-z]+`).MatchString(text) {
			s.t.Errorf("the error is partly English: %s", text)
		}
		tab.Press("Escape")
	}
	refuse("立即运行", "参数 who 的值不匹配模式 [a-z]+", "param who", "42")
	refuse("静音", "静音时长须大于 0，且不超过 30 天", "for", "31天")
	s.show(tab, "/ui/tokens")
	refuse("创建令牌", "已有名为 ada 的令牌", "name", "ada")
}

func (s *site) browseAsViewer(tab *Tab) {
	for _, page := range []string{"", "jobs", "jobs/default/greet", "jobs/default/greet/source", "runs", "ledger", "nodes", "failures"} {
		s.show(tab, "/ui/"+page)
		const useless = `main :is(.select input, a[href*="/ui/edit"], a[href*="/ui/apply"], button[aria-disabled=true])`
		if found := Eval[string](tab, `document.querySelector('`+useless+`')?.outerHTML ?? ""`); found != "" {
			s.t.Errorf("/ui/%s offers a viewer %s", page, found)
		}
	}
}
