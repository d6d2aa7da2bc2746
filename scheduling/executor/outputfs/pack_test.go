package outputfs

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
)

func samplePack() *Pack {
	at := time.UnixMilli(1_800_000_000_000)
	return &Pack{Masked: true, Files: []File{
		{Segment{Stream: "stderr", Start: 700}, []byte("warning\n"), at.Add(time.Second)},
		{Segment{Stream: "stdout"}, []byte("one\ntwo\n"), at},
		{Segment{Stream: "stdout", Times: true}, []byte("4 1799999999000\n"), at},
	}}
}

func wantPack(t *testing.T, dir string, want *Pack) {
	t.Helper()
	got, err := ReadPack(dir)
	must(t, err)
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("pack (-want +got):\n%s", diff)
	}
}

// writeSample writes the sample as a running attempt would, in two records for each file.
func writeSample(t *testing.T, dir string) *Writer {
	t.Helper()
	w := &Writer{Dir: dir, Masked: true}
	t.Cleanup(func() { must(t, w.Close()) })
	for _, f := range samplePack().Files {
		must(t, w.Append(f.Segment, f.Data[:2], f.Modified.Add(-time.Minute)), w.Append(f.Segment, f.Data[2:], f.Modified))
	}
	return w
}

// The encoding is stored on disk, so it must not change.
func TestPackEncoding(t *testing.T) {
	const encoded = "rota\x01\x01" + "\x10\x00\xd0\x0f\x03hi\n" + "\x13\x80\x01\x01\x021\n"
	want := &Pack{Masked: true, Files: []File{
		{Segment{Stream: "stdout"}, []byte("hi\n"), time.UnixMilli(1000)},
		{Segment{Stream: "stderr", Start: 128, Times: true}, []byte("1\n"), time.UnixMilli(999)},
	}}
	if diff := cmp.Diff(want, decodePack([]byte(encoded))); diff != "" || string(want.encode()) != encoded {
		t.Errorf("encoded as %q; decoded (-want +got):\n%s", want.encode(), diff)
	}
}

func TestBothFormsHaveTheSameFiles(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "bucket", "a")
	w := writeSample(t, dir)
	wantPack(t, dir, samplePack())
	must(t, w.Unpack())
	wantPack(t, dir, nil)
	must(t, os.WriteFile(filepath.Join(dir, PositionFile), []byte("1 2\n"), 0o600), repack(dir))
	wantPack(t, dir, samplePack())
	if exists(dir) {
		t.Error("the directory remains")
	}
}

func TestFailedUnpackKeepsThePack(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "a")
	w := writeSample(t, dir)
	must(t, os.MkdirAll(filepath.Join(dir, firstSegment), 0o700))
	if w.Unpack() == nil {
		t.Fatal("a file was written in the place of a directory")
	}
	want := samplePack()
	want.Files[0].Data = append(want.Files[0].Data, "more"...)
	must(t, w.Append(want.Files[0].Segment, []byte("more"), want.Files[0].Modified))
	wantPack(t, dir, want)
}

func TestRepackAfterACrash(t *testing.T) {
	t.Run("while the pack was being written", func(t *testing.T) {
		dir := filepath.Join(t.TempDir(), "a")
		must(t, writeSample(t, dir).Unpack(), os.WriteFile(filepath.Join(dir, pendingPack), []byte(packMagic), 0o600), repack(dir))
		wantPack(t, dir, samplePack())
	})
	t.Run("while the directory was incomplete", func(t *testing.T) {
		dir := filepath.Join(t.TempDir(), "a")
		writeSample(t, dir)
		must(t, writeFile(filepath.Join(dir, firstSegment), []byte("on"), epoch, false), repack(dir))
		wantPack(t, dir, samplePack())
		if exists(dir) {
			t.Error("the directory remains")
		}
	})
}

func TestShortenedPackIsReadUpToItsLastWholeRecord(t *testing.T) {
	whole := samplePack()
	encoded := whole.encode()
	for n := range encoded {
		got := decodePack(encoded[:n])
		if got != nil && (len(got.Files) == len(whole.Files) || !cmp.Equal(got.Files, whole.Files[:len(got.Files)])) {
			t.Errorf("the first %d bytes are read as %+v", n, got)
		}
	}
	if got := decodePack(slices.Concat(encoded, make([]byte, 100))); !cmp.Equal(got, whole) {
		t.Errorf("with trailing zeros: %+v", got)
	}
}

func FuzzDecodePack(f *testing.F) {
	f.Add(samplePack().encode())
	f.Add([]byte(packMagic + "\x00\x10\x00\x00" + strings.Repeat("\xff", 9) + "\x01"))
	f.Fuzz(func(t *testing.T, encoded []byte) {
		p := decodePack(encoded[:min(len(encoded), MaxPack)])
		if p == nil {
			return
		}
		for _, file := range p.Files {
			if parsed, ok := ParseSegment(file.Name()); !ok || parsed != file.Segment || file.Start+int64(len(file.Data)) <= 0 {
				t.Errorf("invalid file %+v", file)
			}
		}
		if diff := cmp.Diff(p, decodePack(p.encode())); diff != "" {
			t.Errorf("after encoding it again (-want +got):\n%s", diff)
		}
	})
}
