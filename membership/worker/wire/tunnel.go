package wire

import (
	"context"
	"fmt"
	"net"
	"sync"
)

const (
	// maxChunk makes a Chunk fit into one frame, so that logs do not count as the Progress of a large message.
	maxChunk = 15 << 10
	// tunnelWindow is how many chunks of data may be unacknowledged in each direction of a tunnel.
	tunnelWindow = 8
)

// Chunk is a message of a tunnel. It has the stream's ID and exactly one other field.
type Chunk struct {
	ID string `codec:"id"`
	// Open is set in the worker's first message.
	Open bool   `codec:"o,omitempty"`
	Data []byte `codec:"d,omitempty"`
	// Ack reports that one chunk of data has been read.
	Ack bool `codec:"a,omitempty"`
	// End closes the tunnel in both directions.
	End bool `codec:"e,omitempty"`
}

// Tunnels carries streams within one session. Heartbeats overtake their data, and a stream that nobody reads blocks
// neither the session nor other streams. The zero value is ready, and safe for concurrent use.
type Tunnels struct {
	open sync.Map // *tunnel by ID
}

type tunnel struct {
	id      string
	session *Conn
	pipe    net.Conn
	// received has room for a window of data and the end. unacknowledged has an element for each chunk in flight.
	received       chan Chunk
	unacknowledged chan struct{}
}

// Add returns this side of a new tunnel. The caller must run carry, which moves the data until either side closes the
// stream or ctx ends. ctx must end with the session.
func (ts *Tunnels) Add(ctx context.Context, session *Conn, id string) (stream net.Conn, carry func()) {
	stream, pipe := net.Pipe()
	t := &tunnel{id: id, session: session, pipe: pipe, received: make(chan Chunk, tunnelWindow+1), unacknowledged: make(chan struct{}, tunnelWindow)}
	ts.open.Store(id, t)
	return stream, func() {
		defer ts.open.Delete(id)
		ctx, cancel := context.WithCancel(ctx)
		defer cancel()
		var directions sync.WaitGroup
		for _, move := range []func(context.Context){t.sendData, t.receiveData} {
			directions.Go(func() {
				defer cancel()
				move(ctx)
			})
		}
		<-ctx.Done()
		pipe.Close()
		directions.Wait()
		session.SendBulk(KindChunk, Chunk{ID: id, End: true}, nil)
	}
}

// Deliver passes a received chunk to its tunnel without blocking. It ignores the chunks of a tunnel that has ended.
func (ts *Tunnels) Deliver(chunk Chunk) error {
	found, _ := ts.open.Load(chunk.ID)
	t, ok := found.(*tunnel)
	switch {
	case !ok:
	case len(chunk.Data) > maxChunk:
		return fmt.Errorf("%w: a chunk has more than %d bytes", ErrProtocol, maxChunk)
	case chunk.Ack:
		select {
		case <-t.unacknowledged:
		default:
		}
	default:
		select {
		case t.received <- chunk:
		default:
			return fmt.Errorf("%w: more than %d chunks are unacknowledged", ErrProtocol, tunnelWindow)
		}
	}
	return nil
}

func (t *tunnel) sendData(ctx context.Context) {
	buffer := make([]byte, maxChunk)
	for {
		n, err := t.pipe.Read(buffer)
		if err != nil {
			return
		}
		select {
		case t.unacknowledged <- struct{}{}:
			t.send(ctx, Chunk{ID: t.id, Data: buffer[:n]})
		case <-ctx.Done():
			return
		}
	}
}

func (t *tunnel) receiveData(ctx context.Context) {
	for {
		select {
		case chunk := <-t.received:
			if chunk.End {
				return
			}
			_, _ = t.pipe.Write(chunk.Data) // if the stream is closed, sendData ends the tunnel after its last chunk
			t.send(ctx, Chunk{ID: t.id, Ack: true})
		case <-ctx.Done():
			return
		}
	}
}

// send waits until the session has taken a chunk, so that other messages never queue behind many of them.
func (t *tunnel) send(ctx context.Context, chunk Chunk) {
	written := make(chan struct{})
	t.session.SendBulk(KindChunk, chunk, func() { close(written) })
	select {
	case <-written:
	case <-ctx.Done():
	}
}
