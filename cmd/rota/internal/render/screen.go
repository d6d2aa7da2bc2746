package render

import (
	"io"
	"os"

	"golang.org/x/term"

	"github.com/rota-scheduler/rota/cmd/rota/internal/platform"
)

// Screen is what is known of the place that text goes to.
type Screen struct {
	// Width and Height are in cells; 0 if it is no terminal.
	Width, Height int
	// Color reports whether it takes colors.
	Color bool
	// Wide asks for tables with all their columns and whole texts, whatever the width.
	Wide bool
	// Shortened, if not nil, is set to true when a table hides a column or cuts a text to fit the screen.
	Shortened *bool
}

func (s Screen) noteShortened() {
	if s.Shortened != nil {
		*s.Shortened = true
	}
}

// ScreenOf looks at w. It is a terminal only if w is a file that is one, and that interprets escape sequences.
func ScreenOf(w io.Writer) Screen {
	f, ok := underlying(w).(*os.File)
	if !ok {
		return Screen{}
	}
	width, height, err := term.GetSize(int(f.Fd()))
	if err != nil || width <= 0 || !platform.EnableEscapes(f) {
		return Screen{}
	}
	plain := os.Getenv("NO_COLOR") != "" || os.Getenv("TERM") == "dumb"
	return Screen{Width: width, Height: height, Color: !plain}
}

// Terminal reports whether the screen is one.
func (s Screen) Terminal() bool { return s.Width > 0 }
