// Package signin serves the login page, the OIDC flow for browsers and for "rota login", and the routes that report
// and end sessions.
//
// Signing in writes nothing to the log and works on any node without a leader. The state of an OIDC sign-in travels in
// a sealed cookie. Signing out requires a leader.
package signin

import (
	"net/http"
	"strings"
	"unicode"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/auth"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/decode"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/oidc"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/pipeline"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/respond"
)

// maxBody bounds the bodies that anyone may send without a credential.
const maxBody = 16 << 10

// API holds the handlers of this package and their dependencies.
type API struct {
	*pipeline.Pipeline
	// Provider is nil if this node has no oidc block.
	Provider *oidc.Provider

	failures transport.Repeats
}

// WhoAmI serves GET /v1/whoami.
func (a *API) WhoAmI(w http.ResponseWriter, r *http.Request) error {
	return respond.JSON(w, http.StatusOK, auth.CallerOf(r).Identity())
}

// Logout serves POST /logout. The browser loses its cookie even if there is no leader to record the sign-out.
func (a *API) Logout(w http.ResponseWriter, r *http.Request) error {
	caller := auth.CallerOf(r)
	session := caller.Session()
	if session == nil {
		return respond.BadRequest("the credential of this request is not a session: an admin ends a token with \"rota token revoke\"")
	}
	if !transport.FromNode(r) {
		a.Guard.SetCookie(w, auth.SessionCookie, "", 0)
	}
	return a.Write(func(w http.ResponseWriter, r *http.Request) error {
		return a.end(w, r, &fsm.EndSessions{At: a.Clock(), Name: caller.Name, Session: &session.Ref})
	})(w, r)
}

// EndSessions serves POST /v1/sessions/end.
func (a *API) EndSessions(w http.ResponseWriter, r *http.Request) error {
	var body api.EndSessions
	if err := decode.Body(r, &body); err != nil {
		return err
	}
	if body.All == (body.Name != "") || strings.ContainsFunc(body.Name, unicode.IsControl) {
		return respond.BadRequest(`give either the name of a token or person, as "rota audit" shows it, or all`)
	}
	if body.Name != "" && !strings.HasPrefix(body.Name, model.PersonPrefix) && !hasToken(a.Store.Read(), body.Name) {
		return respond.NotKept("there is no token %.128q: the name of a person who signs in with OIDC begins with %q", body.Name, model.PersonPrefix)
	}
	return a.end(w, r, &fsm.EndSessions{At: a.Clock(), Name: body.Name})
}

func hasToken(v *fsm.View, name string) bool {
	for t := range v.Tokens() {
		if t.Name == name {
			return true
		}
	}
	return false
}

func (a *API) end(w http.ResponseWriter, r *http.Request, command *fsm.EndSessions) error {
	_, index, err := a.Propose(r, model.OpEndSessions, command)
	if err != nil {
		return err
	}
	return respond.JSONAt(w, http.StatusOK, index, api.Empty{})
}
