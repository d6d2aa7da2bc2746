package browser

import (
	"strings"
	"testing"
	"time"
)

// maxOpeningRequests is the number of different requests with which any list opens. The overview makes the most. A list
// shows more rows than this, so a request for each row exceeds it.
const maxOpeningRequests = 20

// testOpeningLists measures how long each list takes from the navigation until it is complete, and counts its requests.
func testOpeningLists(t *testing.T, s *site, _ *Tab, _ int) {
	for _, path := range []string{"/ui/", "/ui/jobs", "/ui/jobs?sort=next", "/ui/jobs?state=failing&q=job+0", "/ui/runs", "/ui/ledger", "/ui/failures?from=-7d"} {
		tab := s.browser.NewTab(t)
		tab.SetViewport(1920, 1080, false)
		tab.Open(s.base + path)
		atMost(t, "opening "+path, timed(tab, "", settled+` && document.querySelector("[data-row]")`), time.Second)
		requests := map[string]bool{}
		for _, request := range tab.Requests() {
			if strings.Contains(request.URL, "/v1/") {
				requests[request.URL] = true
			}
		}
		t.Logf("%s: %d different requests", path, len(requests))
		if len(requests) > maxOpeningRequests {
			t.Errorf("%s has made these requests: %v", path, requests)
		}
		tab.Close()
	}
}
