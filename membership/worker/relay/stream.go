package relay

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"net"
	"sync"
	"time"

	"github.com/rota-scheduler/rota/membership/worker/wire"
)

// maxStreams is how many streams all workers together may have with one server.
const maxStreams = 512

// maxStreamID bounds the ID in a worker's message, because the response repeats it.
const maxStreamID = 128

var (
	// ErrNoStream means that a worker has no session with this server, or has not opened the stream in time.
	ErrNoStream = errors.New("the worker has not opened a stream")
	// ErrTooManyStreams means that the limit of the worker or of this server is reached.
	ErrTooManyStreams = errors.New("too many logs of workers are being read")
)

// streams has the streams that are open or requested. The zero value is ready for use.
type streams struct {
	mu sync.Mutex
	// requested has the streams whose connection has not arrived yet, by their ID.
	requested map[string]*stream
	perNode   map[string]int
	total     int
}

type stream struct {
	node    string
	arrived chan net.Conn
	// ctx ends when the stream is no longer needed.
	ctx context.Context
}

// request reserves a stream, and returns its ID.
func (t *streams) request(s *stream) (id string, err error) {
	t.mu.Lock()
	defer t.mu.Unlock()
	switch {
	case t.perNode[s.node] >= wire.MaxStreams:
		return "", fmt.Errorf("%w: a server reads at most %d from one worker", ErrTooManyStreams, wire.MaxStreams)
	case t.total >= maxStreams:
		return "", fmt.Errorf("%w: a server reads at most %d", ErrTooManyStreams, maxStreams)
	case t.requested == nil:
		t.requested, t.perNode = map[string]*stream{}, map[string]int{}
	}
	id = rand.Text()
	t.requested[id] = s
	t.perNode[s.node]++
	t.total++
	return id, nil
}

func (t *streams) release(id, node string) {
	t.mu.Lock()
	defer t.mu.Unlock()
	delete(t.requested, id)
	t.total--
	if t.perNode[node]--; t.perNode[node] == 0 {
		delete(t.perNode, node)
	}
}

// claim returns the stream with this ID if it was requested from this node, and only once.
func (t *streams) claim(id, node string) *stream {
	t.mu.Lock()
	defer t.mu.Unlock()
	s := t.requested[id]
	if s == nil || s.node != node {
		return nil
	}
	delete(t.requested, id)
	return s
}

// OpenStream asks a worker for a new connection, and returns it. The connection is closed when ctx or the worker's
// session ends. The caller must end ctx, also after an error, to free the stream's slot.
func (r *Relay) OpenStream(ctx context.Context, node string) (net.Conn, error) {
	session := r.newestSession(node)
	if session == nil {
		return nil, ErrNoStream
	}
	ctx, cancel := context.WithCancel(ctx)
	s := &stream{node: node, arrived: make(chan net.Conn, 1), ctx: ctx}
	id, err := r.streams.request(s)
	if err != nil {
		cancel()
		return nil, err
	}
	go func() {
		select {
		case <-ctx.Done():
		case <-session.conn.Closed(): // a silent stream cannot show that its worker is gone, but the session does
		}
		cancel()
		r.streams.release(id, node)
	}()
	session.conn.Send(wire.KindOpenStream, wire.OpenStream{ID: id, Tunnel: true})
	select {
	case conn := <-s.arrived:
		return conn, nil
	case <-ctx.Done():
	case <-time.After(wire.StreamIntervals * r.cfg.Interval):
	}
	cancel()
	return nil, ErrNoStream
}

func (r *Relay) newestSession(node string) *session {
	r.mu.Lock()
	defer r.mu.Unlock()
	if sessions := r.sessions[node]; len(sessions) > 0 {
		return sessions[len(sessions)-1]
	}
	return nil
}

// serveStream passes a connection to the caller of OpenStream that waits for it, and returns when that caller is done.
// node is the ID that the handshake has proved.
func (r *Relay) serveStream(conn net.Conn, id, node string, admitted func()) {
	s := r.streams.claim(id, node)
	if s == nil {
		return // a load balancer may have led the worker to another server than the one that has asked
	}
	admitted()
	if conn.SetReadDeadline(time.Time{}) != nil {
		return
	}
	if _, err := conn.Write([]byte{wire.StreamAccepted}); err != nil {
		return
	}
	s.arrived <- conn
	<-s.ctx.Done()
}

// takeChunk handles a message of a tunnel. It passes a new tunnel to the caller of OpenStream that waits for it.
func (s *session) takeChunk(m wire.Message) error {
	var chunk wire.Chunk
	if err := m.Decode(&chunk); err != nil {
		return err
	}
	if len(chunk.ID) > maxStreamID {
		return fmt.Errorf("%w: the ID of a stream has more than %d bytes", wire.ErrProtocol, maxStreamID)
	}
	if !chunk.Open {
		return s.tunnels.Deliver(chunk)
	}
	requested := s.relay.streams.claim(chunk.ID, s.node)
	if requested == nil { // the caller has given up
		s.conn.Send(wire.KindChunk, wire.Chunk{ID: chunk.ID, End: true})
		return nil
	}
	conn, carry := s.tunnels.Add(requested.ctx, s.conn, chunk.ID)
	s.running.Go(carry)
	requested.arrived <- conn
	return nil
}
