package api

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"golang.org/x/net/http/httpproxy"
)

// proxyFromEnvironment returns a function like http.ProxyFromEnvironment that never chooses a proxy for an address of
// this machine.
func proxyFromEnvironment() func(*http.Request) (*url.URL, error) {
	proxyFor := httpproxy.FromEnvironment().ProxyFunc()
	return func(req *http.Request) (*url.URL, error) {
		proxy, err := proxyFor(req.URL)
		if proxy != nil && isOwnAddress(req.URL.Hostname()) {
			return nil, nil
		}
		return proxy, err
	}
}

func isOwnAddress(host string) bool {
	ip := net.ParseIP(host)
	own, _ := net.InterfaceAddrs() // if they are unknown, the proxy is used
	return slices.ContainsFunc(own, func(addr net.Addr) bool {
		network, ok := addr.(*net.IPNet)
		return ok && network.IP.Equal(ip)
	})
}

// IgnoreProxy makes the client connect directly, as agents do, even if HTTP_PROXY or HTTPS_PROXY is set. Call it before
// any other method.
func (c *Client) IgnoreProxy() { c.http.Transport.(*http.Transport).Proxy = nil }

// proxyError means that a request was not sent, because the proxy that the environment names has failed or refused.
type proxyError struct {
	proxy, target *url.URL
	cause         error
}

func (e *proxyError) Error() string { return e.cause.Error() + "; " + proxyAdvice(e.proxy, e.target) }

// proxyAdvice names only the proxy's host, because its URL can contain a password.
func proxyAdvice(proxy, target *url.URL) string {
	return fmt.Sprintf("$%s_PROXY sends requests to the proxy %s: to connect directly, add %s to $NO_PROXY",
		strings.ToUpper(target.Scheme), proxy.Host, target.Hostname())
}

// errTunnelRefused replaces the bare status text with which net/http reports a refusal.
var errTunnelRefused = errors.New("the proxy refused the connection")

func checkTunnel(_ context.Context, _ *url.URL, _ *http.Request, resp *http.Response) error {
	if resp.StatusCode == http.StatusOK {
		return nil
	}
	return fmt.Errorf("%w with status %d", errTunnelRefused, resp.StatusCode)
}

// proxyOf returns the proxy through which a request is sent, or nil.
func (c *Client) proxyOf(req *http.Request) *url.URL {
	transport, ok := c.http.Transport.(*http.Transport)
	if !ok || transport.Proxy == nil {
		return nil
	}
	proxy, _ := transport.Proxy(req) // the request itself reports an error
	return proxy
}

// proxyFailure returns an error that names the proxy if it has caused err, and otherwise nil.
func (c *Client) proxyFailure(req *http.Request, err error) *proxyError {
	var cause error
	if connect, ok := errors.AsType[*net.OpError](err); ok && connect.Op == "proxyconnect" {
		cause = fmt.Errorf("the proxy is unreachable: %s", reasonOf(connect.Err))
	} else if errors.Is(err, errTunnelRefused) {
		cause = errors.New(reasonOf(err))
	}
	if cause == nil {
		return nil
	}
	return &proxyError{c.proxyOf(req), req.URL, cause}
}

// mentionProxy adds the proxy to the error of a response that it may have sent in place of an agent. It cannot do that
// within TLS.
func (c *Client) mentionProxy(req *http.Request, err error) {
	status, ok := errors.AsType[*StatusError](err)
	if !ok || status.Code != CodeInternal || req.URL.Scheme != "http" {
		return
	}
	if proxy := c.proxyOf(req); proxy != nil {
		status.Message += "; " + proxyAdvice(proxy, req.URL)
	}
}
