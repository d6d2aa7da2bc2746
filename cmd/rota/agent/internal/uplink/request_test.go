package uplink

import (
	"log/slog"
	"net"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/cmd/rota/agent/internal/wire"
	"github.com/rota-scheduler/rota/fsm/nodestate"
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
