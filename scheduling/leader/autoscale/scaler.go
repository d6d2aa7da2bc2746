package autoscale

import (
	"context"
	"iter"
	"log/slog"
	"slices"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/leader/placement"
	"github.com/rota-scheduler/rota/transport/tick"
)

// NodeProvider adds and removes machines. A call may be repeated with the same
// request, also by another leader: it must then change nothing more. Calls may be
// made concurrently, for different requests.
type NodeProvider interface {
	// Add has one node more join the cluster. It need not wait for that.
	Add(ctx context.Context, request string) error
	// Remove stops a node for good. Nothing runs there any more.
	Remove(ctx context.Context, request string, node *model.Node) error
}

// Proposer appends a command to the log and returns the result of applying it.
type Proposer interface {
	Propose(ctx context.Context, op model.Opcode, command any) (value any, index uint64, err error)
}

// Clock reports cluster time.
type Clock interface {
	// Now returns the current cluster time.
	Now() model.Time
	// NowIn returns the current cluster time with the clock correction of the given view.
	NowIn(v *fsm.View) model.Time
}

// Scaler is the autoscaler of one leadership term. Its fields must not change while a method is running.
type Scaler struct {
	Store    *fsm.Store
	Proposer Proposer
	Clock    Clock
	Rules    *placement.RuleBook
	Logger   *slog.Logger
	// Self is the ID of this node, which is never removed.
	Self string
	// Heartbeat is the interval between the heartbeats of a node.
	Heartbeat time.Duration
	// Commit proposes a command. On an error it logs the failure message, pauses briefly and returns false.
	Commit func(ctx context.Context, op model.Opcode, command any, failure string, args ...any) (value any, ok bool)
	// Health returns the leader's view of a node's health.
	Health func(node string) model.Health
	// Load returns a node's latest report, if it is recent. It may be nil.
	Load func(node string) (model.NodeLoad, bool)
	// Voters returns the IDs of the voting nodes. It may be nil.
	Voters func() map[string]bool
	// Provider returns the provider that the settings name. It is not called for standby nodes, and may be nil.
	Provider func(*model.Autoscale) (NodeProvider, error)
}

// scaleEvery is how many heartbeats lie between two looks.
const scaleEvery = 4

// Run grows and shrinks the cluster until ctx is done.
func (l *Scaler) Run(ctx context.Context) error {
	var samples []LoadSample
	var correction model.Duration
	hindrance := ""
	for tick.Wait(ctx, scaleEvery*l.Heartbeat) {
		v := l.Store.Read()
		s := v.Settings()
		if correction != v.Correction() { // the samples are of another clock
			correction, samples = v.Correction(), nil
		}
		if now := l.Clock.NowIn(v); s.Autoscale.On() {
			samples = append(samples, l.Sample(v, &s.Autoscale, now))
			samples = trimSamples(samples, now.Add(-s.Autoscale.WithDefaults().Window))
		} else {
			samples = nil
		}
		switch e := lastScaling(v); {
		case l.noteJoined(ctx, v):
		case e != nil && !e.Ended():
			l.carryOut(ctx, e)
		case s.Autoscale.On():
			before := hindrance
			if hindrance = l.startScaling(ctx, v, samples); hindrance != "" && hindrance != before {
				l.Logger.Warn("the autoscaler cannot adapt the size of the cluster to its load; it keeps checking", "reason", hindrance)
			}
		}
	}
	return nil
}

// trimSamples keeps what lies within the window, and the last one before it.
func trimSamples(samples []LoadSample, since model.Time) []LoadSample {
	for len(samples) > 1 && samples[1].At <= since {
		samples = samples[1:]
	}
	return samples
}

func lastScaling(v *fsm.View) (last *model.ScaleEvent) {
	for e := range v.ScaleEvents() {
		last = e
	}
	return last
}

// Sample measures the managed nodes: their capacity, the work that runs on them, and the work that waits only for room.
func (l *Scaler) Sample(v *fsm.View, settings *model.Autoscale, now model.Time) LoadSample {
	s := LoadSample{At: now}
	for _, n := range l.inUse(v, settings) {
		s.Nodes++
		s.Capacity += n.Capacity
	}
	for h := range v.Held() {
		// A server without jobs still follows handler calls, but its capacity is not counted.
		if n := v.Node(h.Current.Node); h.State == model.ShardRunning && !settings.Ignores(n) && (n == nil || !n.NoJobs) {
			s.Running += h.Weight
		}
	}
	demand := placement.NewDemand(v, l.Rules, l.newMachines(v, settings), now)
	for p := range v.Pending() {
		if demand.Helps(p) {
			s.Waiting += p.Weight
		} else {
			s.Uncounted += p.Weight
		}
	}
	s.wanted = demand.Wanted
	return s
}

// newMachines lists what one more node is taken to be like. It is one on standby; or like those that the provider has
// made before, else like those in use, under another name.
func (l *Scaler) newMachines(v *fsm.View, s *model.Autoscale) (like []*model.Node) {
	if !s.Buys() {
		if like = l.onStandby(v, s); len(like) == 0 {
			return l.inUse(v, s) // or one would be parked, and be taken again for what waits
		}
		return like
	}
	nodes := slices.DeleteFunc(boughtNodes(v), s.Ignores)
	if len(nodes) == 0 {
		nodes = l.inUse(v, s)
	}
	for _, n := range nodes {
		other := *n
		other.Name += "0" // a pattern for the names of many still matches, the name of one does not
		like = append(like, &other)
	}
	return like
}

// inUse lists the managed nodes that are in use.
func (l *Scaler) inUse(v *fsm.View, s *model.Autoscale) []*model.Node {
	return slices.DeleteFunc(slices.Collect(l.eachInUse(v)), s.Ignores)
}

// eachInUse yields the nodes that run jobs and are ready and reachable, including ignored workers.
func (l *Scaler) eachInUse(v *fsm.View) iter.Seq[*model.Node] {
	return func(yield func(*model.Node) bool) {
		for n := range v.Nodes() {
			if n.Status == model.NodeReady && !n.NoJobs && l.Health(n.ID) != model.HealthDown && !yield(n) {
				return
			}
		}
	}
}

// onStandby lists the nodes that could be put into use.
func (l *Scaler) onStandby(v *fsm.View, s *model.Autoscale) (nodes []*model.Node) {
	for n := range v.Nodes() {
		if n.Status == model.NodeStandby && !n.NoJobs && !s.Ignores(n) && l.Health(n.ID) == model.HealthOK && n.Fault == nil {
			nodes = append(nodes, n)
		}
	}
	return nodes
}

// startScaling decides, and records the decision with its figures. It returns why a change that the load asks for is
// not made; "" if there is no such change.
func (l *Scaler) startScaling(ctx context.Context, v *fsm.View, samples []LoadSample) (hindrance string) {
	settings := v.Settings()
	p := l.PlanScaling(v, settings.Autoscale, samples, lastChange(v))
	if len(p.Steps) == 0 {
		return p.hindrance
	}
	l.Logger.Info("the autoscaler is changing the size of the cluster", "kind", p.Kind, "nodes", p.Nodes, "want", p.Want, "reason", p.Reason)
	l.Commit(ctx, model.OpStartScaling, fsm.StartScaling{Event: p.ScaleEvent, Settings: settings.ModifyIndex},
		"cannot record the autoscaler's decision; deciding again")
	return ""
}

// lastChange returns when the last change of size ended or, if it is under way, began; 0 if there was none.
func lastChange(v *fsm.View) model.Time {
	if last := lastScaling(v); last != nil {
		return max(last.At, last.EndedAt)
	}
	return 0
}
