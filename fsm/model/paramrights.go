package model

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm/input"
)

// CheckCode refuses values of a run's params by which an operator could make a job run other code, read other files,
// or send its secrets elsewhere. The values must already have passed [JobSpec.ResolveParams].
func (s *JobSpec) CheckCode(given map[string]string) error {
	if err := s.checkCode(given); err != nil {
		return fmt.Errorf("%w; an admin may run it as it is", err)
	}
	return nil
}

// CheckCallParams refuses the params of a call if [JobSpec.ResolveParams] or [JobSpec.CheckCall] does.
func (s *JobSpec) CheckCallParams(given map[string]string) error {
	if _, err := s.ResolveParams(given); err != nil {
		return err
	}
	return s.CheckCall(given)
}

// CheckCall is like CheckCode for the params that a task with the job driver passes. It does not trust the task's author.
func (s *JobSpec) CheckCall(given map[string]string) error {
	if err := s.checkCode(given); err != nil {
		return fmt.Errorf("a task may give only what an operator may: %w", err)
	}
	return nil
}

func (s *JobSpec) checkCode(given map[string]string) error {
	if len(given) == 0 {
		return nil
	}
	outputsSteer := s.OutputFrom != "" || s.outputsSteer() // a caller may use the result in any way
	sensitive := map[string]bool{}
	for i := range s.Tasks {
		if t := &s.Tasks[i]; t.Sensitive {
			sensitive[t.Name] = true
		}
	}
	for i := range s.Tasks {
		t := &s.Tasks[i]
		places := t.placesFor(t, t.sendsOutputOf(sensitive))
		if t.HTTP != nil && outputsSteer {
			places = append(places, t.HTTP.serverPlaces(holdSource)...)
		}
		for j := range places {
			if err := s.checkPlace(t, &places[j], given); err != nil {
				return err
			}
		}
	}
	return s.checkArithmetic(given)
}

// checkArithmetic refuses a value that would run a command in the arithmetic of bash. Every task has the value in its
// environment, and a script can copy it in ways that rota cannot follow, so any arithmetic in the job counts.
func (s *JobSpec) checkArithmetic(given map[string]string) error {
	for _, name := range slices.Sorted(maps.Keys(given)) {
		p, value := s.Param(name), given[name]
		if p == nil || !strings.ContainsAny(value, "[]") || !strings.ContainsAny(value, "$`") {
			continue
		}
		if len(p.OneOf) > 0 || p.Default != nil && *p.Default == value || s.SchedulesSet(name, value) {
			continue
		}
		if i := slices.IndexFunc(s.Tasks, func(t Task) bool { return t.evaluatesVariables() }); i >= 0 {
			return fmt.Errorf(`param %q of job %s has a bracket and a $ or a backquote, which bash could run as a command in the arithmetic of task %q: `+
				`remove them, or give that task shell = "/bin/sh -eu"`, name, s.Key(), s.Tasks[i].Name)
		}
	}
	return nil
}

// outputsSteer reports whether the job uses the output of any task as more than data.
func (s *JobSpec) outputsSteer() bool {
	for i := range s.Tasks {
		for _, at := range s.Tasks[i].places() {
			if slices.ContainsFunc(s.Tasks[i].CopiedInto(at.text), s.Tasks[i].IsOutput) {
				return true
			}
		}
	}
	return false
}

func (s *JobSpec) checkPlace(t *Task, at *place, given map[string]string) error {
	refs := t.CopiedInto(at.text)
	byOutput := slices.ContainsFunc(refs, t.IsOutput)
	for _, name := range slices.Sorted(maps.Keys(given)) {
		p, direct := s.Param(name), slices.Contains(refs, "params."+name)
		if p == nil || !direct && !byOutput {
			continue
		}
		why := at.refuses(p, given[name], direct)
		if why == "" || s.SchedulesSet(name, given[name]) { // like a default, that value is the author's
			continue
		}
		becomes := "becomes"
		if !direct {
			becomes = "may become, by the output of another task,"
		}
		return fmt.Errorf("param %q of job %s %s a part of %s of task %q, %s", name, s.Key(), becomes, at.field, t.Name, why)
	}
	return nil
}

// IsOutput reports whether a reference stands for what another task has printed.
func (t *Task) IsOutput(ref string) bool {
	_, ok := TaskReference(ref)
	return ok || t.ListedVariable(ref) != ""
}

// ListedVariable returns the variable with the value of a reference that stands for items which another task has
// printed; "" for other references.
func (t *Task) ListedVariable(ref string) string {
	if t.Shards == nil || t.Shards.ItemsFrom == "" {
		return ""
	}
	return map[string]string{"shard.items": "ROTA_SHARD_ITEMS", "shard.item": "ROTA_SHARD_ITEM", "shard.name": "ROTA_SHARD_NAME"}[ref]
}

// refuses returns why a value is not allowed in a place, and what to do; "" if it is allowed. direct is false if the
// value can reach the place only through an output. It is then not treated as code, because the job's author has chosen
// to let a program produce that text.
func (at *place) refuses(p *Param, value string, direct bool) string {
	fix := fmt.Sprintf("give the param one_of, or have the program read \"$%s\"", ParamVariable(p.Name))
	if at.hold == holdWord {
		fix = "set free_text = true in the param if the program accepts any value there, " + fix
	}
	switch {
	case len(p.OneOf) > 0, p.Default != nil && *p.Default == value, p.FreeText && at.hold == holdWord:
		return ""
	case at.hold >= holdTarget:
		return at.refusesInURL(value, direct)
	case p.Type == ParamNumber, p.Type == ParamBool:
		return ""
	case at.hold == holdCode && direct && p.Pattern == "":
		return `where programs such as ssh may run commands in it: ` + fix + `, or give it a pattern such as "[A-Za-z0-9_.]+"`
	case !isPlainWord(value):
		return "where an operator may give only a word (letters, digits and _.:/@%+,- without - in front and without ..): " + fix
	case p.Pattern != "":
		return ""
	case at.hold == holdPath && (value[0] == '/' || strings.Contains(value, ":")):
		return "which decides what programs are found or what files are read, so that an operator may give only a name or a path below: " + fix
	case at.hold == holdTop && (direct || strings.Contains(value, "/")):
		return "at the beginning of a path, where it can name any directory: put a fixed directory before it, or give the param one_of or a pattern"
	}
	return ""
}

// refusesInURL is refuses for the places of an HTTP request.
func (at *place) refusesInURL(value string, direct bool) string {
	segments := strings.Split(strings.NewReplacer("%2e", ".", "%2E", ".", "%2f", "/", "%2F", "/", ";", "/").Replace(value), "/")
	switch {
	case at.hold == holdTarget:
		return "and so decides who gets the secrets of the request: give the param one_of"
	case at.hold == holdSource && direct:
		return "and so chooses a server whose response may become a part of a command or path: give the param one_of"
	case at.hold == holdURLPath && (slices.Contains(segments, "..") || strings.ContainsAny(value, `?#\`)):
		return `where "..", "?", "#" or "\" would send the secrets of the request to another resource: leave those out, or give the param one_of`
	case at.hold == holdURLQuery && strings.ContainsAny(value, "&#"):
		return `where "&" or "#" would change the query of a request that has secrets: write %26 or %23, or give the param one_of`
	}
	return ""
}

// isPlainWord reports whether a value stays one word, and no option, whatever reads it.
func isPlainWord(value string) bool {
	if value == "" || value[0] == '-' || slices.Contains(strings.Split(value, "/"), "..") {
		return false
	}
	letters := strings.FieldsFunc(value, func(r rune) bool { return strings.ContainsRune("_.:/@%+,-", r) })
	return !slices.ContainsFunc(letters, func(s string) bool { return input.CheckName(input.Name(s), 2*MaxRunParamBytes) != nil })
}
