package fsm

import (
	"fmt"
	"slices"
)

// Phrase is a message that has not been formatted yet, so that a report can translate it. It is never stored.
type Phrase struct {
	format string
	args   []any
}

// phrase returns a phrase. The format must be a literal, so that a test can check its translation. An argument may be
// another phrase.
func phrase(format string, args ...any) *Phrase { return &Phrase{format, args} }

// In formats the phrase with a function such as [fmt.Sprintf]. A nil phrase is empty.
func (p *Phrase) In(text func(format string, args ...any) string) string {
	if p == nil {
		return ""
	}
	args := slices.Clone(p.args)
	for i, arg := range args {
		if inner, ok := arg.(*Phrase); ok {
			args[i] = inner.In(text)
		}
	}
	return text(p.format, args...)
}

// String returns the phrase in English.
func (p *Phrase) String() string { return p.In(fmt.Sprintf) }
