package fsm

import (
	"bufio"
	"compress/gzip"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"os"
	"testing"

	"github.com/hashicorp/raft"

	"github.com/rota-scheduler/rota/fsm/model"
)

// TestOldLogs replays a log of each released format, as the program wrote it that
// released the format: every replica must come to the state that it had then, from the
// first entry on and from a snapshot of that time. The files never change.
func TestOldLogs(t *testing.T) {
	for format := 1; format <= lastRecordedFormat; format++ {
		t.Run(fmt.Sprintf("format %d", format), func(t *testing.T) {
			digest, snapshot, entries := readOldLog(t, format)
			resumed := restored(t, snapshot)
			whole := emptyLab(t)
			for _, e := range entries {
				whole.store.Apply(e)
				if e.Index > resumed.store.Index() {
					resumed.store.Apply(e)
				}
			}
			for name, l := range map[string]*lab{"replayed": whole, "resumed": resumed} {
				if got := l.hash(); got != digest || len(l.faults) > 0 {
					t.Errorf("the %s store has digest %s, the released program had %s; faults %v", name, got, digest, l.faults)
				}
				checkInvariants(t, l.view())
			}
		})
	}
}

// lastRecordedFormat is the newest format with a log in testdata; see TestRecordLog. It is at least the
// format before the current one, so a new format cannot start until its predecessor has a log.
const lastRecordedFormat = max(11, model.Format-1)

// readOldLog reads a recorded log: a line with the digest of the state that it comes
// to and the size of a snapshot, the snapshot, and the entries behind their indexes and
// sizes.
func readOldLog(t *testing.T, format int) (digest string, snapshot []byte, entries []*raft.Log) {
	t.Helper()
	f, err := os.Open(fmt.Sprintf("testdata/log_format%d.gz", format))
	if err != nil {
		t.Fatal(err)
	}
	defer f.Close()
	z, err := gzip.NewReader(f)
	if err != nil {
		t.Fatal(err)
	}
	r := bufio.NewReader(z)
	size := 0
	if _, err := fmt.Fscanf(r, "%s %d\n", &digest, &size); err != nil {
		t.Fatal(err)
	}
	snapshot = make([]byte, size)
	if _, err := io.ReadFull(r, snapshot); err != nil {
		t.Fatal(err)
	}
	for {
		index, err := binary.ReadUvarint(r)
		if errors.Is(err, io.EOF) {
			return digest, snapshot, entries
		}
		length, lengthErr := binary.ReadUvarint(r)
		data := make([]byte, length)
		_, dataErr := io.ReadFull(r, data)
		if err := errors.Join(err, lengthErr, dataErr); err != nil {
			t.Fatal(err)
		}
		entries = append(entries, &raft.Log{Index: index, Type: raft.LogCommand, Data: data})
	}
}
