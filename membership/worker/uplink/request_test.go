package uplink

import (
	"log/slog"
	"net"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm/nodestate"
	"github.com/rota-scheduler/rota/membership/worker/wire"
)

func TestALeaveSucceedsOnlyIfTheServerConfirmsIt(t *testing.T) {
	for name, tt := range map[string]struct {
		respond func(*wire.Conn)
		left    bool
	}{
		"done":      {func(c *wire.Conn) { c.Send(wire.KindResponse, wire.Response{Number: 1}) }, true},
		"removed":   {func(c *wire.Conn) { c.Refuse(&wire.Refusal{Final: true}) }, true},
		"no leader": {func(c *wire.Conn) { c.Send(wire.KindResponse, wire.Response{Number: 1, Error: "no leader"}) }, false},
		"crashed":   {(*wire.Conn).Close, false},
	} {
		u := New(Config{Slice: nodestate.NewSlice("w"), Mono: func() int64 { return 0 }, Logger: slog.New(slog.DiscardHandler)})
		near, far := net.Pipe()
		server := wire.NewConn(far, time.Hour)
		u.adopt(&session{conn: wire.NewConn(near, time.Hour)})
		go func() {
			for m, err := server.Receive(maxMessage); err == nil; m, err = server.Receive(maxMessage) {
				if m.Kind == wire.KindRequest {
					tt.respond(server)
				}
			}
		}()
		if err := u.Leave(t.Context()); (err == nil) != tt.left {
			t.Errorf("%s: Leave returned %v", name, err)
		}
		server.Close()
		u.readers.Wait()
	}
}

func TestARequestIsRepeatedThroughTheNewPrimary(t *testing.T) {
	u := New(Config{Slice: nodestate.NewSlice("w"), Mono: func() int64 { return 0 }, Logger: slog.New(slog.DiscardHandler)})
	defer u.readers.Wait()
	connect := func(id string, onRequest func(*session, *wire.Conn, wire.Request)) *wire.Conn {
		near, far := net.Pipe()
		s, server := &session{conn: wire.NewConn(near, time.Hour), server: wire.Welcome{ServerID: id}}, wire.NewConn(far, time.Hour)
		u.adopt(s)
		go func() {
			for m, err := server.Receive(maxMessage); err == nil; m, err = server.Receive(maxMessage) {
				var request wire.Request
				if m.Kind == wire.KindRequest && m.Decode(&request) == nil {
					onRequest(s, server, request)
				}
			}
		}()
		return server
	}
	silent := connect("silent", func(s *session, _ *wire.Conn, _ wire.Request) { u.drop(s, errPrimarySilent) })
	defer silent.Close()
	standby := connect("standby", func(_ *session, c *wire.Conn, r wire.Request) {
		c.Send(wire.KindResponse, wire.Response{Number: r.Number})
	})
	defer standby.Close()
	if err := u.Call(t.Context(), wire.OpReport, nil); err != nil {
		t.Error(err)
	}
}
