package render

import (
	"bytes"
	"io"
	"os"
	"unicode/utf8"

	"golang.org/x/term"
)

// IsTerminal reports whether w is one, also if its size is not known.
func IsTerminal(w io.Writer) bool {
	f, ok := underlying(w).(*os.File)
	return ok && term.IsTerminal(int(f.Fd()))
}

// Cleaner passes on what programs have written to a terminal that is somebody else's: text,
// line breaks, tabs and, if wanted, colors. A terminal does more than that on request:
// it overwrites what is there, sets its title, fills the clipboard, types answers. So nothing
// else of the control characters and escape sequences is passed on, whole or cut into pieces. A
// return to the beginning of the line, as progress bars have it, begins a new line. Bytes that
// are no UTF-8 become "�".
//
// Use it for one output, from one goroutine, and end that with Close.
type Cleaner struct {
	w      io.Writer
	colors bool

	state escapeState
	// color is what a sequence has brought so far that may still be a color; nil if it is none.
	color []byte
	// returned: a carriage return has come last.
	returned bool
	// painted: colors have been passed on.
	painted bool
	rest    []byte // the beginning of a character
	out     []byte
}

// escapeState is in which part of an escape sequence the next character stands.
type escapeState int

const (
	inText         escapeState = iota
	inEscape                   // behind ESC
	inIntermediate             // behind ESC and characters that ask for one more
	inControl                  // behind CSI: parameters, then one letter
	inString                   // behind OSC, DCS and the like: up to a terminator
	inStringEscape             // behind an ESC there
)

// Characters that begin or end sequences. Those from dcs on are one character of the second
// control set, and mean what ESC and a letter do.
const (
	bell       = 0x07
	cancel     = 0x18
	substitute = 0x1a
	escape     = 0x1b
	del        = 0x7f
	dcs        = 0x90
	sos        = 0x98
	csi        = 0x9b
	st         = 0x9c
	osc        = 0x9d
	pm         = 0x9e
	apc        = 0x9f
)

// maxColor bounds a sequence that sets colors, in bytes.
const maxColor = 64

// NewCleaner returns a Cleaner that writes to w.
func NewCleaner(w io.Writer, colors bool) *Cleaner { return &Cleaner{w: w, colors: colors} }

// Write cleans p. What may yet become a whole character or sequence waits for the next call.
// Its errors are those of the writer behind it.
func (c *Cleaner) Write(p []byte) (int, error) {
	c.out = c.out[:0]
	text := p
	if len(c.rest) > 0 {
		text = append(c.rest, p...)
	}
	for len(text) > 0 && utf8.FullRune(text) {
		r, size := utf8.DecodeRune(text) // RuneError for what is none
		text = text[size:]
		c.take(r)
	}
	c.rest = append([]byte(nil), text...)
	if _, err := c.w.Write(c.out); err != nil {
		return 0, err
	}
	return len(p), nil
}

// Close ends the output, and with it its colors. It does not close the writer.
func (c *Cleaner) Close() error {
	c.out = c.out[:0]
	if len(c.rest) > 0 {
		c.rest = nil
		c.take(utf8.RuneError)
	}
	if c.painted {
		c.out = append(c.out, "\x1b[0m"...)
	}
	c.state, c.returned, c.painted = inText, false, false
	_, err := c.w.Write(c.out)
	return err
}

// take is the step that one character makes.
func (c *Cleaner) take(r rune) {
	switch {
	case r == '\n': // ends every sequence: one without an end would hide all that follows
		c.state, c.returned = inText, false
		c.out = append(c.out, '\n')
	case r == cancel || r == substitute:
		c.state = inText
	case r == escape && c.state == inString:
		c.state = inStringEscape
	case r == escape:
		c.state = inEscape
	case c.state == inText:
		c.print(r)
	case c.state == inEscape:
		c.afterEscape(r)
	case c.state == inIntermediate:
		if r < ' ' || r > '/' {
			c.state = inText
		}
	case c.state == inControl:
		c.control(r)
	case c.state == inStringEscape && r != '\\': // not its end, but another sequence
		c.afterEscape(r)
	case c.state == inStringEscape || r == bell || r == st:
		c.state = inText
	}
}

// print takes a character outside of sequences.
func (c *Cleaner) print(r rune) {
	switch {
	case r == '\r':
		c.returned = true
		return
	case r == csi:
		c.begin(inControl)
		return
	case r == osc || r == dcs || r == sos || r == pm || r == apc:
		c.begin(inString)
		return
	case r < ' ' && r != '\t' || r >= del && r < 0xa0:
		return
	}
	if c.returned {
		c.returned = false
		c.out = append(c.out, '\n')
	}
	c.out = utf8.AppendRune(c.out, r)
}

func (c *Cleaner) begin(s escapeState) { c.state, c.color = s, append(c.color[:0], escape, '[') }

// afterEscape takes the character behind an ESC.
func (c *Cleaner) afterEscape(r rune) {
	switch {
	case r == '[':
		c.begin(inControl)
	case r == ']' || r == 'P' || r == 'X' || r == '^' || r == '_':
		c.begin(inString)
	case r >= ' ' && r <= '/':
		c.state = inIntermediate
	case r > '/' && r < del:
		c.state = inText // a sequence of two
	default:
		c.state = inText
		c.print(r)
	}
}

// control takes a character behind a CSI.
func (c *Cleaner) control(r rune) {
	switch {
	case r >= '0' && r <= ';': // digits, and what separates numbers
		if len(c.color) > 0 && len(c.color) < maxColor {
			c.color = append(c.color, byte(r))
			return
		}
		c.color = c.color[:0]
	case r >= ' ' && r <= '?':
		c.color = c.color[:0] // of another kind, which letters after it do not show
	case r == 'm' && len(c.color) > 0 && c.colors:
		c.out = append(append(c.out, c.color...), 'm')
		c.painted = true
		fallthrough
	case r >= '@' && r < del:
		c.state = inText
	default: // none of a sequence
		c.state = inText
		c.print(r)
	}
}

// Printed returns what a program has printed as text without colors.
func Printed(text []byte) string {
	var b bytes.Buffer
	c := NewCleaner(&b, false)
	_, _ = c.Write(text) // a buffer takes everything
	_ = c.Close()
	return b.String()
}
