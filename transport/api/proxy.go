package api

import (
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptrace"
	"net/url"
	"slices"
	"sync"
	"sync/atomic"

	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/transport/clusterkey"
)

const maxRootsFile = 4 << 20

// LoadRoots reads a PEM file with the certificates of authorities, for [Credential.Roots].
func LoadRoots(path string) (*x509.CertPool, error) {
	content, err := input.ReadFile(path, maxRootsFile)
	if err != nil {
		return nil, err
	}
	roots := x509.NewCertPool()
	if !roots.AppendCertsFromPEM(input.PEM(content)) {
		return nil, fmt.Errorf("%s contains no certificate: use a PEM file that begins with -----BEGIN CERTIFICATE-----", path)
	}
	return roots, nil
}

// proxies remembers the addresses at which a reverse proxy terminates TLS. A proxy cannot present the key that a token
// pins, so its certificate is verified for the host name instead, as a browser would.
type proxies struct {
	// config is nil unless the credential is a token or a session.
	config *tls.Config

	mu    sync.Mutex
	hosts map[string]bool
	// clients maps each client that checks the pin to its counterpart that verifies the host name.
	clients map[*http.Client]*http.Client
}

// mayBeProxy reports whether a failed handshake may be repeated with verification of the host name. The user must have
// written the host with https://: a host from an SRV record is chosen by DNS, so its certificate proves nothing.
func (c *Client) mayBeProxy(agent *url.URL, err error) bool {
	alert, isOpError := errors.AsType[*net.OpError](err)
	// A proxy may also refuse the server name or the version of TLS that is used with the pin.
	refused := errors.Is(err, clusterkey.ErrOtherCluster) || isOpError && alert.Op == "remote error" || errors.Is(err, io.EOF)
	return refused && c.secrets.proxies.config != nil &&
		slices.ContainsFunc(c.agents.urls, func(u *url.URL) bool { return u.Scheme == "https" && u.Host == agent.Host })
}

// mark records whether a proxy answers at a host.
func (p *proxies) mark(host string, isProxy bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.hosts == nil {
		p.hosts = map[string]bool{}
	}
	p.hosts[host] = isProxy
}

// clientFor returns the counterpart of pinning if a proxy answers at the host, and otherwise nil.
func (p *proxies) clientFor(host string, pinning *http.Client) *http.Client {
	p.mu.Lock()
	defer p.mu.Unlock()
	if !p.hosts[host] {
		return nil
	}
	if client := p.clients[pinning]; client != nil {
		return client
	}
	if p.clients == nil || len(p.clients) > maxPinned {
		p.closeIdleLocked()
		p.clients = map[*http.Client]*http.Client{}
	}
	transport := pinning.Transport.(*http.Transport).Clone()
	transport.TLSClientConfig = p.config
	p.clients[pinning] = &http.Client{Transport: transport, CheckRedirect: pinning.CheckRedirect}
	return p.clients[pinning]
}

func (p *proxies) closeIdle() {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.closeIdleLocked()
}

func (p *proxies) closeIdleLocked() {
	for _, client := range p.clients {
		client.CloseIdleConnections()
	}
}

// roundTrip sends a request to an agent or to the proxy in front of it. If the handshake with the pin fails in a way
// that a proxy would cause, it returns errPlain, and the next attempt verifies the host name.
func (c *Client) roundTrip(req *http.Request, agent *url.URL) (*http.Response, error) {
	p, pinning := &c.secrets.proxies, c.httpFor(agent)
	if verifying := p.clientFor(agent.Host, pinning); verifying != nil {
		resp, err := verifying.Do(req)
		if invalid, ok := errors.AsType[*tls.CertificateVerificationError](err); ok {
			p.mark(agent.Host, false)
			err = &untrustedProxy{invalid.Err}
		}
		return resp, err
	}
	if p.config == nil {
		return pinning.Do(req)
	}
	// Only a request that has not had a connection is safe to repeat.
	var connected atomic.Bool
	trace := &httptrace.ClientTrace{GotConn: func(httptrace.GotConnInfo) { connected.Store(true) }}
	resp, err := pinning.Do(req.WithContext(httptrace.WithClientTrace(req.Context(), trace)))
	if err != nil && !connected.Load() && c.mayBeProxy(agent, err) {
		p.mark(agent.Host, true)
		return nil, errPlain
	}
	return resp, err
}

// untrustedProxy means that a server has neither the pinned key nor a valid certificate for its name.
type untrustedProxy struct{ why error }

func (e *untrustedProxy) Unwrap() error { return clusterkey.ErrOtherCluster }

func (e *untrustedProxy) Error() string {
	return fmt.Sprintf("%v, or a proxy answers whose certificate is not trusted (%v): see $ROTA_TOKEN and $ROTA_ADDR, "+
		"or name the proxy's certificate authority in $ROTA_CA_FILE", clusterkey.ErrOtherCluster, e.why)
}
