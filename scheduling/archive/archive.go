package archive

import (
	"cmp"
	"context"
	"io/fs"
	"log/slog"
	"slices"
	"sync"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

// Default limits of the files of one server.
const (
	DefaultMaxAge  = 400 * 24 * time.Hour
	DefaultMaxSize = 10 << 30
)

// Config describes the archive of one server. Dir, Store, Now and Logger are required.
type Config struct {
	Dir   string
	Store *fsm.Store
	// Now returns cluster time.
	Now    func() model.Time
	Logger *slog.Logger
	// MaxAge and MaxSize, in bytes, limit the files. Zero means the default.
	MaxAge  time.Duration
	MaxSize int64
	// CheckRoom returns an error if nothing more should be written to the disk.
	CheckRoom func() error
	// Peers returns the other servers of the cluster.
	Peers func() []Peer
	// NoteBulkWork is called for each step of copying or verifying many records.
	NoteBulkWork func()
	// NoSync omits fsync. It is for tests.
	NoSync bool
}

// Archive holds the records of one server. It is safe for concurrent use.
type Archive struct {
	cfg   Config
	codec *codec
	// otherErasures holds the erasures of a backup whose records are written here. See [Restoration].
	otherErasures []model.Erasure

	// writing is held while a file is changed, replaced or removed. It is taken before mu.
	writing sync.Mutex

	// exporting is held while a chunk is prepared for another server, so that several servers take no more memory than one.
	exporting sync.Mutex

	// mu guards the following fields. Apply takes it, so it is never held during I/O.
	mu sync.Mutex
	// segments is ordered by cluster and first index. The slice is replaced, never changed.
	segments []segment
	queue    queue
	expired  expiry
	lost     lostRanges
	// retired holds the files that have left segments. They stay open for the readers that still use them.
	retired []retiredFile
	// The errors are those of opening the files, of the latest write of the queue, and of the latest erasure.
	openErr, writeErr, eraseErr error
	fetches                     fetchState

	// wake and stop are for the writer, which closes stopped when it returns.
	wake, stop, stopped chan struct{}
}

// Open opens the files of an archive, and makes it the archiver of the store. Its time does not depend on the size of the
// files. It never fails: [Archive.Err] reports what could not be opened. The caller must call Close, and should call Run.
func Open(cfg Config) *Archive {
	cfg.MaxAge, cfg.MaxSize = cmp.Or(cfg.MaxAge, DefaultMaxAge), cmp.Or(cfg.MaxSize, DefaultMaxSize)
	a := &Archive{cfg: cfg, codec: newCodec(), wake: make(chan struct{}, 1), stop: make(chan struct{}), stopped: make(chan struct{})}
	a.queue.written = make(chan struct{})
	a.expired = a.loadExpiry()
	_ = a.loadJSON(lostFile, &a.lost) // without it, a loss is found again
	a.removeTemporary()
	a.openNewFiles(func(fs.FileInfo) bool { return true })
	cfg.Store.SetArchiver(a)
	go a.writeQueue()
	return a
}

// replace removes the segment of a file, unless old is nil, and adds a segment, unless next is nil.
func (a *Archive) replace(old *file, next *segment) {
	a.mu.Lock()
	defer a.mu.Unlock()
	segments := slices.DeleteFunc(slices.Clone(a.segments), func(s segment) bool { return s.file == old })
	if len(segments) < len(a.segments) && (next == nil || next.file != old) {
		a.retired = append(a.retired, retiredFile{old, time.Now()})
	}
	if next != nil {
		segments = append(segments, *next)
	}
	slices.SortStableFunc(segments, func(x, y segment) int {
		return cmp.Or(cmp.Compare(x.Cluster, y.Cluster), cmp.Compare(x.After, y.After))
	})
	a.segments = segments
}

// all returns the segments, including those whose files are known to be damaged. The caller must not change the slice.
func (a *Archive) all() []segment {
	a.mu.Lock()
	defer a.mu.Unlock()
	return a.segments
}

// current returns the segments whose files are not known to be damaged.
func (a *Archive) current() []segment {
	a.mu.Lock()
	defer a.mu.Unlock()
	return a.currentLocked()
}

func (a *Archive) currentLocked() []segment {
	return slices.DeleteFunc(slices.Clone(a.segments), func(s segment) bool { return s.damage.Load() != nil })
}

// Run fills gaps, and removes expired and erased records, until ctx ends. It returns nil.
func (a *Archive) Run(ctx context.Context) error {
	var loops sync.WaitGroup
	loops.Go(func() { a.fillGaps(ctx) })
	loops.Go(func() { a.verifyFiles(ctx) })
	a.maintain(ctx)
	loops.Wait()
	return nil
}

// NoteBulkWork calls the function of the same name in the configuration, if there is one.
func (a *Archive) NoteBulkWork() {
	if a.cfg.NoteBulkWork != nil {
		a.cfg.NoteBulkWork()
	}
}

// Err returns why files of the archive cannot be opened or written, or nil.
func (a *Archive) Err() error {
	a.mu.Lock()
	defer a.mu.Unlock()
	return cmp.Or(a.writeErr, a.eraseErr, a.openErr)
}

// Close writes the queue unless ctx has ended, and closes the files. Run must have returned. If the disk does not
// respond before ctx ends, Close returns the error of ctx, and the files stay open until it responds.
func (a *Archive) Close(ctx context.Context) error {
	if ctx.Err() == nil {
		a.sync(ctx)
	}
	close(a.stop)
	select {
	case <-a.stopped:
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}

func (a *Archive) closeFiles() {
	for _, s := range a.current() {
		a.replace(s.file, nil)
	}
	a.setAsideDamaged()
	a.closeRetired(0)
}
