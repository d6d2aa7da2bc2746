package replicas

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"github.com/rota-scheduler/rota/cmd/rota/agent/recovery"
	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/membership"
	"github.com/rota-scheduler/rota/membership/fanout"
)

const (
	// DefaultInterval is the default of Config.Every.
	DefaultInterval = 5 * time.Minute
	// digestTimeout bounds one comparison: nodes take their time for it.
	digestTimeout = 4 * time.Minute
	// verdictTimeout bounds the notification of all nodes.
	verdictTimeout = 5 * time.Second
)

// Config holds the settings of a Comparer and its dependencies.
type Config struct {
	Self model.Node
	// Version is the version of this program. Only nodes of the same version are compared.
	Version string
	// Every is the interval between comparisons.
	Every time.Duration
	// Pace multiplies all intervals; it is 1 outside simulations.
	Pace time.Duration
	// RaftDir is empty in a simulation, whose state is in memory.
	RaftDir string
	Store   *fsm.Store
	// WaitApplied returns once the store has applied the entry at index.
	WaitApplied func(ctx context.Context, index uint64) error
	// Voters returns the IDs of the nodes that vote.
	Voters func() map[string]bool
	// Members and Member look up gossip members.
	Members func() []membership.Member
	Member  func(id string) (membership.Member, bool)
	// Call sends an HTTP request to another node.
	Call    func(ctx context.Context, m membership.Member, method, path string, in, out any) error
	Propose func(ctx context.Context, op model.Opcode, command any) (any, uint64, error)
	// Fail stops the node with a fatal error.
	Fail   func(error)
	Logger *slog.Logger
}

// Comparer compares the states of the nodes, and stops a node whose state is wrong.
type Comparer struct {
	cfg Config
	// differs: the states of the nodes are not equal, and which one is right is not known.
	differs atomic.Bool
}

// NewComparer returns a Comparer.
func NewComparer(cfg Config) *Comparer { return &Comparer{cfg: cfg} }

// Differs reports whether the states of the nodes differ and the correct one is unknown.
func (c *Comparer) Differs() bool { return c.differs.Load() }

// Run runs on the leader and has the nodes compare their states at one entry of the log,
// now and then. Equal logs make equal states, unless the program or a machine is at fault.
func (c *Comparer) Run(ctx context.Context) error {
	tick := time.NewTicker(c.cfg.Every * c.cfg.Pace)
	defer tick.Stop()
	compared := uint64(0)
	for {
		select {
		case <-ctx.Done():
			return nil
		case <-tick.C:
		}
		if c.cfg.Store.Index() == compared {
			continue // nothing has changed
		}
		index, err := c.once(ctx)
		if err != nil && ctx.Err() == nil {
			c.cfg.Logger.Warn("cannot compare the replicated state of the servers; trying again later", "error", err)
		}
		compared = index
	}
}

// once returns the index at which the states were compared; 0 if they were not.
func (c *Comparer) once(ctx context.Context) (uint64, error) {
	nodes := c.sameProgram()
	if len(nodes) < 2 {
		return 0, nil
	}
	_, index, err := c.cfg.Propose(ctx, model.OpCheckState, fsm.CheckState{})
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
func (c *Comparer) sameProgram() []membership.Member {
	return slices.DeleteFunc(slices.Clone(c.cfg.Members()), func(m membership.Member) bool {
		return m.Status != membership.StatusAlive || m.Version != c.cfg.Version || m.FormatVersion != c.cfg.Self.Format || c.cfg.Store.Read().Node(m.ID) == nil
	})
}

// collectDigests asks all nodes at once. One that gives no answer in time is left out.
func (c *Comparer) collectDigests(ctx context.Context, nodes []membership.Member, index uint64) map[string]string {
	ctx, cancel := context.WithTimeout(ctx, digestTimeout*c.cfg.Pace)
	defer cancel()
	digests := map[string]string{}
	for _, a := range fanout.Ask(nodes, func(m membership.Member) (Digest, error) { return c.digestOf(ctx, m, index) }) {
		if a.Err != nil {
			c.cfg.Logger.Debug("cannot get the checksum of a server's replicated state; comparing the other servers without it", "peer", a.Node.Name, "error", a.Err)
			continue
		}
		digests[a.Node.ID] = a.Value.Hash
	}
	return digests
}

func (c *Comparer) digestOf(ctx context.Context, m membership.Member, index uint64) (Digest, error) {
	if m.ID == c.cfg.Self.ID {
		return c.DigestAt(ctx, index)
	}
	var answer Digest
	err := c.cfg.Call(ctx, m, http.MethodPost, DigestPath, DigestRequest{index}, &answer)
	return answer, err
}

// Verdict is the result of a comparison.
type Verdict struct {
	Index uint64 `json:"index"`
	// Groups are the nodes (IDs) with equal states, the largest group first.
	Groups [][]string `json:"groups"`
	// Majority: the first group is more than half of the nodes that were asked.
	Majority bool `json:"majority"`
	// Stop is the node that is to stop, since its state is not the majority's.
	Stop string `json:"stop,omitempty"`
}

func (v *Verdict) agree() bool { return len(v.Groups) < 2 }

// judgeDigests sorts the nodes by their digests. Of several that differ from the majority one is
// to stop at a time: the cluster gets over the loss of one.
func judgeDigests(index uint64, digests map[string]string, asked int) Verdict {
	groups := map[string][]string{}
	for node, digest := range digests {
		groups[digest] = append(groups[digest], node)
	}
	v := Verdict{Index: index}
	for _, nodes := range groups {
		slices.Sort(nodes)
		v.Groups = append(v.Groups, nodes)
	}
	slices.SortFunc(v.Groups, func(a, b []string) int {
		return cmp.Or(len(b)-len(a), strings.Compare(a[0], b[0]))
	})
	v.Majority = len(v.Groups) > 0 && len(v.Groups[0]) > asked/2
	if v.Majority && !v.agree() {
		v.Stop = v.Groups[1][0]
	}
	return v
}

// canSpare reports whether the voters that are in touch are a majority without this node.
func (c *Comparer) canSpare(node string) bool {
	voters, alive := c.cfg.Voters(), 0
	for id := range voters {
		if m, known := c.cfg.Member(id); id != node && known && m.Status == membership.StatusAlive {
			alive++
		}
	}
	return alive > len(voters)/2
}

// sendVerdict notifies each node of the verdict, this one last: it may have to stop.
func (c *Comparer) sendVerdict(ctx context.Context, nodes []membership.Member, v Verdict) {
	ctx, cancel := context.WithTimeout(ctx, verdictTimeout*c.cfg.Pace)
	defer cancel()
	others := slices.DeleteFunc(slices.Clone(nodes), func(m membership.Member) bool { return m.ID == c.cfg.Self.ID })
	for _, a := range fanout.Ask(others, func(m membership.Member) (struct{}, error) {
		return struct{}{}, c.cfg.Call(ctx, m, http.MethodPost, VerdictPath, v, nil)
	}) {
		if a.Err != nil && !errors.Is(a.Err, context.Canceled) && !v.agree() {
			c.cfg.Logger.Warn("cannot notify a server that the replicated states differ; trying again at the next comparison", "peer", a.Node.Name, "error", a.Err)
		}
	}
	c.TakeVerdict(v)
}

// describe names the groups of nodes whose states are equal.
func (c *Comparer) describe(v Verdict) string {
	var groups []string
	for _, nodes := range v.Groups {
		var names []string
		for _, id := range nodes {
			name := recovery.ShortID(id)
			if n := c.cfg.Store.Read().Node(id); n != nil {
				name = n.Name
			}
			names = append(names, name)
		}
		groups = append(groups, strings.Join(names, ", "))
	}
	return fmt.Sprintf("at log index %d: %s", v.Index, strings.Join(groups, " | "))
}
