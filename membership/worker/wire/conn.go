package wire

import (
	"crypto/tls"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"net"
	"sync"
	"sync/atomic"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/tick"
)

const (
	headerSize = 4
	// maxPayload makes a frame fit into one TLS record.
	maxPayload = 16<<10 - headerSize
	// maxUrgent is how many small messages may wait. A peer that lets more pile up has stopped reading.
	maxUrgent = 256
)

// ErrProtocol means that the peer has sent something that the protocol does not allow.
var ErrProtocol = errors.New("protocol error")

// Message is a message that was received.
type Message struct {
	Kind Kind
	// payload is valid until the next Receive.
	payload []byte
}

// Decode reads the message into a value of the type that belongs to its kind.
func (m Message) Decode(into any) error {
	if err := model.Unmarshal(m.payload, into); err != nil {
		return fmt.Errorf("%w: message of kind %d: %w", ErrProtocol, m.Kind, err)
	}
	return nil
}

// outgoing is a message that waits to be written.
type outgoing struct {
	kind Kind
	// rest is the part of the payload that has not been written.
	rest []byte
	// written, if not nil, is called after the last frame.
	written func()
}

// Conn sends and receives the messages of one connection. Sending never blocks. Only one goroutine may call Receive;
// any goroutine may call the other methods.
type Conn struct {
	conn net.Conn
	idle time.Duration

	// The following fields belong to Receive. partial is the large message that is being received.
	frame, partial []byte
	partialKind    Kind

	mu           sync.Mutex
	urgent, bulk []*outgoing
	// queued wakes the goroutine that writes.
	queued chan struct{}
	closed chan struct{}
	close  sync.Once

	// continued counts the frames of large messages, in both directions.
	continued atomic.Uint64
}

// NewConn takes over a connection. Receive fails after the peer has been silent for idle. The caller must call Close.
func NewConn(conn net.Conn, idle time.Duration) *Conn {
	c := &Conn{conn: conn, idle: idle, queued: make(chan struct{}, 1), closed: make(chan struct{})}
	go c.write()
	return c
}

// Send queues a small message, which may overtake those of SendBulk.
func (c *Conn) Send(kind Kind, message any) {
	out := &outgoing{kind: kind, rest: model.Marshal(message)}
	if len(out.rest) > maxPayload {
		c.enqueue(&c.bulk, out)
		return
	}
	if c.enqueue(&c.urgent, out) > maxUrgent {
		c.Close()
	}
}

// SendBulk queues a message of any size. Such messages arrive in order. written may be nil; it is called once the
// connection has taken the message, and must not block. The caller must limit how many messages wait.
func (c *Conn) SendBulk(kind Kind, message any, written func()) {
	c.enqueue(&c.bulk, &outgoing{kind: kind, rest: model.Marshal(message), written: written})
}

// Refuse sends a refusal and closes the connection. It returns when that is done, or after a short time.
func (c *Conn) Refuse(refusal *Refusal) {
	timer := time.AfterFunc(c.idle/IdleIntervals*2, c.Close)
	defer timer.Stop()
	short := *refusal
	short.Reason = model.ClipWhole(short.Reason, maxPayload/2)
	c.enqueue(&c.urgent, &outgoing{kind: KindRefusal, rest: model.Marshal(short), written: c.Close})
	<-c.closed
}

// enqueue adds a message to a queue, and returns the length of that queue.
func (c *Conn) enqueue(queue *[]*outgoing, out *outgoing) int {
	c.mu.Lock()
	defer c.mu.Unlock()
	*queue = append(*queue, out)
	tick.Wake(c.queued)
	return len(*queue)
}

// write empties the queues until the connection is closed.
func (c *Conn) write() {
	for {
		frame, written, ok := c.nextFrame()
		if !ok {
			select {
			case <-c.queued:
				continue
			case <-c.closed:
				return
			}
		}
		if _, err := c.conn.Write(frame); err != nil {
			c.Close()
			return
		}
		if written != nil {
			written()
		}
	}
}

// nextFrame takes the next frame from the queues. written is set if that completes its message.
func (c *Conn) nextFrame() (frame []byte, written func(), ok bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	queue := &c.urgent
	if len(c.urgent) == 0 {
		queue = &c.bulk
	}
	if len(*queue) == 0 {
		return nil, nil, false
	}
	out := (*queue)[0]
	size := min(len(out.rest), maxPayload)
	frame = append(make([]byte, headerSize, headerSize+size), out.rest[:size]...)
	frame[0] = byte(out.kind)
	binary.BigEndian.PutUint16(frame[2:], uint16(size)) //nolint:gosec // at most maxPayload
	if out.rest = out.rest[size:]; len(out.rest) > 0 {
		frame[1] = 1
		c.continued.Add(1)
		return frame, nil, true
	}
	(*queue)[0], *queue = nil, (*queue)[1:]
	return frame, out.written, true
}

// Receive returns the next complete message, which may have at most limit bytes.
func (c *Conn) Receive(limit int) (Message, error) {
	for {
		kind, more, err := c.readFrame()
		switch {
		case err != nil:
			return Message{}, err
		case !more && len(c.frame) <= limit && (c.partial == nil || kind != c.partialKind):
			return Message{kind, c.frame}, nil
		case c.partial != nil && kind != c.partialKind:
			return Message{}, fmt.Errorf("%w: two large messages are interleaved", ErrProtocol)
		case len(c.partial)+len(c.frame) > limit || more && len(c.frame) == 0:
			return Message{}, fmt.Errorf("%w: a message of kind %d is larger than %d bytes, or has an empty frame", ErrProtocol, kind, limit)
		}
		c.partial, c.partialKind = append(c.partial, c.frame...), kind
		c.continued.Add(1)
		if !more {
			whole := Message{kind, c.partial}
			c.partial = nil
			return whole, nil
		}
	}
}

// readFrame reads the payload of the next frame into c.frame.
func (c *Conn) readFrame() (kind Kind, more bool, err error) {
	if err := c.conn.SetReadDeadline(time.Now().Add(c.idle)); err != nil {
		return 0, false, err
	}
	c.frame = append(c.frame[:0], make([]byte, headerSize)...)
	if _, err := io.ReadFull(c.conn, c.frame); err != nil {
		return 0, false, err
	}
	kind, more, size := Kind(c.frame[0]), c.frame[1] != 0, int(binary.BigEndian.Uint16(c.frame[2:]))
	if size > maxPayload {
		return 0, false, fmt.Errorf("%w: a frame has %d bytes, at most %d are allowed", ErrProtocol, size, maxPayload)
	}
	c.frame = append(c.frame[:0], make([]byte, size)...)
	_, err = io.ReadFull(c.conn, c.frame)
	return kind, more, err
}

// Progress returns a number that increases while a large message is being sent or received.
func (c *Conn) Progress() uint64 { return c.continued.Load() }

// Closed returns a channel that is closed by Close.
func (c *Conn) Closed() <-chan struct{} { return c.closed }

// Close closes the connection without waiting for the peer.
func (c *Conn) Close() {
	c.close.Do(func() {
		conn := c.conn
		if secure, ok := conn.(*tls.Conn); ok {
			conn = secure.NetConn() // the closing alert of TLS could block
		}
		conn.Close()
		close(c.closed)
	})
}
