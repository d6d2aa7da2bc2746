package fsm

import (
	"bufio"
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"slices"

	"github.com/hashicorp/go-msgpack/v2/codec"
	"github.com/hashicorp/raft"

	"github.com/rota-scheduler/rota/fsm/memstore"
	"github.com/rota-scheduler/rota/fsm/model"
)

// A snapshot is a header and then the rows, table by table in the order of their
// keys. The header is its length and its bytes; a row is the number of its table,
// its length and its bytes; number 0 ends the snapshot. Numbers and lengths are
// unsigned varints, so that a row is checked against a bound before it is read.
type snapshotHeader struct {
	Version int    `codec:"v"`
	Index   uint64 `codec:"i"`
	// Base is how far the index is ahead of raft's, see state.base.
	Base uint64 `codec:"b,omitempty"`
}

const (
	snapshotVersion = 1
	// maxRowBytes bounds a row: a command makes none that is larger than itself,
	// and a shard adds the tails of its attempts.
	maxRowBytes = 2 * model.MaxCommandBytes
)

// rowType is one table's number in the snapshot, and how to read its rows.
type rowType struct {
	number int
	table  table
	fresh  func() any
}

// rowTypes lists the tables in the order of the snapshot. Numbers are only added.
var rowTypes = []rowType{
	{1, tableSettings, func() any { return new(model.Settings) }},
	{2, tableNodes, func() any { return new(model.Node) }},
	{3, tableJobs, func() any { return new(model.Job) }},
	{4, tableVersions, func() any { return new(model.JobVersion) }},
	{5, tableCursors, func() any { return new(model.Cursor) }},
	{6, tableStats, func() any { return new(model.JobStats) }},
	{7, tableFires, func() any { return new(model.Fire) }},
	{8, tableRuns, func() any { return new(model.Run) }},
	{9, tableTasks, func() any { return new(model.RunTask) }},
	{10, tableShards, func() any { return new(model.Shard) }},
	{11, tableFollows, func() any { return new(Follow) }},
	{12, tableNotifications, func() any { return new(model.Notification) }},
	{13, tableNotifyStats, func() any { return new(NotifyStats) }},
	{21, tablePools, func() any { return new(model.Pool) }},
	{22, tableScaling, func() any { return new(model.ScaleEvent) }},
	{40, tableStaged, func() any { return new(StagedPiece) }},
	{41, tableTokens, func() any { return new(model.Token) }},
	{42, tableAudit, func() any { return new(auditPage) }},
	{43, tableSecrets, func() any { return new(model.StoredSecret) }},
	{50, tableDeleted, func() any { return new(model.DeletedJob) }},
	{51, tableBackfills, func() any { return new(model.Backfill) }},
	{60, tableReceivers, func() any { return new(model.Receiver) }},
	{61, tableAlerts, func() any { return new(model.Alert) }},
	{62, tableSilences, func() any { return new(model.Silence) }},
	{70, tableCalendars, func() any { return new(model.WorkCalendar) }},
	{71, tableDefaults, func() any { return new(model.NamespaceDefaults) }},
	{72, tableWatches, func() any { return new(model.Watch) }},
	{80, tableQuarantines, func() any { return new(model.Quarantine) }},
	{90, tableBacklog, func() any { return new(BacklogItem) }},
	{100, tableSignOuts, func() any { return new(signOut) }},
	{105, tableQuotas, func() any { return new(model.Quota) }},
	{120, tableMarks, func() any { return new(model.JobMark) }},
	{130, tableExecutorApps, func() any { return new(model.ExecutorApp) }},
	{131, tableExecutors, func() any { return new(model.Executor) }},
	{132, tableJobGenerations, func() any { return new(model.JobGenerations) }},
	{140, tableClusterEvents, func() any { return new(model.ClusterEvent) }},
	{141, tableEventCursor, func() any { return new(eventCursor) }},
	{150, tableProblems, func() any { return new(model.Condition) }},
	{160, tableTaskSuccesses, func() any { return new(taskSuccess) }},
	{170, tableKeyPages, func() any { return new(model.KeyPage) }},
}

type snapshot struct {
	view *View
	base uint64
	// archiver may be nil.
	archiver Archiver
}

// Persist writes the snapshot. It runs beside Apply.
func (s *snapshot) Persist(sink raft.SnapshotSink) error {
	if s.archiver != nil {
		s.archiver.Sync()
	}
	w := bufio.NewWriterSize(sink, 1<<16)
	err := writeState(w, s.view, snapshotHeader{snapshotVersion, s.view.index, s.base})
	if err == nil {
		err = w.Flush()
	}
	if err != nil {
		return errors.Join(fmt.Errorf("writing a snapshot: %w", err), sink.Cancel())
	}
	return sink.Close()
}

// Release lets go of the view.
func (s *snapshot) Release() {}

// rowWriter writes rows, and keeps the first error.
type rowWriter struct {
	w       io.Writer
	encoder *codec.Encoder
	row     []byte
	prefix  []byte
	err     error
}

// write writes a row behind the given numbers and its length.
func (w *rowWriter) write(obj any, numbers ...int) {
	if w.err != nil {
		return
	}
	w.row, w.prefix = w.row[:0], w.prefix[:0]
	w.encoder.ResetBytes(&w.row)
	if w.err = w.encoder.Encode(obj); w.err != nil {
		return
	}
	for _, n := range append(numbers, len(w.row)) {
		w.prefix = binary.AppendUvarint(w.prefix, uint64(n))
	}
	if _, w.err = w.w.Write(w.prefix); w.err == nil {
		_, w.err = w.w.Write(w.row)
	}
}

func writeState(w io.Writer, v *View, header snapshotHeader) error {
	rows := &rowWriter{w: w, encoder: codec.NewEncoderBytes(nil, model.Msgpack)}
	rows.write(header)
	for _, t := range rowTypes {
		l := layoutOf[t.table]
		l.Ascend(v.rows, l.Indexes[0], nil, nil, func(obj any) bool {
			rows.write(obj, t.number)
			return rows.err == nil
		})
	}
	if rows.err != nil {
		return rows.err
	}
	_, err := w.Write([]byte{0})
	return err
}

// rowReader reads what rowWriter wrote.
type rowReader struct {
	r *bufio.Reader
	// row is that which was read last, until the next is. large holds one that the buffer of r cannot.
	row   []byte
	large bytes.Buffer
	fires plainFires
}

func (r *rowReader) read(obj any) error {
	if err := r.next(); err != nil {
		return err
	}
	return model.Unmarshal(r.row, obj)
}

// decode returns the row that was read last.
func (r *rowReader) decode(t rowType) (any, error) {
	if t.table == tableFires {
		if f := r.fires.read(r.row); f != nil {
			return f, nil
		}
	}
	obj := t.fresh()
	return obj, model.Unmarshal(r.row, obj)
}

// next reads the bytes of a row.
func (r *rowReader) next() error {
	n, err := binary.ReadUvarint(r.r)
	if err != nil {
		return err
	}
	if n > maxRowBytes {
		return fmt.Errorf("%d bytes, at most %d are allowed", n, maxRowBytes)
	}
	if r.row, err = r.r.Peek(int(n)); err == nil {
		_, err = r.r.Discard(int(n))
	} else if errors.Is(err, bufio.ErrBufferFull) {
		r.large.Reset()
		// The buffer grows with what is there, not with what the length claims.
		_, err = io.CopyN(&r.large, r.r, int64(n))
		r.row = r.large.Bytes()
	}
	return err
}

func readSnapshot(r io.Reader, st *state) error {
	// Rows are indexed after all of them have been decoded, in an order that fills the nodes of the indexes. Fires are
	// too many to wait for that.
	decoded, shared := map[table][]any{}, sharedStrings{}
	h, err := readRows(r, func(table table, obj any) error {
		if table == tableFires {
			st.load(table, obj)
		} else {
			shared.shareIn(obj)
			decoded[table] = append(decoded[table], obj)
		}
		return nil
	})
	if err != nil {
		return err
	}
	for _, t := range rowTypes {
		for row := range memstore.Interleaved(decoded[t.table]) {
			st.load(t.table, row)
		}
	}
	st.finishLoading()
	st.base = h.Base
	st.index.Store(h.Index)
	return nil
}

// readRows reads a snapshot and hands over its rows one by one, each newly made. Those of the
// tables to skip are not looked into.
func readRows(r io.Reader, take func(table table, obj any) error, skip ...table) (snapshotHeader, error) {
	rows := &rowReader{r: bufio.NewReaderSize(r, 1<<16)}
	var h snapshotHeader
	if err := rows.read(&h); err != nil {
		return h, fmt.Errorf("%w: header: %w", ErrMalformed, err)
	}
	if h.Version != snapshotVersion {
		return h, fmt.Errorf("snapshot format %d: this version of rota reads %d; install the version that wrote it", h.Version, snapshotVersion)
	}
	types := make(map[uint64]rowType, len(rowTypes))
	for _, t := range rowTypes {
		types[uint64(t.number)] = t
	}
	for {
		n, err := binary.ReadUvarint(rows.r)
		if err != nil {
			return h, fmt.Errorf("%w: snapshot ends early: %w", ErrMalformed, err)
		}
		if n == 0 {
			return h, nil
		}
		t, ok := types[n]
		if !ok {
			return h, fmt.Errorf("snapshot has rows of table %d, unknown here; install the version that wrote it", n)
		}
		if err := rows.next(); err != nil {
			return h, fmt.Errorf("%w: row of %s: %w", ErrMalformed, t.table, err)
		}
		if slices.Contains(skip, t.table) {
			continue
		}
		obj, err := rows.decode(t)
		if err != nil {
			return h, fmt.Errorf("%w: row of %s: %w", ErrMalformed, t.table, err)
		}
		if err := take(t.table, obj); err != nil {
			return h, fmt.Errorf("row of %s: %w", t.table, err)
		}
	}
}
