package e2e

import (
	"crypto/tls"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/test/cluster"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/clusterkey"
)

// request makes one request over a connection of its own, and returns the status and the body. Its
// headers are pairs of a name and a value.
func request(t *testing.T, method, url, body string, headers ...string) (int, string) {
	t.Helper()
	client := &http.Client{Timeout: settleWithin, Transport: &http.Transport{
		DisableKeepAlives: true, TLSClientConfig: &tls.Config{InsecureSkipVerify: true}, //nolint:gosec // who answers is not what is tested
	}}
	req, err := http.NewRequestWithContext(t.Context(), method, url, strings.NewReader(body))
	if err != nil {
		t.Fatal(err)
	}
	for i := 0; i < len(headers); i += 2 {
		if headers[i] == "Host" {
			req.Host = headers[i+1]
		}
		req.Header.Set(headers[i], headers[i+1])
	}
	resp, err := client.Do(req)
	if err != nil {
		t.Fatal(err)
	}
	defer resp.Body.Close()
	text, err := io.ReadAll(resp.Body)
	if err != nil {
		t.Fatal(err)
	}
	return resp.StatusCode, string(text)
}

func secure(addr string) string { return strings.Replace(addr, "http://", "https://", 1) }

// TestPlainConnectionsToASecuredCluster: nothing but questions after a node's health is answered.
//
//rota:suite long
func TestPlainConnectionsToASecuredCluster(t *testing.T) {
	t.Parallel()
	c := cluster.Start(t, cluster.Options{Nodes: 1, KeyFile: cluster.NewKeyFile(t)})
	n := c.Nodes[0]
	addr := n.Addr(c)
	for _, path := range []string{"/v1/jobs", "/", "/metrics", "/v1/internal/state", "/nowhere"} {
		if status, body := request(t, "GET", addr+path, ""); status != http.StatusForbidden || !strings.Contains(body, api.CodeTLSRequired) {
			t.Errorf("%s in plain: %d %s", path, status, body)
		}
	}
	for _, path := range []string{"/healthz", "/readyz"} {
		if status, body := request(t, "GET", addr+path, ""); status != http.StatusOK {
			t.Errorf("%s in plain: %d %s", path, status, body)
		}
	}
	for _, headers := range [][]string{nil, {"X-Rota-To", "another node"}, {"X-Rota-Cluster", "another cluster"}} {
		if status, body := request(t, "GET", secure(addr)+"/v1/jobs", "", headers...); status != http.StatusUnauthorized {
			t.Errorf("without a credential, %q: %d %s", headers, status, body)
		}
	}

	_, raft, err := net.SplitHostPort(c.Raft(n))
	if err != nil {
		t.Fatal(err)
	}
	conn, err := net.DialTimeout("tcp", net.JoinHostPort(n.IP, raft), settleWithin)
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close()
	if _, err := io.WriteString(conn, "rota-raft/1\n"); err != nil {
		t.Fatal(err)
	}
	if err := conn.SetReadDeadline(time.Now().Add(settleWithin)); err != nil {
		t.Fatal(err)
	}
	if b, err := io.ReadAll(conn); len(b) > 0 || err != nil && strings.Contains(err.Error(), "timeout") {
		t.Errorf("the raft port answers %q, %v", b, err)
	}
}

// TestJoinWithoutTheRightKey: who lacks the key, or has another one, learns what to do, and is nobody to
// the cluster. The same goes for a node with a key and a cluster that is still open.
//
//rota:suite long
func TestJoinWithoutTheRightKey(t *testing.T) {
	t.Parallel()
	file, other := cluster.NewKeyFile(t), cluster.NewKeyFile(t)
	join := func(c *cluster.Cluster, keyFile, says string) {
		stranger := cluster.New(t, cluster.Options{Nodes: 1, NodeArgs: func(int) []string {
			return []string{"--name", "stranger", "--join", c.Gossip(c.Nodes[0])}
		}}).Nodes[0]
		stranger.Without("--bootstrap-expect")
		stranger.SetKeyFile(keyFile)
		stranger.Start()
		cluster.Eventually(t, settleWithin, "the log, and people who ask why there is no cluster, to get the reason", func() error {
			if n := strings.Count(stranger.Log(), says); n < 2 {
				return fmt.Errorf("it says %q %d times", says, n)
			}
			return nil
		})
		if text := stranger.Log(); strings.Contains(text, "no address in --join has responded") || strings.Contains(text, "no peer in the join list has responded") {
			t.Errorf("an address has answered, and the log denies it: %s", text)
		}
		if listed := nodesNamed(t, c.Nodes[0], "stranger"); len(listed) > 0 {
			t.Errorf("the stranger is listed: %+v", listed)
		}
	}
	secured := cluster.Start(t, cluster.Options{Nodes: 1, KeyFile: file})
	join(secured, "", "requires the cluster key: copy /etc/rota/cluster.key")
	ids := make([]string, 2)
	for i, path := range []string{file, other} {
		keys, err := clusterkey.Load(path)
		if err != nil {
			t.Fatal(err)
		}
		ids[i] = keys.ID()
	}
	join(secured, other, "another key ("+ids[0]+", here "+ids[1]+")")
	join(cluster.Start(t, cluster.Options{Nodes: 1}), file, `still open: run \"rota secure\" there before a new node joins with a key`)
}

// TestNewNodeSecuresNoOpenCluster: a node that has its key already, and sees no other, meets a new one with
// the same key. Its cluster stays open until a person secures it.
//
//rota:suite long
func TestNewNodeSecuresNoOpenCluster(t *testing.T) {
	t.Parallel()
	file := cluster.NewKeyFile(t)
	other := cluster.New(t, cluster.Options{Nodes: 1})
	open := cluster.New(t, cluster.Options{Nodes: 1, NodeArgs: func(int) []string {
		return []string{"--join", other.Gossip(other.Nodes[0])}
	}})
	n, fresh := open.Nodes[0], other.Nodes[0]
	n.Start()
	open.WaitReady()
	open.UseKeyFile(file)
	reloadEach(t, open)
	fresh.Without("--bootstrap-expect")
	fresh.With("--name", "fresh", "--join", open.Gossip(n))
	fresh.SetKeyFile(file)
	fresh.Start()
	logged(t, fresh, `still open: run \"rota secure\" there before a new node joins with a key`)
	cluster.Until(t, time.Now().Add(5*time.Second)) // the open node asks too, every few seconds
	if status, body := request(t, "GET", n.Addr(open)+"/v1/jobs", ""); status != http.StatusOK || strings.Contains(n.Log(), "using TLS") {
		t.Errorf("the open node has secured itself, and answers %d %s", status, body)
	}
}

// TestNodeWithAnotherKeyIsCutOff: one that missed the change of the key file says so, and not that the
// others may be gone for good.
//
//rota:suite long
func TestNodeWithAnotherKeyIsCutOff(t *testing.T) {
	t.Parallel()
	shared, file := cluster.NewKeyFile(t), cluster.NewKeyFile(t)
	c := cluster.Start(t, cluster.Options{KeyFile: shared})
	n := c.Followers()[0]
	n.SetKeyFile(file)
	n.Restart() // a reload refuses such a file
	theirs, theirErr := clusterkey.Load(shared)
	keys, err := clusterkey.Load(file)
	if err := errors.Join(err, theirErr); err != nil {
		t.Fatal(err)
	}
	client := &http.Client{Timeout: settleWithin, Transport: &http.Transport{DisableKeepAlives: true, TLSClientConfig: keys.Client("http/1.1")}}
	cluster.Eventually(t, settleWithin, "advice about the key", func() error {
		req, err := http.NewRequestWithContext(t.Context(), http.MethodGet, secure(n.Addr(c))+"/v1/version", http.NoBody)
		if err != nil {
			return err
		}
		req.Header.Set("Authorization", "Bearer "+keys.Admin())
		resp, err := client.Do(req)
		if err != nil {
			return err
		}
		defer resp.Body.Close()
		if advice := resp.Header.Get(api.HeaderAdvice); !strings.Contains(advice, "another key ("+theirs.ID()+", here "+keys.ID()+")") {
			return fmt.Errorf("%s, advice %q", resp.Status, advice)
		}
		return nil
	})
}

// TestKeyFileOfAnAgent: one that others can read is refused, and without its key a node of a secured
// cluster does not start.
//
//rota:suite long
func TestKeyFileOfAnAgent(t *testing.T) {
	t.Parallel()
	file := filepath.Join(t.TempDir(), "etc", "cluster.key")
	keygen := func() cluster.Result { return cluster.StartProgram(t, nil, "keygen", "--key-file", file).Wait() }
	if r := keygen(); r.Code != 0 || r.Stdout != file+"\n" {
		t.Fatalf("%+v", r)
	}
	if info, err := os.Stat(file); err != nil || info.Mode().Perm() != 0o600 {
		t.Errorf("%v, %v", info, err)
	}
	if r := keygen(); r.Code != 1 || !strings.Contains(r.Stderr, "there is a key file already") {
		t.Errorf("a second time: %+v", r)
	}

	c := cluster.New(t, cluster.Options{Nodes: 1, KeyFile: file})
	n := c.Nodes[0]
	end := func(code int, says string) {
		t.Helper()
		n.Start()
		if err := n.Wait(settleWithin); err != nil {
			t.Fatal(err)
		}
		if n.ExitCode() != code || !strings.Contains(n.Log(), says) {
			t.Errorf("it ended with %d, want %d and %q", n.ExitCode(), code, says)
		}
	}
	if err := os.Chmod(file, 0o644); err != nil {
		t.Fatal(err)
	}
	end(exitUsage, "run chmod o= "+file)
	if err := os.Chmod(file, 0o600); err != nil {
		t.Fatal(err)
	}
	n.Start()
	c.WaitReady()
	agent := n.AgentPID()
	reload := func(change error, says string) {
		t.Helper()
		if change != nil {
			t.Fatal(change)
		}
		n.Signal(syscall.SIGHUP)
		logged(t, n, "the agent keeps its previous settings", says)
		if err := n.Client().Ready(t.Context()); err != nil || n.AgentPID() != agent {
			t.Errorf("%s: the agent was %d and is %d: %v", says, agent, n.AgentPID(), err)
		}
	}
	reload(os.Chmod(file, 0o644), "run chmod o= "+file)
	reload(os.Rename(file, file+".away"), "no such file")
	if err := errors.Join(os.Rename(file+".away", file), os.Chmod(file, 0o600)); err != nil {
		t.Fatal(err)
	}
	newAgent(t, n, func() { n.Signal(syscall.SIGHUP) })
	c.WaitReady()
	n.Stop()
	n.SetKeyFile("")
	end(exitRefused, "belongs to a secured cluster, and has no key file")
	if conn, err := net.Dial("tcp", strings.TrimPrefix(n.Addr(c), "http://")); err == nil {
		conn.Close()
		t.Error("something listens there")
	}
}
