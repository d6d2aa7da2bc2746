package cluster

import (
	"errors"
	"os/exec"
	"runtime"
	"sync"
	"syscall"
	"testing"
)

func TestProcessOutlivesOtherThreads(t *testing.T) {
	for range 10 {
		cmd := exec.CommandContext(t.Context(), "sleep", "60")
		var all sync.WaitGroup
		all.Go(func() { StartProcess(t, cmd) })
		all.Wait()
		for range 50 {
			all.Go(runtime.LockOSThread) // the thread ends with the goroutine
			all.Wait()
		}
		_ = cmd.Process.Signal(syscall.SIGTERM) // the status shows which signal came first
		if exit, ok := errors.AsType[*exec.ExitError](cmd.Wait()); !ok || exit.Sys().(syscall.WaitStatus).Signal() != syscall.SIGTERM {
			t.Fatalf("the process has ended with %v, want SIGTERM", exit)
		}
	}
}
