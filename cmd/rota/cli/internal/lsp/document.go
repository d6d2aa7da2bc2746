package lsp

import (
	"net/url"
	"path/filepath"
	"slices"
	"strings"
	"unicode/utf16"

	protocol "github.com/tliron/glsp/protocol_3_16"

	"github.com/rota-scheduler/rota/scheduling/language/jobspec"
)

// A document is one version of an open file. It never changes.
type document struct {
	// path is empty if the document is not a local file.
	path, text string
	// lines holds the offset of each line.
	lines []int
}

func newDocument(uri protocol.DocumentUri, text string) *document {
	d := &document{path: pathOf(uri), text: text, lines: []int{0}}
	for i := range len(text) {
		if text[i] == '\n' || text[i] == '\r' && !strings.HasPrefix(text[i+1:], "\n") {
			d.lines = append(d.lines, i+1)
		}
	}
	return d
}

// pathOf returns the path of a file URI, or "" for any other URI.
func pathOf(uri string) string {
	parsed, err := url.Parse(uri)
	if err != nil || parsed.Scheme != "file" || parsed.Host != "" {
		return ""
	}
	if onDrive := strings.TrimPrefix(parsed.Path, "/"); filepath.VolumeName(onDrive) != "" {
		return filepath.Clean(onDrive)
	}
	return filepath.Clean(parsed.Path)
}

func (d *document) source() jobspec.Source {
	if d.path == "" {
		return jobspec.Source{Name: "untitled", Bytes: []byte(d.text)}
	}
	return jobspec.Source{Name: d.path, Bytes: []byte(d.text)}
}

// offset converts a position, whose column counts UTF-16 code units, to a byte offset.
func (d *document) offset(at protocol.Position) int {
	if int64(at.Line) >= int64(len(d.lines)) {
		return len(d.text)
	}
	start, units := d.lines[at.Line], int64(at.Character)
	for i, r := range d.text[start:] {
		if units <= 0 || r == '\n' || r == '\r' {
			return start + i
		}
		units -= int64(utf16.RuneLen(r))
	}
	return len(d.text)
}

// position is the inverse of offset.
func (d *document) position(offset int) protocol.Position {
	offset = min(max(offset, 0), len(d.text))
	line, isStart := slices.BinarySearch(d.lines, offset)
	if !isStart {
		line--
	}
	units := 0
	for _, r := range d.text[d.lines[line]:offset] {
		units += utf16.RuneLen(r)
	}
	return protocol.Position{Line: protocol.UInteger(line), Character: protocol.UInteger(units)} //nolint:gosec // A message has less than 4 GiB.
}

func (d *document) span(start, end int) protocol.Range {
	return protocol.Range{Start: d.position(start), End: d.position(max(start, end))}
}
