package httpapi

import (
	"cmp"
	"encoding/json"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// object is a JSON object; encoding/json sorts its names.
type object = map[string]any

// schemas makes JSON Schemas of Go types, as encoding/json writes them. A struct, or a text with
// known values, becomes a component, to which all others refer. Lists and maps are never null: an
// answer has an empty one, or leaves it out.
type schemas struct {
	components object
	types      map[string]reflect.Type // of the components
	// sent is true while schemas are made for requests, which require only the fields in requiredInRequests.
	sent bool
	// text returns the description of a type or a field by its key.
	text func(key string) string
	err  error
}

func newSchemas() *schemas {
	s := &schemas{components: object{}, types: map[string]reflect.Type{}}
	s.text = s.embeddedText
	return s
}

// of returns the schema of a type, null included where it may be that.
func (s *schemas) of(t reflect.Type) object {
	schema := s.value(t)
	if t.Kind() != reflect.Pointer && t != reflect.TypeFor[model.Time]() {
		return schema
	}
	if kind, plain := schema["type"].(string); plain {
		schema["type"] = []string{kind, "null"}
		return schema
	}
	return object{"anyOf": []object{schema, {"type": "null"}}}
}

// value returns the schema of what is there, and not null.
func (s *schemas) value(t reflect.Type) object {
	if known := marshaller(t); known != nil {
		return known
	}
	switch t.Kind() {
	case reflect.Pointer:
		return s.value(t.Elem())
	case reflect.Bool:
		return object{"type": "boolean"}
	case reflect.Int, reflect.Int64, reflect.Uint64:
		return object{"type": "integer", "format": "int64"}
	case reflect.Float64:
		return object{"type": "number", "format": "double"}
	case reflect.String:
		if values := knownValues(t); values != nil {
			return s.component(t, func(schema object) { schema["type"], schema["enum"] = "string", values })
		}
		return object{"type": "string"}
	case reflect.Slice:
		return object{"type": "array", "items": s.of(t.Elem())}
	case reflect.Array:
		return object{"type": "array", "items": s.of(t.Elem()), "minItems": t.Len(), "maxItems": t.Len()}
	case reflect.Map:
		return object{"type": "object", "additionalProperties": s.of(t.Elem())}
	case reflect.Struct:
		return s.component(t, func(schema object) { s.fields(schema, t, !s.sent) })
	case reflect.Interface:
		return object{}
	}
	s.fail("a %s has no JSON Schema here: add its kind", t)
	return object{}
}

// marshaller returns the schema of a type that does not look in JSON as it does in Go.
func marshaller(t reflect.Type) object {
	switch t {
	case reflect.TypeFor[model.Time](), reflect.TypeFor[time.Time]():
		return object{"type": "string", "format": "date-time"}
	case reflect.TypeFor[model.Duration]():
		return object{"type": "string", "description": durationText}
	case reflect.TypeFor[[]byte]():
		return object{"type": "string", "contentEncoding": "base64"}
	case reflect.TypeFor[json.RawMessage](): // the value of a job's parameter
		return object{"type": []string{"string", "number", "boolean"}}
	}
	return nil
}

// component returns a reference to the schema of a type, which fill makes if there is none yet.
// It is there before it is full, so that a type may contain itself.
func (s *schemas) component(t reflect.Type, fill func(schema object)) object {
	name := componentName(t)
	switch s.types[name] {
	case nil:
		schema := object{}
		s.types[name], s.components[name] = t, schema
		fill(schema)
		addDescription(schema, s.text(keyOf(t)))
	case t:
	default:
		s.fail("%s and %s have the same name: give one another in componentName", t, s.types[name])
	}
	return object{"$ref": "#/components/schemas/" + name}
}

func (s *schemas) fail(format string, args ...any) {
	if s.err == nil {
		s.err = fmt.Errorf(format, args...)
	}
}

// componentName names the schema of a type. Where this API shows more of a thing than the log has,
// the log's part alone is its record.
func componentName(t reflect.Type) string {
	switch t {
	case reflect.TypeFor[model.Job](), reflect.TypeFor[model.Run](), reflect.TypeFor[model.Node]():
		return t.Name() + "Record"
	case reflect.TypeFor[model.Task]():
		return "TaskSpec"
	case reflect.TypeFor[model.Caller]():
		return "RunCaller"
	case reflect.TypeFor[api.NodeStatus]():
		return "SetNodeStatus"
	case reflect.TypeFor[model.Clock]():
		return "ClockSetting"
	case reflect.TypeFor[model.Autoscale]():
		return "AutoscaleSettings"
	}
	if strings.HasPrefix(t.Name(), "List[") {
		return componentName(t.Field(0).Type.Elem()) + "List"
	}
	return t.Name()
}

// fields puts the fields of a struct into its schema. Those of embedded structs come last, as the
// outer ones hide them; always is false where all of it may be missing.
func (s *schemas) fields(schema object, t reflect.Type, always bool) {
	properties, begun := schema["properties"].(object)
	if !begun {
		properties = object{}
		schema["type"], schema["properties"] = "object", properties
	}
	var embedded []reflect.Type
	for f := range t.Fields() {
		name, options, _ := strings.Cut(f.Tag.Get("json"), ",")
		if f.Anonymous && name == "" {
			embedded = append(embedded, f.Type)
			continue
		}
		name = cmp.Or(name, f.Name)
		if _, hidden := properties[name]; hidden || name == "-" || !f.IsExported() {
			continue
		}
		schemaOf := s.of
		omitted := strings.Contains(options, "omit") // omitempty or omitzero: it is missing instead of null
		if omitted {
			schemaOf = s.value
		}
		property := schemaOf(f.Type)
		key := keyOf(t) + "." + name
		addDescription(property, s.text(key))
		addEnum(property, fieldEnums[key])
		properties[name] = property
		if always && !omitted || slices.Contains(requiredInRequests[keyOf(t)], name) {
			required, _ := schema["required"].([]string)
			schema["required"] = append(required, name)
		}
	}
	for _, inner := range embedded {
		if inner.Kind() == reflect.Pointer {
			s.fields(schema, inner.Elem(), false)
		} else {
			s.fields(schema, inner, always)
		}
	}
}

// knownValues lists the values of a text that has few; nil: it may be any.
func knownValues(t reflect.Type) any {
	switch t {
	case reflect.TypeFor[model.RunState]():
		return model.RunStates()
	case reflect.TypeFor[model.TaskState]():
		return taskStates
	case reflect.TypeFor[model.ShardState]():
		return model.ShardStates()
	case reflect.TypeFor[model.NodeStatus]():
		return model.NodeStatuses()
	case reflect.TypeFor[model.NotificationStatus]():
		return []model.NotificationStatus{model.NotificationPending, model.NotificationFailed, model.NotificationDropped}
	}
	return nil
}
