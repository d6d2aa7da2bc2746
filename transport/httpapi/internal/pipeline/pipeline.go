// Package pipeline implements the steps that all API requests share: body and concurrency limits,
// panic recovery, blocking and consistent reads, forwarding to the leader or to another node, and
// proposing commands to the log. It knows no individual route.
package pipeline

import (
	"context"
	"log/slog"
	"net/http"
	"sync"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/report/health"
	"github.com/rota-scheduler/rota/transport"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/auth"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/limits"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/lookup"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/respond"
)

// Cluster tells the pipeline where a request must be served and how current this replica is. Its
// methods must be safe for concurrent use.
type Cluster interface {
	// IsLeader reports whether this node accepts writes: it is the leader, and has applied every entry from earlier terms.
	IsLeader() bool
	// AwaitFounded waits until the first leader has finished setting up a new cluster.
	AwaitFounded(ctx context.Context)
	// NoLeader reports since when this node has known no leader, and why it is in no cluster. It is zero if a leader is known.
	NoLeader() health.NoLeader
	// ReadIndex returns a log index that covers every write acknowledged before the call. It must be called on the leader, which
	// reads its commit index and then confirms its leadership with a quorum. An error wraps transport.ErrNoLeader or ctx.Err().
	ReadIndex(ctx context.Context) (uint64, error)
	// WaitApplied blocks until the local store has applied the log up to index.
	WaitApplied(ctx context.Context, index uint64) error
	// Replayed blocks until this node has applied every entry that was committed when its process started. Before that,
	// reads could return old state. An error wraps transport.ErrNoLeader or ctx.Err().
	Replayed(ctx context.Context) error
}

// Config holds the dependencies of a [Pipeline]. Fields that httpapi.Config also has are
// described there.
type Config struct {
	Store    *fsm.Store
	Cluster  Cluster
	Proposer Proposer
	Clock    func() model.Time
	Logger   *slog.Logger
	NodeName string
	Advice   func() string
	// Version is the version of this program.
	Version string
	Access  auth.Access
	Origins []string
	SignIn  auth.SignIn

	OpenSecret func(v *fsm.View, namespace, name string) (string, error)

	TokenUsed   func(*model.Token)
	CallRefused func(token *model.Token, job model.JobKey, status int)

	Forward, ForwardBundled, ForwardNode http.Handler

	Limits *limits.Limits
	Lookup *lookup.Reader
}

// Pipeline serves requests. Each group of handlers embeds it, so its exported fields and methods
// are available to every handler. It is safe for concurrent use.
type Pipeline struct {
	Store *fsm.Store
	// Clock returns cluster time.
	Clock    func() model.Time
	Logger   *slog.Logger
	NodeName string
	Limits   *limits.Limits
	Guard    *auth.Guard
	Lookup   *lookup.Reader

	cfg     Config
	unsent  *unsent
	bundles transport.BundleServer
	encoder respond.ReadEncoder
	handler http.Handler

	shares   limits.Shares
	rates    limits.Rates
	refusals *refusals
	// notingSignature is held while a wrong signature is being recorded.
	notingSignature sync.Mutex
}

// New returns a pipeline. Call [Pipeline.Mount] before it serves a request.
func New(cfg Config) *Pipeline {
	a := &Pipeline{
		Store: cfg.Store, Clock: cfg.Clock, Logger: cfg.Logger, NodeName: cfg.NodeName, Limits: cfg.Limits, Lookup: cfg.Lookup,
		cfg: cfg, unsent: newUnsent(maxUnsent), refusals: newRefusals(),
	}
	a.encoder.Busy = cfg.Limits.Compressors
	a.Guard = auth.NewGuard(auth.Config{
		Access: cfg.Access, Origins: cfg.Origins, Store: cfg.Store, Clock: cfg.Clock, Logger: cfg.Logger, NodeName: cfg.NodeName,
		Limits: cfg.Limits, Replayed: a.Replayed, SignIn: cfg.SignIn, OpenSecret: cfg.OpenSecret,
	})
	return a
}

// Mount sets the handler that dispatches requests to their routes.
func (a *Pipeline) Mount(routes http.Handler) { a.handler = a.bounded(routes) }

// Try returns the result that proposing a command would have, without changing the state.
func (a *Pipeline) Try(op model.Opcode, command any) (value any, index uint64, err error) {
	return a.cfg.Proposer.Try(op, command)
}
