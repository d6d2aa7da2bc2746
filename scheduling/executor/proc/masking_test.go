package proc

import (
	"bytes"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm/mask"
)

func TestOutputIsMaskedBeforeItIsStoredOrCut(t *testing.T) {
	dir := t.TempDir()
	o := newOutput(dir, DefaultOutputLimit, &room{path: dir})
	o.masking = newMasking(&StartRequest{Secrets: []string{"correct-horse"}})
	padding := strings.Repeat(".", TailBytes-len("t-horse corr"))
	o.write(&o.out, []byte("a corr"))
	o.write(&o.errs, []byte("b correct-horse\n"))
	o.write(&o.out, []byte("ect-horse"+padding+" corr")) //nolint:misspell // the end of a secret
	var r Result
	o.finish(&r)
	if got := readAll(t, dir, Stdout); got != "a (redacted)"+padding+" corr" {
		t.Errorf("stdout: %.40q", got)
	}
	if got := readAll(t, dir, Stderr); got != "b (redacted)\n" {
		t.Errorf("stderr: %q", got)
	}
	if string(r.Tail) != "dacted)"+padding+" corr" {
		t.Errorf("tail: %.40q", r.Tail)
	}
	if exact, err := OpenLogs(dir).Exact(nil); exact != nil || err != nil {
		t.Errorf("no task reads the output, but there is an exact file: %v", err)
	}
}

func TestExactOutputIsKeptUntilTheAttemptIsForgotten(t *testing.T) {
	h := newHarness(t, Options{})
	req := shell("a", "seq 100000; echo correct-horse")
	req.OutputDir, req.Secrets, req.KeepExact = t.TempDir(), []string{"correct-horse", "never printed"}, 21
	req.ExactKey = bytes.Repeat([]byte{1}, 32)
	r := h.run(req)
	logs := OpenLogs(req.OutputDir)
	if _, err := logs.Exact(nil); err == nil {
		t.Error("the exact output can be read without its key")
	}
	exact, err := logs.Exact(req.ExactKey)
	if err != nil || exact == nil {
		t.Fatalf("%v, %v", exact, err)
	}
	if got := exact.Tail(100); string(got.Data) != "100000\ncorrect-horse\n" || got.Offset != r.OutputBytes-int64(len("100000\n(redacted)\n")) {
		t.Errorf("%q at %d", got.Data, got.Offset)
	}
	if !slices.Equal(exact.Secrets, []string{"correct-horse"}) {
		t.Errorf("secrets: %q", exact.Secrets)
	}
	if err := h.Forget(t.Context(), "a"); err != nil {
		t.Fatal(err)
	}
	if exact, err := logs.Exact(req.ExactKey); exact != nil || err != nil {
		t.Errorf("after Forget: %v, %v", exact, err)
	}
}

func TestFailedStartIsMasked(t *testing.T) {
	r := newHarness(t, Options{}).run(StartRequest{ID: "a", Argv: []string{"/bin/true"}, Dir: "/correct-horse", Secrets: []string{"correct-horse"}})
	if !strings.Contains(r.Error, `"/(redacted)"`) {
		t.Error(r.Error)
	}
}

func TestUnmaskedLogsAreMaskedWhenRead(t *testing.T) {
	dir := t.TempDir()
	for start, text := range map[int64]string{0: "a correct", 9: "-horse b correct-h"} {
		if err := os.WriteFile(filepath.Join(dir, segmentName(Stdout, start)), []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	logs := OpenLogs(dir).Masked(mask.New([]string{"correct-horse"}), func() bool { return true })
	const want = "a ************* b *********"
	for offset := range len(want) {
		if c, err := logs.Range(Stdout, int64(offset), 3); err != nil || string(c.Data) != want[offset:min(offset+3, len(want))] {
			t.Errorf("at %d: %q, %v", offset, c.Data, err)
		}
	}
}
