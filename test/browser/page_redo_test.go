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
		"done": testMarkingTimesAsDone, "rebuild": testRebuild, "upstream": testRebuildOfAnUpstreamJob,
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
	const schedule = "schedule {\ncron = \"0 3 * * *\"\nnot_after = \"2025-02-01T00:00:00Z\"\n}"
	s.apply(fmt.Sprintf("job %q {\n%s\n%s\n%s}", name, attributes, schedule, g.tasks(tasks...)))
	return g
}

// tasks returns the blocks of tasks that write to the graph's log.
func (g nightlyGraph) tasks(tasks ...string) string {
	var file strings.Builder
	for _, task := range tasks {
		task, dependency, depends := strings.Cut(task, ":")
		command := fmt.Sprintf("test ! -e %[1]s/%[2]s && echo %[2]s $(echo $ROTA_RUN_TIME | cut -c9-10) >> %[1]s/log", g.dir, task)
		fmt.Fprintf(&file, "task %q {\ndriver = \"shell\"\ncommand = %q\n", task, command)
		if depends {
			fmt.Fprintf(&file, "depends_on = [%q]\n", dependency)
		}
		file.WriteString("}\n")
	}
	return file.String()
}

// backfill runs the first days of January 2025 while the given tasks fail.
func (g nightlyGraph) backfill(days int, failing ...string) {
	g.backfillDays(1, days, failing...)
}

// backfillDays is like backfill, for the days from first to last.
func (g nightlyGraph) backfillDays(first, last int, failing ...string) {
	for _, task := range failing {
		writeFile(g.t, g.dir+"/"+task, nil)
		defer os.Remove(g.dir + "/" + task)
	}
	const midnight = "2025-01-%02dT00:00:00Z"
	g.CLI(g.node, "backfill", g.name, "--from", fmt.Sprintf(midnight, first), "--to", fmt.Sprintf(midnight, last+1), "--wait")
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

// openDay opens the latest run for a day, which must be shown in the given state.
func (g nightlyGraph) openDay(tab *Tab, day int, state string) {
	g.t.Helper()
	g.show(tab, "/ui/jobs/default/"+g.name+"/backfills")
	tab.Click(fmt.Sprintf(`tr:has(time[datetime^="2025-01-0%d"]) a.mono`, day))
	tab.WaitText(".heading .badge", state)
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
	expectEval(t, tab, `[...document.querySelectorAll(".question input")].map(input => input.value).join()`, "keep,from_task,again,rebuild")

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
	g.openDay(tab, 1, "failed")
	openAction(tab, "Retry")
	expectRefusal(tab, "Choose an answer")
	answer(tab, "again", "A new run of the current version")
	failed := tab.URL()
	submit(tab)
	tab.WaitFor("the new run is open", "location.href != "+quoted(failed))
	g.expectRan("query 01", "send 01")

	g.openDay(tab, 2, "failed")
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

// keepPart accepts the cause for which the preview refuses a part, and waits for the new preview.
func keepPart(tab *Tab, preview string) {
	tab.t.Helper()
	tab.Click(".preview[aria-busy=false] [name^=keep]")
	awaitPreview(tab, preview)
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
	awaitPreview(tab, "an empty workspace, without the files of task extract")
	keepPicture(tab, "part-refused")
	expectRefusal(tab, "may lack its inputs")
	keepPart(tab, "Will run: 3 of 20 tasks\norders, revenue, dashboard")
	tab.Run(fill("dialog [name=task]", "revenue")) // another part needs another decision
	awaitPreview(tab, "without the files of task extract, orders")
	expectEval(t, tab, `document.querySelector(".preview input").checked`, false)
	tab.Run(fill("dialog [name=task]", "orders"))
	keepPart(tab, "Will run: 3 of 20 tasks")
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
	awaitPreview(tab, "请从任务 extract 开始重跑")
	keepPart(tab, "将有 14 次运行加入队列。 略过的时间：2 个。")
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
	keepPart(tab, "Will run: 1 of 20 tasks")
	submit(tab)
	tab.WaitText("main", "This is a side run")
	tab.WaitText(".heading .badge", "succeeded")
	if log, _ := os.ReadFile(g.dir + "/log"); !strings.HasPrefix(string(log), "orders ") || strings.Count(string(log), "\n") != 1 {
		t.Errorf("the side run has written %q", log)
	}
}
