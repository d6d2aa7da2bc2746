package browser

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/test/cluster"
)

// TestLogSearch finds a line far from the part of the log that the browser has read, and shows it in place.
//
//rota:suite long
func TestLogSearch(t *testing.T) {
	s := startSite(t, cluster.Options{Nodes: 1})
	s.apply(`job "loud" {
		task "main" {
			driver  = "shell"
			command = "seq 1 100000; echo 'row 7: <b>Bad</b> value (x)'; seq 100001 200000"
		}
	}`)
	tab := s.tab(t, "/ui/runs/"+s.start("loud"))
	tab.WaitText(".lines", "200000")
	tab.Click(".log input")
	tab.Type("bad</b> VALUE (")
	tab.WaitText(".matches", "Matching lines: 1")
	if got := tab.Text(".matches mark"); got != "Bad</b> value (" {
		t.Errorf("the marked text is %q", got)
	}
	tab.Click(".matches button")
	tab.WaitText(".lines [aria-current]", "row 7: <b>Bad</b> value (x)")
	tab.WaitText(".lines", "100001")
	if faults := tab.Axe(); len(faults) > 0 {
		t.Error(faults)
	}
	tab.Screenshot(filepath.Join(t.ArtifactDir(), "search.png"), false)
}

// lineInSight is a script that reports whether the visible part of the log contains a text.
func lineInSight(text string) string {
	return fmt.Sprintf(`(() => {
		const frame = document.querySelector(".lines").getBoundingClientRect();
		return [...document.querySelectorAll(".lines bdi")].filter(row => {
			const {top, bottom} = row.getBoundingClientRect();
			return top >= frame.top - 1 && bottom <= frame.bottom + 1;
		}).map(row => row.textContent).join("").includes(%q)
	})()`, text)
}

// TestLogWrap wraps colored lines with wide characters, and one line of 300 KB, while the log grows.
//
//rota:suite long
func TestLogWrap(t *testing.T) {
	s := startSite(t, cluster.Options{Nodes: 1})
	gate := filepath.Join(t.TempDir(), "gate")
	script := `for i in $(seq 500); do printf 'row %s: \033[31m%0300d\033[0m\t数据仓库数据仓库 end of %s.\n' $i 0 $i; done
		seq -s , 50000 | sed s/,30000,/,needle,/
		until [ -e ` + gate + ` ]; do sleep 0.1; done; printf '%0900d finished\n' 0`
	s.apply(fmt.Sprintf("job \"wide\" {\ntask \"main\" {\ndriver = \"shell\"\ncommand = %q\n}\n}", script))
	tab := s.tab(t, "/ui/runs/"+s.start("wide"))
	tab.ClickText(".log button", "Wrap")
	tab.WaitFor("it shows the end", lineInSight("49999,50000"))
	writeFile(t, gate, nil)
	tab.WaitFor("it follows", lineInSight("finished"))

	fillIn(tab, ".log input", "needle")
	tab.Click(".matches button")
	tab.WaitFor("it shows the match within the long line", lineInSight("needle"))

	tab.Reload()
	fillIn(tab, ".log input", "row 250:")
	tab.Click(".matches button")
	tab.WaitFor("it shows the whole line", lineInSight("end of 250."))
	const fits = `[...document.querySelectorAll(".lines bdi")].every(row =>
		row.getBoundingClientRect().right <= document.querySelector(".lines").getBoundingClientRect().right)`
	tab.WaitFor("the preference is kept, and every row fits", fits)
	expectAccessible(t, tab, t.Name())
	copied := Eval[string](tab, `getSelection().selectAllChildren(document.querySelector(".lines")); getSelection().toString()`)
	if want := "row 250: " + strings.Repeat("0", 300) + "\t数据仓库数据仓库 end of 250.\n"; !strings.Contains(copied, want) {
		t.Errorf("a wrapped line is not copied as one line: %q", copied)
	}
	tab.ClickText(".log button", "Wrap")
	tab.WaitFor("the rows are no longer wrapped", "!"+fits)
	tab.WaitFor("the line stays in sight", lineInSight("row 250:"))
}

const searchedFile = `job "sync" {
	copy_output = false
	param "word" { default = "fine" }
	constraint {
		attribute = "name"
		value     = %q
	}
	task "main" {
		driver  = "shell"
		command = "seq 50000; echo \"status: <b>$ROTA_PARAM_WORD</b>\"; seq 50000"
	}
}`

// TestJobLogSearch searches all runs of a job, opens a match, and repeats the search after the output's node has stopped.
//
//rota:suite long
func TestJobLogSearch(t *testing.T) {
	s := startSite(t, cluster.Options{Nodes: 3})
	holder := s.Nodes[slices.IndexFunc(s.Nodes, func(n *cluster.Node) bool { return n != s.node })]
	s.apply(fmt.Sprintf(searchedFile, holder.Name))
	var run string
	for _, word := range []string{"Timeout", "fine", "refused"} {
		run = strings.TrimSpace(s.rota("run", "sync", "--param", "word="+word, "--quiet"))
		s.awaitRun(run, model.RunSucceeded)
	}
	tab := s.tab(t, "/ui/runs/"+run)
	fillIn(tab, ".log input", "STATUS: <")
	tab.ClickText("a", "Search all runs of this job")
	tab.WaitText(".hits h2", "Matching lines: 3")
	search := func(pattern, want string) {
		t.Helper()
		fillIn(tab, "[name=grep]", pattern)
		tab.Press("Enter")
		tab.WaitText(".hits:has([aria-busy=false])", want)
	}
	search("timeout|refused", "Matching lines: 0")
	search("(", "Matching lines: 0")
	tab.Click("[name=regexp]")
	search("timeout|refused", "Matching lines: 2")
	expectAccessible(t, tab, t.Name())
	tab.ClickText(".hit", "Timeout")
	tab.WaitText(".lines [aria-current]", "status: <b>Timeout</b>")
	tab.WaitFor("the line is in sight", lineInSight("Timeout"))
	tab.Back()
	tab.WaitText(".hits h2", "Matching lines: 2")

	search("(", "missing closing )")
	search("1", "The search ended after 5,000 lines")
	tab.Run(fill("[name=runs]", "2"))
	search("timeout|refused", "Older runs are not searched, because the limit is 2.")
	tab.WaitText(".hits h2", "Matching lines: 1")

	holder.Stop()
	tab = tab.Within(time.Minute)
	search("status", "The output of 2 attempts was not searched completely.")

	tab.Run(`window.fetch = (_, {signal}) => new Promise((_, reject) => signal.addEventListener("abort", reject))`)
	tab.ClickText("main button", "Search")
	tab.ClickText("main button", "Stop")
	tab.WaitText(".hits", "The search was stopped")
}
