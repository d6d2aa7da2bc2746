package outputfs

import (
	"context"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"sync/atomic"
	"time"
)

const (
	// maxOpen bounds the attempts that wait for Settle. Further attempts are found by a scan.
	maxOpen = 1 << 18
	// maxRepacks bounds the slow work of one call of Settle, so that it does not delay a sweep for long.
	maxRepacks = 256
)

// Sweeper removes the output below a root directory when it exceeds its limits.
//
// It learns of new output from Open and Settle, and keeps the total size and the oldest attempts in memory. It scans
// the disk only in its first sweep, when it has removed all the attempts that it had listed, when it notices that
// someone else has removed output, and once a day.
//
// Open may be called concurrently with any method. Calls of the other methods must not overlap.
type Sweeper struct {
	root string

	index
	scannedAt time.Time
	// stale is true if the index is known to differ from the disk.
	stale bool
	// mounts are the mount points that the scan has found, relative to the root.
	mounts []string
	// nextSpared is the position in spared at which the next sweep continues to check the exemptions.
	nextSpared int

	// untracked is true if Open has reached maxOpen since the last scan.
	untracked atomic.Bool
	mu        sync.Mutex
	// open has the directories of the attempts that are not in the index yet. They are never removed.
	open map[string]struct{}
}

// NewSweeper returns a Sweeper. It does not access the disk. The root may be a mount point, and need not exist.
func NewSweeper(root string) *Sweeper {
	return &Sweeper{root: filepath.Clean(root), index: newIndex(minQueue), stale: true, open: map[string]struct{}{}}
}

// Open announces that an attempt may write to an output directory. It does not access the disk.
func (s *Sweeper) Open(dir string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if len(s.open) < maxOpen {
		s.open[dir] = struct{}{}
	} else {
		s.untracked.Store(true)
	}
}

func (s *Sweeper) isOpen(dir string) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	_, open := s.open[dir]
	return open
}

// Opened returns the directories that were passed to Open, and have not been settled.
func (s *Sweeper) Opened() []string {
	s.mu.Lock()
	defer s.mu.Unlock()
	return slices.Collect(maps.Keys(s.open))
}

// Settle adds opened directories to the index, once nothing writes to them any more. It packs short output that is not
// packed yet, if final reports that its attempt will not continue. It returns false if it has left some for another call.
func (s *Sweeper) Settle(ctx context.Context, dirs []string, final func(Attempt) bool) (done bool) {
	repacks := 0
	for _, dir := range dirs {
		if repacks == maxRepacks || ctx.Err() != nil {
			return false
		}
		u, hasDir := measure(dir)
		if hasDir && s.mayRepack(dir, final) {
			repacks++
			_ = repack(dir) // if it fails, the output stays readable and is counted as it is
			u, _ = measure(dir)
		}
		s.mu.Lock()
		delete(s.open, dir)
		s.mu.Unlock()
		name, err := filepath.Rel(s.root, dir)
		if err == nil && filepath.IsLocal(name) && u.inodes > 0 {
			s.add(newEntry(name, u))
			s.countParents(name)
		}
	}
	return true
}

// countParents counts the directories of the nested layout that exist only for one attempt. A directory that concurrent
// attempts share is not counted until the next scan.
func (s *Sweeper) countParents(name string) {
	for parent := filepath.Dir(name); parent != "." && !isBucket(parent); parent = filepath.Dir(parent) {
		dir, err := os.Open(filepath.Join(s.root, parent))
		if err != nil {
			return
		}
		names, _ := dir.Readdirnames(2)
		info, err := dir.Stat()
		dir.Close()
		if err != nil || len(names) != 1 {
			return
		}
		s.bytes += Allocated(info)
	}
}

// mayRepack is false for the nested layout, in which readers look only for a directory.
func (s *Sweeper) mayRepack(dir string, final func(Attempt) bool) bool {
	a, ok := ParseDir(s.root, dir)
	return ok && dir == a.Dir(s.root) && final(a)
}

// unindexedBytes returns the disk usage that the index does not include: the open attempts, the root and the buckets.
func (s *Sweeper) unindexedBytes(maxBytes int64) (bytes int64) {
	if info, err := os.Stat(s.root); err == nil {
		bytes = Allocated(info)
	}
	for n := range uint32(buckets) {
		if info, err := os.Lstat(filepath.Join(s.root, bucketName(n))); err == nil {
			bytes += Allocated(info)
		}
	}
	// Some file systems never shrink a directory. Those that grew under a higher limit must not displace all output.
	if maxBytes > 0 {
		bytes = min(bytes, maxBytes/4)
	}
	for _, dir := range s.Opened() {
		u, _ := measure(dir)
		bytes += u.bytes
	}
	return bytes
}
