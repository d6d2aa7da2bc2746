// Package hclwriter writes HCL in the layout of "rota fmt". It replaces hclwrite, which lexes everything that it
// writes and needs seconds for ten thousand jobs. Strings are escaped so that HCL reads them as plain text.
package hclwriter

import (
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/lazyregexp"
)

// Writer collects HCL. The zero value is ready to use. Attributes appear in the result when their block ends.
type Writer struct {
	strings.Builder
	depth int
	// pending are the attributes whose equals signs are aligned.
	pending [][2]string
	// opened is true while nothing follows the last opening brace.
	opened bool
}

// Maps and lists that are longer than this many bytes get a line for each element.
const (
	maxInlineMap  = 80
	maxInlineList = 200
)

func (w *Writer) line(parts ...string) {
	w.WriteString(strings.Repeat("  ", w.depth))
	for _, part := range parts {
		w.WriteString(part)
	}
	w.WriteByte('\n')
	w.opened = false
}

func (w *Writer) flush() {
	width := 0
	for _, a := range w.pending {
		width = max(width, len(a[0]))
	}
	for _, a := range w.pending {
		w.line(a[0], strings.Repeat(" ", width-len(a[0])), " = ", a[1])
	}
	w.pending = w.pending[:0]
}

// Block writes a block whose header is HCL.
func (w *Writer) Block(header string, body func()) {
	w.flush()
	if w.depth > 0 && !w.opened {
		w.WriteByte('\n')
	}
	w.braces(header, body)
}

func (w *Writer) braces(header string, body func()) {
	w.line(header, " {")
	w.opened = true
	w.depth++
	body()
	w.flush()
	w.depth--
	w.line("}")
}

// Comment writes each line of text as a comment.
func (w *Writer) Comment(text string) {
	for line := range strings.SplitSeq(text, "\n") {
		w.line(strings.TrimRight("# "+Printable(line), " \t"))
	}
}

// Set writes an attribute whose value is HCL.
func (w *Writer) Set(name, value string) { w.pending = append(w.pending, [2]string{name, value}) }

// Text writes a string attribute, unless it is empty.
func (w *Writer) Text(name, value string) {
	if value != "" {
		w.Set(name, Quote(value))
	}
}

// Number writes a number attribute, unless it is zero.
func (w *Writer) Number(name string, n int) {
	if n != 0 {
		w.Set(name, strconv.Itoa(n))
	}
}

// Flag writes a boolean attribute, unless it is false.
func (w *Writer) Flag(name string, set bool) {
	if set {
		w.Set(name, "true")
	}
}

// Time writes a time in RFC 3339, unless it is zero.
func (w *Writer) Time(name string, t time.Time) {
	if !t.IsZero() {
		w.Text(name, t.Format(time.RFC3339))
	}
}

// Duration writes a duration without its trailing zero units, unless it is zero.
func (w *Writer) Duration(name string, d time.Duration) {
	if d == 0 {
		return
	}
	text := d.String()
	if strings.HasSuffix(text, "m0s") {
		text = strings.TrimSuffix(text, "0s")
	}
	if strings.HasSuffix(text, "h0m") {
		text = strings.TrimSuffix(text, "0m")
	}
	w.Text(name, text)
}

// Size writes a number of bytes in the largest unit that divides it, unless it is zero.
func (w *Writer) Size(name string, bytes int64) {
	if bytes != 0 {
		w.Text(name, input.FormatSize(bytes))
	}
}

// List writes a list of strings, unless it is empty.
func (w *Writer) List(name string, values []string) { WriteList(w, name, values, Quote) }

// WriteList writes a list whose elements expression converts to HCL, unless it is empty.
func WriteList[T any](w *Writer, name string, values []T, expression func(T) string) {
	items := make([]string, len(values))
	for i, v := range values {
		items[i] = expression(v)
	}
	switch inline := strings.Join(items, ", "); {
	case len(items) == 0:
	case len(inline) <= maxInlineList || len(items) == 1:
		w.Set(name, "["+inline+"]")
	default:
		w.flush()
		w.line(name, " = [")
		for _, item := range items {
			w.line("  ", item, ",")
		}
		w.line("]")
	}
}

var bareKey = lazyregexp.New(`^[A-Za-z_][A-Za-z0-9_]*$`)

// WriteMap writes a map whose values expression converts to HCL, unless it is empty.
func WriteMap[T any](w *Writer, name string, values map[string]T, expression func(T) string) {
	if len(values) == 0 {
		return
	}
	var pairs [][2]string
	var inline []string
	ascii := true // the width of other keys is not their length
	for _, key := range slices.Sorted(maps.Keys(values)) {
		value := expression(values[key])
		if !bareKey().MatchString(key) || slices.Contains([]string{"for", "null", "true", "false"}, key) {
			key = Quote(key)
			ascii = ascii && !strings.ContainsFunc(key, func(r rune) bool { return r > '~' })
		}
		pairs, inline = append(pairs, [2]string{key, value}), append(inline, key+" = "+value)
	}
	if text := strings.Join(inline, ", "); len(text) <= maxInlineMap || !ascii {
		w.Set(name, "{ "+text+" }")
		return
	}
	w.flush()
	w.braces(name+" =", func() { w.pending = append(w.pending, pairs...) })
}
