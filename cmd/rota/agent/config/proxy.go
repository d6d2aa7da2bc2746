package config

import (
	"net/http"
	"net/url"
	"slices"
	"strings"
	"unicode"

	"golang.org/x/net/http/httpproxy"
)

// proxySchemes returns the schemes that the URL of a proxy can have.
func proxySchemes() []string { return []string{"http", "https", "socks5"} }

// checkProxy validates the proxy settings. Its errors do not repeat the URL, which may contain a password.
func (c *Config) checkProxy() error {
	for _, entry := range c.NoProxy {
		if strings.TrimSpace(entry) == "" || strings.Contains(entry, "://") || strings.ContainsFunc(entry, unicode.IsControl) {
			return badFlag("--no-proxy", "%q: use a host name, a domain such as .example.com, an IP address or a network such as 192.0.2.0/24", entry)
		}
	}
	if c.Proxy == "" {
		if len(c.NoProxy) > 0 {
			return badFlag("--no-proxy", "has no effect without a proxy: set proxy, or remove this setting")
		}
		return nil
	}
	u, err := url.Parse(c.Proxy)
	if err != nil || !slices.Contains(proxySchemes(), u.Scheme) || u.Hostname() == "" || strings.Trim(u.Path, "/") != "" || u.RawQuery != "" {
		return badFlag("--proxy", "is not a valid proxy URL: use the form http://[USER:PASSWORD@]HOST:PORT, with the scheme http, https or socks5, "+
			"and percent-encode special characters in the password")
	}
	return nil
}

// ProxyFunc returns the Proxy function for the [http.Transport] of requests that the agent sends to services outside the
// cluster. It returns nil if no proxy is configured. Loopback addresses and the hosts in NoProxy are reached directly.
//
// The variables HTTP_PROXY and HTTPS_PROXY are ignored, so that the route of a request does not depend on the shell or
// the unit that happened to start the agent.
func (c *Config) ProxyFunc() func(*http.Request) (*url.URL, error) {
	if c.Proxy == "" {
		return nil
	}
	proxyFor := (&httpproxy.Config{HTTPProxy: c.Proxy, HTTPSProxy: c.Proxy, NoProxy: strings.Join(c.NoProxy, ",")}).ProxyFunc()
	return func(r *http.Request) (*url.URL, error) { return proxyFor(r.URL) }
}

// ProxyEnv returns the proxy settings as the environment variables that podman reads, or nil if no proxy is configured.
func (c *Config) ProxyEnv() []string {
	if c.Proxy == "" {
		return nil
	}
	return []string{"HTTP_PROXY=" + c.Proxy, "HTTPS_PROXY=" + c.Proxy, "NO_PROXY=" + strings.Join(c.NoProxy, ",")}
}
