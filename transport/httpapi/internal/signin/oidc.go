package signin

import (
	"context"
	"crypto/subtle"
	"encoding/base64"
	"errors"
	"fmt"
	"net/http"
	"strings"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/oidc"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/respond"
)

const (
	// attemptPurpose names the cookie of a sign-in that is in progress, and the purpose for which it is sealed.
	attemptPurpose  = "login"
	attemptLifetime = 10 * time.Minute
	// maxLoggedError bounds an error that may quote the provider's response.
	maxLoggedError = 500
	// maxLoggedList bounds a list of groups or claims.
	maxLoggedList = 4000
)

// attempt is the content of the cookie of a sign-in that is in progress.
type attempt struct {
	Secrets   oidc.Attempt `codec:"a"`
	Next      string       `codec:"n"`
	ExpiresAt model.Time   `codec:"e"`
	// CLI is set if "rota login" has started the sign-in.
	CLI *cliRequest `codec:"c,omitempty"`
}

var (
	errNoProvider = model.Reason("no_provider").Wrap(respond.NotKept("this node has no OIDC provider: use a token, or ask an admin to add an oidc block to the agent's configuration"))
	errNoAttempt  = model.Reason("sign_in_expired").Wrap(respond.BadRequest("this sign-in has expired, or was started in another browser or tab: start again"))
	errProvider   = model.Reason("provider_unreachable").Wrap(respond.NewError(http.StatusBadGateway, api.CodeUnreachable,
		"the identity provider is unreachable or its response was invalid; the agent's log has the details: try again, or use a token"))
	errOtherIssuer = model.Reason("other_issuer").Wrap(respond.NewError(http.StatusBadGateway, api.CodeUnreachable, "the identity provider names another issuer than the agent's oidc block: "+
		`an admin must set issuer to the value that "rota doctor" shows; until then, use a token`))
	errClientRefused = model.Reason("client_refused").Wrap(respond.NewError(http.StatusBadGateway, api.CodeUnreachable, "the identity provider refused this cluster's client credentials: "+
		"an admin must check client_id and client_secret_file in the agent's oidc block; until then, use a token"))
)

func (a *API) awaitProvider(ctx context.Context) error {
	if a.Provider == nil {
		return errNoProvider
	}
	return a.Guard.AwaitSessions(ctx)
}

// StartOIDC serves GET /login-oidc. It redirects the browser to the provider.
func (a *API) StartOIDC(w http.ResponseWriter, r *http.Request) error {
	query := r.URL.Query()
	started := attempt{Next: nextOf(query.Get("next")), ExpiresAt: a.Clock().Add(model.Duration(attemptLifetime))}
	err := a.awaitProvider(r.Context())
	if err == nil && query.Has("challenge") {
		started.CLI, err = cliRequestOf(query)
	}
	if err != nil {
		return a.refuse(w, r, started.Next, err)
	}
	var address string
	if started.Secrets, address, err = a.Provider.Start(r.Context()); err != nil {
		return a.fail(w, r, &started, a.providerError(r, err))
	}
	sealed, err := a.seal(attemptPurpose, started)
	if err != nil {
		return err
	}
	a.Guard.SetCookie(w, attemptPurpose, sealed, attemptLifetime)
	w.Header().Set("Cache-Control", "no-store")
	http.Redirect(w, r, address, http.StatusSeeOther)
	return nil
}

// Callback serves GET /login-callback, to which the provider redirects the browser.
func (a *API) Callback(w http.ResponseWriter, r *http.Request) error {
	if err := a.awaitProvider(r.Context()); err != nil {
		return a.refuse(w, r, home, err)
	}
	query := r.URL.Query()
	var started attempt
	if !a.open(attemptPurpose, a.Guard.Cookie(r, attemptPurpose), &started) || a.Clock() >= started.ExpiresAt ||
		subtle.ConstantTimeCompare([]byte(query.Get("state")), []byte(started.Secrets.State)) != 1 {
		return a.refuse(w, r, home, errNoAttempt)
	}
	a.Guard.SetCookie(w, attemptPurpose, "", 0)
	if query.Has("error") {
		return a.fail(w, r, &started, explainRefusal(query.Get("error"), query.Get("error_description")))
	}
	person, err := a.Provider.Finish(r.Context(), started.Secrets, query.Get("code"))
	if err != nil {
		return a.fail(w, r, &started, a.providerError(r, err))
	}
	session := a.Guard.SignInPerson(person)
	if started.CLI != nil {
		return a.handOver(w, r, started.CLI, session)
	}
	return a.enter(w, r, session, person.Name, started.Next)
}

// explainRefusal returns the error for a provider's refusal of a sign-in.
func explainRefusal(code, description string) error {
	details := fmt.Sprintf("%.60q, %.200q", code, description)
	refused := func(fix string) error {
		return respond.Forbidden("the identity provider refused the sign-in (%s): %s", details, fix)
	}
	if code == "invalid_scope" || strings.Contains(description, "AADSTS650053") { // Entra ID has its own code for an unknown scope
		fix := `an admin must remove the scope that it does not know, such as "groups", from scopes in the agent's oidc block`
		return model.Reason("unknown_scope").Wrap(refused(fix), details)
	}
	return model.Reason("provider_refused").Wrap(refused("try again, or ask an admin"), details)
}

// fail reports the failure of a sign-in to the browser, and to "rota login" if that command has started it.
func (a *API) fail(w http.ResponseWriter, r *http.Request, started *attempt, reason error) error {
	if started.CLI != nil {
		return a.refuseCLI(w, r, started.CLI, reason)
	}
	return a.refuse(w, r, started.Next, reason)
}

// providerError logs a failed sign-in, and returns the error that the browser may see.
func (a *API) providerError(r *http.Request, err error) error {
	reason := model.ClipWhole(err.Error(), maxLoggedError)
	if denied, ok := errors.AsType[*oidc.DeniedError](err); ok {
		a.Logger.Info("sign-in denied", "address", a.Guard.AddressOf(r), "reason", reason,
			"groups", listForLog(denied.Groups), "claims", listForLog(denied.Claims))
		return respond.WithReasonOf(err, respond.Forbidden("%s", reason))
	}
	if _, fresh := a.failures.Pass("provider", time.Now()); fresh { // anyone can cause these
		a.Logger.Warn("sign-in with the OIDC provider failed", "address", a.Guard.AddressOf(r), "error", reason)
	}
	if errors.Is(err, oidc.ErrClientRefused) {
		return errClientRefused
	}
	if errors.Is(err, oidc.ErrOtherIssuer) {
		return errOtherIssuer
	}
	return errProvider
}

func listForLog(names []string) string {
	return model.ClipWhole(strings.Join(names, ", "), maxLoggedList)
}

// seal encrypts a value for a cookie or a URL.
func (a *API) seal(purpose string, value any) (string, error) {
	sealed, err := a.Guard.Seal(purpose, value)
	return base64.RawURLEncoding.EncodeToString(sealed), err
}

// open decrypts the result of seal, and reports whether it is authentic.
func (a *API) open(purpose, text string, into any) bool {
	sealed, err := base64.RawURLEncoding.DecodeString(text)
	return err == nil && a.Guard.Open(purpose, sealed, into)
}
