package sim

import (
	"context"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/fsm/query"
	"github.com/rota-scheduler/rota/transport/tick"
)

// confirmWiped plays the operator who has replaced a machine. A task with on_node_loss = "wait" waits for the old
// machine until it is confirmed dead. All agents must be running.
func (p *player) confirmWiped() {
	const within = 8 * time.Second
	present := map[string]bool{}
	for _, n := range p.c.hosts() {
		present[n.running().ID()] = true
	}
	p.clients.wg.Go(func() {
		ctx, cancel := context.WithTimeout(context.Background(), within)
		defer cancel()
		for tick.Sleep(ctx, 500*time.Millisecond) {
			if leader := p.c.Leader(); leader != nil {
				confirmAwaited(ctx, leader, present)
			}
		}
	})
}

func confirmAwaited(ctx context.Context, leader *Node, present map[string]bool) {
	v := leader.store.Read()
	for s := range v.Held() {
		if n := v.Node(s.Current.Node); !present[n.ID] && query.WaitsForNode(v, s) {
			proof := fsm.ConfirmDead{At: leader.agent.Now(), ID: n.ID, Life: query.LatestLife(v, n), By: "operator"}
			_, _, _ = leader.agent.Propose(ctx, model.OpConfirmDead, proof) // the next round tries again
			return
		}
	}
}
