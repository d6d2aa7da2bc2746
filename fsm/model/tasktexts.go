package model

import (
	"errors"
	"iter"
	"maps"
	"slices"
	"strings"
)

// Texts yields the field name and the value of every string in the task that can contain references.
func (t *Task) Texts() iter.Seq2[string, string] {
	return func(yield func(field, text string) bool) {
		t.mapTexts(&textMapper{readOnly: true, f: func(field, text string) (string, error) {
			if !yield(field, text) {
				return "", errStop
			}
			return text, nil
		}})
	}
}

// References returns every reference of the task. An expression is replaced by the references that it reads. Texts that
// are invalid are ignored.
func (t *Task) References() (names []string) {
	t.mapTexts(&textMapper{readOnly: true, onlyReferences: true, f: func(_, text string) (string, error) {
		names = append(names, t.ReferencesIn(text)...)
		return text, nil
	}})
	return names
}

// ReferencesIn is like References for one of the task's texts.
func (t *Task) ReferencesIn(text string) []string {
	return t.resolve(text, func(e *Expr) []string { return e.Reads })
}

// CopiedInto returns the references whose values may become a part of one of the task's texts.
func (t *Task) CopiedInto(text string) []string {
	return t.resolve(text, func(e *Expr) []string { return e.Copies })
}

func (t *Task) resolve(text string, of func(*Expr) []string) []string {
	names, _ := References(text) // an invalid text is reported by Validate
	if len(t.Exprs) == 0 {
		return names
	}
	var resolved []string
	for _, name := range names {
		if e := t.Expr(name); e != nil {
			resolved = append(resolved, of(e)...)
		} else {
			resolved = append(resolved, name)
		}
	}
	return resolved
}

var errStop = errors.New("stop")

// MapTexts returns a copy of the task in which f has been applied to every string that can contain references. It stops
// at the first error from f.
func (t *Task) MapTexts(f func(field, text string) (string, error)) (*Task, error) {
	m := textMapper{f: f}
	out := *t
	out.mapTexts(&m)
	return &out, m.err
}

// mapTexts replaces the task's texts, unless m is read-only. It does not modify anything that the task points to.
func (t *Task) mapTexts(m *textMapper) {
	for _, a := range textAttributes {
		if a.part != nil && !m.readOnly && a.part.exists(t) {
			a.part.renew(t)
		}
		m.field(a.Name, a.Field(t))
	}
}

// textMapper remembers the first error, after which it maps nothing.
type textMapper struct {
	f   func(field, text string) (string, error)
	err error
	// readOnly is set if the results of f are not needed, and onlyReferences if f needs no text without references.
	readOnly, onlyReferences bool
}

func (m *textMapper) text(field, s string) string {
	if m.err != nil || s == "" || m.onlyReferences && !strings.Contains(s, "${") {
		return s
	}
	s, m.err = m.f(field, s)
	return s
}

// field maps the string, list or map that a pointer refers to.
func (m *textMapper) field(name string, pointer any) {
	switch field := pointer.(type) {
	case *string:
		if s := m.text(name, *field); !m.readOnly {
			*field = s
		}
	case *[]string:
		if !m.readOnly {
			*field = slices.Clone(*field)
		}
		for i := range *field {
			m.field(name, &(*field)[i])
		}
	case *map[string]string:
		if table := m.table(name, *field); !m.readOnly {
			*field = table
		}
	}
}

func (m *textMapper) table(field string, t map[string]string) map[string]string {
	if len(t) == 0 || m.onlyReferences && !anyReference(t) {
		return t
	}
	out := make(map[string]string, len(t))
	for _, k := range slices.Sorted(maps.Keys(t)) {
		out[k] = m.text(field, t[k])
	}
	return out
}

func anyReference(table map[string]string) (found bool) {
	for _, s := range table { // order does not matter: the result is a disjunction
		found = found || strings.Contains(s, "${")
	}
	return found
}

// ReadsOf determines which tasks of a job have their output read by other tasks.
func ReadsOf(spec *JobSpec) Reads {
	var r Reads
	for i := range spec.Tasks {
		t := &spec.Tasks[i]
		if t.Shards != nil && t.Shards.ItemsFrom != "" {
			r.Lists = append(r.Lists, t.Shards.ItemsFrom)
		}
		for _, name := range t.References() {
			if task, ok := TaskReference(name); ok {
				r.Lines = append(r.Lines, task)
			}
			if task, ok := BodyReference(name); ok {
				r.Bodies = append(r.Bodies, task)
			}
		}
	}
	if spec.OutputFrom != "" {
		r.Lines = append(r.Lines, spec.OutputFrom)
	}
	for i := range spec.Notify {
		r.Lines = append(r.Lines, spec.Notify[i].outputs()...)
	}
	slices.Sort(r.Lines)
	slices.Sort(r.Lists)
	slices.Sort(r.Bodies)
	r.Lines, r.Lists, r.Bodies = slices.Compact(r.Lines), slices.Compact(r.Lists), slices.Compact(r.Bodies)
	return r
}
