package archive

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"sort"

	"go.etcd.io/bbolt"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/disk/boltfile"
	"github.com/rota-scheduler/rota/fsm/model"
)

// chunkBytes is about the memory of the records in one chunk.
const chunkBytes = 2 << 20

// Holdings describes what a server has.
type Holdings struct {
	Ranges  []model.LogRange `json:"ranges"`
	Expired expiry           `json:"expired"`
}

// Request asks a server for the first records of a range.
type Request struct {
	Range model.LogRange `json:"range"`
	// Resume is that of the previous chunk, or nil.
	Resume *Position `json:"resume,omitempty"`
}

// Position is a place within the records of one log entry, which may be too many for one chunk.
type Position struct {
	// File and Erased identify the file and its version.
	File   string `json:"file"`
	Erased uint64 `json:"erased"`
	Block  uint64 `json:"block"`
	Piece  uint64 `json:"piece"`
}

// Chunk is the response to a [Request].
type Chunk struct {
	// Last is the index up to which the chunk completes the range.
	Last uint64 `json:"last"`
	// At is a time at which the range had already begun.
	At model.Time `json:"at"`
	// Resume is set if the chunk also has some records of the next entry.
	Resume *Position `json:"resume,omitempty"`
	// Records is a compressed wireRecords.
	Records []byte `json:"records"`
}

// wireRecords holds records without repeating their versions.
type wireRecords struct {
	Versions []*model.JobVersion `codec:"v"`
	Records  []wireRecord        `codec:"r"`
}

type wireRecord struct {
	Index  uint64           `codec:"i"`
	Run    *model.Run       `codec:"r,omitempty"`
	Tasks  []*model.RunTask `codec:"t,omitempty"`
	Shards []*model.Shard   `codec:"s,omitempty"`
	// Version is a position in Versions, counted from 1, or 0.
	Version int             `codec:"v,omitempty"`
	Fire    *model.Fire     `codec:"f,omitempty"`
	Audit   *model.AuditRow `codec:"a,omitempty"`
}

// Holdings returns what this server can send to others.
func (a *Archive) Holdings() Holdings {
	c := a.contentsAt(a.cfg.Store.Read())
	return Holdings{Ranges: c.held(), Expired: c.expired}
}

// Export returns the first records of a range. The error wraps model.ErrNotFound if this server lacks them.
func (a *Archive) Export(ctx context.Context, r Request) (Chunk, error) {
	a.exporting.Lock()
	defer a.exporting.Unlock()
	b, resume, err := a.read(r)
	if errors.Is(err, model.ErrNotFound) {
		a.sync(ctx)
		b, resume, err = a.read(r)
	}
	if err != nil {
		return Chunk{}, err
	}
	return Chunk{Last: b.Last, At: b.at, Resume: resume, Records: a.encodeRecords(b.records)}, nil
}

// read is like readBatch for the file that has the beginning of a requested range.
func (a *Archive) read(r Request) (*batch, *Position, error) {
	for _, s := range a.current() {
		canResume := r.Resume == nil || r.Resume.File == s.name && r.Resume.Erased == s.Erased && r.Resume.Block <= s.Blocks
		if s.Cluster == r.Range.Cluster && hasIndex(s.LogRange, r.Range.After+1) && !isEmpty(r.Range) && canResume {
			return a.readBatch(&s, intersect(r.Range, s.LogRange), r.Resume)
		}
	}
	return nil, nil, fmt.Errorf("the archived records after index %d: %w", r.Range.After, model.ErrNotFound)
}

// readBatch reads the first records of a range that a file covers. If the batch is partial, it also returns the position
// at which the next call must resume.
func (a *Archive) readBatch(s *segment, r model.LogRange, resume *Position) (b *batch, next *Position, err error) {
	a.NoteBulkWork()
	b = &batch{LogRange: r, at: s.Updated}
	if r.After == s.After {
		b.at = s.Opened
	}
	defer boltfile.ReleaseMapping(s.path) // each page is read once
	err = s.view(func(tx *bbolt.Tx) error {
		blocks := a.newBlockReader(tx)
		at, err := resume, error(nil)
		if at == nil {
			at, err = seekIndex(blocks, s, r.After+1)
		}
		for size := 0; err == nil && at.Block <= s.Blocks; {
			var record fsm.Record
			after := Position{File: s.name, Erased: s.Erased}
			record, after.Block, after.Piece, err = blocks.record(at.Block, at.Piece, true)
			if err != nil || record.Index > r.Last {
				break
			}
			if size >= chunkBytes {
				b.Last, b.partial = record.Index-1, b.records[len(b.records)-1].Index == record.Index
				break
			}
			b.records, at = append(b.records, record), &after
			size += memoryOf(&record)
		}
		if b.partial {
			next = at
		}
		return err
	})
	return b, next, err
}

// seekIndex returns the position of the first record with at least the given log index.
func seekIndex(blocks *blockReader, s *segment, index uint64) (*Position, error) {
	var failure error
	before := sort.Search(int(s.Blocks), func(i int) bool { //nolint:gosec // a file has few blocks
		last, _, err := lastIndexOf(blocks.tx, uint64(i)+1) //nolint:gosec // it is not negative
		failure = cmp.Or(failure, err)
		return last >= index
	})
	at := &Position{Block: uint64(before) + 1} //nolint:gosec // it is not negative
	if failure != nil || at.Block > s.Blocks {
		return at, failure
	}
	err := blocks.load(at.Block)
	for _, p := range blocks.pieces {
		if p.index < index {
			at.Piece++
		}
	}
	return at, err
}

// encodeRecords returns a compressed wireRecords. Backups contain it, so its encoding is released data.
func (a *Archive) encodeRecords(records []fsm.Record) []byte {
	return a.codec.pack(nil, model.Marshal(wireRecordsOf(records)))
}

func wireRecordsOf(records []fsm.Record) *wireRecords {
	wire, positions := &wireRecords{}, map[*model.JobVersion]int{nil: 0}
	for i := range records {
		r := &records[i]
		if _, known := positions[r.Version]; !known {
			wire.Versions = append(wire.Versions, r.Version)
			positions[r.Version] = len(wire.Versions)
		}
		wire.Records = append(wire.Records, wireRecord{r.Index, r.Run, r.Tasks, r.Shards, positions[r.Version], r.Fire, r.Audit})
	}
	return wire
}

// batchOf decodes and checks the response to a request for a range.
func (a *Archive) batchOf(r model.LogRange, c *Chunk) (*batch, error) {
	b, err := a.decodeRecords(batch{LogRange: model.LogRange{Cluster: r.Cluster, After: r.After, Last: c.Last}, at: c.At, partial: c.Resume != nil}, c.Records)
	if err != nil {
		return nil, err
	}
	progresses := c.Last > r.After || c.Last == r.After && b.partial && len(b.records) > 0
	if !progresses || c.Last > r.Last {
		return nil, fmt.Errorf("%w: the response ends at index %d, outside the requested range", model.ErrInvalid, c.Last)
	}
	return b, nil
}

// decodeRecords adds the result of encodeRecords to an empty batch, and checks that the records belong to its range.
func (a *Archive) decodeRecords(b batch, packed []byte) (*batch, error) {
	a.NoteBulkWork()
	var wire wireRecords
	if err := a.codec.unpackRow(packed, &wire); err != nil {
		return nil, fmt.Errorf("decoding the records: %w", err)
	}
	low, high := b.After+1, b.touched().Last
	b.records = make([]fsm.Record, 0, len(wire.Records))
	for _, w := range wire.Records {
		hasRow := w.Run != nil || w.Fire != nil || w.Audit != nil
		hasNil := slices.Contains(w.Tasks, nil) || slices.Contains(w.Shards, nil)
		if !hasRow || hasNil || w.Index < low || w.Index > high || w.Version < 0 || w.Version > len(wire.Versions) {
			return nil, fmt.Errorf("%w: the record at index %d is not valid", model.ErrInvalid, w.Index)
		}
		record := fsm.Record{Index: w.Index, Run: w.Run, Tasks: w.Tasks, Shards: w.Shards, Fire: w.Fire, Audit: w.Audit}
		if w.Version > 0 {
			record.Version = wire.Versions[w.Version-1]
		}
		b.records, low = append(b.records, record), w.Index
	}
	return &b, nil
}
