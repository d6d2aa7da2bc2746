package render

import (
	"fmt"
	"io"
	"strings"
)

// Sequences of the terminal.
const (
	enterScreen = "\x1b[?1049h\x1b[?25l\x1b[2J\x1b[H" // the other screen, no cursor, empty
	leaveScreen = "\x1b[?25h\x1b[?1049l"
	beginUpdate = "\x1b[?2026h" // show nothing of the frame before it is whole
	endUpdate   = "\x1b[?2026l"
	eraseLine   = "\x1b[K"
	eraseBelow  = "\x1b[J"
)

// Painter draws frames on a terminal: only the lines that changed, each frame in
// one write, so that nothing flickers.
type Painter struct {
	out   io.Writer
	shown []string
	size  Screen
	// away: the terminal shows its other screen.
	away bool
}

// NewPainter returns a painter of a terminal, for one goroutine.
func NewPainter(out io.Writer) *Painter { return &Painter{out: out} }

// Open moves to the terminal's other screen.
func (p *Painter) Open() error {
	p.away = true
	_, err := io.WriteString(p.out, enterScreen)
	return err
}

// Close gives back the first screen. It may be called more than once.
func (p *Painter) Close() error {
	if !p.away {
		return nil
	}
	p.away = false
	_, err := io.WriteString(p.out, leaveScreen)
	return err
}

// Draw shows the lines. A screen of another size is drawn anew.
func (p *Painter) Draw(lines []string, size Screen) error {
	if size != p.size {
		p.shown, p.size = nil, size
	}
	frame := p.frame(lines)
	if frame == "" {
		return nil
	}
	p.shown = lines
	_, err := io.WriteString(p.out, beginUpdate+frame+endUpdate)
	return err
}

// frame returns what turns the shown lines into the new ones; "" if nothing.
func (p *Painter) frame(lines []string) string {
	var b strings.Builder
	for i, line := range lines {
		if i >= len(p.shown) || p.shown[i] != line {
			// Erased first: after a line that fills the width, the cursor still
			// stands on its last character.
			fmt.Fprintf(&b, "\x1b[%d;1H%s%s", i+1, eraseLine, line)
		}
	}
	if len(lines) < p.size.Height && (p.shown == nil || len(lines) < len(p.shown)) {
		fmt.Fprintf(&b, "\x1b[%d;1H%s", len(lines)+1, eraseBelow)
	}
	return b.String()
}
