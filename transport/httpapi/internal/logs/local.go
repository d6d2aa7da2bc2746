package logs

import (
	"context"
	"errors"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// localSource is the source of the output that this process can read: the node's own, or a copy.
type localSource struct {
	reader
	localScanner
}

func newLocalSource(output Output) localSource { return localSource{output, localScanner{output}} }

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
