package proc

import (
	"fmt"
	"slices"
	"strings"
	"time"
)

// noteKill records the time of the first SIGKILL. Once killTimeout has passed since then, it marks the remaining
// processes as unkillable. It is called before each SIGKILL, by the goroutine that supervises the attempt.
func (a *attempt) noteKill() {
	if a.firstKill.IsZero() {
		a.firstKill = time.Now()
	}
	if time.Since(a.firstKill) >= a.killTimeout {
		a.setUnkillable(a.remaining())
	}
}

// setUnkillable records the processes that keep the attempt from ending, and logs them once.
func (a *attempt) setUnkillable(pids []int) {
	names := nameProcesses(pids)
	a.mu.Lock()
	isNew := a.unkillable == "" && names != ""
	a.unkillable = names
	a.mu.Unlock()
	if isNew {
		a.log.Warn("processes cannot be killed, so their attempt counts as running; check for a hung disk or mount", "attempt", a.id, "processes", names)
	}
}

// unkillableNames returns the process names that setUnkillable has recorded, or "" if the attempt is not running.
func (a *attempt) unkillableNames() string {
	a.mu.Lock()
	defer a.mu.Unlock()
	if a.state != Running {
		return ""
	}
	return a.unkillable
}

// onlyUnkillable reports whether there are live attempts, and all of them wait for unkillable processes.
func (m *Manager) onlyUnkillable() bool {
	live := slices.DeleteFunc(m.all(), func(a *attempt) bool { return !a.live() })
	return len(live) > 0 && !slices.ContainsFunc(live, func(a *attempt) bool { return a.unkillableNames() == "" })
}

func nameProcesses(pids []int) string {
	var names []string
	for _, pid := range pids[:min(len(pids), maxNamed)] {
		names = append(names, fmt.Sprintf("%s (pid %d)", commandOf(pid), pid))
	}
	if len(pids) > maxNamed {
		names = append(names, "...")
	}
	return strings.Join(names, ", ")
}
