package api

import (
	"context"
	"encoding/base64"
	"net/http"
	"strings"

	"github.com/rota-scheduler/rota/fsm/model"
)

// Paths for signing in and out. They have one segment each, so that a cookie without a Path attribute applies to
// everything below the prefix at which a reverse proxy serves the cluster.
const (
	LoginPath         = "/login"
	LoginOIDCPath     = "/login-oidc"
	LoginCallbackPath = "/login-callback"
	LoginCLIPath      = "/login-cli"
	LogoutPath        = "/logout"
)

const sessionPrefix = "rotasession_"

// SessionText is the credential of a session: "rotasession_PIN_SEALED".
type SessionText struct {
	// Pin identifies the cluster's certificate, as in a token.
	Pin string
	// Sealed is the session, encrypted with the cluster's key.
	Sealed []byte
}

// String returns the credential as it is sent.
func (s SessionText) String() string {
	return sessionPrefix + s.Pin + "_" + base64.RawURLEncoding.EncodeToString(s.Sealed)
}

// ParseSession splits the credential of a session. It returns false for any other string.
func ParseSession(text string) (SessionText, bool) {
	rest, ok := strings.CutPrefix(text, sessionPrefix)
	if !ok {
		return SessionText{}, false
	}
	pin, encoded, _ := strings.Cut(rest, "_")
	sealed, err := base64.RawURLEncoding.Strict().DecodeString(encoded)
	return SessionText{Pin: pin, Sealed: sealed}, err == nil && len(sealed) > 0
}

// Identity describes the caller and its rights.
type Identity struct {
	// Kind is the way in which the caller was authenticated: token, oidc, key_file or anonymous.
	Kind string `json:"kind"`
	// Name is the name of the token or person, as in the audit log.
	Name string `json:"name,omitempty"`
	// Role is the caller's role, such as viewer, operator or admin.
	Role string `json:"role"`
	// Namespaces lists the namespaces of an operator or of an isolated viewer. "*" means all namespaces.
	Namespaces []string `json:"namespaces,omitempty"`
	// Users lists the users as which an operator's jobs may run. An operator without any users cannot apply jobs.
	Users []string `json:"as,omitempty"`
	// Isolated is true if the caller can read only its namespaces.
	Isolated bool `json:"isolated,omitempty"`
	// Job is the only job that a token of the role caller may start.
	Job *model.JobKey `json:"job,omitempty"`
	// Jobs lists the jobs that the caller may start as a runner. A person in several groups can have them beside another role.
	Jobs []model.JobKey `json:"jobs,omitempty"`
	// Groups lists the groups through which the caller can be an approver.
	Groups []string `json:"groups,omitempty"`
	// Rate is the token's own limit in requests per second.
	Rate int `json:"rate,omitempty"`
	// Session is true if the caller has signed in, and can therefore sign out.
	Session bool `json:"session,omitempty"`
	// ExpiresAt is when the session or token expires.
	ExpiresAt model.Time `json:"expires_at,omitzero"`
}

// LoginStart is the response of GET /login-cli.
type LoginStart struct {
	// URL is the address at which a browser starts to sign in. The client adds the parameters challenge and port.
	URL string `json:"url"`
}

// LoginCode is the body of POST /login-cli.
type LoginCode struct {
	// Code is the value that the browser received after signing in.
	Code string `json:"code"`
	// Verifier is the secret whose SHA-256 digest was the challenge.
	Verifier string `json:"verifier"`
}

// NewSession is the response of POST /login-cli.
type NewSession struct {
	Identity
	// Credential is used like a token.
	Credential string `json:"credential"`
}

// WhoAmI returns the identity and the rights that the cluster grants to the client's credential.
func (c *Client) WhoAmI(ctx context.Context) (Identity, error) {
	return readOne[Identity](ctx, c, "/v1/whoami", queryOf(), Read{})
}

// StartLogin returns where a browser signs in with the cluster's OIDC provider.
func (c *Client) StartLogin(ctx context.Context) (LoginStart, error) {
	return readOne[LoginStart](ctx, c, LoginCLIPath, queryOf(), Read{})
}

// FinishLogin exchanges the code that a browser received for a session.
func (c *Client) FinishLogin(ctx context.Context, code LoginCode) (NewSession, error) {
	return writeJSON[NewSession](ctx, c, request{method: http.MethodPost, path: LoginCLIPath, onlyTLS: true}, code)
}

// Logout ends the session that is the client's credential.
func (c *Client) Logout(ctx context.Context) error {
	return c.exec(ctx, request{method: http.MethodPost, path: LogoutPath})
}

// EndSessions is a request to end sessions. Exactly one of its fields must be set.
type EndSessions struct {
	// Name is the token or person whose sessions end, as in the audit log.
	Name string `json:"name,omitempty"`
	// All ends the sessions of all tokens and people.
	All bool `json:"all,omitempty"`
}

// EndSessions signs out one token or person, or everyone. It requires an admin.
func (c *Client) EndSessions(ctx context.Context, which EndSessions) error {
	_, err := writeJSON[Empty](ctx, c, request{method: http.MethodPost, path: "/v1/sessions/end"}, which)
	return err
}
