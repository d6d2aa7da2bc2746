package uplink

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/rota-scheduler/rota/membership/datadir"
	"github.com/rota-scheduler/rota/membership/worker/wire"
)

func TestTheLatestRefusalIsKeptUntilASessionOpens(t *testing.T) {
	dir := t.TempDir()
	u, primary, _ := twoSessions(t, new(int64))
	u.cfg.Identity = &Identity{path: filepath.Join(dir, datadir.WorkerFile)}
	refuse := func(refusal wire.Refusal, want string) os.FileInfo {
		t.Helper()
		if u.saveRefusal(&refusal); ReadRefusal(dir) != want {
			t.Fatalf("after %+v the reason is %q, want %q", refusal, ReadRefusal(dir), want)
		}
		info, _ := os.Stat(filepath.Join(dir, datadir.RefusalFile))
		return info
	}
	u.primary, u.standby = nil, nil
	refusal := wire.Refusal{Reason: "another cluster"}
	if first := refuse(refusal, refusal.Reason); !os.SameFile(first, refuse(refusal, refusal.Reason)) {
		t.Error("the same reason was written again")
	}
	refuse(wire.Refusal{Reason: "name taken"}, "name taken")
	u.primary = primary
	u.clearRefusal()
	refuse(wire.Refusal{Reason: "the standby is behind"}, "")
	refuse(wire.Refusal{Reason: "removed", Final: true}, "removed")
}
