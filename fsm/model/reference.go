package model

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"
)

// Texts of a task may hold references to what is known only when an attempt
// starts: "${run.id}". They stand in the spec as they are written; "$${" is a
// literal "${", and every other dollar is itself. The node that starts an
// attempt expands them.

// Span is a part of a string: either literal text or the name of a reference.
type Span struct {
	Text string
	Ref  bool
}

// maxReference bounds a reference's name.
const maxReference = 2 * MaxNameLength

// ScanText splits a string into literal text and references. It fails if a reference is not closed or is not a
// well-formed name. It does not check that the name refers to anything.
func ScanText(s string) ([]Span, error) {
	var spans []Span
	for s != "" {
		i := strings.Index(s, "${")
		if i < 0 {
			return append(spans, Span{Text: s}), nil
		}
		if i > 0 && s[i-1] == '$' {
			spans = append(spans, Span{Text: s[:i-1]}, Span{Text: "${"})
			s = s[i+2:]
			continue
		}
		if i > 0 {
			spans = append(spans, Span{Text: s[:i]})
		}
		name, rest, closed := strings.Cut(s[i+2:], "}")
		if !closed || !referenceForm(name) {
			return nil, fmt.Errorf("%w: %q: want a reference such as ${run.id}, or $${ for the text itself", ErrInvalid, Clip(s[i:], 64))
		}
		spans = append(spans, Span{Text: name, Ref: true})
		s = rest
	}
	return spans, nil
}

// referenceForm reports whether s is words of letters, digits, '_' and '-' with
// dots between them. Of what is not ASCII every character is a letter here.
func referenceForm(s string) bool {
	if len(s) > maxReference || s == "" || s[0] == '.' || s[len(s)-1] == '.' {
		return false
	}
	for i := range len(s) {
		c := s[i]
		switch {
		case c >= 'a' && c <= 'z', c >= 'A' && c <= 'Z', c >= '0' && c <= '9', c == '_', c == '-', c == '/', c >= utf8.RuneSelf:
		case c == '.' && s[i-1] != '.':
		default:
			return false
		}
	}
	return true
}

// EscapeText escapes s, so that it expands to itself.
func EscapeText(s string) string { return strings.ReplaceAll(s, "${", "$${") }

// References returns the names that a string refers to, in order.
func References(s string) ([]string, error) {
	if !strings.Contains(s, "${") {
		return nil, nil
	}
	spans, err := ScanText(s)
	if err != nil {
		return nil, err
	}
	var names []string
	for _, sp := range spans {
		if sp.Ref {
			names = append(names, sp.Text)
		}
	}
	return names, nil
}

// ErrTextTooLong is returned by ExpandText if the result would exceed the limit.
var ErrTextTooLong = errors.New("it is too long with its references replaced")

// ExpandText replaces the references in a string, producing at most limit bytes. It stops at the first error that the
// function value returns.
func ExpandText(text string, value func(name string) (string, error), limit int) (string, error) {
	spans, err := ScanText(text)
	if err != nil {
		return "", err
	}
	var b strings.Builder
	for _, sp := range spans {
		s := sp.Text
		if sp.Ref {
			if s, err = value(sp.Text); err != nil {
				return "", err
			}
		}
		if b.Len()+len(s) > limit {
			return "", ErrTextTooLong
		}
		b.WriteString(s)
	}
	return b.String(), nil
}

// Value returns the value of a reference that is constant throughout the run. It also reports whether the reference is
// of that kind.
func (r *Run) Value(name string) (string, bool) {
	switch name {
	case "run.id":
		return r.ID, true
	case "run.job":
		return r.Job, true
	case "run.namespace":
		return r.Namespace, true
	case "run.version":
		return strconv.FormatUint(r.Version, 10), true
	case "run.scheduled_at":
		return r.ScheduledTime().String(), true
	case "run.trigger":
		return r.Trigger, true
	case "run.upstream_id":
		return r.UpstreamRunID, true
	case "run.upstream_day":
		return r.UpstreamDay, true
	}
	param, isParam := ParamReference(name)
	value, has := r.ExactParams()[param]
	return value, isParam && has
}

// References whose values only a node or the leader can compute.
const (
	RunTimeReference         = "run.time"
	OriginalTimeReference    = "run.original_time"
	LastSuccessReference     = "run.last_success"
	TaskLastSuccessReference = "run.task_last_success"
	WorkspaceReference       = "run.workspace"
)

// IsTimeReference reports whether a reference is to a time, which is formatted in the job's zone.
func IsTimeReference(name string) bool {
	return name == RunTimeReference || name == OriginalTimeReference || IsSuccessReference(name)
}

// IsSuccessReference reports whether a reference is to the time of an earlier success, which is empty if there is none.
func IsSuccessReference(name string) bool {
	return name == LastSuccessReference || name == TaskLastSuccessReference
}

// fixedReferences are the names that every attempt has a value for.
var fixedReferences = []string{
	"run.id", "run.job", "run.namespace", "run.version", RunTimeReference, OriginalTimeReference, LastSuccessReference, TaskLastSuccessReference,
	"run.scheduled_at", "run.trigger", "run.upstream_id", "run.upstream_day", "run.attempt", WorkspaceReference,
	"shard.index", "shard.count", "shard.start", "shard.end", "shard.items", "shard.item", "shard.name",
	"node.name", "node.id", "node.region", "node.zone",
}

// ReferenceForms returns the valid references that begin with a prefix. NAME and KEY stand for any name.
func ReferenceForms(prefix string) []string {
	forms := slices.Concat(fixedReferences, []string{"node.labels.KEY", "params.NAME", "tasks.NAME.output", "tasks.NAME.body", "secrets.NAME"})
	return slices.DeleteFunc(forms, func(form string) bool { return !strings.HasPrefix(form, prefix) })
}

// CheckReference checks that a name is a valid reference. Validate checks that the job has the parameter or task that
// it refers to.
func CheckReference(name string) error {
	if slices.Contains(fixedReferences, name) {
		return nil
	}
	if key, ok := strings.CutPrefix(name, "node.labels."); ok && key != "" {
		return nil
	}
	if _, ok := ParamReference(name); ok {
		return nil
	}
	if _, ok := TaskReference(name); ok {
		return nil
	}
	if _, ok := SecretReference(name); ok {
		return nil
	}
	root, _, _ := strings.Cut(name, ".")
	forms := ReferenceForms(root + ".")
	if len(forms) == 0 {
		forms = ReferenceForms("")
	}
	advice := strings.Join(forms, ", ")
	if root == name {
		advice = fmt.Sprintf("$${%s} for a variable of the shell, or one of %s", name, advice)
	}
	if root == "tasks" {
		advice += " (for the http driver), or jsondecode(tasks.NAME.output).FIELD for a field of JSON"
	}
	return fmt.Errorf("%w: ${%s}: there is no such value; use %s", ErrInvalid, name, advice)
}

// ReferenceProblem returns why a reference has no value in a task of the job, or "". tasks holds the job's tasks by
// name. If t is nil, the order of the tasks is not checked.
func (s *JobSpec) ReferenceProblem(name string, t *Task, tasks map[string]*Task, endings *Endings) string {
	param, isParam := ParamReference(name)
	other, isTask := TaskReference(name)
	switch err := CheckReference(name); {
	case err != nil:
		return ProblemOf(err)
	case isParam && s.Param(param) == nil:
		return fmt.Sprintf("${%s}: the job has no param %q: declare it with param %[2]q {}", name, param)
	case isTask && tasks[other] == nil:
		return fmt.Sprintf("${%s}: there is no task %q in this job", name, other)
	case isTask && t != nil && !endings.Before(t, other):
		return fmt.Sprintf("${%s}: task %q may not have ended when this one starts: name it in depends_on", name, other)
	}
	return ""
}

// ParamReference returns the parameter that a reference names.
func ParamReference(name string) (string, bool) {
	p, ok := strings.CutPrefix(name, "params.")
	return p, ok && p != "" && !strings.Contains(p, ".")
}

// OutputReference returns the task whose last line of output a reference names.
func OutputReference(name string) (string, bool) { return taskReference(name, ".output") }

// BodyReference returns the task whose whole HTTP response a reference names.
func BodyReference(name string) (string, bool) { return taskReference(name, ".body") }

// TaskReference returns the task whose output or response a reference names.
func TaskReference(name string) (string, bool) {
	if task, ok := OutputReference(name); ok {
		return task, true
	}
	return BodyReference(name)
}

func taskReference(name, suffix string) (string, bool) {
	t, ok := strings.CutPrefix(name, "tasks.")
	if !ok {
		return "", false
	}
	t, ok = strings.CutSuffix(t, suffix)
	return t, ok && t != ""
}

// LastLine returns the last line of a stored output that is not blank. Only a whole HTTP response has several lines.
func LastLine(output string) string {
	if !strings.Contains(output, "\n") {
		return output
	}
	output = strings.TrimRight(output, "\r\n\t ")
	return output[strings.LastIndexByte(output, '\n')+1:]
}

// reads reports whether a task of the job has the given reference.
func (s *JobSpec) reads(name string) bool {
	return s.anyTask(func(t *Task) bool { return slices.Contains(t.References(), name) })
}

// ReadsLastSuccess reports whether a task of the job refers to run.last_success.
func (s *JobSpec) ReadsLastSuccess() bool { return s.reads(LastSuccessReference) }

// ReadsTaskLastSuccess reports whether a task of the job refers to run.task_last_success.
func (s *JobSpec) ReadsTaskLastSuccess() bool { return s.reads(TaskLastSuccessReference) }
