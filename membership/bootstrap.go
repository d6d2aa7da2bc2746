package membership

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"slices"
	"time"

	"github.com/hashicorp/raft"
)

// bootstrapPoll is the interval at which RunBootstrap calls hasState.
const bootstrapPoll = 500 * time.Millisecond

// bootstrapRemind is the interval between warnings that the node has not joined a cluster yet.
const bootstrapRemind = time.Minute

// BootstrapAction is what a node without Raft state should do.
type BootstrapAction string

const (
	BootstrapWait  BootstrapAction = "wait"  // wait for more information about the other members
	BootstrapFound BootstrapAction = "found" // create the cluster by calling Raft's BootstrapCluster
	BootstrapJoin  BootstrapAction = "join"  // wait to be added by a leader
)

// BootstrapInput holds the inputs of DecideBootstrap.
type BootstrapInput struct {
	Self       Member
	Members    []Member // includes Self
	HasState   bool     // this node has Raft state
	SeedsTried bool     // every --join address has been tried once
	Seeds      bool     // there are --join addresses
	Refused    string   // why a --join address rejects this node, or empty
	// MustJoin, if not empty, explains why this node may not create a cluster although its settings ask for that.
	MustJoin string
}

// BootstrapDecision is the result of DecideBootstrap: an action and the reason for it.
type BootstrapDecision struct {
	Action BootstrapAction
	Reason string
	// Stuck means that the node will wait forever, unless other nodes join it or its settings change.
	Stuck bool
	// View is a hash of the members that this node would create the cluster with. The node must announce it through gossip.
	View string
	// Configuration is the initial Raft configuration, set for BootstrapFound. All founding servers compute the same one.
	Configuration raft.Configuration
}

// DecideBootstrap decides whether a node may create the cluster. It is a pure function with these rules:
//
//   - A node that has Raft state, or has --bootstrap-expect 0, never creates a cluster.
//   - Neither does a node that knows a live or dead member with state, unless that member has just created the cluster
//     from the same view. A wiped node therefore waits for its former cluster.
//   - Otherwise, the cluster is created when at least N live members expect N, and all of them announce the same view
//     of that set. The N lowest IDs become voters, and the others join. Comparing views prevents two clusters from
//     forming when more than N nodes start at once.
//   - A single node that expects 1 creates the cluster as soon as it has tried its join addresses, if it has any.
//
// If live members expect different numbers, the error is [ErrBootstrapExpectMismatch].
func DecideBootstrap(in BootstrapInput) (BootstrapDecision, error) {
	expect := in.Self.BootstrapExpect
	switch {
	case in.HasState:
		return BootstrapDecision{Action: BootstrapJoin, Reason: "this node has Raft state"}, nil
	case expect == 0:
		return joinOnly(in), nil
	}
	candidates, err := bootstrapCandidates(in)
	view := bootstrapView(candidates)
	for _, m := range in.Members {
		if m.ID != in.Self.ID && m.Bootstrapped && m.Status != StatusReplaced && m.BootstrapView != view {
			return BootstrapDecision{Action: BootstrapJoin, Reason: fmt.Sprintf("member %s (%s) is already part of a cluster", m.Name, m.Status)}, nil
		}
	}
	if err != nil { // The members disagree on --bootstrap-expect, which matters only if no cluster exists yet.
		return BootstrapDecision{Action: BootstrapWait, Reason: err.Error()}, err
	}
	return agree(in, candidates, view), nil
}

// joinOnly returns the decision for a node that may not create a cluster.
func joinOnly(in BootstrapInput) BootstrapDecision {
	d := BootstrapDecision{Action: BootstrapJoin}
	switch {
	case slices.ContainsFunc(in.Members, func(m Member) bool { return m.ID != in.Self.ID && m.Bootstrapped }):
		d.Reason = "the leader has not added this node yet"
	case in.MustJoin != "" && in.Refused == "":
		d.Reason, d.Stuck = in.MustJoin, true
	case len(in.Members) > 1:
		d.Reason = "the nodes that it knows are not in a cluster either, and it waits for them because --bootstrap-expect is not set here"
	case in.Refused != "":
		d.Reason = in.Refused
	case in.Seeds && !in.SeedsTried:
		d.Reason = "it is trying the addresses of --join"
	case in.Seeds:
		d.Reason = "no address in --join has responded; check the addresses, and that the gossip port is open there for TCP and UDP"
	default:
		d.Reason = "neither --bootstrap-expect nor --join is set; run \"rota init\", or restart it with --bootstrap-expect 1 to make a cluster of this node, or with --join ADDRESS to join one"
		d.Stuck = true
	}
	return d
}

// agree returns the decision for a node that knows of no existing cluster.
func agree(in BootstrapInput, candidates []Member, view string) BootstrapDecision {
	expect := in.Self.BootstrapExpect
	wait := func(view, format string, args ...any) BootstrapDecision {
		return BootstrapDecision{Action: BootstrapWait, View: view, Reason: fmt.Sprintf(format, args...)}
	}
	if len(candidates) < expect && in.Refused != "" {
		return wait("", "%d of %d members are here; %s", len(candidates), expect, in.Refused)
	}
	if len(candidates) < expect {
		return wait("", "%d of %d members are here", len(candidates), expect)
	}
	if len(candidates) == 1 && !in.SeedsTried && in.Refused != "" {
		return wait("", "trying the join list first; %s", in.Refused)
	}
	if len(candidates) == 1 && !in.SeedsTried {
		return wait("", "trying the join list first")
	}
	for i, a := range candidates {
		for _, b := range candidates[:i] {
			if samePlace(a, b) {
				return wait("", "%s and %s have the same name (%q) or Raft address (%s)", b.ID, a.ID, a.Name, a.RaftAddr)
			}
		}
	}
	for _, m := range candidates {
		if len(candidates) > 1 && m.BootstrapView != view {
			return wait(view, "%s does not see the same %d members yet", m.Name, len(candidates))
		}
	}
	founders := candidates[:expect]
	if !slices.ContainsFunc(founders, func(m Member) bool { return m.ID == in.Self.ID }) {
		return BootstrapDecision{Action: BootstrapJoin, View: view, Reason: "other servers are creating the cluster"}
	}
	return BootstrapDecision{
		Action: BootstrapFound, View: view, Configuration: votersOf(founders),
		Reason: "all expected members agree; the cluster begins once the clock of this machine is synchronized, or after 10 s",
	}
}

// bootstrapCandidates returns the live members that have the same BootstrapExpect as this node, sorted by ID.
func bootstrapCandidates(in BootstrapInput) ([]Member, error) {
	var candidates []Member
	for _, m := range in.Members {
		if m.Status != StatusAlive || m.BootstrapExpect == 0 {
			continue
		}
		if m.BootstrapExpect != in.Self.BootstrapExpect {
			return nil, fmt.Errorf("%w: %s expects %d, but %s expects %d: restart one of them with the other's number",
				ErrBootstrapExpectMismatch, in.Self.Name, in.Self.BootstrapExpect, m.Name, m.BootstrapExpect)
		}
		candidates = append(candidates, m)
	}
	slices.SortFunc(candidates, func(a, b Member) int { return cmp.Compare(a.ID, b.ID) })
	return candidates, nil
}

func bootstrapView(candidates []Member) string {
	h := sha256.New()
	for _, m := range candidates {
		fmt.Fprintf(h, "%s@%s\n", m.ID, m.RaftAddr)
	}
	return hex.EncodeToString(h.Sum(nil)[:8])
}

func votersOf(founders []Member) raft.Configuration {
	var config raft.Configuration
	for _, m := range founders {
		config.Servers = append(config.Servers, raft.Server{
			Suffrage: raft.Voter,
			ID:       raft.ServerID(m.ID),
			Address:  raft.ServerAddress(m.RaftAddr),
		})
	}
	return config
}

// RunBootstrap watches the member list until this node has Raft state, because it created the cluster or a leader added
// it. It then announces that through gossip and returns nil. It returns early if ctx ends or the callback found fails.
// That callback is called at most once, with the agreed configuration, and should call Raft's BootstrapCluster.
// hasState is polled, and reports whether the node has Raft state. Call RunBootstrap only once.
func (g *Gossip) RunBootstrap(ctx context.Context, hasState func() bool, found func(raft.Configuration) error) error {
	ticker := time.NewTicker(bootstrapPoll)
	defer ticker.Stop()
	defer g.outside.Store(nil)
	var said string
	var at time.Time
	for {
		members, changed := g.Watch()
		self := g.Self()
		decision, err := DecideBootstrap(BootstrapInput{
			Self: self, Members: members, HasState: hasState(), SeedsTried: g.seedsTried(), Seeds: len(g.cfg.Join) > 0, Refused: g.refused(),
			MustJoin: g.cfg.MustJoin,
		})
		g.outside.Store(&decision.Reason)
		if decision.Reason != said {
			said, at = decision.Reason, time.Now()
			g.logDecision(decision, err)
		} else if time.Since(at) >= bootstrapRemind {
			at = time.Now()
			g.log.Warn("this node has not created or joined a cluster yet; still waiting", "reason", said)
		}
		if decision.Action == BootstrapFound {
			if err := found(decision.Configuration); err != nil {
				return fmt.Errorf("create the cluster: %w", err)
			}
		}
		if decision.Action == BootstrapFound || hasState() {
			return g.UpdateMeta(ctx, func(a *Attributes) { a.Bootstrapped = true })
		}
		if decision.View != self.BootstrapView {
			if err := g.UpdateMeta(ctx, func(a *Attributes) { a.BootstrapView = decision.View }); err != nil {
				return err
			}
		}
		select {
		case <-changed:
		case <-ticker.C:
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}

// Outside returns the reason why this node is not in a cluster yet, or "" once it is. It is safe for concurrent use.
func (g *Gossip) Outside() string {
	if why := g.outside.Load(); why != nil {
		return *why
	}
	return ""
}

func (g *Gossip) logDecision(d BootstrapDecision, err error) {
	if err != nil {
		g.log.Error("cannot create the cluster; waiting until the cause is fixed", "error", err)
		return
	}
	if d.Stuck {
		g.log.Warn("this node cannot create or join a cluster until the cause is fixed", "reason", d.Reason)
		return
	}
	message := map[BootstrapAction]string{
		BootstrapWait:  "waiting for the other servers before creating a cluster",
		BootstrapFound: "all servers that --bootstrap-expect requires are present and have no cluster; preparing to create one",
		BootstrapJoin:  "this node does not create a cluster; it joins an existing one as soon as it can",
	}[d.Action]
	g.log.Info(message, "action", string(d.Action), "reason", d.Reason)
}
