package archive

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"hash/crc32"
	"io/fs"
	"os"
	"runtime/debug"
	"sync/atomic"
	"syscall"
	"time"

	"go.etcd.io/bbolt"
	bolterrors "go.etcd.io/bbolt/errors"

	"github.com/rota-scheduler/rota/fsm/disk/boltfile"
	"github.com/rota-scheduler/rota/fsm/model"
)

const (
	fileFormat = 1

	fileSuffix    = ".db"
	tempSuffix    = ".tmp"
	damagedSuffix = ".damaged"

	// maxFileBytes bounds the work of rewriting one file.
	maxFileBytes = 1 << 30
	// maxFilePeriod is the time after which a file is closed.
	maxFilePeriod = 30 * model.Day
	// growBytes is the step by which a file grows.
	growBytes = 64 << 10
	// checkAtOpenBytes is the size up to which the tree of a file is checked when it is opened. In a small file, a
	// damaged page number can easily form a cycle, which bbolt would follow until the process runs out of memory.
	checkAtOpenBytes = 4 << 20
)

// Names of the buckets. metaBucket also names its only key.
const (
	metaBucket     = "meta"
	blocksBucket   = "blocks"
	indexBucket    = "index"
	idsBucket      = "ids"
	boundsBucket   = "bounds"
	jobsBucket     = "jobs"
	versionsBucket = "versions"
)

var bucketNames = []string{metaBucket, blocksBucket, indexBucket, idsBucket, boundsBucket, jobsBucket, versionsBucket}

var errDamaged = errors.New("the file is damaged")

// meta describes the content of a file.
type meta struct {
	Format int `codec:"f"`
	// The file has all records of this part of the log.
	model.LogRange `codec:"r"`
	// Partial is set if it also has some records of the next entry, which readers ignore. The rest of that entry must go
	// into the same file.
	Partial bool `codec:"p"`
	// Opened and Updated are times at which the entries After and Last had already been applied.
	Opened  model.Time `codec:"o"`
	Updated model.Time `codec:"u"`
	// Newest is the latest time of a record, and Began is the first value that it had. Both are 0 without records.
	Began  model.Time `codec:"b"`
	Newest model.Time `codec:"n"`
	// Erased is the index of an erasure that the file obeys, together with all earlier ones.
	Erased uint64 `codec:"e"`
	// Blocks is the number of blocks, and Keys is the number of keys in all buckets except metaBucket.
	Blocks uint64 `codec:"bl"`
	Keys   int    `codec:"k"`
	// Orders holds the orders of the records of each type.
	Orders [recordTypes]bounds `codec:"or"`
}

// bounds is an inclusive range of orders. The zero value is empty.
type bounds struct {
	Low  uint64 `codec:"l"`
	High uint64 `codec:"h"`
}

func (b bounds) isEmpty() bool { return b.High == 0 || b.Low > b.High }

func (b bounds) union(other bounds) bounds {
	switch {
	case b.isEmpty():
		return other
	case other.isEmpty():
		return b
	}
	return bounds{min(b.Low, other.Low), max(b.High, other.High)}
}

func (b bounds) intersect(other bounds) bounds {
	return bounds{max(b.Low, other.Low), min(b.High, other.High)}
}

// file is an open file of the archive.
type file struct {
	// name is the beginning of the file's name, which stays the same when the file is renamed.
	name string
	db   *bbolt.DB
	// damage is the first damage that was found. The file is not used afterwards.
	damage atomic.Pointer[error]
	// locked is set if a panic may have left a lock of db held, so that closing it would never return.
	locked atomic.Bool
	// checked is set after the tree has been verified. Writing to a damaged tree can make bbolt run out of memory.
	checked atomic.Bool
	// erased is like meta.Erased, for erasures that did not require a change of the file. Only maintain uses it.
	erased uint64
}

// segment is a file as it was after one transaction.
type segment struct {
	*file
	meta
	path string
	size int64
	// stat describes the file as this server has left it.
	stat fs.FileInfo
}

func (a *Archive) fileLimit() int64 { return min(a.cfg.MaxSize/10, maxFileBytes) }

// isClosed reports whether the next part of the log goes into another file.
func (a *Archive) isClosed(s *segment) bool {
	period := min(maxFilePeriod, model.Duration(a.cfg.MaxAge)/10)
	return !s.Partial && (s.size >= a.fileLimit() || s.Newest >= s.Began.Add(period))
}

// guard runs code that touches the file's pages. bbolt trusts them, so damage can cause a panic or a memory fault. guard
// turns both into an error that wraps errDamaged, and remembers any such error.
func (f *file) guard(run func() error) (err error) {
	if damage := f.damage.Load(); damage != nil {
		return *damage
	}
	defer debug.SetPanicOnFault(debug.SetPanicOnFault(true))
	defer func() {
		if p := recover(); p != nil {
			err = fmt.Errorf("%w: %v", errDamaged, p)
		}
		if errors.Is(err, errDamaged) {
			f.damage.CompareAndSwap(nil, new(err))
		}
	}()
	return run()
}

// guardLocks is like guard for code that holds a lock of the database.
func (f *file) guardLocks(run func() error) error {
	return f.guard(func() error {
		returned := false
		defer func() { f.locked.CompareAndSwap(false, !returned) }()
		err := run()
		returned = true
		return err
	})
}

// checkTree checks the structure of the file, which must not be written meanwhile.
func (s *segment) checkTree() error {
	err := s.guard(func() error { return asDamage(boltfile.Check(s.path)) })
	s.checked.Store(err == nil)
	return err
}

// begin starts a read transaction, which the caller must roll back.
func (f *file) begin() (tx *bbolt.Tx, err error) {
	err = f.guardLocks(func() (err error) {
		tx, err = f.db.Begin(false)
		return err
	})
	return tx, err
}

// view runs a guarded read transaction.
func (f *file) view(read func(*bbolt.Tx) error) error {
	tx, err := f.begin()
	if err != nil {
		return err
	}
	defer tx.Rollback() //nolint:errcheck // it fails only for a transaction that has ended
	return f.guard(func() error { return read(tx) })
}

func (f *file) close() {
	if f.db != nil && !f.locked.Load() {
		_ = f.db.Close() // every transaction has been synced
	}
}

func (a *Archive) openDB(f *segment) error {
	options := &bbolt.Options{Timeout: time.Second, NoSync: a.cfg.NoSync, NoGrowSync: a.cfg.NoSync}
	if info, err := os.Stat(f.path); err == nil && info.Size() < a.fileLimit() {
		options.InitialMmapSize = int(a.fileLimit() + a.fileLimit()/4) // a larger mapping would have to wait for all readers
	}
	return f.guard(func() (err error) {
		f.db, err = bbolt.Open(f.path, 0o600, options)
		if err != nil {
			return asDamage(err)
		}
		f.db.AllocSize = growBytes
		return nil
	})
}

// asDamage returns an error that wraps errDamaged, unless err is nil or reports that the file could not be accessed.
func asDamage(err error) error {
	_, fromSystem := errors.AsType[syscall.Errno](err)
	if err == nil || errors.Is(err, bolterrors.ErrTimeout) || fromSystem && !errors.Is(err, syscall.EIO) && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	return fmt.Errorf("%w: %w", errDamaged, err)
}

func (a *Archive) openFile(path string) (s segment, err error) {
	info, err := os.Stat(path)
	if err != nil {
		return s, err
	}
	s = segment{file: &file{name: nameOf(path)}, path: path, size: info.Size(), stat: info}
	if s.size <= checkAtOpenBytes {
		err = s.checkTree()
	}
	if err == nil {
		err = a.openDB(&s)
	}
	if err == nil {
		err = s.view(func(tx *bbolt.Tx) (err error) {
			if tx.Size() > s.size {
				return fmt.Errorf("%w: it has %d of %d bytes", errDamaged, s.size, tx.Size())
			}
			s.meta, err = readMeta(tx)
			return err
		})
	}
	if err == nil && s.Format != fileFormat {
		err = fmt.Errorf("it has format %d, but this version of rota reads format %d: install the version that wrote it", s.Format, fileFormat)
	}
	if err != nil {
		s.close()
	}
	s.noteWritten() // opening may write
	return s, err
}

func readMeta(tx *bbolt.Tx) (m meta, err error) {
	value, err := mustGet(tx, metaBucket, []byte(metaBucket))
	if err != nil {
		return m, err
	}
	return m, asDamage(model.Unmarshal(value, &m))
}

// createFile makes an empty file with a temporary name. The caller must call publish or discard.
func (a *Archive) createFile(m meta) (segment, error) {
	if err := os.MkdirAll(a.cfg.Dir, 0o700); err != nil {
		return segment{}, err
	}
	empty, err := os.CreateTemp(a.cfg.Dir, m.Opened.Time().UTC().Format(time.DateOnly)+".*"+tempSuffix)
	if err != nil {
		return segment{}, err
	}
	s := segment{file: &file{name: nameOf(empty.Name())}, path: empty.Name(), meta: m}
	s.checked.Store(true)
	err = errors.Join(empty.Close(), a.openDB(&s))
	if err == nil {
		err = s.db.Update(func(tx *bbolt.Tx) error {
			for _, name := range bucketNames {
				if _, err := tx.CreateBucket([]byte(name)); err != nil {
					return err
				}
			}
			return writeMeta(tx, &m)
		})
	}
	if err != nil {
		s.discard()
	}
	s.noteWritten()
	return s, err
}

func writeMeta(tx *bbolt.Tx, m *meta) error {
	return tx.Bucket([]byte(metaBucket)).Put([]byte(metaBucket), seal([]byte(metaBucket), model.Marshal(m)))
}

func (s *segment) discard() {
	s.close()
	_ = os.Remove(s.path) // the next start removes it otherwise
}

func checksum(key, value []byte) uint32 {
	return crc32.Update(crc32.ChecksumIEEE(key), crc32.IEEETable, value)
}

// seal appends the checksum to a value.
func seal(key, value []byte) []byte {
	return binary.BigEndian.AppendUint32(value, checksum(key, value))
}

// unseal verifies the checksum of a value, and removes it.
func unseal(key, sealed []byte) ([]byte, error) {
	n := len(sealed) - crc32.Size
	if n < 0 || binary.BigEndian.Uint32(sealed[n:]) != checksum(key, sealed[:n]) {
		return nil, fmt.Errorf("%w: a value is missing or has a wrong checksum", errDamaged)
	}
	return sealed[:n], nil
}

// mustGet returns a value that the file must have. It is valid until the transaction ends.
func mustGet(tx *bbolt.Tx, bucket string, key []byte) ([]byte, error) {
	return unseal(key, tx.Bucket([]byte(bucket)).Get(key))
}

// eachWithPrefix calls yield for the keys of a bucket that begin with prefix, until it returns false.
func eachWithPrefix(tx *bbolt.Tx, bucket string, prefix, start []byte, yield func(key, value []byte) bool) error {
	c := tx.Bucket([]byte(bucket)).Cursor()
	for key, sealed := c.Seek(start); key != nil; key, sealed = c.Next() {
		value, err := unseal(key, sealed)
		if err != nil || !bytes.HasPrefix(key, prefix) || !yield(key, value) {
			return err
		}
	}
	return nil
}
