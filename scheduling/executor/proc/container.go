package proc

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"golang.org/x/sys/unix"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/executor/proc/cgroup"
	"github.com/rota-scheduler/rota/scheduling/executor/proc/podman"
)

// Podman is the program that runs containers.
const Podman = "podman"

// errNoGroup means that the host cannot run containers because it has no cgroups. A container is not a descendant of
// podman, so only a cgroup can track it.
var errNoGroup = errors.New("without a cgroup, a container could outlive its attempt")

// Containers returns nil if this host can run containers, or else the reason. It searches for podman on every call.
func (m *Manager) Containers() error {
	if err := m.canFenceContainers(); err != nil {
		return err
	}
	_, err := LookOwnPath(Podman)
	return err
}

func (m *Manager) canFenceContainers() error {
	if !m.hasInit {
		return errNoInit
	}
	if caps := m.Capabilities(); caps.Tracking == "none" {
		return fmt.Errorf("%w: %s", errNoGroup, caps.Reason)
	}
	return nil
}

// containerGroup creates the cgroup for a container. A container never runs without one.
func (m *Manager) containerGroup(req *StartRequest) (*cgroup.Group, error) {
	if err := m.canFenceContainers(); err != nil {
		return nil, fmt.Errorf("this node cannot run containers: %w", err)
	}
	return m.groups.NewNesting(req.ID, req.limits())
}

// signalContainer sends SIGTERM to the container's monitor process, which knows which processes belong to the container
// and which to podman. For SIGKILL, it also kills the processes in the cgroup. The monitor itself is never killed,
// because it must remove the container; all of its waits have timeouts.
func (a *attempt) signalContainer(sig unix.Signal) {
	if sig == unix.SIGKILL {
		a.killer.Monitor = a.pid
		a.killer.Kill(a.group)
	}
	_ = a.signalMain(unix.SIGTERM) // ESRCH means that the monitor has exited
	_ = a.signalMain(unix.SIGCONT)
}

// addContainerFailure turns the result into a failed start if the monitor has reported that the container never ran.
func (r *Result) addContainerFailure(text string) {
	if text == "" || r.Reason != "" {
		return
	}
	if _, podmanError, found := strings.CutLast(string(r.Tail), "Error: "); found {
		line, _, _ := strings.Cut(podmanError, "\n")
		text += ": " + strings.ToValidUTF8(line, "\uFFFD")
	}
	r.ExitResult, r.Error = model.ExitResult{Outcome: model.AttemptStartFailed, ExitCode: -1}, text
	r.StartFailure = startFailedOther
}

// RootlessProblems lists what a user (see StartRequest) lacks for rootless podman with the given PATH. It returns
// nothing for an unknown user; see CheckUser.
func RootlessProblems(user, path string) []podman.Problem {
	id, err := findUser(user, newNSS().user)
	if err != nil {
		return nil
	}
	host, account := podman.ThisHost(path), podman.Account{Name: id.name, Home: id.home, UID: id.uid}
	problems := host.Problems(account)
	if p := host.DNSProblem(account); p != nil && !slices.ContainsFunc(problems, func(other podman.Problem) bool { return other.Fix == p.Fix }) {
		problems = append(problems, *p)
	}
	return problems
}
