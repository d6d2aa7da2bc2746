package auth

import (
	"cmp"
	"context"
	"crypto/rand"
	"net/http"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/respond"
)

// DefaultSessionLifetime applies if the agent's configuration sets no lifetime.
const DefaultSessionLifetime = 12 * time.Hour

// maxSessionText keeps a session within the 4096 bytes that browsers store for a cookie.
const maxSessionText = 3900

const sessionPurpose = "session"

// Session is the content of a session's credential. It is sealed with the cluster's key and is not stored, so any node
// can issue and check a session without a leader. Exactly one of TokenID and Person is set.
type Session struct {
	Ref model.SessionRef `codec:"r"`
	// ClockChanges is how often cluster time had been set. Another change makes the expiry meaningless.
	ClockChanges uint64 `codec:"c,omitempty"`
	// TokenID is the token that was used to sign in. Its rights are read again for each request.
	TokenID string `codec:"t,omitempty"`
	// Person holds the name and the rights of a person who signed in with OIDC.
	Person *model.Token `codec:"p,omitempty"`
}

// ErrNoSessions is the error for a sign-in to a cluster that cannot issue sessions.
var ErrNoSessions = model.Reason("no_sessions").Wrap(respond.NewError(http.StatusConflict, api.CodeConflict,
	"signing in requires a secured cluster in which every node is upgraded: see \"rota secure\" and \"rota nodes\""))

// OffersSessions reports whether browsers are sent to the login page.
func (a *Guard) OffersSessions() bool { return a.SessionKeys != nil && a.Access.Required() }

// AwaitSessions returns nil once this node can issue and check sessions.
func (a *Guard) AwaitSessions(ctx context.Context) error {
	if !a.OffersSessions() {
		return ErrNoSessions
	}
	if err := a.Replayed(ctx); err != nil { // until then, the store may lack a sign-out
		return err
	}
	if s := a.Store.Read().Settings(); s.Pin == "" || s.Cluster == "" {
		return ErrNoSessions
	}
	return nil
}

// Seal encrypts a value that only the nodes of this cluster can open, and only for the same purpose. Call
// [Guard.AwaitSessions] first.
func (a *Guard) Seal(purpose string, value any) ([]byte, error) {
	return a.SessionKeys.Seal(purpose+" "+a.Store.Read().Settings().Cluster, model.Marshal(value))
}

// Open decrypts the result of [Guard.Seal], and reports whether it is authentic.
func (a *Guard) Open(purpose string, sealed []byte, into any) bool {
	plain, err := a.SessionKeys.Open(purpose+" "+a.Store.Read().Settings().Cluster, sealed)
	return err == nil && model.Unmarshal(plain, into) == nil
}

// SignInWithToken returns a new session for the holder of a token, and the token's name.
func (a *Guard) SignInWithToken(r *http.Request, credential string) (*Session, string, error) {
	token, err := a.tokenOf(r, credential, true)
	switch {
	case err != nil:
		return nil, "", err
	case token == nil:
		return nil, "", noCredential("unknown")
	case token.Role == model.RoleWorker:
		return nil, "", model.Reason("join_token").Wrap(
			respond.Forbidden("token %s is a join token for workers: sign in with the token of a runner, a viewer, an operator or an admin", token.Name), token.Name)
	case token.Role == model.RoleCaller:
		return nil, "", model.Reason("call_token").Wrap(respond.Forbidden("token %s can only call one job: sign in with the token of a runner, a viewer, an operator or an admin", token.Name), token.Name)
	}
	s := a.newSession()
	s.TokenID = token.ID
	if token.ExpiresAt != 0 {
		s.Ref.ExpiresAt = min(s.Ref.ExpiresAt, token.ExpiresAt)
	}
	return s, token.Name, checkLive(token, a.Clock())
}

// SignInPerson returns a new session for a person whom the OIDC provider has identified.
func (a *Guard) SignInPerson(person *model.Token) *Session {
	s := a.newSession()
	s.Person = person
	return s
}

func (a *Guard) newSession() *Session {
	v := a.Store.Read()
	lifetime := model.Duration(cmp.Or(a.SessionLifetime, DefaultSessionLifetime))
	return &Session{
		Ref:          model.SessionRef{ID: rand.Text(), Index: v.Index(), ExpiresAt: a.Clock().Add(min(lifetime, model.MaxSessionLifetime))},
		ClockChanges: clockChanges(v),
	}
}

func clockChanges(v *fsm.View) uint64 { return v.Settings().ClockOrZero().Changes }

// Credential returns the string with which the holder of a session authenticates.
func (a *Guard) Credential(s *Session) (string, error) {
	sealed, err := a.Seal(sessionPurpose, s)
	if err != nil {
		return "", err
	}
	text := api.SessionText{Pin: a.Store.Read().Settings().Pin, Sealed: sealed}.String()
	if len(text) > maxSessionText {
		return "", model.Reason("session_too_large").Wrap(respond.Forbidden("your groups grant more namespaces, users and jobs than fit in a session: ask an admin to grant \"*\" or fewer namespaces"))
	}
	return text, nil
}

// resume gives a caller the identity and the rights of a session.
func (a *Guard) resume(r *http.Request, c *Caller, credential string) error {
	if err := a.AwaitSessions(r.Context()); err != nil {
		return err
	}
	s := &Session{}
	if text, ok := api.ParseSession(credential); !ok || !a.Open(sessionPurpose, text.Sealed, s) {
		return sessionOver("is not valid for this cluster, or the cluster's key was replaced")
	}
	token := s.Person
	if token == nil {
		if token = a.Store.Read().Token(s.TokenID); token == nil {
			token = a.awaitToken(r.Context(), s.TokenID)
		}
	}
	if token == nil {
		return sessionOver("belongs to a token that no longer exists")
	}
	c.present(token, false)
	c.session, c.sessionText = s, credential
	if s.Person != nil {
		c.Kind = model.ActorOIDC
	}
	_, err := a.hasAccess(a.Store.Read(), c)
	return err
}

// check returns why a session of the named token or person is over, or nil.
func (s *Session) check(v *fsm.View, name string, now model.Time) error {
	switch {
	case s.ClockChanges < clockChanges(v):
		return sessionOver("ended when cluster time was set")
	case now >= s.Ref.ExpiresAt:
		return sessionOver("has expired")
	case v.SessionEnded(name, s.Ref):
		return sessionOver("was signed out")
	}
	return nil
}

func sessionOver(why string) error {
	return respond.Unauthorized("the session %s: sign in again, in the web UI or with \"rota login\"", why)
}

// Session returns the caller's session, or nil if the caller has presented another credential.
func (c *Caller) Session() *Session { return c.session }

// Identity describes the caller and its rights.
func (c *Caller) Identity() api.Identity {
	id := api.Identity{Kind: c.Kind, Name: c.Name, Role: model.RoleAdmin}
	if c.token != nil {
		id = IdentityOf(c.Kind, c.token)
	}
	if c.session != nil {
		id.Session, id.ExpiresAt = true, c.session.Ref.ExpiresAt
	}
	return id
}

// IdentityOf describes the rights of a token or person.
func IdentityOf(kind string, t *model.Token) api.Identity {
	return api.Identity{
		Kind: kind, Name: t.Name, Role: t.Role, Namespaces: t.Namespaces, Users: t.Users, Isolated: t.Isolated, Job: t.Job, Jobs: t.Jobs,
		Groups: t.Groups, Rate: t.Rate, ExpiresAt: t.ExpiresAt,
	}
}
