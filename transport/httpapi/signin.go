package httpapi

import (
	"net/http"
	"net/netip"
	"time"

	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/clusterkey"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/auth"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/oidc"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/pipeline"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/respond"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/signin"
)

// SignIn configures sessions. With the zero value there are none, and browsers use HTTP Basic.
type SignIn struct {
	// Keys are the keys of the key file, from which the key for sessions is derived.
	Keys *clusterkey.Ring
	// SessionLifetime is how long a session lasts. The default is 12 hours.
	SessionLifetime time.Duration
	// OIDC is nil if people sign in only with tokens.
	OIDC *OIDC
	// TrustedProxies are the reverse proxies whose X-Forwarded-For header names the client.
	TrustedProxies []netip.Prefix
}

type (
	// OIDC describes an OpenID Connect provider.
	OIDC = oidc.Config
	// OIDCGroup grants rights to the members of a group of the provider.
	OIDCGroup = oidc.Group
)

func (s *SignIn) guardConfig() auth.SignIn {
	cfg := auth.SignIn{SessionLifetime: s.SessionLifetime, TrustedProxies: s.TrustedProxies}
	if s.Keys != nil {
		cfg.SessionKeys = s.Keys.ForSessions()
	}
	return cfg
}

func (s *SignIn) handlers(p *pipeline.Pipeline) *signin.API {
	handlers := &signin.API{Pipeline: p}
	if s.OIDC != nil {
		handlers.Provider = oidc.New(*s.OIDC)
	}
	return handlers
}

// browserRoutes lists the routes for signing in and out. They consist of forms and redirects, and are not part of the
// OpenAPI description.
func (a *API) browserRoutes() []route {
	return []route{
		{"GET", api.LoginPath, auth.Anybody, a.signIn.LoginPage, about{}},
		{"POST", api.LoginPath, auth.Anybody, a.signIn.Login, about{}},
		{"GET", api.LoginOIDCPath, auth.Anybody, a.signIn.StartOIDC, about{}},
		{"GET", api.LoginCallbackPath, auth.Anybody, a.signIn.Callback, about{}},
		{"GET", api.LoginCLIPath, auth.Anybody, a.signIn.StartCLI, about{}},
		{"POST", api.LoginCLIPath, auth.Anybody, a.signIn.FinishCLI, about{}},
		{"POST", api.LogoutPath, auth.Runners, a.signIn.Logout, about{}},
		{"GET", "/ui", auth.Anybody, redirectToUI, about{}},
	}
}

// redirectToUI replaces the redirect of http.ServeMux, which would lose the prefix of a reverse proxy.
func redirectToUI(w http.ResponseWriter, r *http.Request) error {
	path := "ui/"
	if r.URL.RawQuery != "" {
		path += "?" + r.URL.RawQuery
	}
	respond.Redirect(w, r, http.StatusTemporaryRedirect, path)
	return nil
}
