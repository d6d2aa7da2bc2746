package signin

import (
	"net/http"
	"net/url"
	"path"
	"strings"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/auth"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/respond"
)

const (
	home = "ui/"
	// maxNext keeps the cookie of an OIDC sign-in within what browsers store.
	maxNext = 2000
)

// nextOf returns where a browser goes after signing in, relative to the root. Only a view of the web UI or a path of
// the API is accepted, so a link to the login page cannot redirect to another site or application.
func nextOf(given string) string {
	u, err := url.Parse(given)
	if err != nil || len(given) > maxNext || !strings.HasPrefix(given, home) && !strings.HasPrefix(given, "v1/") {
		return home
	}
	if strings.Contains(u.Path, `\`) || path.Clean(u.Path) != strings.TrimSuffix(u.Path, "/") {
		return home
	}
	return u.String()
}

// LoginPage serves GET /login. With the parameter basic, it asks the browser for HTTP Basic credentials instead.
func (a *API) LoginPage(w http.ResponseWriter, r *http.Request) error {
	query := r.URL.Query()
	next := nextOf(query.Get("next"))
	if query.Has("basic") {
		if _, err := a.Guard.Admit(r, auth.Runners); err != nil {
			return err
		}
	} else if a.Guard.OffersSessions() {
		return a.sendPage(w, r, http.StatusOK, page{Next: next, Notice: textsFor(r).Notices[query.Get("notice")]})
	}
	respond.Redirect(w, r, http.StatusSeeOther, next)
	return nil
}

// Login serves POST /login, the form with a token.
func (a *API) Login(w http.ResponseWriter, r *http.Request) error {
	if err := a.Guard.CheckSite(r); err != nil { // another site must not sign the browser in under its own token
		return err
	}
	r.Body = http.MaxBytesReader(w, r.Body, maxBody)
	if err := r.ParseForm(); err != nil {
		return a.refuse(w, r, home, model.Reason("invalid_form").Wrap(respond.BadRequest("the form cannot be read: enter only the token")))
	}
	next := nextOf(r.PostForm.Get("next"))
	if err := a.Guard.AwaitSessions(r.Context()); err != nil {
		return a.refuse(w, r, next, err)
	}
	session, name, err := a.Guard.SignInWithToken(r, strings.TrimSpace(r.PostForm.Get("token")))
	if err != nil {
		return a.refuse(w, r, next, err)
	}
	return a.enter(w, r, session, name, next)
}

// enter gives a browser the cookie of a session and redirects it.
func (a *API) enter(w http.ResponseWriter, r *http.Request, session *auth.Session, name, next string) error {
	credential, err := a.Guard.Credential(session)
	if err != nil {
		return a.refuse(w, r, next, err)
	}
	a.Logger.Info("signed in", "name", name, "address", a.Guard.AddressOf(r), "client", "browser")
	a.Guard.SetCookie(w, auth.SessionCookie, credential, time.Duration(session.Ref.ExpiresAt-a.Clock()))
	respond.Redirect(w, r, http.StatusSeeOther, next)
	return nil
}

// refuse shows the login page again, with the reason why signing in failed.
func (a *API) refuse(w http.ResponseWriter, r *http.Request, next string, reason error) error {
	status, body, known := respond.AnswerOf(reason)
	if !known {
		return reason
	}
	a.NoteRefusal(r, reason)
	if status == http.StatusUnauthorized {
		status = http.StatusForbidden // 401 would require a challenge, and the browser would prompt for a password
	}
	return a.sendPage(w, r, status, page{Next: next, Error: textsFor(r).describe(body)})
}
