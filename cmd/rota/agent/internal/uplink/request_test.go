package uplink

import (
	"context"
	"testing"

	"github.com/rota-scheduler/rota/cmd/rota/agent/internal/wire"
)

func TestALeaveWithoutAResponseFails(t *testing.T) {
	u, primary, _ := twoSessions(t, new(int64))
	primary.calls = map[uint64]chan wire.Response{}
	expired, cancel := context.WithCancel(t.Context())
	cancel()
	if u.Leave(expired) == nil {
		t.Error("the worker would delete its identity although it is still enrolled")
	}
	primary.conn.Close()
	if err := u.Leave(t.Context()); err != nil {
		t.Errorf("the relay has ended the session, as it does for a removed worker: %v", err)
	}
}
