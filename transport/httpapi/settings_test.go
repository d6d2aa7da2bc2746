package httpapi

import (
	"encoding/json"
	"strings"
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

// An older node would drop the setting, and then differ from the others.
func TestRaftTimeoutWaitsForItsFormat(t *testing.T) {
	w := newWorld(t)
	body := json.RawMessage(`{"raft_timeout":"2s"}`)
	if rec := w.call("PUT", "/v1/settings", body); rec.Code == 200 || !strings.Contains(rec.Body.String(), "needs log format") {
		t.Errorf("before the format is raised: %d %s", rec.Code, rec.Body)
	}
	w.must(model.OpRaiseFormat, &fsm.RaiseFormat{Format: model.FeatureRaftTimings.Format()})
	if rec := w.call("PUT", "/v1/settings", body); rec.Code != 200 || w.store.Read().Settings().RaftTimeout != 2e9 {
		t.Errorf("after the format is raised: %d %s", rec.Code, rec.Body)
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
	const (
		newer   = `"token_rate":50,"raft_timeout":"2s"`
		scaling = `"autoscale":{"provider":"standby","min":1,`
	)
	released := []string{"User-Agent", "rota"}
	for name, c := range map[string]struct {
		header            []string
		before, put, want string
	}{
		"a partial request":         {nil, `"remove_dead_after":"1h",` + newer, `"token_rate":null`, `"remove_dead_after":"1h","raft_timeout":"2s"`},
		"an empty request":          {nil, `"token_rate":50`, ``, `"token_rate":50`},
		"an old program changes":    {released, `"token_rate":50`, `"remove_dead_after":"1h"`, `"remove_dead_after":"1h","token_rate":50`},
		"an old program removes":    {released, scaling + `"max":2,"worker_tokens":["w"]},` + newer, ``, newer},
		"an old program repeats":    {released, newer, ``, newer},
		"an old program scales":     {released, scaling + `"max":2,"max_per_hour":1,"worker_tokens":["w"]}`, scaling + `"max":3}`, scaling + `"max":3,"worker_tokens":["w"]}`},
		"format 8 removes one":      {released, newer, `"token_rate":50`, `"token_rate":50`},
		"format 8 removes the last": {released, `"token_rate":50`, ``, ``},
		"a declared older format":   {[]string{api.HeaderClientFormat, "7"}, `"token_rate":50`, ``, `"token_rate":50`},
		"a declared current format": {[]string{api.HeaderClientFormat, "9"}, newer, ``, ``},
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
