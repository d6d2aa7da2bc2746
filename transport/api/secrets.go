package api

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/netip"
	"net/url"

	"github.com/rota-scheduler/rota/fsm/model"
)

// Secret describes a stored secret. It never includes the value.
type Secret struct {
	model.StoredSecret
	// Key identifies the key with which the secret is encrypted, in the notation of GET /v1/nodes.
	Key string `json:"key"`
}

// PutSecret is a request to set the value of a secret.
type PutSecret struct {
	// Value is the value of the secret, from 1 byte to 64 KiB.
	Value string `json:"value"`
}

// ErrPlain means that confidential data was not sent, because the connection would not be encrypted.
var ErrPlain = errors.New("the value was not sent, since others could read it on its way")

// Secrets lists the secrets of a namespace, or of [AllNamespaces].
func (c *Client) Secrets(ctx context.Context, namespace string, page Page, opt Read) (List[Secret], error) {
	return readList[Secret](ctx, c, "/v1/secrets", queryOf("namespace", namespace), page, opt)
}

// PutSecret makes a secret, or gives it another value. The value is sent only over TLS, or over loopback to a node of
// "rota dev". Otherwise the error wraps [ErrPlain].
func (c *Client) PutSecret(ctx context.Context, namespace, name, value string) (Secret, error) {
	put := request{method: http.MethodPut, path: "/v1/secrets/" + url.PathEscape(name), query: queryOf("namespace", namespace), onlyTLS: true}
	secret, err := writeJSON[Secret](ctx, c, put, PutSecret{value})
	if errors.Is(err, ErrPlain) && c.isLocalDev(ctx) {
		put.onlyTLS, put.onlyLoopback = false, true
		return writeJSON[Secret](ctx, c, put, PutSecret{value})
	}
	return secret, err
}

// isLocalDev reports whether the client's node is on this machine and belongs to "rota dev".
func (c *Client) isLocalDev(ctx context.Context) bool {
	var s Security
	_, err := c.call(ctx, request{method: http.MethodGet, path: "/v1/secure", onlyLoopback: true}, &s)
	return err == nil && s.Dev
}

func isLoopback(agent *url.URL) bool {
	ip, err := netip.ParseAddr(agent.Hostname())
	return agent.Hostname() == "localhost" || err == nil && ip.IsLoopback()
}

// DeleteSecret deletes a secret. If jobs use the secret, it fails with CodeConflict and a message that names them,
// unless force is true.
func (c *Client) DeleteSecret(ctx context.Context, namespace, name string, force bool) error {
	q := queryOf("namespace", namespace, "force", ifTrue(force))
	return c.exec(ctx, request{method: http.MethodDelete, path: "/v1/secrets/" + url.PathEscape(name), query: q})
}

// explainPlain says why a call to an agent would be plain, and what to do.
func (s *secrets) explainPlain(agent *url.URL) error {
	if s.authorization == "" {
		return fmt.Errorf("%w: run this as a user who can read the key file, or set ROTA_TOKEN; a cluster without a key file gets one with \"rota keygen\"", ErrPlain)
	}
	return fmt.Errorf(`%w: the agent at %s has no key file: copy it there from another node, or create the cluster's first with "rota keygen", and reload the agents`, ErrPlain, agent.Host)
}
