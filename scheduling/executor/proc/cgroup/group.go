package cgroup

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"

	"golang.org/x/sys/unix"
)

// Group is the control group of one attempt: a directory in one or more
// hierarchies. A nil Group is an attempt without one; every method may be called
// on it. The methods of one Group must not be called concurrently.
type Group struct {
	limits Limits
	slots  *slots
	slot   *slot     // the reusable cgroup, or nil for a dedicated one
	dirs   []string  // the first directory is used to track the group
	enter  []Passage // in version 1, how a thread enters the group
	fd     int       // in version 2, the descriptor for clone3, or -1; it belongs to the slot, if there is one
	memory string    // the directory that has the memory limit, or ""
	pids   string
	nested *nestedOOM // nil unless the attempt may create groups of version 1 below its own
	pidsV1 bool       // the process limit still includes the thread that forks
}

// open lets processes be born in a version 2 directory of the group.
func (g *Group) open(dir string) (err error) {
	g.fd, err = openFD(dir, unix.O_RDONLY|unix.O_DIRECTORY)
	return err
}

// openFD returns a descriptor, or -1 and an error.
func openFD(path string, flags int) (int, error) {
	fd, err := unix.Open(path, flags|unix.O_CLOEXEC, 0)
	if err != nil {
		return -1, &fs.PathError{Op: "open", Path: path, Err: err}
	}
	return fd, nil
}

func (g *Group) add(dir string) error {
	if err := os.Mkdir(dir, 0o755); err != nil && !errors.Is(err, os.ErrExist) {
		return err
	}
	g.dirs = append(g.dirs, dir)
	return nil
}

// limit sets the limits of one controller.
func (g *Group) limit(controller, dir string, version int) error {
	for _, s := range g.limits.settings(controller, version) {
		err := write(filepath.Join(dir, s.file), s.value)
		if err != nil && !(s.optional && errors.Is(err, unix.ENOENT)) {
			return fmt.Errorf("set %s limit: %w", controller, err)
		}
	}
	switch controller {
	case "memory":
		g.memory = dir
	case "pids":
		g.pids, g.pidsV1 = dir, version == 1
	}
	return nil
}

// Enter makes the next fork of the calling thread, which must be locked, be
// born in the group. Leave must follow, whatever Enter returns.
func (g *Group) Enter(attr *syscall.SysProcAttr) error {
	if g == nil {
		return nil
	}
	if g.fd >= 0 {
		attr.UseCgroupFD, attr.CgroupFD = true, g.fd
	}
	for _, e := range g.enter {
		if err := write(filepath.Join(e.Dir, "tasks"), "0"); err != nil { // 0: the thread that writes
			return fmt.Errorf("enter control group: %w", err)
		}
	}
	return nil
}

// Leave takes the thread back to where it was.
func (g *Group) Leave() error {
	if g == nil {
		return nil
	}
	g.release()
	var errs error
	for _, e := range g.enter {
		if err := write(filepath.Join(e.Home, "tasks"), "0"); err != nil {
			errs = errors.Join(errs, fmt.Errorf("leave control group: %w", err))
		}
	}
	if g.pidsV1 {
		errs = errors.Join(errs, write(filepath.Join(g.pids, "pids.max"), strconv.FormatInt(g.limits.Pids, 10)))
	}
	return errs
}

func (g *Group) release() {
	if g.fd >= 0 && g.slot == nil {
		unix.Close(g.fd)
	}
	g.fd = -1
}

// Members lists the processes in the group.
func (g *Group) Members() []int {
	if g == nil || len(g.dirs) == 0 {
		return nil
	}
	return members(g.dirs[0])
}

// Signal sends signals to the processes in the group for which skip returns false. It lists them before it sends the
// first signal, so it spares processes that are started in response.
func (g *Group) Signal(skip func(pid int) bool, sigs ...unix.Signal) {
	if g != nil && len(g.dirs) > 0 {
		signal(g.dirs[0], skip, sigs...)
	}
}

// Kill sends SIGKILL to everything in the group, and does not wait.
func (g *Group) Kill() {
	if g != nil && len(g.dirs) > 0 {
		if g.slot != nil {
			g.slot.killed = true
		}
		kill(g.dirs[0])
	}
}

// Verdict says what the limits have done so far.
func (g *Group) Verdict() (v Verdict) {
	if g == nil {
		return v
	}
	if g.memory != "" {
		v.OOM, v.AtLimit = g.outOfMemory()
	}
	if g.pids != "" {
		v.PidsRefused = counter(read(filepath.Join(g.pids, "pids.events")), "max") > 0
	}
	return v
}

// outOfMemory reports whether the kernel killed a process of the group for want of
// memory, which it counts also where others were short of it, and whether the group's own limit was
// reached, which it counts for the group and those below alone.
func (g *Group) outOfMemory() (killed, atLimit bool) {
	of := func(file string) string { return read(filepath.Join(g.memory, file)) }
	if events := of("memory.events"); events != "" { // version 2
		return counter(events, "oom_kill") > 0, counter(events, "oom") > 0
	}
	if counter(of("memory.oom_control"), "oom_kill") == 0 && !g.nested.killed() {
		return false, false
	}
	// Newer kernels do not count failures to stay within a limit of version 1. The most that
	// was in use then shows it: what the killer was called for is a few pages at most.
	const pages = 8
	for _, what := range []string{"memory.", "memory.memsw."} { // without and with swap
		limit, most := number(of(what+"limit_in_bytes")), number(of(what+"max_usage_in_bytes"))
		if number(of(what+"failcnt")) > 0 || limit > 0 && most > limit-pages*int64(os.Getpagesize()) {
			return true, true
		}
	}
	return true, false
}

// number returns the content of a file that is one number; 0 if it is none.
func number(content string) int64 {
	n, err := strconv.ParseInt(strings.TrimSpace(content), 10, 64)
	if err != nil {
		return 0
	}
	return n
}

// Remove removes the group if nothing is in it any more, and reports whether that
// is so. A Group that is nil is gone.
func (g *Group) Remove() (gone bool) {
	if g == nil {
		return true
	}
	g.release()
	g.nested.close()
	g.nested = nil
	if g.slot != nil {
		if !g.slots.give(g.slot) {
			return false
		}
		g.slot, g.dirs = nil, g.dirs[1:] // it may be another attempt's by now
	}
	for len(g.dirs) > 0 {
		if !remove(g.dirs[0]) {
			return false
		}
		g.dirs = g.dirs[1:]
	}
	return true
}
