package browser

import (
	"fmt"
	"net/url"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/test/cluster"
	"github.com/rota-scheduler/rota/transport/api"
)

//rota:suite long
func TestReadingLogs(t *testing.T) {
	s := startSite(t, cluster.Options{})
	s.await(`"format": \d\d`, "settings", "-o", "json")
	t.Run("hits in both streams", func(t *testing.T) { testHitsInBothStreams(t, s) })
	t.Run("next task", func(t *testing.T) { testLogStaysOpen(t, s) })
	t.Run("many shards", func(t *testing.T) { testSearchOfManyShards(t, s) })
	t.Run("lost node", func(t *testing.T) { testLogOfALostNode(t, s) }) // it kills a server, so it comes last
}

// awaitChosenLine waits until the chosen line has been in the window for half a second, during which more of the log
// and of the page can arrive.
func awaitChosenLine(tab *Tab, text string) {
	tab.t.Helper()
	tab.Run(`window.inSightSince = 0`)
	tab.WaitFor(text+" stays in sight", fmt.Sprintf(`(() => {
		const row = document.querySelector(".lines [aria-current] bdi"), box = row?.getBoundingClientRect();
		const inSight = row?.textContent.includes(%q) && row.contains(document.elementFromPoint(box.left + 2, (box.top + box.bottom) / 2));
		window.inSightSince = inSight ? window.inSightSince || performance.now() : 0;
		return inSight && performance.now() - window.inSightSince > 500;
	})()`, text))
}

// testHitsInBothStreams has lines with the same time as many lines of the other stream, and lines long before the other
// stream's next one.
func testHitsInBothStreams(t *testing.T, s *site) {
	s.apply(shellJob("default", "mixed", "", `seq 3000 >&2; seq 30000; echo 'price (EUR) early'; seq 700; sleep 0.3
		seq 3000 >&2; seq 30000; echo 'price (EUR) error' >&2; seq 30000; seq 3000 >&2; sleep 0.3
		echo 'price (EUR) last'; echo failed >&2; exit 1`, ""))
	run := s.start("mixed")
	s.awaitRun(run, model.RunFailed)
	tab := s.browser.NewTab(t)
	tab.SetViewport(1280, 640, false)
	s.show(tab, "/ui/jobs/default/mixed/logs?grep="+url.QueryEscape("price (EUR)"))
	tab.WaitText(".hits h2", "Matching lines: 3")
	lines := []string{"early", "error", "last"}
	for _, line := range lines {
		tab.ClickText(".hit", line)
		awaitChosenLine(tab, line)
		tab.Back()
	}

	tab.SetViewport(1280, 1000, false)
	s.show(tab, "/ui/runs/"+run)
	fillIn(tab, ".log input", "EUR. e")
	tab.WaitText(".matches", "Matching lines: 0")
	tab.Click(`.log [aria-label="Regular expression"]`)
	tab.WaitText(".matches", "Matching lines: 2")
	tab.Reload()
	fillIn(tab, ".log input", "early|error|last")
	for _, line := range lines {
		tab.ClickText(".matches button", line)
		awaitChosenLine(tab, line)
	}
}

func testLogStaysOpen(t *testing.T, s *site) {
	gate := filepath.Join(t.TempDir(), "gate")
	s.apply(fmt.Sprintf(`job "steps" {
		task "extract" {
			driver  = "shell"
			command = "echo extracting; until [ -e %s ]; do sleep 0.1; done; echo extracted"
		}
		task "load" {
			depends_on = ["extract"]
			driver     = "shell"
			command    = "echo loading; exit 1"
		}
	}`, gate))
	tab := s.tab(t, "/ui/runs/"+s.start("steps"))
	tab.WaitText(".lines", "extracting")
	writeFile(t, gate, nil)
	tab.WaitText(".newer-log", "failed")
	tab.WaitText(".lines", "extracted")
	expectAccessible(t, tab, t.Name())
	tab.Click(".newer-log")
	tab.WaitText(".lines", "loading")
	tab.WaitFor("no other log is offered", `!document.querySelector(".newer-log")`)
}

// testSearchOfManyShards has output on all servers, more matches than fit in one page, and one attempt with more
// matches than one request returns.
func testSearchOfManyShards(t *testing.T, s *site) {
	shards := size(5000, 150)
	s.apply(shellJob("default", "sharded", "", `echo "tenant $ROTA_SHARD_INDEX done"; echo slow >&2; [ $ROTA_SHARD_INDEX != 7 ] || seq -f 'row %g' 4500
		[ $ROTA_SHARD_INDEX -gt 99 ] || printf 'x%015000d\n' 0`,
		fmt.Sprintf("shards { count = %d }", shards)))
	run := s.start("sharded")
	cluster.Eventually(t, 10*time.Minute, "the run has succeeded", func() error {
		got, _, err := s.node.Client().Run(t.Context(), run, api.Read{})
		if err == nil && got.State != model.RunSucceeded {
			err = fmt.Errorf("it is %s", got.State)
		}
		return err
	})
	seen := map[int]bool{}
	for token, more := "", true; more; more = token != "" {
		page, err := s.node.Client().SearchRun(t.Context(), run, api.LogSearch{Pattern: "done|^x"}, token)
		if err != nil {
			t.Fatal(err)
		}
		for _, found := range page.Attempts {
			if seen[found.Shard] || found.Shard != len(seen) || found.Missing != "" {
				t.Fatalf("after %d shards comes shard %d, which lacks %q", len(seen), found.Shard, found.Missing)
			}
			seen[found.Shard] = true
		}
		token = page.NextPageToken
	}
	if len(seen) != shards {
		t.Errorf("%d shards have matches, want %d", len(seen), shards)
	}

	tab := s.tab(t, "/ui/jobs/default/sharded/logs")
	for text, matches := range map[string]string{"tenant 99 done": "1", "row ": "4,500", "done": count(shards)} {
		fillIn(tab, "[name=grep]", text)
		before := len(tab.Requests())
		took := timed(tab, `document.querySelector(".log-search").requestSubmit()`,
			fmt.Sprintf(`document.querySelector(".hits:has([aria-busy=false]) h2")?.textContent == "Matching lines: %s"`, matches))
		tab.WaitText(".hits", "Attempts searched: "+count(shards))
		t.Logf("the search for %q took %s", text, took)
		if requests := len(tab.Requests()) - before; requests > shards/5 {
			t.Errorf("the search for %q made %d requests", text, requests)
		}
	}
}

// count writes a number below a million as the page does.
func count(n int) string {
	if n < 1000 {
		return fmt.Sprint(n)
	}
	return fmt.Sprintf("%d,%03d", n/1000, n%1000)
}

// testLogOfALostNode kills the node of a task while its log is open, and brings the node back.
func testLogOfALostNode(t *testing.T, s *site) {
	holder := s.Nodes[slices.IndexFunc(s.Nodes, func(n *cluster.Node) bool { return n != s.node && n != s.Leader() })]
	gate := filepath.Join(t.TempDir(), "gate")
	placement := fmt.Sprintf("copy_output = false\nconstraint {\nattribute = \"name\"\nvalue = %q\n}", holder.Name)
	s.apply(shellJob("default", "stranded", placement, "echo before the loss; until [ -e "+gate+" ]; do sleep 0.1; done; echo after the loss", ""))
	run := s.start("stranded")
	tab := s.tab(t, "/ui/runs/"+run).Within(time.Minute)
	tab.WaitText(".lines", "before the loss")

	nodes := s.tab(t, "/ui/nodes").Within(time.Minute)
	tripsOfHolder := fmt.Sprintf(`[...document.querySelectorAll(".round-trips tbody tr")].find(row => row.cells[0].textContent == %q)
		?.querySelectorAll("[data-shade]").length`, holder.Name)
	nodes.WaitFor("the node has round trips", tripsOfHolder+" > 0")

	holder.Kill()
	explanation := "only node " + holder.Name + " has it"
	tab.WaitText(".log .notice", explanation)
	tab.WaitText(".lines", "before the loss")
	later := s.tab(t, "/ui/runs/"+run).Within(time.Minute)
	later.WaitText(".log .notice", explanation)
	expectEval(t, later, `document.querySelector(".lines").textContent`, "") // it does not claim that there is no output
	nodes.WaitFor("the lost node has no round trips", tripsOfHolder+" === 0")

	writeFile(t, gate, nil)
	holder.Start()
	for _, each := range []*Tab{tab, later} {
		each.WaitFor("the notice is gone", `!document.querySelector(".log .notice")`)
		each.WaitText(".log h2", "main #1")
		each.WaitText(".lines", "before the loss")
		each.ClickText(".newer-log", "#2")
		each.WaitText(".lines", "after the loss")
	}
}
