package browser

import (
	"cmp"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/test/cluster"
	"github.com/rota-scheduler/rota/transport/api"
)

// TestViews looks at every route of one scene. As in all tests here, a violation of the content security policy, a
// request to another origin or an exception fails it.
func TestViews(t *testing.T) {
	s := startScene(t)
	views := s.views()
	// This tab shares the storage of the web UI without running it.
	blank := s.browser.NewTab(t)
	blank.Open(s.base + "/healthz")
	for _, test := range []struct {
		name string
		run  func(*testing.T, *scene, []view)
	}{
		{"english", testEnglish}, {"reload", testReload}, {"zones", testZones}, {"chinese", testChinese}, {"telephone", testTelephone},
		{"table and canvas", testTwin}, {"daylight saving", testDaylightSaving}, {"keyboard", testKeyboard},
		{"without scripts", testWithoutScripts}, {"bad addresses", testBadAddresses}, {"pictures", takePictures},
		{"chinese causes", testChineseCauses},
	} {
		t.Run(test.name, func(t *testing.T) {
			test.run(t, s, views)
			blank.Run(`localStorage.clear()`)
		})
	}
}

// testEnglish checks the labels and the accessibility of each view. At full size it checks the accessibility in both
// themes. Otherwise the views take turns, because the themes differ only in the colors that all views share.
func testEnglish(t *testing.T, s *scene, views []view) {
	tab := s.browser.NewTab(t)
	themes := []string{"dark", "light"}
	check := func(name string) {
		slices.Reverse(themes)
		for _, theme := range themes[:size(2, 1)] {
			tab.SetDark(theme == "dark")
			tab.WaitFor("the colours change", fmt.Sprintf(`document.documentElement.dataset.theme == %q`, theme))
			for _, violation := range tab.Axe() {
				t.Errorf("%s, %s: %s", name, theme, violation)
			}
		}
	}
	for _, v := range views {
		s.showView(tab, v)
		checkLabels(t, tab, v, "en")
		check(v.name)
	}
	s.show(tab, "/ui/jobs/data/daily-report")
	for _, key := range []string{"r", "?", "Ctrl+k"} {
		tab.Press(key)
		tab.Text("dialog")
		check("the dialog of " + key)
		tab.Press("Escape")
	}
}

// snapshot is what a view shows, without what changes by itself or names the present time.
const snapshot = `(() => {
	const main = document.querySelector("main").cloneNode(true);
	main.querySelectorAll(".ticking, .meter, .health, .card > .explanation").forEach(e => e.remove());
	const fields = [...document.querySelectorAll("main :is(input, select, [aria-pressed=true], [aria-current])")];
	return location.href + main.textContent + fields.map(e => e.value ?? e.href);
})()`

func testReload(t *testing.T, s *scene, views []view) {
	tab := s.browser.NewTab(t)
	same := func(name string, show, change func()) {
		cluster.Eventually(t, 30*time.Second, name+" is as before", func() error { // an hourly job may fire in between
			show()
			before := Eval[string](tab, snapshot)
			change()
			tab.WaitFor("it has loaded", settled)
			if Eval[bool](tab, fmt.Sprintf(`(async () => {
				for (const end = Date.now() + 3000; Date.now() < end; await new Promise(requestAnimationFrame)) if (%s == %s) return true;
				return false })()`, snapshot, quoted(before))) {
				return nil
			}
			return fmt.Errorf("before: %s\nnow: %s", before, Eval[string](tab, snapshot))
		})
	}
	for _, v := range views {
		same(v.name, func() { s.showView(tab, v) }, tab.Reload)
	}

	// A link outlives a change of the groups before the one that it opens.
	s.show(tab, "/ui/timeline?group=ns&open=web&at=0")
	tab.WaitFor("the jobs stand below their group", `document.querySelector(".nested").previousSibling.textContent == "web"`)

	// Back opens a group again, although the view that it leaves does not have it.
	tab.ClickText(".labels button", "data")
	tab.WaitText(".nested", "daily-report")
	tab.Run(fill("[name=q]", "daily"))
	tab.WaitFor("one group is left", `document.querySelectorAll(".window .labels button").length == 1 && `+settled)
	tab.Back()
	tab.WaitText(".nested", "newsletter")

	// What was chosen by hand is in the address, and Back undoes a link.
	filter := func() {
		s.show(tab, "/ui/jobs")
		tab.Click(`input[name=label]`)
		tab.Type("team=ops")
		tab.ClickText("a.sort", "Last run")
		tab.WaitFor("two jobs are left, by their last run", `[...document.querySelectorAll("tbody a.name")].map(a => a.text).sort() == "backup,heartbeat" &&
			document.querySelector("[aria-sort=descending]") && `+settled)
	}
	same("the filtered list", filter, tab.Reload)
	same("the list after Back", filter, func() { tab.ClickText("a", "backup"); tab.WaitText("h1", "backup"); tab.Back() })
}

// wrongTimes lists the times that are not in a zone or that repeat its name, which only the heading may show.
const wrongTimes = `(zone => {
	const clock = new Intl.DateTimeFormat("en-GB", {timeZone: zone, timeStyle: "medium"}), name = zone.split("/").pop().replace("_", " ");
	const wrong = [...document.querySelectorAll("main time")].filter(e => !e.textContent.endsWith(clock.format(new Date(e.dateTime))));
	const main = document.querySelector("main").cloneNode(true);
	main.querySelectorAll("code, .local").forEach(e => e.remove());
	const others = main.textContent.match(/\d\d:\d\d:\d\d(\.\d+)?(Z| (UTC|New York|Berlin|Shanghai))/g) ?? [];
	const heading = [main.querySelector(".zone").textContent].filter(text => !text.endsWith(name));
	return [...wrong.map(e => e.outerHTML), ...others, ...heading];
})`

func testZones(t *testing.T, s *scene, views []view) {
	tab := s.browser.NewTab(t)
	tab.SetTimezone("America/New_York")
	in := func(choice, zone string) {
		tab.Click(`header button[value=` + choice + `]`)
		tab.WaitFor("all times are in "+zone, fmt.Sprintf(`(wrong => { if (wrong.length) throw new Error(wrong.join()); return true })(%s(%q))`, wrongTimes, zone))
	}
	ofJob := map[string]string{"schedule": "Europe/Berlin", "versions": "Europe/Berlin", "graph": "Asia/Shanghai", "run": "Asia/Shanghai", "cron": "Europe/Berlin"}
	for _, v := range views {
		if v.name == "ledger-time" { // its dialog covers the switch
			continue
		}
		s.showView(tab, v)
		const drawn = `[...document.querySelectorAll(".stamp, .dues")].map(e => e.textContent) + (document.querySelector(".plot canvas")?.toDataURL() ?? "")`
		in("mine", "America/New_York")
		before := Eval[string](tab, drawn)
		if in("utc", "UTC"); before != "" && before == Eval[string](tab, drawn) {
			t.Errorf("%s: its axis or its log has kept the times", v.name)
		}
		if zone := ofJob[v.name]; zone != "" {
			in("job", zone)
		}
	}
	s.show(tab, "/ui/jobs")
	for _, next := range []string{":00 Berlin", "06:00:00 Shanghai"} {
		tab.WaitText("tbody time", next)
	}
}

// badLabels lists the page's own words that are cut off, or, if they should be Chinese, are not.
const badLabels = `(chinese => {
	const own = "nav a, thead th[scope=col], button:not(.labels *, .month *, .skip), .button, .badge, .tile, dt, .legend li, label, .empty, select:not([aria-label=运行])";
	const labels = [...document.querySelectorAll(own)].filter(e => e.checkVisibility() && !e.closest(".round-trips, .grid") && !e.querySelector(".unseen"));
	const ruler = document.createElement("canvas").getContext("2d");
	const cut = e => e.scrollWidth > e.clientWidth + 1 || e.getBoundingClientRect().right > e.closest("td")?.getBoundingClientRect().right;
	const english = e => chinese && /[a-z]{3}/.test(e.textContent.replace(/Cron|Europe.Berlin|^(orders|customers|crunch|publish|alarm)$/, "")) && !/\p{Script=Han}/u.test(e.textContent);
	const fields = [...document.querySelectorAll("input[placeholder]")].filter(e => {
		ruler.font = getComputedStyle(e).font;
		return ruler.measureText(e.placeholder).width > e.clientWidth - 20;
	});
	return [...labels.filter(e => cut(e) || english(e)), ...fields].map(e => e.outerHTML.slice(0, 300));
})`

func checkLabels(t *testing.T, tab *Tab, v view, language string) {
	t.Helper()
	for _, label := range Eval[[]string](tab, fmt.Sprintf("%s(%t)", badLabels, language == "zh")) {
		t.Errorf("%s, %s: cut off or not translated: %s", v.name, language, label)
	}
}

func testChinese(t *testing.T, s *scene, views []view) {
	tab := s.tab(t, "/ui/")
	tab.Click(`header button[value=zh]`)
	for _, v := range views {
		v.shows = cmp.Or(chineseShows[v.name], v.shows)
		s.showView(tab, v)
		checkLabels(t, tab, v, "zh")
	}
	tab.WaitText("h2", "每天")
	tab.WaitFor("the document is Chinese", `document.documentElement.lang == "zh-Hans"`)
}

const fitsTelephone = `innerWidth == 375 && ["html", "header", "main"].map(s => document.querySelector(s)).every(e => e.scrollWidth <= 375)`

func testTelephone(t *testing.T, s *scene, views []view) {
	tab := s.browser.NewTab(t)
	tab.SetViewport(375, 740, true)
	for _, v := range views {
		s.show(tab, v.path)
		tab.WaitFor(v.name+" fits the width", fitsTelephone)
	}
}

// twinFaults compares the lanes' canvas, pixel by pixel, with the table: each row has its colour at its time, and
// no colour of a state is anywhere else. A mark stands at the end of its run. It is given [scene.delays].
const twinFaults = `(delays => {
	const canvas = document.querySelector(".lanes canvas"), {from, to} = canvas.dataset, style = getComputedStyle(document.documentElement);
	const tones = {succeeded: "good", failed: "bad", missed: "bad", skipped: "warn", will_skip: "warn", cancelled: "idle", due: "idle"};
	const x = time => (time - from) / (to - from) * canvas.width, faults = [];
	const rows = [...document.querySelectorAll(".board > .table tr[data-row]")].map(row => {
		const due = Date.parse(row.querySelector("time").dateTime), [, n = 0, unit] = /^([\d.]+)(ms|s)$/.exec(row.cells[3].textContent) ?? [];
		const end = due + n * (unit == "s" ? 1000 : 1) + (delays[row.cells[0].textContent + " " + due] ?? 0) + (unit ? 100 : 0);
		return {lane: row.cells[0].textContent, tone: tones[row.querySelector(".badge").dataset.state], left: x(due) - 8, right: x(end) + 8};
	});
	[...document.querySelectorAll(".window .labels > div")].forEach((label, i) => {
		const pixels = canvas.getContext("2d").getImageData(0, i * 32 + 8, canvas.width, 16).data;
		for (const tone of new Set(Object.values(tones))) {
			const colour = style.getPropertyValue("--" + tone).match(/\w\w/g).map(hex => parseInt(hex, 16)), columns = new Set();
			for (let p = 0; p < pixels.length; p += 4) if (colour.every((c, k) => Math.abs(pixels[p + k] - c) < 12)) columns.add(p / 4 % canvas.width);
			const ofLane = rows.filter(row => row.lane == label.textContent), own = ofLane.filter(row => row.tone == tone);
			const within = column => row => column >= row.left && column <= row.right;
			for (const row of own) if (![...columns].some(column => within(column)(row))) faults.push("not drawn: " + JSON.stringify(row));
			// The wait before a run is a grey line.
			const stray = [...columns].find(column => !(tone == "idle" ? ofLane : own).some(within(column)));
			if (stray !== undefined) faults.push("not in the table: " + [label.textContent, tone, stray]);
		}
	});
	return faults;
})`

func testTwin(t *testing.T, s *scene, _ []view) {
	tab := s.browser.NewTab(t)
	tab.SetViewport(1920, 2400, false)
	tableOf := func(query, job string) []string {
		s.show(tab, "/ui/timeline?table=1&"+query)
		tab.WaitText(".board > .table td", job)
		for _, fault := range Eval[[]string](tab, twinFaults+"("+s.delays()+")") {
			t.Errorf("%s: %s", query, fault)
		}
		return Eval[[]string](tab, fmt.Sprintf(`[...document.querySelectorAll(".board > .table tr[data-row]")].filter(row => row.cells[0].textContent == %q)
			.map(row => row.querySelector("time").dateTime + " " + row.querySelector(".badge").dataset.state)`, job))
	}
	for _, job := range []string{"reindex", "train"} {
		var want []string
		for _, fire := range slices.Backward(decoded[api.List[model.Fire]](t, s.rota("fires", job, "-o", "json")).Items) {
			state := string(fire.Result)
			if fire.Outcome == model.OutcomeSkipped {
				state = map[bool]string{true: "missed", false: "skipped"}[fire.Reason == model.ReasonMissed]
			}
			if fire.ScheduledAt.Time().Before(s.to.Add(2 * time.Second).Truncate(time.Second)) {
				want = append(want, fire.ScheduledAt.Seconds()+" "+state)
			}
		}
		if got := tableOf("ns=default&"+s.period(), job); !slices.Equal(got, want) {
			t.Errorf("the table has %q of %s, the ledger %q", got, job, want)
		}
	}

	// The future: a Saturday, the Sunday of the blackout, a Monday.
	saturday := time.Now().UTC().Truncate(24*time.Hour).AddDate(0, 0, 13-int(time.Now().UTC().Weekday()))
	query := "job=backup&ns=default&from=" + saturday.Format(time.RFC3339) + "&to=" + saturday.AddDate(0, 0, 3).Format(time.RFC3339)
	if got := strings.Join(tableOf(query, "backup"), " "); !strings.Contains(got, "due") || len(strings.Fields(got)) != 6 || strings.Fields(got)[3] != "will_skip" {
		t.Errorf("the future of backup: %s", got)
	}

	// A click on the canvas opens what is drawn there.
	s.show(tab, "/ui/timeline?ns=data&q=daily&"+s.period())
	run := decoded[api.Run](t, s.rota("status", s.failed, "-o", "json"))
	at := Eval[[2]float64](tab, fmt.Sprintf(`(c => (box => [box.left + (%d - c.dataset.from) / (c.dataset.to - c.dataset.from) * box.width, box.top + 16])
		(c.getBoundingClientRect()))(document.querySelector(".lanes canvas"))`, run.EndedAt.Time().UnixMilli()))
	tab.MoveTo(at[0], at[1])
	tab.WaitText(".tooltip", "failed")
	tab.ClickAt(at[0], at[1])
	tab.WaitText(".lines", `column "price" is missing`)
}

func testDaylightSaving(t *testing.T, s *scene, _ []view) {
	tab := s.tab(t, "/ui/")
	tab.Click(`header button[value=job]`)
	for kind, day := range map[string]string{"gap": "2027-03-28", "fold": "2027-10-31"} {
		after := day[:8] + "26T00:00:00Z"
		want := strings.Fields(s.rota("cron", "30 2 * * *", "--tz", "Europe/Berlin", "--after", after, "-n", "10"))
		want = slices.DeleteFunc(want, func(field string) bool { return !strings.HasPrefix(field, "2027-") })
		s.show(tab, "/ui/cron?expr=30+2+*+*+*&tz=Europe/Berlin&after="+after)
		if got := Eval[[]string](tab, `[...document.querySelectorAll("tbody time")].map(e => e.title.replace(".000", ""))`); len(want) != 10 || !slices.Equal(got, want) {
			t.Errorf("the page has %q, rota cron %q", got, want)
		}
		tab.WaitText("tbody .badge", kind)

		ofDay := slices.DeleteFunc(want, func(at string) bool { return !strings.HasPrefix(at, day) })
		s.show(tab, "/ui/jobs/default/backup/schedule?year=2027&day="+day)
		tab.WaitFor("the day has the times of rota cron", fmt.Sprintf(
			`[...document.querySelectorAll(".day time")].map(e => e.title.replace(".000", "")) == %q`, strings.Join(ofDay, ",")))
		tab.WaitText("[data-shift="+kind+"]", "the job does not run for it") // the time is in a blackout
		tab.WaitFor("the day is marked, and hatched for its blackout", `document.querySelector('.month button.shift.hatched[value="`+day+`"]')`)
	}
}

func testKeyboard(t *testing.T, s *scene, views []view) {
	tab := s.tab(t, "/ui/")
	focused := func(text string) {
		tab.WaitFor("the focus shows on "+text, fmt.Sprintf(
			`(e => e.textContent.includes(%q) && e != document.body && getComputedStyle(e).outlineStyle != "none")(document.activeElement)`, text))
	}
	for key, title := range map[string]string{"t": "Timeline", "j": "Jobs", "n": "Nodes", "l": "Ledger", "o": "Overview"} {
		tab.Press("g", key)
		tab.WaitText("h1", title)
	}
	tab.Press("g", "j")
	tab.WaitText("tbody", "heartbeat")
	tab.Press("/", "b")
	tab.WaitFor("two jobs are left", `document.querySelectorAll("tbody tr").length == 2`)
	tab.Press("Escape", "j", "j")
	focused("heartbeat")
	tab.Press("k", "Enter")
	tab.WaitText("h1", "backup")
	tab.Back()
	focused("backup")
	tab.Press("x")
	tab.WaitText(".heading", "1 selected")
	tab.Press("?")
	tab.WaitText("dialog", "Zoom the timeline")
	tab.Press("Escape")
	focused("backup")

	tab.Press("Ctrl+k")
	tab.Text("dialog input")
	tab.Type("daily")
	tab.WaitText("[role=option]", "data/daily-report")
	tab.Press("Enter")
	tab.WaitText("h1", "daily-report")

	// A day that is over: zooming keeps the present in its place.
	s.show(tab, "/ui/timeline?from=2025-01-01T00:00:00Z&to=2025-01-02T00:00:00Z")
	tab.Press("+", "ArrowRight", "ArrowRight")
	tab.WaitFor("it has zoomed in and moved on", `location.search == "?from=2025-01-01T12:00:00Z&to=2025-01-02T00:00:00Z"`)
	tab.Press("-", "ArrowLeft")
	tab.WaitFor("it has zoomed out and moved back", `location.search == "?from=2025-01-01T00:00:00Z&to=2025-01-02T00:00:00Z"`)

	// Tab reaches no place without showing it, and leaves the editor again.
	for _, v := range views {
		if !slices.Contains([]string{"overview", "history", "schedule", "run", "apply"}, v.name) {
			continue
		}
		s.showView(tab, v)
		tab.Run(`document.querySelector("main").focus()`)
		for presses := 0; Eval[bool](tab, `!!document.activeElement.closest("main")`); presses++ {
			tab.Press("Tab")
			hidden := Eval[string](tab, `(e => e.closest("main") && !e.shadowRoot && getComputedStyle(e).outlineStyle == "none" ? e.outerHTML : "")(document.activeElement)`)
			if hidden != "" || presses > 200 {
				t.Fatalf("%s: after %d presses of Tab the focus is caught, or does not show: %.200s", v.name, presses, hidden)
			}
		}
	}
}

func testWithoutScripts(t *testing.T, s *scene, _ []view) {
	tab := s.browser.NewTab(t)
	tab.Open(s.base + "/")
	tab.WaitText("h1", "Overview")
	tab.Open(s.base + "/ui/tables")
	for _, violation := range tab.Axe() {
		t.Error(violation)
	}
	tab.DisableScripts()
	tab.Open(s.base + "/")
	tab.WaitText("table", "heartbeat")
}

// testBadAddresses: whatever is typed into the address bar, the page says what is wrong and throws nothing.
func testBadAddresses(t *testing.T, s *scene, _ []view) {
	tab := s.browser.NewTab(t)
	for path, want := range map[string]string{
		"/ui/nowhere":                                  "no such page",
		"/ui/jobs/default/backup/nowhere":              "no such page",
		"/ui/jobs/%E0/x":                               "no such page",
		"/ui/jobs/default/nothing":                     "not found",
		"/ui/jobs?sort=size&row=99999999":              "use one of",
		"/ui/runs/ZZ":                                  "not a run ID",
		"/ui/runs/" + s.failed + "?task=no&shard=x":    "is missing",
		"/ui/nodes/n9":                                 "no node n9",
		"/ui/timeline?from=9999-01-01T00:00:00Z&to=x":  "period in the URL",
		"/ui/timeline?group=colour&open=x&at=-1":       "use job, ns",
		"/ui/ledger?from=99999999999d&open=@":          "from",
		"/ui/ledger?open=a@%2B275760-09-13T00:00:00Z":  "rows",
		"/ui/jobs/default/backup/schedule?year=1":      "1971",
		"/ui/jobs/default/backup/versions?from=7&to=8": "no version 8",
		"/ui/cron?expr=61+*+*+*+*":                     "minute",
		"/ui/edit?job=nothing":                         "not found",
	} {
		tab.Open(s.base + path)
		tab.WaitText("main", want)
	}
}

// takePictures writes every view, in both languages and colours and at three widths, into $ROTA_PICTURES.
func takePictures(t *testing.T, s *scene, views []view) {
	dir := os.Getenv("ROTA_PICTURES")
	if dir == "" {
		return
	}
	tab := s.tab(t, "/ui/")
	for _, language := range []string{"en", "zh"} {
		tab.Run(`localStorage.setItem("rota.language", '"` + language + `"')`)
		for _, size := range [][2]int{{1280, 800}, {1920, 1080}, {390, 844}} {
			tab.SetViewport(size[0], size[1], size[0] < 500)
			for _, v := range views {
				s.show(tab, v.path)
				for _, theme := range []string{"light", "dark"} {
					tab.SetDark(theme == "dark")
					tab.WaitFor("the colours change", fmt.Sprintf(`document.documentElement.dataset.theme == %q && %s`, theme, settled))
					tab.Screenshot(filepath.Join(dir, fmt.Sprintf("%s-%s-%d-%s.png", language, theme, size[0], v.name)), false)
				}
			}
		}
	}
}
