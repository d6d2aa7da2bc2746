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
	"github.com/rota-scheduler/rota/membership"
	"github.com/rota-scheduler/rota/membership/raftnode"
)

func TestAnIdentityNeedsItsState(t *testing.T) {
	const clusterID = "44444444-4444-4444-8444-444444444444"
	tests := map[string]struct {
		raftFile              string // in the directory raft, which does not exist if this is empty
		joined, kept, refused bool
	}{
		"intact":                      {raftFile: "raft.db", joined: true, kept: true},
		"moved away":                  {joined: true},
		"emptied":                     {raftFile: "raft.lock", joined: true, kept: true, refused: true},
		"emptied, and of no cluster":  {raftFile: "raft.lock"},
		"stopped before Raft started": {},
	}
	for name, tt := range tests {
		t.Run(name, func(t *testing.T) {
			dir := t.TempDir()
			a := &Agent{runner: runner{cfg: config.Config{DataDir: dir, BootstrapExpect: 1}}, cluster: &cluster{logger: slog.New(slog.DiscardHandler)}}
			old, err := membership.LoadIdentity(dir, false)
			if tt.joined {
				err = errors.Join(err, membership.JoinCluster(dir, clusterID))
			}
			if tt.raftFile != "" {
				err = errors.Join(err, os.Mkdir(a.cfg.RaftDir(), 0o700), os.WriteFile(filepath.Join(a.cfg.RaftDir(), tt.raftFile), nil, 0o600))
			}
			if err != nil {
				t.Fatal(err)
			}
			if _, err := a.loadIdentity(); errors.Is(err, raftnode.ErrCorrupt) != tt.refused {
				t.Errorf("got %v, want a refusal: %t", err, tt.refused)
			}
			if id, err := membership.ReadNodeID(dir); (id == old.ID) != tt.kept || err != nil {
				t.Errorf("the ID was %s and is %s, %v; want it kept: %t", old.ID, id, err, tt.kept)
			}
			if former, _, err := membership.FormerCluster(dir); (former == clusterID) != (tt.joined && !tt.kept) || err != nil {
				t.Errorf("the former cluster is %q, %v", former, err)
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
