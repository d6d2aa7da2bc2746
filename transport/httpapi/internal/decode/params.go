package decode

import (
	"bytes"
	"encoding/json"
	"strconv"

	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/respond"
)

// Params converts the parameter values of a request to strings. It returns nil if there are none.
func Params(values map[string]json.RawMessage) (map[string]string, error) {
	if len(values) == 0 {
		return nil, nil
	}
	params := make(map[string]string, len(values))
	for name, raw := range values {
		name = input.Name(name)
		if _, twice := params[name]; twice {
			return nil, respond.BadRequest("params: %q is given twice", name)
		}
		var value any
		d := json.NewDecoder(bytes.NewReader(raw))
		d.UseNumber()
		if !bytes.HasPrefix(raw, []byte("{")) && !bytes.HasPrefix(raw, []byte("[")) { // those are refused without being decoded
			if err := d.Decode(&value); err != nil {
				return nil, respond.BadRequest("params: %q: %s", name, err)
			}
		}
		switch v := value.(type) {
		case string:
			if !raw.IsValid() { // decoding has replaced invalid bytes and unpaired surrogates
				return nil, respond.BadRequest("params: %q is not UTF-8: convert it, for example with iconv", name)
			}
			params[name] = v
		case json.Number:
			params[name] = v.String()
		case bool:
			params[name] = strconv.FormatBool(v)
		default:
			return nil, respond.BadRequest("params: %q: use a string, a number or a boolean", name)
		}
	}
	return params, nil
}
