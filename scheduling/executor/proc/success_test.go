package proc

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

// A kill is decided, and the program exits with 0 before any signal reaches it.
func TestASuccessBeforeTheSignalIsNoKill(t *testing.T) {
	bothWays(t, func(t *testing.T, h *harness) {
		for _, reason := range []string{ReasonExpired, ReasonFenced, ReasonLost, ReasonClosed, ReasonTimeout} {
			release := filepath.Join(t.TempDir(), "release")
			h.start(shell(reason, "until [ -e "+release+" ]; do sleep 0.01; done"))
			h.mu.Lock()
			a := h.attempts[reason]
			h.mu.Unlock()
			eventually(t, "the attempt runs", func() bool { return a.status().State == Running })
			func() { // no signal is sent while the lock is held
				a.mu.Lock()
				defer a.mu.Unlock()
				a.reason = reason
				if err := os.WriteFile(release, nil, 0o600); err != nil {
					t.Fatal(err)
				}
				eventually(t, "the program exits", func() bool { return hasExited(a.pidfd) })
			}()
			if got := h.result(); got.Outcome != model.AttemptSucceeded || got.Reason != "" {
				t.Errorf("%s: the result is %+v", reason, got)
			}
		}
	})
}

// A program that handles SIGTERM may exit with 0 although its work is unfinished.
func TestExitCodeZeroAfterSIGTERMIsAKill(t *testing.T) {
	bothWays(t, func(t *testing.T, h *harness) {
		ready := filepath.Join(t.TempDir(), "ready")
		h.start(shell("a", "trap 'exit 0' TERM; : > "+ready+"; while :; do sleep 0.01; done"))
		eventually(t, "the trap is set", func() bool { _, err := os.Stat(ready); return err == nil })
		if err := h.Kill(ctx, "a", ReasonFenced); err != nil {
			t.Fatal(err)
		}
		if got := h.result(); got.ExitCode != 0 || got.Outcome != model.AttemptKilled {
			t.Errorf("the result is %+v", got)
		}
	})
}
