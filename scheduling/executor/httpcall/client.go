package httpcall

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/rota-scheduler/rota/fsm/input"
)

// Bounds of every call.
const (
	MaxBody      = 256 << 10 // bytes kept in memory, from the end of a response, unless Call.Keep is set
	MaxRedirects = 5

	maxHeader    = 64 << 10
	connsPerHost = 64
	dialTimeout  = 10 * time.Second
	tlsTimeout   = 10 * time.Second
)

// Client makes calls. It may be used concurrently.
type Client struct{ transport *http.Transport }

// New returns a client.
func New() *Client {
	return &Client{&http.Transport{
		Proxy: nil, // a job's traffic must not depend on the agent's environment
		// On a reused connection that breaks before the answer, net/http sends a GET, a HEAD
		// and whatever has an Idempotency-Key once more: two requests for one attempt.
		DisableKeepAlives:      true,
		DialContext:            (&net.Dialer{Timeout: dialTimeout}).DialContext,
		ForceAttemptHTTP2:      true,
		MaxConnsPerHost:        connsPerHost,
		TLSHandshakeTimeout:    tlsTimeout,
		MaxResponseHeaderBytes: maxHeader,
	}}
}

var errRedirects = fmt.Errorf("stopped after %d redirects", MaxRedirects)

// harmless are the headers that another host may see. Any other one may be a key.
var harmless = []string{"Accept", "Accept-Language", "Content-Type", "User-Agent"}

// redirect decides on a request that a redirect asks for; via are those before. An
// answer that is expected is the last one, and so is one that would have net/http turn
// the request into a GET, which does something else than was asked for, or send a confidential
// body to another host.
func (s statusSet) redirect(next *http.Request, via []*http.Request, confidential bool) error {
	away := !sameHost(next.URL, via[0].URL)
	if s.names(next.Response.StatusCode) || next.Method != via[len(via)-1].Method || away && confidential {
		return http.ErrUseLastResponse
	}
	if len(via) > MaxRedirects {
		return errRedirects
	}
	next.Header.Del("Referer") // a URL may hold a secret, too
	if away {
		for name := range next.Header {
			if !slices.Contains(harmless, name) {
				next.Header.Del(name)
			}
		}
	}
	return nil
}

// sameHost reports whether two URLs lead to the same port of the same name, in the same way.
func sameHost(a, b *url.URL) bool {
	return a.Scheme == b.Scheme && strings.EqualFold(a.Hostname(), b.Hostname()) && portOf(a) == portOf(b)
}

func portOf(u *url.URL) string {
	switch port := u.Port(); {
	case port != "":
		return port
	case u.Scheme == "https":
		return "443"
	}
	return "80"
}

// errTimeout is the cause of a context that the call's own timeout has ended.
var errTimeout = errors.New("timeout")

// Do makes the call and waits for its end.
func (c *Client) Do(ctx context.Context, call Call) Result {
	if err := call.Check(); err != nil {
		return Result{Outcome: StartFailed, Error: err.Error()}
	}
	if ctx.Err() != nil {
		return Result{Outcome: Cancelled, Error: "cancelled before it was sent"}
	}
	// Check has accepted both the statuses and the request.
	expected, _ := parseStatuses(call.ExpectedStatus)
	req, _ := call.request()
	if call.Timeout > 0 {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeoutCause(ctx, call.Timeout, errTimeout)
		defer cancel()
	}
	client := http.Client{Transport: c.transport, CheckRedirect: func(next *http.Request, via []*http.Request) error {
		return expected.redirect(next, via, call.Confidential)
	}}
	resp, err := client.Do(req.WithContext(ctx))
	if err != nil {
		return broken(ctx, call, req.URL, err)
	}
	defer resp.Body.Close()
	return answered(ctx, call, resp, expected)
}

// answered judges an answer, once its body is there.
func answered(ctx context.Context, call Call, resp *http.Response, expected statusSet) Result {
	at := resp.Request.URL // the last one, where there were redirects
	body := bodyWriter{output: call.Output, keep: max(call.Keep, MaxBody)}
	size, matched, err := copyAndMatch(ctx, &body, resp.Body, call.ExpectedBody)
	r := Result{Outcome: Succeeded}
	if err != nil {
		r = broken(ctx, call, at, fmt.Errorf("the response broke off after %d bytes (%w): check the log of the server, and the timeouts of any proxy", size, err))
	}
	r.Status, r.Incomplete = resp.StatusCode, err != nil
	r.Body, r.BodyBytes, r.Cut = lastBytes(body.end, body.keep), size, size > int64(body.keep)
	if err == nil && !expected.has(r.Status) {
		r.Outcome = Failed
		r.Error = fmt.Sprintf("HTTP %d from %s: expected %s", r.Status, call.name(at), expected.text)
		if to, err := resp.Location(); err == nil && r.Status/100 == 3 && call.ShownURL == "" {
			r.Error += fmt.Sprintf("; it redirects to %s. If that is the right URL, name it in the job", to.Redacted())
		}
	}
	if r.Outcome == Succeeded && !matched { // the error does not quote the body, which may be sensitive
		r.Outcome, r.BodyMismatch = Failed, true
		r.Error = fmt.Sprintf("HTTP %d from %s: the response does not match expected_body", r.Status, call.name(at))
	}
	return r
}

// bodyWriter passes a body on, and keeps its end in constant memory.
type bodyWriter struct {
	output func([]byte)
	// end has at least the last keep bytes.
	end  []byte
	keep int
}

func (w *bodyWriter) Write(p []byte) (int, error) {
	if w.output != nil {
		w.output(p)
	}
	if len(w.end) >= 2*w.keep {
		w.end = append(w.end[:0], lastBytes(w.end, w.keep)...)
	}
	w.end = append(w.end, p...)
	return len(p), nil
}

func lastBytes(b []byte, n int) []byte { return b[max(len(b)-n, 0):] }

// broken is the result of a call that has no complete answer.
func broken(ctx context.Context, call Call, at *url.URL, err error) Result {
	method := cmp.Or(call.Method, http.MethodGet)
	err = input.WithoutURL(err)
	what := fmt.Sprintf("%s %s", method, call.name(at))
	switch {
	case errors.Is(context.Cause(ctx), errTimeout):
		return Result{Outcome: Timeout, Error: fmt.Sprintf("%s: no complete answer within %s", what, call.Timeout)}
	case ctx.Err() != nil:
		return Result{Outcome: Cancelled, Error: what + ": cancelled while waiting for the answer"}
	}
	text := err.Error()
	if strings.Contains(text, "readLoopPeekFailLocked") {
		// net/http's own words for a server that spoke before it was asked.
		text = "malformed HTTP: the server spoke before it was asked"
	}
	return Result{Outcome: Failed, Error: what + ": " + call.withoutHost(text, at)}
}
