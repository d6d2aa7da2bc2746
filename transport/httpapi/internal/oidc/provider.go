package oidc

import (
	"cmp"
	"context"
	"crypto/rand"
	"crypto/tls"
	"errors"
	"fmt"
	"maps"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	gooidc "github.com/coreos/go-oidc/v3/oidc"
	"golang.org/x/oauth2"
	"golang.org/x/sync/singleflight"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/limits"
)

const (
	requestTimeout = 10 * time.Second
	maxResponse    = 1 << 20
	// maxExchanges bounds the sign-ins that wait for the provider.
	maxExchanges = 32
	// rediscoverAfter is how long the provider's discovery document is used.
	rediscoverAfter = 10 * time.Minute
)

// Provider is a client of one provider. It is safe for concurrent use.
type Provider struct {
	cfg       Config
	client    *http.Client
	exchanges limits.Slots
	discovery singleflight.Group
	known     atomic.Pointer[discovered]
}

type discovered struct {
	*gooidc.Provider
	at time.Time
}

// New returns a Provider for a valid configuration. It does not contact the provider.
func New(cfg Config) *Provider {
	transport := &http.Transport{
		Proxy: http.ProxyFromEnvironment, OnProxyConnectResponse: checkTunnel, DisableKeepAlives: true,
		TLSClientConfig: &tls.Config{MinVersion: tls.VersionTLS12, RootCAs: cfg.Roots},
	}
	if cfg.Proxy != nil {
		transport.Proxy = cfg.Proxy
	}
	return &Provider{
		cfg: cfg, exchanges: limits.NewSlots(maxExchanges),
		client: &http.Client{Transport: guardedTransport{transport}, Timeout: requestTimeout},
	}
}

// checkTunnel names a proxy that refuses to connect, which net/http would report only by its status text.
func checkTunnel(_ context.Context, proxy *url.URL, _ *http.Request, resp *http.Response) error {
	if resp.StatusCode == http.StatusOK {
		return nil
	}
	return fmt.Errorf("the proxy %s refused the connection with status %d: check the settings proxy and no_proxy or, without them, $HTTPS_PROXY and $NO_PROXY",
		proxy.Host, resp.StatusCode)
}

// guardedTransport refuses unencrypted requests to other machines, and bounds responses.
type guardedTransport struct{ next http.RoundTripper }

func (t guardedTransport) RoundTrip(r *http.Request) (*http.Response, error) {
	if !isSecureURL(r.URL.String()) {
		return nil, errors.New("the provider's endpoint does not use https")
	}
	resp, err := t.next.RoundTrip(r)
	if err == nil {
		resp.Body = http.MaxBytesReader(nil, resp.Body, maxResponse)
	}
	return resp, err
}

// Name returns the name of the provider for the login page.
func (p *Provider) Name() string { return cmp.Or(p.cfg.Name, "SSO") }

// StartURL returns the address at which a browser must start, so that the callback receives its cookie.
func (p *Provider) StartURL() string {
	return strings.TrimSuffix(p.cfg.RedirectURL, api.LoginCallbackPath) + api.LoginOIDCPath
}

// discover returns the provider's endpoints. Concurrent callers share one request.
func (p *Provider) discover(ctx context.Context) (*gooidc.Provider, error) {
	if d := p.known.Load(); d != nil && time.Since(d.at) < rediscoverAfter {
		return d.Provider, nil
	}
	_, err, _ := p.discovery.Do("", func() (any, error) {
		found, err := p.readDiscovery(context.WithoutCancel(ctx))
		if err == nil {
			p.known.Store(&discovered{found, time.Now()})
		}
		return nil, err
	})
	if err != nil {
		return nil, err
	}
	return p.known.Load().Provider, nil
}

// Check reads the provider's discovery document, as a sign-in does. It cannot check the client's ID or secret.
func (c *Config) Check(ctx context.Context) error {
	_, err := New(*c).readDiscovery(ctx)
	return err
}

// ErrOtherIssuer means that the provider's discovery document does not name the configured issuer.
var ErrOtherIssuer = errors.New("the provider names another issuer")

func (p *Provider) readDiscovery(ctx context.Context) (*gooidc.Provider, error) {
	found, err := gooidc.NewProvider(gooidc.ClientContext(ctx, p.client), p.cfg.Issuer)
	if mismatch, ok := errors.AsType[*gooidc.IssuerMismatchError](err); ok {
		err = fmt.Errorf("%w, %.200q: the setting issuer must match it exactly, including any final slash", ErrOtherIssuer, mismatch.Discovered)
	}
	if err != nil {
		return nil, fmt.Errorf("reading the discovery document of %s: %w", p.cfg.Issuer, err)
	}
	return found, nil
}

// Attempt holds the secrets of one sign-in between its start and the callback, which may reach another node.
type Attempt struct {
	State       string `codec:"s"`
	Nonce       string `codec:"n"`
	Verifier    string `codec:"v"`
	RedirectURL string `codec:"r"`
}

func (p *Provider) oauth(provider *gooidc.Provider, attempt Attempt) *oauth2.Config {
	scopes := p.cfg.Scopes
	if scopes == nil {
		scopes = []string{"profile", "email"}
	}
	if !slices.Contains(scopes, gooidc.ScopeOpenID) {
		scopes = append([]string{gooidc.ScopeOpenID}, scopes...)
	}
	return &oauth2.Config{ClientID: p.cfg.ClientID, ClientSecret: p.cfg.ClientSecret, Endpoint: provider.Endpoint(), RedirectURL: attempt.RedirectURL, Scopes: scopes}
}

// Start begins a sign-in, and returns the provider's address to which the browser is redirected.
func (p *Provider) Start(ctx context.Context) (Attempt, string, error) {
	provider, err := p.discover(ctx)
	if err != nil {
		return Attempt{}, "", err
	}
	attempt := Attempt{State: rand.Text(), Nonce: rand.Text(), Verifier: oauth2.GenerateVerifier(), RedirectURL: p.cfg.RedirectURL}
	address := p.oauth(provider, attempt).AuthCodeURL(attempt.State, gooidc.Nonce(attempt.Nonce), oauth2.S256ChallengeOption(attempt.Verifier))
	return attempt, address, nil
}

// Finish redeems the code of a callback whose state the caller has checked, and returns the person's name and rights.
// Any error other than a [*DeniedError] may quote the provider, and belongs in the log only.
func (p *Provider) Finish(ctx context.Context, attempt Attempt, code string) (*model.Token, error) {
	release, err := p.exchanges.Take()
	if err != nil {
		return nil, err
	}
	defer release()
	provider, err := p.discover(ctx)
	if err != nil {
		return nil, err
	}
	ctx = gooidc.ClientContext(ctx, p.client)
	tokens, err := redeem(ctx, p.oauth(provider, attempt), code, attempt.Verifier)
	if err != nil {
		return nil, fmt.Errorf("redeeming the code: %w", err)
	}
	raw, _ := tokens.Extra("id_token").(string)
	id, err := provider.Verifier(&gooidc.Config{ClientID: p.cfg.ClientID}).Verify(ctx, raw)
	if err != nil {
		return nil, fmt.Errorf("verifying the ID token: %w", err)
	}
	if id.Nonce != attempt.Nonce {
		return nil, errors.New("the ID token has the nonce of another sign-in")
	}
	got, err := p.claimsOf(ctx, provider, id, tokens)
	if err != nil {
		return nil, err
	}
	return p.cfg.personOf(got)
}

// ErrClientRefused means that the provider did not accept the client's ID or secret.
var ErrClientRefused = errors.New("the provider refused the client's credentials")

// redeem exchanges a code for tokens. It sends a secret in the header first, and then in the body. Package oauth2 can do
// that too, but it returns only the second error, which blames the client if the provider accepts only the header.
func redeem(ctx context.Context, cfg *oauth2.Config, code, verifier string) (tokens *oauth2.Token, err error) {
	styles := []oauth2.AuthStyle{oauth2.AuthStyleInHeader, oauth2.AuthStyleInParams}
	if cfg.ClientSecret == "" {
		styles = styles[1:]
	}
	var badCode, outage, badClient error
	for _, cfg.Endpoint.AuthStyle = range styles {
		if tokens, err = cfg.Exchange(ctx, code, oauth2.VerifierOption(verifier)); err == nil {
			return tokens, nil
		}
		switch refusal, ok := errors.AsType[*oauth2.RetrieveError](err); {
		case !ok, refusal.Response.StatusCode >= http.StatusInternalServerError, refusal.Response.StatusCode == http.StatusTooManyRequests:
			outage = err
		case refusal.ErrorCode == "invalid_grant":
			badCode = err
		case refusal.ErrorCode == "invalid_client", refusal.ErrorCode == "unauthorized_client", refusal.Response.StatusCode == http.StatusUnauthorized:
			badClient = fmt.Errorf("%w: %w", ErrClientRefused, err)
		}
	}
	return nil, cmp.Or(badCode, outage, badClient, err)
}

// claimsOf returns the claims of an ID token. Many providers send the name or the groups only in UserInfo.
func (p *Provider) claimsOf(ctx context.Context, provider *gooidc.Provider, id *gooidc.IDToken, tokens *oauth2.Token) (claims, error) {
	var signed claims
	if err := id.Claims(&signed); err != nil {
		return nil, fmt.Errorf("reading the ID token: %w", err)
	}
	if signed.find(p.cfg.usernameClaim()) != nil && signed.find(p.cfg.groupsClaim()) != nil || provider.UserInfoEndpoint() == "" {
		return signed, nil
	}
	all := claims{}
	info, err := provider.UserInfo(ctx, oauth2.StaticTokenSource(tokens))
	if err == nil {
		err = info.Claims(&all)
	}
	if err != nil {
		return nil, fmt.Errorf("reading UserInfo: %w", err)
	}
	if info.Subject != id.Subject {
		return nil, errors.New("UserInfo and the ID token name different subjects")
	}
	maps.Copy(all, signed)
	return all, nil
}
