package leader

import (
	"context"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/tick"
)

const (
	// clockLimit: a wall clock this far from most others keeps new work off its
	// node: jobs read the wall clock, whatever time the cluster keeps.
	clockLimit = time.Duration(model.ClocksAgree)
	// clockQuorum: among fewer clocks nobody can say which one is wrong.
	clockQuorum = 3
	// clockOffHeartbeats is for how many heartbeats the leader's own clock may be the
	// odd one out before the leadership moves.
	clockOffHeartbeats = 20
)

// ObserveClock records how far a node's wall clock is from cluster time without its
// correction: what all nodes agree on while that is changed.
func (l *Leases) ObserveClock(node string, offset time.Duration) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if n := l.nodes[node]; n != nil {
		n.offset, n.observed = offset, true
		l.invalidateClocks(n)
	}
}

// invalidateClocks discards the cached median if the node counts for it. The caller holds the lock.
func (l *Leases) invalidateClocks(n *lease) {
	if !n.worker {
		l.clocks = mostClocks{}
	}
}

// ClockIsOff reports whether a node's wall clock is far from those of most reachable
// servers. It compares wall clocks, not with cluster time: a cluster
// whose time is wrong, because its first leader's was, has nothing against its
// nodes.
func (l *Leases) ClockIsOff(node string) bool { return l.ClockOffBy(node) != 0 }

// ClockOffBy returns how far such a clock is ahead of most others; 0 if it is not off.
func (l *Leases) ClockOffBy(node string) time.Duration {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.clockOffBy(l.nodes[node], l.mono())
}

func (l *Leases) clockOffBy(n *lease, now int64) time.Duration {
	if n == nil || !n.observed {
		return 0
	}
	most := l.mostClocks(now)
	compared := most.count
	if n.worker && most.agreed {
		compared++ // two servers that agree outvote a worker
	}
	if off := n.offset - most.offset; compared >= clockQuorum && off.Abs() > clockLimit {
		return off
	}
	return 0
}

// mostClocks summarizes the wall clocks of the reachable servers. Workers do not count: they are not trusted, and
// there may be thousands.
type mostClocks struct {
	offset time.Duration // their median, from uncorrected cluster time
	count  int
	agreed bool // most nodes in touch are near the median
	// complete is set if every reachable server has reported its clock.
	complete bool
	// until is when (mono) the first of these nodes is out of touch.
	until int64
}

// mostClocks sorts the clocks only if one has changed, come or gone since the last call: a plan asks for
// every node. The caller holds the lock.
func (l *Leases) mostClocks(now int64) mostClocks {
	if now < l.clocks.until {
		return l.clocks
	}
	var offsets []model.Duration
	inTouch, until := 0, now+int64(l.timing.Lease)
	for _, n := range l.servers {
		lapse := max(n.answered, n.heard) + int64(l.timing.Lease)
		if now >= lapse {
			continue
		}
		inTouch, until = inTouch+1, min(until, lapse)
		if n.observed {
			offsets = append(offsets, model.Duration(n.offset))
		}
	}
	median, agreed := model.MostClocks(offsets, inTouch)
	l.clocks = mostClocks{offset: time.Duration(median), count: len(offsets), agreed: agreed, complete: inTouch > 0 && len(offsets) == inTouch, until: until}
	return l.clocks
}

// WallClocks returns how far the wall clocks of most nodes are from cluster time, and whether
// most of them agree about that.
func (l *Leader) WallClocks() (offset time.Duration, agreed bool) {
	l.Leases.mu.Lock()
	most := l.Leases.mostClocks(l.Leases.mono())
	l.Leases.mu.Unlock()
	return most.offset - time.Duration(l.Store.Clock().Correction), most.agreed
}

// AwaitWallClocks waits until WallClocks can tell whether the clocks agree, for at most the length of a lease. A new
// leader first has to learn them from heartbeats.
func (l *Leader) AwaitWallClocks(ctx context.Context) {
	ctx, cancel := context.WithTimeout(ctx, l.Timing.Lease)
	defer cancel()
	for !l.Leases.clocksDecided() && tick.Wait(ctx, l.Timing.Heartbeat) {
		continue
	}
}

// clocksDecided reports whether most servers agree on the time, or all have reported their clocks.
func (l *Leases) clocksDecided() bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	most := l.mostClocks(l.mono())
	return most.agreed || most.complete
}

// warnOfTime logs, once each time it begins and ends, that cluster time is not what the
// machines say it is: it follows them too slowly to get there.
func (l *Leader) warnOfTime(said bool) bool {
	offset, agreed := l.WallClocks()
	off := agreed && offset.Abs() > time.Duration(model.ClockWrong)
	switch {
	case off && !said:
		l.Logger.Warn(`cluster time is far from the wall clocks of most nodes, so jobs may start at the wrong time; check "rota clock", and fix it with "rota clock set"`,
			"clocks_ahead_by", offset)
	case said && !off:
		l.Logger.Info("cluster time agrees with the wall clocks of most nodes again", "clocks_ahead_by", offset)
	}
	return off
}

// watchWallClock gives the leadership up when this node's own wall clock has been
// the odd one out for a while: cluster time follows the leader's.
func (l *Leader) watchWallClock(ctx context.Context) error {
	var since int64
	wrong := false
	for tick.Wait(ctx, l.Timing.Heartbeat) {
		wrong = l.warnOfTime(wrong)
		now := l.Clock.Mono()
		switch {
		case !l.Leases.ClockIsOff(l.Self):
			since = 0
		case since == 0:
			since = now
		case now-since >= clockOffHeartbeats*int64(l.Timing.Heartbeat):
			l.Logger.Warn("this node's wall clock differs from those of the other nodes; transferring the leadership", "offset", l.Clock.WallOffset())
			if err := l.StepDown(ctx); err != nil {
				l.Logger.Warn("cannot transfer the leadership; trying again", "error", err)
			}
			since = now
		}
	}
	return nil
}
