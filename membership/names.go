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

// logNameAgain is how long the log does not repeat why a name cannot be looked up.
const logNameAgain = time.Hour

// names are those of the join list. They are looked up again and again, since machines move, and beside
// the rounds of joining: a DNS server that fails delays nobody. joinLoop alone uses them.
type names struct {
	all      []*lookup
	first    time.Time     // when they were looked up first
	latest   time.Time     // and last
	interval time.Duration // from then to the next time, if nobody is missing
	answers  chan answer   // nil if there are no names: then nothing ever comes of it
	resolver dnsname.Resolver
	log      *slog.Logger
}

// lookup is what is known of a name.
type lookup struct {
	joinName
	running  bool
	answered bool             // DNS has said something about it
	complete bool             // DNS has once said all about it
	addrs    []netip.AddrPort // the latest, also while DNS fails
	err      error            // of the latest lookup
	logged   string           // the latest error in the log
	loggedAt time.Time
}

// answer is the result of a lookup. With an error, there may be more addresses than these.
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

// namesDue reports whether this round looks the names up. While the node sees no other, each round does.
// Otherwise many healthy nodes would put a steady load on DNS, so about NamesInterval passes in between.
// After a member has failed, which may have moved, the next round looks, and then the wait doubles up to
// that interval. The same goes for the start of a node that is in no cluster yet.
func (g *Gossip) namesDue(now time.Time) bool {
	if len(g.names.all) == 0 {
		return false
	}
	company := false
	var missing time.Time // since when the latest is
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

// lookUpNames starts a lookup of each name for which none is under way.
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
			g.names.answers <- answer{l, addrs, err} // there is room for one of each
		})
	}
}

// resolve returns where a name leads, sorted. It returns an error as well if the name may lead elsewhere
// too. It reads nothing of l that changes.
func (n joinName) resolve(ctx context.Context, r dnsname.Resolver) ([]netip.AddrPort, error) {
	targets := []dnsname.Target{{Host: n.host, Port: n.port}}
	if dnsname.IsService(n.host) {
		var err error
		if targets, err = dnsname.Targets(ctx, r, n.host); err != nil {
			return nil, err
		}
	}
	ctx, cancel := context.WithTimeout(ctx, dnsname.Timeout) // for all hosts of a service together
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
	if len(addrs) == 0 { // else the service is where its other hosts are
		failed = cmp.Or(failed, missing)
	}
	slices.SortFunc(addrs, netip.AddrPort.Compare)
	return slices.Compact(addrs), failed
}

// notFound reports whether an error is DNS's answer that there is nothing.
func notFound(err error) bool {
	e, ok := errors.AsType[*dnsname.Error](err)
	return ok && e.NotFound
}

// take notes an answer, and reports whether it is worth a round of joining by itself.
func (n *names) take(a answer) (news bool) {
	l := a.of
	l.running, l.err = false, a.err
	if a.err != nil && !errors.Is(a.err, errManyAddresses) {
		n.explain(l)
	}
	complete := a.err == nil || notFound(a.err)
	if !complete {
		if len(a.addrs) == 0 {
			return false // where it led before is the best guess
		}
		a.addrs = withEarlier(a.addrs, l.addrs)
	}
	news = !l.answered || complete && !l.complete || !slices.Equal(l.addrs, a.addrs)
	l.answered, l.complete, l.addrs = true, l.complete || complete, a.addrs
	return news
}

// withEarlier adds to the addresses of some hosts those that the name led to before, within the bound:
// they may be of the hosts that could not be looked up.
func withEarlier(addrs, earlier []netip.AddrPort) []netip.AddrPort {
	for _, addr := range earlier {
		if len(addrs) < dnsname.MaxAnswers && !slices.Contains(addrs, addr) {
			addrs = append(addrs, addr)
		}
	}
	slices.SortFunc(addrs, netip.AddrPort.Compare)
	return addrs
}

// explain logs why a name cannot be looked up, unless it just has.
func (n *names) explain(l *lookup) {
	if text := l.err.Error(); text != l.logged || time.Since(l.loggedAt) > logNameAgain {
		l.logged, l.loggedAt = text, time.Now()
		n.log.Warn("cannot resolve a name in the join list; trying again; if this persists, correct --join or the DNS records, or use IP addresses",
			"name", l.host, "error", text)
	}
}

// answered reports whether DNS has said something about each name.
func (n *names) answered() bool {
	return !slices.ContainsFunc(n.all, func(l *lookup) bool { return !l.answered })
}

// complete reports whether DNS has said of each name everywhere it leads.
func (n *names) complete() bool {
	return !slices.ContainsFunc(n.all, func(l *lookup) bool { return !l.complete })
}

// trouble returns why a name leads nowhere, or not to all that it should; empty if there is no such name.
func (n *names) trouble() string {
	for _, l := range n.all {
		switch {
		case l.err == nil:
		case errors.Is(l.err, errManyAddresses):
			return fmt.Sprintf("no member at the addresses of %s has responded; %v; to create a new cluster, remove the name from --join", l.host, l.err)
		case notFound(l.err):
			return l.err.Error() + "; correct --join or what DNS says"
		default:
			return l.err.Error() + "; check the DNS server, or use IP addresses in --join"
		}
	}
	return ""
}

// namedSeeds returns where the names lead to, as ip:port, without this node and the addresses that the
// join list has as well. nobody reports that there is no other node to join: each name leads to this
// node alone, or there are no names.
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

// isSelf reports whether an address that DNS gave is this node's. Many machines have a loopback address
// for their own name, which leads to no other node unless this one is on loopback itself.
func (g *Gossip) isSelf(addr netip.AddrPort) bool {
	if addr.String() == g.addr {
		return true
	}
	bind, err := netip.ParseAddr(g.cfg.BindAddr)
	return err == nil && int(addr.Port()) == g.cfg.BindPort && (addr.Addr() == bind || addr.Addr().IsLoopback() && !bind.IsLoopback())
}
