package browser

import (
	"cmp"
	"fmt"
	"net/url"
	"slices"
	"strings"
	"sync"

	"github.com/chromedp/cdproto/audits"
	cdplog "github.com/chromedp/cdproto/log"
	"github.com/chromedp/cdproto/network"
	"github.com/chromedp/cdproto/runtime"
)

// maxProblems bounds the report of a page that fails in a loop.
const maxProblems = 50

// Request is a request of a page. Each step of a redirect is one.
type Request struct {
	Method, URL string
	// Status is 0 without an answer.
	Status int
	// Bytes were transferred for the answer, with its headers: 0 from a cache.
	Bytes int
}

// recorder notes the requests and the errors of a page or of workers. It may be used concurrently.
type recorder struct {
	mu       sync.Mutex
	errors   []string
	requests []*Request
	// open are the requests that have not ended.
	open map[network.RequestID]*Request
	// forbidsData is set if the document's Content-Security-Policy forbids data: URLs.
	forbidsData bool
}

func (r *recorder) record(event any) {
	switch e := event.(type) {
	case *runtime.EventExceptionThrown:
		r.addError("exception: " + describeException(e.ExceptionDetails))
	case *runtime.EventConsoleAPICalled:
		if e.Type == "error" || e.Type == "assert" {
			r.addError("console: " + describe(e.Args...))
		}
	case *cdplog.EventEntryAdded:
		if e.Entry.Level == "error" && e.Entry.Source != "network" {
			r.addError(fmt.Sprintf("console (%s): %s", e.Entry.Source, e.Entry.Text))
		}
	case *audits.EventIssueAdded: // the console lacks violations that the page has caught
		if v := e.Issue.Details.ContentSecurityPolicyIssueDetails; v != nil {
			r.addError(fmt.Sprintf("CSP violation: %s: %s %s", v.ViolatedDirective, v.ContentSecurityPolicyViolationType, v.BlockedURL))
		}
	default:
		r.recordTraffic(event)
	}
}

func (r *recorder) addError(text string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if len(r.errors) < maxProblems && !slices.Contains(r.errors, text) {
		r.errors = append(r.errors, text)
	}
}

func (r *recorder) recordTraffic(event any) {
	r.mu.Lock()
	defer r.mu.Unlock()
	switch e := event.(type) {
	case *network.EventRequestWillBeSent:
		if before := r.open[e.RequestID]; before != nil && e.RedirectResponse != nil {
			before.Status, before.Bytes = int(e.RedirectResponse.Status), int(e.RedirectResponse.EncodedDataLength)
		}
		if !r.isChromiums(e) {
			r.begin(e.RequestID, e.Request.Method, e.Request.URL)
		}
	case *network.EventWebSocketCreated:
		r.begin(e.RequestID, "GET", e.URL)
	case *network.EventResponseReceived:
		if e.Type == network.ResourceTypeDocument {
			policy, _ := e.Response.Headers["Content-Security-Policy"].(string)
			if policy == "" { // HTTP/2
				policy, _ = e.Response.Headers["content-security-policy"].(string)
			}
			r.forbidsData = strings.Contains(policy, "default-src") && !strings.Contains(policy, "data:")
		}
		if request := r.open[e.RequestID]; request != nil {
			request.Status, request.Bytes = int(e.Response.Status), int(e.Response.EncodedDataLength)
		}
	case *network.EventDataReceived:
		if request := r.open[e.RequestID]; request != nil {
			request.Bytes += int(e.EncodedDataLength)
		}
	case *network.EventLoadingFinished:
		if request := r.open[e.RequestID]; request != nil {
			request.Bytes = int(e.EncodedDataLength)
		}
		delete(r.open, e.RequestID)
	case *network.EventLoadingFailed:
		delete(r.open, e.RequestID)
	}
}

// isChromiums reports whether a request is for a picture of chromium's own: of its error page, or of a control
// such as a date field. Only those are exempt from the policy: a data: URL of the page is a violation.
func (r *recorder) isChromiums(e *network.EventRequestWillBeSent) bool {
	return strings.HasPrefix(e.DocumentURL, "chrome-error:") || r.forbidsData && strings.HasPrefix(e.Request.URL, "data:")
}

func (r *recorder) begin(id network.RequestID, method, url string) {
	if r.open == nil {
		r.open = map[network.RequestID]*Request{}
	}
	r.open[id] = &Request{Method: method, URL: url}
	r.requests = append(r.requests, r.open[id])
}

func (r *recorder) allRequests() []Request {
	r.mu.Lock()
	defer r.mu.Unlock()
	all := make([]Request, len(r.requests))
	for i, request := range r.requests {
		all[i] = *request
	}
	return all
}

// problems returns the errors, and the requests that the browser does not allow.
func (r *recorder) problems(b *Browser) []string {
	for _, request := range r.allRequests() {
		if !b.allows(request.URL) {
			r.addError(fmt.Sprintf("request leaves the origin: %.200s", request.URL))
		}
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	return slices.Clone(r.errors)
}

// originOf returns "" for a URL without a host, such as data: and blob:.
func originOf(address string) string {
	u, err := url.Parse(address)
	if err != nil || u.Host == "" {
		return ""
	}
	return u.Scheme + "://" + u.Host
}

func describeException(e *runtime.ExceptionDetails) string {
	if e.Exception == nil {
		return e.Text
	}
	return describe(e.Exception)
}

func describe(values ...*runtime.RemoteObject) string {
	var parts []string
	for _, v := range values {
		parts = append(parts, cmp.Or(v.Description, string(v.Value), string(v.Type)))
	}
	return strings.Join(parts, " ")
}
