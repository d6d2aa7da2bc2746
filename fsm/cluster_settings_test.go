package fsm

import (
	"errors"
	"slices"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

func TestPutSettings(t *testing.T) {
	l := newLab(t)
	put := func(s model.ClusterSettings, index uint64) error {
		return l.apply(model.OpPutSettings, PutSettings{At: l.now, By: "ann@ops", Index: index, Settings: s}).Err
	}
	pair := func(a, b string, ms int) model.RegionLatency {
		return model.RegionLatency{Regions: [2]string{a, b}, RTT: model.Duration(ms) * 1e6}
	}
	if err := put(model.ClusterSettings{RegionLatency: []model.RegionLatency{pair("eu", "cn", 120), pair("cn", "ap", 40)}}, 0); err != nil {
		t.Fatal(err)
	}
	s := l.view().Settings()
	if !slices.Equal(s.RegionLatency, []model.RegionLatency{pair("ap", "cn", 40), pair("cn", "eu", 120)}) || s.SetBy != "ann@ops" || s.Format != model.Format {
		t.Errorf("%+v", s)
	}
	if err := put(model.ClusterSettings{}, s.ModifyIndex-1); !errors.Is(err, model.ErrConflict) {
		t.Errorf("settings that were read before the last change: %v", err)
	}
	good := model.Autoscale{Provider: model.ProviderExec, Min: 1, Max: 3, Command: []string{"/bin/true"}}
	bad := func(change func(*model.Autoscale)) model.ClusterSettings {
		a := good
		change(&a)
		return model.ClusterSettings{Autoscale: a}
	}
	for name, s := range map[string]model.ClusterSettings{
		"one region twice":  {RegionLatency: []model.RegionLatency{pair("cn", "cn", 1)}},
		"a pair twice":      {RegionLatency: []model.RegionLatency{pair("cn", "eu", 1), pair("eu", "cn", 2)}},
		"no time":           {RegionLatency: []model.RegionLatency{pair("cn", "eu", 0)}},
		"longer than a day": {RegionLatency: []model.RegionLatency{pair("cn", "eu", 86_400_000)}},
		"no name":           {RegionLatency: []model.RegionLatency{pair("", "eu", 1)}},
		"too many":          {RegionLatency: make([]model.RegionLatency, model.MaxRegionLatencies+1)},
		"dead for a second": {RemoveDeadAfter: model.Duration(second)},
		"unknown provider":  bad(func(a *model.Autoscale) { a.Provider = "magic" }),
		"max below min":     bad(func(a *model.Autoscale) { a.Min, a.Max = 5, 3 }),
		"no node at all":    bad(func(a *model.Autoscale) { a.Min = 0 }),
		"down above up":     bad(func(a *model.Autoscale) { a.UpAt, a.DownAt = 0.5, 0.6 }),
		"step of nothing":   bad(func(a *model.Autoscale) { a.Step = -1 }),
		"no command":        bad(func(a *model.Autoscale) { a.Command = nil }),
		"webhook without":   bad(func(a *model.Autoscale) { a.Provider, a.Command = model.ProviderWebhook, nil }),
		"webhook by file": bad(func(a *model.Autoscale) {
			a.Provider, a.Command, a.URL = model.ProviderWebhook, nil, "file:///etc/passwd"
		}),
		"window of a moment": bad(func(a *model.Autoscale) { a.Window = 1 }),
	} {
		if err := put(s, 0); !errors.Is(err, model.ErrInvalid) {
			t.Errorf("%s: %v", name, err)
		}
	}
	if err := put(bad(func(*model.Autoscale) {}), 0); err != nil {
		t.Error(err)
	}
}

// TestScaling: one change of size at a time, by the settings it was decided by;
// each step is taken once; what is kept is bounded.
func TestScaling(t *testing.T) {
	l := newLab(t)
	l.must(model.OpPutSettings, PutSettings{At: l.now, Settings: model.ClusterSettings{Autoscale: model.Autoscale{Provider: model.ProviderStandby, Min: 1, Max: 9}}})
	settings := l.view().Settings().ModifyIndex
	begin := func() Result {
		return l.apply(model.OpStartScaling, StartScaling{model.ScaleEvent{Kind: model.ScaleUp, At: l.now, Steps: make([]model.ScaleStep, 2)}, settings})
	}
	r := begin()
	if r.Err != nil {
		t.Fatal(r.Err)
	}
	e := r.Value.(*model.ScaleEvent)
	if e.Steps[0].Request == e.Steps[1].Request || e.Steps[0].Request == "" || e.Steps[0].State != model.ScalePending {
		t.Errorf("steps %+v", e.Steps)
	}
	if err := begin().Err; !errors.Is(err, model.ErrConflict) {
		t.Errorf("a second change beside the first: %v", err)
	}
	advance := func(step int, from string, tries int, to model.ScaleStep) error {
		return l.apply(model.OpAdvanceScaling, AdvanceScaling{l.now, e.Index, step, from, tries, to}).Err
	}
	for _, err := range []error{
		advance(0, model.ScalePending, 0, model.ScaleStep{State: model.ScalePending, Tries: 1, Error: "no answer"}),
		advance(0, model.ScalePending, 1, model.ScaleStep{State: model.ScaleDone, Tries: 1, Request: "forged"}),
	} {
		if err != nil {
			t.Error(err)
		}
	}
	for name, err := range map[string]error{
		"a step that has moved on": advance(0, model.ScalePending, 0, model.ScaleStep{State: model.ScaleDone}),
		"a step that is done":      advance(0, model.ScaleDone, 1, model.ScaleStep{State: model.ScalePending}),
	} {
		if !errors.Is(err, model.ErrStale) {
			t.Errorf("%s: %v", name, err)
		}
	}
	if err := advance(7, model.ScalePending, 0, model.ScaleStep{State: model.ScaleDone}); !errors.Is(err, model.ErrNotFound) {
		t.Errorf("no such step: %v", err)
	}
	if err := advance(1, model.ScalePending, 0, model.ScaleStep{State: model.ScaleFailed}); err != nil {
		t.Error(err)
	}
	for got := range l.view().ScaleEvents() {
		if !got.Ended() || got.Steps[0].Request != e.Steps[0].Request {
			t.Errorf("%+v", got)
		}
	}
	for range maxScaleEvents + 20 {
		l.now = l.now.Add(model.Duration(60e9)) // those of the last hour would all be kept
		e = begin().Value.(*model.ScaleEvent)
		for i := range e.Steps {
			if err := advance(i, model.ScalePending, 0, model.ScaleStep{State: model.ScaleDone}); err != nil {
				t.Fatal(err)
			}
		}
	}
	if n := len(slices.Collect(l.view().ScaleEvents())); n != maxScaleEvents {
		t.Errorf("%d are kept", n)
	}
	l.must(model.OpPutSettings, PutSettings{At: l.now})
	if err := begin().Err; !errors.Is(err, model.ErrStale) {
		t.Errorf("a decision by settings that were changed since: %v", err)
	}
}

// TestNameCluster: the first name holds, whoever proposes another one after it.
func TestNameCluster(t *testing.T) {
	l := newLab(t)
	for _, name := range []string{"first", "second"} {
		if r := l.apply(model.OpNameCluster, NameCluster{Cluster: name}); r.Err != nil || r.Value != "first" {
			t.Errorf("named %s: %v, %v", name, r.Value, r.Err)
		}
	}
	if got := l.view().Settings().Cluster; got != "first" {
		t.Errorf("the cluster is %q", got)
	}
}
