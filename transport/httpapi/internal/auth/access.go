package auth

import (
	"context"
	"net"
	"net/http"
	"net/url"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/decode"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/respond"
)

// Access is what the node knows of the cluster's key file. Its methods are called from any
// number of goroutines.
type Access interface {
	// Required reports whether the cluster is secured: no request without a credential.
	Required() bool
	// Secured reports whether this node uses TLS to call others, which it does before it refuses
	// anybody.
	Secured() bool
	// Keyed reports whether this node has a key file.
	Keyed() bool
	// IsAdmin reports, in constant time, whether a credential was made from the key file.
	IsAdmin(credential string) bool
}

// openCluster is the Access of a node that has none.
type openCluster struct{}

func (openCluster) Required() bool      { return false }
func (openCluster) Secured() bool       { return false }
func (openCluster) Keyed() bool         { return false }
func (openCluster) IsAdmin(string) bool { return false }

// Role is what a caller may do, or who may use a route: each those before it and itself, but
// nodes, which are for each other.
type Role int

const (
	// Anybody needs no credential.
	Anybody Role = iota + 1
	// Callers start one job by its call trigger.
	Callers
	// Runners see and start the jobs of their tokens, and read and cancel their own runs.
	Runners
	// Viewers may read everything except tokens, backups and the logs of agents.
	Viewers
	// Operators change what runs, in the namespaces of their tokens.
	Operators
	// Appliers are operators whose tokens say as which users their jobs run.
	Appliers
	// Admins may use every route that is not reserved for nodes.
	Admins
	// Nodes are the others, and who holds the key file.
	Nodes
)

// Headers of who asks.
const (
	// TokenHeader has the ID of the token of a request that a node of an open cluster passes on:
	// the token itself is sent over TLS alone. It takes rights away and gives none.
	TokenHeader = "X-Rota-Token-Id"
)

// Caller is who makes a request.
type Caller struct {
	model.Actor
	role Role
	// token holds the limits of an operator; nil: there are none.
	token *model.Token
	// credential: the caller has shown one.
	credential bool
	// session is nil unless the caller has signed in. sessionText is its credential.
	session     *Session
	sessionText string
}

type callerKey struct{}

// CallerOf returns who makes a request that has been admitted. Another node has no name, and
// neither has what an open cluster lets in by a path for nodes: that has no rights beyond it, and
// ends when the cluster is secured.
func CallerOf(r *http.Request) *Caller {
	if c, ok := r.Context().Value(callerKey{}).(*Caller); ok {
		return c
	}
	if transport.FromNode(r) {
		return &Caller{role: Nodes, credential: true}
	}
	return &Caller{role: Anybody}
}

// ActorOf returns who asks for the change that a context belongs to; nil: nobody does.
func ActorOf(ctx context.Context) *model.Actor {
	if c, ok := ctx.Value(callerKey{}).(*Caller); ok {
		return &c.Actor
	}
	return nil
}

// Admit lets a request in that may use a route, before anything of its body is read. The
// handler finds out who makes it by CallerOf.
func (a *Guard) Admit(r *http.Request, need Role) (*http.Request, error) {
	if need == Anybody {
		return r, nil
	}
	if err := a.CheckSite(r); err != nil {
		return nil, err
	}
	if need == Nodes && (transport.FromNode(r) || !a.Access.Required()) {
		return r, nil
	}
	c, err := a.identify(r)
	if err != nil {
		return nil, err
	}
	if need == Runners {
		a.limitToRunner(r, c)
	}
	r = r.WithContext(context.WithValue(r.Context(), callerKey{}, c))
	if need > c.role {
		return r, c.lacks(r, need) // with its caller, for the log of refusals
	}
	return r, nil
}

// identify finds out who makes a request. In an open cluster everybody may do everything, but
// for tokens that it knows, so that people can try them.
func (a *Guard) identify(r *http.Request) (*Caller, error) {
	c := &Caller{role: Admins, Actor: model.Actor{Kind: model.ActorAnonymous, Address: a.AddressOf(r), At: a.Clock()}}
	c.claim(r.Header.Get(api.HeaderUser))
	credential := credentialOf(r)
	if credential != "" && a.Access.IsAdmin(credential) {
		c.Kind, c.credential = model.ActorKeyFile, true
		return c, nil
	}
	required := a.Access.Required()
	if required && a.SessionKeys != nil {
		session, err := a.sessionOf(r, credential)
		if err != nil {
			return nil, err
		}
		if session != "" {
			return c, a.resume(r, c, session)
		}
	}
	token, err := a.tokenOf(r, credential, required)
	switch {
	case err != nil:
		return nil, err
	case token != nil:
		c.present(token, credential == "")
		err := checkLive(token, c.At)
		if err != nil && !c.Claimed {
			err = &LapsedError{error: err, Caller: c}
		}
		return c, err
	case required:
		return nil, noCredential(credential)
	}
	a.anonymous.note(a, r, c)
	return c, nil
}

// present gives a caller the rights of its token: none for a role of a later version.
func (c *Caller) present(t *model.Token, claimed bool) {
	c.Kind, c.Name, c.Claimed, c.credential = model.ActorToken, t.Name, claimed, true
	c.role = Anybody
	switch {
	case t.Role == model.RoleAdmin:
		c.role = Admins
	case t.Role == model.RoleCaller && t.Job != nil:
		c.role = Callers
	case t.Role == model.RoleRunner:
		c.role = Runners
	case t.Role == model.RoleViewer:
		c.role = Viewers
	case t.Role == model.RoleOperator && len(t.Users) > 0:
		c.role = Appliers
	case t.Role == model.RoleOperator:
		c.role = Operators
	}
	c.token = t
}

// claim takes what a caller says of itself for a name. A header cannot carry every name as it
// is: it is escaped as in a URL.
func (c *Caller) claim(name string) {
	if plain, err := url.PathUnescape(name); err == nil {
		name = plain
	}
	if name != "" && utf8.ValidString(name) && decode.CheckBy(name) == nil {
		c.Name, c.Claimed = name, true
	}
}

// gitLabTokenHeader is the header in which GitLab sends the secret token of a webhook.
const gitLabTokenHeader = "X-Gitlab-Token" //nolint:gosec // the name of a header

// credentialOf returns a request's bearer token or its password of HTTP Basic. A call may instead have GitLab's token.
func credentialOf(r *http.Request) string {
	if r.Header.Get("Authorization") == "" && strings.HasSuffix(r.URL.Path, "/call") {
		return r.Header.Get(gitLabTokenHeader)
	}
	if _, password, ok := r.BasicAuth(); ok {
		return password
	}
	scheme, credential, _ := strings.Cut(r.Header.Get("Authorization"), " ")
	if !strings.EqualFold(scheme, "Bearer") {
		return ""
	}
	return strings.TrimSpace(credential)
}

// tokenOf returns the token of a request, or nil if the cluster knows none such.
func (a *Guard) tokenOf(r *http.Request, credential string, required bool) (*model.Token, error) {
	id := r.Header.Get(TokenHeader)
	if credential == "" {
		if required || id == "" {
			return nil, nil
		}
		return a.Store.Read().Token(id), nil
	}
	text, err := model.ParseToken(credential)
	if err != nil {
		return nil, nil //nolint:nilerr // it is something else, perhaps for a proxy
	}
	if required { // a token that was revoked must not be good on a node that has just started
		if err := a.Replayed(r.Context()); err != nil {
			return nil, err
		}
	}
	t := a.Store.Read().Token(text.ID)
	if t == nil && required {
		t = a.awaitToken(r.Context(), text.ID)
	}
	if t == nil || !t.HasSecret(text.Secret) {
		return nil, nil
	}
	return t, nil
}

// tokenLag is how long a token that was made on another node may take to show here on a LAN. On slower links the wait
// grows with Raft's heartbeat timeout, up to maxTokenLag.
const (
	tokenLag    = 500 * time.Millisecond
	maxTokenLag = 2 * time.Second
)

// awaitToken waits a moment for a token, if not too many requests do.
func (a *Guard) awaitToken(ctx context.Context, id string) *model.Token {
	release, err := a.Limits.Strangers.Take()
	if err != nil {
		return nil
	}
	defer release()
	slower := a.Store.Read().Settings().AutomaticRaftTimings().Heartbeat - model.MinRaftTimeout
	ctx, cancel := context.WithTimeout(ctx, min(tokenLag+time.Duration(slower), maxTokenLag))
	defer cancel()
	for {
		v := a.Store.Watch()
		if t := v.Token(id); t != nil || v.Wait(ctx) != nil {
			return t
		}
	}
}

// LapsedError is the refusal of a caller who has the secret of a token that has expired or was revoked.
type LapsedError struct {
	error
	// Caller has the rights that the token had.
	Caller *Caller
}

// Unwrap returns the error for the response.
func (e *LapsedError) Unwrap() error { return e.error }

// checkLive refuses a token that cannot be used any more. Only a caller who has its secret learns that.
func checkLive(t *model.Token, now model.Time) error {
	switch {
	case t.RevokedAt != 0:
		return model.Reason("token_revoked").Wrap(
			respond.Unauthorized(`this token was revoked (%s, on %s): ask an admin to create another with "rota token create"`, t.Name, day(t.RevokedAt)), t.Name, day(t.RevokedAt))
	case !t.Live(now):
		return model.Reason("token_expired").Wrap(
			respond.Unauthorized(`this token has expired (%s, on %s): ask an admin to create another with "rota token create"`, t.Name, day(t.ExpiresAt)), t.Name, day(t.ExpiresAt))
	}
	return nil
}

func day(t model.Time) string { return t.Time().UTC().Format(time.DateOnly) }

func noCredential(credential string) error {
	if credential != "" {
		return model.Reason("unknown_token").Wrap(respond.Unauthorized("this cluster does not know the credential: check that the whole token was copied, that it belongs to this cluster, " +
			`and that it was not revoked long ago; an admin can create another with "rota token create"`))
	}
	return respond.Unauthorized(`this cluster requires a credential: set ROTA_TOKEN to a token from "rota token create", send it as "Authorization: Bearer TOKEN", ` +
		"give it as the password of HTTP Basic with any name, or sign in at /login or with \"rota login\"")
}

// lacks says what a caller is, and who may do what it asks for.
func (c *Caller) lacks(r *http.Request, need Role) error {
	what := r.Method + " " + r.URL.Path
	switch {
	case need == Nodes:
		return respond.Forbidden("%s is only for nodes, and requires the key file's certificate", what)
	case c.role == Anybody && c.token.Role == model.RoleWorker:
		return respond.Forbidden("%s is a join token: it is only for \"rota agent --worker\", and gives no access to the API", c.Subject())
	case c.role == Anybody:
		return respond.Forbidden("%s has the role %q, which this node does not know: upgrade the node, or have an admin make a token of another role", c.Subject(), c.token.Role)
	case c.role == Callers:
		return respond.Forbidden("%s may call the job %s, and nothing else: POST /v1/jobs/%s/call?namespace=%s", c.Subject(), c.token.Job, c.token.Job.Name, c.token.Job.Namespace)
	case c.role == Runners:
		return respond.Forbidden("%s is a runner: it can start %s, and read and cancel its own runs, but cannot use %s", c.Subject(), respond.Few(c.token.JobNames()), what)
	case c.role == Operators && need == Appliers && c.Kind == model.ActorOIDC:
		return model.Reason("cannot_apply").Wrap(respond.Forbidden("%s is an operator who cannot apply or delete jobs: %s requires a group with the setting \"as\", or an admin", c.Subject(), what))
	case c.role == Operators && need == Appliers:
		return model.Reason("cannot_apply").Wrap(respond.Forbidden("%s is an operator that cannot apply or delete jobs: %s requires a token that was created with --as USER, or an admin", c.Subject(), what))
	}
	wanted := "an admin"
	if need == Operators || need == Appliers {
		wanted = "an operator or an admin"
	}
	return model.Reason("role_too_low").Wrap(respond.Forbidden("%s is %s: %s requires %s", c.Subject(), roleWithArticle(c.token.Role), what, wanted))
}

func roleWithArticle(role string) string {
	if role == model.RoleOperator || role == model.RoleAdmin {
		return "an " + role
	}
	return "a " + role
}

// MayChange refuses a change in a namespace that the caller's token is not for.
func (c *Caller) MayChange(namespace string) error {
	if c.role >= Admins || c.token.Covers(namespace) {
		return nil
	}
	if namespace == "" || namespace == decode.EveryNamespace {
		namespace = "all namespaces: choose one with --namespace"
	}
	return model.Reason("other_namespace").Wrap(respond.Forbidden("%s is limited to the namespaces %s, and cannot make changes in %s", c.Subject(), respond.Few(c.token.Namespaces), namespace), namespace)
}

// PassedOn returns a request as another node is to get it: with its caller's credential only
// over TLS.
func (a *Guard) PassedOn(r *http.Request) *http.Request {
	c := CallerOf(r)
	out := *r
	if c.Address != "" {
		out.RemoteAddr = net.JoinHostPort(c.Address, "0") // the forwarder names it
	}
	if c.session != nil { // the other node cannot check a cookie's origin, and needs none of the browser's cookies
		out.Header = r.Header.Clone()
		out.Header.Del("Cookie")
		out.Header.Set("Authorization", "Bearer "+c.sessionText)
	}
	if !a.Access.Secured() && r.Header.Get("Authorization")+r.Header.Get(gitLabTokenHeader) != "" {
		out.Header = r.Header.Clone()
		out.Header.Del("Authorization")
		out.Header.Del(gitLabTokenHeader)
		out.Header.Del(TokenHeader)
		if c.token != nil {
			out.Header.Set(TokenHeader, c.token.ID)
		}
	}
	return &out
}
