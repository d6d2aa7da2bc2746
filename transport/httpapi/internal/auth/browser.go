package auth

import (
	"crypto/sha256"
	"fmt"
	"net/http"
	"net/url"
	"strings"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/respond"
)

// SessionCookie is the purpose of the cookie that holds a session.
const SessionCookie = "session"

// cookiePrefix makes browsers accept the cookies only over TLS.
const cookiePrefix = "__Secure-rota-"

// cookieName includes the cluster, because browsers share cookies between the ports of a host.
func (a *Guard) cookieName(purpose string) string {
	sum := sha256.Sum256([]byte(a.Store.Read().Settings().Cluster))
	return fmt.Sprintf("%s%s-%x", cookiePrefix, purpose, sum[:4])
}

// SetCookie sets a cookie, or deletes it if value is empty. The cookie has no Path, so the browser limits it to the
// directory of the request, which is the prefix of a reverse proxy: call this only for paths with one segment.
// SameSite is Lax because links in alerts and the redirect from the OIDC provider come from other sites.
func (a *Guard) SetCookie(w http.ResponseWriter, purpose, value string, lifetime time.Duration) {
	cookie := &http.Cookie{
		Name: a.cookieName(purpose), Value: value, MaxAge: max(1, int(lifetime.Seconds())),
		Secure: true, HttpOnly: true, SameSite: http.SameSiteLaxMode,
	}
	if value == "" {
		cookie.MaxAge = -1
	}
	http.SetCookie(w, cookie)
}

// Cookie returns the value that [Guard.SetCookie] has set, or "".
func (a *Guard) Cookie(r *http.Request, purpose string) string {
	cookie, err := r.Cookie(a.cookieName(purpose))
	if err != nil {
		return ""
	}
	return cookie.Value
}

// isOwnCredential reports whether a credential is a token or a session. Any other may be meant for a proxy.
func isOwnCredential(credential string) bool {
	_, isSession := api.ParseSession(credential)
	_, err := model.ParseToken(credential)
	return isSession || err == nil
}

// sessionOf returns the session credential of a request, or "". The Authorization header takes precedence over the
// cookie.
func (a *Guard) sessionOf(r *http.Request, credential string) (string, error) {
	if _, ok := api.ParseSession(credential); ok {
		return credential, nil
	}
	if !strings.Contains(r.Header.Get("Cookie"), cookiePrefix) || isOwnCredential(credential) {
		return "", nil
	}
	if err := a.Replayed(r.Context()); err != nil { // the name of the cookie depends on the log
		return "", err
	}
	session := a.Cookie(r, SessionCookie)
	if session != "" && !isSafe(r.Method) && r.Header.Get("Origin") == "" && r.Header.Get("Sec-Fetch-Site") == "" {
		return "", respond.Forbidden("a change that is authenticated by a cookie must have an Origin header: programs should send a token instead")
	}
	return session, nil
}

func isSafe(method string) bool {
	return method == http.MethodGet || method == http.MethodHead || method == http.MethodOptions
}

// OfferLogin handles an error of [Guard.Admit]. It redirects a browser that is not signed in to the login page and
// returns nil, or else returns the error to send. Programs, and browsers that use Basic, still get the Basic challenge.
func (a *Guard) OfferLogin(w http.ResponseWriter, r *http.Request, refusal error) error {
	status, _, _ := respond.AnswerOf(refusal)
	fromBrowser := r.Header.Get("Sec-Fetch-Site") != "" && !transport.FromNode(r)
	if status != http.StatusUnauthorized || !fromBrowser || isOwnCredential(credentialOf(r)) || !a.OffersSessions() {
		return refusal
	}
	if r.Method != http.MethodGet || r.Header.Get("Sec-Fetch-Mode") != "navigate" {
		return respond.WithoutPrompt(refusal)
	}
	query := url.Values{"next": {strings.TrimPrefix(r.URL.RequestURI(), "/")}}
	if a.Cookie(r, SessionCookie) != "" {
		query.Set("notice", "ended")
	}
	respond.Redirect(w, r, http.StatusSeeOther, api.LoginPath[1:]+"?"+query.Encode())
	return nil
}
