package podman

import (
	"fmt"
	"os"
	"path"
	"slices"
	"strconv"
	"strings"

	"golang.org/x/sys/unix"
)

// checkDNS refuses a container whose network has a DNS server that podman cannot start. Older versions of podman would
// run such a container, and every lookup of a name would fail.
func (m *monitor) checkDNS(host Host) error {
	network := m.Container.Network
	if network == "" || network == "none" || network == "host" {
		return nil
	}
	problem := host.DNSProblem(m.account())
	prints := func(want string, args ...string) bool {
		out, err := m.call(call{args: args, stoppable: true})
		return err == nil && strings.TrimSpace(out) == want
	}
	if problem == nil || !prints("true", "network", "inspect", "--format={{.DNSEnabled}}", "--", network) || !prints("netavark", "info", "--format={{.Host.NetworkBackend}}") {
		return nil
	}
	return fmt.Errorf("the network %s would have no DNS: %s", network, problem)
}

// releaseHelpers moves the network helpers that all containers of a user share out of the attempt's control group. The
// first container that needs such a helper starts it, and podman stops it after the last one. If it were killed with the
// attempt, the other containers would lose their network. It must be called after podman start has exited.
func (m *monitor) releaseHelpers() {
	for _, pid := range m.group.Members() {
		if !m.killer.isSharedHelper(pid) {
			continue
		}
		if err := m.Group.Release(pid); err != nil && unix.Kill(pid, 0) == nil {
			_, _ = unix.Write(2, fmt.Appendf(nil, "rota: other containers may lose their network: %v\n", err))
		}
	}
}

// isSharedHelper reports whether a process is such a helper. A process of the container can take a helper's name, but it
// is not a child of the monitor.
func (k *Killer) isSharedHelper(pid int) bool {
	dir := "/proc/" + strconv.Itoa(pid)
	status, _ := os.ReadFile(dir + "/status")
	if k.Monitor == 0 || !strings.Contains(string(status), "\nPPid:\t"+strconv.Itoa(k.Monitor)+"\n") {
		return false
	}
	line, _ := os.ReadFile(dir + "/cmdline")
	args := strings.Split(string(line), "\x00")
	switch name, _, _ := strings.Cut(path.Base(args[0]), "."); name { // such as pasta.avx2
	case "aardvark-dns", "dnsmasq":
		return true
	case "slirp4netns", "pasta": // otherwise it serves only this container
		return slices.ContainsFunc(args, func(arg string) bool { return strings.Contains(arg, "rootless-netns") })
	}
	return false
}
