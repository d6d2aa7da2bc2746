// Package oidc signs people in with an OpenID Connect provider, by the authorization code flow with PKCE, and maps
// their groups to rights.
//
// The provider is contacted only during a sign-in. If it is down, agents start and existing sessions and tokens keep
// working. The provider's tokens are not kept.
package oidc

import (
	"crypto/x509"
	"errors"
	"fmt"
	"net/http"
	"net/netip"
	"net/url"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/transport/api"
)

// Config describes the provider and this cluster's client at the provider.
type Config struct {
	// Name is shown on the button of the login page.
	Name     string
	Issuer   string
	ClientID string
	// ClientSecret is empty for a public client.
	ClientSecret string
	// RedirectURL is the address of /login-callback as browsers reach it.
	RedirectURL string
	// Scopes are requested in addition to "openid".
	Scopes []string
	// UsernameClaim defaults to "email", GroupsClaim to "groups".
	UsernameClaim, GroupsClaim string
	// Roots verify the provider's certificate. If it is nil, the system's roots do.
	Roots *x509.CertPool
	// Proxy chooses the proxy for requests to the provider. If it is nil, the environment does.
	Proxy  func(*http.Request) (*url.URL, error)
	Groups []Group
}

// Validate returns an error that names the setting which cannot work.
func (c *Config) Validate() error {
	if !isSecureURL(c.Issuer) {
		return fmt.Errorf("issuer = %q: use the https URL that the provider names as its issuer", c.Issuer)
	}
	if c.ClientID == "" {
		return errors.New("client_id is empty: register the cluster as a client of the provider, and copy its ID")
	}
	u, err := url.Parse(c.RedirectURL)
	if err != nil || u.Scheme != "https" || u.Host == "" || u.User != nil || u.RawQuery != "" || u.Fragment != "" ||
		!strings.HasSuffix(c.RedirectURL, api.LoginCallbackPath) {
		return fmt.Errorf("redirect_url = %q: use the https address at which browsers reach the cluster, followed by %s", c.RedirectURL, api.LoginCallbackPath)
	}
	if len(c.Groups) == 0 {
		return errors.New("there is no group block, so nobody could sign in: add one for each group that gets a role")
	}
	for i := range c.Groups {
		if name := c.Groups[i].Name; slices.ContainsFunc(c.Groups[:i], func(g Group) bool { return g.Name == name }) {
			return fmt.Errorf("group %q has more than one block: combine them into one", name)
		}
		if err := c.Groups[i].validate(); err != nil {
			return err
		}
	}
	return nil
}

// isSecureURL reports whether a URL uses TLS or stays on this machine.
func isSecureURL(address string) bool {
	u, err := url.Parse(address)
	if err != nil || u.Host == "" {
		return false
	}
	ip, _ := netip.ParseAddr(u.Hostname())
	return u.Scheme == "https" || u.Scheme == "http" && (ip.IsLoopback() || u.Hostname() == "localhost")
}
