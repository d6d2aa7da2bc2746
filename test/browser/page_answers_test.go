package browser

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/test/cluster"
)

// This file has the parts of TestRedo for the answers that are requests of another kind: done and rebuild.

func testMarkingTimesAsDone(t *testing.T, s *site) {
	g := s.applyGraph("mirror", "", "list", "copy:list", "index:copy")
	g.backfill(3, "index")
	g.backfillDays(4, 4)
	g.backfillDays(5, 5, "index")
	g.backfillDays(6, 6, "list") // It has done no work, so it needs no answer.

	tab := s.browser.NewTab(t)
	g.openDay(tab, 1, "failed")
	openAction(tab, "Retry")
	answer(tab, "done", "1 time will be marked as done")
	submit(tab)
	tab.WaitText(".toast", "marked as done, without running anything")

	s.show(tab, "/ui/jobs/default/mirror/backfills")
	openAction(tab, "Make up times", "from", "2025-01-01T00:00", "to", "2025-01-03T00:00")
	answer(tab, "done", "It is marked as done")
	if text := tab.Text(".preview"); strings.Contains(text, "queued") || strings.Contains(text, "gets a new run") {
		t.Errorf("the preview promises a run: %s", text)
	}
	tab.SetViewport(1280, 1200, false)
	keepPicture(tab, "question-done")
	submit(tab)
	tab.WaitText(".toast", "Make up times: done. The chosen times were marked as done")

	// The answer covers only the time before the success.
	openAction(tab, "Make up times", "from", "2025-01-01T00:00", "to", "2025-01-07T00:00")
	answer(tab, "done", "1 time will be marked as done, without running. 1 run will be queued. Times that are left out: 1.")
	submit(tab)
	tab.WaitText(".toast", "1 run was queued")
	g.expectRan("list 06", "copy 06", "index 06")
	g.openDay(tab, 5, "failed")

	for day := 1; day <= 3; day++ {
		g.openDay(tab, day, "skipped")
		tab.WaitText("main .notice", "a person has marked its time as done")
	}
	keepPicture(tab, "marked-run")
	tab.Click("button[value=graph]")
	tab.Text(".vertex[title=copy]")
	s.show(tab, "/ui/runs?job=mirror&ns=default")
	tab.WaitText("tbody", "Marked as done")
	for _, view := range []string{"", "history", "graph"} {
		s.show(tab, "/ui/jobs/default/mirror/"+view)
		keepPicture(tab, "marked-job-"+view)
	}
}

// expectOrder waits until exactly the given tasks have succeeded, in that order.
func (g nightlyGraph) expectOrder(want ...string) {
	g.t.Helper()
	cluster.Eventually(g.t, 4*stepWithin, "the tasks have run", func() error {
		if log, _ := os.ReadFile(g.dir + "/log"); string(log) != strings.Join(want, "\n")+"\n" {
			return fmt.Errorf("%q have run, want %q", log, want)
		}
		return nil
	})
	g.expectRan(want...)
}

func testRebuild(t *testing.T, s *site) {
	g := s.applyGraph("billing", "", "export", "charge:export", "mail:charge")
	g.backfill(5, "mail")
	g.backfillDays(6, 6)

	tab := s.browser.NewTab(t)
	g.openDay(tab, 1, "failed")
	openAction(tab, "Retry")
	answer(tab, "rebuild", "when the side run has succeeded")
	writeFile(t, g.dir+"/export", nil)
	expectRefusal(tab, "of job billing has not succeeded, so nothing was retried")
	os.Remove(g.dir + "/export")
	awaitPreview(tab, "when the side run has succeeded")
	submit(tab)
	g.expectOrder("export 01", "mail 01")

	s.show(tab, "/ui/jobs/default/billing/backfills")
	openAction(tab, "Make up times", "from", "2025-01-04T00:00", "to", "2025-01-06T00:00")
	answer(tab, "rebuild", "This run is retried")
	submit(tab.Within(4 * stepWithin))
	g.expectOrder("export 04", "mail 04", "export 05", "mail 05")

	// Each retry of a list has ended before the next side run replaces its results.
	s.show(tab, "/ui/runs?job=billing&ns=default&state=failed")
	tab.Run(`for (const row of document.querySelectorAll("tbody tr")) if (!row.querySelector(".tag")) row.querySelector("input")?.click()`)
	tab.WaitText(".heading", "2 selected")
	openAction(tab, "Retry")
	answer(tab, "rebuild", "when the side run has succeeded")
	submit(tab.Within(4 * stepWithin))
	log, _ := os.ReadFile(g.dir + "/log")
	if strings.HasPrefix(string(log), "export 02") {
		g.expectOrder("export 02", "mail 02", "export 03", "mail 03")
	} else {
		g.expectOrder("export 03", "mail 03", "export 02", "mail 02")
	}
}

// testRebuildOfAnUpstreamJob leaves a question about the follower's own results after the side run.
func testRebuildOfAnUpstreamJob(t *testing.T, s *site) {
	g := s.applyGraph("source", "", "dump")
	s.apply(fmt.Sprintf("job \"reader\" {\nafter = [\"source\"]\n%s}", g.tasks("parse", "store:parse")))
	writeFile(t, g.dir+"/store", nil)
	g.backfill(1)
	s.await("failed", "runs", "reader")
	os.Remove(g.dir + "/store")
	g.backfillDays(2, 2)
	s.await("succeeded", "runs", "reader")
	os.Remove(g.dir + "/log")

	tab := s.tab(t, "/ui/runs?job=reader&ns=default&state=failed")
	tab.Click("tbody input[type=checkbox]")
	openAction(tab, "Retry")
	awaitPreview(tab, "job source has run again since")
	answer(tab, "rebuild", "when the side run has succeeded")
	expectRefusal(tab, "Answer the next question")
	awaitPreview(tab, "may have replaced the results of task parse")
	keepPicture(tab, "question-after-rebuild")
	expectRefusal(tab, "Choose an answer")
	answer(tab, "from_task", "Will run")
	submit(tab)
	g.expectOrder("dump 01", "parse 01", "store 01")
}
