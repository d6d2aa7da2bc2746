package uplink

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"time"

	"github.com/rota-scheduler/rota/membership/worker/wire"
)

const (
	// maxStreams is how many streams a worker serves. It is more than its two servers may ask for, because a server
	// frees a slot before the worker notices that the stream has ended.
	maxStreams = 3 * wire.MaxStreams
	// streamDials is how often a worker dials for one stream. A load balancer may lead to other servers first.
	streamDials = 20
	// dialsBeforeTunnel replaces streamDials if the server accepts a tunnel.
	dialsBeforeTunnel = 3
)

var errOtherServer = errors.New("the server does not expect the stream")

// startStream opens and serves the stream that a server has asked for. The stream ends with the session.
func (u *Uplink) startStream(s *session, m wire.Message) error {
	var request wire.OpenStream
	if err := m.Decode(&request); err != nil || u.cfg.ServeStream == nil {
		return err
	}
	if u.streams.Add(1) > maxStreams {
		u.streams.Add(-1)
		return nil // the server reports that the worker has not responded
	}
	ctx, cancel := context.WithCancel(context.Background())
	u.readers.Go(func() {
		defer cancel()
		select {
		case <-s.conn.Closed():
		case <-ctx.Done():
		}
	})
	u.readers.Go(func() {
		defer u.streams.Add(-1)
		defer cancel()
		switch err := u.dialStream(ctx, s.addr, request); {
		case err == nil || ctx.Err() != nil:
		case request.Tunnel:
			u.serveTunnel(ctx, s, request.ID)
		default:
			u.warn("cannot connect to a server that has requested job output or this agent's log; that request fails", s.addr, err)
		}
	})
	return nil
}

// dialStream serves a stream on a connection of its own. It returns an error if no connection reaches the server.
func (u *Uplink) dialStream(ctx context.Context, addr string, request wire.OpenStream) error {
	dials, timeout := streamDials, wire.StreamIntervals*u.cfg.Interval
	if request.Tunnel {
		dials, timeout = dialsBeforeTunnel, timeout/2
	}
	deadline := time.Now().Add(timeout)
	err := errOtherServer
	for i := 0; i < dials && errors.Is(err, errOtherServer); i++ {
		err = u.serveStream(ctx, addr, request.ID, deadline)
	}
	return err
}

// serveTunnel serves a stream within the session.
func (u *Uplink) serveTunnel(ctx context.Context, s *session, id string) {
	stream, carry := s.tunnels.Add(ctx, s.conn, id)
	s.conn.SendBulk(wire.KindChunk, wire.Chunk{ID: id, Open: true}, nil)
	u.readers.Go(func() {
		defer stream.Close()
		u.cfg.ServeStream(ctx, stream)
	})
	carry()
}

// serveStream dials once, and serves the stream if the server accepts it before the deadline.
func (u *Uplink) serveStream(ctx context.Context, addr, id string, deadline time.Time) error {
	dialing, cancel := context.WithDeadline(ctx, deadline)
	defer cancel()
	conn, err := u.dial(dialing, addr, u.cfg.Identity.Membership().Pin, func() {})
	if err != nil {
		return err
	}
	framed := wire.NewConn(conn, wire.IdleIntervals*u.cfg.Interval)
	defer framed.Close()
	defer context.AfterFunc(ctx, framed.Close)()
	framed.Send(wire.KindHello, wire.Hello{MinVersion: wire.MinVersion, Version: wire.Version, Stream: id})
	if err := awaitAcceptance(conn, deadline); err != nil {
		return err
	}
	u.cfg.ServeStream(ctx, conn)
	return nil
}

func awaitAcceptance(conn net.Conn, deadline time.Time) error {
	if err := conn.SetReadDeadline(deadline); err != nil {
		return err
	}
	var response [1]byte
	if _, err := io.ReadFull(conn, response[:]); err != nil {
		return fmt.Errorf("%w: %w", errOtherServer, err)
	}
	if response[0] != wire.StreamAccepted {
		return wire.ErrProtocol
	}
	return conn.SetReadDeadline(time.Time{})
}
