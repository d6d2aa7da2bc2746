package api

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"net"
	"net/http"
	"net/url"
	"slices"
	"sync"

	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/clusterkey"
)

// Credential authenticates a client, with either a token or the keys of the key file. A client with a credential uses
// TLS even for http addresses, and never sends the credential unencrypted.
type Credential struct {
	// Token is the text that "rota token create" has printed, or the credential of a session.
	Token string
	// Keys are the keys of the cluster's key file. If an agent does not use TLS because its cluster is open, the client
	// falls back to plain HTTP without a credential, unless the address specifies https.
	Keys *clusterkey.Ring
	// User is the name that the caller claims. The audit log uses it if the credential has no name.
	User string
	// Roots verify the certificate of a reverse proxy at an address that says https. If it is nil, the system's roots do.
	Roots *x509.CertPool
	// RequireTLS makes a client that has neither a token nor keys use TLS with every address.
	RequireTLS bool
}

// SetCredential sets the client's credential. Call it before any other method. It returns an error if the token is
// malformed.
func (c *Client) SetCredential(credential Credential) error {
	s := &secrets{user: credential.User, requireTLS: credential.RequireTLS}
	transport := c.http.Transport.(*http.Transport)
	verifying := &tls.Config{MinVersion: tls.VersionTLS12, RootCAs: credential.Roots}
	switch {
	case credential.Token != "":
		pin, err := pinOf(credential.Token)
		if err != nil {
			return err
		}
		s.authorization, s.proxies.config = "Bearer "+credential.Token, verifying
		transport.TLSClientConfig = clusterkey.Pinned(pin)
	case credential.Keys != nil:
		s.authorization, s.mayBePlain = "Bearer "+credential.Keys.Admin(), true
		transport.TLSClientConfig = credential.Keys.Client()
	case credential.Roots != nil:
		transport.TLSClientConfig = verifying
	}
	c.secrets = s
	return nil
}

// pinOf returns the pin in a token or in the credential of a session.
func pinOf(credential string) (string, error) {
	if session, ok := ParseSession(credential); ok {
		return session.Pin, nil
	}
	token, err := model.ParseToken(credential)
	return token.Pin, err
}

// ErrUnproven means that a request was not sent, because its response must be trustworthy and the agent cannot prove
// its identity.
var ErrUnproven = errors.New("the agent does not use TLS, so it cannot prove that it belongs to the cluster of this key file: " +
	"copy the key file there and reload the agent")

// secrets is the credential of a client.
type secrets struct {
	authorization string // empty: it has none, and calls agents as their addresses say
	user          string
	mayBePlain    bool
	requireTLS    bool
	proxies       proxies

	plain sync.Map // the hosts that have answered a call with TLS in plain
}

// secured returns the URL by which an agent is called.
func (s *secrets) secured(agent *url.URL) *url.URL {
	_, plain := s.plain.Load(agent.Host)
	if s.authorization == "" && !s.requireTLS || agent.Scheme != "http" || plain {
		return agent
	}
	u := *agent
	u.Scheme = "https"
	return &u
}

// program is what a client calls itself, in the list of those that call without a credential for one.
const program = "rota"

// do sends a request with the credential, if the connection is secured.
func (c *Client) do(req *http.Request, agent *url.URL) (*http.Response, error) {
	s := c.secrets
	if s.authorization != "" && req.URL.Scheme == "https" {
		req.Header.Set("Authorization", s.authorization)
	}
	if s.user != "" {
		req.Header.Set(HeaderUser, url.PathEscape(s.user))
	}
	req.Header.Set("User-Agent", program)
	resp, err := c.roundTrip(req, agent)
	if failure := c.proxyFailure(req, err); failure != nil {
		return nil, &noAnswer{agent.Host, failure}
	}
	if s.authorization == "" || !errors.Is(err, http.ErrSchemeMismatch) {
		return resp, explainTLS(agent, err)
	}
	if !s.mayBePlain || agent.Scheme != "http" {
		return nil, &noAnswer{agent.Host, fmt.Errorf("the agent does not use TLS, so the credential was not sent; reload the agent once it has the key file: %w", input.WithoutURL(err))}
	}
	s.plain.Store(agent.Host, true)
	return nil, errPlain
}

// errPlain means that the agent speaks no TLS, or by now nothing else, or is behind a proxy. The call did nothing, and
// may be repeated in the way that the client has just noted.
var errPlain = errors.New("the agent is to be called in another way")

// forgetPlain has an agent called with TLS again, and reports whether it was not.
func (s *secrets) forgetPlain(host string) bool {
	_, was := s.plain.LoadAndDelete(host)
	return was
}

// explainTLS says what it means that the other side is not who it should be.
func explainTLS(agent *url.URL, err error) error {
	if err == nil {
		return nil
	}
	if other, ok := errors.AsType[*clusterkey.OtherKeyError](err); ok {
		return &noAnswer{agent.Host, other}
	}
	if proxy, ok := errors.AsType[*untrustedProxy](err); ok {
		return &noAnswer{agent.Host, proxy}
	}
	if errors.Is(err, clusterkey.ErrNotNode) {
		return &noAnswer{agent.Host, fmt.Errorf("%w: the key file cannot be used through a proxy that terminates TLS; use a token or \"rota login\"", clusterkey.ErrNotNode)}
	}
	if invalid, ok := errors.AsType[*tls.CertificateVerificationError](err); ok {
		return &noAnswer{agent.Host, fmt.Errorf(`%w: name the certificate authority in $ROTA_CA_FILE; "rota key cert" prints the authority of a cluster`, invalid)}
	}
	if errors.Is(err, clusterkey.ErrOtherCluster) {
		return &noAnswer{agent.Host, fmt.Errorf("%w: see $ROTA_TOKEN and $ROTA_ADDR; the address of a proxy must begin with https://", clusterkey.ErrOtherCluster)}
	}
	if errors.Is(err, clusterkey.ErrNotReady) {
		return &noAnswer{agent.Host, fmt.Errorf(`%w; start the other servers, or run "rota health" as root on that server`, clusterkey.ErrNotReady)}
	}
	if helloRefused(err) {
		return &noAnswer{agent.Host, fmt.Errorf("%w (%s): begin the address of a proxy with https://, and use a token or \"rota login\", "+
			"because the key file does not work through a proxy", errHelloRefused, input.WithoutURL(err).Error())}
	}
	if certificateRefused(err) {
		return &noAnswer{agent.Host, errKeyUnknown}
	}
	if unsent(err) {
		return &noAnswer{agent.Host, input.WithoutURL(err)}
	}
	return err
}

// errKeyUnknown: the node has one of the client's keys, but not the one that the client shows.
var errKeyUnknown = errors.New("the node does not know the first key of this key file: add that line to the key file there, and reload its agent")

// certificateRefused reports whether the other side has ended a handshake over the client's certificate.
func certificateRefused(err error) bool {
	const badCertificate tls.AlertError = 42
	return isAlert(err, badCertificate)
}

var errHelloRefused = errors.New("the server refused the TLS handshake, so it is probably a proxy and not an agent")

// helloRefused reports whether the other side has refused the TLS version or the server name that agents accept.
func helloRefused(err error) bool {
	const protocolVersion, unrecognizedName tls.AlertError = 70, 112
	return isAlert(err, protocolVersion) || isAlert(err, unrecognizedName)
}

func isAlert(err error, want tls.AlertError) bool {
	alert, ok := errors.AsType[*net.OpError](err)
	// crypto/tls has a type of its own for alerts that come over TCP, with the same texts.
	return ok && alert.Op == "remote error" && alert.Err.Error() == want.Error()
}

// unsent reports whether err came about before a request was sent.
func unsent(err error) bool {
	_, record := errors.AsType[tls.RecordHeaderError](err)
	_, other := errors.AsType[*clusterkey.OtherKeyError](err)
	_, invalid := errors.AsType[*tls.CertificateVerificationError](err)
	_, proxy := errors.AsType[*proxyError](err)
	ofHandshake := []error{clusterkey.ErrNotNode, clusterkey.ErrOtherCluster, clusterkey.ErrNotReady, errKeyUnknown, errHelloRefused, http.ErrSchemeMismatch}
	return record || other || invalid || proxy || slices.ContainsFunc(ofHandshake, func(target error) bool { return errors.Is(err, target) })
}

// ready asks an agent whether it can take part.
func (c *Client) ready(ctx context.Context, u *url.URL) (bool, error) {
	for {
		req, err := http.NewRequestWithContext(ctx, http.MethodGet, c.secrets.secured(u).String()+"/readyz", nil)
		if err != nil {
			return false, err
		}
		resp, err := c.do(req, u)
		if errors.Is(err, errPlain) {
			continue
		}
		if err != nil {
			return false, err
		}
		return resp.StatusCode == http.StatusOK, resp.Body.Close()
	}
}
