package hclwriter

import (
	"fmt"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/rota-scheduler/rota/fsm/lazyregexp"
)

// Quote returns a quoted HCL string that stands for s.
func Quote(s string) string { return `"` + escape(s) + `"` }

// escape is the inside of Quote. HCL reads a run of $ and % before a brace in ways that depend on its
// length, so there the brace is escaped instead.
func escape(s string) string {
	if isPrintableASCII(s) && !strings.ContainsAny(s, `"\{`) {
		return s
	}
	var b strings.Builder
	for i, r := range s {
		switch {
		case r == '"' || r == '\\':
			b.WriteByte('\\')
			b.WriteRune(r)
		case r == '\n':
			b.WriteString(`\n`)
		case r == '\t':
			b.WriteString(`\t`)
		case r == '\r':
			b.WriteString(`\r`)
		case r == '{' && i > 1 && isSign(s[i-1]) && isSign(s[i-2]), !unicode.IsPrint(r) && r <= 0xFFFF:
			fmt.Fprintf(&b, `\u%04x`, r)
		case r == '{' && i > 0 && isSign(s[i-1]):
			b.WriteString(s[i-1 : i+1])
		default:
			b.WriteRune(r)
		}
	}
	return b.String()
}

func isPrintableASCII(s string) bool {
	return !strings.ContainsFunc(s, func(r rune) bool { return r < ' ' || r > '~' })
}

func isSign(c byte) bool { return c == '$' || c == '%' }

// Template is plain text at even indexes and HCL expressions at odd ones.
type Template []string

// Quoted returns the template as a quoted string, or the bare call if it is only a secret.
func (t Template) Quoted() string {
	if len(t) == 3 && t[0] == "" && t[2] == "" && strings.HasPrefix(t[1], "secret(") {
		return t[1]
	}
	var b strings.Builder
	for i, part := range t {
		if i%2 == 1 {
			b.WriteString("${" + part + "}")
		} else if n := len(part) - 1; i+1 < len(t) && n >= 0 && isSign(part[n]) { // it must not escape the reference
			fmt.Fprintf(&b, `%s\u%04x`, escape(part[:n]), part[n])
		} else {
			b.WriteString(escape(part))
		}
	}
	return `"` + b.String() + `"`
}

var (
	notInHeredoc    = lazyregexp.New(`[$%][$%]\{|(?m)^[\s\pZ]*EOT[\s\pZ]*$|[^\PC\n\t]`)
	heredocReplacer = strings.NewReplacer("${", "$${", "%{", "%%{")
)

// Script returns whole lines as a heredoc if that preserves them, and any other text as a quoted string.
func Script(s string) string {
	if strings.Count(s, "\n") < 2 || !strings.HasSuffix(s, "\n") || notInHeredoc().MatchString(s) {
		return Quote(s)
	}
	return "<<EOT\n" + heredocReplacer.Replace(s) + "EOT"
}

// Printable returns a line in which invalid UTF-8 and control characters are written as hexadecimal escapes.
func Printable(line string) string {
	if isPrintableASCII(line) {
		return line
	}
	var b strings.Builder
	for len(line) > 0 {
		r, size := utf8.DecodeRuneInString(line)
		if r == utf8.RuneError && size == 1 || !unicode.IsGraphic(r) && r != '\t' {
			for _, c := range []byte(line[:size]) {
				fmt.Fprintf(&b, `\x%02x`, c)
			}
		} else {
			b.WriteString(line[:size])
		}
		line = line[size:]
	}
	return b.String()
}
