package cluster

import (
	"encoding/json"
	"fmt"
	"net/http"
	"reflect"
	"strings"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/decode"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/respond"
)

// withOmitted returns the requested settings. A client that has read the settings sends all of them back, and removes
// one by omitting it. For any other client, an omitted setting keeps its current value.
//
// Version 0.1.0 omits the settings that it does not know, and cannot be told from another program that uses Go's default
// User-Agent. Such a program must therefore remove a setting with null.
func withOmitted(r *http.Request, body []byte, put *api.PutSettings, current *model.ClusterSettings) (model.ClusterSettings, error) {
	next, given := put.ClusterSettings, membersOf(body)
	_, isRota := decode.ClientFormat(r)
	switch {
	case isRota:
	case put.IfIndex == 0:
		for _, field := range omitted(current, given) {
			reflect.ValueOf(&next).Elem().FieldByIndex(field.Index).Set(reflect.ValueOf(current).Elem().FieldByIndex(field.Index))
		}
	case strings.HasPrefix(r.UserAgent(), "Go-http-client/"):
		lost := omitted(current, given)
		if next.Autoscale.On() {
			lost = append(lost, omitted(&current.Autoscale, membersOf(given["autoscale"]))...)
		}
		if len(lost) > 0 {
			return next, respond.NewError(http.StatusConflict, api.CodeUpgrading, fmt.Sprintf("this request would remove the setting %s: "+
				"if it comes from rota 0.1.0, install the cluster's version; to remove the setting, send null as its value", jsonName(lost[0])))
		}
	}
	return next, nil
}

// membersOf returns the members of a JSON object, by their names in lower case.
func membersOf(text []byte) map[string]json.RawMessage {
	var members map[string]json.RawMessage
	_ = json.Unmarshal(text, &members) // the request has already been decoded
	lower := map[string]json.RawMessage{}
	for name, value := range members {
		lower[strings.ToLower(name)] = value
	}
	return lower
}

// omitted returns the fields that are set in a struct, and are not among the given members.
func omitted[T any](current *T, given map[string]json.RawMessage) (fields []reflect.StructField) {
	for field, value := range reflect.ValueOf(current).Elem().Fields() {
		if !value.IsZero() && given[jsonName(field)] == nil {
			fields = append(fields, field)
		}
	}
	return fields
}

func jsonName(field reflect.StructField) string {
	name, _, _ := strings.Cut(field.Tag.Get("json"), ",")
	return name
}
