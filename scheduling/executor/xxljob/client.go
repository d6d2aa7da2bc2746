package xxljob

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/netip"
	"strings"
	"syscall"
	"time"

	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
)

// TokenHeader carries the access token, in both directions.
const TokenHeader = "Xxl-Job-Access-Token" //nolint:gosec // the name of a header

// Codes of a response.
const (
	CodeSuccess = 200
	CodeFailure = 500
)

const (
	// probeTimeout bounds a request that only asks for the executor's state. XXL-JOB waits 3 s for every request.
	probeTimeout = 2 * time.Second
	// requestTimeout bounds all other requests.
	requestTimeout = 10 * time.Second
	// maxResponse bounds a response, which is large only if it contains a log.
	maxResponse = 8 << 20
	maxMessage  = 400
)

// Client calls the executors of one app. It is safe for concurrent use, and keeps no connections.
type Client struct {
	token string
	http  *http.Client
}

// NewClient returns a client that sends an access token over a transport, which normally comes from [Transport].
func NewClient(transport http.RoundTripper, token string) *Client {
	noRedirects := func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }
	return &Client{token: token, http: &http.Client{Transport: transport, CheckRedirect: noRedirects}}
}

// Transport returns a transport that connects only to the networks of an app.
func Transport(app *model.ExecutorApp) http.RoundTripper {
	dialer := &net.Dialer{Timeout: probeTimeout, Control: func(_, address string, _ syscall.RawConn) error {
		if peer, err := netip.ParseAddrPort(address); err != nil || !app.Allows(peer.Addr()) {
			return fmt.Errorf("the address is outside the networks of executor app %s", app.Key())
		}
		return nil
	}}
	// A reused connection that the executor has just closed would leave it unknown whether a handler was started.
	return &http.Transport{
		DisableKeepAlives: true, MaxResponseHeaderBytes: 64 << 10,
		DialContext: func(ctx context.Context, network, address string) (net.Conn, error) {
			conn, err := dialer.DialContext(ctx, network, address)
			if err != nil {
				return nil, fmt.Errorf("%w: %w", ErrNotSent, err)
			}
			return conn, nil
		},
	}
}

// Trigger describes one attempt to an executor.
type Trigger struct {
	JobID   int32  `json:"jobId"`
	Handler string `json:"executorHandler"`
	Params  string `json:"executorParams"`
	LogID   int64  `json:"logId"`
	// LogTime is in milliseconds since 1970.
	LogTime int64 `json:"logDateTime"`
	Index   int   `json:"broadcastIndex"`
	Total   int   `json:"broadcastTotal"`
}

// Run asks an executor to start a handler. It sets no timeout there, because an executor reports a timeout before the
// handler has stopped. The executor refuses the request if it is running the same jobId, instead of queuing it.
func (c *Client) Run(ctx context.Context, executor string, t Trigger) error {
	return c.post(ctx, requestTimeout, executor, "run", struct {
		Trigger
		Block       string `json:"executorBlockStrategy"`
		Timeout     int    `json:"executorTimeout"`
		GlueType    string `json:"glueType"`
		GlueSource  string `json:"glueSource"`
		GlueUpdated int64  `json:"glueUpdatetime"`
	}{Trigger: t, Block: "DISCARD_LATER", GlueType: "BEAN"}, nil)
}

type jobRequest struct {
	JobID int32 `json:"jobId"`
}

// Kill asks an executor to interrupt the handler of a jobId. The handler may ignore that.
func (c *Client) Kill(ctx context.Context, executor string, jobID int32) error {
	return c.post(ctx, probeTimeout, executor, "kill", jobRequest{jobID}, nil)
}

// State describes the activity of an executor for one jobId.
type State int

// States of an executor.
const (
	// Unknown is the state of an executor that responds, but whose library has no idleBeat.
	Unknown State = iota
	Idle
	Busy
)

// Probe returns the state of an executor. It returns an error if the executor is unreachable or rejects the token.
func (c *Client) Probe(ctx context.Context, executor string, jobID int32) (State, error) {
	err := c.post(ctx, probeTimeout, executor, "idleBeat", jobRequest{jobID}, nil)
	refusal, refused := errors.AsType[*RefusedError](err)
	switch {
	case err == nil:
		return Idle, nil
	case !refused:
		return Unknown, err
	case refusal.NoRoute:
		return Unknown, nil
	}
	// The same code means either busy or a wrong token. A beat distinguishes them, because it fails for a wrong token.
	if err := c.post(ctx, probeTimeout, executor, "beat", struct{}{}, nil); err != nil {
		return Unknown, err
	}
	return Busy, nil
}

// response is the envelope of every response. XXL-JOB 3.3 renamed content to data.
type response struct {
	Code    *int            `json:"code"`
	Message json.RawMessage `json:"msg"`
	Content json.RawMessage `json:"content"`
	Data    json.RawMessage `json:"data"`
}

// post sends one request, and decodes the payload of a successful response into out, which may be nil.
func (c *Client) post(ctx context.Context, timeout time.Duration, executor, route string, in, out any) error {
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	body, _ := json.Marshal(in) // the requests contain only strings and numbers
	req, err := http.NewRequestWithContext(ctx, http.MethodPost, executor+"/"+route, bytes.NewReader(body))
	if err != nil {
		return fmt.Errorf("%w: %w", ErrNotSent, err)
	}
	req.Header.Set("Content-Type", "application/json;charset=UTF-8")
	req.Header.Set(TokenHeader, c.token)
	resp, err := c.http.Do(req)
	if err != nil {
		return withoutURL(err, timeout)
	}
	defer resp.Body.Close()
	if resp.StatusCode != http.StatusOK {
		if resp.StatusCode >= http.StatusInternalServerError { // a proxy may have passed the request on
			return fmt.Errorf("the response has the HTTP status %d", resp.StatusCode)
		}
		return &RefusedError{Message: fmt.Sprintf("HTTP status %d for /%s", resp.StatusCode, route), NoRoute: resp.StatusCode == http.StatusNotFound}
	}
	if body, err = io.ReadAll(io.LimitReader(resp.Body, maxResponse+1)); err != nil {
		return fmt.Errorf("reading the response: %w", withoutURL(err, timeout))
	}
	return c.decode(body, out)
}

func (c *Client) decode(body []byte, out any) error {
	if len(body) > maxResponse {
		return errTooLarge
	}
	r := parseResponse(body)
	if r.Code == nil {
		return errors.New("the response is not that of an XXL-JOB executor of version 2.2 or later")
	}
	if *r.Code != CodeSuccess {
		// Some executors quote the token in the message.
		message := strings.ReplaceAll(Text(r.Message), c.token, model.RedactedSecret)
		return &RefusedError{Message: cmp.Or(model.ClipWhole(message, maxMessage), fmt.Sprintf("code %d", *r.Code))}
	}
	payload := r.Content
	if Text(payload) == "" {
		payload = r.Data
	}
	if out == nil || Text(payload) == "" {
		return nil
	}
	if err := json.Unmarshal(payload, out); err != nil {
		return fmt.Errorf("decoding the response: %w", err)
	}
	return nil
}

// parseResponse returns a response without a code if the body has no known form.
func parseResponse(body []byte) (r response) {
	if json.Unmarshal(body, &r) == nil {
		return r
	}
	var callbacks []Callback // the Go library refuses a run in the form of a callback
	if json.Unmarshal(body, &callbacks) != nil || len(callbacks) != 1 {
		return response{}
	}
	code, message := callbacks[0].Result()
	return response{Code: code, Message: message}
}

// Callback is an executor's report on one attempt. XXL-JOB 2.2 sends executeResult, and later versions handleCode and
// handleMsg. Some libraries send both.
type Callback struct {
	LogID   json.Number     `json:"logId"`
	Code    *int            `json:"handleCode"`
	Message json.RawMessage `json:"handleMsg"`
	Execute *response       `json:"executeResult"`
}

// Result returns the code and the message, from either form. The code is nil if there is none.
func (c *Callback) Result() (code *int, message json.RawMessage) {
	if c.Execute != nil && c.Execute.Code != nil && (c.Code == nil || *c.Code == 0) {
		return c.Execute.Code, c.Execute.Message
	}
	return c.Code, c.Message
}

// Text returns the content of a JSON string, "" for null, and the JSON itself for any other value. Executor libraries
// do not all put strings into their messages.
func Text(value json.RawMessage) string {
	var text string
	if len(value) == 0 || json.Unmarshal(value, &text) == nil {
		return text
	}
	return string(value)
}

// withoutURL shortens an error of the HTTP client, because callers name the executor themselves.
func withoutURL(err error, timeout time.Duration) error {
	err = input.WithoutURL(err)
	if errors.Is(err, context.DeadlineExceeded) && !errors.Is(err, ErrNotSent) {
		return fmt.Errorf("no response within %s", timeout)
	}
	return err
}
