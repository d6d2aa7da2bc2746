package cgroup

import (
	"fmt"
	"path/filepath"

	"golang.org/x/sys/unix"
)

// NewNesting is New for an attempt that may make groups below its own, as runc does. That keeps to the groups of
// version 1 and leaves that of version 2, so a host that has both tracks such an attempt by version 1.
func (t *Tree) NewNesting(name string, limits Limits) (*Group, error) {
	g, err := t.newGroup(name, limits, t.tracker() != "")
	if err != nil || g == nil || g.memory == "" || !exists(filepath.Join(g.memory, "memory.oom_control")) {
		return g, err
	}
	if err := g.watchOOM(); err != nil {
		t.Discard(g)
		return nil, fmt.Errorf("%w: %w", ErrNoGroup, err)
	}
	return g, nil
}

// watchOOM has the kernel report when a group of version 1 runs out of memory. It counts a kill only in the group of
// the victim, which may be gone before it is read.
func (g *Group) watchOOM() error {
	control, err := openFD(filepath.Join(g.memory, "memory.oom_control"), unix.O_RDONLY)
	if err != nil {
		return err
	}
	defer unix.Close(control)
	events, err := unix.Eventfd(0, unix.EFD_CLOEXEC|unix.EFD_NONBLOCK)
	if err != nil {
		return fmt.Errorf("watch for out-of-memory events: %w", err)
	}
	g.oomEvents = &events
	return write(filepath.Join(g.memory, "cgroup.event_control"), fmt.Sprintf("%d %d", events, control))
}

// sawOOM reports whether watchOOM has had a report.
func (g *Group) sawOOM() bool {
	if g.oomEvents == nil {
		return false
	}
	for {
		n, err := unix.Poll([]unix.PollFd{{Fd: int32(*g.oomEvents), Events: unix.POLLIN}}, 0) //nolint:gosec // descriptors are small
		if err != unix.EINTR {
			return n > 0
		}
	}
}

func (g *Group) unwatchOOM() {
	if g.oomEvents != nil {
		unix.Close(*g.oomEvents)
		g.oomEvents = nil
	}
}

// Hold returns a group that Members, Signal and Kill may be called on, for the life of this process. It never is a later
// group of the same name.
func (e Entry) Hold() (*Group, error) {
	fd, err := openFD(e.Tracked, unix.O_RDONLY|unix.O_DIRECTORY)
	if err != nil {
		return nil, err
	}
	return &Group{fd: -1, dirs: []string{fmt.Sprintf("/proc/self/fd/%d/.", fd)}}, nil
}
