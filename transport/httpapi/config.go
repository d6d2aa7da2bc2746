package httpapi

import (
	"log/slog"
	"net/http"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/archive"
	"github.com/rota-scheduler/rota/scheduling/report/health"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/alerts"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/auth"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/cluster"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/logs"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/lookup"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/nodes"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/pipeline"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/security"
)

// Config is what the API needs from the node. Every field is required but
// Access, Origins, Backups, and Metrics, Peers and Internal, whose paths answer 404 without them.
type Config struct {
	Store    *fsm.Store
	Cluster  Cluster
	Proposer pipeline.Proposer
	Logs     logs.Output
	Log      logs.AgentLog
	// Workers reaches the logs of workers. If it is nil, all workers count as unreachable.
	Workers logs.Workers
	// Attempts provides the progress and the activity of running attempts. If it is nil, responses have neither.
	Attempts lookup.Attempts
	// Copies finds the output of attempts whose nodes no longer have it. It may be nil.
	Copies logs.Copies
	// Archive has the runs, outcomes and audit rows that have left Store. It may be nil.
	Archive *archive.Archive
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
	// Monitor provides the health of the cluster, and the reasons why shards wait.
	Monitor *health.Monitor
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
	Access auth.Access
	// Origins are the names, or whole origins such as "https://rota.example.com:8443", by which
	// browsers reach this node, where that is not an address or localhost. See [CheckOrigin].
	Origins []string
	// SignIn configures sessions and OIDC. It is optional.
	SignIn SignIn
	// TokenUsed is called for each request that this node accepts with a token. It must not block, and may be nil.
	TokenUsed func(*model.Token)
	// CallRefused is called when a call to a job is refused although the caller has, or had, the right to it. token is
	// nil if the caller has used none. The field may be nil.
	CallRefused func(token *model.Token, job model.JobKey, status int)
	// OpenSecret returns the value of a secret, with which the signature of a call is verified. It may be nil.
	OpenSecret func(v *fsm.View, namespace, name string) (string, error)
	// Security is about the key file; nil: there is none.
	Security security.Security
	// Advice returns what an operator should do about the cluster, for answers to people; empty:
	// nothing. It may be nil.
	Advice func() string
	// TestReceiver serves the tests of receivers.
	TestReceiver alerts.ReceiverTester
	// Backups, if there, serves the paths of backups.
	Backups cluster.Backups
	Logger  *slog.Logger
}

// Cluster is the node's view of the Raft group. Each consumer declares the methods that it needs.
// All methods must be safe for concurrent use.
type Cluster interface {
	pipeline.Cluster
	health.Cluster
	cluster.Cluster
	nodes.Cluster
	security.Cluster
}
