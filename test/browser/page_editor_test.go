package browser

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/test/cluster"
)

const (
	editorRoot = `document.querySelector(".editor").shadowRoot`
	editorText = `[...` + editorRoot + `.querySelectorAll(".cm-line")].map(line => line.textContent).join("\n")`
	choices    = ".cm-tooltip-autocomplete:not(.cm-tooltip-autocomplete-disabled) li"
	// openTask begins a task. Its comment has different lengths in bytes, characters and UTF-16 code units.
	openTask = "# 备份 🙂\njob \"backup\" {\n  task \"main\" {\n    "
)

// interceptAssist counts the requests for help in window.asked. Each waits for the promise in window.gate, and fails if
// that is rejected. window.handled counts the requests that ended at least one frame ago.
const interceptAssist = `{
	const original = fetch
	window.asked = window.handled = 0
	window.fetch = async (url, init) => {
		if (!String(url).endsWith("/v1/assist")) return original(url, init)
		asked++
		try {
			await window.gate
			return await original(url, init)
		} finally {
			requestAnimationFrame(() => setTimeout(() => handled++))
		}
	}
}`

//rota:suite long
func TestEditorAssistance(t *testing.T) {
	s := startSite(t, cluster.Options{Nodes: 1})
	for name, test := range map[string]func(*testing.T, *Tab){
		"completion": testCompletion, "enter": testEnterWithoutChoice, "partial list": testPartialCompletion,
		"late response": testLateCompletion, "failure": testFailedCompletion, "json": testNoHelpForJSON,
	} {
		t.Run(name, func(t *testing.T) {
			tab := s.tab(t, "/ui/apply")
			tab.Run(interceptAssist)
			test(t, tab)
		})
	}
	t.Run("hover", func(t *testing.T) {
		s.apply(openTask + "command = \"true\"\n  }\n}\n")
		testHover(t, s.tab(t, "/ui/jobs/default/backup/source"))
	})
}

func typeKeys(tab *Tab, text string) { tab.Press(strings.Split(text, "")...) }

func expectNoTooltip(tab *Tab) {
	tab.t.Helper()
	tab.WaitFor("there is no tooltip", `!`+editorRoot+`.querySelector(".cm-tooltip")`)
}

// isAboutScrollingChoices recognizes a false alarm of axe, which wants a list that scrolls to be focusable. The focus
// stays in the editor, whose arrow keys scroll the choices. testCompletion checks that they do.
func isAboutScrollingChoices(fault string) bool {
	return strings.HasPrefix(fault, "scrollable-region-focusable") && strings.Contains(fault, `role="listbox"`)
}

func expectAccessible(t *testing.T, tab *Tab, name string) {
	t.Helper()
	for _, theme := range []string{"dark", "light"} {
		tab.SetDark(theme == "dark")
		tab.WaitFor("the theme changes", fmt.Sprintf(`document.documentElement.dataset.theme == %q`, theme))
		keepPicture(tab, name+"-"+theme)
		if faults := slices.DeleteFunc(tab.Axe(), isAboutScrollingChoices); len(faults) > 0 {
			t.Errorf("%s, %s: violations of accessibility: %q", name, theme, faults)
		}
	}
}

func testCompletion(t *testing.T, tab *Tab) {
	fillIn(tab, editor, openTask)
	typeKeys(tab, "driv")
	tab.WaitText(choices, "driver")
	tab.Press("ArrowDown")
	tab.WaitText(".cm-completionInfo", "job.task.driver")
	expectAccessible(t, tab, "completion")
	tab.Press("Enter", "Ctrl+ ")
	tab.WaitText(choices, "shell")
	typeKeys(tab, "shel")
	tab.Press("ArrowDown", "Tab", "Enter", "Ctrl+ ")
	tab.WaitText(choices, "depends_on")
	tab.Press("ArrowUp")
	tab.WaitFor("the list scrolls to its last choice", editorRoot+`.querySelector("[role=listbox]").scrollTop > 0`)
	expectAccessible(t, tab, "completion-long")
	keepPictures(tab, "completion")
	tab.ClickText(choices, "depends_on")
	expectEval(t, tab, editorText, openTask+"driver = \"shell\"\n    depends_on = ")
}

func testEnterWithoutChoice(t *testing.T, tab *Tab) {
	fillIn(tab, editor, openTask)
	typeKeys(tab, "driv")
	tab.WaitText(choices, "driver")
	tab.Press("Enter")
	expectEval(t, tab, editorText, openTask+"driv\n    ")
}

func testPartialCompletion(t *testing.T, tab *Tab) {
	var text strings.Builder
	text.WriteString("job \"wide\" {\n")
	for i := range 600 {
		fmt.Fprintf(&text, "task \"step%03d\" {}\n", i)
	}
	fillIn(tab, editor, text.String()+"task \"last\" {\ndepends_on = [")
	typeKeys(tab, `"s`)
	tab.WaitText("completion-section", "Not all choices are shown")
	expectAccessible(t, tab, "completion-partial")
	typeKeys(tab, "tep59")
	tab.WaitText(choices, "step599")
	expectEval(t, tab, editorRoot+`.querySelectorAll("completion-section").length`, 0)
}

// testLateCompletion continues to type while the response for the beginning of the line is on its way.
func testLateCompletion(t *testing.T, tab *Tab) {
	fillIn(tab, editor, openTask)
	tab.Run(`void (window.gate = new Promise(resolve => window.release = resolve))`)
	typeKeys(tab, "dri")
	tab.WaitFor("a request is waiting", "asked > 0")
	typeKeys(tab, "ver = she")
	tab.Run("release()")
	tab.ClickText(choices, "shell")
	expectEval(t, tab, editorText, openTask+`driver = "shell"`)
}

// The harness fails the test if the page logs an error.
func testFailedCompletion(t *testing.T, tab *Tab) {
	fillIn(tab, editor, openTask)
	tab.Run(`void (window.gate = Promise.reject(new TypeError("offline"))).catch(() => {})`)
	typeKeys(tab, "driv")
	tab.WaitFor("the request has failed", "asked > 0 && handled == asked")
	expectNoTooltip(tab)
	expectEval(t, tab, editorText, openTask+"driv")
	tab.Run("window.gate = undefined")
	typeKeys(tab, "e")
	tab.WaitText(choices, "driver")
}

func testNoHelpForJSON(t *testing.T, tab *Tab) {
	fillIn(tab, editor, "\n{ job")
	tab.Press("F1") // requests help at once, unlike typing
	expectEval(t, tab, "asked", 0)
	fillIn(tab, editor, "\njob")
	tab.Press("F1")
	expectEval(t, tab, "asked > 0", true)
}

// testHover uses a read-only editor.
func testHover(t *testing.T, tab *Tab) {
	tab.WaitText(editor, "command")
	at := Eval[struct{ X, Y float64 }](tab,
		`[...`+editorRoot+`.querySelectorAll(".cm-line span")].find(e => e.textContent == "command").getBoundingClientRect().toJSON()`)
	tab.MoveTo(at.X+20, at.Y+8)
	tab.WaitText(".cm-tooltip-hover", "job.task.command")
	expectAccessible(t, tab, "hover")
	tab.ClickAt(at.X+20, at.Y+8)
	tab.MoveTo(0, 0)
	expectNoTooltip(tab)
	tab.Press("F1")
	tab.WaitText(".cm-tooltip-hover", "job.task.command")
	tab.Press("Escape")
	expectNoTooltip(tab)
}
