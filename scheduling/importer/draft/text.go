package draft

import (
	"regexp"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/language/hclwriter"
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
			if j.expanded > maxBlock {
				return Plain("") // the job already has the note
			} else if j.expanded += len(part); j.expanded > maxBlock {
				j.Notef(LeftOut, "the job is larger than %d KiB once its variables are expanded: move long values to files", maxBlock>>10)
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

// SetEnv sets a variable to a plain text.
func (t *Task) SetEnv(name, value string) { t.SetEnvText(name, Plain(value)) }

// SetEnvText sets a variable.
func (t *Task) SetEnvText(name string, value Text) {
	if t.Env == nil {
		t.Env = map[string]Text{}
	}
	t.Env[name] = value
}

// SetFile stores a file with the task. The node writes it into the task's default working directory.
func (t *Task) SetFile(name, content string) {
	if t.Files == nil {
		t.Files = map[string]string{}
	}
	t.Files[name] = content
}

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

func quote(s string) string { return hclwriter.Quote(s) }

// expression writes the text in HCL.
func (t Text) expression() string { return hclwriter.Template(t).Quoted() }

// shorten cuts a text to about limit bytes.
func shorten(s string, limit int) string {
	if len(s) <= limit {
		return s
	}
	return strings.ToValidUTF8(s[:limit], "") + "…"
}
