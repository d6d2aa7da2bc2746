package cluster

import (
	"encoding/json"
	"net/http"
	"reflect"
	"strings"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/decode"
)

// withOmitted returns the requested settings. A client that has read the settings sends all of them back, and removes
// one by omitting it. For any other client, an omitted setting keeps its current value.
func withOmitted(r *http.Request, body []byte, put *api.PutSettings, current *model.ClusterSettings) model.ClusterSettings {
	next := put.ClusterSettings
	if _, isRota := decode.ClientFormat(r); isRota || put.IfIndex != 0 {
		return next
	}
	var members map[string]json.RawMessage
	_ = json.Unmarshal(body, &members) // the request has already been decoded
	given := map[string]bool{}
	for name := range members {
		given[strings.ToLower(name)] = true
	}
	for field, value := range reflect.ValueOf(current).Elem().Fields() {
		if name, _, _ := strings.Cut(field.Tag.Get("json"), ","); !given[name] {
			reflect.ValueOf(&next).Elem().FieldByIndex(field.Index).Set(value)
		}
	}
	return next
}
