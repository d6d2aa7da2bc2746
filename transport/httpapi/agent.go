package httpapi

import (
	"context"
	"net/http"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/auth"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/limits"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/logs"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/pipeline"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/respond"
)

// The agent implements or uses these types, which are declared beside their handlers.
type (
	// Output reads the output of attempts.
	Output = logs.Output
	// ChunkCopier copies the output of an attempt chunk by chunk.
	ChunkCopier = logs.ChunkCopier
	// StreamStart is the position at which to start reading a stream.
	StreamStart = logs.StreamStart
	// LogPart is a range of a stream with its content.
	LogPart = logs.LogPart
	// Stream is one stream of an attempt's output.
	Stream = logs.Stream
	// Mark dates the bytes of a Stream.
	Mark = logs.Mark
	// Copy is a copy of output that is open for reading.
	Copy = logs.Copy
	// WorkerLogs is a worker's side of the connections over which servers read its logs.
	WorkerLogs = logs.WorkerLogs
	// Processors limits the processor time that read requests use.
	Processors = limits.Processors
)

// MaxForwardedStreams is the number of streams of task output and agent logs that a node serves at once. The API refuses
// further requests, so a forwarder with this many connections never makes one wait.
const MaxForwardedStreams = limits.MaxLogs + limits.MaxMonitors

// NewProcessors returns the Processors of a [WorkerLogs].
func NewProcessors() *Processors { return limits.NewProcessors() }

// InTurn runs a short piece of work for the request that ctx belongs to, as soon as other readers leave a processor free.
func InTurn(ctx context.Context, work func() error) error { return limits.Do(ctx, work) }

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
