package cluster

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/clusterkey"
)

// NewKeyFile makes the key file of a cluster.
func NewKeyFile(t testing.TB) string {
	t.Helper()
	path := filepath.Join(t.TempDir(), "cluster.key")
	if err := clusterkey.Create(path); err != nil {
		t.Fatal(err)
	}
	return path
}

// Set writes the node's configuration file, which its next start or reload reads.
func (n *Node) Set(text string) {
	n.t.Helper()
	// The tests' tasks use root's files. An agent with a key, or a worker, runs them as root only if job_user says so.
	if os.Geteuid() == 0 && !strings.Contains(text, "job_user") && (n.IP == "" || strings.Contains(text, "key_file")) {
		text += "\njob_user = \"root\"\n"
	}
	if err := os.WriteFile(n.settings, []byte(text), 0o600); err != nil {
		n.t.Fatal(err)
	}
}

// SetKeyFile has the next start or reload of the node read a key file; empty: none.
func (n *Node) SetKeyFile(path string) {
	n.t.Helper()
	if path == "" {
		n.Set("")
		return
	}
	n.Set(fmt.Sprintf("key_file = %q\n", path))
}

// UseKeyFile has the next start or reload of every node read a key file, and the clients and the
// command line from now on. What the clients do must have ended.
func (c *Cluster) UseKeyFile(path string) {
	c.t.Helper()
	c.keyFile = path
	for _, n := range c.Nodes {
		n.SetKeyFile(path)
		n.client = c.newClient(n)
	}
}

// newClient returns a client of the node that shows the cluster's key file, if there is one.
func (c *Cluster) newClient(n *Node) *api.Client {
	c.t.Helper()
	client, err := api.NewClient(n.Addr(c))
	if err != nil {
		c.t.Fatal(err)
	}
	c.t.Cleanup(client.Close)
	client.AllowOldAgents() // tests fill clusters of every release with data
	n.raw = http.DefaultClient
	if c.keyFile == "" {
		return client
	}
	keys, err := clusterkey.Load(c.keyFile)
	if err == nil {
		err = client.SetCredential(api.Credential{Keys: keys})
	}
	if err != nil {
		c.t.Fatal(err)
	}
	transport := &http.Transport{TLSClientConfig: keys.Client()}
	c.t.Cleanup(transport.CloseIdleConnections)
	n.raw, n.admin = &http.Client{Transport: transport}, keys.Admin()
	return client
}

// get asks the node for a path: with TLS if the cluster has a key and the node speaks it.
func (n *Node) get(ctx context.Context, path string) (*http.Response, error) {
	addr := n.client.Addr()
	for _, secured := range []bool{true, false} {
		if secured && n.admin == "" {
			continue
		}
		url := addr + path
		if secured {
			url = strings.Replace(url, "http://", "https://", 1)
		}
		req, err := http.NewRequestWithContext(ctx, http.MethodGet, url, http.NoBody)
		if err != nil {
			return nil, err
		}
		if secured {
			req.Header.Set("Authorization", "Bearer "+n.admin)
		}
		resp, err := n.raw.Do(req)
		if !secured || !errors.Is(err, http.ErrSchemeMismatch) {
			return resp, err
		}
	}
	panic("unreachable")
}

// Get returns the body of the response to a GET request, which carries the cluster's credential
// if it has one. A status other than 200 is an error.
func (n *Node) Get(ctx context.Context, path string) ([]byte, error) {
	resp, err := n.get(ctx, path)
	if err != nil {
		return nil, err
	}
	defer resp.Body.Close()
	body, err := io.ReadAll(resp.Body)
	if err == nil && resp.StatusCode != http.StatusOK {
		err = fmt.Errorf("GET %s from %s: %s: %s", path, n.Name, resp.Status, body)
	}
	return body, err
}
