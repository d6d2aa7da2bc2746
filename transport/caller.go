package transport

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"sync/atomic"

	"github.com/rota-scheduler/rota/fsm/model"
)

// CallerConfig configures a Caller. The zero value is valid.
type CallerConfig struct {
	// Link secures connections with TLS. If it is nil, they are not encrypted.
	Link *Link
	// Dial, if not nil, is used instead of the default TCP dialer.
	Dial DialFunc
	// Cluster returns the ID of the caller's cluster. If it is nil or returns "", requests name no cluster.
	Cluster func() string
	// MaxBodyBytes limits the size of request and response bodies. The default is 16 MiB.
	MaxBodyBytes int64
}

// Caller makes JSON calls to other nodes. Safe for concurrent use.
type Caller struct {
	cfg       CallerConfig
	transport *http.Transport
	client    *http.Client
	calls     atomic.Uint64
}

// NewCaller returns a Caller; Close frees its idle connections.
func NewCaller(cfg CallerConfig) *Caller {
	cfg.MaxBodyBytes = cmp.Or(cfg.MaxBodyBytes, defaultMaxBody)
	t := newHTTPTransport(cfg.Link, cfg.Dial, 0)
	return &Caller{cfg: cfg, transport: t, client: &http.Client{
		Transport: t,
		// Nodes never redirect each other, and following a redirect would send a write twice.
		CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
	}}
}

// Call sends in as JSON to addr (an IdentifiedAddr or "ip:port") and decodes the response into out. Both in and out
// may be nil, and path may include a query. Only ctx limits the duration. An error wraps *APIError, ErrUnreachable,
// model.ErrUnknownFate or model.ErrTooLarge.
func (c *Caller) Call(ctx context.Context, addr, method, path string, in, out any) error {
	if err := c.call(ctx, addr, method, path, in, out); err != nil {
		return fmt.Errorf("%s %s on %s: %w", method, path, addr, err)
	}
	return nil
}

func (c *Caller) call(ctx context.Context, addr, method, path string, in, out any) error {
	var d delivery
	req, err := c.request(d.watch(ctx), addr, method, path, in)
	if err != nil {
		return err
	}
	c.calls.Add(1)
	resp, err := c.client.Do(req)
	if err != nil {
		return fmt.Errorf("%w: %w", d.fate(), err)
	}
	defer resp.Body.Close()
	body, err := readBounded(resp.Body, c.cfg.MaxBodyBytes)
	if err != nil {
		return fmt.Errorf("%w: read the response: %w", model.ErrUnknownFate, err)
	}
	if resp.StatusCode < 200 || resp.StatusCode > 299 {
		return apiError(resp.StatusCode, body)
	}
	if out == nil || len(body) == 0 {
		return nil
	}
	if err := json.Unmarshal(body, out); err != nil {
		return fmt.Errorf("the response is not the expected JSON: %w", err)
	}
	return nil
}

func (c *Caller) request(ctx context.Context, addr, method, path string, in any) (*http.Request, error) {
	var body io.Reader
	if in != nil {
		b, err := json.Marshal(in)
		if err != nil {
			return nil, err
		}
		if int64(len(b)) > c.cfg.MaxBodyBytes {
			return nil, fmt.Errorf("%w: request of %d bytes, limit %d", model.ErrTooLarge, len(b), c.cfg.MaxBodyBytes)
		}
		body = bytes.NewReader(b)
	}
	node, host := splitAddr(addr)
	req, err := http.NewRequestWithContext(ctx, method, c.cfg.Link.scheme()+"://"+host+path, body)
	if err != nil {
		return nil, err
	}
	address(req.Header, node, c.cfg.Cluster)
	if in != nil {
		req.Header.Set("Content-Type", "application/json")
	}
	req.Header.Set("Accept", "application/json")
	return req, nil
}

// Calls returns the number of calls made, including failed calls.
func (c *Caller) Calls() uint64 { return c.calls.Load() }

// Close closes idle connections. It does not interrupt calls in progress.
func (c *Caller) Close() { c.transport.CloseIdleConnections() }

func readBounded(r io.Reader, limit int64) ([]byte, error) {
	b, err := io.ReadAll(io.LimitReader(r, limit+1))
	if err != nil {
		return nil, err
	}
	if int64(len(b)) > limit {
		return nil, fmt.Errorf("%w: more than %d bytes", model.ErrTooLarge, limit)
	}
	return b, nil
}

// apiError decodes the API's error envelope. For any other body, such as a proxy's error page, it quotes the beginning.
func apiError(status int, body []byte) error {
	var envelope struct {
		Error struct {
			Code    string `json:"code"`
			Message string `json:"message"`
			Index   uint64 `json:"index"`
		} `json:"error"`
	}
	e := &APIError{Status: status}
	if err := json.Unmarshal(body, &envelope); err == nil && envelope.Error.Code != "" {
		e.Code, e.Message, e.Index = envelope.Error.Code, envelope.Error.Message, envelope.Error.Index
		return e
	}
	const quote = 200
	e.Message = string(bytes.ToValidUTF8(body[:min(len(body), quote)], []byte("?")))
	e.Message = cmp.Or(e.Message, http.StatusText(status))
	return e
}
