package outputcopy

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/scheduling/executor/outputfs"
	"github.com/rota-scheduler/rota/scheduling/executor/proc"
)

// wantUsage compares the holder's count with the disk.
func wantUsage(t *testing.T, h *Holder, wantInodes int) {
	t.Helper()
	var bytes int64
	inodes := 0
	err := filepath.WalkDir(h.cfg.Dir, func(path string, _ fs.DirEntry, err error) error {
		var stat syscall.Stat_t
		if err == nil && path != h.cfg.Dir {
			err = syscall.Lstat(path, &stat)
			bytes, inodes = bytes+stat.Blocks*512, inodes+1
		}
		return err
	})
	if err != nil || h.used != bytes || inodes != wantInodes {
		t.Errorf("the holder counts %d of %d bytes, in %d inodes instead of %d: %v", h.used, bytes, inodes, wantInodes, err)
	}
}

func TestSmallCopyTakesOneFile(t *testing.T) {
	n, h := newNode(t), newHolder(t, 1<<30)
	put(t, h, nameOf(1), false, "one\n", 0)
	put(t, h, nameOf(3), true, strings.Repeat("x", smallCopy+1), 0)
	wantUsage(t, h, 1+3+3) // the bucket, and two directories with a segment and a marker
	want := map[string]string{segment("stdout", 0): "one\ntwo\n", segment("stdout", 0) + ".times": "4 1000\n", segment("stderr", 0): "three\n"}
	for file, text := range want {
		n.write(nameOf(1), file, text)
		n.write(nameOf(2), file, text)
	}
	s, _ := n.start(nil, h.Receive)
	flush(t, s)
	wantCopy(t, h, nameOf(1), want)
	wantCopy(t, h, nameOf(2), want)
	wantUsage(t, h, 1+1+1+3)
	h.sweep(t.Context(), time.Now().Add(2*time.Hour))
	wantUsage(t, h, 0)
}

func TestDamagedPackIsReplaced(t *testing.T) {
	h := newHolder(t, 1<<30)
	put(t, h, nameOf(1), true, "whole\n", 0)
	if err := os.Truncate(h.dirOf(nameOf(1))+outputfs.PackSuffix, 10); err != nil || h.State(nameOf(1)) != Missing {
		t.Fatalf("the copy is %v: %v", h.State(nameOf(1)), err)
	}
	put(t, h, nameOf(1), false, "who", 0)
	wantCopy(t, h, nameOf(1), map[string]string{segment("stdout", 0): "who", partialMarker: ""})
	if got := h.State(nameOf(1)); got != Partial {
		t.Errorf("the new copy is %v", got)
	}
}

func TestPackedAndNestedOutputIsCopied(t *testing.T) {
	n, h, file := newNode(t), newHolder(t, 1<<30), segment("stdout", 0)
	packed, nested := nameOf(1), nameOf(2)
	f, _ := proc.ParseOutputFile(file)
	f.Modified = time.Now().Add(-48 * time.Hour) // before the watermark, so that the scan finds it only if it is touched
	h.cfg.MaxAge = 100 * time.Hour
	dir := filepath.Join(n.dir, fmt.Sprintf("%s.2/%s/0/1", nested.RunID, nested.Task))
	err := errors.Join(
		proc.WritePack(attemptDir(n.dir, packed), []proc.OutputFile{f}, map[string][]byte{file: []byte("packed\n")}),
		os.MkdirAll(dir, 0o750), os.WriteFile(filepath.Join(dir, file), []byte("nested\n"), 0o600))
	if err != nil {
		t.Fatal(err)
	}
	touch(attemptDir(n.dir, packed))
	s, _ := n.start(nil, h.Receive)
	flush(t, s)
	wantCopy(t, h, packed, map[string]string{file: "packed\n"})
	wantCopy(t, h, nested, map[string]string{file: "nested\n"})
}

func TestCopiesMakeRoomFirst(t *testing.T) {
	if newHolder(t, 1<<30).MakeRoom() {
		t.Error("a holder without copies delays the removal of other output")
	}
	h := newHolder(t, 1<<30)
	put(t, h, nameOf(1), true, "text", 0)
	if first, second := h.MakeRoom(), h.MakeRoom(); !first || second {
		t.Errorf("MakeRoom returns %v and then %v", first, second)
	}
}

// A power loss can take a whole stream from the node's output after the stream was copied.
func TestAnOfferThatLacksAStreamDoesNotRemoveItsCopy(t *testing.T) {
	for _, wasComplete := range []bool{false, true} {
		h, trace := newHolder(t, 1<<30), strings.Repeat("x", smallCopy+1)
		stderr := File{Name: segment("stderr", 0), Size: int64(len(trace)), Data: []byte(trace), Modified: time.Now().UnixMilli()}
		if _, err := h.Receive(t.Context(), &Request{Offers: []Offer{{Name: nameOf(1), Complete: wasComplete, Files: []File{stderr}}}}); err != nil {
			t.Fatal(err)
		}
		put(t, h, nameOf(1), true, "starting\n", 0)
		if got := contents(h.dirOf(nameOf(1))); got[stderr.Name] != trace || got[segment("stdout", 0)] != "starting\n" {
			t.Errorf("the copy, which was complete: %v, now has %.40q", wasComplete, got)
		}
	}
}
