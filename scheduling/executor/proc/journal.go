package proc

import (
	"bufio"
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"time"

	"golang.org/x/sys/unix"

	"github.com/rota-scheduler/rota/scheduling/executor/proc/cgroup"
)

const (
	journalName = "attempts.log"
	lockTimeout = time.Second
	lockPause   = 5 * time.Millisecond
)

// compactAt is the minimum size at which the journal is compacted. It must also have quadrupled since the last compaction.
const compactAt = 1 << 20

// record is one line of the journal. It is encoded as JSON, so that operators can read it.
type record struct {
	Op     string  `json:"op"`
	ID     string  `json:"id,omitempty"`
	Mark   string  `json:"mark,omitempty"` // the attempt's value of ROTA_MARK
	Boot   string  `json:"boot,omitempty"`
	At     int64   `json:"at,omitempty"`   // the wall-clock time, in Unix nanoseconds
	Mono   int64   `json:"mono,omitempty"` // the time since boot, in nanoseconds; see Mono
	Dir    string  `json:"dir,omitempty"`
	Note   []byte  `json:"note,omitempty"`
	Result *Result `json:"result,omitempty"`
	// Group is a cgroup whose processes all belong to the attempt.
	Group cgroup.Ref `json:"group,omitzero"`
}

// The kinds of records.
const (
	opStart     = "start"   // written before the fork, so the attempt may have started
	opLogin     = "login"   // the attempt has opened the login session in Group
	opEnd       = "end"     // the attempt has ended with Result
	opTombstone = "decline" // the attempt will never be started
	opForget    = "forget"  // all earlier records of the attempt are obsolete
)

// span is the position of a record in the journal file.
type span struct {
	off int64
	len int
}

// journal is an append-only file of the records that must outlive this process. Records are appended with a single
// write and no fsync. A lock on the file excludes a second Manager.
type journal struct {
	path string

	mu     sync.Mutex
	f      *os.File
	size   int64
	floor  int64             // the size of the live records at the last load or compaction
	live   map[string][]span // the records of each attempt that has not been forgotten
	broken error             // set if a partial record could not be removed; appends then fail
}

// openJournal opens the journal for appending and returns its records in order. skipped counts the unreadable lines,
// such as a record that a crash cut off. If the journal is locked, openJournal retries for up to a second or until ctx
// ends, because a child that the previous Manager had just forked holds the lock until its exec.
func openJournal(ctx context.Context, dir string) (j *journal, records []record, skipped int, err error) {
	if err := os.MkdirAll(dir, 0o750); err != nil {
		return nil, nil, 0, fmt.Errorf("open journal: %w", err)
	}
	path := filepath.Join(dir, journalName)
	f, err := openLocked(path)
	for end := time.Now().Add(lockTimeout); errors.Is(err, ErrLocked) && time.Now().Before(end) && ctx.Err() == nil; {
		time.Sleep(lockPause)
		f, err = openLocked(path)
	}
	if err != nil {
		return nil, nil, 0, err
	}
	j = &journal{path: path, f: f, live: make(map[string][]span)}
	records, skipped, err = j.load()
	if err != nil {
		f.Close()
		return nil, nil, 0, fmt.Errorf("read journal %s: %w", path, err)
	}
	return j, records, skipped, nil
}

func openLocked(path string) (*os.File, error) {
	f, err := os.OpenFile(path, os.O_RDWR|os.O_CREATE|os.O_APPEND, 0o640)
	if err != nil {
		return nil, fmt.Errorf("open journal: %w", err)
	}
	err = unix.Flock(int(f.Fd()), unix.LOCK_EX|unix.LOCK_NB)
	if errors.Is(err, unix.EWOULDBLOCK) || err == nil && !isAt(f, path) {
		err = ErrLocked
	}
	if err != nil {
		f.Close()
		return nil, fmt.Errorf("lock journal %s: %w", path, err)
	}
	return f, nil
}

// isAt reports whether path still refers to f. A compaction may have replaced the file after it was opened and before
// it was locked.
func isAt(f *os.File, path string) bool {
	opened, err := f.Stat()
	if err != nil {
		return false
	}
	there, err := os.Stat(path)
	return err == nil && os.SameFile(opened, there)
}

func (j *journal) load() (records []record, skipped int, err error) {
	r := bufio.NewReader(j.f)
	for {
		line, err := r.ReadBytes('\n')
		if errors.Is(err, io.EOF) {
			if len(line) > 0 { // remove a partial record, so that the next one starts on its own line
				skipped++
				if err := j.f.Truncate(j.size); err != nil {
					return nil, 0, err
				}
			}
			j.floor = j.liveBytes()
			return records, skipped, nil
		}
		if err != nil {
			return nil, 0, err
		}
		at := span{j.size, len(line)}
		j.size += int64(len(line))
		var rec record
		if json.Unmarshal(line, &rec) != nil {
			skipped++
			continue
		}
		j.index(rec, at)
		records = append(records, rec)
	}
}

func (j *journal) liveBytes() (n int64) {
	for _, spans := range j.live {
		for _, s := range spans {
			n += int64(s.len)
		}
	}
	return n
}

func (j *journal) index(rec record, at span) {
	if rec.Op == opForget {
		delete(j.live, rec.ID)
		return
	}
	j.live[rec.ID] = append(j.live[rec.ID], at)
}

// append writes records with a single write. If that fails, it removes any part that was written.
func (j *journal) append(recs ...record) error {
	var buf bytes.Buffer
	ends := make([]int, len(recs))
	enc := json.NewEncoder(&buf)
	for i, rec := range recs {
		if err := enc.Encode(rec); err != nil {
			return fmt.Errorf("%w: %w", ErrJournal, err)
		}
		ends[i] = buf.Len()
	}
	j.mu.Lock()
	defer j.mu.Unlock()
	if j.broken != nil {
		return fmt.Errorf("%w: %w", ErrJournal, j.broken)
	}
	if _, err := j.f.Write(buf.Bytes()); err != nil {
		if terr := j.f.Truncate(j.size); terr != nil {
			j.broken = fmt.Errorf("%s ends in a torn record: %w", j.path, terr)
		}
		return fmt.Errorf("%w: %w", ErrJournal, err)
	}
	begin := 0
	for i, rec := range recs {
		j.index(rec, span{j.size + int64(begin), ends[i] - begin})
		begin = ends[i]
	}
	j.size += int64(buf.Len())
	if j.size > max(compactAt, 4*j.floor) {
		j.compact()
	}
	return nil
}

// compact rewrites the file without the records of forgotten attempts. If that fails, the old file stays in use, and
// compaction is tried again when its size has doubled.
func (j *journal) compact() {
	f, live, size, err := j.rewrite()
	if err != nil {
		j.floor = j.size / 2
		return
	}
	j.f.Close()
	j.f, j.live, j.size, j.floor = f, live, size, size
}

func (j *journal) rewrite() (f *os.File, live map[string][]span, size int64, err error) {
	tmp := j.path + ".new"
	if err := os.Remove(tmp); err != nil && !errors.Is(err, os.ErrNotExist) {
		return nil, nil, 0, err
	}
	if f, err = openLocked(tmp); err != nil {
		return nil, nil, 0, err
	}
	defer func() {
		if err != nil {
			f.Close()
			os.Remove(tmp)
		}
	}()
	live = make(map[string][]span, len(j.live))
	w := bufio.NewWriterSize(f, 64<<10)
	for id, spans := range j.live {
		for _, s := range spans {
			if _, err := io.Copy(w, io.NewSectionReader(j.f, s.off, int64(s.len))); err != nil {
				return nil, nil, 0, err
			}
			live[id] = append(live[id], span{size, s.len})
			size += int64(s.len)
		}
	}
	if err := w.Flush(); err != nil {
		return nil, nil, 0, err
	}
	return f, live, size, os.Rename(tmp, j.path)
}

func (j *journal) close() error {
	j.mu.Lock()
	defer j.mu.Unlock()
	j.broken = ErrClosed
	return j.f.Close()
}

// BootID returns the kernel's ID for the current boot. Processes and Mono times from another boot are no longer valid.
func BootID() (string, error) {
	b, err := os.ReadFile("/proc/sys/kernel/random/boot_id")
	if err != nil {
		return "", fmt.Errorf("read boot id: %w", err)
	}
	return strings.TrimSpace(string(b)), nil
}
