package doctor

import (
	"cmp"
	"context"
	"crypto/tls"
	"errors"
	"net"
	"net/http"
	"net/http/httptrace"
	"slices"
	"sync"
	"time"

	"github.com/rota-scheduler/rota/transport/clusterkey"
	"github.com/rota-scheduler/rota/transport/dnsname"
)

// server is the result of connecting to one address as a worker does.
type server struct {
	addr string
	// advertised is true if the address is not in join, but was learned from the cluster.
	advertised bool
	// dialErr is the error of the TCP connection, and handshakeErr that of TLS.
	dialErr, handshakeErr error
}

func (s server) usable() bool { return s.dialErr == nil && s.handshakeErr == nil }

// pin identifies the key that the worker expects from its servers. It is empty if that is unknown.
func (w *worker) pin() string { return cmp.Or(w.identity.Pin, w.token.Pin) }

// probeServers connects to the servers of the setting join and to those that the worker has learned.
func (m *machine) probeServers(ctx context.Context) {
	w := &m.worker
	list, err := m.cfg.Servers()
	if err != nil {
		w.resolveErr = err
		return
	}
	lookup, cancel := context.WithTimeout(ctx, lookupLimit)
	defer cancel()
	var joined []string
	joined, w.resolveErr = list.Resolve(lookup, dnsname.System())
	for i, addr := range slices.Concat(joined, w.identity.Servers) {
		if len(w.servers) < maxPeers && !slices.ContainsFunc(w.servers, func(s server) bool { return s.addr == addr }) {
			w.servers = append(w.servers, server{addr: addr, advertised: i >= len(joined)})
		}
	}
	var probing sync.WaitGroup
	for i := range w.servers {
		probing.Go(func() { w.servers[i].probe(ctx, w.pin()) })
	}
	probing.Wait()
	if i := slices.IndexFunc(w.servers, server.usable); i >= 0 && w.pin() != "" {
		m.compareWithServer(ctx, w.servers[i].addr)
	}
}

// probe makes a worker's TLS handshake with a temporary key. It sends no message, so nothing is enrolled and a running
// worker is not disturbed. Without a pin it only opens a TCP connection.
func (s *server) probe(ctx context.Context, pin string) {
	ctx, cancel := context.WithTimeout(ctx, dialLimit)
	defer cancel()
	var conn net.Conn
	if conn, s.dialErr = new(net.Dialer).DialContext(ctx, "tcp", s.addr); s.dialErr != nil {
		return
	}
	defer conn.Close()
	if pin == "" {
		return
	}
	var key *clusterkey.WorkerKey
	if key, s.handshakeErr = clusterkey.NewWorkerKey(); s.handshakeErr == nil {
		s.handshakeErr = tls.Client(conn, key.Client(pin)).HandshakeContext(ctx)
	}
}

// compareWithServer compares this machine's clock with the Date header of a server, which needs no credential but has
// only whole seconds.
func (m *machine) compareWithServer(ctx context.Context, addr string) {
	ctx, cancel := context.WithTimeout(ctx, dialLimit)
	defer cancel()
	var sent time.Time
	ctx = httptrace.WithClientTrace(ctx, &httptrace.ClientTrace{GotConn: func(httptrace.GotConnInfo) { sent = m.now() }})
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, "https://"+addr+"/healthz", http.NoBody)
	if err != nil {
		return
	}
	resp, err := (&http.Transport{TLSClientConfig: clusterkey.Pinned(m.worker.pin()), DisableKeepAlives: true}).RoundTrip(req)
	if err != nil {
		return
	}
	defer resp.Body.Close()
	if date, err := http.ParseTime(resp.Header.Get("Date")); err == nil {
		took := m.now().Sub(sent)
		m.cluster.ahead, m.cluster.within = new(sent.Add(took/2).Sub(date.Add(time.Second/2))), (took+time.Second)/2
	}
}

// checkServers has a finding for each address. A worker needs only one server, so a fault is a failure only if no server
// can be used.
func checkServers(_ context.Context, m *machine) (found []Finding) {
	w, problem := &m.worker, fail
	if slices.ContainsFunc(w.servers, server.usable) {
		problem = warn
	}
	if w.resolveErr != nil {
		found = append(found, problem("correct join in "+m.file+", or the DNS records", "%s", reason(w.resolveErr)))
	}
	for _, s := range w.servers {
		switch {
		case s.dialErr != nil && s.advertised:
			found = append(found, skip("%s, which a server advertises, is unreachable; that is expected behind NAT or a load balancer", s.addr))
		case s.dialErr != nil:
			found = append(found, problem("check that the server is running, and that firewalls allow outgoing TCP connections to it", "%s is unreachable: %v", s.addr, s.dialErr))
		case errors.Is(s.handshakeErr, clusterkey.ErrOtherCluster):
			found = append(found, problem("correct join in "+m.file+"; or, to join that cluster, use one of its tokens and an empty data directory",
				"%s belongs to another cluster: its TLS key is not the one that this worker expects", s.addr))
		case errors.Is(s.handshakeErr, clusterkey.ErrNotReady):
			found = append(found, problem("run rota health on that server", "%s: %v", s.addr, clusterkey.ErrNotReady))
		case s.handshakeErr != nil:
			found = append(found, problem("join must name the HTTP port (7700 by default) of a server in a secured cluster, and no proxy may terminate TLS",
				"the TLS handshake with %s failed: %v", s.addr, s.handshakeErr))
		case w.pin() == "":
			found = append(found, skip("%s is reachable; its TLS key cannot be checked without the worker's token or identity", s.addr))
		default:
			found = append(found, ok("%s is reachable, and has the cluster's TLS key", s.addr))
		}
	}
	return found
}
