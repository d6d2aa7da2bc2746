package httpapi

import (
	"encoding/json"
	"fmt"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

func TestSettings(t *testing.T) {
	w := newWorld(t)
	put := func(body string) (int, model.Settings) {
		t.Helper()
		var s model.Settings
		rec := w.call("PUT", "/v1/settings", json.RawMessage(body))
		_ = json.Unmarshal(rec.Body.Bytes(), &s)
		return rec.Code, s
	}
	code, s := put(`{"region_latency":[{"regions":["us","cn"],"rtt":"120ms"}],"remove_dead_after":"1h","by":"ann@ops"}`)
	if code != 200 || len(s.RegionLatency) != 1 || s.RegionLatency[0].Regions != [2]string{"cn", "us"} || s.SetBy != "ann@ops" || s.ModifyIndex == 0 {
		t.Fatalf("%d %+v", code, s)
	}
	var got model.Settings
	if err := json.Unmarshal(w.call("GET", "/v1/settings", nil).Body.Bytes(), &got); err != nil || got.ModifyIndex != s.ModifyIndex || got.RemoveDeadAfter != s.RemoveDeadAfter {
		t.Errorf("%+v %v", got, err)
	}
	for body, want := range map[string]int{
		`{"raft_timeout":"10ms"}`: 422, `{"if_index":99}`: 409, `{"remove_dead_after":"1s"}`: 422, `{"region_latency":[{"regions":["us","us"],"rtt":"1ms"}]}`: 422,
		`{"format":9}`: 400, `{"by":"\u0007"}`: 400, `{"autoscale":{"provider":"magic","min":1,"max":2}}`: 422,
	} {
		if code, _ := put(body); code != want {
			t.Errorf("%s: %d, want %d", body, code, want)
		}
	}
	var rtt api.RTT
	if err := json.Unmarshal(w.call("GET", "/v1/nodes/rtt", nil).Body.Bytes(), &rtt); err != nil || len(rtt.Nodes) != 1 {
		t.Errorf("%+v %v", rtt, err)
	}
}

func TestAutoscale(t *testing.T) {
	w := newWorld(t)
	if rec := w.call("POST", "/v1/autoscale/plan", nil); rec.Code != 422 {
		t.Errorf("a plan without settings: %d", rec.Code)
	}
	var plan api.ScalePlan
	rec := w.call("POST", "/v1/autoscale/plan", json.RawMessage(`{"provider":"standby","min":3,"max":5}`))
	if err := json.Unmarshal(rec.Body.Bytes(), &plan); err != nil || plan.Delta != 2 {
		t.Errorf("%d %s %v", rec.Code, rec.Body, err)
	}
	w.call("PUT", "/v1/settings", json.RawMessage(`{"autoscale":{"provider":"standby","min":3,"max":5}}`))
	for range 2 {
		w.must(model.OpStartScaling, &fsm.StartScaling{Settings: w.store.Read().Settings().ModifyIndex, Event: model.ScaleEvent{Kind: model.ScaleUp, Steps: make([]model.ScaleStep, 1)}})
		var last *model.ScaleEvent
		for e := range w.store.Read().ScaleEvents() {
			last = e
		}
		w.must(model.OpAdvanceScaling, &fsm.AdvanceScaling{At: start, Index: last.Index, From: model.ScalePending, To: model.ScaleStep{State: model.ScaleDone}})
	}
	var got api.Autoscale
	if err := json.Unmarshal(w.call("GET", "/v1/autoscale", nil).Body.Bytes(), &got); err != nil {
		t.Fatal(err)
	}
	if len(got.Events) != 2 || got.Events[0].Index < got.Events[1].Index || got.Settings.UpAt != 0.8 || got.Settings.Max != 5 {
		t.Errorf("%+v", got)
	}
}

func TestOmittedSettings(t *testing.T) {
	const newer = `"token_rate":50,"raft_timeout":"2s"`
	for name, c := range map[string]struct {
		header            []string
		before, put, want string
	}{
		"a partial request": {nil, `"remove_dead_after":"1h",` + newer, `"token_rate":null`, `"remove_dead_after":"1h","raft_timeout":"2s"`},
		"an empty request":  {nil, `"token_rate":50`, ``, `"token_rate":50`},
		"a request of rota": {[]string{api.HeaderClientFormat, "11"}, newer, `"token_rate":50`, `"token_rate":50`},
	} {
		w := newWorld(t)
		w.lenient = true
		w.must(model.OpRaiseFormat, &fsm.RaiseFormat{Format: model.Format})
		for _, body := range []string{c.before, c.put} {
			if rec := w.call("PUT", "/v1/settings", json.RawMessage("{"+body+"}"), c.header...); rec.Code != 200 {
				t.Fatalf("%s: %d %s", name, rec.Code, rec.Body)
			}
		}
		var want model.ClusterSettings
		if err := json.Unmarshal([]byte("{"+c.want+"}"), &want); err != nil {
			t.Fatal(err)
		}
		if diff := cmp.Diff(want, w.store.Read().Settings().ClusterSettings); diff != "" {
			t.Errorf("%s: %s", name, diff)
		}
	}
}

// The client of version 0.1.0 does not identify itself, and sends back only the settings that it knows.
func TestTheFirstClientRemovesNoSettings(t *testing.T) {
	const scaling = `"autoscale":{"provider":"standby","min":1,"max":2`
	for body, want := range map[string]int{
		scaling + `,"max_per_hour":1}`:                     409,
		`"token_rate":5,` + scaling + `}`:                  409,
		`"token_rate":5,` + scaling + `,"max_per_hour":2}`: 200,
		`"token_rate":null,"autoscale":null`:               200,
	} {
		w := newWorld(t)
		w.lenient = true
		w.must(model.OpRaiseFormat, &fsm.RaiseFormat{Format: model.Format})
		answer[model.Settings](t, w.call("PUT", "/v1/settings", json.RawMessage(`{"token_rate":5,`+scaling+`,"max_per_hour":1}}`)), 200)
		request := fmt.Sprintf(`{"if_index":%d,%s}`, w.store.Read().Settings().ModifyIndex, body)
		if rec := w.call("PUT", "/v1/settings", json.RawMessage(request), "User-Agent", "Go-http-client/1.1"); rec.Code != want {
			t.Errorf("%s: %d %s, want %d", body, rec.Code, rec.Body, want)
		}
	}
}
