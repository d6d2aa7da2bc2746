package boltfile

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/hashicorp/raft"
	raftboltdb "github.com/hashicorp/raft-boltdb/v2"
)

// residentKiB returns how much of a mapping is in the memory of this process.
func residentKiB(t *testing.T, m mapping) (kib int) {
	t.Helper()
	smaps, err := os.ReadFile("/proc/self/smaps")
	if err != nil {
		t.Fatal(err)
	}
	_, own, _ := strings.Cut(string(smaps), fmt.Sprintf("%x-%x ", m.start, m.end))
	_, rss, _ := strings.Cut(own, "\nRss:")
	if _, err := fmt.Sscan(rss, &kib); err != nil {
		t.Fatal(err)
	}
	return kib
}

func TestMappingOfTheLogIsReleased(t *testing.T) {
	path := filepath.Join(t.TempDir(), "raft.db")
	store, err := raftboltdb.NewBoltStore(path)
	if err != nil {
		t.Fatal(err)
	}
	defer store.Close()
	entry := raft.Log{Index: 1, Data: bytes.Repeat([]byte("entry"), 1<<18)}
	if err := store.StoreLog(&entry); err != nil {
		t.Fatal(err)
	}
	for range 2 {
		var read raft.Log
		if err := store.GetLog(1, &read); err != nil || !bytes.Equal(read.Data, entry.Data) {
			t.Fatalf("the entry is not read back: %v", err)
		}
		found := sharedMappings(path)
		if len(found) != 1 || residentKiB(t, found[0]) < 1024 {
			t.Fatalf("the log is not resident after it was read: %v", found)
		}
		if ReleaseMapping(path); residentKiB(t, found[0]) != 0 {
			t.Error("the log is still resident")
		}
	}
}
