package render

import (
	"regexp"
	"slices"
	"strings"
)

// readable is the width below which a flexible column is cut only if no optional column is left to hide.
const readable = 16

// reduced returns a copy of the table with less content, if the table is too wide for the limit. The copy lacks the next
// optional column or, if none is left, has the short texts of the cells. The result is nil if the table fits or cannot be
// reduced.
func (t *Table) reduced(widths []int, limit int) *Table {
	needed, hide := slices.Clone(widths), -1
	for i, c := range t.Columns {
		if c.Flexible {
			needed[i] = min(needed[i], readable)
		}
		if c.Optional > 0 && (hide < 0 || c.Optional < t.Columns[hide].Optional) {
			hide = i
		}
	}
	if excess(needed, limit) <= 0 {
		return nil
	}
	if hide < 0 || len(t.Columns) == 1 {
		return t.withShortTexts()
	}
	smaller := &Table{Columns: slices.Delete(slices.Clone(t.Columns), hide, hide+1)}
	for _, row := range t.rows {
		smaller.rows = append(smaller.rows, slices.Delete(slices.Clone(row), hide, hide+1))
	}
	return smaller
}

// withShortTexts returns a copy of the table in which cells have their short texts, or nil if no cell has a short text.
func (t *Table) withShortTexts() *Table {
	smaller, changed := &Table{Columns: t.Columns}, false
	for _, row := range t.rows {
		row = slices.Clone(row)
		for i, cell := range row {
			if cell.Short != "" {
				row[i], changed = Cell{Text: cell.Short, Style: cell.Style}, true
			}
		}
		smaller.Add(row...)
	}
	if !changed {
		return nil
	}
	return smaller
}

// timePattern matches the results of [Time].
var timePattern = regexp.MustCompile(`\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(Z|[+-]\d\d:\d\d)`)

// cutOutsideTimes is like [Cut], but omits a time entirely instead of showing a part of it.
func cutOutsideTimes(text string, cells int) string {
	cut := Cut(text, cells)
	if cut == text {
		return text
	}
	kept := len(strings.TrimSuffix(cut, "…"))
	for _, span := range timePattern.FindAllStringIndex(text, -1) {
		if span[0] < kept && kept < span[1] {
			return text[:span[0]] + "…"
		}
	}
	return cut
}
