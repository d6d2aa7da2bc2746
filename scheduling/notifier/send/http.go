package send

import (
	"bytes"
	"cmp"
	"context"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/url"
	"strconv"
	"strings"
	"time"

	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
)

// Bounds of a request.
const (
	maxAnswer   = 4 << 10
	maxShown    = 200 // bytes of an answer that an error shows
	maxHeaders  = 16 << 10
	idleTimeout = 30 * time.Second
	idleConns   = 64
	idlePerHost = 4
)

// DialFunc connects to an address; nil means TCP.
type DialFunc func(ctx context.Context, network, addr string) (net.Conn, error)

// ProxyFunc chooses the proxy for a request, as in [http.Transport]. Nil means that all requests are sent directly.
type ProxyFunc func(*http.Request) (*url.URL, error)

// checkTunnel explains a proxy's refusal to open a tunnel, which net/http would report only by its status text.
func checkTunnel(_ context.Context, proxy *url.URL, _ *http.Request, response *http.Response) error {
	if response.StatusCode == http.StatusOK {
		return nil
	}
	return fmt.Errorf("the proxy %s refused the connection with status %d: check the agent's settings proxy and no_proxy", proxy.Host, response.StatusCode)
}

// newClient makes the client of all requests. It follows no redirect: what is
// signed is meant for one receiver.
func newClient(dial DialFunc, proxy ProxyFunc, roots *x509.CertPool) *http.Client {
	return &http.Client{
		Transport: &http.Transport{
			Proxy:                  proxy,
			OnProxyConnectResponse: checkTunnel,
			DialContext:            dial,
			TLSClientConfig:        &tls.Config{RootCAs: roots},
			ForceAttemptHTTP2:      true,
			MaxIdleConns:           idleConns,
			MaxIdleConnsPerHost:    idlePerHost,
			IdleConnTimeout:        idleTimeout,
			MaxResponseHeaderBytes: maxHeaders,
		},
		CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
	}
}

const jsonType = "application/json"

// answer is what a server has answered.
type answer struct {
	status int
	// body is the beginning of it. It may repeat secrets: errors show it as shown.
	body  []byte
	shown string
	// after is the pause that it asks for, or 0.
	after time.Duration
}

// exchange makes a request. hide takes the secrets out of a text.
func (s *Sender) exchange(req *http.Request, limit model.Duration, hide func(string) string) (*answer, error) {
	req.Header.Set("User-Agent", cmp.Or(req.Header.Get("User-Agent"), "rota"))
	resp, err := s.client.Do(req)
	if err != nil {
		if errors.Is(req.Context().Err(), context.DeadlineExceeded) {
			return nil, fmt.Errorf("no answer within %s", limit)
		}
		return nil, input.WithoutURL(err)
	}
	defer resp.Body.Close()
	// Also of a success, so that the connection can serve again. Whether it breaks off
	// does not count.
	body, _ := io.ReadAll(io.LimitReader(resp.Body, maxAnswer))
	hidden := hide(string(body)) // before it is cut
	return &answer{status: resp.StatusCode, body: body, shown: shown([]byte(hidden)), after: retryAfter(resp, s.cfg.Wall())}, nil
}

// text returns the body without the space around it.
func (a *answer) text() string { return string(bytes.TrimSpace(a.body)) }

// refusal returns the answer as an error, with advice if there is any. If the answer asks for no pause, pause holds.
func (a *answer) refusal(advice string, pause time.Duration) error {
	if advice != "" {
		advice = "; " + advice
	}
	err := fmt.Errorf("answered %d: %s%s", a.status, a.shown, advice)
	if after := cmp.Or(a.after, pause); after > 0 {
		return &BusyError{err, after}
	}
	switch a.status {
	case http.StatusUnauthorized, http.StatusNotFound, http.StatusProxyAuthRequired, http.StatusTooManyRequests,
		http.StatusBadGateway, http.StatusServiceUnavailable, http.StatusGatewayTimeout:
		return err
	}
	return suspectError{err}
}

// unexpected is the refusal for an answer that the service's documentation does not have.
func (a *answer) unexpected(service string) error {
	if a.status == http.StatusRequestEntityTooLarge {
		return a.refusedContent("the message is too large for " + service + " or a proxy in between")
	}
	if a.isOverloaded() {
		return a.refusal("", 0)
	}
	return a.refusal("that is not how "+service+" confirms a message: check url, and any proxy in between", 0)
}

// request makes a POST with the receiver's headers.
func (t *try) request(ctx context.Context, to *url.URL, contentType string, body []byte) (*http.Request, error) {
	req, err := http.NewRequestWithContext(ctx, http.MethodPost, to.String(), bytes.NewReader(body))
	if err != nil {
		return nil, input.WithoutURL(err)
	}
	req.Header.Set("Content-Type", contentType)
	for name, value := range t.spec.Headers {
		req.Header.Set(name, strings.TrimSpace(value))
	}
	return req, nil
}

// post posts a body. Any answer is no error.
func (t *try) post(ctx context.Context, to *url.URL, contentType string, body []byte) (*answer, error) {
	req, err := t.request(ctx, to, contentType, body)
	if err != nil {
		return nil, err
	}
	return t.sender.exchange(req, t.spec.Limit(), t.hide)
}

// object is an object of JSON.
type object = map[string]any

// marshal encodes texts, numbers and collections of them, which cannot fail. It leaves <, > and & as they are:
// services count the bytes.
func marshal(v any) []byte {
	var out bytes.Buffer
	encoder := json.NewEncoder(&out)
	encoder.SetEscapeHTML(false)
	_ = encoder.Encode(v)
	return bytes.TrimSuffix(out.Bytes(), []byte("\n"))
}

// retryAfter is how long the answer of a busy receiver asks to wait: it names
// seconds or an instant. 0 means that it does not ask, or in no form that is known.
func retryAfter(resp *http.Response, now time.Time) time.Duration {
	if resp.StatusCode != http.StatusTooManyRequests && resp.StatusCode != http.StatusServiceUnavailable {
		return 0
	}
	value := resp.Header.Get("Retry-After")
	if seconds, err := strconv.ParseUint(value, 10, 64); err == nil {
		return time.Duration(min(seconds, uint64(maxBusy/time.Second))) * time.Second
	}
	at, err := http.ParseTime(value)
	if err != nil {
		return 0
	}
	return min(max(at.Sub(now), 0), maxBusy)
}

// shown makes the beginning of an answer fit for a line of text.
func shown(answer []byte) string {
	text := strings.Join(strings.Fields(strings.ToValidUTF8(string(answer), "?")), " ")
	if len(text) > maxShown {
		text = strings.ToValidUTF8(text[:maxShown], "") + "…"
	}
	return strconv.Quote(text)
}
