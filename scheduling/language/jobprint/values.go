package jobprint

import (
	"strconv"
	"strings"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/language/expr"
	"github.com/rota-scheduler/rota/scheduling/language/hclwriter"
	"github.com/rota-scheduler/rota/scheduling/language/jobspec"
)

// syntax splits a string of a spec into plain text and the expressions that it refers to.
type syntax func(text string) hclwriter.Template

// plain is the syntax of attributes that cannot contain references.
func plain(text string) hclwriter.Template { return hclwriter.Template{text} }

// references returns the syntax of the attributes of a task that may refer to its run and to its expressions.
func references(t *model.Task) syntax {
	return func(text string) hclwriter.Template {
		spans, err := model.ScanText(text)
		if err != nil {
			return plain(text)
		}
		var b templateBuilder
		for _, span := range spans {
			if span.Ref {
				b.expression(referenceSource(t, span.Text))
			} else {
				b.WriteString(span.Text)
			}
		}
		return b.template()
	}
}

func referenceSource(t *model.Task, name string) string {
	if e := t.Expr(name); e != nil {
		if len(e.Reads) == 0 && strings.HasPrefix(e.Source, `"`) && strings.HasSuffix(e.Source, `"`) {
			return jobspec.LiteralFunction + "(" + e.Source + ")"
		}
		return e.Source
	}
	return expr.ReferenceSource(name)
}

// secrets is the syntax of the attributes of receivers and notify blocks, which may refer only to secrets.
func secrets(text string) hclwriter.Template {
	var b templateBuilder
	for {
		before, rest, found := strings.Cut(text, model.SecretOpen)
		if literal, escaped := strings.CutSuffix(before, "$"); found && escaped {
			b.WriteString(literal + model.SecretOpen)
			text = rest
			continue
		}
		name, after, closed := strings.Cut(rest, "}")
		if !closed {
			b.WriteString(text)
			return b.template()
		}
		b.WriteString(before)
		b.expression(expr.ReferenceSource("secrets." + name))
		text = after
	}
}

// templateBuilder collects the plain text that is written to it, and the expressions in between.
type templateBuilder struct {
	strings.Builder
	parts hclwriter.Template
}

func (b *templateBuilder) expression(source string) {
	b.parts = append(b.parts, b.String(), source)
	b.Reset()
}

func (b *templateBuilder) template() hclwriter.Template { return append(b.parts, b.String()) }

func (s syntax) quoted(text string) string { return s(text).Quoted() }

// field writes the field that the pointer refers to, unless it is empty or the pointer is nil.
func (p *printer) field(name string, pointer any, s syntax) {
	switch field := pointer.(type) {
	case *string:
		p.template(name, *field, s)
	case *bool:
		p.Flag(name, *field)
	case *model.Duration:
		p.duration(name, *field)
	case *int:
		p.Number(name, *field)
	case *int64:
		p.Size(name, *field)
	case *float64:
		if *field != 0 {
			p.Set(name, strconv.FormatFloat(*field, 'f', -1, 64))
		}
	case *[]string:
		p.templates(name, *field, s)
	case *map[string]string:
		p.table(name, *field, s)
	}
}

func (p *printer) template(name, text string, s syntax) {
	if text != "" {
		p.Template(name, s(text))
	}
}

func (p *printer) templates(name string, texts []string, s syntax) {
	hclwriter.WriteList(&p.Writer, name, texts, s.quoted)
}

func (p *printer) table(name string, values map[string]string, s syntax) {
	hclwriter.WriteMap(&p.Writer, name, values, s.quoted)
}

func (p *printer) numbers(name string, values []int) {
	hclwriter.WriteList(&p.Writer, name, values, strconv.Itoa)
}

// duration writes several whole days in days, and other durations as Go does.
func (p *printer) duration(name string, d model.Duration) {
	if d > model.Day && d%model.Day == 0 {
		p.Text(name, strconv.FormatInt(int64(d/model.Day), 10)+"d")
		return
	}
	p.Duration(name, time.Duration(d))
}

func (p *printer) time(name string, t model.Time) { p.Text(name, t.String()) }

// off writes an attribute whose default is true.
func (p *printer) off(name string, off bool) {
	if off {
		p.Set(name, "false")
	}
}
