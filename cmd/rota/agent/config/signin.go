package config

import (
	"errors"
	"fmt"
	"net/netip"
	"os"
	"strings"
	"time"

	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi"
)

const (
	defaultSessionLifetime = 12 * time.Hour
	maxClientSecret        = 4096
)

// OIDCConfig is the oidc block of the configuration file.
type OIDCConfig struct {
	Name             string      `hcl:"name,optional"`
	Issuer           string      `hcl:"issuer"`
	ClientID         string      `hcl:"client_id"`
	ClientSecretFile string      `hcl:"client_secret_file,optional"`
	RedirectURL      string      `hcl:"redirect_url"`
	Scopes           []string    `hcl:"scopes,optional"`
	UsernameClaim    string      `hcl:"username_claim,optional"`
	GroupsClaim      string      `hcl:"groups_claim,optional"`
	CAFile           string      `hcl:"ca_file,optional"`
	Groups           []OIDCGroup `hcl:"group,block"`
}

// OIDCGroup is a group block within the oidc block.
type OIDCGroup struct {
	Name       string   `hcl:"name,label"`
	Role       string   `hcl:"role"`
	Namespaces []string `hcl:"namespaces,optional"`
	Users      []string `hcl:"as,optional"`
	Isolated   bool     `hcl:"isolated,optional"`
	Jobs       []string `hcl:"jobs,optional"`
}

// GroupNames returns the names of the group blocks. o may be nil.
func (o *OIDCConfig) GroupNames() (names []string) {
	if o == nil {
		return nil
	}
	for _, g := range o.Groups {
		names = append(names, g.Name)
	}
	return names
}

// provider returns the settings of the block, without reading the files that it names.
func (o *OIDCConfig) provider() *httpapi.OIDC {
	p := &httpapi.OIDC{
		Name: o.Name, Issuer: o.Issuer, ClientID: o.ClientID, RedirectURL: o.RedirectURL,
		Scopes: o.Scopes, UsernameClaim: o.UsernameClaim, GroupsClaim: o.GroupsClaim,
	}
	for _, g := range o.Groups {
		group := httpapi.OIDCGroup{Name: g.Name, Role: g.Role, Users: g.Users, Isolated: g.Isolated}
		for _, namespace := range g.Namespaces {
			group.Namespaces = append(group.Namespaces, input.Name(namespace))
		}
		for _, job := range g.Jobs {
			group.Jobs = append(group.Jobs, model.KeyIn(model.DefaultNamespace, input.Name(job)))
		}
		p.Groups = append(p.Groups, group)
	}
	return p
}

// checkSignIn validates the settings for signing in. It reads no files, because users other than the agent load the
// configuration too.
func (c *Config) checkSignIn() error {
	longest := time.Duration(model.MaxSessionLifetime)
	if c.SessionLifetime != 0 && (c.SessionLifetime < time.Minute || c.SessionLifetime > longest) {
		return badFlag("--session-lifetime", "%s is out of range: use 1m to %dd", c.SessionLifetime, longest/(24*time.Hour))
	}
	if c.OIDC != nil {
		if err := c.OIDC.provider().Validate(); err != nil {
			return fmt.Errorf("%w: oidc: %w", ErrBadConfig, err)
		}
	}
	_, err := c.trustedProxies()
	return err
}

func (c *Config) trustedProxies() ([]netip.Prefix, error) {
	var networks []netip.Prefix
	for _, given := range c.TrustedProxies {
		network, err := netip.ParsePrefix(given)
		if ip, notIP := netip.ParseAddr(given); notIP == nil {
			network, err = ip.Unmap().Prefix(ip.Unmap().BitLen())
		}
		if err != nil {
			return nil, badFlag("--trusted-proxy", "%q is invalid: use an IP address, or a network such as 192.0.2.0/24", given)
		}
		networks = append(networks, network)
	}
	return networks, nil
}

// SignIn returns the API's settings for signing in, except the keys. It reads the files that the oidc block names.
func (c *Config) SignIn() (httpapi.SignIn, error) {
	proxies, err := c.trustedProxies()
	settings := httpapi.SignIn{SessionLifetime: c.SessionLifetime, TrustedProxies: proxies}
	if err != nil || c.OIDC == nil {
		return settings, err
	}
	settings.OIDC = c.OIDC.provider()
	settings.OIDC.Proxy = c.ProxyFunc()
	if path := c.OIDC.ClientSecretFile; path != "" {
		if settings.OIDC.ClientSecret, err = readClientSecret(path); err != nil {
			return settings, fmt.Errorf("%w: oidc: client_secret_file: %w", ErrBadConfig, err)
		}
	}
	if path := c.OIDC.CAFile; path != "" {
		if settings.OIDC.Roots, err = api.LoadRoots(path); err != nil {
			return settings, fmt.Errorf("%w: oidc: ca_file: %w", ErrBadConfig, err)
		}
	}
	return settings, nil
}

func readClientSecret(path string) (string, error) {
	info, err := os.Stat(path)
	switch {
	case err != nil:
		return "", err
	case !info.Mode().IsRegular():
		return "", fmt.Errorf("%s is not a regular file: each reload must be able to read it again", path)
	case info.Mode().Perm()&0o007 != 0:
		return "", fmt.Errorf("all users of this machine, including jobs, can read it: run chmod o= %s", path)
	}
	content, err := input.ReadFile(path, maxClientSecret+1)
	if err != nil {
		return "", err
	}
	text, err := input.Text(content)
	if err != nil {
		return "", fmt.Errorf("%s: %w", path, err)
	}
	secret := strings.TrimSpace(string(text))
	if secret == "" || len(content) > maxClientSecret {
		err = errors.New(path + " is empty or too large: it must contain only the client's secret")
	}
	return secret, err
}
