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

// code is what the browser passes to "rota login". It is useless without the secret behind the challenge.
type code struct {
	Session   *auth.Session `codec:"s"`
	Challenge []byte        `codec:"c"`
	ExpiresAt model.Time    `codec:"e"`
}

func cliRequestOf(query url.Values) (*cliRequest, error) {
	challenge, err := base64.RawURLEncoding.DecodeString(query.Get("challenge"))
	if err != nil || len(challenge) != sha256.Size {
		return nil, respond.BadRequest("the address is incomplete: copy the whole address that \"rota login\" has printed")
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
		return a.refuse(w, r, home, err)
	}
	sealed, err := a.seal(codePurpose, code{Session: session, Challenge: to.Challenge, ExpiresAt: a.Clock().Add(model.Duration(codeLifetime))})
	if err != nil {
		return err
	}
	content := page{Person: session.Person.Name, Code: sealed}
	if to.Port != 0 {
		content.Loopback = fmt.Sprintf("http://127.0.0.1:%d/?code=%s", to.Port, sealed)
	}
	return a.sendPage(w, r, http.StatusOK, content)
}

// FinishCLI serves POST /login-cli. It exchanges a code for the credential of its session.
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
		return respond.Forbidden("the code is incomplete, has expired, or belongs to another sign-in: run \"rota login\" again")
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
