package httpapi

import (
	"context"
	"io"
	"log/slog"
	"net/http"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/query"
)

// Config is what the API needs from the node. Every field is required but
// Access, Origins, Backups, and Metrics, Peers and Internal, whose paths answer 404 without them.
type Config struct {
	Store    *fsm.Store
	Cluster  Cluster
	Proposer Proposer
	Jobs     JobCompiler
	Schedule query.Compiler
	Logs     LogSource
	Log      AgentLog
	// Forward passes a request to the leader. Where it is a
	// transport.Forwarder, its OnError must be [ForwardError].
	Forward http.Handler
	// ForwardBundled does the same for changes that come by the thousand; nil: Forward does.
	ForwardBundled http.Handler
	// ForwardNode passes a request to the node that [Target] names. Where it is
	// a transport.Forwarder, its Resolve must be [Target], its OnError
	// [ForwardError], and its Wait short: the caller waits for the fallback.
	ForwardNode http.Handler
	// Clock returns cluster time; it is put into commands.
	Clock func() model.Time
	// Waiting says what a shard that does not get on waits for; empty if it does
	// get on, or nobody knows. It may be nil.
	Waiting func(v *fsm.View) func(s *model.Shard) string
	// NodeID and NodeName are this node's.
	NodeID, NodeName string
	// Version is the program's.
	Version api.Version
	// Metrics serves GET /metrics.
	Metrics http.Handler
	// Peers serves GET transport.WatchPath, the connection by which nodes notice
	// each other's death.
	Peers http.Handler
	// Internal serves everything else under /v1/internal/, where nodes talk to
	// each other: heartbeats, reports, stats. It sees the whole path.
	Internal http.Handler
	// Access is nil in a cluster without a key file: everybody may do everything.
	Access Access
	// Origins are the names, or whole origins such as "https://rota.example.com:8443", by which
	// browsers reach this node, where that is not an address or localhost. See [CheckOrigin].
	Origins []string
	// Security is about the key file; nil: there is none.
	Security Security
	// Advice returns what an operator should do about the cluster, for answers to people; empty:
	// nothing. It may be nil.
	Advice func() string
	// TestReceiver serves the tests of receivers.
	TestReceiver ReceiverTester
	// Backups, if there, serves the paths of backups.
	Backups Backups
	Logger  *slog.Logger
}

// Cluster is the node's view of the Raft group. Its methods are called from any
// number of goroutines.
type Cluster interface {
	// IsLeader reports whether this node takes writes: it leads, and has applied
	// everything that was committed before its term.
	IsLeader() bool
	// Leader returns who leads, if that is known; this node only once IsLeader
	// holds, or a write would be forwarded to itself for ever. HTTP is "ip:port".
	Leader() (api.Leader, bool)
	// NoLeader says since when this node has known no leader, and why if it is in no
	// cluster. It is the zero value while one is known.
	NoLeader() NoLeader
	// ReadIndex is called on the leader. It returns an index such that a replica
	// which has applied it shows every write that was acknowledged before the
	// call: it notes the commit index and then has a quorum confirm that this
	// node still leads. An error wraps transport.ErrNoLeader or ctx's.
	ReadIndex(ctx context.Context) (uint64, error)
	// WaitApplied returns once the store shows everything up to the index.
	WaitApplied(ctx context.Context, index uint64) error
	// CaughtUp reports whether this node has applied, or will in a moment, what it
	// knows to be committed, and has heard from a leader not long ago.
	CaughtUp() bool
	// Replayed returns nil once this node shows everything that was committed
	// when its process started: before that its answers are those of some moment
	// of the past. An error wraps transport.ErrNoLeader or ctx's.
	Replayed(ctx context.Context) error
	// TransferLeadership gives the leadership to another voter and returns it.
	TransferLeadership(ctx context.Context) (api.Leader, error)
	// Voters holds the IDs of the nodes that vote.
	Voters() map[string]bool
	// ConfirmDead is called on the leader: it takes the word of the person that by names that a node's
	// machine is off. An error wraps model.ErrConflict if some node is in touch with it.
	ConfirmDead(ctx context.Context, n *model.Node, by string) (index uint64, err error)
	// Gossip holds, by node ID, what this node's gossip says of each:
	// "alive", "suspect", "failed" or "left".
	Gossip() map[string]model.Gossip
	// Namesakes holds, by node ID, the HTTP addresses of the other live nodes that
	// have its name, as far as this node's gossip knows.
	Namesakes() map[string][]string
	// Health holds, by node ID, the nodes that are not well by the leader's own
	// contact with them: "suspect" or "down".
	Health() map[string]model.Health
	// Loads holds, by node ID, what the nodes last told the leader of their
	// machines. It takes half a second at most, and is empty without a leader.
	Loads(ctx context.Context) map[string]api.NodeLoad
	// Contacts holds, by node ID, the leader's record of heartbeats. It is bounded as Loads is.
	Contacts(ctx context.Context) map[string]api.NodeContact
	// Survey asks the members of Raft's configuration. It takes half a second at most, and needs no leader.
	Survey(ctx context.Context) []query.Peer
	// RTT is what this node knows of the round trips in the cluster.
	RTT() api.RTT
	// PlanScale is called on the leader: what the settings would do right now. An
	// error wraps transport.ErrNoLeader.
	PlanScale(model.Autoscale) (api.ScalePlan, error)
	// SetClock is called on the leader. It returns the log index of the change, or 0 for a dry
	// run. An error is like those of Proposer.
	SetClock(ctx context.Context, s api.SetClock) (change api.ClockChange, index uint64, err error)
}

// NoLeader is what a node knows of the leader's absence.
type NoLeader struct {
	// Since is when the node last heard from a leader, or when it started. What it
	// shows is as old as that.
	Since time.Time
	// Outside says what a node waits for, or needs, that is in no cluster yet.
	Outside string
}

// Proposer writes to the log.
type Proposer interface {
	// Propose commits a command and returns what Apply answered and the index
	// of its entry; the store of this node then shows it. An error wraps the
	// sentinel of fsm that Apply refused it with, transport.ErrNoLeader (surely
	// not in the log) or model.ErrUnknownFate. It may be called concurrently.
	Propose(ctx context.Context, op model.Opcode, command any) (value any, index uint64, err error)
	// Try returns what Propose would, and changes nothing. The index is that of the
	// state that the command was tried on.
	Try(op model.Opcode, command any) (value any, index uint64, err error)
}

// Streams of an attempt's output.
const (
	StreamStdout = "stdout"
	StreamStderr = "stderr"
	StreamBoth   = "both"
)

// AgentLog is the log of the node itself.
type AgentLog interface {
	// Follow passes what is logged from now on to a handler, which neither blocks nor logs, until
	// stop has returned.
	Follow(to slog.Handler) (stop func())
}

// LogSource reads the output of attempts that this node holds or held.
type LogSource interface {
	// Open returns the output of a stream from its beginning, or its last tail
	// bytes if tail is not negative. With follow the reader blocks for more until
	// the attempt has ended; ctx's end makes a blocked Read return. An error
	// wraps model.ErrNotFound if there is no output of the attempt here.
	Open(ctx context.Context, ref model.AttemptRef, stream string, follow bool, tail int64) (io.ReadCloser, error)
}

// ChunkSource is a LogSource that knows where in its stream each piece of output
// stands, so that a client whose connection broke can go on from there.
type ChunkSource interface {
	// Chunks returns what copies the output of an attempt, or an error that wraps
	// model.ErrNotFound if there is none here. With follow it goes on until the attempt
	// has ended.
	Chunks(ref model.AttemptRef, from []StreamStart, follow bool) (ChunkCopier, error)
}

// UnstoredSource is a LogSource that can say why output of an attempt that runs here is
// missing so far; "" if none is.
type UnstoredSource interface {
	Unstored(ctx context.Context, ref model.AttemptRef) string
}

// ChunkCopier calls send with one piece after the other, never with two at a time. It
// ends with the output, with ctx, or with an error of send.
type ChunkCopier func(ctx context.Context, send func(api.LogChunk) error) error

// StreamStart says where to begin in a stream: at Offset; if that is negative, Tail
// bytes before the end; if that is too, at the first byte that is kept.
type StreamStart struct {
	Stream       string
	Offset, Tail int64
}
