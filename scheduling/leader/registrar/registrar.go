package registrar

import (
	"context"
	"log/slog"
	"maps"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

// Registrar keeps the nodes' rows in the store in step with what the nodes say
// of themselves in heartbeats. It works only on the leader.
type Registrar struct {
	store   *fsm.Store
	propose ProposeFunc
	now     func() model.Time
	logger  *slog.Logger
	queue   chan *fsm.RegisterNode

	mu     sync.Mutex
	queued map[string]bool
}

// registerTimeout bounds one registration; the next heartbeat tries again.
const registerTimeout = 5 * time.Second

// maxRegistrations bounds the queue. It holds more than the log accepts between two heartbeats of a node.
const maxRegistrations = 2048

// maxInFlight is how many registrations are proposed concurrently. One log entry applies at most this many.
const maxInFlight = 32

// ProposeFunc commits a command and returns its result and log index.
type ProposeFunc func(ctx context.Context, op model.Opcode, command any) (any, uint64, error)

// New returns a Registrar that writes registrations with propose. The caller must call Run.
func New(store *fsm.Store, now func() model.Time, logger *slog.Logger, propose ProposeFunc) *Registrar {
	return &Registrar{
		store: store, propose: propose, now: now, logger: logger,
		queue: make(chan *fsm.RegisterNode, maxRegistrations), queued: map[string]bool{},
	}
}

// See queues a registration if the node's description differs from its row. It does not block. crashed is true if
// the node's previous agent ended without an orderly stop.
func (r *Registrar) See(n model.Node, crashed bool) {
	v := r.store.Read()
	if !v.Settings().Supports(model.FeatureJobUsers) {
		n.JobUser = "" // Apply would drop it, so the node would never match its row
	}
	if known := v.Node(n.ID); known != nil && sameNode(known, &n) {
		return
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.queued[n.ID] {
		return
	}
	select {
	case r.queue <- &fsm.RegisterNode{Node: n, Crashed: crashed}:
		r.queued[n.ID] = true
	default: // full: the next heartbeat comes soon
	}
}

// sameNode reports whether the row a needs no registration of the description b. A node that the cluster counts as
// gone, or whose lease it has revoked, always needs one.
func sameNode(a, b *model.Node) bool {
	return a.Name == b.Name && a.Incarnation == b.Incarnation && a.HTTPAddr == b.HTTPAddr && a.RaftAddr == b.RaftAddr &&
		a.Region == b.Region && a.Zone == b.Zone && a.Capacity == b.Capacity && a.OS == b.OS && a.Arch == b.Arch && a.Version == b.Version &&
		a.Format == b.Format && a.Limits == b.Limits && a.Isolation == b.Isolation && a.Podman == b.Podman && a.StopAfterGrows == b.StopAfterGrows &&
		a.Worker == b.Worker && a.NoJobs == b.NoJobs && a.Key == b.Key && a.JobUser == b.JobUser && maps.Equal(a.Labels, b.Labels) && !a.Gone() && a.Revoked == nil
}

// Run registers until ctx ends. It proposes different nodes concurrently, so that they share log entries.
func (r *Registrar) Run(ctx context.Context) error {
	var inFlight errgroup.Group
	inFlight.SetLimit(maxInFlight)
	for {
		select {
		case <-ctx.Done():
			return inFlight.Wait()
		case cmd := <-r.queue:
			inFlight.Go(func() error {
				r.register(ctx, *cmd)
				return nil
			})
		}
	}
}

func (r *Registrar) register(ctx context.Context, cmd fsm.RegisterNode) {
	n := &cmd.Node
	cmd.At = r.now()
	ctx, cancel := context.WithTimeout(ctx, registerTimeout)
	defer cancel()
	if _, _, err := r.propose(ctx, model.OpRegisterNode, cmd); err != nil {
		r.logger.Warn("cannot register a node; trying again at its next heartbeat", "peer", n.Name, "error", err)
	} else {
		r.logger.Info("node registered", "peer", n.Name, "id", n.ID, "incarnation", n.Incarnation, "http", n.HTTPAddr)
	}
	r.mu.Lock()
	delete(r.queued, n.ID)
	r.mu.Unlock()
}
