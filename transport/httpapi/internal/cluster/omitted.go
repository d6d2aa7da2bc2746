package cluster

import (
	"bytes"
	"encoding/json"
	"net/http"
	"reflect"
	"strings"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/decode"
)

// laterSettings maps the JSON name of each setting that the first release did not have to the feature that added it.
var laterSettings = map[string]model.Feature{
	"hours":         model.FeatureScalingLimits,
	"max_per_hour":  model.FeatureScalingLimits,
	"join_within":   model.FeatureScalingLimits,
	"worker_tokens": model.FeatureWorkers,
	"leader_region": model.FeatureLeaderRegion,
	"raft_timeout":  model.FeatureRaftTimings,
	"token_rate":    model.FeatureTokenLimits,
}

// jsonFields holds the members of a JSON object, by their names in lower case.
type jsonFields map[string]json.RawMessage

// fieldsOf returns no fields for a text that is not an object.
func fieldsOf(text []byte) jsonFields {
	var members jsonFields
	_ = json.Unmarshal(text, &members) // the request has already been decoded
	fields := jsonFields{}
	for name, value := range members {
		fields[strings.ToLower(name)] = value
	}
	return fields
}

// withOmitted returns the requested settings, with the current value of each setting that the body omits but does not
// mean to remove.
//
// A client that sends all settings back removes one by omitting it. It cannot mean a setting that is newer than itself.
func withOmitted(r *http.Request, body []byte, put *api.PutSettings, current *model.ClusterSettings) model.ClusterSettings {
	given := fieldsOf(body)
	scaling := fieldsOf(given["autoscale"])
	client, declared := clientVersion(r, given, scaling)
	sendsAll := declared || decode.IsRota(r) || put.IfIndex != 0
	isUnknown := func(name string) bool { return !client.Supports(laterSettings[name]) }

	next := put.ClusterSettings
	kept := 0
	if next.Autoscale.On() {
		kept += copyFields(&next.Autoscale, &current.Autoscale, func(name string) bool { return scaling[name] == nil && isUnknown(name) })
	}
	kept += copyFields(&next, current, func(name string) bool { return given[name] == nil && (!sendsAll || isUnknown(name)) })

	// Programs up to log format 8 do not declare their version. If omitting one setting is their only change, it is
	// the purpose of the request, as in "rota settings token-rate none".
	onlyRemoves := kept == 1 && bytes.Equal(model.Marshal(next.Normalise()), model.Marshal(current.Normalise()))
	if sendsAll && !declared && onlyRemoves {
		return put.ClusterSettings
	}
	return next
}

// clientVersion returns settings that support the features that the client knows. If the client has not declared its
// log format, that is inferred from the fields that it has sent.
func clientVersion(r *http.Request, sent ...jsonFields) (client model.Settings, declared bool) {
	if format, ok := decode.ClientFormat(r); ok {
		return model.Settings{Format: format}, true
	}
	var newest model.Feature
	if decode.IsRota(r) {
		newest = model.FeatureScalingLimits
	}
	for _, fields := range sent {
		for name := range fields {
			newest = max(newest, laterSettings[name])
		}
	}
	return model.Settings{Format: newest.Format()}, false
}

// copyFields copies the fields of a struct that are set and whose JSON names are selected, and returns their number.
func copyFields[T any](to, from *T, selected func(name string) bool) (copied int) {
	for field, value := range reflect.ValueOf(from).Elem().Fields() {
		name, _, _ := strings.Cut(field.Tag.Get("json"), ",")
		if !value.IsZero() && selected(name) {
			reflect.ValueOf(to).Elem().FieldByIndex(field.Index).Set(value)
			copied++
		}
	}
	return copied
}
