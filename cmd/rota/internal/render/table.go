package render

import (
	"bufio"
	"io"
	"strings"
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
	// Name marks a column of names. They are shortened only after IDs, times and optional columns have made room, and in a
	// way that keeps them distinguishable.
	Name bool
	// Wide columns are shown only if the screen is [Screen.Wide].
	Wide bool
}

// Cell is one field of a row.
type Cell struct {
	Text  string
	Style Style
	// Short, if set, replaces Text on a terminal that is too narrow even without the optional columns.
	Short string
	// Compact, if set, is a shorter form that serves the same purpose as Text. It is the first means of fitting a terminal.
	Compact string
	// Full, if set, replaces Text if the screen is [Screen.Wide].
	Full string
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
	// readableName is the width that names keep until the flexible columns are at their narrowest.
	readableName = 32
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
	if screen.Wide {
		return t.withTexts(func(c Cell) string { return c.Full }).fit(Screen{Color: screen.Color})
	}
	for i := len(t.Columns) - 1; i >= 0; i-- {
		if t.Columns[i].Wide {
			t = t.withoutColumn(i)
		}
	}
	return t.fit(screen)
}

func (t *Table) fit(screen Screen) []string {
	header := make([]Cell, len(t.Columns))
	for i, c := range t.Columns {
		header[i] = Cell{Text: c.Title, Style: Bold}
	}
	widths := t.widths(header)
	if screen.Terminal() && excess(widths, screen.Width) > 0 {
		compact := t.compacted()
		if t.Columns[len(widths)-1].Whole && excess(compact.widths(header), screen.Width) > 0 {
			return t.linesWithLastBelow(screen)
		}
		if compact != t {
			return compact.fit(screen)
		}
		screen.noteShortened()
		if smaller := t.reduced(widths, screen.Width); smaller != t {
			return smaller.fit(screen)
		}
		t.shrink(widths, screen.Width)
		t = t.withNamesIn(widths)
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
	var lines []string
	for i, line := range t.withoutColumn(last).fit(screen) {
		lines = append(lines, line)
		if i > 0 && t.rows[i-1][last].Text != "-" {
			lines = append(lines, Wrap(t.rows[i-1][last].Text, gap, screen.Width)...)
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

// shrink makes columns narrower until the table fits. Each step is taken only as far as needed. The first keeps one long
// text from hiding the other columns.
func (t *Table) shrink(widths []int, limit int) {
	name := func(c Column) bool { return c.Name }
	flexible := func(c Column) bool { return c.Flexible }
	plain := func(c Column) bool { return !c.Name && !c.Flexible }
	over := t.narrow(widths, excess(widths, limit), plain, max(wideEnough, limit/3))
	over = t.narrow(widths, over, flexible, readable)
	over = t.narrow(widths, over, name, readableName)
	over = t.narrow(widths, over, flexible, narrowest)
	over = t.narrow(widths, over, plain, wideEnough)
	t.narrow(widths, over, name, readable)
}

// narrow takes up to over cells from the selected columns that are wider than least, the widest first. It returns how
// many it did not find.
func (t *Table) narrow(widths []int, over int, selected func(Column) bool, least int) int {
	for ; over > 0; over-- {
		widest := -1
		for i, c := range t.Columns {
			if selected(c) && !c.Fixed && widths[i] > least && (widest < 0 || widths[i] > widths[widest]) {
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
