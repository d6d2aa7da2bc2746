package browser

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/chromedp/cdproto/audits"
	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/css"
	"github.com/chromedp/cdproto/dom"
	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/cdproto/fetch"
	"github.com/chromedp/cdproto/heapprofiler"
	"github.com/chromedp/cdproto/inspector"
	"github.com/chromedp/cdproto/network"
	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/cdproto/runtime"
	"github.com/chromedp/chromedp"
)

// stepWithin is the default deadline of a step.
const stepWithin = 15 * time.Second

// Tab is a page of a browser.
type Tab struct {
	*tabState
	t       testing.TB
	timeout time.Duration
}

// tabState is shared by the copies that Within makes.
type tabState struct {
	browser   *Browser
	ctx       context.Context
	close     func()
	recorder  recorder
	login     loginBox
	noScripts bool
}

// NewTab opens an empty tab of 1280 × 800, light and in UTC, that is closed when t ends.
func (b *Browser) NewTab(t testing.TB) *Tab {
	t.Helper()
	tab := &Tab{tabState: &tabState{browser: b}, t: t, timeout: stepWithin}
	ctx, stop := chromedp.NewContext(b.ctx, chromedp.WithListener(tab.onEvent))
	tab.ctx, tab.close = ctx, sync.OnceFunc(stop)
	t.Cleanup(func() {
		t.Helper()
		tab.Close()
		if problems := tab.recorder.problems(b); len(problems) > 0 {
			t.Errorf("problems of the page:\n%s", strings.Join(problems, "\n"))
		}
	})
	defer time.AfterFunc(startWithin, tab.close).Stop()
	if err := chromedp.Do(ctx); err != nil {
		t.Fatalf("opening a tab: %v", err)
	}
	// chromedp mirrors the document and its styles, which would cost the page frames.
	send(tab, css.Disable, cdp.Empty{})
	send(tab, dom.Disable, cdp.Empty{})
	send(tab, audits.Enable, cdp.Empty{})
	send(tab, fetch.Enable, fetch.EnableParams{HandleAuthRequests: new(true)})
	send(tab, emulation.SetFocusEmulationEnabled, emulation.SetFocusEmulationEnabledParams{Enabled: true})
	tab.SetViewport(1280, 800, false)
	tab.SetDark(false)
	tab.SetTimezone("UTC")
	return tab
}

// Close closes the tab before its test ends. Its problems still count.
func (tab *Tab) Close() {
	// The answer comes after the events that were on their way.
	ctx, cancel := context.WithTimeout(tab.ctx, time.Second)
	defer cancel()
	_, _ = evaluate[any](ctx, "0")
	tab.close()
}

func (tab *Tab) onEvent(event any) {
	switch e := event.(type) {
	case *fetch.EventRequestPaused: // only requests that pause here report their challenges
		reply(tab, fetch.ContinueRequest, fetch.ContinueRequestParams{RequestID: e.RequestID})
	case *fetch.EventAuthRequired:
		reply(tab, fetch.ContinueWithAuth, fetch.ContinueWithAuthParams{RequestID: e.RequestID, AuthChallengeResponse: tab.login.answer(e.RequestID)})
	case *page.EventJavascriptDialogOpening:
		if e.Type == "alert" {
			tab.recorder.addError("alert: " + e.Message)
		}
		reply(tab, page.HandleJavaScriptDialog, page.HandleJavaScriptDialogParams{Accept: true})
	case *inspector.EventTargetCrashed:
		tab.recorder.addError("the tab has crashed")
	default:
		tab.recorder.record(event)
	}
}

// reply sends a command for a listener. An error means that the page no longer waits for it.
func reply[P, R any](tab *Tab, command cdp.Command[P, R], params P) {
	tab.browser.background.Go(func() { _, _ = chromedp.Call(tab.ctx, command, params) })
}

// step runs an action within the tab's deadline, or ends the test.
func step[T any](tab *Tab, what string, action chromedp.Action[T]) T {
	tab.t.Helper()
	ctx, cancel := context.WithTimeout(tab.ctx, tab.timeout)
	defer cancel()
	result, err := chromedp.Run(ctx, action)
	if err != nil {
		tab.Fatalf("%s: %v", what, err)
	}
	return result
}

// send is a step of one command.
func send[P, R any](tab *Tab, command cdp.Command[P, R], params P) R {
	tab.t.Helper()
	return step(tab, command.Method, func(ctx context.Context, target *chromedp.Target) (R, error) {
		return cdp.Call(ctx, target, command, params)
	})
}

// Within returns the same tab with another deadline for each step. The default is 15 s.
func (tab *Tab) Within(timeout time.Duration) *Tab {
	return &Tab{tabState: tab.tabState, t: tab.t, timeout: timeout}
}

// Fatalf ends the test, and reports what the tab shows. The screenshot outlives the test.
func (tab *Tab) Fatalf(format string, args ...any) {
	tab.t.Helper()
	ctx, cancel := context.WithTimeout(tab.ctx, stepWithin)
	defer cancel()
	shown, err := evaluate[string](ctx, "`URL: ${location.href}\ntext:\n${document.body?.innerText.slice(0, 4000)}`")
	if err != nil {
		shown = "the tab does not answer: " + err.Error()
	}
	path, err := saveEvidence(ctx)
	if err != nil {
		path = "none: " + err.Error()
	}
	problems := append(tab.recorder.problems(tab.browser), tab.browser.workers.problems(tab.browser)...)
	tab.t.Fatalf("%s\n%s\nproblems: %d\n%s\nscreenshot: %s", fmt.Sprintf(format, args...), shown, len(problems), strings.Join(problems, "\n"), path)
}

func saveEvidence(ctx context.Context) (path string, err error) {
	png, err := chromedp.Run(ctx, chromedp.CaptureScreenshot())
	if err != nil {
		return "", err
	}
	file, err := os.CreateTemp("", "rota-page-*.png")
	if err != nil {
		return "", err
	}
	_, err = file.Write(png)
	return file.Name(), errors.Join(err, file.Close())
}

// Open loads a URL, and returns after the load event with the status of the answer: 0 if only the fragment changed.
func (tab *Tab) Open(url string) (status int) {
	tab.t.Helper()
	tab.browser.Allow(url)
	if response := step(tab, "opening "+url, chromedp.NavigateResponse(url)); response != nil {
		return int(response.Status)
	}
	return 0
}

// Reload returns when the new document has loaded.
func (tab *Tab) Reload() {
	tab.t.Helper()
	// chromedp's Reload would take a replaceState of the old document for the end.
	old := Eval[string](tab, "String(performance.timeOrigin)")
	send(tab, page.Reload, page.ReloadParams{})
	tab.WaitFor("the reload", fmt.Sprintf(`String(performance.timeOrigin) !== %q && document.readyState === "complete"`, old))
}

// ClearCookies deletes the cookies of all tabs.
func (tab *Tab) ClearCookies() {
	tab.t.Helper()
	send(tab, network.ClearBrowserCookies, cdp.Empty{})
}

// Back goes one entry back in the history, within the document or to another.
func (tab *Tab) Back() {
	tab.t.Helper()
	step(tab, "going back", chromedp.NavigateBack())
}

// URL returns what the address bar shows.
func (tab *Tab) URL() string {
	tab.t.Helper()
	return Eval[string](tab, "location.href")
}

// SetViewport sets the size in CSS pixels. A mobile one has touch, and obeys the page's viewport tag.
func (tab *Tab) SetViewport(width, height int, mobile bool) {
	tab.t.Helper()
	send(tab, emulation.SetDeviceMetricsOverride, emulation.SetDeviceMetricsOverrideParams{
		Width: int64(width), Height: int64(height), DeviceScaleFactor: 1, Mobile: mobile,
	})
	send(tab, emulation.SetTouchEmulationEnabled, emulation.SetTouchEmulationEnabledParams{Enabled: mobile})
}

// SetDark sets prefers-color-scheme.
func (tab *Tab) SetDark(dark bool) {
	tab.t.Helper()
	scheme := &emulation.MediaFeature{Name: "prefers-color-scheme", Value: "light"}
	if dark {
		scheme.Value = "dark"
	}
	send(tab, emulation.SetEmulatedMedia, emulation.SetEmulatedMediaParams{Features: []*emulation.MediaFeature{scheme}})
}

// SetTimezone sets the browser's zone for this tab, such as "Europe/Berlin".
func (tab *Tab) SetTimezone(name string) {
	tab.t.Helper()
	send(tab, emulation.SetTimezoneOverride, emulation.SetTimezoneOverrideParams{TimezoneID: name})
}

// DisableScripts applies to what is opened afterwards. [Eval] still works, but without timers and listeners.
func (tab *Tab) DisableScripts() {
	tab.t.Helper()
	tab.noScripts = true
	send(tab, emulation.SetScriptExecutionDisabled, emulation.SetScriptExecutionDisabledParams{Value: true})
}

// Screenshot writes a PNG of the viewport, or of the whole page.
func (tab *Tab) Screenshot(path string, fullPage bool) {
	tab.t.Helper()
	capture := chromedp.CaptureScreenshot()
	if fullPage {
		capture = chromedp.FullScreenshot(100)
	}
	png := step(tab, "a screenshot", capture)
	if err := errors.Join(os.MkdirAll(filepath.Dir(path), 0o755), os.WriteFile(path, png, 0o644)); err != nil {
		tab.t.Fatal(err)
	}
}

// HeapBytes returns what is in use after a garbage collection: JavaScript's objects, array buffers and the DOM.
func (tab *Tab) HeapBytes() int {
	tab.t.Helper()
	send(tab, heapprofiler.CollectGarbage, cdp.Empty{})
	heap := send(tab, runtime.GetHeapUsage, cdp.Empty{})
	return int(heap.UsedSize + heap.BackingStorageSize + heap.EmbedderHeapUsedSize)
}

// Requests returns the tab's requests since it was made, in order. Those of shared workers are not among them.
func (tab *Tab) Requests() []Request { return tab.recorder.allRequests() }
