package cgroup

import (
	"fmt"
	"log/slog"
	"os/exec"
	"runtime"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"golang.org/x/sys/unix"
)

const waitTimeout = 10 * time.Second

func eventually(t *testing.T, what string, cond func() bool) {
	t.Helper()
	deadline := time.NewTimer(waitTimeout)
	defer deadline.Stop()
	tick := time.NewTicker(2 * time.Millisecond)
	defer tick.Stop()
	for !cond() {
		select {
		case <-deadline.C:
			t.Fatalf("never happened: %s", what)
		case <-tick.C:
		}
	}
}

// flavours returns the hierarchies of this host and, if it has any of cgroup v1, also those alone.
func flavours(t *testing.T) map[string]mounts {
	t.Helper()
	all, err := findMounts()
	if err != nil {
		t.Fatal(err)
	}
	found := map[string]mounts{"as it is": all}
	if len(all.v1) > 0 {
		found["version 1 only"] = mounts{v1: all.v1}
	}
	return found
}

// openTree returns a tree that must be empty at the end of the test.
func openTree(t *testing.T, dir string, m mounts) *Tree {
	t.Helper()
	tree, err := open(t.Context(), dir, m, slog.New(slog.DiscardHandler))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := tree.Close(); err != nil {
			t.Error(err)
		}
	})
	return tree
}

func needTracking(t *testing.T, tree *Tree) {
	t.Helper()
	if tree.Capabilities().Tracking == "none" {
		t.Skipf("this host has no control groups to test: %s", tree.Capabilities().Reason)
	}
}

func needLimits(t *testing.T, tree *Tree, controllers ...string) {
	t.Helper()
	for _, c := range controllers {
		if !slices.Contains(tree.Capabilities().Controllers, c) {
			t.Skipf("this host cannot limit %s: %s", c, tree.Capabilities().Reason)
		}
	}
}

// spawn starts a script in a group on a thread of its own, which ends with it.
func spawn(t *testing.T, g *Group, script string) *exec.Cmd {
	t.Helper()
	cmd := exec.Command("/bin/sh", "-c", script)
	cmd.SysProcAttr = &syscall.SysProcAttr{Setsid: true}
	started := make(chan error)
	go func() {
		runtime.LockOSThread() // and never unlocked
		err := g.Enter(cmd.SysProcAttr)
		if err == nil {
			err = cmd.Start()
		}
		if lerr := g.Leave(); err == nil {
			err = lerr
		}
		started <- err
	}()
	if err := <-started; err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		_ = cmd.Process.Kill() // where the test has stopped early
		_ = cmd.Wait()
	})
	return cmd
}

// groupDirs are all directories below the node's own.
func groupDirs(tree *Tree) (dirs []string) {
	for _, e := range tree.v1 {
		dirs = append(dirs, directories(e.Dir)[1:]...)
	}
	if tree.v2 != nil {
		dirs = append(dirs, directories(tree.v2.limited())[1:]...)
		dirs = append(dirs, directories(tree.v2.plain())[1:]...)
	}
	return dirs
}

// isAlive is false for zombies.
func isAlive(pid int) bool {
	stat := read(fmt.Sprintf("/proc/%d/stat", pid))
	_, state, ok := strings.Cut(stat, ") ")
	return ok && state[0] != 'Z' && unix.Kill(pid, 0) == nil
}
