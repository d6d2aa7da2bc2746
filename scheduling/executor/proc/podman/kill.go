package podman

import (
	"os"
	"strconv"
	"strings"
	"time"

	"golang.org/x/sys/unix"

	"github.com/rota-scheduler/rota/scheduling/executor/proc/cgroup"
)

// settleTimeout is how long podman and conmon may take to end by themselves after their container.
const settleTimeout = 2 * time.Second

// Killer kills the container in one control group. It spares podman and conmon for a moment: killed with it, they
// would leave the runtime's files and groups behind for good. The zero value is ready; it is for one goroutine.
type Killer struct{ killed time.Time }

// Kill makes sure that the container runs no more, and does not wait. It is to be called until the group is empty.
func (k *Killer) Kill(g *cgroup.Group) {
	if k.killInside(g) || time.Since(k.killed) < settleTimeout && len(g.Members()) > 0 {
		return
	}
	g.Kill() // podman may be about to start it
}

// killInside kills the container's processes, once, and reports whether it has done so now. With their init the
// kernel ends those that are forked meanwhile.
func (k *Killer) killInside(g *cgroup.Group) bool {
	if !k.killed.IsZero() || !signalInside(g, true, unix.SIGKILL) {
		return false
	}
	k.killed = time.Now()
	return true
}

// signalInside signals the processes of a group that are in the container, and reports whether there are any.
func signalInside(g *cgroup.Group, withInit bool, sigs ...unix.Signal) (found bool) {
	own := len(namespacePids("self"))
	g.Signal(func(pid int) bool {
		pids := namespacePids(strconv.Itoa(pid))
		inside := len(pids) > own && (withInit || pids[own] != "1")
		found = found || inside
		return !inside
	}, sigs...)
	return found
}

// namespacePids returns the pids of a process in each of its namespaces, the outermost first; none if it is gone.
func namespacePids(pid string) []string {
	status, _ := os.ReadFile("/proc/" + pid + "/status")
	_, rest, _ := strings.Cut(string(status), "\nNSpid:")
	line, _, _ := strings.Cut(rest, "\n")
	return strings.Fields(line)
}
