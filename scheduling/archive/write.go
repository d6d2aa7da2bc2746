package archive

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"iter"
	"maps"
	"slices"
	"sort"
	"time"

	"go.etcd.io/bbolt"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/catalog"
	"github.com/rota-scheduler/rota/fsm/disk/boltfile"
	"github.com/rota-scheduler/rota/fsm/model"
)

// transactionBytes bounds the records of one transaction, whose pages bbolt keeps in memory.
const transactionBytes = 8 << 20

// store writes the parts of a batch that the files lack. A replay of the log repeats parts that they have.
func (a *Archive) store(b *batch) error {
	a.writing.Lock()
	defer a.writing.Unlock()
	a.mu.Lock()
	stored := append(rangesOf(a.currentLocked()), a.expired.Ranges...)
	a.mu.Unlock()
	for _, part := range subtract([]model.LogRange{b.touched()}, stored) {
		for piece := range b.within(part).split() {
			err := a.storePiece(piece)
			if errors.Is(err, errDamaged) && piece.After == part.After {
				err = a.storePiece(piece) // it now goes into a new file
			}
			if err != nil {
				return err
			}
		}
	}
	return nil
}

// touched returns the range of a batch, extended by the entry of which a partial batch has some records.
func (b *batch) touched() model.LogRange {
	r := b.LogRange
	if b.partial {
		r.Last++
	}
	return r
}

// within returns the part of a batch that belongs to a part of the range that it touches.
func (b *batch) within(part model.LogRange) *batch {
	after := func(index uint64) int {
		return sort.Search(len(b.records), func(i int) bool { return b.records[i].Index > index })
	}
	inner := &batch{LogRange: part, at: b.at, records: b.records[after(part.After):after(part.Last)], continues: b.continues && part.After == b.After}
	if part.Last > b.Last {
		inner.Last, inner.partial = b.Last, b.partial
	}
	return inner
}

// split yields consecutive pieces of a batch that each fit into a transaction.
func (b *batch) split() iter.Seq[*batch] {
	return func(yield func(*batch) bool) {
		rest := *b
		for {
			n := 0
			for size := 0; n < len(rest.records) && size < transactionBytes; n++ {
				size += memoryOf(&rest.records[n])
			}
			if n == len(rest.records) {
				yield(&rest)
				return
			}
			piece, next := rest, rest.records[n].Index
			piece.Last, piece.records, piece.partial = next-1, rest.records[:n], rest.records[n-1].Index == next
			if !yield(&piece) {
				return
			}
			rest.After, rest.records, rest.continues = piece.Last, rest.records[n:], piece.partial
		}
	}
}

func (a *Archive) checkRoom() error {
	if a.cfg.CheckRoom == nil {
		return nil
	}
	return a.cfg.CheckRoom()
}

var errRestartEntry = errors.New("the file with the first records of a large log entry was removed or replaced")

// storePiece appends a batch to the file that ends where it begins, or to a new file.
func (a *Archive) storePiece(b *batch) error {
	if err := a.checkRoom(); err != nil {
		return err
	}
	erasures := indexErasures(slices.Concat(listOfErasures(a.cfg.Store.Settings()), a.otherErasures))
	segments := a.current()
	i := slices.IndexFunc(segments, func(s segment) bool { return s.Cluster == b.Cluster && s.Last == b.After && !a.isClosed(&s) })
	if b.continues && (i < 0 || !segments[i].Partial) {
		return errRestartEntry
	}
	if i >= 0 {
		s := &segments[i]
		err := a.appendTo(s, b, erasures)
		if err == nil {
			renamed := a.publish(s)
			err = cmp.Or(s.checkUnchanged(), renamed) // the file may have been deleted during the write
		}
		a.replace(s.file, s)
		return err
	}
	s, err := a.createFile(meta{Format: fileFormat, LogRange: model.LogRange{Cluster: b.Cluster, After: b.After, Last: b.After}, Opened: b.at, Erased: erasures.latest})
	if err != nil {
		return err
	}
	err = a.appendTo(&s, b, erasures)
	if err == nil {
		err = a.publish(&s)
	}
	if err != nil {
		s.discard()
		return err
	}
	a.replace(nil, &s)
	return nil
}

// appendTo writes a batch in one transaction, except for its erased records, and updates s.
func (a *Archive) appendTo(s *segment, b *batch, erasures *erasures) error {
	w := &writer{codec: a.codec, meta: s.meta, values: map[string][]keyValue{}, bounds: map[string]bounds{}, seen: map[string]bool{}}
	now := a.cfg.Now()
	for i := range b.records {
		if e := entryOf(&b.records[i]); !erasures.include(&e) {
			w.add(&b.records[i], &e)
			w.meta.Newest = max(w.meta.Newest, min(e.Times[catalog.Ended], now), 1)
		}
	}
	w.closeBlock()
	w.meta.Last, w.meta.Partial, w.meta.Updated, w.meta.Began = b.Last, b.partial, now, cmp.Or(w.meta.Began, w.meta.Newest)
	err := s.checkUnchanged()
	if err == nil && !s.checked.Load() {
		err = s.checkTree()
	}
	if err == nil {
		err = s.guardLocks(func() error {
			return s.db.Update(func(tx *bbolt.Tx) error { return cmp.Or(checkMeta(tx, &s.meta), w.commit(tx)) })
		})
		s.noteWritten()
		boltfile.ReleaseMapping(s.path)
	}
	if err != nil {
		return fmt.Errorf("%s: %w", s.path, err)
	}
	s.meta = w.meta
	return nil
}

// checkMeta verifies that a file has lost no transaction. bbolt falls back to the previous one if a page is damaged.
func checkMeta(tx *bbolt.Tx, want *meta) error {
	got, err := readMeta(tx)
	if err == nil && (got.Last < want.Last || got.Blocks < want.Blocks) {
		return fmt.Errorf("%w: it has lost its latest records", errDamaged)
	}
	return err
}

type keyValue struct{ key, value []byte }

// writer prepares the values of one transaction.
type writer struct {
	codec *codec
	meta  meta
	// block has the pieces of the next block, which number pieces. The last one has the log index last.
	block        []byte
	pieces, last uint64
	// values holds the new values by bucket, and bounds the additions to boundsBucket.
	values map[string][]keyValue
	bounds map[string]bounds
	// seen has the keys of the jobs and versions that the records refer to. The file may have them already.
	seen     map[string]bool
	versions []keyedVersion
}

type keyedVersion struct {
	key     []byte
	version *model.JobVersion
}

func (w *writer) put(bucket string, key, value []byte) {
	w.values[bucket] = append(w.values[bucket], keyValue{key, seal(key, value)})
}

// isNew reports whether it is called with a key for the first time.
func (w *writer) isNew(key []byte) bool {
	seen := w.seen[string(key)]
	w.seen[string(key)] = true
	return !seen
}

func (w *writer) add(r *fsm.Record, e *Entry) {
	switch e.typ {
	case runRecord:
		e.block, e.position = w.addPiece(runRecord, r.Index, maskedRun(r.Run))
		d := detailsOf(r)
		w.addPiece(detailsPiece, r.Index, d)
		if r.Version != nil && w.isNew(d.Version) {
			w.versions = append(w.versions, keyedVersion{d.Version, r.Version})
		}
		w.put(idsBucket, e.idKey(), e.orderKey())
	case fireRecord:
		e.block, e.position = w.addPiece(fireRecord, r.Index, r.Fire)
	default:
		e.block, e.position = w.addPiece(auditRecord, r.Index, r.Audit)
	}
	key := e.orderKey()
	if hash := key[1:jobPrefixSize]; e.typ != auditRecord && w.isNew(hash) {
		w.put(jobsBucket, hash, model.Marshal(e.Job))
	}
	w.put(indexBucket, append(slices.Clip(key), e.idKey()...), e.value())
	own := bounds{e.order, e.order}
	w.meta.Orders[e.typ] = w.meta.Orders[e.typ].union(own)
	for by, t := range e.Times {
		if t != 0 && e.typ != fireRecord {
			w.extend(hourKey(e.typ, by, t), own)
		}
	}
	if e.typ == runRecord {
		w.extend(nameKey(starterMark, r.Run.StarterName()), own)
		for _, node := range r.Run.Nodes {
			w.extend(nameKey(nodeMark, node), own)
		}
	}
}

func (w *writer) extend(key []byte, b bounds) { w.bounds[string(key)] = w.bounds[string(key)].union(b) }

// nameKey returns the key in boundsBucket for the runs of a node or a starter. It begins with a letter, unlike an hourKey.
func nameKey(mark, name string) []byte { return []byte(mark + "\x00" + name + "\x00") }

// hourKey returns the key in boundsBucket for one of the times of an entry.
func hourKey(typ recordType, by int, t model.Time) []byte {
	return withNumber([]byte{byte(typ), byte(by)}, orderOfTime(t)/uint64(time.Hour))
}

func boundsIn(value []byte) bounds {
	d := decoder{rest: value}
	return bounds{d.number(), d.number()}
}

// addPiece adds a row to a block, and returns its place.
func (w *writer) addPiece(typ recordType, index uint64, row any) (block, position uint64) {
	p := piece{typ, index, model.Marshal(row)}
	if len(w.block)+len(p.row) > blockBytes {
		w.closeBlock()
	}
	w.block, w.last = appendPiece(w.block, p), index
	w.pieces++
	return w.meta.Blocks + 1, w.pieces - 1
}

func (w *writer) closeBlock() {
	if w.pieces == 0 {
		return
	}
	w.meta.Blocks++
	w.put(blocksBucket, withNumber(nil, w.meta.Blocks), w.codec.pack(withNumber(nil, w.last), w.block))
	w.block, w.pieces = w.block[:0], 0
}

// fillOf returns how full bbolt leaves a page of a bucket when it splits it. Blocks are only appended. Most other keys
// are added at the end of a job's keys, or shortly before the newest ID.
func fillOf(bucket string) float64 {
	if bucket == blocksBucket {
		return 1
	}
	return 0.8
}

func (w *writer) commit(tx *bbolt.Tx) error {
	for _, v := range w.versions {
		if tx.Bucket([]byte(versionsBucket)).Get(v.key) == nil {
			w.put(versionsBucket, v.key, w.codec.pack(nil, model.Marshal(graphOf(v.version))))
		}
	}
	for key, b := range w.bounds {
		if sealed := tx.Bucket([]byte(boundsBucket)).Get([]byte(key)); sealed != nil {
			old, err := unseal([]byte(key), sealed)
			if err != nil {
				return err
			}
			b = b.union(boundsIn(old))
		}
		w.put(boundsBucket, []byte(key), withNumber(withNumber(nil, b.Low), b.High))
	}
	for _, name := range slices.Sorted(maps.Keys(w.values)) {
		bucket, values := tx.Bucket([]byte(name)), w.values[name]
		bucket.FillPercent = fillOf(name)
		slices.SortStableFunc(values, func(a, b keyValue) int { return bytes.Compare(a.key, b.key) })
		for _, v := range values {
			old := bucket.Get(v.key)
			if old == nil {
				w.meta.Keys++
			}
			if bytes.Equal(old, v.value) {
				continue
			}
			if err := bucket.Put(v.key, v.value); err != nil {
				return err
			}
		}
	}
	return writeMeta(tx, &w.meta)
}
