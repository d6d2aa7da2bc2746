package doctor

import (
	"os"
	"testing"
)

func TestTheAgentMayOwnItsKey(t *testing.T) {
	const agentID, otherID = "54321", "54322"
	m := &machine{}
	m.cfg.DataDir = t.TempDir()
	key := write(t, nil, 0o600)
	for _, path := range []string{m.cfg.DataDir, key} {
		_ = os.Chown(path, 54321, 54321) // without root, both keep the current user, which serves as well
	}
	uid, gid := m.agentAccount()
	if os.Geteuid() == 0 && uid != agentID {
		t.Errorf("the agent's user is %s, want the owner of its data directory", uid)
	}
	if who := otherReaders(key, uid, gid); who != "" {
		t.Errorf("%s is reported, although it is the agent's", who)
	}
	if who := otherReaders(key, otherID, otherID); who != "user "+userName(uid) {
		t.Errorf("for an agent of another user, the reader is %q", who)
	}
}
