package proc

import (
	"bytes"
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/google/go-cmp/cmp"

	"github.com/rota-scheduler/rota/fsm/model"
)

var progressStreams = map[string]*model.Progress{
	"::progress 42\n":                                        {Percent: 42},
	"::progress  42.5% copying  orders \r\n":                 {Percent: 42.5, Message: "copying  orders"},
	"a: b\r::progress 3/4 tables\r":                          {Percent: 75, Message: "tables"},
	"::progress 250\n":                                       {Percent: 100},
	"::progress 1\n::progress 2\n::progress x\n::progress 3": {Percent: 2},
	"::progress 1 " + strings.Repeat("x", 2000) + "\n":       {Percent: 1, Message: strings.Repeat("x", maxProgressLine-len("::progress 1 "))},
	"+ echo ::progress 42\n":                                 nil,
	":::progress 42\n":                                       nil,
	"::progress\n::progress -1\n::progress 1/0\n":            nil,
	"::progress NaN\n::progress 1e3\n::progress 4x\n":        nil,
}

func scanInPieces(stream []byte, size int) *progressScanner {
	var s progressScanner
	for len(stream) > 0 {
		n := min(size, len(stream))
		s.scan(stream[:n])
		stream = stream[n:]
	}
	return &s
}

func TestProgressLines(t *testing.T) {
	for stream, want := range progressStreams {
		for _, size := range []int{1, 5, len(stream)} {
			if diff := cmp.Diff(want, parseProgress(scanInPieces([]byte(stream), size).latest)); diff != "" {
				t.Errorf("%.60q in pieces of %d (-want +got):\n%s", stream, size, diff)
			}
		}
	}
}

func TestAFloodOfProgressLinesAllocatesNothing(t *testing.T) {
	var s progressScanner
	lines := bytes.Repeat([]byte("::progress 3/7 tables\n"), 1000)
	if n := testing.AllocsPerRun(3, func() { s.scan(lines) }); n > 0 {
		t.Errorf("%v allocations", n)
	}
}

// FuzzProgressScanner compares the scanner with a simple one that has the whole stream.
func FuzzProgressScanner(f *testing.F) {
	for stream := range progressStreams {
		f.Add([]byte(stream), uint8(3))
	}
	f.Fuzz(func(t *testing.T, stream []byte, size uint8) {
		var want *model.Progress
		lines := bytes.Split(bytes.ReplaceAll(stream, []byte("\r"), []byte("\n")), []byte("\n"))
		for _, line := range lines[:len(lines)-1] {
			if p := parseProgress(line[:min(len(line), maxProgressLine)]); p != nil {
				want = p
			}
		}
		s := scanInPieces(stream, int(size)+1)
		if diff := cmp.Diff(want, parseProgress(s.latest)); diff != "" || len(s.line) > maxProgressLine {
			t.Fatalf("it holds %d bytes (-want +got):\n%s", len(s.line), diff)
		}
		if want == nil {
			return
		}
		text := new(output).printable(want.Message)
		if !(want.Percent >= 0 && want.Percent <= 100) || len(text) > model.MaxActivityText || !utf8.ValidString(text) || strings.ContainsAny(text, "\x00\x1b\u009b\u202e") {
			t.Fatalf("%v%% %q", want.Percent, text)
		}
	})
}
