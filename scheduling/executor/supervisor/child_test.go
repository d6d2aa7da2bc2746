package supervisor

import (
	"fmt"
	"strconv"
	"strings"
	"syscall"
	"testing"
)

// TestChildSignalIsMuted: caught, it would wake a thread at each end; ignored, it would take the exit status along.
func TestChildSignalIsMuted(t *testing.T) {
	w := newWorld(t)
	w.agent(1)
	for _, line := range lines(t, fmt.Sprintf("/proc/%d/status", w.cmd.Process.Pid)) {
		name, value, _ := strings.Cut(line, ":\t")
		if name != "SigCgt" && name != "SigIgn" {
			continue
		}
		if set, err := strconv.ParseUint(value, 16, 64); err != nil || set&(1<<(syscall.SIGCHLD-1)) != 0 {
			t.Errorf("SIGCHLD is in %s %s (%v)", name, value, err)
		}
	}
}
