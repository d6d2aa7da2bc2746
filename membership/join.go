package membership

import (
	"cmp"
	"math/rand/v2"
	"slices"
	"time"
)

// maxRejoinFailed limits how many failed members one join round contacts. The same limit applies to servers not yet seen.
const maxRejoinFailed = 3

// joinLoop tries to join, with exponential backoff, until it reaches another member. After that, it periodically
// contacts the missing members.
func (g *Gossip) joinLoop() {
	backoff := g.cfg.Timing.JoinRetryMin
	for {
		if now := time.Now(); g.namesDue(now) {
			g.lookUpNames(now)
		}
		wait := g.cfg.Timing.RejoinInterval
		if !g.joinRound() {
			wait = jitter(backoff)
			backoff = min(2*backoff, g.cfg.Timing.JoinRetryMax)
		} else {
			backoff = g.cfg.Timing.JoinRetryMin
		}
		if !g.awaitRound(wait) {
			return
		}
	}
}

// awaitRound waits until the next join round is due. If DNS returns new addresses in the meantime, it runs a round at
// once. It returns false when the node shuts down.
func (g *Gossip) awaitRound(wait time.Duration) bool {
	timer := time.NewTimer(wait)
	defer timer.Stop()
	for {
		select {
		case <-timer.C:
			return true
		case a := <-g.names.answers:
			if g.names.take(a) {
				g.joinRound()
			}
		case <-g.ctx.Done():
			return false
		}
	}
}

// jitter returns a random duration between d/2 and d, so that nodes that started together do not retry together.
func jitter(d time.Duration) time.Duration {
	return d/2 + rand.N(d/2+1)
}

// joinRound contacts the join addresses (seeds) that are not live members. It also contacts a few failed members and
// unseen servers, because all seeds may be down or on the same side of a partition. It returns true if the node has
// found another member or has no other node to join.
func (g *Gossip) joinRound() bool {
	members := g.Members()
	live := make(map[string]bool)
	var failed []string
	for _, m := range members {
		switch m.Status {
		case StatusAlive:
			live[m.Addr] = true
		case StatusFailed:
			failed = append(failed, m.Addr)
		}
	}
	named, nobody := g.namedSeeds()
	company := len(g.seeds) == 0 && nobody || len(live) > 1
	var refused []string
	for _, seed := range g.seeds {
		switch {
		case live[seed]:
		case g.contact(seed):
			company = true
		default:
			refused = append(refused, seed)
		}
	}
	company, unnamed := g.contactNamed(named, live, company)
	seeds := slices.Concat(g.seeds, named)
	tried := func(addr string) bool { return live[addr] || slices.Contains(seeds, addr) }
	company = g.contactSome(slices.DeleteFunc(g.unseenServers(), tried)) || company
	g.noteRefusal(company, append(refused, unnamed...))
	g.contactSome(slices.DeleteFunc(failed, tried))
	if first := g.setJoined(company, seeds); first && g.cfg.OnMisplaced != nil {
		if err := g.misplaced(seeds); err != nil {
			g.cfg.OnMisplaced(err)
		}
	}
	return company
}

// unseenServers returns the gossip addresses of the cluster's servers that gossip has not seen yet.
func (g *Gossip) unseenServers() (addrs []string) {
	if g.cfg.Servers == nil {
		return nil
	}
	for id, addr := range g.cfg.Servers() {
		if _, seen := g.Member(id); !seen && addr != g.addr {
			addrs = append(addrs, addr)
		}
	}
	slices.Sort(addrs)
	return addrs
}

// contactSome contacts a few random addresses of a list, and reports whether any of them responded.
func (g *Gossip) contactSome(addrs []string) (reached bool) {
	rand.Shuffle(len(addrs), func(i, j int) { addrs[i], addrs[j] = addrs[j], addrs[i] })
	for _, addr := range addrs[:min(len(addrs), maxRejoinFailed)] {
		reached = g.contact(addr) || reached
	}
	return reached
}

// contactNamed contacts the join addresses from DNS in random order. Once a member is found, it tries only a few more,
// because a name may have many stale records. It returns whether a member is known now, and a few addresses that failed.
func (g *Gossip) contactNamed(named []string, live map[string]bool, company bool) (bool, []string) {
	var refused []string
	more := maxRejoinFailed
	for _, i := range rand.Perm(len(named)) {
		switch seed := named[i]; {
		case live[seed]:
			continue
		case company && more == 0:
			return company, refused
		case g.contact(seed):
			company = true
		case len(refused) < maxRejoinFailed:
			refused = append(refused, seed)
		}
		if company {
			more--
		}
	}
	return company, refused
}

// noteRefusal records why the node has found no other member, so that the reason can be shown to users.
func (g *Gossip) noteRefusal(company bool, refused []string) {
	if company {
		g.refusal.Store(nil)
		return
	}
	why := cmp.Or(g.explain(refused), g.names.trouble())
	g.refusal.Store(&why)
}

func (g *Gossip) contact(addr string) bool {
	if g.ctx.Err() != nil {
		return false
	}
	if _, err := g.list.Join([]string{addr}); err != nil {
		g.log.Debug("cannot join through a peer yet", "peer", addr, "error", err)
		return false
	}
	return true
}

// setJoined records the result of a join round. It returns true for the first round after DNS responded for every name,
// and for the first round that tried every join address. A name that is still unresolved counts as not tried.
func (g *Gossip) setJoined(company bool, seeds []string) (first bool) {
	answered, tried := g.names.answered(), g.names.complete()
	g.joinMu.Lock()
	defer g.joinMu.Unlock()
	first = answered && !g.answered || tried && !g.tried
	if company && !g.joined {
		g.log.Info("joined gossip: this node has found other servers on the gossip port", "members", len(g.Members()))
	} else if !company && first && g.refused() == "" {
		g.log.Warn("no peer in the join list has responded yet; still trying", "join", seeds)
	}
	g.answered, g.tried, g.joined = g.answered || answered, g.tried || tried, company
	return first
}

// seedsTried reports whether every address in the join list has been tried once.
func (g *Gossip) seedsTried() bool {
	g.joinMu.Lock()
	defer g.joinMu.Unlock()
	return g.tried || len(g.seeds) == 0 && len(g.names.all) == 0
}
