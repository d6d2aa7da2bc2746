package uplink

import (
	"cmp"
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"math/rand/v2"
	"net"
	"slices"
	"time"

	"github.com/rota-scheduler/rota/membership/worker/wire"
	"github.com/rota-scheduler/rota/transport/clusterkey"
)

// ErrRefused means that the cluster has refused the worker for good.
var ErrRefused = errors.New("the cluster has refused this worker")

// The following times count heartbeat intervals.
const (
	// dialIntervals limits a TCP connection and its handshake, and welcomeIntervals the wait for the server's decision.
	dialIntervals    = 20
	welcomeIntervals = 30
	// nextIntervals is how long an address may take to accept a TCP connection before the next one is tried as well, and
	// busyIntervals how long it may then take to open the session. A server that is slow because thousands of workers
	// connect at once must not cause further handshakes.
	nextIntervals = 2
	busyIntervals = 10
	// standbyIntervals is the longest random pause before a standby is opened. All workers of a server lose their session
	// together, and after an outage the primaries of other workers are more urgent.
	standbyIntervals = 10
	// The pause between two rounds over all addresses doubles up to these limits. It stays short for a worker without any
	// session, whose jobs are killed after stop_after.
	maxPauseAlone   = 8
	maxPauseStandby = 40
)

const (
	// maxAttempts is how many connections are attempted at the same time.
	maxAttempts = 3
	// sendBuffer limits what the kernel queues ahead of a heartbeat while a large report is being sent.
	sendBuffer = 256 << 10
)

// connect opens sessions whenever there are fewer than two, until ctx ends.
func (u *Uplink) connect(ctx context.Context) {
	for failures := 0; ctx.Err() == nil; {
		if u.sessionCount() == 2 {
			u.awaitLoss(ctx, nil)
			failures = 0
			continue
		}
		timer := time.NewTimer(u.pause(failures))
		lost := u.awaitLoss(ctx, timer.C)
		timer.Stop()
		if failures++; lost || u.tryAll(ctx, u.candidates(ctx)) {
			failures = 0
		}
	}
}

// pause returns a random time to wait before a round over the addresses, after so many rounds have failed.
func (u *Uplink) pause(failures int) time.Duration {
	interval, alone := u.cfg.Interval, u.sessionCount() == 0
	var longest time.Duration
	switch {
	case alone && failures == 0:
		return 0
	case alone:
		longest = min(interval/4<<min(failures, 8), maxPauseAlone*interval)
	default:
		longest = min(standbyIntervals*interval<<min(failures, 8), maxPauseStandby*interval)
	}
	return longest/4 + rand.N(longest*3/4) //nolint:gosec // jitter
}

// awaitLoss waits until a session ends, and reports whether one has. timeout may be nil.
func (u *Uplink) awaitLoss(ctx context.Context, timeout <-chan time.Time) bool {
	select {
	case <-u.lost:
		return true
	case <-ctx.Done():
	case <-timeout:
	}
	return false
}

// candidates returns the addresses to try, in random order so that workers spread over the servers. The addresses of
// --join come first: those that the servers advertise may be unreachable from here.
func (u *Uplink) candidates(ctx context.Context) []string {
	joined, err := u.cfg.Resolve(ctx)
	if err != nil && u.sessionCount() == 0 {
		u.warn("cannot resolve a name in --join; trying again", "", err)
	}
	learned := slices.DeleteFunc(slices.Clone(u.cfg.Identity.Membership().Servers), func(addr string) bool { return slices.Contains(joined, addr) })
	for _, list := range [][]string{joined, learned} {
		rand.Shuffle(len(list), func(i, j int) { list[i], list[j] = list[j], list[i] }) //nolint:gosec // load balancing
	}
	// An advertised address leads to one server. Any other may be a load balancer, which can lead to a second server.
	advertised := u.cfg.Identity.Membership().Servers
	return slices.DeleteFunc(append(joined, learned...), func(addr string) bool {
		return u.uses(addr) && (slices.Contains(advertised, addr) || len(advertised) == 1)
	})
}

// tryAll tries the addresses until one gives a new session, and reports whether one did. An address that does not
// respond delays the next one only briefly.
func (u *Uplink) tryAll(ctx context.Context, addrs []string) (opened bool) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	results, pending := make(chan bool), 0
	for (len(addrs) > 0 && ctx.Err() == nil) || pending > 0 {
		var next <-chan time.Time
		if len(addrs) > 0 && ctx.Err() == nil && pending < maxAttempts {
			addr, timer := addrs[0], time.NewTimer(nextIntervals*u.cfg.Interval)
			addrs, pending, next = addrs[1:], pending+1, timer.C
			go func() { results <- u.try(ctx, addr, func() { timer.Reset(busyIntervals * u.cfg.Interval) }) }()
		}
		select {
		case ok := <-results:
			if pending--; ok {
				opened = true
				cancel()
			}
		case <-next:
		}
	}
	return opened
}

// try opens a session to one address, and reports whether the uplink now uses it. It calls connected once
// the address has accepted the TCP connection.
func (u *Uplink) try(ctx context.Context, addr string, connected func()) bool {
	s, err := u.open(ctx, addr, connected)
	refusal, refused := errors.AsType[*wire.Refusal](err)
	if refused && ctx.Err() == nil {
		u.saveRefusal(refusal)
	}
	switch {
	case err == nil:
		defer u.clearRefusal()
		return u.adopt(s)
	case ctx.Err() != nil || u.isClosed():
	case refused && refusal.Final:
		u.fail(refusal)
	case u.sessionCount() == 0:
		u.warn("cannot connect to a server; trying again", addr, err)
	default:
		u.cfg.Logger.Debug("this worker cannot open its standby connection to a second server; trying again", "server", addr, "error", err)
	}
	return false
}

// open connects to a server, and returns once it has welcomed the worker.
func (u *Uplink) open(ctx context.Context, addr string, connected func()) (*session, error) {
	known := u.cfg.Identity.Membership()
	pin := cmp.Or(known.Pin, u.cfg.Token.Pin)
	secure, err := u.dial(ctx, addr, pin, connected)
	if err != nil {
		return nil, explainHandshake(err, addr, known.Pin != "")
	}
	ctx, cancel := context.WithTimeout(ctx, welcomeIntervals*u.cfg.Interval)
	defer cancel()
	s := &session{conn: wire.NewConn(secure, wire.IdleIntervals*u.cfg.Interval), addr: addr}
	release := context.AfterFunc(ctx, s.conn.Close)
	s.conn.Send(wire.KindHello, u.hello(known.Cluster))
	err = s.readWelcome()
	if !release() || err != nil {
		s.conn.Close()
		return nil, cmp.Or(err, ctx.Err())
	}
	if err := u.cfg.Identity.setMembership(Membership{Pin: pin, Cluster: s.server.Cluster, Servers: s.server.Servers}, s.server.ServersIndex); err != nil {
		u.warn("cannot save this worker's enrollment in its data directory; if it has just enrolled, it will need its join token again at the next start", addr, err)
	}
	if known.Cluster != "" && known.Cluster != s.server.Cluster {
		s.conn.Close()
		u.stop(errRecovered)
		return nil, errRecovered
	}
	return s, nil
}

// errRecovered ends the agent, and its supervisor starts another. The log indexes in the slice and in the lease may be
// higher than any that the recovered cluster has.
var errRecovered = errors.New(`the cluster was rebuilt with "rota recover": the agent starts again, and discards the old cluster's state`)

func (u *Uplink) hello(cluster string) wire.Hello {
	u.mu.Lock()
	defer u.mu.Unlock()
	hello := wire.Hello{
		MinVersion: wire.MinVersion, Version: wire.Version, Worker: u.cfg.Worker, Cluster: cluster,
		TokenID: u.cfg.Token.ID, TokenSecret: u.cfg.Token.Secret,
	}
	if !u.welcomed {
		hello.Waited = time.Duration(u.cfg.Mono() - u.started)
	}
	return hello
}

func (u *Uplink) dial(ctx context.Context, addr, pin string, connected func()) (*tls.Conn, error) {
	ctx, cancel := context.WithTimeout(ctx, dialIntervals*u.cfg.Interval)
	defer cancel()
	conn, err := u.cfg.Dial(ctx, "tcp", addr)
	if err != nil {
		return nil, err
	}
	connected()
	if tcp, ok := conn.(*net.TCPConn); ok {
		_ = tcp.SetWriteBuffer(sendBuffer) // the default works too
	}
	secure := tls.Client(conn, u.cfg.Identity.Key.Client(pin))
	if err := secure.HandshakeContext(ctx); err != nil {
		conn.Close()
		return nil, fmt.Errorf("%w: %w", errHandshake, err)
	}
	return secure, nil
}

var errHandshake = errors.New("the TLS handshake failed")

// explainHandshake adds the likely cause to an error of dial.
func explainHandshake(err error, addr string, enrolled bool) error {
	switch {
	case errors.Is(err, clusterkey.ErrOtherCluster) && enrolled:
		return errors.New("the server belongs to another cluster than this worker: correct --join, or empty the data directory to join that cluster")
	case errors.Is(err, clusterkey.ErrOtherCluster):
		return &wire.Refusal{Final: true, Reason: "the join token was made for another cluster than the one at " + addr + ": correct --join, or create a token in that cluster"}
	case errors.Is(err, errHandshake) && !enrolled: // for an enrolled worker, the server is more likely down or frozen
		return fmt.Errorf("%w: check that --join names the HTTP port (7700 by default) of a server in a secured cluster, and that no proxy terminates TLS", err)
	}
	return err
}
