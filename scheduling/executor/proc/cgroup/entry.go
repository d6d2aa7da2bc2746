package cgroup

import (
	"errors"
	"fmt"
	"path/filepath"
	"strconv"
	"strings"
)

// Entry says how a process comes into a group, as plain data: another process of
// ours, which forks in this one's stead, can use it.
type Entry struct {
	// V2 is the directory in which clone3 makes the process; empty: none.
	V2 string
	// Tracked is the directory by which the group's processes are found.
	Tracked string
	// V1 are the directories that the thread which forks goes through.
	V1 []Passage
	// PidsDir is the version 1 directory whose limit still holds a place for that
	// thread, and Pids the limit without it; empty: none.
	PidsDir string
	Pids    int64
}

// Passage is a version 1 directory and the one to go back to.
type Passage struct{ Dir, Home string }

// Entry returns the way into the group, for another process. This one must not
// use Enter after that.
func (g *Group) Entry() (e Entry) {
	if g == nil {
		return e
	}
	if g.fd >= 0 {
		e.V2 = g.dirs[0]
		g.release()
	}
	e.V1, e.Tracked = g.enter, g.dirs[0]
	if g.pidsV1 {
		e.PidsDir, e.Pids = g.pids, g.limits.Pids
	}
	return e
}

// Open returns a group that only Enter and Leave may be called on; nil where
// there is no group.
func (e Entry) Open() (*Group, error) {
	if e.V2 == "" && len(e.V1) == 0 {
		return nil, nil
	}
	g := &Group{fd: -1, enter: e.V1, limits: Limits{Pids: e.Pids}, pids: e.PidsDir, pidsV1: e.PidsDir != ""}
	if e.V2 == "" {
		return g, nil
	}
	return g, g.open(e.V2)
}

// Release moves a process from the group to the groups of the calling process.
func (e Entry) Release(pid int) error {
	var homes []string
	for _, passage := range e.V1 {
		homes = append(homes, passage.Home)
	}
	if e.V2 != "" {
		mount, inside := strings.CutSuffix(e.V2, unifiedPath(strconv.Itoa(pid)))
		if !inside || mount == e.V2 {
			return fmt.Errorf("process %d is not in the cgroup %s", pid, e.V2)
		}
		homes = append(homes, filepath.Join(mount, unifiedPath("self")))
	}
	var errs error
	for _, home := range homes {
		errs = errors.Join(errs, write(filepath.Join(home, "cgroup.procs"), strconv.Itoa(pid)))
	}
	return errs
}

// unifiedPath returns the path of a process's group within the cgroup v2 hierarchy, or "" if the process is gone.
func unifiedPath(pid string) string {
	for line := range strings.Lines(read("/proc/" + pid + "/cgroup")) {
		if path, ok := strings.CutPrefix(line, "0::"); ok {
			return strings.TrimSpace(path)
		}
	}
	return ""
}
