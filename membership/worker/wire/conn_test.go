package wire

import (
	"bytes"
	"errors"
	"io"
	"net"
	"testing"
	"testing/synctest"
	"time"

	"github.com/rota-scheduler/rota/fsm/nodestate"
)

func pipe(t *testing.T) (a, b *Conn) {
	left, right := net.Pipe()
	a, b = NewConn(left, time.Minute), NewConn(right, time.Minute)
	t.Cleanup(a.Close)
	t.Cleanup(b.Close)
	return a, b
}

func TestASmallMessageOvertakesALargeOne(t *testing.T) {
	a, b := pipe(t)
	large := bytes.Repeat([]byte("0123456789"), maxPayload)
	a.SendBulk(KindRequest, Request{Body: large}, nil)
	a.SendBulk(KindRequest, Request{Number: 2}, nil)
	a.Send(KindHeartbeat, Heartbeat{Number: 7})
	if m, err := b.Receive(1 << 20); err != nil || m.Kind != KindHeartbeat {
		t.Fatalf("the first message has kind %d, error %v; want the heartbeat", m.Kind, err)
	}
	for _, want := range []Request{{Body: large}, {Number: 2}} {
		var got Request
		m, err := b.Receive(1 << 20)
		if err = errors.Join(err, m.Decode(&got)); err != nil || got.Number != want.Number || !bytes.Equal(got.Body, want.Body) {
			t.Fatalf("request %d with %d bytes, error %v; want %d with %d", got.Number, len(got.Body), err, want.Number, len(want.Body))
		}
	}
}

func TestAMessageOverTheLimitIsRefused(t *testing.T) {
	a, b := pipe(t)
	a.SendBulk(KindRequest, Request{Body: make([]byte, 10*maxPayload)}, nil)
	if _, err := b.Receive(3 * maxPayload); !errors.Is(err, ErrProtocol) {
		t.Errorf("error = %v, want ErrProtocol", err)
	}
}

func TestAPeerThatDoesNotReadIsDisconnected(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		a, _ := pipe(t)
		for range maxUrgent + 2 {
			a.Send(KindPing, struct{}{})
		}
		select {
		case <-a.Closed():
		default:
			t.Error("the messages pile up without a limit")
		}
	})
}

// readerConn is a connection from which a fixed input can be read.
type readerConn struct {
	net.Conn
	input io.Reader
}

func (c readerConn) Read(p []byte) (int, error)    { return c.input.Read(p) }
func (readerConn) Close() error                    { return nil }
func (readerConn) SetReadDeadline(time.Time) error { return nil }

func FuzzReceive(f *testing.F) {
	f.Add([]byte{byte(KindHello), 1, 0, 1, 0x81, byte(KindPing), 0, 0, 0, byte(KindHello), 0, 0, 3, 0xa1, 'v', 1})
	f.Add([]byte{byte(KindUpdate), 0, 0, 8, 0x81, 0xa1, 'p', 0xdd, 0xff, 0xff, 0xff, 0xff})
	f.Fuzz(func(t *testing.T, input []byte) {
		const limit = maxPayload
		c := NewConn(readerConn{input: bytes.NewReader(input)}, time.Minute)
		defer c.Close()
		for m, err := c.Receive(limit); err == nil; m, err = c.Receive(limit) {
			if len(m.payload) > limit {
				t.Fatalf("a message has %d bytes", len(m.payload))
			}
			for _, into := range []any{new(Hello), new(Heartbeat), new(Request), new(Subscribe), new(nodestate.Update)} {
				_ = m.Decode(into) // it must not panic
			}
		}
	})
}
