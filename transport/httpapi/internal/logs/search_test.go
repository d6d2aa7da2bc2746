package logs

import (
	"fmt"
	"io"
	"slices"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

// textStream is a stream in memory that is read in small pieces. The bytes from gap[0] to gap[1] are not stored.
type textStream struct {
	text  string
	gap   [2]int64
	marks []Mark
}

func (s textStream) Stream(model.AttemptRef, string) (Stream, error) { return s, nil }
func (s textStream) Size() (first, end int64, err error)             { return 0, int64(len(s.text)), nil }
func (s textStream) Close()                                          {}
func (s textStream) Marks(_, _ int64) ([]Mark, error)                { return s.marks, nil }

func (s textStream) Read(buf []byte, offset int64) (at int64, n int, err error) {
	end := int64(len(s.text))
	if offset < s.gap[0] {
		end = s.gap[0]
	} else {
		offset = max(offset, s.gap[1])
	}
	if offset >= end {
		return 0, 0, io.EOF
	}
	return offset, copy(buf, s.text[offset:min(end, offset+50_000)]), nil
}

// searchAll continues a search until its end, as a client does.
func searchAll(t *testing.T, s textStream, text string) (lines []string, requests int) {
	t.Helper()
	for next := int64(-1); next < int64(len(s.text)); requests++ {
		found, err := localScanner{s}.search(t.Context(), model.AttemptRef{}, StreamStart{Offset: next, Tail: -1}, pattern{Text: text})
		if err != nil || found.Next <= next {
			t.Fatalf("from %d: next %d, %v", next, found.Next, err)
		}
		for _, line := range found.Lines {
			if !strings.HasPrefix(s.text[line.Offset:], line.Text) {
				t.Fatalf("line %.40q is not at offset %d", line.Text, line.Offset)
			}
			if whole := line.Offset == 0 || s.text[line.Offset-1] == '\n' || line.Offset == s.gap[1]; !whole && !line.Excerpt {
				t.Errorf("the part of a line at offset %d is not marked", line.Offset)
			}
			lines = append(lines, line.Text)
		}
		next = found.Next
	}
	return lines, requests
}

func TestSearchAcrossBlocksAndRequests(t *testing.T) {
	var text strings.Builder
	var want []string
	for i := range 100_000 {
		line := fmt.Sprintf("line %d\n", i)
		if text.WriteString(line); i%10 == 7 {
			want = append(want, line)
		}
	}
	if got, requests := searchAll(t, textStream{text: text.String()}, `^line \d*7$`); !slices.Equal(got, want) || requests != 3 {
		t.Errorf("%d lines in %d requests, want %d in 3", len(got), requests, len(want))
	}
}

func TestSearchOfLongLines(t *testing.T) {
	filler := strings.Repeat("x", searchBlock-3)
	// The first match spans two blocks, and the second line matches in two blocks.
	text := filler + "needle\nneedle" + filler + "needle" + filler + "\n" + filler + filler + "\nlast needle"
	got, _ := searchAll(t, textStream{text: text}, "needle")
	if len(got) != 3 || !strings.Contains(got[0], "needle") || len(got[1]) > maxMatchLine || got[2] != "last needle" {
		t.Errorf("got %d lines: %.50q", len(got), got)
	}
}

func TestSearchOverGap(t *testing.T) {
	got, _ := searchAll(t, textStream{text: "a1\na2 lost\na3 lost a4\n", gap: [2]int64{5, 19}}, "a")
	if want := []string{"a1\n", "a2", "a4\n"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestLocate(t *testing.T) {
	timed := textStream{text: "one\ntwo\nthree\n", marks: []Mark{{4, 100}, {10, 200}, {14, 300}}}
	long := strings.Repeat("y", 200_000) + "\n"
	for _, c := range []struct {
		stream    textStream
		tail      int64
		selection selection
		want      string
	}{
		{timed, -1, selection{Lines: 1}, "three\n"},
		{timed, -1, selection{Lines: 9}, timed.text},
		{timed, 3, selection{Lines: 2}, "ee\n"},
		{textStream{text: "one\n\nunfinished"}, -1, selection{Lines: 2}, "\nunfinished"},
		{textStream{}, -1, selection{Lines: 1, Since: 5}, ""},
		{textStream{text: "first\n" + long + long}, -1, selection{Lines: 2}, long + long},
		{textStream{text: "one\ntwo\nthree\n", gap: [2]int64{2, 5}}, -1, selection{Lines: 9}, "wo\nthree\n"},
		{timed, -1, selection{Since: 100}, timed.text},
		{timed, -1, selection{Since: 101}, "two\nthree\n"},
		{timed, -1, selection{Since: 300}, "three\n"},
		{timed, -1, selection{Since: 301}, ""},
		{timed, -1, selection{Since: 101, Lines: 1}, "three\n"},
	} {
		offset, err := localScanner{c.stream}.locate(t.Context(), model.AttemptRef{}, StreamStart{Offset: -1, Tail: c.tail}, c.selection)
		if got := c.stream.text[offset:]; err != nil || got != c.want {
			t.Errorf("%+v of %.20q: got %.20q, %v; want %.20q", c.selection, c.stream.text, got, err, c.want)
		}
	}
}
