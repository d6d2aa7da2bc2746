package cgroup

import (
	"os"
	"os/exec"
	"slices"
	"testing"
)

func TestParentsGetTheirSignalsFirst(t *testing.T) {
	child := exec.CommandContext(t.Context(), "sleep", "300")
	if err := child.Start(); err != nil {
		t.Fatal(err)
	}
	defer func() {
		_ = child.Process.Kill()
		_ = child.Wait()
	}()
	want := []int{os.Getppid(), os.Getpid(), child.Process.Pid}
	if got := parentsFirst([]int{want[2], want[0], want[1]}); !slices.Equal(got, want) {
		t.Errorf("the order is %v, want %v", got, want)
	}
}
