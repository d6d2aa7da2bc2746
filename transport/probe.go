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

// A node reports its state to a Prober by negotiating one of these ALPN protocol names.
const (
	saysKeyed   = "rota-keyed"
	saysSecured = "rota-secured"
	// saysNew means that the node has a key, but has not joined a cluster yet.
	saysNew = "rota-new"
)

// Prober uses a TLS handshake on the gossip port to find out why a node cannot join. It implements membership.Prober.
type Prober struct {
	// Link is this node's Link, or nil if the node has no key.
	Link *Link
	// Dial, if not nil, is used instead of the default TCP dialer.
	Dial DialFunc
}

// Answer serves a probe. The handshake tells the caller whether this node's cluster is secured, and with which key.
func (p Prober) Answer(conn net.Conn) {
	if p.Link == nil {
		return // closing the connection tells the caller that this node has no key
	}
	says := saysKeyed
	switch {
	case p.Link.settled.Load():
		says = saysSecured
	case p.Link.Secured():
		says = saysNew
	}
	// The handshake fails if the caller lacks the key, but the caller has seen this node's certificate and state by then.
	_ = tls.Server(conn, p.Link.ring.Server(says)).Handshake()
}

// Ask returns an error that explains why this node cannot join through addr and what to do, or nil if the cause is unrelated
// to keys. It signals [Link.Called] if this node has a key but does not use TLS yet, and the remote cluster does.
func (p Prober) Ask(ctx context.Context, addr string) error {
	conn, err := p.Dial.or(dialTimeout)(ctx, "tcp", addr)
	if err != nil {
		return nil //nolint:nilerr // a failed connection is unrelated to keys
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

// Reach is the result of trying to connect to a port.
type Reach string

// These are the results of a connection attempt. Failures are distinguished because each has a different remedy.
const (
	ReachOpen Reach = "open"
	// ReachRefused means that the machine responded, but nothing listens on the port.
	ReachRefused Reach = "refused"
	// ReachSilent means that the connection timed out, for example because the machine is off or behind a firewall.
	ReachSilent Reach = "silent"
	// ReachNoRoute means that a router, a firewall or this machine reported the host or its network as unreachable.
	ReachNoRoute Reach = "no route"
	// ReachUnresolved means that the host name could not be resolved.
	ReachUnresolved Reach = "unresolved"
	// ReachFailed covers all other errors.
	ReachFailed Reach = "failed"
)

// TryPort connects to addr ("host:port") and closes the connection without sending data. ctx limits the duration. If
// dial is nil, TryPort uses TCP with an additional timeout of two seconds.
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
