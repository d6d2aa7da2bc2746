package api

import (
	"context"
	"fmt"
	"net"
	"net/http"
	"net/netip"
	"net/url"
	"strconv"
	"strings"
	"sync"

	"github.com/rota-scheduler/rota/transport/dnsname"
)

// maxPinned bounds the addresses for which a client has connections of their own.
const maxPinned = 4 * maxAddrs

// pinned are URLs whose host is a name with several addresses, each bound to one of them. The URL stays
// as it was given: certificates, proxies and the agents themselves go by the name in it.
type pinned struct {
	mu   sync.Mutex
	all  map[string]*pin // by URL and address
	byIt map[*url.URL]*pin
}

// pin is an agent behind a name.
type pin struct {
	url  *url.URL
	ip   netip.Addr
	http *http.Client
}

// pin returns the URL of the agent at one of the addresses of u's host; the same one each time.
func (c *Client) pin(u *url.URL, ip netip.Addr) *url.URL {
	c.pinned.mu.Lock()
	defer c.pinned.mu.Unlock()
	key := u.String() + " " + ip.String()
	if p := c.pinned.all[key]; p != nil {
		return p.url
	}
	if c.pinned.all == nil || len(c.pinned.all) >= maxPinned {
		for _, p := range c.pinned.all {
			p.http.CloseIdleConnections()
		}
		c.pinned.all, c.pinned.byIt = map[string]*pin{}, map[*url.URL]*pin{}
	}
	transport := c.http.Transport.(*http.Transport).Clone()
	dial := transport.DialContext
	transport.DialContext = func(ctx context.Context, network, addr string) (net.Conn, error) {
		_, port, err := net.SplitHostPort(addr)
		if err != nil {
			return nil, err
		}
		return dial(ctx, network, net.JoinHostPort(ip.String(), port))
	}
	own := *u
	p := &pin{url: &own, ip: ip, http: &http.Client{Transport: transport, CheckRedirect: c.http.CheckRedirect}}
	c.pinned.all[key], c.pinned.byIt[p.url] = p, p
	return p.url
}

// of returns the pin of a URL, and nil if it has none.
func (p *pinned) of(u *url.URL) *pin {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.byIt[u]
}

func (p *pinned) closeIdle() {
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, one := range p.all {
		one.http.CloseIdleConnections()
	}
}

// httpFor returns what makes the requests to an agent.
func (c *Client) httpFor(agent *url.URL) *http.Client {
	if p := c.pinned.of(agent); p != nil {
		return p.http
	}
	return c.http
}

// placeOf names an agent for people.
func (c *Client) placeOf(agent *url.URL) string {
	if p := c.pinned.of(agent); p != nil {
		return fmt.Sprintf("%s (%s)", agent.Host, p.ip)
	}
	return agent.Host
}

// lookUp returns the agents behind u if its host is a name for several, or for a service; nil if u is to
// be called as it is.
func (c *Client) lookUp(ctx context.Context, u *url.URL) ([]*url.URL, error) {
	host := u.Hostname()
	if _, err := netip.ParseAddr(host); err == nil || c.resolver == nil || c.pinned.of(u) != nil {
		return nil, nil
	}
	if dnsname.IsService(host) {
		return c.lookUpService(ctx, u)
	}
	called := c.secrets.secured(u)
	if proxy, err := c.http.Transport.(*http.Transport).Proxy(&http.Request{URL: called}); err != nil || proxy != nil {
		return nil, nil // the proxy knows the name, or nobody does
	}
	ips, err := dnsname.Addresses(ctx, c.resolver, host)
	if err != nil {
		return nil, err
	}
	v4 := 0
	for _, ip := range ips {
		if ip.Is4() {
			v4++
		}
	}
	if v4 <= 1 && len(ips)-v4 <= 1 {
		return nil, nil // one machine; net.Dialer chooses the better of its two addresses
	}
	agents := make([]*url.URL, len(ips))
	for i, ip := range ips {
		agents[i] = c.pin(u, ip)
	}
	return agents, nil
}

// within reports whether a host belongs to a domain.
func within(domain, host string) bool {
	canonical := func(name string) string { return "." + strings.ToLower(strings.TrimSuffix(name, ".")) }
	return strings.HasSuffix(canonical(host), canonical(domain))
}

// lookUpService returns the agents that the records of a service name.
func (c *Client) lookUpService(ctx context.Context, u *url.URL) ([]*url.URL, error) {
	service := u.Hostname()
	targets, err := dnsname.Targets(ctx, c.resolver, service)
	if err != nil {
		return nil, err
	}
	domain := service
	for dnsname.IsService(domain) {
		_, domain, _ = strings.Cut(domain, ".")
	}
	var agents []*url.URL
	for _, target := range targets {
		// Without a credential, which knows the cluster, a certificate is all that tells who answers: DNS
		// must not be able to choose whose.
		if c.secrets.secured(u).Scheme == "https" && c.secrets.authorization == "" && !within(domain, target.Host) {
			return nil, fmt.Errorf("the SRV record of %s points to %s, whose certificate cannot be trusted because it is not within %s: "+
				"give the address of an agent, or a token or key file", service, target.Host, domain)
		}
		if dnsname.IsService(target.Host) {
			continue // a record leads to a host, else this might never end
		}
		agent := *u
		agent.Host = net.JoinHostPort(target.Host, strconv.Itoa(int(target.Port)))
		agents = append(agents, &agent)
	}
	if len(agents) == 0 {
		return nil, fmt.Errorf("the SRV record of %s points to no host", service)
	}
	return agents, nil
}
