package podman

import (
	"os"
	"slices"
	"strconv"
	"strings"
	"time"

	"golang.org/x/sys/unix"

	"github.com/rota-scheduler/rota/scheduling/executor/proc/cgroup"
)

// settleTimeout is how long podman and conmon may take to end by themselves after their container.
const settleTimeout = 2 * time.Second

// Killer kills the container in one control group. It spares podman and conmon for a moment: killed with it, they
// would leave the runtime's files and groups behind for good. It also spares the network helpers that other
// containers share, until the monitor has moved them out of the group. It is for one goroutine.
type Killer struct {
	// Monitor is the PID of the container's monitor. If it is 0, no helpers are spared.
	Monitor int
	// killed is when the container was killed, and spared when a helper was first spared.
	killed, spared time.Time
}

// Kill makes sure that the container runs no more, and does not wait. It is to be called until the group is empty.
func (k *Killer) Kill(g *cgroup.Group) {
	if k.killInside(g) || time.Since(k.killed) < settleTimeout && len(g.Members()) > 0 {
		return
	}
	if !k.killAllButHelpers(g) { // podman may be about to start the container
		g.Kill()
	}
}

// killAllButHelpers reports whether the group has a shared helper to spare, and in that case kills its other processes.
// Unlike a kill of the whole group, that can miss a new process, so it is used only for settleTimeout.
func (k *Killer) killAllButHelpers(g *cgroup.Group) bool {
	if !slices.ContainsFunc(g.Members(), k.isSharedHelper) {
		return false
	}
	if k.spared.IsZero() {
		k.spared = time.Now()
	}
	g.Signal(k.isSharedHelper, unix.SIGKILL)
	return time.Since(k.spared) < settleTimeout
}

// killInside kills the container's processes, once, and reports whether it has done so now. With their init the
// kernel ends those that are forked meanwhile.
func (k *Killer) killInside(g *cgroup.Group) bool {
	if !k.killed.IsZero() || !k.signalInside(g, true, unix.SIGKILL) {
		return false
	}
	k.killed = time.Now()
	return true
}

// signalInside signals the processes of a group that are in the container, and reports whether there are any.
// pasta has a PID namespace of its own, so it must be told apart from the container.
func (k *Killer) signalInside(g *cgroup.Group, withInit bool, sigs ...unix.Signal) (found bool) {
	own := len(namespacePids("self"))
	g.Signal(func(pid int) bool {
		pids := namespacePids(strconv.Itoa(pid))
		inside := len(pids) > own && (withInit || pids[own] != "1") && !k.isSharedHelper(pid)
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
