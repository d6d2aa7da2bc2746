// Package browser tests the web UI in headless Chromium, against real clusters from package cluster.
//
//	c := cluster.Start(t, cluster.Options{})
//	tab := Start(t, Options{}).NewTab(t)
//	tab.Open(c.Nodes[0].Addr(c) + "/ui/")
//	tab.ClickText("a", "Jobs")
//	tab.WaitText("h1", "Jobs")
//
// # Guarantees
//
//   - Chromium is taken from $ROTA_CHROMIUM or found on PATH. Without it, the tests are skipped, which fails a strict
//     suite.
//   - Each browser has a fresh profile and can reach only loopback addresses. It stops when its test ends or the test
//     process is killed.
//   - Tabs share the profile. Each has its own window, so its timers and animation frames keep running.
//   - A test fails at its end if a tab or a shared worker had an uncaught exception, a console error other than a
//     failed load, a violation of the Content-Security-Policy, an alert dialog, or a request to an origin that the test
//     did not open. Other dialogs are accepted.
//   - Every step has a deadline. A failed step ends the test, and prints the tab's URL, text and errors, and the path
//     of a screenshot.
//   - Selectors match only visible elements. They search open shadow roots if the document has no match.
//
// The methods of [Tab] call Fatal, so they must be called from the goroutine of the tab's test.
//
// # Running the tests
//
// "make browser" runs the tests at full size, which takes over an hour, and also fails if a measured time exceeds its
// limit. ROTA_SOAK=1m shortens the soak test. After a change to the web UI, review the screenshots of every view:
//
//	ROTA_PICTURES=DIR go test -run TestViews/pictures ./test/browser
//
// With the same variable, TestActions and TestSettings write pictures of dialogs.
package browser
