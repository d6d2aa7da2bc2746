package httpcall

import (
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"regexp"
	"strings"
	"time"

	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/lazyregexp"
)

// ErrInvalid means that a call cannot be made as written.
var ErrInvalid = errors.New("invalid http call")

// Call is one request to make.
type Call struct {
	// Method is GET if empty.
	Method string
	// URL is absolute, http or https.
	URL string
	// ShownURL, if set, is what errors say in place of the URL, which holds secrets.
	ShownURL string
	// Headers are set as given. Host sets the request's host.
	Headers map[string]string
	Body    []byte
	// Confidential: the body holds secrets, and a redirect takes it to no other host.
	Confidential bool
	// ExpectedStatus lists what counts as success: "204", "2xx", "200-299".
	// Empty means any of 2xx.
	ExpectedStatus []string
	// ExpectedBody, if set, is a regular expression that must match a part of the response's body.
	ExpectedBody string
	// Timeout bounds the whole call, redirects and body included; 0 means that
	// only the context does.
	Timeout time.Duration
	// Output, if set, receives each piece of the response's body as it arrives. It must not keep its argument.
	Output func([]byte)
	// Keep raises the size of Result.Body above MaxBody, in bytes.
	Keep int
}

// Check says what is wrong with a call without making it. Errors: ErrInvalid.
func (c Call) Check() error {
	if _, err := parseStatuses(c.ExpectedStatus); err != nil {
		return err
	}
	if _, err := regexp.Compile(c.ExpectedBody); err != nil {
		return fmt.Errorf("%w: expected_body: %w", ErrInvalid, err)
	}
	if c.Timeout < 0 {
		return fmt.Errorf("%w: negative timeout %s", ErrInvalid, c.Timeout)
	}
	u, err := url.Parse(c.URL)
	switch {
	case err != nil && c.ShownURL != "":
		return fmt.Errorf("%w: url %q is not valid after its secrets are inserted: remove line breaks from their values, and percent-encode special characters", ErrInvalid, c.ShownURL)
	case err != nil:
		return fmt.Errorf("%w: url: %w", ErrInvalid, input.WithoutURL(err))
	case (u.Scheme == "http" || u.Scheme == "https") && u.Hostname() != "":
		_, err = c.request()
		return err
	case c.ShownURL != "":
		return fmt.Errorf("%w: url %q must be absolute, with http or https, after its secrets are inserted", ErrInvalid, c.ShownURL)
	}
	return fmt.Errorf("%w: url %q must be absolute, with http or https", ErrInvalid, u.Redacted())
}

// name returns what errors call a URL: that of the call, or one that it was led to.
func (c Call) name(u *url.URL) string {
	if c.ShownURL != "" {
		return c.ShownURL
	}
	return u.Redacted()
}

// withoutHost hides the host of a URL in a text, if that is a part of a secret.
func (c Call) withoutHost(text string, u *url.URL) string {
	if host := u.Hostname(); c.ShownURL != "" && host != "" && !strings.Contains(c.ShownURL, host) {
		return strings.ReplaceAll(text, host, "(redacted)")
	}
	return text
}

var notInPath = lazyregexp.New(`[^\w.~!$&'()*+,;=:@/%\[\]-]+`)

func (c Call) request() (*http.Request, error) {
	r, err := http.NewRequest(strings.ToUpper(c.Method), c.URL, strings.NewReader(string(c.Body)))
	if err != nil {
		return nil, fmt.Errorf("%w: %w", ErrInvalid, err)
	}
	// If a path has a character that needs encoding, package url encodes the decoded path, in which %2F is a slash.
	if strings.Contains(r.URL.RawPath, "%") {
		r.URL.RawPath = notInPath().ReplaceAllStringFunc(r.URL.RawPath, url.PathEscape)
	}
	for name, value := range c.Headers {
		if strings.ContainsAny(name, " \t\r\n:") || name == "" || strings.ContainsAny(value, "\r\n\x00") {
			return nil, fmt.Errorf("%w: header %q contains a character that is not allowed in headers", ErrInvalid, name)
		}
		r.Header.Set(name, value)
	}
	if host := r.Header.Get("Host"); host != "" {
		r.Host = host
		r.Header.Del("Host")
	}
	return r, nil
}

// Outcome is how a call ended.
type Outcome string

// The outcomes.
const (
	Succeeded   Outcome = "succeeded"    // an expected status and body
	Failed      Outcome = "failed"       // another status or body, or no response
	Timeout     Outcome = "timeout"      // the timeout ended it; it may have been acted upon
	Cancelled   Outcome = "cancelled"    // the context ended it; it may have been acted upon
	StartFailed Outcome = "start_failed" // nothing was sent
)

// Result is how a call ended.
type Result struct {
	Outcome Outcome
	// Status is that of the last answer; 0 if there was none.
	Status int
	// Error says what happened where the outcome is not Succeeded. Passwords in
	// URLs are left out.
	Error string
	// Incomplete means that the body broke off, so Status does not show whether the server finished its work.
	Incomplete bool
	// BodyMismatch means that the call failed only because the body does not match Call.ExpectedBody.
	BodyMismatch bool
	// Body is the end of the body; see Call.Keep. Cut means that Body lacks the beginning.
	Body []byte
	Cut  bool
	// BodyBytes is how much of the body was read.
	BodyBytes int64
}
