package podman

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/scheduling/executor/proc/pidns"
)

// Container is what podman is to run. Empty fields mean what the image or podman has.
type Container struct {
	Image      string   `json:"image"`
	Entrypoint string   `json:"entrypoint,omitempty"`
	Args       []string `json:"args,omitempty"`
	// Env holds K=V, beside the variables of the image. No value stands on a command line.
	Env []string `json:"env,omitempty"`
	// Dir and User are those in the container.
	Dir  string `json:"dir,omitempty"`
	User string `json:"user,omitempty"`
	// Volumes, Network and Pull are passed to podman unchanged, except for PullNewer.
	Volumes []string `json:"volumes,omitempty"`
	Network string   `json:"network,omitempty"`
	Pull    string   `json:"pull,omitempty"`
	// PullEnv holds the proxy variables for the pull, as K=V. The container does not get them.
	PullEnv []string `json:"pull_env,omitempty"`
}

// Order is what a monitor is to do. Path, Env and User are podman's; Umask and NoNewPrivs are the container's.
type Order struct {
	pidns.Order
	Container Container
	// Attempt names the attempt, for people who list containers.
	Attempt string
	// ChecksDir is where the monitors of a node record when they have checked an image for a newer version.
	ChecksDir string
}

// Labels of a container: the pid of its monitor, and its attempt.
const (
	monitorLabel = "rota.monitor"
	attemptLabel = "rota.attempt"
)

// envFile is where podman create finds the variables: the first file behind the standard ones.
const envFile = "/proc/self/fd/3"

// createArgs returns the arguments of podman create. Each value is one word with its option, and none can become an
// option. byName are the variables that podman takes from its own.
func (o *Order) createArgs(name string, monitor int, cgroups, byName []string) []string {
	c := &o.Container
	args := slices.Concat([]string{
		"create", "--quiet", "--name=" + name, fmt.Sprintf("--label=%s=%d", monitorLabel, monitor), "--label=" + attemptLabel + "=" + o.Attempt,
		"--pull=" + c.createPolicy(), "--env-file=" + envFile,
		"--log-driver=passthrough", // the attempt's own pipes
		"--init", "--pid=private",  // the first process of a namespace would ignore a SIGTERM
		"--no-healthcheck", "--systemd=false", "--sdnotify=ignore", // nothing for systemd to run
		"--cap-drop=MKNOD", // no control group guards the devices
	}, cgroups)
	option := func(name string, values ...string) {
		for _, value := range values {
			if value != "" {
				args = append(args, "--"+name+"="+value)
			}
		}
	}
	option("env", byName...)
	option("workdir", c.Dir)
	option("user", c.User)
	option("network", c.Network)
	option("volume", c.Volumes...)
	if c.Entrypoint != "" {
		list, _ := json.Marshal([]string{c.Entrypoint}) // texts always have this form
		option("entrypoint", string(list))
	}
	if o.Umask >= 0 {
		option("umask", fmt.Sprintf("%04o", o.Umask))
	}
	if len(c.PullEnv) > 0 {
		option("http-proxy", "false") // by default podman copies its proxy variables into the container
	}
	if o.NoNewPrivs {
		option("security-opt", "no-new-privileges")
	}
	return slices.Concat(args, []string{"--", c.Image}, c.Args)
}

// maxLine is below the longest line that podman reads from a file of variables.
const maxLine = 60 << 10

// variables are those of a container, by the way that they take to podman.
type variables struct {
	file string
	// own are what no line of a file can hold, and names their names. Podman has them among its own.
	own, names []string
}

// steering are the beginnings of the variables that podman or its libraries read. With "=" it is a whole name.
var steering = []string{
	"CONTAINER", "_CONTAINERS", "PODMAN_", "BUILDAH_", "STORAGE_", "REGISTRIES_CONFIG_PATH=", "REGISTRY_AUTH_FILE=", "DOCKER_CONFIG=",
	"XDG_", "DBUS_", "LD_", "GCONV_PATH=", "LOCPATH=", "GLIBC_", "GODEBUG=", "PATH=", "HOME=", "TMPDIR=", "SSL_CERT_FILE=", "SSL_CERT_DIR=",
}

// splitVariables sorts the container's variables. An error names one that can take neither way.
func splitVariables(env, podmanEnv []string) (v variables, err error) {
	var file strings.Builder
	for _, kv := range env {
		if len(kv) < maxLine && !strings.ContainsAny(kv, "\r\n") {
			file.WriteString(kv + "\n")
			continue
		}
		name, _, _ := strings.Cut(kv, "=")
		if slices.ContainsFunc(steering, func(start string) bool { return strings.HasPrefix(kv, start) }) ||
			slices.ContainsFunc(podmanEnv, func(own string) bool { return strings.HasPrefix(own, name+"=") }) {
			return v, fmt.Errorf("the variable %s has a line break or more than %d bytes, and a name that podman reads itself: give it another name", name, maxLine)
		}
		v.own, v.names = append(v.own, kv), append(v.names, name)
	}
	v.file = file.String()
	return v, nil
}
