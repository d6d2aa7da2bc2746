// Package browser tests the web page in headless chromium, against real clusters of package cluster.
//
//	c := cluster.Start(t, cluster.Options{})
//	tab := Start(t, Options{}).NewTab(t)
//	tab.Open(c.Nodes[0].Addr(c) + "/ui/")
//	tab.ClickText("a", "Jobs")
//	tab.WaitText("h1", "Jobs")
//
// # What it promises
//
//   - chromium is $ROTA_CHROMIUM, or is found on PATH. Without it tests are skipped; with CI=true they fail.
//   - A browser has a fresh profile, and reaches loopback addresses only. It ends with its test, and with the
//     test process should that be killed.
//   - Tabs share the profile. Each has a window of its own, so its timers and animation frames keep running.
//   - A test fails at its end if a tab or a shared worker had an uncaught exception, a console error other than a
//     failed load, a violation of the Content-Security-Policy, an alert, or a request to an origin that was not
//     opened. Other dialogs are accepted.
//   - Every step has a deadline. One that fails ends the test with the tab's URL, its text, its problems, and the
//     path of a screenshot.
//   - Selectors match visible elements only. They reach into open shadow roots if the document has no match.
//
// Methods of [Tab] call Fatal, so they belong to the goroutine of the tab's test.
package browser
