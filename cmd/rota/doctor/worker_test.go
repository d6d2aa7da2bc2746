package doctor

import (
	"crypto/tls"
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/rota-scheduler/rota/cmd/rota/agent/config"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/membership/datadir"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/clusterkey"
)

// workerSettings writes the settings and the token of a worker that joins one address. It returns the file and the data
// directory.
func workerSettings(t *testing.T, addr, token string, mode os.FileMode) (file, dataDir string) {
	t.Helper()
	tokenFile, dataDir := write(t, []byte(token), mode), t.TempDir()
	if err := os.Chmod(tokenFile, mode); err != nil {
		t.Fatal(err)
	}
	return write(t, fmt.Appendf(nil, "worker = true\nname = \"w1\"\ndata_dir = %q\njoin = [%q]\ntoken_file = %q\n", dataDir, addr, tokenFile), 0o600), dataDir
}

func TestWorker(t *testing.T) {
	token := "rota_" + strings.Repeat("a", 26) + "_" + strings.Repeat("a", 16) + "_" + strings.Repeat("a", 52)
	plain, foreign := httptest.NewServer(http.NotFoundHandler()), httptest.NewUnstartedServer(http.NotFoundHandler())
	defer plain.Close()
	foreign.TLS = &tls.Config{NextProtos: []string{clusterkey.WorkerProtocol}, MinVersion: tls.VersionTLS13}
	foreign.StartTLS()
	defer foreign.Close()

	file, _ := workerSettings(t, foreign.Listener.Addr().String(), token, 0o600)
	found := look(t, file, healthy())
	want(t, found, "token", OK, "when the worker enrolls")
	want(t, found, "identity", OK, "at the first start")
	want(t, found, "servers", Fail, "belongs to another cluster")
	for _, f := range found {
		if f.Check == "ports" || f.Check == "key" || f.Check == "way-back" || strings.Contains(f.Text+f.Cure, token) {
			t.Errorf("a worker has the finding %+v", f)
		}
	}

	file, dataDir := workerSettings(t, plain.Listener.Addr().String(), token, 0o644)
	if err := os.WriteFile(filepath.Join(dataDir, datadir.WorkerFile), []byte("{"), 0o600); err != nil {
		t.Fatal(err)
	}
	found = look(t, file, healthy())
	want(t, found, "token", Warn, "other users can access")
	want(t, found, "identity", Fail, "damaged")
	want(t, found, "servers", Fail, "TLS handshake")

	plain.Close()
	file, _ = workerSettings(t, plain.Listener.Addr().String(), "no token", 0o600)
	found = look(t, file, healthy())
	want(t, found, "token", Fail, "use a token")
	want(t, found, "servers", Fail, "is unreachable")
}

func TestRefusedWorker(t *testing.T) {
	const reason = "the worker has enrolled in another cluster"
	server := httptest.NewServer(http.NotFoundHandler())
	defer server.Close()
	token := "rota_" + strings.Repeat("a", 26) + "_" + strings.Repeat("a", 16) + "_" + strings.Repeat("a", 52)
	file, dataDir := workerSettings(t, server.Listener.Addr().String(), token, 0o600)
	if err := os.WriteFile(filepath.Join(dataDir, datadir.RefusalFile), []byte(reason), 0o600); err != nil {
		t.Fatal(err)
	}
	found := look(t, file, healthy())
	want(t, found, "agent", Fail, "not running", reason)
	want(t, found, "token", Skip, "has not admitted this worker")
	want(t, checkWorkerAgent(t.Context(), &machine{running: true, worker: worker{refusal: reason}}), "", Fail, "keeps trying", reason)
}

func TestServerDoesNotDialWorkers(t *testing.T) {
	w := api.Node{Node: model.Node{ID: "b", Name: "n1", Worker: true, HTTPAddr: "192.0.2.20:7700", Status: model.NodeReady}, Health: string(model.HealthOK)}
	m := &machine{id: "a", cfg: config.Config{Name: "n1"}, cluster: cluster{nodes: []api.Node{w}}}
	if m.learnPeers(); len(m.peers) > 0 {
		t.Errorf("the peers are %+v", m.peers)
	}
	if found := checkName(t.Context(), m); found[0].Result != Fail || !strings.Contains(found[0].Text, "a worker") {
		t.Errorf("a worker has the server's name: %+v", found)
	}
}

func TestServerFetchesOnlyTheWorkerWithItsName(t *testing.T) {
	server := api.Node{Node: model.Node{ID: "a", Name: "n2"}}
	namesake := api.Node{Node: model.Node{ID: "b", Name: "n1", Worker: true}}
	node := serve(t, "127.0.0.1:0", func(w http.ResponseWriter, r *http.Request) {
		var response any
		switch {
		case r.URL.Path == "/v1/nodes/n1/details":
			response = api.NodeDetails{Node: namesake}
		case r.URL.Path != "/v1/nodes":
			w.WriteHeader(http.StatusNotFound)
		case r.URL.Query().Get("role") == api.NodeRoleServer:
			response = api.List[api.Node]{Items: []api.Node{server}}
		default:
			response = api.List[api.Node]{Items: []api.Node{namesake, server, {Node: model.Node{ID: "c", Name: "w1", Worker: true}}}}
		}
		_ = json.NewEncoder(w).Encode(response)
	})
	defer node.Close()
	m := &machine{system: healthy(), cfg: config.Config{Name: "n1"}}
	if err := m.ask(t.Context(), node.Listener.Addr().String(), false); err != nil {
		t.Fatal(err)
	}
	if diff := cmp.Diff([]api.Node{server, namesake}, m.cluster.nodes); diff != "" {
		t.Errorf("the nodes (-want +got):\n%s", diff)
	}
}
