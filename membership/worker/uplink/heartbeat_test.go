package uplink

import (
	"io"
	"log/slog"
	"net"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/fsm/nodestate"
	"github.com/rota-scheduler/rota/membership/worker/wire"
)

// twoSessions returns an uplink whose servers read everything and say nothing. Its monotonic clock is *now.
func twoSessions(t *testing.T, now *int64) (u *Uplink, first, second *session) {
	u = New(Config{Slice: nodestate.NewSlice("w"), Mono: func() int64 { return *now }, Logger: slog.New(slog.DiscardHandler)})
	open := func() *session {
		near, far := net.Pipe()
		go func() { _, _ = io.Copy(io.Discard, far) }()
		s := &session{conn: wire.NewConn(near, time.Hour)}
		t.Cleanup(s.conn.Close)
		return s
	}
	u.primary, u.standby = open(), open()
	return u, u.primary, u.standby
}

func TestHoldingTimesNarrowTheSampleButNotTheLease(t *testing.T) {
	now := int64(1000)
	u, primary, _ := twoSessions(t, &now)
	u.Heartbeat(wire.Heartbeat{})
	u.takeGrant(primary, &wire.Grant{Number: 1, Lease: model.Grant{OK: true}, HeldBefore: 300, HeldAfter: 100}, 1500)
	if got, want := <-u.Responses(), (Response{Lease: model.Grant{OK: true}, Sent: 1000, NotBefore: 1300, NotAfter: 1400}); got != want {
		t.Errorf("response = %+v, want %+v", got, want)
	}
}

func TestAGrantForAForgottenHeartbeatIsIgnored(t *testing.T) {
	u, primary, _ := twoSessions(t, new(int64))
	for range keptHeartbeats + 1 {
		u.Heartbeat(wire.Heartbeat{})
	}
	for _, number := range []uint64{0, 1, keptHeartbeats + 2} {
		if u.takeGrant(primary, &wire.Grant{Number: number}, 0); len(u.Responses()) > 0 {
			t.Fatalf("the grant for heartbeat %d was dated by another heartbeat", number)
		}
	}
}

func TestThePrimaryStaysAfterAnElection(t *testing.T) {
	u, primary, standby := twoSessions(t, new(int64))
	for range 5 {
		u.Heartbeat(wire.Heartbeat{})
	}
	u.takeGrant(standby, &wire.Grant{Number: 5}, 0)
	u.takeGrant(primary, &wire.Grant{Number: 4}, 0)
	if u.Heartbeat(wire.Heartbeat{}); u.primary != primary {
		t.Error("the primary was replaced although it answers")
	}
}

func TestUpdatesOfAFormerPrimaryAreIgnored(t *testing.T) {
	u, former, _ := twoSessions(t, new(int64))
	u.drop(former, io.EOF)
	if err := u.install(former, &nodestate.Update{Index: 9}); err != nil || u.cfg.Slice.Read().Index() != 0 {
		t.Errorf("error %v, index %d; want the update ignored", err, u.cfg.Slice.Read().Index())
	}
}

func TestSlowServersGetNoExtraHeartbeats(t *testing.T) {
	u, primary, standby := twoSessions(t, new(int64))
	expect := func(onPrimary, onStandby uint64) {
		t.Helper()
		if u.Heartbeat(wire.Heartbeat{}); primary.asked != onPrimary || standby.asked != onStandby {
			t.Fatalf("the primary got heartbeat %d and the standby %d, want %d and %d", primary.asked, standby.asked, onPrimary, onStandby)
		}
	}
	expect(1, 0)
	expect(1, 2)
	expect(3, 2)
	expect(3, 4)
	expect(5, 4)
	u.takeGrant(primary, &wire.Grant{Number: 5}, 0)
	expect(6, 4)
}
