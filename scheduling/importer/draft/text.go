package draft

import (
	"fmt"
	"regexp"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
)

// Text is plain text at even indexes and expressions of the job file at odd ones.
type Text []string

// Plain returns a text that stands for itself.
func Plain(s string) Text { return Text{s} }

// Reference returns a reference to the run, such as shard.index. The name is written as it is.
func Reference(name string) Text { return Text{"", name, ""} }

// Secret returns a reference to the secret of that name.
func Secret(name string) Text { return Text{"", "secret(" + quote(name) + ")", ""} }

// Expand returns a text in which the matches that value knows are replaced. A job whose values come to
// more than a job may hold is left out.
func (j *Job) Expand(text string, pattern *regexp.Regexp, value func(match string) (Text, bool)) (out Text) {
	var plain strings.Builder
	done := 0
	for _, at := range pattern.FindAllStringIndex(text, -1) {
		parts, known := value(text[at[0]:at[1]])
		if !known {
			continue
		}
		plain.WriteString(text[done:at[0]])
		done = at[1]
		for i, part := range parts {
			if j.expanded += len(part); j.expanded > maxBlock {
				j.Notef(LeftOut, "its variables come to more than %d KiB", maxBlock>>10)
				return Plain("")
			} else if i%2 == 0 {
				plain.WriteString(part)
				continue
			}
			out = append(out, plain.String(), part)
			plain.Reset()
		}
	}
	return append(out, plain.String()+text[done:])
}

// Run makes the task run a program with its arguments, which are plain text.
func (t *Task) Run(argv ...string) {
	t.Driver, t.Command, t.Args = "", argv[0], nil
	for _, arg := range argv[1:] {
		t.Args = append(t.Args, Plain(arg))
	}
}

// RunWithInput is Run for a program that reads a text from its standard input.
func (t *Task) RunWithInput(stdin string, argv ...string) {
	t.Run(append([]string{"/bin/sh", "-c", `printf %s "$0" | "$@"`, stdin}, argv...)...)
}

// RunScript makes the task write a script to a file and run that. The interpreter and the arguments are code for the shell.
func (t *Task) RunScript(interpreter, source, arguments string) {
	end := "END_OF_SCRIPT"
	for strings.Contains(source, end) {
		end += end
	}
	t.Driver = model.DriverShell
	t.Command = "script=$(mktemp) || exit\ntrap 'rm -f \"$script\"' EXIT\ncat >\"$script\" <<'" + end + "'\n" +
		strings.TrimSuffix(source, "\n") + "\n" + end + "\n" + strings.TrimSpace(interpreter+` "$script" `+arguments) + "\n"
}

// SetEnv sets a variable to a plain text.
func (t *Task) SetEnv(name, value string) { t.SetEnvText(name, Plain(value)) }

// SetEnvText sets a variable.
func (t *Task) SetEnvText(name string, value Text) {
	if t.Env == nil {
		t.Env = map[string]Text{}
	}
	t.Env[name] = value
}

// ShellQuote returns a word of the shell that stands for s.
func ShellQuote(s string) string { return "'" + strings.ReplaceAll(s, "'", `'\''`) + "'" }

// Slug makes a name of at most limit bytes from any text. It is empty for a text without letters and digits.
func Slug(text string, limit int) string {
	var b strings.Builder
	gap := false
	for _, r := range input.Name(text) {
		letter := unicode.IsLetter(r) && !input.IsBlank(r) || unicode.IsDigit(r)
		if !letter && (b.Len() == 0 || r != '.' && r != '_' && !unicode.In(r, unicode.Mn, unicode.Mc)) {
			gap = b.Len() > 0
			continue
		}
		if b.Len()+utf8.RuneLen(r)+1 > limit {
			break
		}
		if gap {
			b.WriteByte('-')
		}
		b.WriteRune(r)
		gap = false
	}
	if model.CheckName(b.String()) != nil {
		return ""
	}
	return b.String()
}

// quote writes a plain text as a string of HCL.
func quote(s string) string { return `"` + escape(s) + `"` }

// escape is the inside of quote. HCL reads a run of $ and % before a brace in ways that depend on its
// length, so there the brace is escaped instead.
func escape(s string) string {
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

func isSign(c byte) bool { return c == '$' || c == '%' }

// expression writes the text in HCL.
func (t Text) expression() string {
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
	notInHeredoc    = regexp.MustCompile(`[$%][$%]\{|(?m)^[\s\pZ]*EOT[\s\pZ]*$|[^\PC\n\t]`)
	heredocReplacer = strings.NewReplacer("${", "$${", "%{", "%%{")
)

// script writes a text of whole lines as a heredoc, where that keeps it as it is, and else as a string.
func script(s string) string {
	if strings.Count(s, "\n") < 2 || !strings.HasSuffix(s, "\n") || notInHeredoc.MatchString(s) {
		return quote(s)
	}
	return "<<EOT\n" + heredocReplacer.Replace(s) + "EOT"
}

// printable returns a line in which bytes that are no UTF-8 and characters that command a terminal are spelled out.
func printable(line string) string {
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

// shorten cuts a text to about limit bytes.
func shorten(s string, limit int) string {
	if len(s) <= limit {
		return s
	}
	return strings.ToValidUTF8(s[:limit], "") + "…"
}
