package cluster

import (
	"fmt"
	"os"
	"os/exec"
	"runtime"
	"syscall"
	"testing"
)

// MainApart is [Main] for a package whose tests need networks or mounts: it runs
// them in a process with a network and mounts of its own, which end with it.
//
// Where that is impossible the tests run in this process. Each of them must therefore begin
// with [NeedNetworks] or [CheckNetworks].
func MainApart(m *testing.M) int {
	if os.Getenv(networkVariable) != "" || CheckNetworks() != nil {
		return Main(m)
	}
	return withBuildDir(func() int {
		if err := apart(); err != nil {
			fmt.Fprintf(os.Stderr, "the tests in a network of their own: %v; set %s=1 to skip them on a machine that cannot have one\n", err, withoutVariable)
			return 1
		}
		return 0
	})
}

func apart() error {
	// A build may download modules, which is impossible in the other process.
	if _, err := program(); err != nil {
		return err
	}
	runtime.LockOSThread() // the parent-death signal comes when this thread ends
	defer runtime.UnlockOSThread()
	cmd := exec.Command(os.Args[0], os.Args[1:]...)
	cmd.Env = append(os.Environ(), networkVariable+"=1")
	cmd.Stdout, cmd.Stderr = os.Stdout, os.Stderr
	cmd.SysProcAttr = &syscall.SysProcAttr{
		// Unshared, not cloned: then the mounts are made private first.
		Unshareflags: syscall.CLONE_NEWNET | syscall.CLONE_NEWNS, Pdeathsig: syscall.SIGKILL,
	}
	return cmd.Run()
}
