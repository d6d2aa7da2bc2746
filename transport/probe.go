package transport

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"net"
	"os"
	"syscall"

	"github.com/rota-scheduler/rota/transport/clusterkey"
)

// What a node agrees on with one that asks why it cannot join.
const (
	saysKeyed   = "rota-keyed"
	saysSecured = "rota-secured"
	// saysNew: with a key, and in no cluster yet.
	saysNew = "rota-new"
)

// Prober finds out, over the gossip port, why a node does not let another one join. It implements
// membership.Prober.
type Prober struct {
	// Link is this node's; nil if it has no key.
	Link *Link
	// Dial replaces TCP.
	Dial DialFunc
}

// Answer reports whether this node's cluster is secured, and with which key.
func (p Prober) Answer(conn net.Conn) {
	if p.Link == nil {
		return // it hangs up: there is no key here
	}
	says := saysKeyed
	switch {
	case p.Link.settled.Load():
		says = saysSecured
	case p.Link.Secured():
		says = saysNew
	}
	// A caller without the key has seen what it is to know when this fails.
	_ = tls.Server(conn, p.Link.ring.Server(says)).Handshake()
}

// Ask returns why the node at addr does not let this one join, and what to do; nil if that has
// nothing to do with keys. A node that is keyed learns here that its cluster is secured by now.
func (p Prober) Ask(ctx context.Context, addr string) error {
	conn, err := p.Dial.or(dialTimeout)(ctx, "tcp", addr)
	if err != nil {
		return nil //nolint:nilerr // nothing listens there: that is no matter of keys
	}
	defer conn.Close()
	config := &tls.Config{MinVersion: tls.VersionTLS13, InsecureSkipVerify: true, ServerName: clusterkey.NodeName}
	if p.Link != nil {
		config = p.Link.ring.Client()
	}
	config.NextProtos = []string{saysKeyed, saysSecured, saysNew}
	secure := tls.Client(conn, config)
	err = secure.HandshakeContext(ctx)
	says := secure.ConnectionState().NegotiatedProtocol
	_, plain := errors.AsType[tls.RecordHeaderError](err)
	other, otherKey := errors.AsType[*clusterkey.OtherKeyError](err)
	switch {
	case otherKey:
		return fmt.Errorf("%s: %w", addr, other)
	case p.Link == nil && err == nil && says != saysKeyed:
		return fmt.Errorf("%s requires the cluster key: copy %s from there to this machine, and start this agent again", addr, clusterkey.DefaultPath)
	case p.Link.Secured() && (err == nil && says == saysKeyed || plain || hungUp(err)):
		return fmt.Errorf("the cluster of %s is still open: run \"rota secure\" there before a new node joins with a key", addr)
	case p.Link.Keyed() && !p.Link.Secured() && err == nil && says == saysSecured:
		p.Link.noteCall()
	}
	return nil
}

// Reach is what a try to connect to a port has met.
type Reach string

// What can be met. Each has another cure.
const (
	ReachOpen Reach = "open"
	// ReachRefused: the machine answers, and nothing listens there.
	ReachRefused Reach = "refused"
	// ReachSilent: no answer in time, as from a machine that is off or behind a firewall.
	ReachSilent Reach = "silent"
	// ReachNoRoute: a router, a firewall or this machine says that there is no way.
	ReachNoRoute Reach = "no route"
	// ReachUnresolved: the name has no address.
	ReachUnresolved Reach = "unresolved"
	// ReachFailed is everything else.
	ReachFailed Reach = "failed"
)

// TryPort connects to "host:port" and hangs up without a word. dial may be nil; the time limit is
// ctx, or two seconds if that is less and dial is nil.
func TryPort(ctx context.Context, dial DialFunc, addr string) Reach {
	conn, err := dial.or(dialTimeout)(ctx, "tcp", addr)
	if err == nil {
		conn.Close()
	}
	return reachOf(err)
}

func reachOf(err error) Reach {
	_, unresolved := errors.AsType[*net.DNSError](err)
	timeout, isNet := errors.AsType[net.Error](err)
	switch {
	case err == nil:
		return ReachOpen
	case unresolved:
		return ReachUnresolved
	case errors.Is(err, syscall.ECONNREFUSED):
		return ReachRefused
	case errors.Is(err, context.DeadlineExceeded), errors.Is(err, os.ErrDeadlineExceeded), isNet && timeout.Timeout():
		return ReachSilent
	case errors.Is(err, syscall.EHOSTUNREACH), errors.Is(err, syscall.ENETUNREACH):
		return ReachNoRoute
	}
	return ReachFailed
}
