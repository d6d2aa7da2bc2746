package render

import (
	"regexp"
	"slices"
	"strings"
)

// readable is the width below which a flexible column is cut only if no optional column is left to hide.
const readable = 16

// reduced returns a copy of the table with less content, if the table is too wide for the limit. The copy lacks the next
// optional column or, if none is left, has the short texts of the cells. The result is t itself if narrowing the flexible
// columns is enough, or if nothing can be reduced.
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
		return t
	}
	if hide < 0 || len(t.Columns) == 1 {
		return t.withTexts(func(c Cell) string { return c.Short })
	}
	return t.withoutColumn(hide)
}

func (t *Table) withoutColumn(i int) *Table {
	smaller := &Table{Columns: slices.Delete(slices.Clone(t.Columns), i, i+1)}
	for _, row := range t.rows {
		smaller.rows = append(smaller.rows, slices.Delete(slices.Clone(row), i, i+1))
	}
	return smaller
}

// withTexts returns a copy of the table in which each cell has the text that other returns for it, unless that is
// empty. The result is t itself if no cell changes.
func (t *Table) withTexts(other func(Cell) string) *Table {
	changed, result := &Table{Columns: t.Columns}, t
	for _, row := range t.rows {
		row = slices.Clone(row)
		for i, cell := range row {
			if text := other(cell); text != "" {
				row[i], result = Cell{Text: Clean(text), Style: cell.Style}, changed
			}
		}
		changed.rows = append(changed.rows, row)
	}
	return result
}

// compacted returns the table with the compact texts of its cells. IDs that would look alike stay whole.
func (t *Table) compacted() *Table {
	meant, ambiguous := map[string]string{}, map[string]bool{}
	for _, row := range t.rows {
		for _, cell := range row {
			if other, seen := meant[cell.Compact]; seen && other != cell.Text && len(cell.Compact) == compactRunID {
				ambiguous[cell.Compact] = true
			}
			meant[cell.Compact] = cell.Text
		}
	}
	return t.withTexts(func(c Cell) string {
		if ambiguous[c.Compact] {
			return ""
		}
		return c.Compact
	})
}

// withNamesIn returns a copy of the table whose names fit the widths of their columns.
func (t *Table) withNamesIn(widths []int) *Table {
	fitted := &Table{Columns: t.Columns}
	for _, row := range t.rows {
		fitted.rows = append(fitted.rows, slices.Clone(row))
	}
	for i, c := range t.Columns {
		if !c.Name {
			continue
		}
		names := make([]string, len(t.rows))
		for j, row := range t.rows {
			names[j] = row[i].Text
		}
		forks := forksOf(names)
		for j, name := range names {
			fitted.rows[j][i].Text = forks.shorten(name, widths[i])
		}
	}
	return fitted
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
