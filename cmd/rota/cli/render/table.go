package render

import (
	"bufio"
	"io"
	"strings"

	"github.com/mitchellh/go-wordwrap"
)

// Column is a column of a table.
type Column struct {
	Title string
	// Right aligns to the right, as numbers are.
	Right bool
	// Flexible columns are cut first where a terminal is too narrow.
	Flexible bool
	// Whole is for the last column: where a terminal is too narrow, its text stands below the row, and is not cut.
	Whole bool
	// Min keeps a column from being narrower than this, so that a table which is
	// drawn again and again stands still.
	Min int
	// Optional, if positive, allows the column to be hidden on a terminal that is too narrow. Columns with lower
	// values are hidden first.
	Optional int
	// Fixed keeps the column from being narrowed to make room for other columns.
	Fixed bool
}

// Cell is one field of a row.
type Cell struct {
	Text  string
	Style Style
	// Short, if set, replaces Text on a terminal that is too narrow even without the optional columns.
	Short string
}

// Table collects rows and writes them aligned.
type Table struct {
	Columns []Column
	rows    [][]Cell
}

const (
	gap = "  "
	// narrowest is what a flexible column keeps where it is cut, and wideEnough what any
	// other one does: the ID of a run, and most names.
	narrowest  = 8
	wideEnough = 26
)

// Add appends a row with one cell for each column. The text is cleaned; an
// empty one is shown as "-", so that fields can be told apart in a pipe.
func (t *Table) Add(cells ...Cell) {
	row := make([]Cell, len(t.Columns))
	copy(row, cells)
	for i := range row {
		if row[i].Text = Clean(row[i].Text); strings.TrimSpace(row[i].Text) == "" {
			row[i] = Cell{Text: "-", Style: Dim}
		}
	}
	t.rows = append(t.rows, row)
}

// Text is a cell without a style.
func Text(s string) Cell { return Cell{Text: s} }

// State is a cell in the style of its state.
func State[S ~string](s S) Cell { return Cell{Text: string(s), Style: StateStyle(s)} }

// Write writes the header and the rows, in the width of the screen if that is a
// terminal.
func (t *Table) Write(w io.Writer, screen Screen) error {
	out := bufio.NewWriter(w)
	for _, line := range t.Lines(screen) {
		out.WriteString(line)
		out.WriteByte('\n')
	}
	return out.Flush()
}

// Lines returns what Write writes.
func (t *Table) Lines(screen Screen) []string {
	header := make([]Cell, len(t.Columns))
	for i, c := range t.Columns {
		header[i] = Cell{Text: c.Title, Style: Bold}
	}
	widths := t.widths(header)
	if screen.Terminal() {
		if t.Columns[len(widths)-1].Whole && excess(widths, screen.Width) > 0 {
			return t.linesWithLastBelow(screen)
		}
		if smaller := t.reduced(widths, screen.Width); smaller != nil {
			return smaller.Lines(screen)
		}
		t.shrink(widths, screen.Width)
	}
	lines := make([]string, 0, len(t.rows)+1)
	lines = append(lines, t.line(header, widths, screen))
	for _, row := range t.rows {
		lines = append(lines, t.line(row, widths, screen))
	}
	return lines
}

func (t *Table) linesWithLastBelow(screen Screen) []string {
	last := len(t.Columns) - 1
	rest := Table{Columns: t.Columns[:last]}
	for _, row := range t.rows {
		rest.rows = append(rest.rows, row[:last])
	}
	var lines []string
	for i, line := range rest.Lines(screen) {
		if lines = append(lines, line); i > 0 && t.rows[i-1][last].Text != "-" {
			for part := range strings.SplitSeq(wordwrap.WrapString(t.rows[i-1][last].Text, uint(max(screen.Width-len(gap), narrowest))), "\n") {
				lines = append(lines, gap+part)
			}
		}
	}
	return lines
}

// excess returns by how much columns are wider than a limit.
func excess(widths []int, limit int) int {
	over := len(gap)*(len(widths)-1) - limit
	for _, w := range widths {
		over += w
	}
	return over
}

func (t *Table) widths(header []Cell) []int {
	widths := make([]int, len(t.Columns))
	for i := range widths {
		widths[i] = max(Width(header[i].Text), t.Columns[i].Min)
		for _, row := range t.rows {
			widths[i] = max(widths[i], Width(row[i].Text))
		}
	}
	return widths
}

// shrink makes columns narrower until the table fits: first those that a long name has
// made wider than a third of the screen, so that it does not hide the others; then the
// flexible ones; then the names again.
func (t *Table) shrink(widths []int, limit int) {
	over := t.narrow(widths, excess(widths, limit), false, max(wideEnough, limit/3))
	over = t.narrow(widths, over, true, narrowest)
	t.narrow(widths, over, false, wideEnough)
}

// narrow takes as many cells from the columns, flexible or not, that are wider than
// least, the widest first. It returns how many it did not find.
func (t *Table) narrow(widths []int, over int, flexible bool, least int) int {
	for ; over > 0; over-- {
		widest := -1
		for i, c := range t.Columns {
			if c.Flexible == flexible && !c.Fixed && widths[i] > least && (widest < 0 || widths[i] > widths[widest]) {
				widest = i
			}
		}
		if widest < 0 {
			break
		}
		widths[widest]--
	}
	return over
}

// line lays out one row. Past the screen's edge cells are cut off, so that a row
// stays one line.
func (t *Table) line(row []Cell, widths []int, screen Screen) string {
	var b strings.Builder
	left := screen.Width
	for i, cell := range row {
		width, text := widths[i], cell.Text
		if screen.Terminal() {
			if width = min(width, left); width <= 0 {
				break
			}
			left -= width + len(gap)
			text = cutOutsideTimes(text, width)
		}
		pad := strings.Repeat(" ", max(0, width-Width(text)))
		text = Paint(text, cell.Style, screen.Color)
		switch {
		case t.Columns[i].Right:
			text = pad + text
		case i < len(row)-1:
			text += pad
		}
		if i > 0 {
			b.WriteString(gap)
		}
		b.WriteString(text)
	}
	return strings.TrimRight(b.String(), " ")
}
