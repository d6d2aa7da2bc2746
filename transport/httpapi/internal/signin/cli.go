package signin

import (
	"crypto/sha256"
	"crypto/subtle"
	"encoding/base64"
	"fmt"
	"net/http"
	"net/url"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/auth"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/decode"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/respond"
)

const (
	codePurpose  = "login code"
	codeLifetime = 5 * time.Minute
)

// cliRequest identifies the "rota login" process that has started a sign-in.
type cliRequest struct {
	// Challenge is the SHA-256 digest of a secret that only the process knows, as in PKCE.
	Challenge []byte `codec:"c"`
	// Port is where the process listens on loopback. If it is 0, the person pastes the code.
	Port int64 `codec:"p,omitempty"`
}

// code is the result of a sign-in, which the browser passes to "rota login". It is useless without the secret behind
// the challenge.
type code struct {
	// Session is nil if the sign-in has failed, and Failure is then the reason.
	Session   *auth.Session `codec:"s"`
	Failure   string        `codec:"f,omitempty"`
	Challenge []byte        `codec:"c"`
	ExpiresAt model.Time    `codec:"e"`
}

func cliRequestOf(query url.Values) (*cliRequest, error) {
	challenge, err := base64.RawURLEncoding.DecodeString(query.Get("challenge"))
	if err != nil || len(challenge) != sha256.Size {
		return nil, model.Reason("incomplete_address").Wrap(respond.BadRequest("the address is incomplete: copy the whole address that \"rota login\" has printed"))
	}
	port, err := decode.NumberOf(query, "port", 0, 65535)
	return &cliRequest{Challenge: challenge, Port: port}, err
}

// StartCLI serves GET /login-cli.
func (a *API) StartCLI(w http.ResponseWriter, r *http.Request) error {
	if err := a.awaitProvider(r.Context()); err != nil {
		return err
	}
	return respond.JSON(w, http.StatusOK, api.LoginStart{URL: a.Provider.StartURL()})
}

// handOver shows the page that passes a session to "rota login". It does not redirect by itself: a link that another
// user of the machine has prepared must not obtain a session unnoticed.
func (a *API) handOver(w http.ResponseWriter, r *http.Request, to *cliRequest, session *auth.Session) error {
	if _, err := a.Guard.Credential(session); err != nil {
		return a.refuseCLI(w, r, to, err)
	}
	content, err := a.cliPage(to, code{Session: session})
	if err != nil {
		return err
	}
	content.Person = session.Person.Name
	return a.sendPage(w, r, http.StatusOK, content)
}

// refuseCLI shows why a sign-in has failed, and passes the reason to "rota login" so that it stops waiting. The page
// redirects by itself, because its code grants nothing.
func (a *API) refuseCLI(w http.ResponseWriter, r *http.Request, to *cliRequest, reason error) error {
	status, body, known := respond.AnswerOf(reason)
	if !known {
		return reason
	}
	a.NoteRefusal(r, reason)
	content, err := a.cliPage(to, code{Failure: body.Message})
	if err != nil {
		return err
	}
	content.Error = textsFor(r).describe(body)
	if content.Loopback != "" {
		w.Header().Set("Refresh", "0; url="+content.Loopback)
	}
	return a.sendPage(w, r, status, content)
}

// cliPage returns a page with the sealed result of a sign-in.
func (a *API) cliPage(to *cliRequest, result code) (page, error) {
	result.Challenge, result.ExpiresAt = to.Challenge, a.Clock().Add(model.Duration(codeLifetime))
	sealed, err := a.seal(codePurpose, result)
	content := page{Code: sealed}
	if to.Port != 0 {
		content.Loopback = fmt.Sprintf("http://127.0.0.1:%d/?code=%s", to.Port, sealed)
	}
	return content, err
}

// FinishCLI serves POST /login-cli. It exchanges a code for the credential of its session. The status is 400 for
// an invalid code, and 403 for the code of a sign-in that has failed.
func (a *API) FinishCLI(w http.ResponseWriter, r *http.Request) error {
	r.Body = http.MaxBytesReader(w, r.Body, maxBody)
	var body api.LoginCode
	if err := decode.Body(r, &body); err != nil {
		return err
	}
	if err := a.Guard.AwaitSessions(r.Context()); err != nil {
		return err
	}
	var got code
	digest := sha256.Sum256([]byte(body.Verifier))
	if !a.open(codePurpose, body.Code, &got) || a.Clock() >= got.ExpiresAt || subtle.ConstantTimeCompare(digest[:], got.Challenge) != 1 {
		return respond.BadRequest("the code is incomplete, has expired, or belongs to another sign-in: run \"rota login\" again")
	}
	if got.Session == nil {
		return respond.Forbidden("%s", got.Failure)
	}
	credential, err := a.Guard.Credential(got.Session)
	if err != nil {
		return err
	}
	id := auth.IdentityOf(model.ActorOIDC, got.Session.Person)
	id.Session, id.ExpiresAt = true, got.Session.Ref.ExpiresAt
	a.Logger.Info("signed in", "name", id.Name, "address", a.Guard.AddressOf(r), "client", "cli")
	return respond.JSON(w, http.StatusOK, api.NewSession{Identity: id, Credential: credential})
}
