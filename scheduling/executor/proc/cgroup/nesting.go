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
	if g.nested, err = watchNested(g.memory); err != nil {
		t.Discard(g)
		return nil, fmt.Errorf("%w: %w", ErrNoGroup, err)
	}
	return g, nil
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
