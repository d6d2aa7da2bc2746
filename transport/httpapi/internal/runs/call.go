package runs

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/auth"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/decode"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/respond"
)

// CallJob serves POST /v1/jobs/{name}/call. Its answer has nothing of the run but its ID and what was given: a caller may read nothing.
func (a *API) CallJob(w http.ResponseWriter, r *http.Request) error {
	key, err := decode.JobKeyOf(r)
	if err = cmp.Or(err, auth.CallerOf(r).MayCall(r, key)); err != nil {
		return err
	}
	body, err := io.ReadAll(r.Body)
	if err != nil {
		return decode.BodyError(err)
	}
	for name := range r.URL.Query() {
		if name != "namespace" { // the run would have the default in place of what was meant
			return respond.BadRequest("%.64q is in the URL, but a call takes its params from the body, as with curl -d NAME=VALUE", name)
		}
	}
	var given map[string]string
	run, index, err := a.awaitRun(r, runRequest{StartRun: fsm.StartRun{Job: key, Call: true}}, func(spec *model.JobSpec) (_ map[string]string, err error) {
		given, err = paramsOfCall(body, spec.CallTrigger().Params)
		return given, err
	})
	if err != nil {
		return err
	}
	return respond.JSONAt(w, http.StatusCreated, index, api.Called{Job: key, RunID: run.ID, Params: given})
}

// paramsOfCall takes the values of the allowed params from a body. That is {"params": {…}} as for a run, in which
// nothing else may stand, or what a service sends: an object or a form, of which other fields are passed over.
func paramsOfCall(body []byte, allowed []string) (map[string]string, error) {
	fields, err := fieldsOfCall(body, len(allowed) > 0)
	if err != nil {
		return nil, err
	}
	if err := input.CheckJSONSize(fields["params"], &fields); err != nil {
		return nil, fmt.Errorf("%w: %w", model.ErrTooLarge, err)
	}
	isOther := func(name string, _ json.RawMessage) bool { return !slices.Contains(allowed, input.Name(name)) }
	var own api.StartRun
	if len(fields) != 1 || json.Unmarshal(fields["params"], &own.Params) != nil {
		maps.DeleteFunc(fields, func(name string, value json.RawMessage) bool { return isOther(name, nil) || string(value) == "null" })
		return decode.Params(fields)
	}
	for _, name := range slices.Sorted(maps.Keys(own.Params)) {
		if isOther(name, nil) {
			return nil, respond.BadRequest("params: a call may not give %.64q; the job's trigger \"call\" allows: %s", name, cmp.Or(strings.Join(allowed, ", "), "none"))
		}
	}
	return decode.Params(own.Params)
}

// fieldsOfCall reads a body by what it is, since curl -d sends JSON as a form. One that is neither is refused only if
// values are expected of it.
func fieldsOfCall(body []byte, expected bool) (fields map[string]json.RawMessage, _ error) {
	body = bytes.TrimSpace(bytes.TrimPrefix(body, []byte("\uFEFF")))
	var err error
	if bytes.HasPrefix(body, []byte("{")) || bytes.HasPrefix(body, []byte("[")) {
		if err := input.CheckJSONSize(body, &fields); err != nil {
			return nil, fmt.Errorf("%w: %w", model.ErrTooLarge, err)
		}
		err = json.Unmarshal(body, &fields)
	} else {
		fields, err = fieldsOfForm(body)
	}
	if err != nil && expected {
		return nil, respond.BadRequest(`the body is neither a JSON object, such as {"NAME": "VALUE"}, nor a form as curl -d sends it: %s`, err)
	}
	return fields, nil
}

// maxFormFields bounds the fields of a form.
const maxFormFields = 10_000

// fieldsOfForm returns the last value of each field of a form, as JSON.
func fieldsOfForm(body []byte) (map[string]json.RawMessage, error) {
	if bytes.Count(body, []byte("&")) >= maxFormFields {
		return nil, fmt.Errorf("the form has more than %d fields", maxFormFields)
	}
	form, err := url.ParseQuery(string(body))
	fields := make(map[string]json.RawMessage, len(form))
	for name, values := range form {
		// JSON may take six bytes for one. A value that is cut here is still too long for a parameter.
		fields[name], _ = json.Marshal(model.ClipWhole(values[len(values)-1], 2*model.MaxRunParamBytes)) // a string can always be encoded
	}
	return fields, err
}
