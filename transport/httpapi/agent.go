package httpapi

import (
	"context"
	"net/http"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/report/health"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/alerts"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/auth"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/cluster"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/logs"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/lookup"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/pipeline"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/respond"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/runs"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/security"
)

// Other packages declare these types, next to the code that uses them.
type (
	// Access reports whether the cluster is secured and recognizes the key file's credential.
	Access = auth.Access
	// Security gives access to the node's key file.
	Security = security.Security
	// Proposer writes commands to the log.
	Proposer = pipeline.Proposer
	// NoLeader describes since when, and why, a node knows no leader.
	NoLeader = health.NoLeader
	// Backups creates and restores backups.
	Backups = cluster.Backups
	// ReceiverTester sends a test message to a receiver.
	ReceiverTester = alerts.ReceiverTester
	// AgentLog follows the log of the agent itself.
	AgentLog = logs.AgentLog
	// LogSource reads the output of attempts that ran on this node.
	LogSource = logs.LogSource
	// ChunkSource is a LogSource whose streams can be resumed at an offset.
	ChunkSource = logs.ChunkSource
	// PartSource is a LogSource that can read a range of a stream.
	PartSource = logs.PartSource
	// MissingOutputSource is a LogSource that can explain why output is missing.
	MissingOutputSource = logs.MissingOutputSource
	// ChunkCopier copies the output of an attempt chunk by chunk.
	ChunkCopier = logs.ChunkCopier
	// StreamStart is the position at which to start reading a stream.
	StreamStart = logs.StreamStart
	// LogPart is a range of a stream with its content.
	LogPart = logs.LogPart
	// Output reads the output of attempts in all the ways that the API needs.
	Output = logs.Output
	// StreamSource is a LogSource whose streams can be searched.
	StreamSource = logs.StreamSource
	// Stream is one stream of an attempt's output.
	Stream = logs.Stream
	// Mark dates the bytes of a Stream.
	Mark = logs.Mark
	// Copies finds the copies of output.
	Copies = logs.Copies
	// Copy is a copy of output that is open for reading.
	Copy = logs.Copy
	// Workers connects a server to the workers of its cluster, to read their logs.
	Workers = logs.Workers
	// Attempts reports the progress and the activity of running attempts.
	Attempts = lookup.Attempts
	// WorkerLogs is a worker's side of those connections.
	WorkerLogs = logs.WorkerLogs
)

// Names of HTTP headers.
const (
	// IndexHeader holds a log index that the response is at least as new as.
	IndexHeader = api.HeaderIndex
	// LogSourceHeader is "node", or "tail" if only the replicated end of the output was available.
	LogSourceHeader = logs.LogSourceHeader
	// FilenameHeader holds the name of the job file in the request body.
	FilenameHeader = api.HeaderFilename
	// IdempotencyHeader holds the key that makes starting a run safe to repeat.
	IdempotencyHeader = runs.IdempotencyHeader
)

// Streams of an attempt's output.
const (
	StreamStdout = logs.StreamStdout
	StreamStderr = logs.StreamStderr
	StreamBoth   = logs.StreamBoth
)

// Error codes that package api does not define.
const (
	// CodeBusy means that too many requests of this kind are waiting.
	CodeBusy = respond.CodeBusy
	// CodeMethod means that the path exists but does not accept the method.
	CodeMethod = respond.CodeMethod
)

// ActorOf returns the caller of the request that ctx belongs to, or nil if there is none.
func ActorOf(ctx context.Context) *model.Actor { return auth.ActorOf(ctx) }

// WriteError responds with the HTTP status and the error body that correspond to err.
func WriteError(w http.ResponseWriter, r *http.Request, err error) { respond.WriteError(w, r, err) }

// ForwardError responds to a request that could not be forwarded. It is the OnError of the
// forwarders in [Config].
func ForwardError(w http.ResponseWriter, r *http.Request, err error) {
	pipeline.ForwardError(w, r, err)
}

// Target returns the address of the node that a request is to be forwarded to. It is the Resolve
// of Config.ForwardNode.
func Target(r *http.Request) (addr string, ok bool) { return pipeline.Target(r) }

// ErrTooManyLogs is wrapped by an error of [Workers] when too many logs of workers are being read.
var ErrTooManyLogs = logs.ErrTooManyLogs

// ErrStoreUnavailable means that the output store may have a copy of output, but cannot be read.
var ErrStoreUnavailable = logs.ErrStoreUnavailable
