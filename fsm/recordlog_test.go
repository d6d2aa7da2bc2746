package fsm

import (
	"bytes"
	"compress/gzip"
	"encoding/binary"
	"errors"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

var record = flag.Bool("record", false, "have TestRecordLog add a log of the current format to testdata")

// TestRecordLog records a random log of the current format for TestOldLogs. Run it with -record at
// the commit that releases a format. Without the flag it writes a short log to a temporary directory.
func TestRecordLog(t *testing.T) {
	dir, steps := t.TempDir(), 20
	if *record {
		dir, steps = "testdata", 3000
	}
	cover := &coverage{map[model.Opcode]int{model.OpBatch: 1, model.OpRestoreBackup: 1}, map[string]int{}}
	random, author := writeLog(t, 0, steps, cover)
	raise := logEntry{random[0].index - 1, [][]byte{Encode(model.OpRaiseFormat, RaiseFormat{Format: model.Format})}}

	var entries, snapshot []byte
	replica := emptyLab(t)
	for i, e := range append([]logEntry{raise}, random...) {
		entry := e.asBatch()
		replica.store.Apply(entry)
		entries = binary.AppendUvarint(binary.AppendUvarint(entries, entry.Index), uint64(len(entry.Data)))
		entries = append(entries, entry.Data...)
		if i == len(random)/2 {
			snap, err := replica.store.Snapshot()
			if err != nil {
				t.Fatal(err)
			}
			snapshot = snapshotBytes(t, snap)
		}
	}
	if replica.hash() != author.hash() {
		t.Fatal("replaying the log gives a different state than writing it")
	}

	var packed bytes.Buffer
	z := gzip.NewWriter(&packed)
	_, err := fmt.Fprintf(z, "%s %d\n%s%s", replica.hash(), len(snapshot), snapshot, entries)
	if err := errors.Join(err, z.Close()); err != nil {
		t.Fatal(err)
	}
	// A recorded log never changes, so an existing file is an error.
	f, err := os.OpenFile(filepath.Join(dir, fmt.Sprintf("log_format%d.gz", model.Format)), os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o644)
	if err != nil {
		t.Fatal(err)
	}
	_, err = f.Write(packed.Bytes())
	if err := errors.Join(err, f.Close()); err != nil {
		t.Fatal(err)
	}
}
