package browser

import (
	"fmt"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/input"

	"github.com/rota-scheduler/rota/fsm/mask"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/test/cluster"
)

//rota:suite long
func TestLargeRuns(t *testing.T) {
	s := startSite(t, cluster.Options{Nodes: 1})
	s.await(`"format": \d\d`, "settings", "-o", "json")
	t.Run("shards", func(t *testing.T) { testManyShards(t, s) })
	t.Run("graph", func(t *testing.T) { testLargeGraph(t, s) })
	t.Run("active graph", func(t *testing.T) { testActiveGraph(t, s) })
	t.Run("values", func(t *testing.T) { testTaskValues(t, s) })
}

// awaitAttemptRows waits until the table of a run has so many rows, and begins with the named attempts.
func awaitAttemptRows(tab *Tab, rows int, first ...string) {
	tab.t.Helper()
	tab.WaitFor(fmt.Sprintf("there are %d rows, beginning with %q", rows, first), fmt.Sprintf(
		`document.querySelector(".attempts table").ariaRowCount == %d &&
		[...document.querySelectorAll(".attempts td:first-child")].slice(0, %d).map(cell => cell.textContent).join() == %q`,
		rows+1, len(first), strings.Join(first, ",")))
}

// testManyShards has shards with two attempts, so that the numbers of shards and of attempts differ.
func testManyShards(t *testing.T, s *site) {
	s.apply(`job "reindex" {
		task "index" {
			driver  = "shell"
			command = "case $ROTA_SHARD_INDEX/$ROTA_ATTEMPT in 17/*|230/*|488/*|5/1) echo tenant $ROTA_SHARD_INDEX is locked >&2; exit 1;; 300/*) sleep 2;; esac"
			shards { count = 500 }
			retry {
				attempts = 2
				backoff  = "1s"
			}
		}
	}`)
	run := s.start("reindex")
	s.awaitRun(run, model.RunFailed)
	tab := s.tab(t, "/ui/runs/"+run)
	tab.WaitText(".lines", "tenant 17 is locked")
	tab.WaitText("main summary", "is locked")
	tab.WaitText(".counts", "497 succeeded, 3 failed")
	awaitAttemptRows(tab, 504, "index/17 #1", "index/17 #2", "index/230 #1")
	tab.WaitText(".attempts tbody", "tenant 230 is locked (exit code 1)")
	expectAccessible(t, tab, t.Name())

	tab.ClickText(".counts a", "497 succeeded")
	awaitAttemptRows(tab, 497, "index/0 #1")
	tab.ClickText(".counts a", "3 failed")
	awaitAttemptRows(tab, 3, "index/17 #2", "index/230 #2", "index/488 #2")
	tab.ClickText(".attempts td a", "index/488")
	tab.WaitText(".lines", "tenant 488 is locked")

	s.show(tab, "/ui/runs/"+run)
	tab.ClickText(".attempts th a", "Duration")
	awaitAttemptRows(tab, 504, "index/300 #1")
	tab.Run(fill("[name=sort]", "shard"))
	awaitAttemptRows(tab, 504, "index/0 #1", "index/1 #1")
	fillIn(tab, "[name=q]", "N1 499")
	awaitAttemptRows(tab, 1, "index/499 #1")
	tab.Reload()
	awaitAttemptRows(tab, 1, "index/499 #1")
}

// chainsJob returns a job of 20 chains with three tasks each. The last task of the last chain has the given attributes.
func chainsJob(name, last string) string {
	var file strings.Builder
	fmt.Fprintf(&file, "job %q {\n", name)
	for i := range 20 {
		test := `command = "true"`
		if i == 19 {
			test = last
		}
		fmt.Fprintf(&file, `task "extract_%[1]d" { command = "true" }
			task "stage_%[1]d" {
				depends_on = ["extract_%[1]d"]
				command    = "true"
			}
			task "test_%[1]d" {
				depends_on = ["stage_%[1]d"]
				%[2]s
			}
		`, i, test)
	}
	return file.String() + "}"
}

// awaitVertices waits until exactly so many of the vertices that match a selector are entirely in sight.
func awaitVertices(tab *Tab, selector string, n int) {
	tab.t.Helper()
	tab.WaitFor(fmt.Sprintf("%d of %s are in sight", n, selector), fmt.Sprintf(`(() => {
		const frame = document.querySelector(".graph").getBoundingClientRect();
		return [...document.querySelectorAll(%q)].map(vertex => vertex.getBoundingClientRect()).filter(box =>
			box.top >= frame.top && box.bottom <= frame.bottom && box.left >= frame.left && box.right <= frame.right).length == %d
	})()`, selector, n))
}

func graphCenter(tab *Tab) (x, y float64) {
	center := Eval[[2]float64](tab, `{
		document.querySelector(".graph").scrollIntoView({block: "center"});
		const box = document.querySelector(".graph").getBoundingClientRect();
		[box.left + box.width / 2, box.top + box.height / 2]
	}`)
	return center[0], center[1]
}

func testLargeGraph(t *testing.T, s *site) {
	s.apply(chainsJob("warehouse", `command = "false"`))
	run := s.start("warehouse")
	s.awaitRun(run, model.RunFailed)
	tab := s.tab(t, "/ui/jobs/default/warehouse/graph")
	awaitVertices(tab, ".vertex[data-state=failed]", 1)
	s.show(tab, "/ui/runs/"+run)
	awaitAttemptRows(tab, 60, "test_19 #1", "extract_0 #1")
	tab.ClickText("main button", "Graph")
	awaitVertices(tab, ".vertex[data-state=failed]", 1)

	tab.ClickText("main button", "Fit")
	awaitVertices(tab, ".vertex", 60)
	tab.Press("1", "+")
	tab.WaitFor("the scale is in the address", `location.search.includes("zoom=1.4")`)
	tab.Reload()
	tab.WaitText(".scale", "140%")
	awaitVertices(tab, ".vertex[data-state=failed]", 1)

	tab.Press("0", "/")
	tab.Type("STAGE 1")
	tab.WaitText(".graph-search", "1 / 11: stage_1")
	tab.WaitText(".scale", "100%")
	tab.Press("Shift+Enter")
	awaitVertices(tab, ".vertex[aria-current][title=stage_19]", 1)
	expectAccessible(t, tab, t.Name())
	tab.Click(".graph-search a")
	tab.WaitText(".log h2", "stage_19")

	x, y := graphCenter(tab)
	tab.Wheel(x, y, 0, 100, true)
	tab.WaitText(".scale", "79%")

	tab.SetViewport(390, 844, true)
	x, y = graphCenter(tab)
	for _, spread := range []float64{40, 60, 80} {
		kind := input.DispatchTouchEventTypeTouchMove
		if spread == 40 {
			kind = input.DispatchTouchEventTypeTouchStart
		}
		fingers := []*input.TouchPoint{{X: x - spread, Y: y, ID: new(1.0)}, {X: x + spread, Y: y, ID: new(2.0)}}
		send(tab, input.DispatchTouchEvent, input.DispatchTouchEventParams{Type: kind, TouchPoints: fingers})
	}
	tab.WaitText(".scale", "157%")
}

func testActiveGraph(t *testing.T, s *site) {
	s.apply(chainsJob("gated", "driver = \"approval\"\nmessage = \"Publish?\"\ntimeout = \"1h\""))
	run := s.start("gated")
	defer s.rota("cancel", run)
	tab := s.tab(t, "/ui/runs/"+run+"?view=graph")
	tab.WaitText(".counts", "59 succeeded, 1 waiting")
	awaitVertices(tab, ".vertex[data-state=waiting]", 1)
}

const valuesFile = `job "export" {
	param "day" { default = "monday" }
	task "list" {
		driver  = "shell"
		command = "seq -f 'exports/europe-west/production/a-tenant-with-a-very-long-name-%.0f' 5"
	}
	task "login" {
		driver    = "shell"
		command   = "echo open$((6 * 7))sesame"
		sensitive = true
	}
	task "tenants" {
		depends_on = ["list", "login"]
		driver     = "job"
		job        = "export-tenant"
		params     = { tenant = shard.item, token = tasks.login.output }
		shards {
			items_from   = "list"
			items_format = "lines"
		}
	}
	task "ids" {
		command = "true"
		shards {
			range = [0, 100]
			count = 4
		}
	}
}
job "export-tenant" {
	overlap = "allow"
	param "tenant" {}
	param "token" {}
	task "main" {
		driver  = "shell"
		command = "case $ROTA_PARAM_TENANT in *-4) exit 1;; esac"
	}
}`

func testTaskValues(t *testing.T, s *site) {
	s.apply(valuesFile)
	run := s.start("export")
	s.awaitRun(run, model.RunFailed)
	tab := s.tab(t, "/ui/runs/"+run)
	const item = "exports/europe-west/production/a-tenant-with-a-very-long-name-"
	for _, text := range []string{"Items of the shard\n" + item + "4", "day=monday", "tenant=" + item + "4", "token=" + mask.Marker} {
		tab.WaitText(".values", text)
	}
	expectAccessible(t, tab, t.Name())
	tab.SetViewport(390, 844, true)
	tab.WaitFor("the end of every name is visible", `[...document.querySelectorAll(".attempt-name > :last-child")].every(end =>
		end.scrollWidth <= end.clientWidth && end.getBoundingClientRect().right <= end.closest("td, h2").getBoundingClientRect().right + 1)`)

	s.show(tab, "/ui/runs/"+run+"?task=ids&shard=1")
	tab.WaitText(".values", "Range of the shard\n25..49")
	s.show(tab, "/ui/runs/"+run+"?task=login")
	tab.WaitText(".values", "Output\n"+mask.Marker)
	s.show(tab, "/ui/runs/"+run+"?task=list")
	tab.ClickText(".values summary", "5 items")
	tab.WaitText(".values details", item+"5")
}
