package membership

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net/netip"
	"slices"
	"time"

	"github.com/rota-scheduler/rota/transport/dnsname"
)

// logNameAgain is the minimum interval between identical warnings about a failed DNS lookup.
const logNameAgain = time.Hour

// names tracks the DNS names in the join list. They are resolved repeatedly, because addresses change, and in the
// background, so that a failing DNS server does not delay the join rounds. Only joinLoop uses this type.
type names struct {
	all      []*lookup
	first    time.Time     // the time of the first lookup
	latest   time.Time     // the time of the latest lookup
	interval time.Duration // the delay until the next lookup, if no member has failed
	answers  chan answer   // receives the results of lookups; nil if there are no names
	resolver dnsname.Resolver
	log      *slog.Logger
}

// lookup holds the DNS results for one name.
type lookup struct {
	joinName
	running  bool
	answered bool             // DNS has returned at least a partial result
	complete bool             // DNS has returned a complete result at least once
	addrs    []netip.AddrPort // the latest addresses, which are kept while DNS fails
	err      error            // the error of the latest lookup
	logged   string           // the last error that was logged
	loggedAt time.Time
}

// answer is the result of a lookup. If err is set, addrs may be incomplete.
type answer struct {
	of    *lookup
	addrs []netip.AddrPort
	err   error
}

func newNames(list []joinName, resolver dnsname.Resolver, logger *slog.Logger) names {
	if len(list) == 0 {
		return names{}
	}
	n := names{resolver: resolver, log: logger, answers: make(chan answer, len(list))}
	if resolver == nil {
		n.resolver = dnsname.System()
	}
	for _, name := range list {
		n.all = append(n.all, &lookup{joinName: name})
	}
	return n
}

// namesDue reports whether this join round should resolve the DNS names. While the node sees no other member, every
// round does. Otherwise, lookups are about NamesInterval apart, to limit the load on DNS. A failed member may have
// moved, so a failure triggers a lookup in the next round, and the delay then doubles back up to NamesInterval. A node
// that is not in a cluster yet backs off in the same way after it starts.
func (g *Gossip) namesDue(now time.Time) bool {
	if len(g.names.all) == 0 {
		return false
	}
	company := false
	var missing time.Time // when the most recent failure of a member was noticed
	if g.Outside() != "" {
		missing = g.names.first
	}
	for _, m := range g.Members() {
		switch {
		case m.Status == StatusAlive:
			company = company || m.ID != g.cfg.NodeID
		case m.Status == StatusFailed && m.Since.After(missing):
			missing = m.Since
		}
	}
	wait := min(g.names.interval, g.names.latest.Sub(missing))
	return !company || now.Sub(g.names.latest) >= wait
}

// lookUpNames starts a lookup for each name that is not already being resolved.
func (g *Gossip) lookUpNames(now time.Time) {
	if g.names.first.IsZero() {
		g.names.first = now
	}
	g.names.latest, g.names.interval = now, g.cfg.Timing.NamesInterval/4+jitter(g.cfg.Timing.NamesInterval)
	for _, l := range g.names.all {
		if l.running {
			continue
		}
		l.running = true
		g.loops.Go(func() {
			addrs, err := l.resolve(g.ctx, g.names.resolver)
			g.names.answers <- answer{l, addrs, err} // never blocks: the channel has room for one result for each name
		})
	}
}

// resolve returns the sorted addresses of a name. It also returns an error if the list may be incomplete. It reads no
// mutable state, so it may run in any goroutine.
func (n joinName) resolve(ctx context.Context, r dnsname.Resolver) ([]netip.AddrPort, error) {
	targets := []dnsname.Target{{Host: n.host, Port: n.port}}
	if dnsname.IsService(n.host) {
		var err error
		if targets, err = dnsname.Targets(ctx, r, n.host); err != nil {
			return nil, err
		}
	}
	ctx, cancel := context.WithTimeout(ctx, dnsname.Timeout) // one timeout covers all hosts of an SRV record
	defer cancel()
	var addrs []netip.AddrPort
	var missing, failed error
	for _, target := range targets {
		ips, err := dnsname.Addresses(ctx, r, target.Host)
		if notFound(err) {
			missing = cmp.Or(missing, err)
		} else {
			failed = cmp.Or(failed, err)
		}
		for _, ip := range ips {
			addrs = append(addrs, netip.AddrPortFrom(ip, target.Port))
		}
		if len(addrs) >= dnsname.MaxAnswers {
			break
		}
	}
	if max(len(targets), len(addrs)) >= dnsname.MaxAnswers {
		failed = cmp.Or(failed, errManyAddresses)
	}
	if len(addrs) == 0 { // a missing host is an error only if no other host has an address
		failed = cmp.Or(failed, missing)
	}
	slices.SortFunc(addrs, netip.AddrPort.Compare)
	return slices.Compact(addrs), failed
}

// notFound reports whether err means that the DNS name has no records.
func notFound(err error) bool {
	e, ok := errors.AsType[*dnsname.Error](err)
	return ok && e.NotFound
}

// take records the result of a lookup, and reports whether it has new information that justifies an extra join round.
func (n *names) take(a answer) (news bool) {
	l := a.of
	l.running, l.err = false, a.err
	if a.err != nil && !errors.Is(a.err, errManyAddresses) {
		n.explain(l)
	}
	complete := a.err == nil || notFound(a.err)
	if !complete {
		if len(a.addrs) == 0 {
			return false // keep the previous addresses
		}
		a.addrs = withEarlier(a.addrs, l.addrs)
	}
	news = !l.answered || complete && !l.complete || !slices.Equal(l.addrs, a.addrs)
	l.answered, l.complete, l.addrs = true, l.complete || complete, a.addrs
	return news
}

// withEarlier adds a name's previous addresses to a partial DNS result, up to dnsname.MaxAnswers in total. The previous
// addresses may belong to the hosts whose lookup has just failed.
func withEarlier(addrs, earlier []netip.AddrPort) []netip.AddrPort {
	for _, addr := range earlier {
		if len(addrs) < dnsname.MaxAnswers && !slices.Contains(addrs, addr) {
			addrs = append(addrs, addr)
		}
	}
	slices.SortFunc(addrs, netip.AddrPort.Compare)
	return addrs
}

// explain logs the error of a lookup, unless the same error was logged recently.
func (n *names) explain(l *lookup) {
	if text := l.err.Error(); text != l.logged || time.Since(l.loggedAt) > logNameAgain {
		l.logged, l.loggedAt = text, time.Now()
		n.log.Warn("cannot resolve a name in the join list; trying again; if this persists, correct --join or the DNS records, or use IP addresses",
			"name", l.host, "error", text)
	}
}

// answered reports whether DNS has returned at least a partial result for every name.
func (n *names) answered() bool {
	return !slices.ContainsFunc(n.all, func(l *lookup) bool { return !l.answered })
}

// complete reports whether DNS has returned a complete result for every name at least once.
func (n *names) complete() bool {
	return !slices.ContainsFunc(n.all, func(l *lookup) bool { return !l.complete })
}

// trouble describes the first failed or incomplete lookup and its remedy. It returns "" if all lookups succeeded.
func (n *names) trouble() string {
	for _, l := range n.all {
		switch {
		case l.err == nil:
		case errors.Is(l.err, errManyAddresses):
			return fmt.Sprintf("no member at the addresses of %s has responded; %v; to create a new cluster, remove the name from --join", l.host, l.err)
		case notFound(l.err):
			return l.err.Error() + "; correct --join or the DNS records"
		default:
			return l.err.Error() + "; check the DNS server, or use IP addresses in --join"
		}
	}
	return ""
}

// namedSeeds returns the join addresses from DNS as ip:port, except this node's address and duplicates of g.seeds. The
// result nobody is true if there are no names, or if every name resolves only to this node.
func (g *Gossip) namedSeeds() (seeds []string, nobody bool) {
	nobody = true
	for _, l := range g.names.all {
		nobody = nobody && l.answered && l.err == nil
		for _, addr := range l.addrs {
			if g.isSelf(addr) {
				continue
			}
			nobody = false
			if seed := addr.String(); !slices.Contains(g.seeds, seed) && !slices.Contains(seeds, seed) {
				seeds = append(seeds, seed)
			}
		}
	}
	return seeds, nobody
}

// isSelf reports whether an address from DNS refers to this node. Many machines resolve their own name to a loopback
// address, which can refer to another node only if this node is itself bound to loopback.
func (g *Gossip) isSelf(addr netip.AddrPort) bool {
	if addr.String() == g.addr {
		return true
	}
	bind, err := netip.ParseAddr(g.cfg.BindAddr)
	return err == nil && int(addr.Port()) == g.cfg.BindPort && (addr.Addr() == bind || addr.Addr().IsLoopback() && !bind.IsLoopback())
}
