package leader

import (
	"context"
	"errors"
	"fmt"
	"log/slog"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/fsm/query"
	"github.com/rota-scheduler/rota/transport/tick"
)

// How long after a fence that failed the next try comes, and the next look after one that was not
// begun because another node is still in touch with the lost one; in heartbeats.
const (
	fenceAgain = 30
	heardAgain = 4
)

// errHeard: another node is still in touch with a lost one.
var errHeard = errors.New("another node is in touch with it")

// fenceLostNodes ends the machines of nodes that are out of reach and hold work that others wait for, and
// proves their end to the log (rule 31). One at a time: a leader that has lost most of the nodes has
// rather lost the network.
func (l *Leader) fenceLostNodes(ctx context.Context) error {
	if l.Fence == nil {
		return nil
	}
	next := map[string]int64{} // when each lost node's turn comes
	said := map[string]string{}
	for tick.Wait(ctx, l.Timing.Heartbeat) {
		v, now := l.Store.Read(), l.Clock.Mono()
		for _, n := range l.lostNodes(v) {
			if now < next[n.ID] {
				continue
			}
			err, pause, level := l.fenceNode(ctx, n, query.LatestLife(v, n)), fenceAgain, slog.LevelError
			if errors.Is(err, errHeard) { // as for some seconds after each loss
				pause, level = heardAgain, slog.LevelInfo
			} else if err != nil {
				l.reportFence(n, err)
			}
			next[n.ID] = l.Clock.Mono() + int64(pause)*int64(l.Timing.Heartbeat)
			if err != nil && ctx.Err() == nil && said[n.ID] != err.Error() {
				said[n.ID] = err.Error()
				l.Logger.Log(ctx, level, "a lost node was not fenced; trying again; without fencing, its attempts are replaced after their stop_after time", "peer", n.Name, "error", err)
			}
		}
	}
	return nil
}

// lostNodes returns the servers whose lease has lapsed and that hold work that may still run, or none unless the silent
// servers are a minority. Workers are neither counted nor fenced: the workers of a whole site may be cut off, and no
// peer could confirm that they are still running.
func (l *Leader) lostNodes(v *fsm.View) []*model.Node {
	var lost []*model.Node
	silent, all := 0, 0
	for n := range v.Servers() {
		holds := mayStillRun(v, n)
		if n.Status == model.NodeLeft || n.Gone() && !holds {
			continue
		}
		all++
		if !l.isSilent(n.ID) {
			continue
		}
		silent++
		if holds {
			lost = append(lost, n)
		}
	}
	if 2*silent >= all {
		return nil
	}
	return lost
}

// mayStillRun reports whether a node holds work, and nothing proves that its machine was ended since. Tasks
// that wait for their node do not count: lost contact must not kill them, not even through a fence (rule 34).
func mayStillRun(v *fsm.View, n *model.Node) bool {
	for s := range v.HeldBy(n.ID) {
		if s.Current.Incarnation > n.DeadLife && !query.WaitsForNode(v, s) {
			return true
		}
	}
	return false
}

// successor returns the name of a server that works at the address of a lost one; "" if none does.
func (l *Leader) successor(n *model.Node) string {
	for other := range l.Store.Read().Servers() {
		if other.ID != n.ID && other.HTTPAddr == n.HTTPAddr && !other.Gone() && !l.isSilent(other.ID) {
			return other.Name
		}
	}
	return ""
}

func (l *Leader) isSilent(node string) bool {
	answered, ok := l.Leases.Contact(node)
	return ok && l.Clock.Mono()-answered >= int64(l.Timing.leaseExpiry())
}

// fenceNode ends one machine. A fence that fails, or a node that answers all the same, proves
// nothing.
func (l *Leader) fenceNode(ctx context.Context, n *model.Node, life uint64) error {
	if by := l.Heard(ctx, n.ID); by != "" {
		return fmt.Errorf("%w: %s", errHeard, by)
	}
	if name := l.successor(n); name != "" { // the command may go by the address
		return fmt.Errorf("its address %s belongs to node %s now: if the machine is off, say so with rota node confirm-dead", n.HTTPAddr, name)
	}
	if err := l.Verify(ctx); err != nil { // a leader that was deposed must not end what works
		return fmt.Errorf("this node may lead no more: %w", err)
	}
	l.Logger.Warn("fencing a lost node: running the fence command, so that its attempts can be replaced sooner", "peer", n.Name)
	began := l.Clock.Mono()
	if err := l.Fence(ctx, n); err != nil {
		return err
	}
	if at, incarnation := l.Leases.LastHeartbeat(n.ID); at >= began && incarnation <= life {
		return errors.New("the fence says that it has ended it, and it was heard of meanwhile")
	}
	at := l.Clock.Latest()
	if _, _, err := l.Proposer.Propose(ctx, model.OpConfirmDead, fsm.ConfirmDead{At: at, ID: n.ID, Life: life, By: "its fence"}); err != nil {
		return err
	}
	l.Logger.Warn("a lost node was fenced; its attempts are replaced on other nodes", "peer", n.Name)
	return nil
}
