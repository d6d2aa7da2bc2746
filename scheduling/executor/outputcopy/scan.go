package outputcopy

import (
	"context"
	"encoding/json"
	"iter"
	"os"
	"time"

	"github.com/rota-scheduler/rota/fsm/disk/atomicfile"
	"github.com/rota-scheduler/rota/scheduling/executor/outputfs"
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
func attemptDir(root string, n Name) string { return outputfs.Attempt(n).Locate(root) }

// touch sets the modification time of an output directory or its pack, so that a scan finds it. A silent attempt has
// neither.
func touch(dir string) {
	for _, path := range []string{dir + outputfs.PackSuffix, dir} {
		_ = os.Chtimes(path, time.Time{}, time.Now())
	}
}

// scanOutput yields a transfer for each attempt whose directory or pack was modified at or after since.
func scanOutput(ctx context.Context, root string, since time.Time, recheck bool) iter.Seq[*transfer] {
	return func(yield func(*transfer) bool) {
		for attempt := range outputfs.ModifiedSince(ctx, root, since) {
			if !yield(&transfer{name: Name(attempt), recheck: recheck, since: since.Add(watermarkSlack)}) {
				return
			}
		}
	}
}
