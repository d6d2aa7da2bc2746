package render_test

import (
	"bytes"
	"errors"
	"math/rand/v2"
	"os"
	"regexp"
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/rota-scheduler/rota/cmd/rota/internal/render"
)

// cleaned writes the parts one after the other.
func cleaned(t testing.TB, colors bool, parts ...string) string {
	t.Helper()
	var b bytes.Buffer
	c := render.NewCleaner(&b, colors)
	for _, part := range parts {
		if n, err := c.Write([]byte(part)); n != len(part) || err != nil {
			t.Fatalf("%q: %d, %v", part, n, err)
		}
	}
	if err := c.Close(); err != nil {
		t.Fatal(err)
	}
	return b.String()
}

// outputs are what programs write, and what of it a terminal gets.
var outputs = []struct{ name, text, want string }{
	{"text", "Grüße 数据 😀\tx\n\n", "Grüße 数据 😀\tx\n\n"},
	{"colors", "\x1b[1;31mred\x1b[m \x1b[38:5:9mx\x1b[0m", "\x1b[1;31mred\x1b[m \x1b[38:5:9mx\x1b[0m\x1b[0m"},
	{"cursor", "a\x1b[2J\x1b[H\x1b[1A\x1b[?25lb\x1b7\x1b8\x1bc", "ab"},
	{"keyboard, which looks like a color", "\x1b[>4;1mx\x1b[?4m\x1b[0 m", "x"},
	{"title", "\x1b]0;rm -rf /\x07x\x1b]2;y\x1b\\z", "xz"},
	{"clipboard", "\x1b]52;c;cm0gLXJmIC8=\x07x", "x"},
	{"link", "\x1b]8;;http://example.com\x1b\\text\x1b]8;;\x1b\\", "text"},
	{"answers typed by the terminal", "\x1bP$qm\x1b\\\x1b[c\x1b[6n\x05x", "x"},
	{"application, privacy, start of string", "\x1b_Gi=1;AAAA\x1b\\a\x1b^x\x1b\\b\x1bXx\x1b\\c", "abc"},
	{"another set of characters", "\x1b(0lqk\x1b(Bx\x0e\x0f\x1b#8", "lqkx"},
	{"second control set", "a\u009b2Jb\u009d0;t\u009cc\u0090q\u009cd\u0085\u008d", "abcd"},
	{"second control set, not in UTF-8", "a\x9b2Jb", "a\uFFFD2Jb"},
	{"no way to make one of what is left", "\xc2\x1b[K\x9b2J", "\uFFFD\uFFFD2J"},
	{"control characters", "a\x00\x07\x08\x0b\x0c\x7fb", "ab"},
	{"lines of Windows", "a\r\nb\r\r\n", "a\nb\n"},
	{"progress", "10%\r20%\r100%\ndone\r", "10%\n20%\n100%\ndone"},
	{"a string without an end hides one line", "\x1b]0;x\nseen\n\x1bPq\nseen", "\nseen\n\nseen"},
	{"a sequence that is given up", "\x1b[3\x18a\x1b]0;t\x1ab\x1b[3\x1b[31mc", "ab\x1b[31mc\x1b[0m"},
	{"an escape within a string", "\x1b]0;t\x1b[2Jx", "x"},
	{"a color without an end", "a\x1b[3", "a"},
	{"a color that is too long", "\x1b[" + strings.Repeat("1;", 50) + "mx", "x"},
	{"half a character", "a\xe6\x95", "a\uFFFD"},
}

// TestCleaner: wherever the output is cut into pieces, the same is left of it.
func TestCleaner(t *testing.T) {
	for _, tt := range outputs {
		if got := cleaned(t, true, tt.text); got != tt.want {
			t.Errorf("%s: %q leaves %q, want %q", tt.name, tt.text, got, tt.want)
		}
		for i := range tt.text {
			if got := cleaned(t, true, tt.text[:i], tt.text[i:]); got != tt.want {
				t.Errorf("%s, cut at %d: %q leaves %q, want %q", tt.name, i, tt.text, got, tt.want)
			}
		}
		if got := cleaned(t, true, strings.Split(tt.text, "")...); got != tt.want && utf8.ValidString(tt.text) {
			t.Errorf("%s, in single characters: %q leaves %q, want %q", tt.name, tt.text, got, tt.want)
		}
	}
}

func TestPrinted(t *testing.T) {
	if got := render.Printed([]byte("\x1b[31mred\x1b[0m\r\nx\x1b[2K")); got != "red\nx" {
		t.Errorf("got %q", got)
	}
}

// brokenPipe takes nothing.
type brokenPipe struct{}

func (brokenPipe) Write([]byte) (int, error) { return 0, os.ErrClosed }

func TestCleanerPassesErrorsOn(t *testing.T) {
	c := render.NewCleaner(brokenPipe{}, true)
	if n, err := c.Write([]byte("x")); n != 0 || !errors.Is(err, os.ErrClosed) {
		t.Errorf("%d, %v", n, err)
	}
	if err := c.Close(); !errors.Is(err, os.ErrClosed) {
		t.Error(err)
	}
}

var (
	colorForm = regexp.MustCompile("\x1b\\[[0-9:;]*m")
	harmless  = regexp.MustCompile(`^[\t\n\x{20}-\x{7e}\x{a0}-\x{10ffff}]*$`)
)

// FuzzCleaner: whatever a program writes, and wherever it is cut, a terminal gets text and colors.
func FuzzCleaner(f *testing.F) {
	for i, tt := range outputs {
		f.Add([]byte(tt.text), uint(i))
	}
	f.Fuzz(checkCleaned)
}

// TestCleanerOfMixtures does the same with outputs that are put together by chance.
func TestCleanerOfMixtures(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	for range 5000 {
		var text []byte
		for range 1 + random.IntN(5) {
			part := outputs[random.IntN(len(outputs))].text
			from := random.IntN(len(part))
			text = append(text, part[from:from+random.IntN(len(part)-from+1)]...)
		}
		if checkCleaned(t, text, random.Uint()); t.Failed() {
			return
		}
	}
}

func checkCleaned(t *testing.T, text []byte, cut uint) {
	at := int(cut % uint(len(text)+1))
	got := cleaned(t, true, string(text[:at]), string(text[at:]))
	if whole := cleaned(t, true, string(text)); got != whole {
		t.Errorf("%q, cut at %d, leaves %q; whole, %q", text, at, got, whole)
	}
	if left := colorForm.ReplaceAllString(got, ""); !utf8.ValidString(left) || !harmless.MatchString(left) {
		t.Errorf("%q leaves %q", text, got)
	}
	if plain := cleaned(t, false, string(text)); !harmless.MatchString(plain) || plain != colorForm.ReplaceAllString(got, "") {
		t.Errorf("%q leaves %q without colors", text, plain)
	}
}
