package proc

import (
	"archive/tar"
	"bytes"
	"crypto/sha256"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/executor/proc/podman"
)

// registry serves one image, which prints its version.
type registry struct {
	layer []byte

	mu        sync.Mutex
	version   string
	status    int           // of a request for the manifest
	blobDelay time.Duration // stands for a large download
	manifests int
}

func newRegistry(t *testing.T) *registry {
	busybox, _ := exec.LookPath("busybox")
	program, err := os.ReadFile(busybox)
	if err != nil {
		t.Fatal(err)
	}
	var layer bytes.Buffer
	w := tar.NewWriter(&layer)
	_ = w.WriteHeader(&tar.Header{Name: "busybox", Mode: 0o755, Size: int64(len(program))})
	_, _ = w.Write(program)
	_ = w.Close()
	return &registry{layer: layer.Bytes()}
}

func (g *registry) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	g.mu.Lock()
	defer g.mu.Unlock()
	const oci = "application/vnd.oci.image."
	digest := func(b []byte) string { return fmt.Sprintf("sha256:%x", sha256.Sum256(b)) }
	describe := func(kind string, b []byte) string {
		return fmt.Sprintf(`{"mediaType":%q,"digest":%q,"size":%d}`, oci+kind, digest(b), len(b))
	}
	config := fmt.Appendf(nil, `{"os":"linux","config":{"Cmd":["/busybox","echo",%q]},"rootfs":{"type":"layers","diff_ids":[%q]}}`, g.version, digest(g.layer))
	switch path.Base(r.URL.Path) {
	case "latest":
		g.manifests++
		w.Header().Set("Content-Type", oci+"manifest.v1+json")
		w.WriteHeader(g.status)
		fmt.Fprintf(w, `{"schemaVersion":2,"config":%s,"layers":[%s]}`, describe("config.v1+json", config), describe("layer.v1.tar", g.layer))
	case digest(config):
		_, _ = w.Write(config)
	case digest(g.layer):
		<-time.After(g.blobDelay)
		_, _ = w.Write(g.layer)
	}
}

// publish changes the image, including its layer, and the registry's behavior.
func (g *registry) publish(version string, status int, blobDelay time.Duration) {
	g.mu.Lock()
	defer g.mu.Unlock()
	g.layer = append(g.layer, make([]byte, 512)...)
	g.version, g.status, g.blobDelay, g.manifests = version, status, blobDelay, 0
}

func (g *registry) asked() int {
	g.mu.Lock()
	defer g.mu.Unlock()
	return g.manifests
}

//rota:suite system
func TestLatestIsCheckedRarelyAndBriefly(t *testing.T) {
	c, images := newContainers(t, 0), newRegistry(t)
	server := httptest.NewServer(images)
	defer server.Close()
	host, settings := server.Listener.Addr().String(), filepath.Join(t.TempDir(), "registries.conf")
	if err := os.WriteFile(settings, fmt.Appendf(nil, "[[registry]]\nlocation=%q\ninsecure=true\n", host), 0o600); err != nil {
		t.Fatal(err)
	}
	for i, step := range []struct {
		name       string
		due        bool
		status     int
		blobDelay  time.Duration
		attempts   int
		runs, note string
		asks       int // at most
	}{
		{"a missing image", true, 200, 0, 1, "v0", "", 1},
		{"a recent check", false, 200, 0, 2, "v0", "", 0},
		{"a rate limit", true, 429, 0, 2, "v0", "limiting requests", 3}, // podman repeats the request
		{"a recent failure", false, 200, 0, 1, "v0", "limiting requests", 0},
		{"a refusal", true, 403, 0, 1, "v0", "could not be pulled", 1},
		{"a slow download", true, 200, 6 * time.Second, 2, "v5", "", 1},
	} {
		images.publish(fmt.Sprint("v", i), step.status, step.blobDelay)
		checks, _ := filepath.Glob(filepath.Join(c.imageChecks, "*"))
		if old := time.Now().Add(-time.Hour); step.due && len(checks) > 0 {
			_ = os.Chtimes(checks[0], old, old)
		}
		for k := range step.attempts {
			req := c.request(fmt.Sprint("a", i, k), "")
			req.Env = append(req.Env, "CONTAINERS_REGISTRIES_CONF="+settings)
			req.Container = &podman.Container{Image: host + "/app", Pull: podman.PullNewer, Network: "none"}
			c.start(req)
		}
		for range step.attempts {
			r := c.result()
			if r.Outcome != model.AttemptSucceeded || string(r.Tail) != step.runs+"\n" || !strings.Contains(r.Note, step.note) || (r.Note == "") != (step.note == "") {
				t.Errorf("%s: %s, output %q, note %q, error %q", step.name, r.Outcome, r.Tail, r.Note, r.Error)
			}
		}
		if asked := images.asked(); asked > step.asks {
			t.Errorf("%s: %d requests for the manifest", step.name, asked)
		}
	}
}
