package agent

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sort"
	"sync"
	"syscall"

	"golang.org/x/sync/errgroup"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/executor"
	"github.com/rota-scheduler/rota/scheduling/executor/proc"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi"
)

// logs is the output on this node, as the API needs it.
type logs struct {
	executor *executor.Engine
	// runIndex is the CreateIndex of the run on a worker, which may have forgotten the run. It is 0 on a server.
	runIndex uint64
	// copied replaces the executor for the copy of one attempt's output, which is read only by offset.
	copied *proc.Logs
	// archived finds the output of a run that has left a server's memory. It is nil on a worker.
	archived func(model.AttemptRef) (files proc.Logs, ok bool, err error)
}

func (l logs) stored(ref model.AttemptRef) (proc.Logs, error) {
	if l.copied != nil {
		return *l.copied, nil
	}
	if l.runIndex != 0 {
		return l.executor.StoredOfRun(ref, l.runIndex)
	}
	if l.archived != nil {
		if files, ok, err := l.archived(ref); ok {
			return files, err
		}
	}
	return l.executor.Stored(ref)
}

// MissingOutputReason implements httpapi.Output.
func (l logs) MissingOutputReason(ctx context.Context, ref model.AttemptRef) string {
	if l.copied != nil {
		return ""
	}
	return l.executor.MissingOutputReason(ctx, ref)
}

// unreadable are errors of a folder that do not pass by themselves.
var unreadable = []error{syscall.ENOTDIR, syscall.EACCES, syscall.EIO}

// noLog has an attempt without output, or whose output this node cannot read, be one that is
// not found: the end of it, which is replicated, can still be shown.
func noLog(err error) error {
	if errors.Is(err, executor.ErrNoLog) || slices.ContainsFunc(unreadable, func(kind error) bool { return errors.Is(err, kind) }) {
		return fmt.Errorf("%w: %w", model.ErrNotFound, err)
	}
	return err
}

// Chunks implements httpapi.Output.
func (l logs) Chunks(ref model.AttemptRef, from []httpapi.StreamStart, follow bool) (httpapi.ChunkCopier, error) {
	files, err := l.stored(ref)
	if err != nil {
		return nil, noLog(err)
	}
	ended := func() bool { return !follow || l.copied != nil || !l.executor.Running(ref) }
	return func(ctx context.Context, send func(api.LogChunk) error) error {
		g, ctx := errgroup.WithContext(ctx)
		if !follow {
			g.SetLimit(1) // one stream after the other
		}
		var one sync.Mutex
		for _, start := range from {
			g.Go(func() error {
				offset, err := startOf(files, start)
				if err != nil {
					return noLog(err)
				}
				return files.Follow(ctx, proc.Stream(start.Stream), offset, ended, httpapi.InTurn, func(c proc.Chunk) error {
					one.Lock()
					defer one.Unlock()
					return send(api.LogChunk{Stream: start.Stream, Offset: c.Offset, Data: c.Data})
				})
			})
		}
		return g.Wait()
	}, nil
}

// startOf returns the offset at which a stream is to begin.
func startOf(files proc.Logs, start httpapi.StreamStart) (int64, error) {
	if start.Offset >= 0 {
		return start.Offset, nil
	}
	first, end, err := files.Size(proc.Stream(start.Stream))
	if start.Tail < 0 {
		return first, err
	}
	return max(first, end-start.Tail), err
}

// Part implements httpapi.Output.
func (l logs) Part(ref model.AttemptRef, from httpapi.StreamStart, limit int64) (p httpapi.LogPart, err error) {
	files, err := l.stored(ref)
	p.Stream = from.Stream
	if err == nil && limit > 0 {
		err = readPart(files, from, int(limit), &p)
	}
	if err == nil { // last, so that the size has all that was read
		p.First, p.Size, err = files.Size(proc.Stream(from.Stream))
	}
	return p, noLog(err)
}

// readPart fills in the bytes of a part, and their times.
func readPart(files proc.Logs, from httpapi.StreamStart, limit int, p *httpapi.LogPart) error {
	offset, err := startOf(files, from)
	if err != nil {
		return err
	}
	c, err := files.Range(proc.Stream(from.Stream), offset, limit)
	if err != nil {
		return err
	}
	marks, err := files.Marks(proc.Stream(from.Stream), c.Offset, c.Offset+int64(len(c.Data)))
	p.Offset, p.Data = c.Offset, c.Data
	p.TimeOf = func(offset int64) model.Time {
		if i := sort.Search(len(marks), func(i int) bool { return marks[i].End > offset }); i < len(marks) {
			return model.At(marks[i].Time)
		}
		return 0 // rotated away meanwhile
	}
	return err
}

// Stream implements httpapi.Output.
func (l logs) Stream(ref model.AttemptRef, stream string) (httpapi.Stream, error) {
	files, err := l.stored(ref)
	return outputStream{files.Reader(proc.Stream(stream)), files, proc.Stream(stream)}, noLog(err)
}

// outputStream implements httpapi.Stream.
type outputStream struct {
	*proc.StreamReader
	files proc.Logs
	name  proc.Stream
}

func (s outputStream) Size() (first, end int64, err error) {
	first, end, err = s.files.Size(s.name)
	return first, end, noLog(err)
}

func (s outputStream) Marks(from, to int64) ([]httpapi.Mark, error) {
	stored, err := s.files.Marks(s.name, from, to)
	marks := make([]httpapi.Mark, len(stored))
	for i, m := range stored {
		marks[i] = httpapi.Mark{End: m.End, Time: model.At(m.Time)}
	}
	return marks, err
}
