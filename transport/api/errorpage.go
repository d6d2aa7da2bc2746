package api

import (
	"fmt"
	"html"
	"net/http"
	"regexp"
	"strings"
)

var pageTitle = regexp.MustCompile(`(?i)<title>([^<]*)</title>`)

func isWebPage(resp *http.Response) bool {
	return strings.HasPrefix(resp.Header.Get("Content-Type"), "text/html")
}

// describeErrorPage summarizes an error response in HTML. The API never sends HTML.
func describeErrorPage(resp *http.Response, page []byte) string {
	status := resp.Status
	if match := pageTitle.FindSubmatch(page); match != nil {
		if title := strings.Join(strings.Fields(html.UnescapeString(string(match[1]))), " "); title != "" && title != status {
			status += fmt.Sprintf(" (%.100q)", title)
		}
	}
	advice := "check the address, including https:// and the path prefix, and see the proxy's log"
	switch resp.StatusCode {
	case http.StatusRequestEntityTooLarge:
		advice = "raise the proxy's limit on the size of requests, or send this request directly to a node with --addr"
	case http.StatusBadGateway, http.StatusServiceUnavailable, http.StatusGatewayTimeout:
		advice = "check that the agents are running and that the proxy can reach them"
	}
	return fmt.Sprintf("the response is a web page with status %s, so it probably came from a proxy and not from an agent: %s", status, advice)
}
