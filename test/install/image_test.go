package install

import (
	"archive/tar"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"net/http"
	"path/filepath"
	"runtime"
	"strconv"
	"strings"
	"syscall"
	"testing"

	"github.com/google/go-containerregistry/pkg/name"
	"github.com/google/go-containerregistry/pkg/v1/mutate"
	"github.com/google/go-containerregistry/pkg/v1/tarball"

	"github.com/rota-scheduler/rota/test/cluster"
)

// containerJobs has a job that needs nothing but the official image, and one that needs a shell. The
// second leaves an orphan behind, and its first attempt runs until it is killed.
const containerJobs = `
job "version" {
  schedule {
    cron     = "0 0 1 1 *"
    timezone = "Asia/Shanghai"
  }
  task "main" {
    command = "rota"
    args    = ["version"]
  }
}

job "long" {
  task "main" {
    driver  = "shell"
    command = <<-EOT
      [ -e /var/lib/rota/started ] && exit 0
      (setsid sleep 0.1 & echo $! > /var/lib/rota/started)
      exec sleep 4242
    EOT
  }
}
`

// TestComposeCluster follows the instructions in the Compose file of a release, with the image of that
// release. The cluster must run jobs, and survive the replacement and the death of its containers.
//
//rota:suite long
func TestComposeCluster(t *testing.T) {
	t.Parallel()
	cluster.Tool(t, "podman")
	cluster.Tool(t, "docker-compose")
	cluster.NeedNetworks(t)
	built := olderRelease(t)
	if cluster.OwnNetwork(t, 0) == nil {
		return
	}
	c := loadCompose(t, filepath.Join(built.dir, "compose.yaml"))
	c.podman("", "load", "--input", cluster.OnlyFile(t, built.dir, "*.image.tar"))
	servers := []string{"server1", "server2", "server3"}
	c.run("keygen", "")
	for _, name := range servers {
		c.up(name, c.Services[name])
	}
	c.waitHealthy(servers...)
	checkSecured(t, c)
	c.run("join-token", c.rota("", "token", "create", "workers", "--role", "worker", "--namespace", "*", "--expires", "1h"))

	// The worker starts with the official image, and is then replaced by the one that the file builds.
	worker := c.Services["worker"]
	official := worker
	official.Image = c.Services["server1"].Image
	c.up("worker", official)
	nodes := c.waitReady()
	c.rota(containerJobs, "apply", "-")
	c.runVersionJob(built.version)
	c.build(worker)
	c.remove("worker")
	c.up("worker", worker)
	checkWorkerCrash(t, c)

	for _, name := range servers {
		c.remove(name)
	}
	for _, name := range servers {
		c.up(name, c.Services[name])
	}
	c.waitHealthy(servers...)
	c.runVersionJob(built.version)
	if after := c.waitReady(); !maps.Equal(nodes, after) {
		t.Errorf("the IDs of the nodes changed from %v to %v", nodes, after)
	}
}

// checkSecured checks that the cluster is published only on loopback, and refuses a caller without a token.
func checkSecured(t *testing.T, c *compose) {
	t.Helper()
	for name, s := range c.Services {
		for _, port := range s.Ports {
			if port.HostIP != "127.0.0.1" {
				t.Errorf("%s publishes port %s on %q, want 127.0.0.1", name, port.Published, port.HostIP)
			}
		}
	}
	roots := x509.NewCertPool()
	roots.AppendCertsFromPEM([]byte(c.rota("", "key", "cert")))
	client := http.Client{Timeout: timeout, Transport: &http.Transport{TLSClientConfig: &tls.Config{RootCAs: roots}, DisableKeepAlives: true}}
	resp, err := client.Get("https://127.0.0.1:7700/v1/jobs")
	if err != nil {
		t.Fatal(err)
	}
	defer resp.Body.Close()
	if resp.StatusCode != http.StatusUnauthorized {
		t.Errorf("a request without a token got %s, want 401", resp.Status)
	}
}

// checkWorkerCrash checks that PID 1 reaps orphans, and that a job runs again after the container was killed.
func checkWorkerCrash(t *testing.T, c *compose) {
	t.Helper()
	run := c.rota("", "run", "--quiet", "long")
	cluster.Eventually(t, timeout, "the job has started, and its orphan was reaped", func() error {
		_, err := c.try("", "exec", "worker", "sh", "-c", `pid=$(cat /var/lib/rota/started) && [ ! -e "/proc/$pid" ]`)
		return err
	})
	pid, err := strconv.Atoi(c.podman("", "inspect", "--format={{.State.Pid}}", "worker"))
	if err != nil || pid <= 1 {
		t.Fatalf("the worker has the PID %d: %v", pid, err)
	}
	if err := syscall.Kill(pid, syscall.SIGKILL); err != nil {
		t.Fatal(err)
	}
	cluster.Eventually(t, timeout, "the job succeeds in the restarted container", func() error {
		var status struct{ State string }
		out := c.rota("", "status", run, "-o", "json")
		if err := json.Unmarshal([]byte(out), &status); err != nil || status.State != "succeeded" {
			return fmt.Errorf("the run has not succeeded: %s", out)
		}
		return nil
	})
}

// rota runs a command in the first server's container.
func (c *compose) rota(stdin string, args ...string) string {
	c.t.Helper()
	return c.podman(stdin, append([]string{"exec", "--interactive", "server1", "rota"}, args...)...)
}

func (c *compose) runVersionJob(version string) {
	c.t.Helper()
	if out := c.rota("", "run", "--follow", "version"); !strings.Contains(out, "rota "+version) {
		c.t.Errorf("the job printed %q, want the version %s", out, version)
	}
}

// remove stops a container, checks that it exited cleanly, and removes it. Its volumes are kept.
func (c *compose) remove(name string) {
	c.t.Helper()
	c.podman("", "stop", name)
	if code := c.podman("", "inspect", "--format={{.State.ExitCode}}", name); code != "0" {
		c.t.Errorf("%s exited with code %s after SIGTERM, want 0", name, code)
	}
	c.podman("", "rm", name)
}

// waitReady waits until all four nodes are ready, and returns their IDs by name.
func (c *compose) waitReady() map[string]string {
	c.t.Helper()
	ids := map[string]string{}
	cluster.Eventually(c.t, timeout, "four nodes are ready", func() error {
		var nodes struct {
			Items []struct{ ID, Name, Status string }
		}
		out := c.rota("", "nodes", "-o", "json")
		if err := json.Unmarshal([]byte(out), &nodes); err != nil {
			return err
		}
		clear(ids)
		for _, n := range nodes.Items {
			if n.Status == "ready" {
				ids[n.Name] = n.ID
			}
		}
		if len(ids) != 4 || len(nodes.Items) != 4 {
			return fmt.Errorf("the nodes are %s", out)
		}
		return nil
	})
	return ids
}

// TestImageArchive reads the archive in the format of "docker load", whereas podman reads it as an OCI layout.
//
//rota:suite long
func TestImageArchive(t *testing.T) {
	t.Parallel()
	built := olderRelease(t)
	tag, err := name.NewTag("ghcr.io/rota-scheduler/rota:" + strings.TrimPrefix(built.version, "v"))
	if err != nil {
		t.Fatal(err)
	}
	img, err := tarball.ImageFromPath(cluster.OnlyFile(t, built.dir, "*.image.tar"), &tag)
	if err != nil {
		t.Fatal(err)
	}
	config, err := img.ConfigFile()
	if err != nil {
		t.Fatal(err)
	}
	if config.Architecture != runtime.GOARCH || config.Config.User != "65532:65532" {
		t.Errorf("the image is for %s and runs as %q", config.Architecture, config.Config.User)
	}
	content := mutate.Extract(img)
	defer content.Close()
	for files := tar.NewReader(content); ; {
		header, err := files.Next()
		if err != nil {
			t.Fatalf("looking for the CA certificates: %v", err)
		}
		if header.Name == "etc/ssl/certs/ca-certificates.crt" {
			if text, err := io.ReadAll(files); err != nil || !x509.NewCertPool().AppendCertsFromPEM(text) {
				t.Errorf("%s contains no certificate: %v", header.Name, err)
			}
			return
		}
	}
}
