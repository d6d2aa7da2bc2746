package executor

import (
	"context"
	"fmt"
	"io"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/executor/proc"
)

const (
	// firstSweep comes soon after the start, when there are other things to do;
	// the next ones are as far apart as a look at every file may cost.
	firstSweep = time.Minute
	sweepEvery = 10 * time.Minute
)

// sweep removes old output and leftover item files.
func (e *Executor) sweep(ctx context.Context) error {
	next := time.NewTimer(firstSweep)
	defer next.Stop()
	for {
		select {
		case <-ctx.Done():
			return nil
		case now := <-next.C:
			e.sweepOnce(ctx, room{}, now)
			e.sweepItemFiles()
			next.Reset(sweepEvery)
		case wanted := <-e.wanted:
			removed := e.sweepOnce(ctx, wanted, time.Now())
			if removed.Removed > 0 {
				e.cfg.Logger.Info("removed old job output early, because disk space is low", "dir", e.cfg.OutputDir, "attempts", removed.Removed, "bytes", removed.RemovedBytes)
			}
		}
	}
}

// room is how much old output is to make free.
type room struct{ bytes, inodes int64 }

// MakeRoom has the oldest output go until that much is free, soon. It does not block.
func (e *Executor) MakeRoom(bytes, inodes int64) {
	select {
	case e.wanted <- room{bytes, inodes}:
	default: // it is asked for already
	}
}

func (e *Executor) sweepOnce(ctx context.Context, wanted room, now time.Time) proc.SweepReport {
	removed, err := proc.Sweep(ctx, proc.SweepOptions{
		Root: e.cfg.OutputDir, OlderThan: e.cfg.OutputMaxAge, MaxBytes: e.cfg.OutputMaxBytes,
		FreeBytes: wanted.bytes, FreeInodes: wanted.inodes, Live: e.liveDirs(), Now: now,
		Exempt: func(dirs []string) []string { return e.exemptDirs(ctx, dirs) },
	})
	if err := e.mounts.Report(e.cfg.Logger, err); err != nil && ctx.Err() == nil {
		e.cfg.Logger.Warn("cannot remove old job output; trying again later", "dir", e.cfg.OutputDir, "error", err)
	}
	return removed
}

// exemptDirs returns the output directories that stay regardless of their age. While that cannot be determined, all do.
func (e *Executor) exemptDirs(ctx context.Context, dirs []string) (exempt []string) {
	if e.cfg.KeptRuns == nil {
		return nil
	}
	byRun := map[model.RunRef][]string{}
	for _, dir := range dirs {
		if run, ok := runOfOutputDir(dir); ok {
			byRun[run] = append(byRun[run], dir)
		}
	}
	kept, err := e.cfg.KeptRuns(ctx, slices.Collect(maps.Keys(byRun)))
	if err != nil {
		e.cfg.Logger.Debug("cannot determine which old output is needed; keeping it until the next sweep", "error", err)
		return dirs
	}
	for _, run := range kept {
		exempt = append(exempt, byRun[run]...)
	}
	return exempt
}

// runOfOutputDir returns the run of a directory that runOutputDir has named.
func runOfOutputDir(dir string) (run model.RunRef, ok bool) {
	id, suffix, _ := strings.Cut(filepath.Base(filepath.Join(dir, "..", "..", "..")), ".")
	index, err := strconv.ParseUint(suffix, 10, 64)
	return model.RunRef{ID: id, CreateIndex: index}, err == nil
}

// liveDirs returns a test for the folders that must stay.
func (e *Executor) liveDirs() func(dir string) bool {
	dirs := map[string]bool{}
	e.mu.Lock()
	defer e.mu.Unlock()
	for _, a := range e.attempts {
		if a.state == starting || a.state == live || a.uncollected {
			dirs[a.dir] = true
		}
	}
	return func(dir string) bool { return dirs[dir] }
}

// runOutputDir returns the output folder of an attempt of a run. The index at which
// the run was made is part of its name: a run that was started with an idempotency key
// has the ID of an earlier one that had the same key and was forgotten, and must not be
// taken for it.
func (e *Executor) runOutputDir(run *model.Run, ref model.AttemptRef) string {
	return e.attemptDir(run.ID+"."+strconv.FormatUint(run.CreateIndex, 10), ref)
}

func (e *Executor) attemptDir(run string, ref model.AttemptRef) string {
	return filepath.Join(e.cfg.OutputDir, run, ref.Task, strconv.Itoa(ref.Shard), strconv.Itoa(ref.Attempt))
}

// outputDir returns the folder that holds, or would hold, the output of an attempt.
func (e *Executor) outputDir(ref model.AttemptRef) string {
	e.mu.Lock()
	if a := e.attempts[ref]; a != nil && a.dir != "" {
		defer e.mu.Unlock()
		return a.dir
	}
	e.mu.Unlock()
	old := e.attemptDir(ref.RunID, ref) // as earlier versions named it
	run := e.cfg.State.Read().Run(ref.RunID)
	if run == nil {
		return old
	}
	dir := e.runOutputDir(run, ref)
	if _, err := os.Stat(dir); err == nil {
		return dir
	}
	if info, err := os.Stat(old); err == nil && info.ModTime().After(run.CreatedAt.Time().Add(-clockTolerance)) {
		return old
	}
	return dir
}

// clockTolerance is how far this machine's clock may be behind cluster time for an old
// folder to be known as that of a run.
const clockTolerance = time.Minute

// Output opens what an attempt wrote on this node. stream is "stdout", "stderr"
// or "both"; tail, if not negative, begins that many bytes before the end; follow
// goes on until the attempt has ended here. The reader must be closed. It is
// ErrNoLog if this node knows nothing of the attempt.
func (e *Executor) Output(ctx context.Context, ref model.AttemptRef, stream string, follow bool, tail int64) (io.ReadCloser, error) {
	files, err := e.Stored(ref)
	if err != nil {
		return nil, err
	}
	streams := []proc.Stream{proc.Stdout, proc.Stderr}
	switch stream {
	case "stdout":
		streams = streams[:1]
	case "stderr":
		streams = streams[1:]
	case "", "both":
	default:
		return nil, fmt.Errorf("%w: invalid stream %q: use stdout, stderr or both", model.ErrInvalid, stream)
	}
	ctx, cancel := context.WithCancel(ctx)
	r, w := io.Pipe()
	go func() {
		w.CloseWithError(e.copyOutput(ctx, files, streams, ref, follow, tail, w))
	}()
	return &outputReader{r, cancel}, nil
}

// Stored returns what this node holds of an attempt's output. Errors as of Output.
func (e *Executor) Stored(ref model.AttemptRef) (proc.Logs, error) {
	return e.storedIn(e.outputDir(ref), ref)
}

// StoredOfRun is like Stored for a run that the node's state may no longer contain. createIndex is the CreateIndex of
// that run.
func (e *Executor) StoredOfRun(ref model.AttemptRef, createIndex uint64) (proc.Logs, error) {
	return e.storedIn(e.runOutputDir(&model.Run{ID: ref.RunID, CreateIndex: createIndex}, ref), ref)
}

// Adopted returns a channel that is closed once Run has taken over the attempts of an earlier agent. Until then,
// Running does not know them.
func (e *Executor) Adopted() <-chan struct{} { return e.adoptionDone }

func (e *Executor) storedIn(dir string, ref model.AttemptRef) (proc.Logs, error) {
	logs := proc.OpenLogs(dir)
	if !e.Running(ref) && isEmpty(logs) {
		return proc.Logs{}, fmt.Errorf("%w: %s", ErrNoLog, ref)
	}
	return e.masked(logs, ref), nil
}

// isEmpty reports whether nothing is stored.
func isEmpty(logs proc.Logs) bool {
	for _, s := range []proc.Stream{proc.Stdout, proc.Stderr} {
		if _, end, err := logs.Size(s); err != nil || end > 0 {
			return false // an error is the reader's to meet
		}
	}
	return true
}

// warnEvery is how far apart warnings of output that was not stored are: with a full disk
// it is that of every attempt.
const warnEvery = time.Minute

// warnUnstored logs why the output of an attempt could not be stored, if so.
func (e *Executor) warnUnstored(ref model.AttemptRef, why string) {
	if why == "" {
		return
	}
	now := e.cfg.Clock.Mono()
	e.mu.Lock()
	due := e.warnedAt == 0 || now-e.warnedAt >= int64(warnEvery)
	if due {
		e.warnedAt = now
	}
	e.mu.Unlock()
	if due {
		e.cfg.Logger.Warn("output of an attempt could not be stored; the cluster keeps its last 4 KiB. Free some space, or fix the directory. This message is logged at most once a minute",
			"attempt", ref, "error", why)
	}
}

// unstoredTimeout bounds the question why output is missing.
const unstoredTimeout = time.Second

// Unstored returns why output of an attempt that runs here is missing so far; "" if all is
// there, or the process manager does not say.
func (e *Executor) Unstored(ctx context.Context, ref model.AttemptRef) string {
	if !e.Running(ref) {
		return ""
	}
	e.mu.Lock()
	if a := e.attempts[ref]; a != nil && a.call != nil {
		defer e.mu.Unlock()
		return a.call.missing
	}
	e.mu.Unlock()
	ctx, cancel := context.WithTimeout(ctx, unstoredTimeout)
	defer cancel()
	list, err := e.cfg.Processes.List(ctx)
	if err != nil {
		return ""
	}
	id := ref.String()
	for i := range list {
		if list[i].ID == id {
			return list[i].OutputError
		}
	}
	return ""
}

type outputReader struct {
	*io.PipeReader
	cancel context.CancelFunc
}

// Close ends the copying.
func (r *outputReader) Close() error {
	r.cancel()
	return r.PipeReader.Close()
}

// Running reports whether a process of the attempt may still write output here.
func (e *Executor) Running(ref model.AttemptRef) bool {
	e.mu.Lock()
	defer e.mu.Unlock()
	a := e.attempts[ref]
	return a != nil && (a.state == starting || a.state == live)
}

func (e *Executor) copyOutput(ctx context.Context, logs proc.Logs, streams []proc.Stream, ref model.AttemptRef, follow bool, tail int64, w io.Writer) error {
	g, ctx := errgroup.WithContext(ctx)
	if !follow {
		g.SetLimit(1) // one stream after the other
	}
	ended := func() bool { return !follow || !e.Running(ref) }
	for _, s := range streams { // a pipe's writes are whole: the streams mix by chunks
		g.Go(func() error { return logs.Follow(ctx, s, startOffset(logs, s, tail), ended, writeTo(w)) })
	}
	return g.Wait()
}

// copyStdout copies the standard output that is stored so far.
func copyStdout(logs proc.Logs, w io.Writer) error {
	return logs.Follow(context.Background(), proc.Stdout, 0, func() bool { return true }, writeTo(w))
}

func writeTo(w io.Writer) func(proc.Chunk) error {
	return func(c proc.Chunk) error {
		_, err := w.Write(c.Data)
		return err
	}
}

func startOffset(logs proc.Logs, s proc.Stream, tail int64) int64 {
	first, end, err := logs.Size(s)
	if err != nil || tail < 0 {
		return first
	}
	return max(first, end-tail)
}
