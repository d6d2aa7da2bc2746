package membership

import (
	"bytes"
	"cmp"
	"context"
	"io"
	"net"
	"time"
)

// Prober finds out why a member cannot be joined. Its methods may be called concurrently.
type Prober interface {
	// Ask returns why the node that listens for gossip at an address does not let this one join,
	// and what to do; nil if it is not known.
	Ask(ctx context.Context, addr string) error
	// Answer serves a connection on which another node asks. The caller closes it.
	Answer(conn net.Conn)
}

const (
	// probeByte begins a connection of Ask, and none of memberlist's: it is that of TLS.
	probeByte = 0x16
	// maxExplained bounds what is remembered of seeds; past it, it is emptied.
	maxExplained = 128
	// probeTimeout bounds a question, and the wait for a connection's first byte.
	probeTimeout = 3 * time.Second
)

// explain logs why the seeds that were tried in vain do not let this node join; the same reason once. It
// returns the first: what people do about it as a rule helps with the others.
func (g *Gossip) explain(seeds []string) (first string) {
	if g.cfg.Prober == nil {
		return ""
	}
	if len(g.explained) >= maxExplained { // names have led to many machines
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

// refused returns why a node of the join list does not let this one in; empty if none has said so. Any
// goroutine may call it.
func (g *Gossip) refused() string {
	if why := g.refusal.Load(); why != nil {
		return *why
	}
	return ""
}

// takeStreams hands memberlist the connections that are for it, and the others to the prober. It
// ends with the transport's context.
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

// StreamCh is part of memberlist.Transport.
func (t *netTransport) StreamCh() <-chan net.Conn {
	if t.prober == nil {
		return t.NetTransport.StreamCh()
	}
	return t.streams
}

// Shutdown is part of memberlist.Transport.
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

// discard takes what still arrives until stopped is closed: memberlist's listeners do not end before
// they have handed on what they hold, and by now there may be no other reader.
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

// peekedConn gives back the byte that was read to see what speaks.
type peekedConn struct {
	net.Conn
	reader io.Reader
}

func (c *peekedConn) Read(p []byte) (int, error) { return c.reader.Read(p) }
