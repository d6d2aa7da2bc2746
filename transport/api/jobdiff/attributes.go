package jobdiff

import (
	"bytes"
	"encoding/json"
	"fmt"

	"github.com/rota-scheduler/rota/fsm/model"
)

// attributesOf returns each attribute of an object that is not a block, by its path in a job file.
func attributesOf(object any) (map[string]json.RawMessage, error) {
	text, err := json.Marshal(object)
	if err != nil {
		return nil, err
	}
	decoder := json.NewDecoder(bytes.NewReader(text))
	decoder.UseNumber()
	var tree map[string]any
	if err := decoder.Decode(&tree); err != nil {
		return nil, err
	}
	attributes := map[string]json.RawMessage{}
	return attributes, spread("", tree, attributes)
}

// withSources returns a copy of a spec whose strings contain the source of each expression instead of its number.
// Otherwise one new expression would appear to change all that follow it.
func withSources(spec *model.JobSpec) *model.JobSpec {
	shown := *spec.WithDrivers()
	for i := range shown.Tasks {
		if t := &shown.Tasks[i]; len(t.Exprs) > 0 {
			mapped, _ := t.MapTexts(func(_, text string) (string, error) { return t.Show(text), nil }) // the function cannot fail
			mapped.Exprs = nil
			shown.Tasks[i] = *mapped
		}
	}
	return &shown
}

// blockNames are the words of the job file for what the JSON lists.
var blockNames = map[string]string{
	"tasks": "task", "schedules": "schedule", "params": "param", "blackout": "blackout", "constraints": "constraint",
	"affinities": "affinity", "spreads": "spread", "pools": "pool", "notify": "notify", "receivers": "receiver",
	"triggers": "trigger", "files": "file", "quiet": "quiet",
}

func spread(prefix string, value any, into map[string]json.RawMessage) error {
	switch v := value.(type) {
	case map[string]any:
		for name, inner := range v {
			if err := spreadList(prefix+name, prefix, name, inner, into); err != nil {
				return err
			}
		}
		return nil
	default:
		text, err := encodeValue(v)
		into[prefix] = text
		return err
	}
}

// spreadList spreads one member of an object; the elements of a list of blocks
// have paths of their own.
func spreadList(path, prefix, name string, value any, into map[string]json.RawMessage) error {
	list, isList := value.([]any)
	block, isBlock := blockNames[name]
	object, isObject := value.(map[string]any)
	switch {
	case isList && isBlock:
		for i, element := range list {
			label := fmt.Sprintf("%s[%d]", block, i)
			if fields, ok := element.(map[string]any); ok && fields["name"] != nil {
				label = fmt.Sprintf("%s %q", block, fields["name"])
			}
			if err := spread(prefix+label+" ", element, into); err != nil {
				return err
			}
		}
		return nil
	case isList && (name == "holidays" || name == "workdays"): // of a calendar: a new day must not show all the others
		for _, element := range list {
			days, _ := element.(map[string]any)
			at := fmt.Sprintf("%s %v", path, days["from"])
			for into[at] != nil {
				at += "+"
			}
			text, err := encodeValue(element)
			if into[at] = text; err != nil {
				return err
			}
		}
		return nil
	case isObject && name == "other": // a job file has these attributes directly in the task
		return spread(prefix, object, into)
	case isObject:
		return spread(path+" ", object, into)
	default:
		return spread(path, value, into)
	}
}

// encodeValue writes a value as JSON that people read.
func encodeValue(v any) (json.RawMessage, error) {
	var b bytes.Buffer
	enc := json.NewEncoder(&b)
	enc.SetEscapeHTML(false)
	err := enc.Encode(v)
	return bytes.TrimSpace(b.Bytes()), err
}
