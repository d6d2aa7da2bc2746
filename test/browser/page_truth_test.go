package browser

import (
	"bytes"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm/fsmtest"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/test/cluster"
)

// TestTrueStatements checks what pages say in situations in which the obvious sentence would be wrong.
//
//rota:suite long
func TestTrueStatements(t *testing.T) {
	s := startSite(t, cluster.Options{Nodes: 1})
	s.await(`"format": \d\d`, "settings", "-o", "json")
	t.Run("midnight", func(t *testing.T) { testMidnight(t, s) }) // it restores a backup, so it comes first
	t.Run("failures", func(t *testing.T) { testOwnErrors(t, s) })
	t.Run("versions", func(t *testing.T) { testRollbackAndRestore(t, s) })
	t.Run("hashed time", func(t *testing.T) { testLinkOfAHashedTime(t, s) })
}

func awaitRowCount(tab *Tab, n int) {
	tab.t.Helper()
	tab.WaitFor(fmt.Sprintf("the list of runs has %d rows", n), fmt.Sprintf(
		`location.pathname == "/ui/runs" && %s && document.querySelectorAll("tr[data-row]").length == %d`, settled, n))
}

// testMidnight has runs around midnight in Shanghai, which is 16:00 UTC, and around the following midnight of UTC.
func testMidnight(t *testing.T, s *site) {
	day := time.Now().UTC().Truncate(24*time.Hour).AddDate(0, 0, -3)
	run := func(from, to time.Duration) model.Range {
		return model.Range{From: model.At(day.Add(from)), To: model.At(day.Add(to))}
	}
	const east, utc, minute = 16 * time.Hour, 24 * time.Hour, time.Minute
	state := fsmtest.Failed(t, "nightly", run(east-9*minute, east-8*minute), run(east-minute, east+minute), run(east+2*minute, east+3*minute),
		run(utc-minute, utc+minute), run(utc+2*minute, utc+3*minute))
	var backup bytes.Buffer
	if err := state.Read().WriteBackup(&backup, model.BackupHeader{CreatedAt: model.At(time.Now())}); err != nil {
		t.Fatal(err)
	}
	if _, err := s.node.Client().Restore(t.Context(), &backup, model.RestoreOptions{Force: true}); err != nil {
		t.Fatal(err)
	}
	s.WaitReady()

	// A trend counts a run for the day on which it was due, and Failures for the day on which it failed.
	for zone, want := range map[string]struct {
		due    [2]int
		failed int
	}{"UTC": {[2]int{4, 1}, 2}, "Asia/Shanghai": {[2]int{2, 3}, 4}} {
		tab := s.browser.NewTab(t)
		tab.SetTimezone(zone)
		for i, key := range []string{"Home", "End"} {
			s.show(tab, "/ui/jobs/default/nightly/trends?range=7d")
			tab.Run(`document.querySelector('.trend-plot [tabindex="0"]').focus()`)
			tab.Press(key)
			label := Eval[string](tab, `document.activeElement.ariaLabel`)
			if date := day.AddDate(0, 0, i).Format("Jan 2"); !strings.Contains(label, date) || !strings.Contains(label, fmt.Sprintf("· %d failed", want.due[i])) {
				t.Errorf("%s: the bar is %q, want %d runs on %s", zone, label, want.due[i], date)
			}
			tab.Press("Enter")
			awaitRowCount(tab, want.due[i])
		}

		s.show(tab, "/ui/failures")
		tab.Run(fill("[name=period]", "custom"))
		for name, days := range map[string]int{"from": 1, "to": 2} {
			tab.WaitFor("the range can be entered", `document.querySelector("[name=to]")`)
			tab.Run(fill("[name="+name+"]", day.AddDate(0, 0, days).Format("2006-01-02T15:04")))
		}
		total := fmt.Sprintf("%d failed runs", want.failed)
		tab.WaitText(".heading", total)
		period := Eval[string](tab, `location.search`)
		tab.ClickText(".heading a", total)
		awaitRowCount(tab, want.failed)
		s.show(tab, "/ui/runs"+period+"&state=failed")
		awaitRowCount(tab, want.failed)
	}
}

func testOwnErrors(t *testing.T, s *site) {
	fail := func(line string) string { return "echo '" + line + "' >&2; exit 1" }
	s.apply(shellJob("shop", "orders", "", fail("02:10:00 db:5432 refused"), "") + shellJob("shop", "stock", "", fail("02:20:00 db:5432 refused"), "") +
		shellJob("shop", "cache", "", fail("02:10:00 db:6379 refused"), "") + fmt.Sprintf(`job "both" {
			namespace = "shop"
			task "left" {
				driver  = "shell"
				command = %q
			}
			task "right" {
				driver  = "shell"
				command = %q
			}
		}`, fail("disk is full"), fail("token has expired")))
	var run string
	for _, job := range []string{"orders", "stock", "cache", "both"} {
		run = s.start("shop/" + job)
		s.awaitRun(run, model.RunFailed)
	}
	tab := s.tab(t, "/ui/failures?ns=shop")
	tab.WaitText(".heading", "4 failed runs")
	expectEval(t, tab, `[...document.querySelectorAll(".failure h2")].map(h => h.textContent).sort().join("|")`,
		"02:10:00 db:6379 refused|disk is full|token has expired|… db:5432 refused")
	tab.WaitText(`tr:has([title="shop/orders"])`, "02:10:00 db:5432")
	tab.WaitText(`tr:has([title="shop/stock"])`, "02:20:00 db:5432")
	expectAccessible(t, tab, t.Name())
	for _, line := range []string{"disk is full", "token has expired"} {
		s.await(line, "runs", "shop/both", "-o", "wide")
		for path, selector := range map[string]string{"/ui/runs?ns=shop": "tbody", "/ui/?ns=shop": ".attention", "/ui/runs/" + run: ".notice"} {
			s.show(tab, path)
			tab.WaitText(selector, line)
		}
	}
}

func testRollbackAndRestore(t *testing.T, s *site) {
	for _, word := range []string{"one", "two", "one"} {
		s.apply(shellJob("default", "back", "", "echo "+word, ""))
	}
	s.awaitRun(s.start("back"), model.RunSucceeded)
	tab := s.tab(t, "/ui/jobs/default/back/versions?from=1&to=3")
	tab.ClickText("main button", "Roll back to version 1")
	tab.WaitText("dialog", "a rollback changes nothing")
	tab.ClickText("dialog button", "Roll back to version 1")
	tab.WaitText("dialog", "Nothing was changed")

	s.rota("delete", "back")
	s.await("deleted", "why", "back")
	s.await(`"archived": true`, "runs", "back", "-o", "json")
	s.rota("rollback", "back")
	s.show(tab, "/ui/jobs/default/back/history")
	tab.WaitText("main tr[data-row]", "succeeded")
	tab.WaitText("main .card:last-of-type", "succeeded")
	if text := tab.Text("main"); strings.Contains(text, "has no runs") {
		t.Errorf("the page denies the run that it lists: %s", text)
	}
}

func testLinkOfAHashedTime(t *testing.T, s *site) {
	s.apply(shellJob("shop", "spread", `schedule { cron = "H H * * *" }`, "true", ""))
	tab := s.tab(t, "/ui/jobs/shop/spread/schedule")
	next := Eval[string](tab, `document.querySelector(".facts time").dateTime`)
	tab.ClickText("a", "H H * * *")
	tab.WaitFor("the first time is the job's next one, "+next, fmt.Sprintf(`Date.parse(document.querySelector(".cron-times time")?.dateTime) == Date.parse(%q)`, next))
	expectAccessible(t, tab, t.Name())
}
