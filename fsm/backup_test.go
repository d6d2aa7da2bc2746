package fsm

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"strings"
	"testing"
	"testing/iotest"

	"github.com/google/go-cmp/cmp"

	"github.com/rota-scheduler/rota/fsm/backup"
	"github.com/rota-scheduler/rota/fsm/model"
)

// backedUp writes the lab's state as a backup.
func (l *lab) backedUp() []byte {
	l.t.Helper()
	var b bytes.Buffer
	if err := l.view().WriteBackup(&b, model.BackupHeader{CreatedAt: l.now, Node: "n1", RotaVersion: "1.2.3"}); err != nil {
		l.t.Fatal(err)
	}
	return b.Bytes()
}

func TestInspectBackup(t *testing.T) {
	l := busy(t)
	l.pause("job-4", true)
	data := l.backedUp()
	got, err := InspectBackup(iotest.OneByteReader(bytes.NewReader(data)), backup.Parts{})
	if err != nil {
		t.Fatal(err)
	}
	if got.StateSize < got.Size || len(got.Checksum) != 64 {
		t.Errorf("state of %d bytes in a file of %d, checksum %q", got.StateSize, got.Size, got.Checksum)
	}
	want := &BackupInfo{
		BackupHeader: model.BackupHeader{Version: 1, CreatedAt: l.now, Node: "n1", RotaVersion: "1.2.3", Index: l.index, Format: model.Format},
		Size:         int64(len(data)), StateSize: got.StateSize, Checksum: got.Checksum,
		Nodes: []string{"n1", "n2"}, Jobs: 6, Paused: 1, Pools: 1, Runs: count(l.view().AllRuns("")), ActiveRuns: count(l.view().AllActiveRuns()),
		Secrets: 1, Tokens: 1, Fires: 5, Notifications: count(l.view().Notifications(0)), Settings: *l.view().Settings(),
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}

// TestBackupDamage: a file that is cut short, changed, prolonged or of another kind is
// named as that, wherever it happens.
func TestBackupDamage(t *testing.T) {
	l := newLab(t)
	l.put(spec("a", 1))
	whole := l.backedUp()
	try := func(name string, data []byte, want ...error) {
		t.Helper()
		_, err := InspectBackup(bytes.NewReader(data), backup.Parts{})
		for _, w := range want {
			if errors.Is(err, w) && errors.Is(err, model.ErrInvalid) {
				return
			}
		}
		t.Errorf("%s: %v, want one of %v", name, err, want)
	}
	for i := range whole {
		if i > 0 {
			try("cut", whole[:i], backup.ErrTruncated)
			if _, err := InspectBackup(bytes.NewReader(whole[:i]), backup.Parts{}); !strings.Contains(err.Error(), fmt.Sprintf("it has %d bytes", i)) {
				t.Errorf("cut after %d bytes: %v", i, err)
			}
		}
		changed := bytes.Clone(whole)
		changed[i] ^= 0x41
		switch {
		case i < len(backup.Magic):
			try("magic changed", changed, backup.ErrNotBackup)
		default: // a length that has grown wants more than there is
			try("changed", changed, backup.ErrDamaged, backup.ErrTruncated, backup.ErrNewer)
		}
	}
	try("prolonged", append(bytes.Clone(whole), '\n'), backup.ErrDamaged)
	try("empty", nil, backup.ErrNotBackup)
	try("a job file", []byte(`job "a" {}`), backup.ErrNotBackup)
	broken := errors.New("the disk")
	_, err := InspectBackup(io.MultiReader(bytes.NewReader(whole[:100]), iotest.ErrReader(broken)), backup.Parts{})
	if !errors.Is(err, broken) || errors.Is(err, model.ErrInvalid) {
		t.Errorf("a disk that fails is taken for a bad backup: %v", err)
	}
}

// labOfNewerFormat returns a state that only a later version of rota can reach.
func labOfNewerFormat(t *testing.T) *lab {
	l := newLab(t)
	st := l.store.state.Load()
	c := st.change(st.index.Load() + 1)
	c.putSettings(&model.Settings{Format: model.Format + 1})
	st.commit(c.index)
	return l
}

func TestASnapshotOfANewerFormatStopsTheStore(t *testing.T) {
	snapshot, err := labOfNewerFormat(t).store.Snapshot()
	if err != nil {
		t.Fatal(err)
	}
	var fault error
	store := NewStore(func(err error) { fault = err })
	if err := store.Restore(io.NopCloser(bytes.NewReader(snapshotBytes(t, snapshot)))); err != nil || !errors.Is(fault, model.ErrNewerFormat) {
		t.Errorf("Restore returned %v, and the store stopped with %v", err, fault)
	}
}

func TestBackupOfANewerVersion(t *testing.T) {
	l := labOfNewerFormat(t)
	_, err := InspectBackup(bytes.NewReader(l.backedUp()), backup.Parts{})
	if !errors.Is(err, backup.ErrNewer) || !strings.Contains(err.Error(), "1.2.3") || !strings.Contains(err.Error(), "upgrade") {
		t.Errorf("error %v", err)
	}
}

func TestWriteBackupReportsAFullDisk(t *testing.T) {
	full := errors.New("no space left")
	err := busy(t).view().WriteBackup(&memorySink{fail: full}, model.BackupHeader{})
	if !errors.Is(err, full) {
		t.Errorf("error %v", err)
	}
}

// FuzzBackup: whatever stands in a file, reading it neither panics nor takes memory out of
// proportion, and what passes as a backup can be restored or is refused.
func FuzzBackup(f *testing.F) {
	l := newLab(f)
	l.put(spec("a", 1))
	whole := l.backedUp()
	f.Add(whole, uint16(0))
	f.Add(whole[:len(whole)/2], uint16(0))
	f.Add([]byte(backup.Magic+"\x7f\xff\xff\xff"), uint16(0))
	f.Add(whole, uint16(len(whole)/2))
	f.Fuzz(func(t *testing.T, data []byte, at uint16) {
		if int(at) < len(data) && at > 0 {
			data = bytes.Clone(data)
			data[at]++
		}
		boundedMemory(t, len(data), func() {
			if _, err := InspectBackup(bytes.NewReader(data), backup.Parts{}); err != nil && !errors.Is(err, model.ErrInvalid) {
				t.Errorf("the error does not blame the file: %v", err)
			}
		})
		_, _ = newLab(t).store.TryRestore(start, model.RestoreOptions{}, bytes.NewReader(data))
	})
}
