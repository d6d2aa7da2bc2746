package proc

import (
	"crypto/rand"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"golang.org/x/sys/unix"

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
	if exact, err := OpenLogs(dir).Exact(); exact != nil || err != nil {
		t.Errorf("no task reads the output, but there is an exact file: %v", err)
	}
}

func TestExactOutputIsKeptUntilTheAttemptIsForgotten(t *testing.T) {
	h := newHarness(t, Options{})
	req := shell("a", "seq 100000; echo correct-horse")
	req.OutputDir, req.Secrets, req.KeepExact = t.TempDir(), []string{"correct-horse", "never printed"}, 21
	r := h.run(req)
	logs := OpenLogs(req.OutputDir)
	exact, err := logs.Exact()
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
	if exact, err := logs.Exact(); exact != nil || err != nil {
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

// BenchmarkMasking reports the processor time for 100 MB of output with secrets, divided by the time without. "all"
// counts the supervisor and cat, and "supervisor" only the former.
func BenchmarkMasking(b *testing.B) {
	var text strings.Builder
	for i := 0; text.Len() < 1e6; i++ {
		fmt.Fprintf(&text, "2026-03-01T10:%02d:00Z INFO copied row %d of table orders to %s\n", i%60, i, rand.Text())
	}
	file := filepath.Join(b.TempDir(), "text")
	if err := os.WriteFile(file, []byte(text.String()), 0o600); err != nil {
		b.Fatal(err)
	}
	for _, length := range []int{8, 12, 20, 40} {
		b.Run(fmt.Sprintf("three secrets of %d bytes", length), func(b *testing.B) {
			var secrets []string
			for range 3 {
				secrets = append(secrets, (rand.Text() + rand.Text())[:length])
			}
			h := newHarness(b, Options{})
			var own, all [2]time.Duration
			for b.Loop() {
				for i, list := range [][]string{nil, secrets} {
					dir, before := b.TempDir(), ownCPUTime()
					r := h.run(StartRequest{ID: rand.Text(), Argv: append([]string{"cat"}, slices.Repeat([]string{file}, 100)...), OutputDir: dir, OutputLimit: 1 << 30, Secrets: list})
					used := ownCPUTime() - before
					own[i], all[i] = own[i]+used, all[i]+used+r.CPUTime
					if err := os.RemoveAll(dir); err != nil {
						b.Fatal(err)
					}
				}
			}
			b.ReportMetric(float64(all[1])/float64(all[0]), "ratio-all")
			b.ReportMetric(float64(own[1])/float64(own[0]), "ratio-supervisor")
		})
	}
}

func ownCPUTime() time.Duration {
	var used unix.Rusage
	_ = unix.Getrusage(unix.RUSAGE_SELF, &used) // the arguments are valid
	return time.Duration(used.Utime.Nano() + used.Stime.Nano())
}
