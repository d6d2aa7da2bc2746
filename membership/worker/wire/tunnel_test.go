package wire

import (
	"bytes"
	"context"
	"errors"
	"io"
	"net"
	"testing"
	"testing/synctest"
	"time"
)

// tunnelEnd serves one side of a session, and returns a function that adds a tunnel to it.
func tunnelEnd(t *testing.T, conn net.Conn) func(id string) net.Conn {
	var tunnels Tunnels
	session := NewConn(conn, time.Hour)
	context.AfterFunc(t.Context(), session.Close)
	go func() {
		for m, err := session.Receive(maxPayload); err == nil; m, err = session.Receive(maxPayload) {
			var chunk Chunk
			if err := m.Decode(&chunk); err != nil || tunnels.Deliver(chunk) != nil {
				t.Error("a chunk was refused")
			}
		}
	}()
	return func(id string) net.Conn {
		stream, carry := tunnels.Add(t.Context(), session, id)
		go carry()
		return stream
	}
}

func TestUnreadTunnelBlocksOnlyItsWriter(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		near, far := net.Pipe()
		server, worker := tunnelEnd(t, near), tunnelEnd(t, far)
		unread, read := server("unread"), server("read")
		data := bytes.Repeat([]byte("0123456"), 100_000)
		results := make(chan error, 2)
		for _, id := range []string{"unread", "read"} {
			go func() {
				stream := worker(id)
				defer stream.Close()
				_, err := stream.Write(data)
				results <- err
			}()
			synctest.Wait()
		}
		if got, err := io.ReadAll(read); !bytes.Equal(got, data) || err != nil || <-results != nil {
			t.Errorf("read %d of %d bytes: %v", len(got), len(data), err)
		}
		unread.Close()
		if <-results == nil {
			t.Error("the writer has not noticed that its reader is gone")
		}
	})
}

func TestTunnelIsBounded(t *testing.T) {
	for size, count := range map[int]int{maxChunk + 1: 1, 1: tunnelWindow + 2} {
		var tunnels Tunnels
		tunnels.Add(t.Context(), nil, "a")
		var err error
		for range count {
			err = tunnels.Deliver(Chunk{ID: "a", Data: make([]byte, size)})
		}
		if !errors.Is(err, ErrProtocol) {
			t.Errorf("%d chunks of %d bytes: %v", count, size, err)
		}
	}
}
