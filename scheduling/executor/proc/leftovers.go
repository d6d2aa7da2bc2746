package proc

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
)

// maxNamed is the maximum number of process names in a message about leftover or unkillable processes.
const maxNamed = 5

// noteLeft records which processes outlived the main process, before they are killed. The note tells a user who started
// a daemon in a job why it is not running. An attempt that was being killed anyway gets no note. Only the goroutine
// that supervises the attempt may call noteLeft.
func (a *attempt) noteLeft() {
	a.mu.Lock()
	asked := a.reason != ""
	a.mu.Unlock()
	if asked || a.left != "" || a.container {
		return
	}
	var names []string
	count := 0
	for _, pid := range a.remaining() {
		if p, there := readStat(pid); !there || p.dead() || pid == a.pid {
			continue
		}
		count++
		if name := commandOf(pid); name != "" && !slices.Contains(names, name) && len(names) < maxNamed {
			names = append(names, name)
		}
	}
	switch count {
	case 0:
		return
	case 1:
		a.left = "it left a process behind, which was ended with it"
	default:
		a.left = fmt.Sprintf("it left %d processes behind, which were ended with it", count)
	}
	if len(names) > 0 {
		a.left += ": " + strings.Join(names, ", ")
	}
}

// remaining returns the PIDs of the attempt's processes. For an isolated attempt, it can find them only through a cgroup.
func (a *attempt) remaining() []int {
	members := a.loginProcesses()
	if a.group == nil && a.control == nil {
		found, _ := a.orphan.members(&a.identity) // an error only shortens the list
		members = append(members, found...)
	}
	pids := a.group.Members()
	for _, p := range members {
		pids = append(pids, p.pid)
	}
	slices.Sort(pids)
	return slices.Compact(pids)
}

// commandOf returns the name of a process, as ps shows it.
func commandOf(pid int) string {
	var buf [64]byte
	n, err := readProc("/proc/"+strconv.Itoa(pid)+"/comm", buf[:])
	if err != nil {
		return ""
	}
	return strings.ToValidUTF8(strings.TrimSpace(string(buf[:n])), "\uFFFD")
}
