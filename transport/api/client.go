package api

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"net"
	"net/http"
	"net/url"
	"strconv"
	"strings"
	"sync/atomic"
	"syscall"
	"time"

	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/dnsname"
	"github.com/rota-scheduler/rota/transport/tick"
)

// Bounds of a call.
const (
	// callTimeout is how long an answer may take beyond what was asked to wait.
	callTimeout = 30 * time.Second
	// defaultSettle is how long the server waits where a call names no wait.
	defaultSettle = 30 * time.Second
	dialTimeout   = 5 * time.Second
	maxAnswer     = 256 << 20
	maxErrorBody  = 1 << 20
)

// ParallelReads is the number of concurrent requests for which a client keeps its connections open. A server may allow
// fewer, because it limits the streams of output for each worker and for each token, and the rate of a token. A caller
// that sends this many must therefore expect [CodeBusy] and [CodeRateLimited], and repeat those requests.
const ParallelReads = 48

// Constants of the HTTP protocol.
const (
	// DefaultPort is the default port of an agent's HTTP API.
	DefaultPort          = "7700"
	HeaderIndex          = "X-Rota-Index"
	HeaderFilename       = "X-Rota-Filename"
	HeaderIdempotencyKey = "Idempotency-Key"
	// HeaderNoLeader is set on the response to a read if the agent knows no leader. Its value is the time since which
	// it has known none, in RFC 3339 format. The response may lack changes after that time.
	HeaderNoLeader = "X-Rota-No-Leader-Since"
	// HeaderAdvice is set on responses when the cluster needs an operator's attention. Its value says what to do.
	HeaderAdvice = "X-Rota-Advice"
	// HeaderUser carries the name that the caller claims. The audit log uses it if the credential has no name.
	HeaderUser = "X-Rota-User"
	// HeaderClientFormat carries the newest log format that the client knows. A server refuses a client that is too old,
	// and uses it to decide whether an omitted attribute was removed or is unknown to the client.
	HeaderClientFormat = "X-Rota-Client-Format"
	// HeaderAgentFormat is set on responses, and carries the newest log format that the agent knows.
	HeaderAgentFormat = "X-Rota-Agent-Format"
)

// Client calls the HTTP API of an agent. Any server accepts any request. A Client is safe for concurrent use.
type Client struct {
	agents *agents
	http   *http.Client
	// resumeFor is for how long a log that broke off is asked for again.
	resumeFor time.Duration
	secrets   *secrets
	// resolver looks up the names of agents; nil: who opens the connections does.
	resolver dnsname.Resolver
	pinned   *pinned
	// accepted is true once the version of the agent needs no further check.
	accepted *atomic.Bool
}

// NewClient returns a client for the agent at addr, which has the form "http://host:port", "host:port" or "host". It
// does not connect yet.
//
// If addr is a comma-separated list, the client uses the first agent that responds. A DNS name with several addresses
// stands for an agent at each address. A service name, such as _rota._tcp.example.com, stands for the agents in its SRV
// records. If the agent fails while a read waits for it, the read moves to another one.
func NewClient(addr string) (*Client, error) {
	resolver := dnsname.System()
	dialer := &net.Dialer{Timeout: dialTimeout, KeepAlive: 15 * time.Second, Resolver: resolver}
	c, err := NewClientOver(addr, dialer.DialContext)
	if err == nil {
		c.resolver = resolver
	}
	return c, err
}

// NewClientOver returns a client that uses the given function to resolve names and open connections. The function must
// be safe for concurrent use.
func NewClientOver(addr string, dial func(ctx context.Context, network, addr string) (net.Conn, error)) (*Client, error) {
	agents, err := parseAddrs(addr)
	if err != nil {
		return nil, err
	}
	transport := &http.Transport{
		Proxy:                  proxyFromEnvironment(),
		OnProxyConnectResponse: checkTunnel,
		DialContext:            dial,
		MaxIdleConnsPerHost:    ParallelReads,
		IdleConnTimeout:        30 * time.Second,
		TLSHandshakeTimeout:    dialTimeout,
	}
	// Agents forward by themselves and never redirect; following one could
	// send a write twice.
	stay := func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }
	return &Client{agents: agents, pinned: &pinned{}, accepted: &atomic.Bool{}, resumeFor: resumeFor, secrets: &secrets{}, http: &http.Client{Transport: transport, CheckRedirect: stay}}, nil
}

func parseAddr(addr string) (*url.URL, error) {
	bad := func(why string) error {
		return fmt.Errorf("address %q: %s; use a form such as http://127.0.0.1:%s", addr, why, DefaultPort)
	}
	full := addr
	if !strings.Contains(addr, "://") {
		if _, _, err := net.SplitHostPort(addr); err != nil && !dnsname.IsService(addr) {
			full = net.JoinHostPort(strings.Trim(addr, "[]"), DefaultPort)
		}
		full = "http://" + full
	}
	u, err := url.Parse(full)
	switch {
	case err != nil:
		return nil, bad("it cannot be read")
	case u.Scheme != "http" && u.Scheme != "https":
		return nil, bad("the scheme is neither http nor https")
	case u.Hostname() == "":
		return nil, bad("it names no host")
	case dnsname.IsService(u.Hostname()) && u.Port() != "":
		return nil, bad("the port of a service comes from its SRV record, so omit it here")
	case u.RawQuery != "" || u.Fragment != "" || u.User != nil:
		return nil, bad("it holds more than scheme, host, port and path")
	}
	u.Path = strings.TrimRight(u.Path, "/")
	return u, nil
}

// Addr returns the agent's address as a URL. If the client has several addresses, it returns the one in use, or all of
// them if no agent has responded yet.
func (c *Client) Addr() string { return c.agents.String() }

// Close closes idle connections. It does not interrupt requests that are in progress.
func (c *Client) Close() {
	c.http.CloseIdleConnections()
	c.pinned.closeIdle()
	c.secrets.proxies.closeIdle()
}

// request is one call: what is sent and how long its answer may take.
type request struct {
	method string
	path   string
	query  url.Values
	header http.Header
	body   []byte
	// stream, if set, takes the place of body. It is read once.
	stream io.Reader
	// wait is for how long the server was asked to hold the answer back.
	wait time.Duration
	// unresumable is set for a stream that another agent cannot continue.
	unresumable bool
	// onlyTLS: nobody else may read it.
	onlyTLS bool
	// onlyLoopback allows a plain connection only to this machine.
	onlyLoopback bool
	// checked: where the client can check who answers, since it has the key file, it does. An agent that
	// speaks no TLS is not asked.
	checked bool
}

// at returns the URL of the request at an agent. The path of a request is escaped, since a
// name may hold anything until the agent has refused it.
func (r *request) at(agent *url.URL) (*url.URL, error) {
	plain, err := url.PathUnescape(r.path)
	if err != nil {
		return nil, fmt.Errorf("%s %s: %w", r.method, r.path, err)
	}
	u := *agent
	u.Path, u.RawPath, u.RawQuery = agent.Path+plain, agent.EscapedPath()+r.path, r.query.Encode()
	return &u, nil
}

// call sends r and decodes the answer into out, unless that is nil. It returns
// the answer's index, 0 if it names none.
func (c *Client) call(ctx context.Context, r request, out any) (uint64, error) {
	ctx, cancel := context.WithTimeout(ctx, r.wait+callTimeout)
	defer cancel()
	resp, err := c.send(ctx, r)
	if err != nil {
		return 0, err
	}
	defer resp.Body.Close()
	if isWebPage(resp) {
		return 0, fmt.Errorf("%s responded with a web page, which may be the web UI or a proxy's login page: "+
			"use the address of the cluster, without /ui/ and the path after it", c.Addr())
	}
	index, _ := strconv.ParseUint(resp.Header.Get(HeaderIndex), 10, 64)
	if out == nil {
		_, err = io.Copy(io.Discard, io.LimitReader(resp.Body, maxAnswer))
	} else {
		err = decodeResponse(ctx, json.NewDecoder(io.LimitReader(resp.Body, maxAnswer)), out)
	}
	if errors.Is(err, ErrUnknownFields) {
		return 0, err
	}
	if err != nil {
		return 0, c.broken(r, fmt.Errorf("reading the response: %w", err))
	}
	return index, nil
}

// send returns the answer if it is a 2xx; its body is the caller's to close.
// A request that exceeds the rate of its token has changed nothing, and is repeated for a few seconds.
func (c *Client) send(ctx context.Context, r request) (*http.Response, error) {
	if err := c.checkBeforeWrite(ctx, r); err != nil {
		return nil, err
	}
	for try := 1; ; try++ {
		resp, err := c.sendToAny(ctx, r)
		if ErrorCode(err) != CodeRateLimited || r.stream != nil || try == maxRateTries {
			return resp, err
		}
		if !tick.Sleep(ctx, time.Second) {
			return nil, err
		}
	}
}

// maxRateTries is how often a request is sent that exceeds the rate of its token.
const maxRateTries = 5

func (c *Client) sendToAny(ctx context.Context, r request) (*http.Response, error) {
	resp, err := c.sendToOne(ctx, r)
	for range 2 { // another agent, and another way to talk to it
		if !errors.Is(err, errOther) && !errors.Is(err, errPlain) {
			break
		}
		resp, err = c.sendToOne(ctx, r)
	}
	return resp, err
}

// errOther: an agent cannot be connected to any more, and there are others.
var errOther = errors.New("another agent may respond")

// content returns a reader of the request's body, or nil if it has none.
func (r request) content() io.Reader {
	switch {
	case r.body != nil:
		return bytes.NewReader(r.body)
	case r.stream != nil:
		return io.NopCloser(r.stream) // left open, for a try with another agent
	}
	return nil
}

// sendToOne sends a request to the agent that the client talks to.
func (c *Client) sendToOne(ctx context.Context, r request) (*http.Response, error) {
	base, err := c.agent(ctx)
	if err != nil {
		return nil, c.broken(r, err)
	}
	u, err := r.at(c.secrets.secured(base))
	if err != nil {
		return nil, err
	}
	switch {
	case u.Scheme == "https":
	case r.onlyTLS, r.onlyLoopback && !isLoopback(base):
		return nil, c.secrets.explainPlain(base)
	case r.checked && c.secrets.mayBePlain:
		return nil, fmt.Errorf("%s: %w", base.Host, ErrUnproven)
	}
	req, err := http.NewRequestWithContext(ctx, r.method, u.String(), r.content())
	if err != nil {
		return nil, fmt.Errorf("%s %s: %w", r.method, u, err)
	}
	req.Header.Set("Accept", "application/json")
	req.Header.Set(HeaderClientFormat, strconv.Itoa(model.Format))
	maps.Copy(req.Header, r.header)
	resp, err := c.doWatched(req, base, !r.unresumable)
	switch {
	case errors.Is(err, errPlain):
		return nil, err
	case errors.Is(err, errAgentLost):
		return nil, fmt.Errorf("%w; %w", input.WithoutURL(err), errOther)
	case notConnected(err) && c.agents.leave(base):
		return nil, c.broken(r, fmt.Errorf("%w: %w", errOther, err))
	case err != nil:
		return nil, c.broken(r, err)
	}
	if err := c.checkAgent(ctx, r, resp.Header); err != nil {
		resp.Body.Close()
		return nil, err
	}
	if advice := resp.Header.Get(HeaderAdvice); advice != "" && c.agents.advised != nil {
		c.agents.advised(advice)
	}
	if resp.StatusCode == http.StatusServiceUnavailable || resp.Header.Get(HeaderNoLeader) != "" {
		c.agents.deselect(base)
	}
	if resp.StatusCode/100 != 2 {
		defer resp.Body.Close()
		err := statusError(resp)
		c.mentionProxy(req, err)
		if ErrorCode(err) == CodeTLSRequired && c.secrets.forgetPlain(base.Host) && r.stream == nil {
			err = errPlain // it did nothing but refuse
		}
		return nil, err
	}
	if since, err := time.Parse(time.RFC3339, resp.Header.Get(HeaderNoLeader)); err == nil && c.agents.noLeader != nil {
		c.agents.noLeader(since)
	}
	return resp, nil
}

// OnAdvice sets a function that is called for each response with a HeaderAdvice. Call OnAdvice before any other method.
// The function must be safe for concurrent use.
func (c *Client) OnAdvice(notify func(advice string)) { c.agents.advised = notify }

// OnNoLeader sets a function that is called for each response from an agent that knows no leader. Its argument is the
// time since which the agent has known none; the response may lack later changes. Call OnNoLeader before any other
// method. The function must be safe for concurrent use.
func (c *Client) OnNoLeader(notify func(since time.Time)) { c.agents.noLeader = notify }

// broken names what a connection that failed means for the call.
func (c *Client) broken(r request, err error) error {
	switch {
	case unsent(err):
		return err
	case errors.As(err, new(noneAnswers)), notConnected(err):
		return &noServer{addr: c.Addr(), why: reasonOf(err), err: err}
	case r.method != http.MethodGet:
		return &StatusError{
			Code: CodeUnknownFate,
			Message: fmt.Sprintf("the connection to %s broke before the response to %s %s arrived: the request may or may not have succeeded; check before you repeat it",
				c.Addr(), r.method, r.path),
			Err: err,
		}
	case errors.Is(err, context.DeadlineExceeded):
		return fmt.Errorf("%s did not respond to %s %s in time: %w", c.Addr(), r.method, r.path, err)
	default:
		return fmt.Errorf("%s %s%s: %w", r.method, c.Addr(), r.path, input.WithoutURL(err))
	}
}

// notConnected reports whether nothing was sent, since there was no connection.
func notConnected(err error) bool {
	var dial *net.OpError
	return errors.As(err, &dial) && dial.Op == "dial" && !errors.Is(err, context.Canceled)
}

// reasonOf says why there is no answer, without the call that net/http puts before it.
func reasonOf(err error) string {
	var dial *net.OpError
	var none noneAnswers
	switch {
	case errors.As(err, &none):
		return none.Error()
	case errors.Is(err, syscall.ECONNREFUSED):
		return "the connection was refused"
	case errors.As(err, &dial) && dial.Op == "dial":
		return dial.Err.Error()
	}
	return input.WithoutURL(err).Error()
}

// statusError reads the body of a response that is not 2xx. A web page is summarized, and any other body that is not
// an error of the API is truncated and kept as the message.
func statusError(resp *http.Response) error {
	raw, err := io.ReadAll(io.LimitReader(resp.Body, maxErrorBody))
	var body Error
	if err == nil && json.Unmarshal(raw, &body) == nil && body.Error.Code != "" {
		b := body.Error
		status := &StatusError{Status: resp.StatusCode, Code: b.Code, Reason: b.Reason, Subject: b.Subject, Message: b.Message, Diagnostics: b.Diagnostics}
		if reason, _ := ErrorReason(status); reason == ReasonUnknownRoute {
			status.Message = "this agent or the leader runs a version of rota that does not know this request; upgrade every node, then repeat it (" + b.Message + ")"
			status.Err = errors.ErrUnsupported
		}
		return status
	}
	if isWebPage(resp) || bytes.HasPrefix(bytes.TrimSpace(raw), []byte("<")) {
		return &StatusError{Status: resp.StatusCode, Code: CodeInternal, Message: describeErrorPage(resp, raw), Err: err}
	}
	text := strings.TrimSpace(string(raw))
	if len(text) > 200 {
		text = text[:200] + "…"
	}
	message := "the agent responded with " + resp.Status
	if text != "" {
		message += ": " + text
	}
	return &StatusError{Status: resp.StatusCode, Code: CodeInternal, Message: message, Err: err}
}
