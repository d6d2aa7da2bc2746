package logs

import (
	"context"
	"io"
	"log/slog"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// Streams of an attempt's output.
const (
	// StreamStdout selects standard output.
	StreamStdout = "stdout"
	// StreamStderr selects standard error.
	StreamStderr = "stderr"
	// StreamBoth selects both streams.
	StreamBoth = "both"
)

// AgentLog is the log of the node itself.
type AgentLog interface {
	// Follow passes what is logged from now on to a handler, which neither blocks nor logs, until
	// stop has returned.
	Follow(to slog.Handler) (stop func())
}

// source is the output of attempts as the handlers read it. localSource and workerSource implement it.
type source interface {
	LogSource
	Output
	scanner
	// findStart returns the offset at which a start without an offset begins, or 0 if nothing has been written.
	findStart(ctx context.Context, ref model.AttemptRef, start StreamStart) (int64, error)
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

// MissingOutputSource is a LogSource that can say why output of an attempt that runs here is
// missing so far; "" if none is.
type MissingOutputSource interface {
	MissingOutputReason(ctx context.Context, ref model.AttemptRef) string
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

// LogSourceHeader says where a log came from: "node", "copy", or "tail" if only the
// replicated end of the output was left.
const LogSourceHeader = "X-Rota-Log-Source"
