package api

import (
	"context"
	"crypto/rand"
	"net/http"
	"net/url"

	"github.com/rota-scheduler/rota/fsm/model"
)

// CreateToken is a request to create a token.
type CreateToken struct {
	// Name is the name of the token, which appears in the audit log.
	Name string `json:"name"`
	// Role is the role of the token. The role worker creates a join token.
	Role string `json:"role"`
	// Namespaces lists the namespaces of an operator, of an isolated viewer, or of the workers that enroll with a join
	// token. "*" means all namespaces.
	Namespaces []string `json:"namespaces,omitempty"`
	// Isolated limits the reads of a viewer or an operator to its namespaces.
	Isolated bool `json:"isolated,omitempty"`
	// Rate is the number of requests per second that each node accepts with the token. 0 means the cluster's token_rate.
	Rate int `json:"rate,omitempty"`
	// Users lists the users as which the jobs that an operator applies may run. An operator without any users cannot
	// apply jobs.
	Users []string `json:"as,omitempty"`
	// Job is the only job that a token of the role caller may start.
	Job *model.JobKey `json:"job,omitempty"`
	// Jobs lists the jobs that a token of the role runner may see and start.
	Jobs []model.JobKey `json:"jobs,omitempty"`
	// Groups lists the groups through which the holder can be an approver.
	Groups []string `json:"groups,omitempty"`
	// Place is the region, zone and labels of the workers that enroll with a token of the role worker.
	Place *model.WorkerPlace `json:"place,omitempty"`
	// ExpiresIn is the lifetime of the token. By default, the token is valid until it is revoked.
	ExpiresIn model.Duration `json:"expires_in,omitempty"`
	// Digest is the SHA-256 hash of a secret that the client generates: 52 characters from a to z and 2 to 7. The
	// complete token is rota_PIN_ID_SECRET, with the pin and the id from the response.
	Digest []byte `json:"digest"`
}

// NewToken is a token that has just been created.
type NewToken struct {
	model.Token
	// Pin is the hash that identifies the cluster. It is the PIN in rota_PIN_ID_SECRET.
	Pin string `json:"pin"`
	// Text is the complete token. The server never sets it, because only the client knows the secret and can assemble
	// the token.
	Text string `json:"token,omitempty"`
}

// CreateToken creates a token. The client generates the secret and sends only its digest.
//
// If the client uses the key file and the agent does not use TLS, the error wraps [ErrUnproven]. An impostor could
// otherwise return its own pin, and would later receive the token.
func (c *Client) CreateToken(ctx context.Context, t CreateToken) (NewToken, error) {
	random := make([]byte, model.TokenSecretBytes)
	_, _ = rand.Read(random) // it never fails
	secret := model.TokenPart(random)
	t.Digest = model.TokenDigest(secret)
	made, err := writeJSON[NewToken](ctx, c, request{method: http.MethodPost, path: "/v1/tokens", checked: true}, t)
	if err != nil {
		return made, err
	}
	made.Text = model.TokenText{Pin: made.Pin, ID: made.ID, Secret: secret}.String()
	return made, nil
}

// Tokens lists the tokens in the order of their names, including recently revoked tokens.
func (c *Client) Tokens(ctx context.Context, page Page, opt Read) (List[model.Token], error) {
	return readList[model.Token](ctx, c, "/v1/tokens", url.Values{}, page, opt)
}

// RevokedToken is a token that has just been revoked.
type RevokedToken struct {
	model.Token
	// Workers is the number of workers that enrolled with a join token of this name. They remain in the cluster.
	Workers int `json:"workers,omitempty"`
}

// RevokeToken revokes the token with that name, and ends the requests that were made with it.
func (c *Client) RevokeToken(ctx context.Context, name string) (model.Token, error) {
	revoked, err := c.RevokeTokenWithDetails(ctx, name)
	return revoked.Token, err
}

// RevokeTokenWithDetails is like [Client.RevokeToken], and also reports how many workers enrolled with the token.
func (c *Client) RevokeTokenWithDetails(ctx context.Context, name string) (RevokedToken, error) {
	return write[RevokedToken](ctx, c, request{method: http.MethodDelete, path: "/v1/tokens/" + url.PathEscape(name)})
}

// AuditFilter selects the entries of the audit log to list. Fields with zero values are ignored.
type AuditFilter struct {
	// Since is a time in RFC 3339 format, or a duration before now.
	Since string
	// Principal is the name of a token or a user, or a kind of caller such as "anonymous".
	Principal string
	// Subject matches a part of the changed object's description, such as a job's name.
	Subject string
	// Namespace selects the changes that have affected one namespace.
	Namespace string
}

// Audit lists the entries of the audit log, newest first.
func (c *Client) Audit(ctx context.Context, filter AuditFilter, page Page, opt Read) (List[model.AuditRow], error) {
	q := queryOf("since", filter.Since, "principal", filter.Principal, "subject", filter.Subject, "namespace", filter.Namespace)
	return readList[model.AuditRow](ctx, c, "/v1/audit", q, page, opt)
}
