package cgroup

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"golang.org/x/sys/unix"

	"github.com/rota-scheduler/rota/fsm/disk/atomicfile"
)

const (
	placesName = "cgroups" // in the node's own directory
	namePrefix = "rota-"
	sweepPause = 5 * time.Millisecond
	holdTries  = 100 // each node that starts at the same time can defeat one try
	idLength   = 26  // of rand.Text
)

// places is a file: the node's id, then every directory that it has made groups
// in, one a line. A node that is started elsewhere on the host the next time
// (by hand, by a service) still finds what its predecessor left.
type places struct {
	path string
	id   string
	dirs []string
	held []*os.File // the directories in use, locked: see clear
}

func openPlaces(path string) (*places, error) {
	b, err := os.ReadFile(path)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, fmt.Errorf("read the locations of cgroups: %w", err)
	}
	p := &places{path: path}
	lines := strings.Split(strings.TrimSpace(string(b)), "\n")
	if isGenerated(lines[0]) { // a damaged file must not name other people's groups
		p.id, p.dirs = lines[0], lines[1:]
		return p, nil
	}
	p.id = rand.Text()
	return p, nil
}

// isGenerated reports whether an id has the form of those that are drawn here. A
// group of anybody else may well be called rota-something.
func isGenerated(id string) bool {
	return len(id) == idLength && strings.Trim(id, "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567") == ""
}

func (p *places) name() string { return namePrefix + p.id }

// make makes a directory for groups, on record before it exists.
func (p *places) make(base string) error {
	known := false
	for _, d := range p.dirs {
		known = known || d == base
	}
	if !known {
		p.dirs = append(p.dirs, base)
		if err := p.save(); err != nil {
			return err
		}
	}
	for range holdTries {
		if err := os.Mkdir(base, 0o755); err != nil && !errors.Is(err, fs.ErrExist) {
			return fmt.Errorf("make control group: %w", err)
		}
		if p.hold(base) {
			p.clear(filepath.Dir(base))
			return nil
		}
	}
	return fmt.Errorf("create cgroup: %s could not be locked in %d tries", base, holdTries)
}

// hold locks a directory so that other nodes do not take it for abandoned. It returns false if one of them has removed
// the directory first.
func (p *places) hold(base string) bool {
	f, err := os.Open(base)
	if err != nil {
		return false
	}
	if unix.Flock(int(f.Fd()), unix.LOCK_SH) != nil || !isAtItsPath(f) {
		f.Close()
		return false
	}
	p.held = append(p.held, f)
	return true
}

// clear removes what nodes have left that were killed and never came back, in
// the same group. It touches neither what a living node holds nor what holds a
// process.
func (p *places) clear(parent string) {
	names, err := filepath.Glob(filepath.Join(parent, namePrefix+"*"))
	if err != nil {
		return // not reached: the pattern is well formed
	}
	for _, dir := range names {
		id := strings.TrimPrefix(filepath.Base(dir), namePrefix)
		if id == p.id || !isGenerated(id) || !isCgroup(dir) {
			continue
		}
		f, err := os.Open(dir)
		if err != nil {
			continue
		}
		removeIfAbandoned(f)
		f.Close()
	}
}

// removeIfAbandoned removes an open directory unless a node holds it or it contains a process.
func removeIfAbandoned(dir *os.File) {
	if unix.Flock(int(dir.Fd()), unix.LOCK_EX|unix.LOCK_NB) == nil && isAtItsPath(dir) && len(members(dir.Name())) == 0 {
		remove(dir.Name())
	}
}

// isAtItsPath reports whether the path of an open directory still leads to it. A directory may have been removed and
// created again since it was opened, and a lock on the old directory says nothing about the new one.
func isAtItsPath(dir *os.File) bool {
	opened, err := dir.Stat()
	if err != nil {
		return false
	}
	current, err := os.Lstat(dir.Name())
	return err == nil && os.SameFile(opened, current)
}

func (p *places) release() {
	for _, f := range p.held {
		f.Close()
	}
	p.held = nil
}

func (p *places) save() error {
	content := p.id + "\n" + strings.Join(p.dirs, "\n") + "\n"
	// No fsync: this can run while a job starts, and cgroups do not survive a reboot.
	if err := atomicfile.Write(p.path, []byte(content), atomicfile.Options{Perm: 0o640, NoSync: true, SingleWriter: true}); err != nil {
		return fmt.Errorf("record the location of cgroups: %w", err)
	}
	return nil
}

// sweep kills and removes everything that a predecessor left, and returns the directories that remain after
// KillTimeout. If any remain, the node takes a new ID, so that no new attempt shares a group with an old one.
func (p *places) sweep(ctx context.Context) (left []string, err error) {
	left = slices.DeleteFunc(slices.Clone(p.dirs), func(dir string) bool {
		return filepath.Base(dir) != p.name() || !isCgroup(dir) // gone, or damage
	})
	t := time.NewTicker(sweepPause)
	defer t.Stop()
	deadline := time.Now().Add(KillTimeout)
	for {
		left = slices.DeleteFunc(left, remove)
		if len(left) == 0 {
			return nil, nil
		}
		for _, dir := range left {
			kill(dir)
		}
		if time.Now().After(deadline) {
			p.id, p.dirs = rand.Text(), nil
			return left, nil
		}
		select {
		case <-t.C:
		case <-ctx.Done():
			return nil, fmt.Errorf("cgroup %s from an earlier start still has %d processes: %w", left[0], len(members(left[0])), ctx.Err())
		}
	}
}

// isCgroup reports whether a directory is a control group and nothing else.
func isCgroup(dir string) bool {
	var st unix.Statfs_t
	if unix.Statfs(dir, &st) != nil {
		return false
	}
	return st.Type == unix.CGROUP2_SUPER_MAGIC || st.Type == unix.CGROUP_SUPER_MAGIC
}
