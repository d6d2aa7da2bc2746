package scheduling

import (
	"context"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

// maxEvictions bounds one entry of the log; what is left follows at the next look.
const maxEvictions = 1000

// evict ends what still runs on a node whose time to become empty is over. The
// node itself kills it and reports that; a node that cannot is a lost one.
func (l *Leader) evict(ctx context.Context, v *fsm.View, n *model.Node) {
	if n.EvictAt == 0 || n.Status == model.NodeReady || l.Clock.NowIn(v) < n.EvictAt {
		return
	}
	var items []model.AttemptRef
	for s := range v.HeldBy(n.ID) {
		if s.State == model.ShardRunning && s.Why == "" && len(items) < maxEvictions {
			items = append(items, s.Ref())
		}
	}
	if len(items) == 0 {
		return
	}
	l.Logger.Info("ending what still runs on a node", "peer", n.Name, "status", n.Status, "attempts", len(items))
	l.commit(ctx, model.OpEvictShards, fsm.EvictShards{At: l.Clock.Now(), Items: items}, "work was not ended; trying again", "peer", n.Name)
}
