package logs

import (
	"context"
	"errors"
	"fmt"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// localSource is the source of the output that this process can read: the node's own, or a copy.
type localSource struct {
	LogSource
	ChunkSource
	PartSource
	MissingOutputSource
	localScanner
}

// newLocalSource adapts the exported interfaces. The agent implements all of them, but other programs may implement only
// LogSource or Output, so this function fills in the rest.
func newLocalSource(output any) localSource {
	text, _ := output.(LogSource) // a worker is never asked for text
	return localSource{
		LogSource:           text,
		ChunkSource:         implementation[ChunkSource](output, unsupported{}),
		PartSource:          implementation[PartSource](output, unsupported{}),
		MissingOutputSource: implementation[MissingOutputSource](output, unsupported{}),
		localScanner:        localScanner{implementation[StreamSource](output, unsupported{})},
	}
}

func implementation[T any](output any, fallback T) T {
	if own, ok := output.(T); ok {
		return own
	}
	return fallback
}

// errOnlyText means that a source can be read only with Open.
var errOnlyText = fmt.Errorf("%w: the output is only available as text", model.ErrNotFound)

type unsupported struct{}

func (unsupported) Chunks(model.AttemptRef, []StreamStart, bool) (ChunkCopier, error) {
	return nil, errOnlyText
}

func (unsupported) Part(model.AttemptRef, StreamStart, int64) (LogPart, error) {
	return LogPart{}, errOnlyText
}

func (unsupported) Stream(model.AttemptRef, string) (Stream, error) { return nil, errOnlyText }

func (unsupported) MissingOutputReason(context.Context, model.AttemptRef) string { return "" }

// errFound ends a search.
var errFound = errors.New("found")

func (l localSource) findStart(ctx context.Context, ref model.AttemptRef, start StreamStart) (offset int64, err error) {
	from := start
	if start.Tail == 0 {
		from.Tail = 1 // the end is behind the last byte
	}
	copyTo, err := l.Chunks(ref, []StreamStart{from}, false)
	if err != nil {
		return 0, err
	}
	err = copyTo(ctx, func(c api.LogChunk) error {
		offset = c.Offset
		if start.Tail == 0 {
			offset += int64(len(c.Data))
		}
		return errFound
	})
	if errors.Is(err, errFound) {
		return offset, nil
	}
	return offset, err
}
