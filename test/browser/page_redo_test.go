package browser

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/test/cluster"
)

// TestRedo answers the questions of heals and retries, and reruns a part of a graph.
//
//rota:suite long
func TestRedo(t *testing.T) {
	s := startSite(t, cluster.Options{Nodes: 1})
	s.await(`"format": 1[2-9]`, "settings", "-o", "json")
	for name, test := range map[string]func(*testing.T, *site){
		"heal": testQuestionOfAHeal, "retry": testQuestionOfARetry, "many rows": testQuestionsOfManyRows, "part": testPartOfAGraph,
	} {
		t.Run(name, func(t *testing.T) {
			own := *s
			own.t = t
			test(t, &own)
		})
	}
}

// nightlyGraph is a daily job whose tasks record the days for which they have succeeded.
type nightlyGraph struct {
	*site
	name, dir string
}

// applyGraph applies a job with the given tasks, each as NAME or NAME:DEPENDENCY. A task fails while a file has its name.
func (s *site) applyGraph(name, attributes string, tasks ...string) nightlyGraph {
	g := nightlyGraph{s, name, s.t.TempDir()}
	var file strings.Builder
	fmt.Fprintf(&file, "job %q {\n%s\nschedule {\ncron = \"0 3 * * *\"\nnot_after = \"2025-02-01T00:00:00Z\"\n}\n", name, attributes)
	for _, task := range tasks {
		task, dependency, depends := strings.Cut(task, ":")
		command := fmt.Sprintf("test ! -e %[1]s/%[2]s && echo %[2]s $(echo $ROTA_RUN_TIME | cut -c9-10) >> %[1]s/log", g.dir, task)
		fmt.Fprintf(&file, "task %q {\ndriver = \"shell\"\ncommand = %q\n", task, command)
		if depends {
			fmt.Fprintf(&file, "depends_on = [%q]\n", dependency)
		}
		file.WriteString("}\n")
	}
	s.apply(file.String() + "}")
	return g
}

// backfill runs the first days of January 2025 while the given tasks fail.
func (g nightlyGraph) backfill(days int, failing ...string) {
	for _, task := range failing {
		writeFile(g.t, g.dir+"/"+task, nil)
		defer os.Remove(g.dir + "/" + task)
	}
	g.CLI(g.node, "backfill", g.name, "--from", "2025-01-01T00:00:00Z", "--to", fmt.Sprintf("2025-01-%02dT00:00:00Z", days+1), "--wait")
	os.Remove(g.dir + "/log")
}

// expectRan waits until exactly the given tasks have succeeded since the last check, each as "TASK DAY".
func (g nightlyGraph) expectRan(want ...string) {
	g.t.Helper()
	slices.Sort(want)
	cluster.Eventually(g.t, 4*stepWithin, "the tasks have run", func() error {
		log, _ := os.ReadFile(g.dir + "/log")
		if got := slices.Sorted(strings.SplitSeq(strings.TrimSpace(string(log)), "\n")); !slices.Equal(got, want) {
			return fmt.Errorf("%q have run, want %q", got, want)
		}
		return nil
	})
	g.await(`"items": \[\]`, "runs", g.name, "--state", "running", "-o", "json")
	os.Remove(g.dir + "/log")
}

// onDays returns "TASK DAY" for each task and each of the first days.
func onDays(days int, tasks ...string) (lines []string) {
	for day := range days {
		for _, task := range tasks {
			lines = append(lines, fmt.Sprintf("%s %02d", task, day+1))
		}
	}
	return lines
}

// awaitPreview waits until the preview is up to date and has a text.
func awaitPreview(tab *Tab, text string) {
	tab.t.Helper()
	tab.WaitText(".preview[aria-busy=false]", text)
}

// answer chooses an answer to the first question, and waits for its preview.
func answer(tab *Tab, choice, preview string) {
	tab.t.Helper()
	tab.Click(".preview[aria-busy=false] .question [value=" + choice + "]")
	awaitPreview(tab, preview)
}

func testQuestionOfAHeal(t *testing.T, s *site) {
	g := s.applyGraph("etl", "", "fetch", "extract:fetch", "load:extract")
	g.backfill(2, "load")
	tab := s.tab(t, "/ui/jobs/default/etl/backfills")
	openAction(tab, "Make up times", "from", "2025-01-01T00:00", "to", "2025-01-03T00:00")
	awaitPreview(tab, "may have replaced the results of task")
	awaitPreview(tab, `add make_up = "keep"`)
	expectEval(t, tab, `[...document.querySelectorAll(".question input")].map(input => input.value).join()`, "keep,from_task,again")

	answer(tab, "again", "It gets a new run")
	answer(tab, "from_task", "Its run is resumed")
	tab.WaitText(".question .field", "fetch")
	tab.Run(fill(".question select", "fetch") + `setTimeout(() => document.querySelector("dialog [type=submit]").click())`) // ignored before the preview
	awaitPreview(tab, "2 runs will be queued")
	expectAccessible(t, tab, "the question")
	keepPicture(tab, "question-en")
	tab.Press("Escape")

	tab.Click("header button[value=zh]")
	openAction(tab, "补跑", "from", "2025-01-01T00:00", "to", "2025-01-03T00:00")
	awaitPreview(tab, "需要您决定")
	answer(tab, "from_task", "将继续原运行")
	tab.WaitText(".question .field", "fetch")
	tab.Run(fill(".question select", "fetch"))
	awaitPreview(tab, "将有 2 次运行加入队列")
	keepPicture(tab, "question-zh")
	submit(tab)
	tab.Click("header button[value=en]")
	g.expectRan(onDays(2, "fetch", "extract", "load")...)

	s.show(tab, "/ui/jobs/default/etl")
	openAction(tab, "Run now", "time", "2025-01-01")
	expectRefusal(tab, "has already done the work")
	tab.Click("dialog [name=anyway]")
	submit(tab)
	g.expectRan(onDays(1, "fetch", "extract", "load")...)
}

func testQuestionOfARetry(t *testing.T, s *site) {
	g := s.applyGraph("report", "", "query", "send:query")
	g.backfill(3, "send")
	tab := s.browser.NewTab(t)
	openDay := func(day int) {
		s.show(tab, "/ui/jobs/default/report/backfills")
		tab.Click(fmt.Sprintf(`tr:has(time[datetime^="2025-01-0%d"]) a.mono`, day))
		tab.WaitText(".heading .badge", "failed")
	}
	openDay(1)
	openAction(tab, "Retry")
	expectRefusal(tab, "Choose an answer")
	answer(tab, "again", "A new run of the current version")
	failed := tab.URL()
	submit(tab)
	tab.WaitFor("the new run is open", "location.href != "+quoted(failed))
	g.expectRan("query 01", "send 01")

	openDay(2)
	openAction(tab, "Retry one task")
	answer(tab, "keep", "The failed shards of the task run again")
	submit(tab)
	g.expectRan("send 02")

	s.show(tab, "/ui/runs?job=report&ns=default&state=failed")
	tab.Click("tbody input[type=checkbox]")
	openAction(tab, "Retry")
	answer(tab, "keep", "Will run")
	submit(tab)
	g.expectRan("send 03")
}

// testQuestionsOfManyRows answers once for more rows than the preview covers.
func testQuestionsOfManyRows(t *testing.T, s *site) {
	const days = 13
	g := s.applyGraph("sync", `overlap = "allow"`, "read", "write:read")
	g.backfill(days, "write")
	s.awaitRun(s.start("sync"), model.RunSucceeded)
	os.Remove(g.dir + "/log")
	tab := s.tab(t, "/ui/runs?job=sync&ns=default&state=failed")
	tab.Click("th.select input")
	tab.WaitText(".heading", fmt.Sprint(days, " selected"))
	openAction(tab, "Retry")
	awaitPreview(tab, "The answer applies to all selected rows")
	answer(tab, "keep", "Will run")
	keepPicture(tab, "question-bulk")
	submit(tab)
	g.expectRan(onDays(days, "write")...)
}

func testPartOfAGraph(t *testing.T, s *site) {
	const days = 14
	tasks := []string{"extract", "orders:extract", "revenue:orders", "dashboard:revenue"}
	for i := range 8 {
		tasks = append(tasks, fmt.Sprintf("stage_%d:extract", i), fmt.Sprintf("mart_%[1]d:stage_%[1]d", i))
	}
	g := s.applyGraph("elt", "workspace = true", tasks...)
	g.backfill(days)
	part := []string{"orders", "revenue", "dashboard"}

	tab := s.tab(t, "/ui/jobs/default/elt/backfills")
	tab.Click("tbody a.mono")
	tab.Click("button[value=graph]")
	tab.Click(".vertex[title=orders]")
	openAction(tab, "Rerun from a task")
	awaitPreview(tab, "Will run: 3 of 20 tasks\norders, revenue, dashboard")
	awaitPreview(tab, "The workspace starts empty")
	expectAccessible(t, tab, "the dialog for one day")
	keepPicture(tab, "part-en")
	submit(tab)
	tab.WaitText("main .notice", "This is a partial run of orders")
	tab.WaitText(".heading .badge", "succeeded")
	tab.WaitText(".vertex[data-state=omitted]", "omitted")
	g.expectRan(onDays(1, part...)...)
	expectAccessible(t, tab, "the partial run")
	keepPicture(tab, "partial-run")

	s.show(tab, "/ui/jobs/default/elt/graph")
	tab.Click("header button[value=zh]")
	tab.Click(".vertex[title=orders]")
	tab.Text(".vertex[aria-current][title=orders]")
	keepPicture(tab, "job-graph-zh")
	openAction(tab, "从任务重跑")
	tab.Click("dialog [value=period]")
	setFields(tab, "from", "2025-01-01T00:00", "to", "2025-01-17T00:00")
	awaitPreview(tab, "将有 14 次运行加入队列。 略过的时间：2 个。")
	expectAccessible(t, tab, "the dialog for a period")
	keepPicture(tab, "part-zh")
	submit(tab)
	tab.Click("header button[value=en]")
	g.expectRan(onDays(days, part...)...)
	s.show(tab, "/ui/jobs/default/elt/history")
	tab.Text(".cell[data-state=omitted]")

	s.show(tab, "/ui/jobs/default/elt/graph?task=orders")
	openAction(tab, "Rerun from a task")
	tab.Click("dialog [value=now]")
	tab.Click("dialog [name=only]")
	awaitPreview(tab, "Will run: 1 of 20 tasks")
	submit(tab)
	tab.WaitText("main", "This is a side run")
}
