package health

import (
	"context"
	"sync"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/timetable/cronspec"
	"github.com/rota-scheduler/rota/transport/api"
)

// replayWait is how long a check waits for a node that has just started.
const replayWait = 200 * time.Millisecond

// Monitor gathers the facts for the checks from a running server. The server's notifier, metrics and API share one.
// All fields except Waiting are required. A Monitor is safe for concurrent use, and must not be copied or changed after
// its first use.
type Monitor struct {
	Store   *fsm.Store
	Cluster Cluster
	// Clock returns cluster time.
	Clock func() model.Time
	// NodeName is the name of this node.
	NodeName string
	// Waiting returns a function that explains why a shard is blocked.
	Waiting func(v *fsm.View) func(s *model.Shard) string
	// Blocked returns the reason why an incomplete upgrade keeps jobs from running, or "". It may be nil.
	Blocked func() string
	// SignInGroups are the groups of the server's oidc block.
	SignInGroups []string

	cache Cache
}

// Health returns the facts about the whole cluster. It asks the other nodes, and takes less than a second on a LAN.
func (m *Monitor) Health(ctx context.Context) *Health {
	h := &Health{Overdue: api.DefaultOverdue}
	m.Gather(ctx, (*fsm.View).Whole, h)
	return h
}

// Gather adds the facts to h, whose options the caller has set. limit returns a state as the reader may see it.
func (m *Monitor) Gather(ctx context.Context, limit func(*fsm.View) *fsm.View, h *Health) {
	short, cancel := context.WithTimeout(ctx, replayWait)
	defer cancel()
	h.Behind = m.Cluster.Replayed(short) != nil
	if m.Blocked != nil {
		h.Blocked = m.Blocked()
		h.Behind = h.Behind || h.Blocked != "" // the other checks assume that the leader is working
	}
	var asking sync.WaitGroup
	asking.Go(func() { h.Peers = m.Cluster.Survey(ctx) })
	nodes := m.NodeStates(ctx)
	asking.Wait()
	m.addState(h, limit(m.Store.Read()), &nodes)
	if leader, known := m.Cluster.Leader(); known {
		h.Leader = leader.Name
	} else if lost := m.Cluster.NoLeader(); !lost.Since.IsZero() {
		h.Leaderless, h.Outside = time.Since(lost.Since), lost.Outside
	}
}

// Conditions is described at [Health.Conditions]. On the leader it asks no other node. The receivers of all namespaces
// get conditions, so they contain no admin text.
func (m *Monitor) Conditions(ctx context.Context) ([]model.Condition, map[string]bool) {
	nodes, h := m.NodeStates(ctx), new(Health)
	m.addState(h, m.Store.Read().WithoutAdminText(), &nodes)
	return h.Conditions()
}

// ProblemsOf returns the problems of a job in the given state. language is described at [Health].Language.
func (m *Monitor) ProblemsOf(nodes NodeStates, v *fsm.View, job model.JobKey, language string) []api.Problem {
	h := &Health{Overdue: api.DefaultOverdue, Language: language}
	m.addState(h, v, &nodes)
	return h.ProblemsOf(job)
}

// addState adds the facts that need no survey of the other servers.
func (m *Monitor) addState(h *Health, v *fsm.View, nodes *NodeStates) {
	waiting := sync.OnceValue(func() func(*model.Shard) string { return m.WaitingIn(v) })
	h.View, h.Now, h.Self, h.Nodes = v, m.Clock(), m.NodeName, nodes.Members(v)
	h.Waiting = func(s *model.Shard) string { return waiting()(s) }
	h.CalendarWarning, h.Cache, h.SignInGroups = cronspec.CalendarWarning, &m.cache, m.SignInGroups
}

// WaitingIn returns a function that explains why a shard is blocked, without naming work that the view hides. The
// function is never nil.
func (m *Monitor) WaitingIn(v *fsm.View) func(*model.Shard) string {
	if m.Waiting == nil {
		return func(*model.Shard) string { return "" }
	}
	waiting := m.Waiting(v.Whole()) // the work of other namespaces takes room too
	return func(s *model.Shard) string { return v.Scope().HideHolders(waiting(s)) }
}
