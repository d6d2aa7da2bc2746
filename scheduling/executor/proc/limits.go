package proc

import (
	"errors"
	"fmt"
	"strings"

	"golang.org/x/sys/unix"

	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/executor/proc/cgroup"
)

// Capabilities reports which limits and process tracking this host supports. The result never changes for a Manager.
func (m *Manager) Capabilities() cgroup.Capabilities { return m.groups.Capabilities() }

// limits returns the request's resource limits in the form that package cgroup uses.
func (r *StartRequest) limits() cgroup.Limits {
	return cgroup.Limits{CPU: r.CPU, Memory: r.Memory, Pids: r.Pids}
}

// group creates the attempt's cgroup. If that fails, an attempt without limits runs without a cgroup. For any other
// attempt, the error becomes a start failure.
func (m *Manager) group(req *StartRequest) (*cgroup.Group, error) {
	if req.Container != nil {
		return m.containerGroup(req)
	}
	limits := req.limits()
	g, err := m.groups.New(req.ID, limits)
	if err != nil && limits.None() {
		m.log.Warn("cannot create a cgroup for an attempt; it runs without one, because it has no resource limits", "attempt", req.ID, "error", err)
		return nil, nil
	}
	return g, err
}

// The values of [Result.StartFailure].
const (
	startLackedGroup = "no_group"
	startFailedOther = "other"
)

// classifyStart returns the Result.StartFailure value for an error before the fork. If the kernel rejects a limit, such
// as more cores than the service has, that counts as the task's mistake and not as a missing cgroup.
func classifyStart(err error) string {
	if errors.Is(err, cgroup.ErrNoGroup) && !errors.Is(err, unix.EINVAL) {
		return startLackedGroup
	}
	return startFailedOther
}

// classifyFork returns the Result.StartFailure value for an error from the fork.
func classifyFork(err error) string {
	if errors.Is(err, unix.EOPNOTSUPP) { // clone3 returns this for a cgroup that cannot contain processes
		return startLackedGroup
	}
	return startFailedOther
}

// LacksGroup reports whether the start failed because its cgroup could not be created or entered, on a host that has
// cgroups.
func (r *Result) LacksGroup() bool {
	if r.Outcome == model.AttemptStartFailed && r.StartFailure == "" {
		return r.textLacksGroup()
	}
	return r.StartFailure == startLackedGroup
}

// textLacksGroup detects a cgroup failure from the error text, because a 0.5.0 supervisor does not set StartFailure.
func (r *Result) textLacksGroup() bool {
	endsWith := func(errno unix.Errno) bool { return strings.HasSuffix(r.Error, ": "+errno.Error()) }
	if strings.HasPrefix(r.Error, "make control group") {
		return !endsWith(unix.EINVAL)
	}
	forkFailed := strings.HasPrefix(r.Error, "cannot start ") && !strings.Contains(r.Error, ": working directory ")
	return forkFailed && endsWith(unix.EOPNOTSUPP)
}

// addVerdict records in the result whether the attempt hit its memory or process limit. An OOM kill fails the attempt
// even if its program exits with 0, because a script may not notice that a part of its work is missing.
func (r *Result) addVerdict(v cgroup.Verdict, l cgroup.Limits) {
	if v.OOM && r.Outcome == model.AttemptSucceeded {
		r.Outcome = model.AttemptFailed
	}
	if v.OOM {
		r.OOM = true
		what := "a process was killed: "
		if r.Signal == "SIGKILL" {
			what = "killed: "
		}
		r.addError(what + whyOOM(v, l))
	}
	if v.PidsRefused && r.Outcome != model.AttemptSucceeded {
		r.addError(fmt.Sprintf("a fork was refused: too many processes (limit %d)", l.Pids))
	}
}

func whyOOM(v cgroup.Verdict, l cgroup.Limits) string {
	if l.Memory == 0 {
		return "the node, or the service that rota runs in, ran out of memory; the task has no memory limit"
	}
	limit := input.RoundedSize(l.Memory)
	if v.AtLimit {
		return fmt.Sprintf("out of memory (limit %s)", limit)
	}
	return fmt.Sprintf("the node, or the service that rota runs in, ran out of memory; the limit of %s was not reached", limit)
}

func (r *Result) addNote(text string) {
	if r.Note != "" && text != "" {
		r.Note += "; "
	}
	r.Note += text
}

func (r *Result) addError(text string) {
	if r.Error != "" {
		r.Error += "; "
	}
	r.Error += text
}
