package runs

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"net/url"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/decode"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/respond"
)

const (
	// maxFormFields bounds the fields of a form.
	maxFormFields = 10_000
	// payloadField is the field of a form in which GitHub and Gitea send the JSON of an event.
	payloadField = "payload"
)

// callFields maps the names of fields to their values as JSON.
type callFields map[string]json.RawMessage

// callBody is the parsed body of a call.
type callBody struct {
	// fields holds the fields of the JSON object or the form.
	fields callFields
	// event is like fields, but if a form has a JSON object in payloadField, it also holds the fields of that object.
	event callFields
	// err is the reason why the body could not be parsed, and eventErr the reason why payloadField could not.
	err, eventErr error
	// git is set if the body is an event of a Git service, whose fields the owner of the webhook cannot choose.
	git *gitEvent
	// signed is true if the call was admitted by its signature. Anybody who has seen it can send it with other headers.
	signed bool
}

// parseCallBody recognizes the format by the content, because curl -d declares JSON as a form.
func parseCallBody(data []byte) *callBody {
	data = bytes.TrimSpace(input.Decode(data))
	if bytes.HasPrefix(data, []byte("{")) || bytes.HasPrefix(data, []byte("[")) {
		fields, err := parseObject(data)
		return &callBody{fields: fields, event: fields, err: err}
	}
	if bytes.Count(data, []byte("&")) >= maxFormFields {
		return &callBody{err: fmt.Errorf("the form has more than %d fields", maxFormFields)}
	}
	form, err := url.ParseQuery(string(data))
	b := &callBody{fields: make(callFields, len(form)), err: err}
	b.event = b.fields
	for name, values := range form {
		value := values[len(values)-1]
		// JSON may take six bytes for one. A value that is cut here is still too long for a parameter.
		b.fields[name], _ = json.Marshal(model.ClipWhole(value, 2*model.MaxRunParamBytes)) // a string can always be encoded
		if !utf8.ValidString(value) {
			b.fields[name] = json.RawMessage("\"\xff\"") // stays invalid, so that it is refused if it sets a param
		}
		if name == payloadField && strings.HasPrefix(strings.TrimSpace(value), "{") {
			b.event, b.eventErr = parseObject([]byte(value))
		}
	}
	if b.event != nil {
		maps.Copy(b.event, b.fields)
	}
	return b
}

func parseObject(data []byte) (fields callFields, err error) {
	if err := input.CheckJSONSize(data, &fields); err != nil {
		return nil, fmt.Errorf("%w: %w", model.ErrTooLarge, err)
	}
	err = json.Unmarshal(data, &fields)
	return fields, err
}

// fieldsFor returns the fields in which a trigger with the given params looks for values. A malformed body is refused only
// if the trigger has params.
func (b *callBody) fieldsFor(allowed []string) (callFields, error) {
	switch {
	case errors.Is(b.err, model.ErrTooLarge):
		return nil, b.err
	case len(allowed) == 0:
		return b.fields, nil
	case b.err != nil:
		return nil, respond.BadRequest(`the body is neither a JSON object, such as {"NAME": "VALUE"}, nor a form as curl -d sends it: %s`, b.err)
	case b.eventErr == nil:
		return b.event, nil
	case slices.ContainsFunc(allowed, func(name string) bool { return b.fields[name] != nil }): // the form itself sets a param
		return b.fields, nil
	}
	return nil, respond.BadRequest("the field %s of the form is not a valid JSON object: %s; send it URL-encoded, as with curl --data-urlencode", payloadField, b.eventErr)
}

// params returns the values that the body sets for the params of the job's call trigger. They may be fields of the body,
// or of an object "params" as in a request to start a run. It fails if the run would use a default in place of a value that
// the caller has sent. The warnings name the params that an event of a Git service does not set.
func (b *callBody) params(spec *model.JobSpec) (params map[string]string, warnings []string, err error) {
	if err := spec.CheckCallable(); err != nil {
		return nil, nil, err
	}
	allowed := spec.CallTrigger().Params
	fields, err := b.fieldsFor(allowed)
	if err != nil {
		return nil, nil, err
	}
	values := callFields{}
	for name, value := range fields {
		if slices.Contains(allowed, input.Name(name)) && string(value) != "null" {
			values[name] = value
		}
	}
	if err := addNestedParams(values, fields, spec); err != nil {
		return nil, nil, err
	}
	if b.git != nil {
		warnings = completeEvent(values, allowed)
	} else if err := cmp.Or(checkIgnoredFields(values, fields, spec), b.checkSignedFields(values)); err != nil {
		return nil, nil, err
	}
	params, err = decode.Params(values)
	return params, warnings, err
}

// completeEvent gives an event without a ref an empty one, so that it cannot pass for a push to the default branch. It
// warns if the event sets no other param either.
func completeEvent(values callFields, allowed []string) (warnings []string) {
	if len(values) == 0 && len(allowed) > 0 {
		warnings = []string{"the event sets none of the trigger's params: " + strings.Join(allowed, ", ")}
	}
	if values[refParam] == nil && slices.Contains(allowed, refParam) {
		values[refParam] = json.RawMessage(`""`)
	}
	return warnings
}

// checkSignedFields refuses a signed body with a field that sets no param. It may be an event of a Git service that someone
// has sent again without its header.
func (b *callBody) checkSignedFields(values callFields) error {
	if !b.signed {
		return nil
	}
	for _, name := range slices.Sorted(maps.Keys(b.event)) {
		if values[name] == nil && name != "params" && name != payloadField {
			return respond.BadRequest("the signed call has the field %.64q, which sets no param, and no header that names a Git event: remove the field, or use a token", name)
		}
	}
	return nil
}

// checkIgnoredFields refuses a body with a field that was meant to set a param, but is not among the values: one that names a
// param which the trigger does not list, or any field if the body sets none of the trigger's params.
func checkIgnoredFields(values, fields callFields, spec *model.JobSpec) error {
	allowed := spec.CallTrigger().Params
	for _, name := range slices.Sorted(maps.Keys(fields)) {
		switch param := input.Name(name); {
		case spec.Param(param) != nil && !slices.Contains(allowed, param):
			return respond.BadRequest(`a call may not give %q: add it to the params of the job's trigger "call", or remove it from the body`, name)
		case len(values) == 0 && len(allowed) > 0 && !isEmptyParams(name, fields[name]):
			return respond.BadRequest("the body has the field %.64q, but sets none of the trigger's params (%s): set one of them, or send no body to use their defaults",
				name, strings.Join(allowed, ", "))
		}
	}
	return nil
}

// isEmptyParams reports whether a field is an object "params" without any values.
func isEmptyParams(name string, value json.RawMessage) bool {
	if name != "params" {
		return false
	}
	nested, err := parseObject(value)
	return err == nil && len(nested) == 0
}

// addNestedParams adds the fields of the object "params" to values. A service may use that name for data of its own, so
// the object is ignored if it names no param of the job and the call is complete without it.
func addNestedParams(values, fields callFields, spec *model.JobSpec) error {
	allowed := spec.CallTrigger().Params
	nested, err := parseObject(fields["params"])
	if errors.Is(err, model.ErrTooLarge) {
		return err
	}
	if nested == nil { // the field is missing, or is not an object
		return nil
	}
	delete(values, "params")
	names := slices.Sorted(maps.Keys(nested))
	namesParam := slices.ContainsFunc(names, func(name string) bool { return spec.Param(input.Name(name)) != nil })
	complete := len(values) > 0 || len(allowed) == 0 && len(fields) > 1
	if complete && !namesParam {
		return nil
	}
	for _, name := range names {
		if !slices.Contains(allowed, input.Name(name)) {
			return respond.BadRequest("params: a call may not give %.64q; the job's trigger \"call\" allows: %s", name, cmp.Or(strings.Join(allowed, ", "), "none"))
		}
		if other, twice := values[name]; twice && !bytes.Equal(other, nested[name]) {
			return respond.BadRequest(`%q has one value in "params" and another one beside it: remove one of them`, name)
		}
		values[name] = nested[name]
	}
	return nil
}
