package api

import (
	"context"
	"errors"
	"net/http"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
)

// Security is how far a cluster has come from open to secured.
type Security struct {
	// Secured: the nodes use TLS, and nobody gets in without a credential.
	Secured bool `json:"secured"`
	// Pin is the hash by which tokens know the cluster; empty until a node has a key file.
	Pin string `json:"pin,omitempty"`
	// Certificate is what programs such as curl --cacert are to trust, as PEM; empty until there is one.
	Certificate string `json:"certificate,omitempty"`
	// Nodes are those that have not left, with the key that each uses.
	Nodes []NodeKey `json:"nodes"`
	// Callers are those that have called without a credential since their node has a key file, the
	// latest first.
	Callers []Caller `json:"callers"`
	// Tokens is how many tokens are good: anyone could make one until the cluster is secured.
	Tokens int `json:"tokens"`
	// Unheard names the nodes that did not report their callers.
	Unheard []string `json:"unheard,omitempty"`
	// Dev is true for a cluster that "rota dev" has started. It listens only on loopback, and accepts secrets without TLS.
	Dev bool `json:"dev,omitempty"`
}

// NodeKey names the keys in a node's key file by four digits each, that which it uses first, with a plus
// between them; empty: it has none.
type NodeKey struct {
	Name   string           `json:"name"`
	Key    string           `json:"key"`
	Status model.NodeStatus `json:"status"`
}

// Caller is a program that calls a node without a credential.
type Caller struct {
	// Node is the name of the node that is called.
	Node    string `json:"node"`
	Address string `json:"address"`
	// Program is its User-Agent.
	Program string    `json:"program"`
	Last    time.Time `json:"last"`
	Count   uint64    `json:"count"`
}

// SecureCluster asks for a cluster to be secured.
type SecureCluster struct {
	// By says who asks.
	By string `json:"by,omitempty"`
}

// Security returns how far the cluster has come. With the key file, an agent that speaks no TLS is believed
// neither a pin nor a certificate: they are empty then.
func (c *Client) Security(ctx context.Context) (Security, error) {
	var s Security
	ask := request{method: http.MethodGet, path: "/v1/secure", checked: true}
	_, err := c.call(ctx, ask, &s)
	if errors.Is(err, ErrUnproven) {
		ask.checked = false
		_, err = c.call(ctx, ask, &s)
		s.Pin, s.Certificate = "", ""
	}
	return s, err
}

// Secure has all nodes use TLS, and refuse callers without a credential. It cannot be taken back.
// CodeConflict means that a node, which the message names, has not announced the key.
func (c *Client) Secure(ctx context.Context, body SecureCluster) (Security, error) {
	return writeJSON[Security](ctx, c, request{method: http.MethodPost, path: "/v1/secure"}, body)
}
