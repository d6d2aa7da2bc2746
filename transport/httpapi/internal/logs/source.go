package logs

import (
	"context"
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
	reader
	scanner
	// findStart returns the offset at which a start without an offset begins, or 0 if nothing has been written.
	findStart(ctx context.Context, ref model.AttemptRef, start StreamStart) (int64, error)
}

// reader reads the output of attempts. An error wraps model.ErrNotFound if it has no output of the attempt.
type reader interface {
	// Chunks returns a function that copies the output. With follow, that continues until the attempt has ended. Each
	// chunk has its offset, so that a client can resume after a broken connection.
	Chunks(ref model.AttemptRef, from []StreamStart, follow bool) (ChunkCopier, error)
	// Part returns at most limit bytes of a stream, up to a gap in it.
	Part(ref model.AttemptRef, from StreamStart, limit int64) (LogPart, error)
	// MissingOutputReason returns why some output of a running attempt is missing so far, or "" if none is.
	MissingOutputReason(ctx context.Context, ref model.AttemptRef) string
}

// Output reads the output that this process has access to: that of its node, or a copy.
type Output interface {
	reader
	streamSource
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
