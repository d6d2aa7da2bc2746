package agent

import (
	"errors"
	"log/slog"
	"net"
	"os"
	"path/filepath"
	"syscall"
	"testing"

	"github.com/rota-scheduler/rota/cmd/rota/agent/config"
)

// TestAnIdentityNeedsItsState: a node that lost only its raft state must not vote
// under the identity that had it.
func TestAnIdentityNeedsItsState(t *testing.T) {
	for name, tt := range map[string]struct{ raft, kept bool }{
		"state there": {raft: true, kept: true}, "state gone": {},
	} {
		t.Run(name, func(t *testing.T) {
			a := &Agent{runner: runner{cfg: config.Config{DataDir: t.TempDir()}}, cluster: &cluster{logger: slog.New(slog.DiscardHandler)}}
			id := filepath.Join(a.cfg.DataDir, "node-id")
			if err := os.WriteFile(id, []byte("x"), 0o600); err != nil {
				t.Fatal(err)
			}
			if tt.raft {
				if err := os.Mkdir(a.cfg.RaftDir(), 0o700); err != nil {
					t.Fatal(err)
				}
			}
			if err := a.dropIdentityWithoutState(); err != nil {
				t.Fatal(err)
			}
			if _, err := os.Stat(id); (err == nil) != tt.kept {
				t.Errorf("the identity is there: %v, want %v", err == nil, tt.kept)
			}
			if err := a.dropIdentityWithoutState(); err != nil {
				t.Errorf("a second time: %v", err)
			}
		})
	}
}

// TestAForbiddenPortIsAMistakeInTheSettings, while one that is taken may be free later.
func TestAForbiddenPortIsAMistakeInTheSettings(t *testing.T) {
	for cause, lasting := range map[error]bool{syscall.EACCES: true, syscall.EADDRINUSE: false} {
		a := &Agent{runner: runner{seams: Seams{Listen: func(string) (net.Listener, error) {
			return nil, &net.OpError{Op: "listen", Err: os.NewSyscallError("bind", cause)}
		}}}}
		if _, err := a.listen("--http-port", "127.0.0.1:80"); err == nil || errors.Is(err, config.ErrBadConfig) != lasting {
			t.Errorf("%v: %v", cause, err)
		}
	}
}
