package outputcopy

import (
	"context"
	"encoding/json"
	"iter"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"time"

	"github.com/rota-scheduler/rota/transport/atomicfile"
)

// watermarkSlack is how long before the end of an attempt its directory may have been modified.
const watermarkSlack = 20 * time.Second

// watermark is the time before which all output is known to be copied. It replaces a record for each attempt, which
// would cost as much as the copy of a small output. Only the sender's loop uses it.
type watermark struct {
	At time.Time `json:"at"`
	// First is when the node first ran a version that copies output. Older output is never copied: its job could not opt
	// out, and it may be unmasked.
	First time.Time `json:"first"`

	path string
	// dirty is true if an attempt was copied that a scan from the stored time would find again.
	dirty bool
	// movedAt is when dirty was last found set.
	movedAt time.Time
}

// loadWatermark reads the watermark, or creates it.
func loadWatermark(path string) watermark {
	w := watermark{path: path}
	text, err := os.ReadFile(w.path)
	if err != nil || json.Unmarshal(text, &w) != nil || w.First.After(time.Now()) {
		w.First = time.Now().Add(-time.Second).Round(0) // the times of files are coarser than the clock
		w.At = w.First
		w.store()
	}
	if w.At.After(time.Now()) { // the clock was set back
		w.At = w.First
	}
	return w
}

// advance stores a watermark. It writes nothing on a node whose jobs are silent.
func (w *watermark) advance(at time.Time, final bool) {
	if w.dirty {
		w.dirty, w.movedAt = false, time.Now()
	}
	if at = at.Add(-watermarkSlack).Round(0); w.movedAt.IsZero() || !final && w.At.After(w.movedAt) || at.Before(w.First) {
		return
	}
	w.At = at
	w.store()
}

// store writes the file. If that fails, some output is offered twice.
func (w *watermark) store() {
	if text, err := json.Marshal(w); err == nil {
		_ = atomicfile.Write(w.path, text, atomicfile.Options{Perm: 0o640, SingleWriter: true})
	}
}

// attemptDir returns the directory in which the executor stores an attempt's output.
func attemptDir(root string, n Name) string {
	return filepath.Join(root, n.RunID+"."+strconv.FormatUint(n.RunIndex, 10), n.Task, strconv.Itoa(n.Shard), strconv.Itoa(n.Attempt))
}

// touch sets the modification time of a directory, so that a scan finds it. A silent attempt has no directory.
func touch(dir string) { _ = os.Chtimes(dir, time.Time{}, time.Now()) }

// scanOutput yields a transfer for each attempt whose directory was modified at or after since.
func scanOutput(ctx context.Context, root string, since time.Time, recheck bool) iter.Seq[*transfer] {
	return func(yield func(*transfer) bool) {
		for run := range subdirs(ctx, root) {
			for task := range subdirs(ctx, root, run) {
				for shard := range subdirs(ctx, root, run, task) {
					for attempt := range subdirs(ctx, root, run, task, shard) {
						name, ok := ParseName(strings.Join([]string{run, shard, attempt, task}, "."))
						if ok && modifiedSince(attemptDir(root, name), since) && !yield(&transfer{name: name, recheck: recheck, since: since.Add(watermarkSlack)}) {
							return
						}
					}
				}
			}
		}
	}
}

func modifiedSince(path string, since time.Time) bool {
	info, err := os.Stat(path)
	return err == nil && !info.ModTime().Before(since)
}

// subdirs yields the names of the directories in a directory, without holding them all in memory. It ignores errors:
// retention removes directories at any time.
func subdirs(ctx context.Context, path ...string) iter.Seq[string] {
	return func(yield func(string) bool) {
		dir, err := os.Open(filepath.Join(path...))
		if err != nil {
			return
		}
		defer dir.Close()
		for err == nil && ctx.Err() == nil {
			var entries []os.DirEntry
			entries, err = dir.ReadDir(1024)
			for _, e := range entries {
				if e.IsDir() && !yield(e.Name()) {
					return
				}
			}
		}
	}
}
