package draft

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"
)

// writer writes HCL as "rota fmt" leaves it. It takes the place of hclwrite, which lexes all that it writes
// and needs seconds for ten thousand jobs.
type writer struct {
	strings.Builder
	depth int
	// pending are the attributes whose equals signs are aligned.
	pending [][2]string
	// opened: nothing follows the last opening brace yet.
	opened bool
}

const maxInlineMap = 80 // bytes

func (w *writer) line(parts ...string) {
	for range w.depth {
		w.WriteString("  ")
	}
	for _, part := range parts {
		w.WriteString(part)
	}
	w.WriteByte('\n')
	w.opened = false
}

func (w *writer) flush() {
	width := 0
	for _, a := range w.pending {
		width = max(width, len(a[0]))
	}
	for _, a := range w.pending {
		w.line(a[0], strings.Repeat(" ", width-len(a[0])), " = ", a[1])
	}
	w.pending = w.pending[:0]
}

// block writes a block. Its header is HCL.
func (w *writer) block(header string, body func()) {
	w.flush()
	if w.depth > 0 && !w.opened {
		w.WriteByte('\n')
	}
	w.braces(header, body)
}

func (w *writer) braces(header string, body func()) {
	w.line(header, " {")
	w.opened = true
	w.depth++
	body()
	w.flush()
	w.depth--
	w.line("}")
}

func (w *writer) comment(text string) {
	for line := range strings.SplitSeq(text, "\n") {
		w.line(strings.TrimRight("# "+printable(line), " \t"))
	}
}

// set writes an attribute whose value is HCL. The methods below it leave out zero values.
func (w *writer) set(name, value string) { w.pending = append(w.pending, [2]string{name, value}) }

func (w *writer) text(name, value string) {
	if value != "" {
		w.set(name, quote(value))
	}
}

func (w *writer) number(name string, n int) {
	if n != 0 {
		w.set(name, strconv.Itoa(n))
	}
}

func (w *writer) flag(name string, set bool) {
	if set {
		w.set(name, "true")
	}
}

func (w *writer) time(name string, t time.Time) {
	if !t.IsZero() {
		w.text(name, t.Format(time.RFC3339))
	}
}

func (w *writer) duration(name string, d time.Duration) {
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
	w.text(name, text)
}

func (w *writer) size(name string, bytes int64) {
	if bytes == 0 {
		return
	}
	units := []string{"B", "KiB", "MiB", "GiB"}
	for len(units) > 1 && bytes%1024 == 0 {
		bytes, units = bytes/1024, units[1:]
	}
	w.text(name, fmt.Sprint(bytes, units[0]))
}

func (w *writer) list(name string, values []string) { writeList(w, name, values, quote) }

func writeList[T any](w *writer, name string, values []T, expression func(T) string) {
	items := make([]string, len(values))
	for i, v := range values {
		items[i] = expression(v)
	}
	if len(items) > 0 {
		w.set(name, "["+strings.Join(items, ", ")+"]")
	}
}

var bareKey = regexp.MustCompile(`^[A-Za-z_][A-Za-z0-9_]*$`)

func writeMap[T any](w *writer, name string, values map[string]T, expression func(T) string) {
	if len(values) == 0 {
		return
	}
	var pairs [][2]string
	var inline []string
	ascii := true // the width of other keys is not their length
	for _, key := range slices.Sorted(maps.Keys(values)) {
		value := expression(values[key])
		if !bareKey.MatchString(key) || slices.Contains([]string{"for", "null", "true", "false"}, key) {
			key = quote(key)
			ascii = ascii && !strings.ContainsFunc(key, func(r rune) bool { return r > '~' })
		}
		pairs, inline = append(pairs, [2]string{key, value}), append(inline, key+" = "+value)
	}
	if text := strings.Join(inline, ", "); len(text) <= maxInlineMap || !ascii {
		w.set(name, "{ "+text+" }")
		return
	}
	w.flush()
	w.braces(name+" =", func() { w.pending = append(w.pending, pairs...) })
}
