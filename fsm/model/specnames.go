package model

import (
	"maps"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm/input"
)

// eachName calls f with every name in the spec, apart from those in references and in
// rules about nodes.
func (s *JobSpec) eachName(f func(name *string)) {
	f(&s.Namespace)
	f(&s.Name)
	f(&s.Region)
	f(&s.OutputFrom)
	each(s.After, f)
	each(s.SharedWith, f)
	each(s.OverlapBy, f)
	for i := range s.Receivers {
		f(&s.Receivers[i].Name)
	}
	for i := range s.Notify {
		f(&s.Notify[i].Task)
		f(&s.Notify[i].Job)
		f(&s.Notify[i].ParamsFrom)
	}
	for i := range s.Triggers {
		each(s.Triggers[i].Params, f)
	}
	for i := range s.Params {
		f(&s.Params[i].Name)
	}
	for i := range s.Tasks {
		t := &s.Tasks[i]
		f(&t.Name)
		each(t.DependsOn, f)
		for n := range t.Pools {
			f(&t.Pools[n].Name)
		}
		if t.Shards != nil {
			f(&t.Shards.ItemsFrom)
		}
		if t.Other != nil {
			f(&t.Other.Job)
			f(&t.Other.Task)
		}
	}
}

func each(names []string, f func(name *string)) {
	for i := range names {
		f(&names[i])
	}
}

// hasWideNames reports whether a name or a reference in the spec is not ASCII.
func (s *JobSpec) hasWideNames() bool {
	wide := false
	note := func(name *string) { wide = wide || !isASCII(*name) }
	s.eachName(note)
	for i := range s.Tasks {
		each(s.Tasks[i].References(), note)
	}
	return wide
}

// NormaliseNames converts every name in the spec to its canonical form, including the names in references and placement
// rules. It is meant for a spec that is about to be applied, so it also calls [JobSpec.InheritTimezone].
func (s *JobSpec) NormaliseNames() {
	s.InheritTimezone()
	normalise := func(name *string) { *name = input.Name(*name) }
	s.eachName(normalise)
	s.Placing.eachText(normalise)
	for i := range s.Schedules {
		s.Schedules[i].Params = normalKeys(s.Schedules[i].Params)
	}
	for i := range s.Triggers {
		s.Triggers[i].Secret = normalReferences(s.Triggers[i].Secret)
	}
	for i := range s.Notify {
		s.Notify[i].normaliseSecrets()
		s.Notify[i].Params = normalParams(s.Notify[i].Params)
	}
	for i := range s.Tasks {
		t := &s.Tasks[i]
		t.Placing.eachText(normalise)
		if t.Other != nil {
			t.Other.Params = normalParams(t.Other.Params)
		}
		for _, text := range t.Texts() {
			if normalReferences(text) == text {
				continue
			}
			if mapped, err := t.MapTexts(func(_, text string) (string, error) { return normalReferences(text), nil }); err == nil {
				*t = *mapped
			}
			break
		}
	}
}

// normalKeys returns a map whose keys are in their canonical form.
func normalKeys(values map[string]string) map[string]string {
	if len(values) == 0 {
		return nil
	}
	normal := make(map[string]string, len(values))
	for _, name := range slices.Sorted(maps.Keys(values)) {
		normal[input.Name(name)] = values[name]
	}
	return normal
}

// normaliseSecrets normalises the names of secrets in a notify block.
func (n *Notify) normaliseSecrets() {
	if mapped, err := n.mapTexts(normalSecrets); err == nil { // else it is reported elsewhere
		*n = *mapped
	}
}

// normalSecrets normalises the names of secrets in a text of a notify block or a receiver.
func normalSecrets(_, text string) (string, error) {
	out := text
	_, err := expandSecrets(text, func(name string) (string, error) {
		out = strings.ReplaceAll(out, SecretOpen+name+"}", SecretOpen+input.Name(name)+"}")
		return "", nil
	})
	return out, err
}

// normalReferences normalises the names in a text's references, and nothing else of it.
func normalReferences(text string) string {
	names, _ := References(text) // what is wrong with it is reported elsewhere
	for _, name := range names {
		text = strings.ReplaceAll(text, "${"+name+"}", "${"+input.Name(name)+"}")
	}
	return text
}

// eachText calls f with what is compared with attributes of nodes.
func (p *Placing) eachText(f func(text *string)) {
	constraint := func(c *Constraint) {
		f(&c.Attribute)
		f(&c.Value)
		each(c.Values, f)
	}
	for i := range p.Constraints {
		constraint(&p.Constraints[i])
	}
	for i := range p.Affinities {
		constraint(&p.Affinities[i].Constraint)
	}
	for i := range p.Spreads {
		f(&p.Spreads[i].Attribute)
	}
}
