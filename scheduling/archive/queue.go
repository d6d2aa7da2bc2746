package archive

import (
	"context"
	"slices"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/tick"
)

const (
	// The queue is written after writeEvery, or once it has writeBytes. Each transaction rewrites an index page for each
	// job, so frequent small ones would wear the disk.
	writeEvery = 5 * time.Minute
	writeBytes = 4 << 20
	// maxQueueBytes allows for the deletion of many jobs at once, whose rows were in memory anyway. While the files cannot
	// be written, the lower limit applies.
	maxQueueBytes        = 256 << 20
	maxQueueBytesFailing = 32 << 20
	// retryEvery is the pause after a failed write.
	retryEvery = 5 * time.Second
	// syncTimeout limits how long a snapshot waits for the writer.
	syncTimeout = 10 * time.Second
)

// batch holds all records of a part of the log.
type batch struct {
	model.LogRange
	// at is a time at which the entry After had already been applied.
	at      model.Time
	records []fsm.Record
	bytes   int
	// partial is set if records also has some of the records of the entry after Last.
	partial bool
	// continues is set if records lacks the first records of the entry after After, which a partial batch has had.
	continues bool
}

// queue holds the batches that have not been written.
type queue struct {
	batches []batch
	bytes   int
	// taken is the number of batches that the writer is working on. Add does not extend them.
	taken int
	// written is closed after the next attempt to write that starts.
	written chan struct{}
}

// memoryOf estimates the memory of a record, in bytes.
func memoryOf(r *fsm.Record) int {
	const row = 400
	if r.Run == nil {
		return row
	}
	return max(r.Run.Bytes, row*(1+len(r.Tasks)+len(r.Shards)))
}

// Add implements [fsm.Archiver]. If the queue is full, it drops the records, which leaves a gap.
func (a *Archive) Add(part model.LogRange, records []fsm.Record) {
	bytes := 0
	for i := range records {
		bytes += memoryOf(&records[i])
	}
	bytes = min(bytes, maxQueueBytes/2) // the entries that follow a restore must still fit
	a.mu.Lock()
	defer a.mu.Unlock()
	q := &a.queue
	if q.bytes >= maxQueueBytes || a.writeErr != nil && q.bytes >= maxQueueBytesFailing {
		return
	}
	n := len(q.batches)
	if n == q.taken || q.batches[n-1].Cluster != part.Cluster || q.batches[n-1].Last != part.After {
		q.batches = append(q.batches, batch{LogRange: part, at: a.cfg.Now()})
	}
	last := &q.batches[len(q.batches)-1]
	last.Last, last.records = part.Last, append(last.records, records...)
	last.bytes += bytes
	q.bytes += bytes
	if q.bytes >= writeBytes && a.writeErr == nil {
		tick.Wake(a.wake)
	}
}

// Sync implements [fsm.Archiver].
func (a *Archive) Sync() {
	ctx, cancel := context.WithTimeout(context.Background(), syncTimeout)
	defer cancel()
	a.sync(ctx)
}

// sync returns once the writer has tried to write what is in the queue now, or ctx has ended.
func (a *Archive) sync(ctx context.Context) {
	a.mu.Lock()
	written := a.queue.written
	a.mu.Unlock()
	tick.Wake(a.wake)
	select {
	case <-written:
	case <-a.stopped:
	case <-ctx.Done():
	}
}

// writeQueue is the writer. It runs from Open to Close.
func (a *Archive) writeQueue() {
	defer close(a.stopped)
	defer a.closeFiles()
	timer := time.NewTimer(writeEvery)
	defer timer.Stop()
	for {
		select {
		case <-a.stop:
			return
		case <-a.wake:
		case <-timer.C:
		}
		if a.flush() {
			timer.Reset(writeEvery)
		} else {
			timer.Reset(retryEvery)
		}
	}
}

// flush writes the batches that are in the queue, and reports whether that succeeded. They stay in the queue until they
// are in a file, so that readers always find them.
func (a *Archive) flush() bool {
	a.mu.Lock()
	q := &a.queue
	batches, written := slices.Clone(q.batches), q.written
	q.taken, q.written = len(batches), make(chan struct{})
	a.mu.Unlock()
	defer close(written)

	var err error
	done := 0
	for done < len(batches) && err == nil {
		err = a.store(&batches[done])
		if err == nil {
			done++
		}
	}

	a.mu.Lock()
	for i := range done {
		q.bytes -= q.batches[i].bytes
	}
	q.batches, q.taken = slices.Clone(q.batches[done:]), 0
	failed := a.writeErr != nil
	a.writeErr = err
	a.mu.Unlock()
	switch {
	case err != nil && !failed:
		a.cfg.Logger.Warn("cannot write the archive; jobs are not affected, and this server will fetch what it misses from the others", "dir", a.cfg.Dir, "error", err)
	case err == nil && failed:
		a.cfg.Logger.Info("the archive is written again", "dir", a.cfg.Dir)
	}
	return err == nil
}
