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

// errNoGroup is why a host without control groups runs no container: it is no descendant of podman.
var errNoGroup = errors.New("without a cgroup, a container could outlive its attempt")

// Containers returns nil if attempts can be containers here, else why not. It looks for podman at each call.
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

// containerGroup makes the control group of a container, which never runs without one.
func (m *Manager) containerGroup(req *StartRequest) (*cgroup.Group, error) {
	if err := m.canFenceContainers(); err != nil {
		return nil, fmt.Errorf("this node runs no containers: %w", err)
	}
	return m.groups.NewNesting(req.ID, req.limits())
}

// signalContainer leaves a SIGTERM to the monitor, which knows the container's processes from podman's. The monitor
// is never killed: it has to remove the container, and each of its waits is bounded.
func (a *attempt) signalContainer(sig unix.Signal) {
	if sig == unix.SIGKILL {
		a.killer.Monitor = a.pid
		a.killer.Kill(a.group)
	}
	_ = a.signalMain(unix.SIGTERM) // ESRCH: it is over
	_ = a.signalMain(unix.SIGCONT)
}

// addContainerFailure makes the result that of a failed start, if the monitor has reported that the container never ran.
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
