package browser

import (
	"bytes"
	"fmt"
	"os"
	"runtime/debug"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm/fsmtest"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/test/cluster"
	"github.com/rota-scheduler/rota/transport/api"
)

// size picks the full figure, or the small one of an ordinary run.
func size(full, small int) int {
	if long() {
		return full
	}
	return small
}

func milliseconds(n float64) time.Duration { return time.Duration(n*10) * time.Millisecond / 10 }

// timed does something in the page, and returns how long it takes until a condition holds and is painted. Without
// an action it counts from the navigation.
func timed(tab *Tab, action, condition string) time.Duration {
	return time.Duration(Eval[float64](tab.Within(time.Minute), fmt.Sprintf(`(async () => {
		const begin = %t ? performance.now() : 0, frame = () => new Promise(requestAnimationFrame);
		%s;
		while (!(%s)) await frame();
		await frame();
		return performance.now() - begin;
	})()`, action != "", action, condition))) * time.Millisecond
}

// frames takes a step in each frame for some seconds, beside the floor: frames in which nothing is done.
func frames(t *testing.T, tab *Tab, what, step string) {
	t.Helper()
	measure := func(step string, seconds int) (mean, p95 float64) {
		gaps := Eval[[]float64](tab, fmt.Sprintf(`(async () => {
			const gaps = [], frame = () => new Promise(requestAnimationFrame);
			for (let i = 0, begin = await frame(), last = begin; last < begin + %d; i++) {
				%s;
				gaps.push(-last + (last = await frame()));
			}
			return gaps;
		})()`, seconds*1000, step))
		slices.Sort(gaps)
		for _, gap := range gaps {
			mean += gap / float64(len(gaps))
		}
		return mean, gaps[len(gaps)*95/100]
	}
	floor, _ := measure("", size(1, 0)+1)
	mean, p95 := measure(step, size(5, 1))
	t.Logf("%s: %.0f frames a second, at rest %.0f", what, 1000/mean, 1000/floor)
	atMost(t, what+", the mean frame", milliseconds(mean), 20*time.Millisecond)
	atMost(t, what+", 95% of frames", milliseconds(p95), 34*time.Millisecond)
}

// fill sets a field as typing or choosing does.
func fill(selector, value string) string {
	return fmt.Sprintf(`{ const field = document.querySelector(%q); field.value = %q;
		for (const type of ["input", "change"]) field.dispatchEvent(new Event(type, {bubbles: true})) }`, selector, value)
}

// TestScale: 100,000 jobs with a million outcomes, seen at a follower.
//
//rota:suite long
func TestScale(t *testing.T) {
	jobs := size(100_000, 2000)
	s := startSite(t, cluster.Options{Nodes: size(3, 1)})
	var backup bytes.Buffer
	now := model.At(time.Now())
	if err := fsmtest.Large(t, fsmtest.Size{Jobs: jobs, Days: 10, Runs: 1}, now).Read().WriteBackup(&backup, model.BackupHeader{CreatedAt: now}); err != nil {
		t.Fatal(err)
	}
	debug.FreeOSMemory()
	cluster.Eventually(t, 10*time.Minute, "the restore", func() error {
		_, err := s.Leader().Client().Restore(t.Context(), bytes.NewReader(backup.Bytes()), model.RestoreOptions{Force: true})
		return err
	})
	s.WaitReady()
	if long() {
		s.node = s.Followers()[0]
		s.base = s.node.Addr(s.Cluster)
		awaitRest(t, s)
	}
	s.apply(everySecond)
	for _, test := range []struct {
		name string
		run  func(*testing.T, *site, *Tab, int)
	}{
		{"timeline", testLargeTimeline}, {"lists", testLargeLists}, {"opening", testOpeningLists}, {"filter", testFilterStartsOver},
		{"back", testBackToALongerList}, {"delay", testDelay}, {"heap", testHeap},
	} {
		t.Run(test.name, func(t *testing.T) { test.run(t, s, s.tab(t, "/ui/pools"), jobs) })
	}
}

// awaitRest waits for the nodes to finish the snapshots that follow a restore.
func awaitRest(t *testing.T, s *site) {
	used := func() (ticks int) {
		for _, n := range s.Nodes {
			stat, _ := os.ReadFile(fmt.Sprintf("/proc/%d/stat", n.AgentPID()))
			var user, system int
			fmt.Sscan(strings.Join(strings.Fields(string(stat))[13:15], " "), &user, &system)
			ticks += user + system
		}
		return ticks
	}
	cluster.Eventually(t, 10*time.Minute, "the nodes rest", func() error {
		before := used()
		cluster.Until(t, time.Now().Add(5*time.Second))
		if ticks := used() - before; ticks > 100 {
			return fmt.Errorf("they take %d%% of a processor", ticks/5)
		}
		return nil
	})
}

// lanesDrawn holds once the lanes in sight have their names and the green of a success.
const lanesDrawn = `(canvas => canvas?.height > 100 && !document.querySelector('[aria-busy="true"]') &&
	new Uint32Array(canvas.getContext("2d").getImageData(0, 0, canvas.width, canvas.height).data.buffer).includes(0xff629d1f))
	(document.querySelector(".lanes canvas"))`

func testLargeTimeline(t *testing.T, s *site, tab *Tab, jobs int) {
	tab.Open(s.base + "/ui/timeline")
	atMost(t, "from the navigation to a drawn day", timed(tab, "", lanesDrawn), time.Second)
	tab.Reload() // reading pixels has moved the canvas to another kind of memory
	tab.WaitFor("it has loaded", settled)
	frames(t, tab, "scrolling", `document.querySelector(".lanes").scrollBy(0, 40)`)
	frames(t, tab, "zooming", `document.querySelector(".lanes canvas").dispatchEvent(
		new WheelEvent("wheel", {deltaY: i % 60 < 30 ? -25 : 25, ctrlKey: true, clientX: 900, bubbles: true, cancelable: true}))`)

	s.show(tab, "/ui/timeline")
	last := fmt.Sprintf("job-%07d", jobs-1)
	tab.Run(`document.querySelector(".lanes").scrollTop = 1e9`)
	tab.WaitText(".lanes .labels", last)
	tab.WaitFor("the place is in the address", `location.search.includes("row=")`)
	tab.Reload()
	tab.WaitText(".lanes .labels", last)

	s.show(tab, "/ui/timeline?group=label:team")
	tab.ClickText(".labels button", "t10")
	tab.WaitText(".nested", "job-0000110")
}

func testLargeLists(t *testing.T, s *site, tab *Tab, jobs int) {
	const firstRow = `document.querySelector("tbody tr[data-row]")?.textContent`
	s.show(tab, "/ui/jobs")
	tab.WaitText(".total", ",001")
	last := fmt.Sprintf("job-%07d", jobs-1)
	atMost(t, "the filter of jobs", timed(tab, fill("[name=q]", last[3:]), firstRow+`.includes("`+last+`")`), 300*time.Millisecond)

	for _, order := range []string{"next", "-last_end"} {
		s.show(tab, "/ui/jobs?q=job&row=700&sort="+order)
		want := decoded[api.JobList](t, s.rota("jobs", "--match", "job", "--sort="+order, "-n", "701", "-o", "json")).Items[700].Name
		tab.WaitText(`tr[aria-rowindex="702"]`, want)
	}
	frames(t, tab, "scrolling the jobs", `document.querySelector(".table").scrollBy(0, 40)`)

	s.show(tab, "/ui/ledger?q=job&from=-7d")
	all := `[...document.querySelectorAll("tbody .badge")].every(badge => badge.dataset.state == "missed")`
	atMost(t, "the ledger by reason and range", timed(tab, fill("[name=reason]", "missed"), all), 500*time.Millisecond)
	s.show(tab, "/ui/ledger?q=job&row=600")
	cluster.Until(t, time.Now().Add(time.Second)) // the place was once lost a moment after it was reached
	tab.WaitFor("it stays at its row", `location.search.endsWith("row=600") && document.querySelector(".table").scrollTop == 600 * 36`)
	tab.WaitFor("the list has grown to its bound", `(document.querySelector(".table").scrollTop = 1e9) && document.querySelector(".pager").textContent.includes("2,000")`)
	tab.ClickText("a", "Older")
	tab.WaitText(".pager", "Newest")

	// In a window of a longer list a tick stays with a row that is scrolled out, and goes with one that has left.
	s.show(tab, "/ui/jobs?q=job&state=active")
	tab.Click(`tr[aria-rowindex="2"] input`)
	tab.Click(`tr[aria-rowindex="3"] input`)
	leaves := tab.Text(`tr[aria-rowindex="3"] a.name`)
	tab.WaitText(".heading", "2 selected")
	s.rota("pause", leaves)
	tab.WaitText(".heading", "1 selected")
	tab.Run(`document.querySelector(".table").scrollTop = 500 * 36`)
	tab.WaitText(`tr[aria-rowindex="502"]`, "job-")
	tab.WaitText(".heading", "1 selected")
}

// testFilterStartsOver: another filter begins with a short list at its top, however late the next frame is.
func testFilterStartsOver(t *testing.T, s *site, tab *Tab, _ int) {
	const table = `document.querySelector(".table")`
	for _, test := range []struct{ name, before string }{
		{"no frame since the last scrolling", table + `.scrollBy(0, 50 * 36); ` + table + `.dispatchEvent(new Event("scroll")); await null`},
		// Browsers send the event with a frame.
		{"no frame after the filter", `addEventListener("scroll", event => event.stopPropagation(), true)`},
	} {
		t.Log(test.name)
		s.show(tab, "/ui/ledger?q=job&row=600")
		tab.WaitText(`tr[aria-rowindex="602"]`, "")
		tab.Run(`(async () => { ` + test.before + `; ` + fill("[name=q]", "job-") + ` })()`)
		tab.WaitFor("the list is at its top", table+`.scrollTop == 0 && `+settled)
		tab.WaitText(`tr[aria-rowindex="2"]`, "")
		tab.WaitText(".pager", "200 rows loaded")
	}
}

// testBackToALongerList: Back finds its row, although the shorter list is shown until the longer one has come.
func testBackToALongerList(t *testing.T, s *site, tab *Tab, _ int) {
	for _, test := range []struct{ path, filter, value string }{
		{"/ui/ledger?q=job&row=600", "outcome", "succeeded"},
		{"/ui/jobs?row=600", "state", "paused"},
	} {
		s.show(tab, test.path)
		tab.Run(fill("[name="+test.filter+"]", test.value))
		tab.WaitFor("the shorter list", `document.querySelector("table").ariaRowCount < 600 && `+settled)
		tab.Back()
		tab.WaitFor(test.path+" is at its row", `location.search.endsWith("row=600") && document.querySelector(".table").scrollTop == 600 * 36`)
	}
}

// testDelay: how long after its end the list of runs shows that a run has succeeded.
func testDelay(t *testing.T, s *site, tab *Tab, _ int) {
	s.show(tab, "/ui/runs")
	runs := size(100, 3)
	shown := Eval[map[string]int64](tab.Within(5*time.Minute), fmt.Sprintf(`new Promise(done => {
		const ended = () => [...document.querySelectorAll("tr:has([data-state=succeeded]) a.mono")].map(a => a.title), old = new Set(ended()), shown = {};
		new MutationObserver(() => {
			for (const id of ended()) if (!old.has(id)) shown[id] ??= Date.now();
			if (Object.keys(shown).length >= %d) done(shown);
		}).observe(document.querySelector("tbody"), {childList: true, subtree: true, attributes: true});
	})`, runs))
	var delays []time.Duration
	for _, run := range decoded[api.List[model.Run]](t, s.rota("runs", "-n", "200", "-o", "json")).Items {
		if at, seen := shown[run.ID]; seen {
			delays = append(delays, time.UnixMilli(at).Sub(run.EndedAt.Time()))
		}
	}
	if slices.Sort(delays); len(delays) < runs/2 {
		t.Fatalf("%d of the %d runs that were shown are kept", len(delays), len(shown))
	}
	atMost(t, "from a run's end to the page, 99% of them", delays[len(delays)*99/100], 2*time.Second)
}

// testHeap walks through the views in one document, for an hour or for $ROTA_SOAK.
func testHeap(t *testing.T, s *site, tab *Tab, _ int) {
	length, err := time.ParseDuration(os.Getenv("ROTA_SOAK"))
	if err != nil {
		length = time.Duration(size(3600, 0)) * time.Second
	}
	most := 0
	for end, round := time.Now().Add(length), 0; round == 0 || time.Now().Before(end); round++ {
		for _, key := range []string{"o", "t", "j", "r", "l", "n"} {
			tab.Press("g", key)
			tab.WaitFor("it has loaded", settled)
			tab.Run(fmt.Sprintf(`document.querySelector(".lanes, .table.main")?.scrollBy(0, %d)`, round*5000))
			cluster.Until(t, time.Now().Add(min(length/60, 20*time.Second)))
		}
		most = max(most, tab.HeapBytes())
		t.Logf("round %d: %.1f MB", round, float64(tab.HeapBytes())/1e6)
	}
	atMost(t, "the heap in MB", float64(most)/1e6, 150)
}

//rota:suite long
func TestLargeGraph(t *testing.T) {
	s := startSite(t, cluster.Options{Nodes: 1})
	spec := model.JobSpec{Namespace: model.DefaultNamespace, Name: "large"}
	for i := range 10_000 {
		task := model.Task{Name: fmt.Sprint("part", i), Driver: model.DriverNoop}
		if i >= 500 {
			task.DependsOn = []string{fmt.Sprint("part", i-500), fmt.Sprint("part", i-i%500-500+(i*7+1)%500)}
		}
		spec.Tasks = append(spec.Tasks, task)
	}
	if _, err := s.Client(0).PutJobs(t.Context(), []model.JobSpec{spec}, false); err != nil {
		t.Fatal(err)
	}
	tab := s.tab(t, "/ui/jobs/default/large/graph")
	tab.ClickText(".vertex.group", "500 tasks")
	tab.WaitText(".graph-frame tbody", "part1")
	took := timed(tab, `document.querySelector("button[value=all]").click()`, `document.querySelector(".vertex:not(.group)")`)
	atMost(t, "laying out and drawing 10,000 tasks", took, time.Second)
	if n := Eval[int](tab, `document.querySelectorAll(".vertex").length`); n > 1000 {
		t.Errorf("%d tasks are rendered", n)
	}
	frames(t, tab, "scrolling the graph", `document.querySelector(".graph").scrollBy(2, 20)`)
}

// TestLargeLog: numbered lines of 100 bytes, and then more for as long as the test lasts.
//
//rota:suite long
func TestLargeLog(t *testing.T) {
	lines := size(1_000_000, 50_000)
	s := startSite(t, cluster.Options{Nodes: size(3, 1)})
	s.apply(fmt.Sprintf(`job "loud" {
		task "main" {
			driver       = "shell"
			output_limit = "200MiB"
			command      = "echo early >&2; sleep 0.3; seq -f '%%099.0f' %d; for i in $(seq 1500); do seq -f \"live $i %%.0f\" 100; sleep 0.2; done"
		}
		task "silent" {
			command = "/bin/sleep"
			args    = ["300"]
		}
	}`, lines))
	tab := s.tab(t, "/ui/runs/"+s.start("loud")+"?task=silent")
	tab.WaitText(".lines", "There is no output yet")
	tab.Click(".pin")
	const log = `document.querySelectorAll(".lines")[1]`
	const shown = `[...` + log + `.querySelectorAll("bdi")].map(line => line.textContent)`
	tab.WaitFor("it follows", shown+`.at(-1).startsWith("live")`)
	tab.WaitFor("it goes on", fmt.Sprintf(`%s.at(-1) != %q`, shown, Eval[string](tab, shown+`.at(-1)`)))
	frames(t, tab, "following", "")
	frames(t, tab, "scrolling the log", log+`.scrollBy(0, -300)`)

	// Upwards, parts are fetched and no line is lost or doubled, or moves.
	inOrder := shown + `.every((line, i, all) => i == 0 || line - all[i - 1] == 1)`
	tab.WaitFor("it reaches the numbered lines", `(`+log+`.scrollBy(0, -3000), `+shown+`.at(-1) > 0)`)
	if fault := Eval[string](tab.Within(time.Minute), `(async () => {
		const box = () => `+log+`.getBoundingClientRect();
		const top = () => +document.elementFromPoint(box().left + 150, box().top + 20).closest(".stdout").querySelector("bdi").textContent;
		const frame = () => new Promise(requestAnimationFrame);
		`+log+`.scrollTop += 17 - `+log+`.scrollTop % 18; // the point is between the letters of two lines
		await frame();
		for (let left = 3000, before = top(); left > 0; before = top()) {
			const by = Math.min(Math.floor(`+log+`.scrollTop / 18), 30);
			`+log+`.scrollBy(0, -18 * by);
			await frame(); await frame();
			if (top() != before - by || !`+inOrder+`) {
				return "from line " + before + " up by " + by + " to " + top() + ", among " + `+shown+`.map(line => line.slice(-7));
			}
			left -= by;
		}
		return "";
	})()`); fault != "" {
		t.Error(fault)
	}
	tab.WaitFor("it has stopped following", `!document.querySelectorAll(".log")[1].querySelector("[aria-pressed=true]")`)
	tab.ClickText(".log + .log button", "Start")
	tab.WaitFor("it shows the first lines", shown+`.slice(0, 3).map(line => +line || line) == "early,1,2"`)
	tab.ClickText(".log + .log button", "Follow")
	tab.WaitFor("it follows again", shown+`.at(-1).startsWith("live")`)
	atMost(t, "the heap in MB", float64(tab.HeapBytes())/1e6, 150)

	tab.Click(".log + .log a[download]")
	if _, content := tab.WaitDownload(); len(content) < lines*100 || !bytes.HasPrefix(content, fmt.Appendf(nil, "%099d\n", 1)) {
		t.Errorf("the download has %d bytes, and begins with %.120q", len(content), content)
	}
}
