package leader

import (
	"context"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

// maxEvictions bounds one entry of the log; what is left follows at the next look.
const maxEvictions = 1000

// evictions returns the attempts that still run on a node whose drain has reached its deadline. It leaves out the
// calls of handlers while another server can take them over.
func (l *Leader) evictions(v *fsm.View, n *model.Node) []model.AttemptRef {
	if n.EvictAt == 0 || n.Status == model.NodeReady || l.Clock.NowIn(v) < n.EvictAt {
		return nil
	}
	var items []model.AttemptRef
	handsOver := l.mayHandOver(v, n)
	for s := range v.HeldBy(n.ID) {
		if handsOver && s.Current.Call != nil {
			continue
		}
		if s.State == model.ShardRunning && s.Why == "" && len(items) < maxEvictions {
			items = append(items, s.Ref())
		}
	}
	return items
}

// evict asks a node to stop its evictions. The node kills them and reports that; a node that cannot is a lost node.
func (l *Leader) evict(ctx context.Context, v *fsm.View, n *model.Node) {
	items := l.evictions(v, n)
	if len(items) == 0 {
		return
	}
	l.Logger.Info("the drain of a node has reached its deadline; stopping the attempts that still run there", "peer", n.Name, "status", n.Status, "attempts", len(items))
	l.commit(ctx, model.OpEvictShards, fsm.EvictShards{At: l.Clock.Now(), Items: items},
		"cannot stop the attempts of a node whose drain has reached its deadline; trying again", "peer", n.Name)
}
