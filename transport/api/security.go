package api

import (
	"context"
	"errors"
	"net/http"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
)

// Security reports whether the cluster is secured, and how ready an open cluster is to be secured.
type Security struct {
	// Secured is true if the nodes use TLS and requests require a credential.
	Secured bool `json:"secured"`
	// Pin is the hash by which tokens identify the cluster. It is omitted until a node has a key file.
	Pin string `json:"pin,omitempty"`
	// Certificate is the PEM certificate that clients such as curl --cacert must trust. It is omitted until the cluster
	// has one.
	Certificate string `json:"certificate,omitempty"`
	// Nodes lists the nodes that have not left the cluster, with their keys.
	Nodes []NodeKey `json:"nodes"`
	// Keys lists the keys with which the stored data is encrypted.
	Keys []KeyUse `json:"keys,omitempty"`
	// Callers lists the clients that have made requests without a credential since the node that they called got a key
	// file, most recent first.
	Callers []Caller `json:"callers"`
	// Tokens is the number of valid tokens. Until the cluster is secured, anyone can create a token.
	Tokens int `json:"tokens"`
	// Unheard lists the names of the nodes that did not report their callers.
	Unheard []string `json:"unheard,omitempty"`
	// Dev is true for a cluster that "rota dev" has started. It listens only on loopback, and accepts secrets without TLS.
	Dev bool `json:"dev,omitempty"`
}

// NodeKey identifies the keys in a node's key file.
type NodeKey struct {
	// Name is the name of the node.
	Name string `json:"name"`
	// Key identifies each key by four digits. Several keys are joined by plus signs, with the key in use first. It is
	// empty if the node has no key file.
	Key string `json:"key"`
	// Status is the status of the node.
	Status model.NodeStatus `json:"status"`
}

// KeyUse describes the stored data that is encrypted with one key of the key file.
type KeyUse struct {
	// Key identifies the key by four digits.
	Key string `json:"key"`
	// Secrets is true if the key encrypts at least one secret.
	Secrets bool `json:"secrets"`
	// Certificate is true if the key encrypts the private key of the cluster's certificate, which tokens and workers need.
	Certificate bool `json:"certificate"`
	// Missing is true if the node that responded cannot decrypt that data.
	Missing bool `json:"missing"`
}

// Caller is a client that makes requests to a node without a credential.
type Caller struct {
	// Node is the name of the node that received the requests.
	Node string `json:"node"`
	// Address is the network address of the client.
	Address string `json:"address"`
	// Program is the client's User-Agent header.
	Program string `json:"program"`
	// Last is the time of the client's latest request.
	Last time.Time `json:"last"`
	// Count is the number of requests that the client has made.
	Count uint64 `json:"count"`
}

// SecureCluster is a request to secure the cluster.
type SecureCluster struct {
	// By is the name to record as the author of the change.
	By string `json:"by,omitempty"`
}

// Security returns the cluster's progress in being secured. If the client uses the key file and the agent does not use
// TLS, the pin and the certificate cannot be trusted and are left empty.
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

// Secure makes all nodes use TLS and refuse callers without a credential. This cannot be undone. It fails with
// CodeConflict if a node has not announced the key; the message names that node.
func (c *Client) Secure(ctx context.Context, body SecureCluster) (Security, error) {
	return writeJSON[Security](ctx, c, request{method: http.MethodPost, path: "/v1/secure"}, body)
}
