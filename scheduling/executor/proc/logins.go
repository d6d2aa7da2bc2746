package proc

import (
	"cmp"
	"errors"
	"os"
	"path/filepath"
	"slices"

	"golang.org/x/sys/unix"

	"github.com/rota-scheduler/rota/scheduling/executor/proc/cgroup"
)

// loginPaths holds the locations of systemd-logind's login sessions. Through pam_systemd, a program such as su moves
// to the cgroup of a new login session. Its command then lacks the cgroup, the session and the marker of its attempt.
type loginPaths struct {
	// state is logind's session directory. logind renames a file into it before it lets a login proceed.
	state string
	// groups are patterns for the cgroups of login sessions.
	groups []string
}

// hostLogins returns the paths of login sessions for cgroup v2 and v1. It returns nil unless this process runs as root,
// because only root can kill the processes in other users' sessions.
func hostLogins() *loginPaths {
	if os.Geteuid() != 0 {
		return nil
	}
	const sessions = "/user.slice/user-*.slice/session-*.scope"
	return &loginPaths{state: "/run/systemd/sessions", groups: []string{"/sys/fs/cgroup" + sessions, "/sys/fs/cgroup/systemd" + sessions}}
}

// followLogins assigns new login sessions to the attempts that open them, until Close. It waits for events instead of
// polling, because a session can be traced to its attempt only while the program that opened it is alive.
func (m *Manager) followLogins(paths *loginPaths) error {
	if paths == nil || errors.Is(unix.Access(paths.state, unix.F_OK), unix.ENOENT) {
		return nil
	}
	fd, err := unix.InotifyInit1(unix.IN_CLOEXEC | unix.IN_NONBLOCK)
	if err != nil {
		return os.NewSyscallError("inotify_init1", err)
	}
	events := os.NewFile(uintptr(fd), paths.state)
	if _, err := unix.InotifyAddWatch(fd, paths.state, unix.IN_MOVED_TO); err != nil {
		events.Close()
		return os.NewSyscallError("inotify_add_watch", err)
	}
	seen := make(map[cgroup.Ref]bool)
	for _, group := range paths.list() {
		seen[group] = true // an existing session belongs to no attempt, and may contain this process
	}
	m.ticker.Go(func() {
		<-m.quit
		events.Close()
	})
	m.ticker.Go(func() {
		buf := make([]byte, 4096)
		for {
			if _, err := events.Read(buf); err != nil {
				return
			}
			current := make(map[cgroup.Ref]bool)
			for _, group := range paths.list() {
				current[group] = seen[group] || m.assignLogin(group)
			}
			seen = current
		}
	})
	return nil
}

func (p *loginPaths) list() (groups []cgroup.Ref) {
	for _, pattern := range p.groups {
		dirs, _ := filepath.Glob(pattern) // fails only for a bad pattern
		for _, dir := range dirs {
			groups = append(groups, cgroup.RefTo(dir))
		}
	}
	return groups
}

// assignLogin gives a login session to the attempt that owns its oldest process, if there is such an attempt. It
// returns false if the session has no process yet.
func (m *Manager) assignLogin(group cgroup.Ref) bool {
	members := processesIn(group)
	if len(members) == 0 {
		return false
	}
	a := m.ownerOf(slices.MinFunc(members, func(p, q procStat) int { return cmp.Compare(p.start, q.start) }))
	if a == nil {
		return true
	}
	a.mu.Lock()
	a.logins = append(slices.DeleteFunc(a.logins, func(old cgroup.Ref) bool { return !old.Exists() }), group)
	a.mu.Unlock()
	if err := m.journal.append(record{Op: opLogin, ID: a.id, Mark: m.mark(a.id), Group: group}); err != nil {
		m.log.Warn("cannot record that a task has opened a login session, as su does; if the supervisor crashes, the session's processes will not be killed", "attempt", a.id, "error", err)
	}
	return true
}

// ownerOf returns the live attempt from which a process descends, or nil.
func (m *Manager) ownerOf(p procStat) *attempt {
	for p.ppid != m.orphans.self {
		parent, ok := readStat(p.ppid)
		if !ok {
			return nil
		}
		p = parent
	}
	mark, _ := markerOf(p.pid, make([]byte, maxEnvironBytes))
	for _, a := range m.all() {
		pid := a.status().PID
		if pid != 0 && pid == p.session || a.live() && mark == m.mark(a.id) {
			return a
		}
	}
	return nil
}

// loginProcesses returns the processes in the attempt's login sessions.
func (a *attempt) loginProcesses() []procStat {
	a.mu.Lock()
	groups := slices.Clone(a.logins)
	a.mu.Unlock()
	return processesIn(groups...)
}

func processesIn(groups ...cgroup.Ref) (found []procStat) {
	for _, group := range groups {
		for _, pid := range group.Members() {
			if p, ok := readStat(pid); ok {
				found = append(found, p)
			}
		}
	}
	return found
}
