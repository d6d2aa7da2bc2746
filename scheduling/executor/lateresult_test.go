package executor

import (
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

// The node sees the loss of its attempt, and the replacement, before the leader hears of the result.
func TestAResultIsKeptUntilTheLogHasIt(t *testing.T) {
	for outcome, repeated := range map[string]bool{model.AttemptSucceeded: false, model.AttemptKilled: true} {
		t.Run(outcome, func(t *testing.T) {
			bubble(t, func(r *rig) {
				j := job{name: "a"}
				r.put(j)
				ref := r.arm(j, self, incarnation)
				r.after(2 * time.Second)
				r.listen(true, false)
				r.procs.end(ref, outcome)
				r.apply(model.OpDisplaceShards, fsm.DisplaceShards{Kind: fsm.DisplaceLose, Items: []model.AttemptRef{ref}})
				r.after(time.Second)
				r.armPending()
				replacement := r.shard(ref.RunID).Ref()
				r.after(time.Second)
				r.listen(false, false)
				r.after(3 * time.Second)
				if _, started := r.procs.started(replacement); started != repeated {
					t.Errorf("the replacement has started: %t", started)
				}
				if state := r.shard(ref.RunID).State; !repeated && state != model.ShardSucceeded {
					t.Errorf("the shard is %s", state)
				}
				if state := r.procs.state(ref); state != "" {
					t.Errorf("the process manager still lists the lost attempt as %s", state)
				}
			})
		})
	}
}
