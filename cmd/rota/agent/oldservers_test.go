package agent

import (
	"testing"

	"github.com/rota-scheduler/rota/membership"
)

func TestOldServersAreNamed(t *testing.T) {
	member := func(name string, status membership.Status, format int) membership.Member {
		return membership.Member{Name: name, Status: status, Attributes: membership.Attributes{HTTPAddr: name + ":7700", Version: "v1", FormatVersion: format}}
	}
	members := []membership.Member{member("n1", membership.StatusAlive, 9), member("n2", membership.StatusFailed, 7), member("n3", membership.StatusAlive, 8)}
	const want = "n3 at n3:7700 runs version v1 (log format 8), but the cluster writes log format 9"
	if err := checkServerVersions(members, 9); err == nil || err.Error() != want {
		t.Errorf("got %v, want %s", err, want)
	}
	if err := checkServerVersions(members, 8); err != nil {
		t.Errorf("in a cluster that writes its format: %v", err)
	}
}
