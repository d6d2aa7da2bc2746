package agent

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"github.com/rota-scheduler/rota/cmd/rota/agent/internal/fanout"
	"github.com/rota-scheduler/rota/cmd/rota/agent/internal/recovery"
	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/membership"
)

const (
	// compareEvery is how often replicas are compared; see Seams.
	compareEvery = 5 * time.Minute
	// digestTimeout bounds one comparison: nodes take their time for it.
	digestTimeout = 4 * time.Minute
	// verdictTimeout bounds the notification of all nodes.
	verdictTimeout = 5 * time.Second
)

// comparer compares the states of the nodes, and ends a node whose state is wrong.
type comparer struct {
	*cluster
	version string        // of this program
	every   time.Duration // see Seams.CompareEvery
	raftDir string        // "" in a simulation, whose state is in memory
	fail    func(error)
	// differs: the states of the nodes are not equal, and which one is right is not known.
	differs atomic.Bool
}

// run, on the leader, has the nodes compare their states at one entry of the log,
// now and then. Equal logs make equal states, unless the program or a machine is at fault.
func (c *comparer) run(ctx context.Context) error {
	tick := time.NewTicker(c.every * c.pace)
	defer tick.Stop()
	compared := uint64(0)
	for {
		select {
		case <-ctx.Done():
			return nil
		case <-tick.C:
		}
		if c.store.Index() == compared || c.store.Read().Settings().CheckFormat(model.OpCheckState) != nil {
			continue // nothing has changed, or an older node could not take part
		}
		index, err := c.once(ctx)
		if err != nil && ctx.Err() == nil {
			c.logger.Warn("the states of the nodes were not compared; trying again later", "error", err)
		}
		compared = index
	}
}

// once returns the index at which the states were compared; 0 if they were not.
func (c *comparer) once(ctx context.Context) (uint64, error) {
	nodes := c.sameProgram()
	if len(nodes) < 2 {
		return 0, nil
	}
	_, index, err := c.proposer.Propose(ctx, model.OpCheckState, fsm.CheckState{})
	if err != nil {
		return 0, err
	}
	digests := c.collectDigests(ctx, nodes, index)
	if ctx.Err() != nil {
		return 0, ctx.Err()
	}
	v := judgeDigests(index, digests, len(nodes))
	if v.Stop != "" && !c.canSpare(v.Stop) {
		v.Stop = ""
	}
	c.sendVerdict(ctx, nodes, v)
	return index, nil
}

// sameProgram returns the live members that run the same program as this node: another version
// may write the same state in another way.
func (c *comparer) sameProgram() []membership.Member {
	return slices.DeleteFunc(slices.Clone(c.gossip.Members()), func(m membership.Member) bool {
		return m.Status != membership.StatusAlive || m.Version != c.version || m.FormatVersion != c.self.Format || c.store.Read().Node(m.ID) == nil
	})
}

// collectDigests asks all nodes at once. One that gives no answer in time is left out.
func (c *comparer) collectDigests(ctx context.Context, nodes []membership.Member, index uint64) map[string]string {
	ctx, cancel := context.WithTimeout(ctx, digestTimeout*c.pace)
	defer cancel()
	digests := map[string]string{}
	for _, a := range fanout.Ask(nodes, func(m membership.Member) (replica, error) { return c.digestOf(ctx, m, index) }) {
		if a.Err != nil {
			c.logger.Debug("a node did not take part in the comparison of states", "peer", a.Node.Name, "error", a.Err)
			continue
		}
		digests[a.Node.ID] = a.Value.Hash
	}
	return digests
}

func (c *comparer) digestOf(ctx context.Context, m membership.Member, index uint64) (replica, error) {
	if m.ID == c.self.ID {
		return c.digestAt(ctx, index)
	}
	var answer replica
	err := c.call(ctx, m, http.MethodPost, pathDigest, digestRequest{index}, &answer)
	return answer, err
}

// verdict is the result of a comparison.
type verdict struct {
	Index uint64 `json:"index"`
	// Groups are the nodes (IDs) with equal states, the largest group first.
	Groups [][]string `json:"groups"`
	// Majority: the first group is more than half of the nodes that were asked.
	Majority bool `json:"majority"`
	// Stop is the node that is to stop, since its state is not the majority's.
	Stop string `json:"stop,omitempty"`
}

func (v *verdict) agree() bool { return len(v.Groups) < 2 }

// judgeDigests sorts the nodes by their digests. Of several that differ from the majority one is
// to stop at a time: the cluster gets over the loss of one.
func judgeDigests(index uint64, digests map[string]string, asked int) verdict {
	groups := map[string][]string{}
	for node, digest := range digests {
		groups[digest] = append(groups[digest], node)
	}
	v := verdict{Index: index}
	for _, nodes := range groups {
		slices.Sort(nodes)
		v.Groups = append(v.Groups, nodes)
	}
	slices.SortFunc(v.Groups, func(a, b []string) int {
		if len(a) != len(b) {
			return len(b) - len(a)
		}
		return strings.Compare(a[0], b[0])
	})
	v.Majority = len(v.Groups) > 0 && len(v.Groups[0]) > asked/2
	if v.Majority && !v.agree() {
		v.Stop = v.Groups[1][0]
	}
	return v
}

// canSpare reports whether the voters that are in touch are a majority without this node.
func (c *comparer) canSpare(node string) bool {
	voters, alive := c.Voters(), 0
	for id := range voters {
		if m, known := c.gossip.Member(id); id != node && known && m.Status == membership.StatusAlive {
			alive++
		}
	}
	return alive > len(voters)/2
}

// sendVerdict notifies each node of the verdict, this one last: it may have to stop.
func (c *comparer) sendVerdict(ctx context.Context, nodes []membership.Member, v verdict) {
	ctx, cancel := context.WithTimeout(ctx, verdictTimeout*c.pace)
	defer cancel()
	others := slices.DeleteFunc(slices.Clone(nodes), func(m membership.Member) bool { return m.ID == c.self.ID })
	for _, a := range fanout.Ask(others, func(m membership.Member) (struct{}, error) {
		return done, c.call(ctx, m, http.MethodPost, pathCompared, v, nil)
	}) {
		if a.Err != nil && !errors.Is(a.Err, context.Canceled) && !v.agree() {
			c.logger.Warn("a node was not notified that states differ", "peer", a.Node.Name, "error", a.Err)
		}
	}
	c.takeVerdict(v)
}

// describe names the groups of nodes whose states are equal.
func (c *comparer) describe(v verdict) string {
	var groups []string
	for _, nodes := range v.Groups {
		var names []string
		for _, id := range nodes {
			name := recovery.ShortID(id)
			if n := c.store.Read().Node(id); n != nil {
				name = n.Name
			}
			names = append(names, name)
		}
		groups = append(groups, strings.Join(names, ", "))
	}
	return fmt.Sprintf("at log index %d: %s", v.Index, strings.Join(groups, " | "))
}
