package health

import (
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

// TestRemoveNeedsAMajority: of the voters that remain, more than half must be in contact.
func TestRemoveNeedsAMajority(t *testing.T) {
	all := map[string]bool{"a": true, "b": true, "c": true, "d": true}
	gone := map[string]model.Health{"c": model.HealthDown, "d": model.HealthDown}
	for _, test := range []struct {
		alive  []string
		refuse bool
	}{{[]string{"b"}, false}, {nil, true}} {
		c := NodeStates{leader: "a", voters: all, health: gone, gossip: map[string]model.Gossip{}}
		for _, id := range test.alive {
			c.gossip[id] = model.GossipAlive
		}
		if err := c.MayRemove(&model.Node{ID: "d", Name: "d"}); (err != nil) != test.refuse {
			t.Errorf("with %v beside the leader: %v", test.alive, err)
		}
	}
}

func TestNeededForQuorum(t *testing.T) {
	for _, tc := range []struct {
		voters, down string
		want         bool
	}{{"a", "", true}, {"ab", "", true}, {"abc", "", false}, {"abc", "c", true}, {"abc", "a", false}, {"bc", "", false}, {"abcde", "e", false}} {
		c := NodeStates{voters: map[string]bool{}, gossip: map[string]model.Gossip{}, health: map[string]model.Health{tc.down: model.HealthDown}}
		for _, id := range tc.voters {
			c.voters[string(id)], c.gossip[string(id)] = true, model.GossipAlive
		}
		if got := c.neededForQuorum(&model.Node{ID: "a"}); got != tc.want {
			t.Errorf("%+v: got %t", tc, got)
		}
	}
}
