// Package outputmark notices that a node's output directory has been emptied or replaced, or that its disk is missing.
//
// Retention deletes output all the time, so missing files prove nothing. The directory therefore holds a mark, which
// retention never deletes, and a record outside the directory says which mark to expect.
package outputmark

import (
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"time"

	"github.com/rota-scheduler/rota/fsm/disk/atomicfile"
	"github.com/rota-scheduler/rota/fsm/model"
)

// markName is not hidden, so that "rm -r output/*" deletes the mark too.
const markName = "rota-mark"

// record is the content of the file outside the output directory.
type record struct {
	Mark string `json:"mark"`
	// LostAt is the latest time at which the mark was found missing.
	LostAt time.Time `json:"lost_at,omitzero"`
}

// RecordPath returns the path of the record. Deleting it ends the report of a loss.
func RecordPath(outputDir string) string { return outputDir + ".json" }

// Check returns an error for [model.LossReportedFor] after the output in dir was lost. It must be called regularly, and
// calls must not overlap. It does nothing until dir exists.
//
// Check ignores files that it cannot read or write, because other checks report a broken or full disk. The next call
// tries again.
func Check(dir string, now time.Time) error {
	var r record
	if data, err := os.ReadFile(RecordPath(dir)); err == nil && json.Unmarshal(data, &r) != nil {
		r = record{}
	}
	markPath := filepath.Join(dir, markName)
	mark, err := os.ReadFile(markPath)
	switch {
	case err != nil && !errors.Is(err, fs.ErrNotExist):
	case r.Mark == "":
		r.Mark = rand.Text()
		if write(markPath, []byte(r.Mark)) == nil {
			_ = r.save(dir)
		}
	case string(mark) != r.Mark:
		r.LostAt = now
		if r.save(dir) == nil && os.MkdirAll(dir, 0o750) == nil {
			_ = write(markPath, []byte(r.Mark))
		}
	}
	if now.Sub(r.LostAt) >= model.LossReportedFor {
		return nil
	}
	return fmt.Errorf("the directory was emptied, replaced or damaged before %s", r.LostAt.UTC().Format(time.RFC3339))
}

func (r *record) save(dir string) error {
	data, err := json.Marshal(r)
	if err != nil {
		return err
	}
	return write(RecordPath(dir), data)
}

func write(path string, data []byte) error {
	return atomicfile.Write(path, data, atomicfile.Options{Perm: 0o600, SingleWriter: true})
}
