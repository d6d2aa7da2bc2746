package model

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
)

// Piece is a part of an expanded text that was computed from references.
type Piece struct {
	Text string
	// From lists the references whose values may be a part of Text.
	From []string
	// InList is set if Text is an element of a computed list, which may become any number of arguments.
	InList bool
}

// Inputs describes how far the values of a run can be trusted.
type Inputs struct {
	Run *Run
	// Params are the parameters of the run's job.
	Params []Param
	// LessTrusted reports whether the output of a task comes from a job whose author may have fewer rights.
	LessTrusted func(task string) bool
	// Relays describes the less trusted values that a reference to an output or to an item may repeat. It may be nil.
	Relays func(reference string) Relay
	// HasSecret reports whether a text contains a secret that the attempt has received, and IsSecret whether the whole
	// value of a reference is one. They are needed only if the run has sensitive values.
	HasSecret func(text string) bool
	IsSecret  func(reference string) bool
}

// CheckComputed is the counterpart of [JobSpec.CheckCode] for values that exist only when a task starts: those that an
// expression computes from a parameter, and the output of a less trusted job. expanded is the task with its references
// replaced, and pieces returns the strings that replaced a reference.
func (t *Task) CheckComputed(expanded *Task, in *Inputs, pieces func(reference string) []Piece) error {
	passesSecret := t.passesOnSecret(in, pieces)
	checkParams := len(t.Exprs) > 0 || passesSecret // otherwise the parameters were checked when the run was requested
	for _, at := range t.placesFor(expanded, passesSecret) {
		names, _ := References(at.text) // the job was validated
		for _, name := range names {
			leads := strings.HasPrefix(strings.TrimLeft(at.text, " \t\n\"'"), "${"+name+"}")
			for _, piece := range pieces(name) {
				if passesSecret && !t.sendsSecret() && !slices.ContainsFunc(piece.From, func(from string) bool { return !in.IsSecret(from) }) {
					continue // the secret is itself a part of the URL, as in a signed link
				}
				if source, why := in.refuses(t, &at, piece, leads, checkParams); why != "" {
					return fmt.Errorf("%s becomes a part of %s, %s", source, at.field, why)
				}
			}
		}
	}
	return nil
}

// passesOnSecret reports whether the request of an http task has received a sensitive value through an output, an item or a
// parameter. It then has the same limits as a request that refers to a secret.
func (t *Task) passesOnSecret(in *Inputs, pieces func(reference string) []Piece) bool {
	if t.HTTP == nil || in.HasSecret == nil || !in.Run.HasSensitive {
		return false
	}
	for field, text := range t.Texts() {
		names, _ := References(text) // the job was validated
		for _, name := range names {
			if field != "when" && slices.ContainsFunc(pieces(name), func(p Piece) bool { return in.HasSecret(p.Text) }) {
				return true
			}
		}
	}
	return false
}

// refuses returns the source of a piece that is not allowed in a place of a task, and why.
func (in *Inputs) refuses(t *Task, at *place, piece Piece, leads, checkParams bool) (source, why string) {
	for _, from := range piece.From {
		task, isOutput := TaskReference(from)
		if isOutput && in.LessTrusted(task) && at.refuses(&Param{}, piece.Text, true) != "" {
			return "the output of task " + task, "but it comes from a job that does not run as the same users as this job, so it is treated like the value " +
				"of an operator: pass it in env instead, and have the program read the variable"
		}
		if in.Relays != nil && t.IsOutput(from) && at.refusesRelayed(in.Relays(from), piece.Text, leads) {
			return from, "but it may repeat the output of a called job that does not run as the same users as this job, so it is treated like the value " +
				"of an operator: pass it in env instead, and have the program read the variable"
		}
		for i := 0; checkParams && !in.Run.ParamsTrusted && i < len(in.Params); i++ {
			p := &in.Params[i]
			value, direct := in.Run.ExactParams()[p.Name], from == "params."+p.Name
			// An output may repeat a parameter, and an expression may then cut an option or a path out of it.
			if direct || t.IsOutput(from) && piece.Text != "" && strings.Contains(strings.ToLower(value), strings.ToLower(piece.Text)) {
				if why := at.refusesComputed(p, value, piece, direct); why != "" {
					return fmt.Sprintf("a value computed from param %q", p.Name), why + "; an admin may run it as it is"
				}
			}
		}
	}
	return "", ""
}

// refusesComputed is like refuses for a text that was computed from the value of a parameter.
func (at *place) refusesComputed(p *Param, value string, piece Piece, direct bool) string {
	if len(p.OneOf) > 0 || p.Default != nil && *p.Default == value || cmp.Or(p.Type, ParamString) != ParamString {
		return ""
	}
	computed := piece.Text
	result := Param{Name: p.Name, Pattern: p.Pattern, FreeText: p.FreeText && (!piece.InList || computed == value)}
	if computed != value && at.hold != holdCode { // the pattern says nothing about the paths that can be computed
		result.Pattern = ""
	}
	why := at.refuses(&result, computed, direct)
	if why != "" && p.FreeText && at.hold == holdWord {
		return "but free_text allows any value only as one argument, and the expression splits it: pass the value whole, or give only words"
	}
	return why
}
