package install

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"golang.org/x/sys/unix"

	"github.com/rota-scheduler/rota/scheduling/executor/proc/podman/podmantest"
	"github.com/rota-scheduler/rota/test/cluster"
)

// service is a service in the output of "docker-compose config". A setting that is missing here fails
// the test, so the Compose file cannot gain a setting that the test ignores.
type service struct {
	Image, Hostname, Restart             string
	Entrypoint, Command, Tmpfs, Profiles []string

	ReadOnly        bool     `json:"read_only"`
	CapDrop         []string `json:"cap_drop"`
	SecurityOpt     []string `json:"security_opt"`
	StopGracePeriod string   `json:"stop_grace_period"`
	NetworkMode     string   `json:"network_mode"`
	PullPolicy      string   `json:"pull_policy"`

	Build struct {
		Context    string
		Dockerfile string `json:"dockerfile_inline"`
	}
	Healthcheck struct {
		Test              []string
		Interval, Timeout string
		StartPeriod       string `json:"start_period"`
	}
	Networks map[string]struct {
		Address string `json:"ipv4_address"`
	}
	Ports []struct {
		Mode, Published, Protocol string
		Target                    int
		HostIP                    string `json:"host_ip"`
	}
	Volumes []struct {
		Type, Source, Target string
		Volume               struct{}
		ReadOnly             bool `json:"read_only"`
	}
}

// compose runs the services of a Compose file with podman, which needs no daemon.
type compose struct {
	Services map[string]service
	Networks map[string]struct {
		IPAM struct {
			Config []struct{ Subnet string }
		}
	}

	t     *testing.T
	store *podmantest.Store
}

// loadCompose reads a Compose file and creates its networks. The test must have its own network and
// mount namespaces.
func loadCompose(t *testing.T, file string) *compose {
	t.Helper()
	cmd := exec.CommandContext(t.Context(), "docker-compose", "--file", file, "--profile", "*", "config", "--format", "json")
	var warnings bytes.Buffer
	cmd.Env, cmd.Stderr = append(os.Environ(), "ROTA_IMAGE=", "ROTA_WORKER_BASE="+workerBase), &warnings
	out, err := cmd.Output()
	if err != nil || warnings.Len() > 0 {
		t.Fatalf("docker-compose config: %v\n%s", err, &warnings)
	}
	var top map[string]json.RawMessage
	c := &compose{t: t}
	if err := errors.Join(json.Unmarshal(out, c), json.Unmarshal(out, &top)); err != nil {
		t.Fatal(err)
	}
	strict := json.NewDecoder(bytes.NewReader(top["services"]))
	strict.DisallowUnknownFields()
	if err := strict.Decode(&c.Services); err != nil {
		t.Fatalf("the Compose file has a setting that this test does not pass to podman: %v", err)
	}

	// Podman's CNI plugins record addresses outside its store, where they would collide with another run.
	const leases = "/var/lib/cni"
	if err := errors.Join(os.MkdirAll(leases, 0o700), unix.Mount("tmpfs", leases, "tmpfs", 0, "")); err != nil {
		t.Fatal(err)
	}
	c.store = podmantest.New(t, 0)
	t.Cleanup(c.logOnFailure)
	c.buildWorkerBase()
	for name, network := range c.Networks {
		c.podman("", "network", "create", "--disable-dns", "--subnet", network.IPAM.Config[0].Subnet, name)
	}
	return c
}

// workerBase stands in for the worker's Debian image, so that the test needs no registry. Like that image, it has bash.
const workerBase = "localhost/worker-base:test"

// buildWorkerBase adds this machine's bash and its libraries to the image of the store.
func (c *compose) buildWorkerBase() {
	c.t.Helper()
	const bash = "/bin/bash"
	libraries, err := exec.CommandContext(c.t.Context(), "ldd", bash).Output()
	if err != nil {
		c.t.Fatalf("ldd %s: %v", bash, err)
	}
	dir := c.t.TempDir()
	for _, path := range append(regexp.MustCompile(`/\S+`).FindAllString(string(libraries), -1), bash) {
		content, err := os.ReadFile(path)
		copied := filepath.Join(dir, "root", path)
		if err := errors.Join(err, os.MkdirAll(filepath.Dir(copied), 0o755), os.WriteFile(copied, content, 0o755)); err != nil {
			c.t.Fatal(err)
		}
	}
	c.buildIn(dir, workerBase, "FROM "+podmantest.Image+"\nCOPY root/ /\n")
}

// logOnFailure shows the state and the log of each container if the test has failed.
func (c *compose) logOnFailure() {
	if !c.t.Failed() {
		return
	}
	for name := range strings.FieldsSeq(c.store.Podman("ps", "--all", "--format={{.Names}}")) {
		logs := exec.Command("podman", "logs", "--tail=30", name)
		logs.Env = append(os.Environ(), c.store.Env...)
		out, _ := logs.CombinedOutput() // the output includes any error
		c.t.Logf("%s: %s\n%s", name, c.store.Podman("inspect", "--format={{json .State}}", name), out)
	}
}

// try runs podman and returns its standard output.
func (c *compose) try(stdin string, args ...string) (string, error) {
	var stderr bytes.Buffer
	cmd := exec.CommandContext(c.t.Context(), "podman", args...)
	cmd.Dir, cmd.Env, cmd.Stdin, cmd.Stderr = "/", append(os.Environ(), c.store.Env...), strings.NewReader(stdin), &stderr
	out, err := cmd.Output()
	if err != nil {
		return "", fmt.Errorf("podman %s: %w\n%s%s", strings.Join(args, " "), err, out, &stderr)
	}
	return strings.TrimSpace(string(out)), nil
}

// podman is like try, but a failure ends the test.
func (c *compose) podman(stdin string, args ...string) string {
	c.t.Helper()
	out, err := c.try(stdin, args...)
	if err != nil {
		c.t.Fatal(err)
	}
	return out
}

// run corresponds to "docker compose run --rm".
func (c *compose) run(name, stdin string) {
	c.t.Helper()
	c.podman(stdin, append([]string{"run", "--rm", "--interactive"}, c.arguments(c.Services[name])...)...)
}

// up corresponds to "docker compose up --detach". The container is named after the service.
func (c *compose) up(name string, s service) {
	c.t.Helper()
	c.podman("", append([]string{"run", "--detach", "--name", name}, c.arguments(s)...)...)
}

// build corresponds to "docker compose build".
func (c *compose) build(s service) {
	c.t.Helper()
	c.buildIn(c.t.TempDir(), s.Image, s.Build.Dockerfile)
}

// buildIn builds an image with a directory as its context.
func (c *compose) buildIn(dir, image, dockerfile string) {
	c.t.Helper()
	if err := os.WriteFile(filepath.Join(dir, "Dockerfile"), []byte(dockerfile), 0o600); err != nil {
		c.t.Fatal(err)
	}
	c.podman("", "build", "--pull=never", "--tag", image, dir)
}

// waitHealthy runs the health check of each container until it passes.
func (c *compose) waitHealthy(names ...string) {
	c.t.Helper()
	for _, name := range names {
		cluster.Eventually(c.t, timeout, name+" is healthy", func() error {
			_, err := c.try("", "healthcheck", "run", name)
			return err
		})
	}
}

// arguments translates a service into the arguments of "podman run".
func (c *compose) arguments(s service) []string {
	// Unlike Docker, podman would add writable directories to a read-only container.
	args := []string{"--pull=never", "--read-only-tmpfs=false", fmt.Sprint("--read-only=", s.ReadOnly)}
	add := func(flag string, values ...string) {
		for _, value := range values {
			if value != "" {
				args = append(args, flag+"="+value)
			}
		}
	}
	list := func(words []string) string {
		text, _ := json.Marshal(words) // strings always encode
		return string(text)
	}
	add("--hostname", s.Hostname)
	add("--restart", s.Restart)
	add("--network", s.NetworkMode)
	add("--tmpfs", s.Tmpfs...)
	add("--cap-drop", s.CapDrop...)
	add("--security-opt", s.SecurityOpt...)
	if grace, err := time.ParseDuration(s.StopGracePeriod); err == nil {
		add("--stop-timeout", fmt.Sprint(grace.Seconds()))
	}
	if s.Entrypoint != nil {
		add("--entrypoint", list(s.Entrypoint))
	}
	if s.Healthcheck.Test != nil {
		add("--health-cmd", list(s.Healthcheck.Test[1:])) // podman adds the word CMD itself
		add("--health-timeout", s.Healthcheck.Timeout)
		add("--health-interval", "disable") // podman would create a systemd timer on the host
	}
	for name, network := range s.Networks {
		add("--network", name)
		add("--ip", network.Address)
	}
	for _, p := range s.Ports {
		add("--publish", fmt.Sprintf("%s:%s:%d/%s", p.HostIP, p.Published, p.Target, p.Protocol))
	}
	for _, v := range s.Volumes {
		mount := fmt.Sprintf("type=%s,source=%s,target=%s", v.Type, v.Source, v.Target)
		if v.ReadOnly {
			mount += ",ro=true"
		}
		add("--mount", mount)
	}
	return append(append(args, s.Image), s.Command...)
}
