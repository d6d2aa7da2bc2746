package membership

import (
	"bytes"
	"cmp"
	"context"
	"io"
	"net"
	"time"
)

// Prober finds out why this node cannot join through a member. Its methods may be called concurrently.
type Prober interface {
	// Ask returns an error that explains why the node at the gossip address addr rejects this node, and what to do. It
	// returns nil if the reason is unknown.
	Ask(ctx context.Context, addr string) error
	// Answer serves a connection that another node has opened in its Ask method. The caller closes the connection.
	Answer(conn net.Conn)
}

const (
	// probeByte is the first byte of a TLS connection, and thus of a probe. memberlist's connections never begin with it.
	probeByte = 0x16
	// maxExplained limits how many join addresses have their last logged error remembered. At the limit, all are forgotten.
	maxExplained = 128
	// probeTimeout limits the duration of a probe, and the wait for the first byte of a connection.
	probeTimeout = 3 * time.Second
)

// explain probes the join addresses that failed, and logs the reason for each address whenever it changes. It returns
// the first reason, because fixing that one usually also fixes the others.
func (g *Gossip) explain(seeds []string) (first string) {
	if g.cfg.Prober == nil {
		return ""
	}
	if len(g.explained) >= maxExplained { // DNS names can resolve to many addresses over time
		clear(g.explained)
	}
	for _, seed := range seeds {
		ctx, cancel := context.WithTimeout(g.ctx, probeTimeout)
		err := g.cfg.Prober.Ask(ctx, seed)
		cancel()
		if err == nil {
			delete(g.explained, seed)
			continue
		}
		first = cmp.Or(first, err.Error())
		if g.explained[seed] != err.Error() {
			g.explained[seed] = err.Error()
			g.log.Warn("cannot join the cluster through a peer; trying again", "peer", seed, "error", err)
		}
	}
	return first
}

// refused returns why this node cannot join through its join list, or "" if no reason is known. It is safe for concurrent use.
func (g *Gossip) refused() string {
	if why := g.refusal.Load(); why != nil {
		return *why
	}
	return ""
}

// takeStreams passes incoming probes to the prober, and all other connections to memberlist. It returns when t.ctx ends.
func (t *netTransport) takeStreams() {
	defer t.workers.Done()
	for {
		select {
		case <-t.ctx.Done():
			return
		case conn := <-t.NetTransport.StreamCh():
			t.workers.Add(1)
			go func() {
				defer t.workers.Done()
				t.takeStream(conn)
			}()
		}
	}
}

func (t *netTransport) takeStream(conn net.Conn) {
	release := context.AfterFunc(t.ctx, func() { _ = conn.Close() })
	defer release()
	first := make([]byte, 1)
	if conn.SetDeadline(time.Now().Add(probeTimeout)) != nil {
		_ = conn.Close()
		return
	}
	if _, err := conn.Read(first); err != nil {
		_ = conn.Close()
		return
	}
	stream := &peekedConn{Conn: conn, reader: io.MultiReader(bytes.NewReader(first), conn)}
	if first[0] == probeByte {
		t.prober.Answer(stream)
		_ = conn.Close()
		return
	}
	if conn.SetDeadline(time.Time{}) != nil || !release() {
		_ = conn.Close()
		return
	}
	select {
	case t.streams <- stream:
	case <-t.ctx.Done():
		_ = conn.Close()
	}
}

// StreamCh implements memberlist.Transport.
func (t *netTransport) StreamCh() <-chan net.Conn {
	if t.prober == nil {
		return t.NetTransport.StreamCh()
	}
	return t.streams
}

// Shutdown implements memberlist.Transport.
func (t *netTransport) Shutdown() error {
	t.cancel()
	stopped := make(chan struct{})
	t.workers.Add(1)
	go t.discard(stopped)
	err := t.NetTransport.Shutdown()
	close(stopped)
	t.workers.Wait()
	return err
}

// discard drops incoming connections and packets until stopped is closed. memberlist's listeners cannot stop until
// their pending items are received, and during a shutdown there may be no other receiver.
func (t *netTransport) discard(stopped <-chan struct{}) {
	defer t.workers.Done()
	for {
		select {
		case conn := <-t.NetTransport.StreamCh():
			_ = conn.Close()
		case <-t.PacketCh():
		case <-stopped:
			return
		}
	}
}

// peekedConn is a connection that replays the first byte, which was read to detect the protocol.
type peekedConn struct {
	net.Conn
	reader io.Reader
}

func (c *peekedConn) Read(p []byte) (int, error) { return c.reader.Read(p) }
